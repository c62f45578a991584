/** Serialises long lists in slices, yielding the event loop between them. */
import { ownTurn } from '../../viewer/turns.ts';

/** Serialising this many entities takes well under a millisecond. */
const SLICE = 500;

/** A list to serialise lazily. `row` returns null to omit an item. `items` must not be mutated. */
export type Rows = Readonly<{ items: readonly unknown[]; row: (item: unknown) => object | null }>;

/** Pairs items with a function that maps each to a row. */
export function rows<T>(items: readonly T[], row: (item: T) => object | null): Rows {
  // Safe, because `row` only ever receives elements of `items`.
  return { items, row: row as (item: unknown) => object | null };
}

/** Returns a JSON array: one string if it is short, otherwise chunks. */
export function jsonOf({ items, row }: Rows): string | AsyncIterable<string> {
  if (items.length <= SLICE) return `[${slice(items, row).join(',')}]`;
  return chunks(items, row);
}

async function* chunks(items: Rows['items'], row: Rows['row']): AsyncGenerator<string> {
  let separator = '[';
  for (let start = 0; start < items.length; start += SLICE) {
    const told = slice(items.slice(start, start + SLICE), row);
    if (told.length > 0) {
      yield separator + told.join(',');
      separator = ',';
    }
    await ownTurn();
  }
  yield separator === '[' ? '[]' : ']';
}

function slice(items: readonly unknown[], row: Rows['row']): string[] {
  const told: string[] = [];
  for (const item of items) {
    const json = row(item);
    if (json !== null) told.push(JSON.stringify(json));
  }
  return told;
}

/** Gives the same order on every workstation, regardless of table order. */
export function oldestFirst<T extends Readonly<{ id: string; createdAt: number }>>(
  entities: ReadonlyMap<string, T>,
): T[] {
  return Array.from(entities.values()).sort(
    (one, other) => one.createdAt - other.createdAt || (one.id < other.id ? -1 : 1),
  );
}
