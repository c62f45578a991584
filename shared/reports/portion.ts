/** Divides a mixed print between the jobs whose parts it made. */
import { finishedOutcome, type Share } from '../domain/jobs/parts.ts';
import { splitMg } from '../domain/prints/usage.ts';
import { sumBy } from '../lib/arrays.ts';
import type { Measured } from './tally.ts';

/**
 * What some of a print's shares took and cost, by their filament: a 10 g tag beside a 20 g one bears a third. The
 * portion has failed if all of its own parts were rejected.
 */
export function portionOf(measured: Measured, shares: readonly Share[]): Measured {
  const { print } = measured;
  if (shares.length >= print.members.length) return measured;
  const weights = print.members.map(({ share }) => share);
  const ownSum = (amounts: readonly number[]) => sumBy(shares, ({ member = 0 }) => amounts[member] ?? 0);
  const fraction = ownSum(weights) / Math.max(1, sumBy(print.members, 'share'));
  const ownCost = (cost: Measured['machine']) => ({ ...cost, cents: cost.cents * fraction });
  const counts = { parts: sumBy(shares, 'parts'), rejects: shares.flatMap(({ rejects }) => rejects) };
  return {
    print: {
      ...print,
      ...counts,
      outcome: print.outcome === 'done' ? finishedOutcome(counts) : print.outcome,
      usedMg: ownSum(splitMg(print.usedMg, weights)),
      usage: print.usage.map((figure) => ({ ...figure, usedMg: ownSum(splitMg(figure.usedMg, weights)) })),
    },
    ms: measured.ms * fraction,
    materials: measured.materials.map(ownCost),
    machine: ownCost(measured.machine),
    energy: ownCost(measured.energy),
  };
}
