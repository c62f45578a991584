/** Arithmetic on lots. A lot is the pieces of a part that came from one print. */
import { sumBy } from '../../lib/arrays.ts';
import { canonical } from '../canonical.ts';
import type { Lot, Lots } from '../parts/lot-schema.ts';
import { byId } from '../text.ts';

export const countOfLots = (lots: Lots): number => sumBy(lots, 'quantity');

export const negatedLots = (lots: Lots): Lots => lots.map((lot) => ({ ...lot, quantity: -lot.quantity }));

/** The fields of a lot that say where it was printed. */
export const originOf = <P extends Lot['print']>(print: P, member: number | undefined) => ({
  print,
  ...(member !== undefined && { member }),
});

const keyOf = ({ print, member, unitCost }: Lot) =>
  print === null ? (unitCost ? canonical(unitCost) : '') : `${print}/${member}`;

/**
 * Sorts lots oldest first. Prints are numbered in the order in which they start, and lots without a print
 * count as the oldest.
 */
const byAge = (a: Lot, b: Lot) => byId(a.print ?? '', b.print ?? '');

/** Merges the lots of the same print, drops those with nothing left, and sorts the rest oldest first. */
export function joinLots(...lists: readonly Lots[]): Lots {
  const joined = new Map<string, Lot>();
  for (const lot of lists.flat())
    joined.set(keyOf(lot), { ...lot, quantity: lot.quantity + (joined.get(keyOf(lot))?.quantity ?? 0) });
  return [...joined.values()].filter(({ quantity }) => quantity > 0).sort(byAge);
}

/** The parts that are in both lists: if `lots` has 3 of a print and `wanted` has 5, that is 3. */
export function commonLots(lots: Lots, wanted: Lots): Lots {
  const quantities = new Map(lots.map((lot) => [keyOf(lot), lot.quantity]));
  return joinLots(wanted)
    .map((lot) => ({ ...lot, quantity: Math.min(lot.quantity, quantities.get(keyOf(lot)) ?? 0) }))
    .filter(({ quantity }) => quantity > 0);
}

/** Takes up to `count` parts: those among `preferred` first, and then the oldest. */
export function takeLots(lots: Lots, count: number, preferred: Lots = []): { taken: Lots; rest: Lots } {
  const first = commonLots(lots, preferred);
  const taken: Lot[] = [];
  let left = count;
  for (const lot of [...first, ...joinLots(lots, negatedLots(first))]) {
    if (left > 0) taken.push({ ...lot, quantity: Math.min(left, lot.quantity) });
    left -= lot.quantity;
  }
  return { taken: joinLots(taken), rest: joinLots(lots, negatedLots(taken)) };
}
