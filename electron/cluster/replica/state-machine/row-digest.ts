/** Keeps the digest in step with table rows. */
import { canonical } from '#shared/domain/canonical.ts';
import type { Change, Entities, Shop, TableName } from '#shared/domain/model.ts';
import { type Digest, hashOf, type DigestItem, MAX_PENDING_ITEMS } from './digest.ts';

/**
 * Minimum number of recently changed rows cached per table. An uncached row is rehashed to subtract it, which
 * is only correct if it has been added to the sum, so this must be at least `MAX_PENDING_ITEMS`.
 */
const CACHED_ROWS = 8 * MAX_PENDING_ITEMS;

class Row implements DigestItem {
  hash: string | null = null;
  slot = 0;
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

/**
 * Two generations by id. `older` is dropped when `newer` is full, so no map gets large enough for a resize to
 * block the event loop.
 */
type RowCache = { newer: Map<string, Row>; older: Map<string, Row> };

export class RowDigest {
  readonly #digest: Digest;
  readonly #shop: Shop;
  readonly #capacity: number;
  readonly #caches: Partial<Record<TableName, RowCache>> = {};

  /** @param shop the tables that the digest covers */
  constructor(digest: Digest, shop: Shop, cached = CACHED_ROWS) {
    this.#digest = digest;
    this.#shop = shop;
    this.#capacity = cached;
  }

  /** Call before applying the change to the tables, and after any earlier change to the same row. */
  update({ table, id, entity }: Change): void {
    const cached = (this.#caches[table] ??= { newer: new Map<string, Row>(), older: new Map<string, Row>() });
    this.#remove(table, id, cached.newer.get(id) ?? cached.older.get(id));
    cached.older.delete(id);
    if (entity === null) {
      cached.newer.delete(id);
      return;
    }
    if (cached.newer.size >= this.#capacity) {
      cached.older = cached.newer;
      cached.newer = new Map<string, Row>();
    }
    const row = new Row(table, entity);
    this.#digest.add(row);
    cached.newer.set(id, row);
  }

  #remove(table: TableName, id: string, row: Row | undefined): void {
    if (row !== undefined) return this.#digest.remove(row);
    const before = this.#shop[table].get(id);
    if (before !== undefined) this.#digest.sum.remove(hashOf(rowItem(table, before)));
  }
}

/** Digest text of a row. */
export function rowItem<T extends TableName>(table: T, entity: Entities[T]): string {
  return canonical([table, entity]);
}
