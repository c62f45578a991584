/** The rows of a list that must not move while someone points at it. */
import type { AttentionItem } from '#shared/attention/item.ts';
import { leadingItems, rowId } from '#shared/attention/rows.ts';

/** A row that is `done` only keeps the place of an item that has gone. */
export type Row = Readonly<{ item: AttentionItem; done: boolean }>;

export const rowsOf = (items: readonly AttentionItem[]): Row[] =>
  leadingItems(items).map((item) => ({ item, done: false }));

/** Updates the rows in place. New ones go to the end. */
export function updateInPlace(rows: readonly Row[], items: readonly AttentionItem[]): Row[] {
  const byId = (list: readonly Row[]) => list.map((row) => [rowId(row.item), row] as const);
  const gone = rows.map(({ item }) => ({ item, done: true }));
  return [...new Map([...byId(gone), ...byId(rowsOf(items))]).values()];
}

/** Whether trouble has had to take a place below something that is less urgent. */
export function buriesTrouble(rows: readonly Row[]): boolean {
  const open = rows.filter(({ done }) => !done).map(({ item }) => item.severity === 'trouble');
  return open.includes(false) && open.indexOf(false) < open.lastIndexOf(true);
}
