/** Takes rows into the digest and out of it. */
import { canonical } from '../../shared/domain/canonical.ts';
import type { Change, Entities, Shop, TableName } from '../../shared/domain/model.ts';
import { type Digest, hashOf, type Item, WAITING } from './digest.ts';

/**
 * Of each table at least so many of the rows that were changed last are kept as they went into the digest. Any other is hashed
 * anew to take it out, which is right only for one that was counted: so no fewer are kept than may wait there.
 */
const KEPT = 8 * WAITING;

class Row implements Item {
  hash: string | null = null;
  place = 0;
  readonly table: TableName;
  readonly entity: Entities[TableName];

  constructor(table: TableName, entity: Entities[TableName]) {
    this.table = table;
    this.entity = entity;
  }
  text(): string {
    return rowItem(this.table, this.entity);
  }
}

/** By id. `older` goes as a whole once `newer` is full: no map grows so large that growing holds the event loop. */
type Kept = { newer: Map<string, Row>; older: Map<string, Row> };

export class RowDigest {
  readonly #digest: Digest;
  readonly #shop: Shop;
  readonly #most: number;
  readonly #kept: Partial<Record<TableName, Kept>> = {};

  /** @param shop whose rows the digest holds @param kept see `KEPT` */
  constructor(digest: Digest, shop: Shop, kept = KEPT) {
    this.#digest = digest;
    this.#shop = shop;
    this.#most = kept;
  }

  /** To be called before the shop has the change, and after it has the one before to the same row. */
  take({ table, id, entity }: Change): void {
    const kept = (this.#kept[table] ??= { newer: new Map<string, Row>(), older: new Map<string, Row>() });
    this.#remove(table, id, kept.newer.get(id) ?? kept.older.get(id));
    kept.older.delete(id);
    if (entity === null) return void kept.newer.delete(id);
    if (kept.newer.size >= this.#most) [kept.older, kept.newer] = [kept.newer, new Map<string, Row>()];
    const row = new Row(table, entity);
    this.#digest.add(row);
    kept.newer.set(id, row);
  }

  #remove(table: TableName, id: string, row: Row | undefined): void {
    if (row !== undefined) return this.#digest.remove(row);
    const before = this.#shop[table].get(id);
    if (before !== undefined) this.#digest.sum.remove(hashOf(rowItem(table, before)));
  }
}

/** A row as the digest counts it. */
export function rowItem<T extends TableName>(table: T, entity: Entities[T]): string {
  return canonical([table, entity]);
}
