/** Serialises long lists in slices, yielding the event loop between them. */
import { exclusiveTurn } from '../../api/clients/turn-queue.ts';

/** Serialising this many entities takes well under a millisecond. */
const SLICE_SIZE = 500;

/** A list to serialise lazily. `row` returns null to omit an item. `items` must not be mutated. */
export type Rows = Readonly<{ items: readonly unknown[]; row: (item: unknown) => object | null }>;

/** Pairs items with a function that maps each to a row. */
export function rows<T>(items: readonly T[], row: (item: T) => object | null): Rows {
  // Safe, because `row` only ever receives elements of `items`.
  return { items, row: row as (item: unknown) => object | null };
}

/** Returns a JSON array: one string if it is short, otherwise chunks. */
export function serialiseRows({ items, row }: Rows): string | AsyncIterable<string> {
  if (items.length <= SLICE_SIZE) return `[${serialiseSlice(items, row).join(',')}]`;
  return chunks(items, row);
}

async function* chunks(items: Rows['items'], row: Rows['row']): AsyncGenerator<string> {
  let separator = '[';
  for (let start = 0; start < items.length; start += SLICE_SIZE) {
    const serialised = serialiseSlice(items.slice(start, start + SLICE_SIZE), row);
    if (serialised.length > 0) {
      yield separator + serialised.join(',');
      separator = ',';
    }
    await exclusiveTurn();
  }
  yield separator === '[' ? '[]' : ']';
}

function serialiseSlice(items: readonly unknown[], row: Rows['row']): string[] {
  const serialised: string[] = [];
  for (const item of items) {
    const json = row(item);
    if (json !== null) serialised.push(JSON.stringify(json));
  }
  return serialised;
}

/** Gives the same order on every workstation, regardless of table order. */
export function oldestFirst<T extends Readonly<{ id: string; createdAt: number }>>(
  entities: ReadonlyMap<string, T>,
): T[] {
  return Array.from(entities.values()).sort((a, b) => a.createdAt - b.createdAt || (a.id < b.id ? -1 : 1));
}
