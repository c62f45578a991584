/** The rows of a list that must not move while someone points at it. */
import type { AttentionItem } from '#shared/attention/item.ts';
import { leadingItems, rowId } from '#shared/attention/rows.ts';

/** A row that is `done` only keeps the place of an item that has been dealt with. */
export type Row = Readonly<{ item: AttentionItem; done: boolean }>;

export const rowsOf = (items: readonly AttentionItem[]): Row[] =>
  leadingItems(items).map((item) => ({ item, done: false }));

/** Updates the rows in place. New ones go to the end. */
export function updateInPlace(rows: readonly Row[], items: readonly AttentionItem[]): Row[] {
  const byId = (list: readonly Row[]) => list.map((row) => [rowId(row.item), row] as const);
  const allDone = rows.map(({ item }) => ({ item, done: true }));
  return [...new Map([...byId(allDone), ...byId(rowsOf(items))]).values()];
}

/** Whether a row with trouble is below a less urgent one, because it was added while the rows were held in place. */
export function buriesTrouble(rows: readonly Row[]): boolean {
  const isTrouble = rows.filter(({ done }) => !done).map(({ item }) => item.severity === 'trouble');
  return isTrouble.includes(false) && isTrouble.indexOf(false) < isTrouble.lastIndexOf(true);
}
