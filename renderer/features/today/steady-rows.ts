/** The rows of a list that must not move while someone points at it. */
import type { AttentionItem } from '#shared/attention/item.ts';

/** A row that is `done` only keeps the place of an item that has gone. */
export type Row = Readonly<{ item: AttentionItem; done: boolean }>;

export const rowsOf = (items: readonly AttentionItem[]): Row[] =>
  items.map((item) => ({ item, done: false }));

/** Updates the rows in place. A printer's next step takes the row of its last one, and other new items go to the end. */
export function updateInPlace(rows: readonly Row[], items: readonly AttentionItem[]): Row[] {
  const current = new Map(items.map((item) => [item.id, item]));
  const shown = new Set(rows.map(({ item }) => item.id));
  const added = items.filter(({ id }) => !shown.has(id));
  const takeNext = ({ subject }: AttentionItem) => {
    const index = added.findIndex((next) => subject.type === 'printer' && next.subject.id === subject.id);
    return index < 0 ? undefined : added.splice(index, 1)[0];
  };
  const kept = rows.map(({ item }) => {
    const next = current.get(item.id) ?? takeNext(item);
    return { item: next ?? item, done: next === undefined };
  });
  return [...kept, ...rowsOf(added)];
}

/** Whether trouble has had to take a place below something that is less urgent. */
export function buriesTrouble(rows: readonly Row[]): boolean {
  const open = rows.filter(({ done }) => !done).map(({ item }) => item.severity === 'trouble');
  return open.includes(false) && open.indexOf(false) < open.lastIndexOf(true);
}
