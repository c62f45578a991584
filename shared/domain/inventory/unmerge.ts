/** Gives two parts their own pieces back when their merge is undone. */
import { edit } from '../handler.ts';
import type { Part } from '../model.ts';
import { getPart } from '../parts/plates.ts';
import { countOf, negated, sameAs, type Stock, take, withEntries } from '../parts/stock.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import type { Id } from '../text.ts';
import { withdrawStock } from './booking.ts';
import { allocatedParts, onHandOf } from './levels.ts';
import { countOfLots } from './lots.ts';
import { addStock } from './stock.ts';

const onHandIn = (draft: Draft, part: Part) =>
  onHandOf(part, allocatedParts(draft.find('orders', byPart(part.id))));

/** How many of the merged part's lots were printed for a part: before the merge, and since. */
function printedFor(draft: Draft, { id }: Part, merged: Part) {
  const lots = Map.groupBy(merged.lots, (lot) => {
    const print = draft.getLiveOrArchived('prints', lot.print);
    if (print?.outputs.some(({ part }) => part === id)) return 'before';
    return draft.getLiveOrArchived('jobs', print?.job)?.part === id ? 'since' : 'other';
  });
  return { before: countOfLots(lots.get('before') ?? []), since: countOfLots(lots.get('since') ?? []) };
}

function move(draft: Draft, from: Part, to: Part, parts: Stock): void {
  for (const entry of parts) {
    const missing = withdrawStock(draft, from.id, entry.quantity, sameAs(entry));
    addStock(draft, to.id, [{ ...entry, quantity: entry.quantity - missing }]);
  }
}

/**
 * For each part that the command has merged into another, notes what it had on hand, in case the merge is
 * undone.
 */
export function rememberMerges(draft: Draft): void {
  const touched = [...draft.touched()];
  let allocated: ReadonlyMap<Id, Stock> | undefined;
  for (const { table, id, before } of touched) {
    if (table !== 'parts' || before?.mergedInto !== null || !draft.get(table, id)?.mergedInto) continue;
    allocated ??= allocatedParts(
      touched.flatMap((change) => (change.table === 'orders' && change.before) || []),
    );
    edit(draft, 'parts', id, { onHandAtMerge: onHandOf(before, allocated) });
  }
}

/**
 * Sorts out the stock after a merge is undone. Call it once the orders have followed their parts. If hooks were merged
 * into clips by mistake, and an order for hooks took 3 clips from the shelf, the clips go back and the hooks are
 * printed after all.
 */
export function separateParts(draft: Draft, isUndo: boolean): void {
  for (const { table, id, before } of [...draft.touched()]) {
    const part = table === 'parts' && before?.mergedInto ? draft.get(table, id) : undefined;
    if (table !== 'parts' || part?.mergedInto !== null || part.onHandAtMerge === null) continue;
    edit(draft, 'parts', id, { onHandAtMerge: null });
    const merged = getPart(draft, before?.mergedInto);
    if (!isUndo || merged === undefined || merged.id === id) continue;
    const onHand = onHandIn(draft, part);
    const printed = printedFor(draft, part, merged);
    const surplus = withEntries(onHand, negated(part.onHandAtMerge));
    move(draft, part, merged, take(surplus, printed.since).rest);
    // Some of the part's own pieces may have been shipped since, so only those that still have their lot come back.
    const lacking = withEntries(part.onHandAtMerge, negated(onHand));
    move(draft, merged, part, take(lacking, printed.before - countOf(onHand)).taken);
  }
}
