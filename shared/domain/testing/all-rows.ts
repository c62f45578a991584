import { type Change, type Shop, TABLES } from '../model.ts';

/** Yields every record as an insert, in table order. */
export function* allRows(shop: Shop): Generator<Change> {
  for (const table of TABLES) {
    for (const [id, entity] of shop[table]) yield { table, id, entity } as Change;
  }
}
