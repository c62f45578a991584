/** Keeps the digest in step with table rows. */
import { canonical } from '../../shared/domain/canonical.ts';
import type { Change, Entities, Shop, TableName } from '../../shared/domain/model.ts';
import { type Digest, hashOf, type Item, WAITING } from './digest.ts';

/**
 * Minimum number of recently changed rows cached per table. An uncached row is rehashed to subtract it, which
 * is only correct if it has been added to the sum, so this must be at least `MAX_PENDING_ITEMS`.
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

/**
 * Two generations by id. `older` is dropped when `newer` is full, so no map gets large enough for a resize to
 * block the event loop.
 */
type Kept = { newer: Map<string, Row>; older: Map<string, Row> };

export class RowDigest {
  readonly #digest: Digest;
  readonly #shop: Shop;
  readonly #most: number;
  readonly #kept: Partial<Record<TableName, Kept>> = {};

  /** @param shop the tables that the digest covers */
  constructor(digest: Digest, shop: Shop, kept = KEPT) {
    this.#digest = digest;
    this.#shop = shop;
    this.#most = kept;
  }

  /** Call before applying the change to the tables, and after any earlier change to the same row. */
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

/** Digest text of a row. */
export function rowItem<T extends TableName>(table: T, entity: Entities[T]): string {
  return canonical([table, entity]);
}
