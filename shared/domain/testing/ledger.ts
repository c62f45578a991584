/** Reads a test shop's money. */
import { sumBy } from '../../lib/arrays.ts';
import type { Entry } from '../costing/entries.ts';
import type { State } from '../model.ts';
import { readLedger } from './ledger-invariants.ts';

/** The cents of each kind that is not 0, among the entries that pass the test. */
export function centsByKind(shop: State, test: (entry: Entry) => boolean = () => true) {
  const totals = [...Map.groupBy(readLedger(shop).entries.filter(test), ({ kind }) => kind)].map(
    ([kind, entries]) => [kind, Math.round(sumBy(entries, 'millicents') / 1_000)] as const,
  );
  return Object.fromEntries(totals.filter(([, cents]) => cents !== 0));
}
