/** Takes rows into the digest and out of it. */
import type { Change, Entities, Shop, TableName } from '../../shared/domain/model.ts';
import { type Digest, hashOf, type Item } from './digest.ts';
import { jsonBytes } from './json-bytes.ts';

/**
 * Of a table's rows at least so many are kept as they went into the digest, the newest: to take one of them out again costs no
 * hash. More than wait in the digest, which have to be found.
 */
const KEPT = 16_384;

class Row implements Item {
  hash: string | null = null;
  place = 0;
  readonly table: TableName;
  readonly entity: Entities[TableName];

  constructor(table: TableName, entity: Entities[TableName]) {
    this.table = table;
    this.entity = entity;
  }
  text(): Uint8Array {
    return written(this.table, this.entity).bytes();
  }
}

/** By id. `older` goes as a whole once `newer` is full: no map grows so large that growing holds the event loop. */
type Kept = { newer: Map<string, Row>; older: Map<string, Row> };

export class RowDigest {
  readonly #digest: Digest;
  readonly #shop: Shop;
  readonly #most: number;
  readonly #kept: Partial<Record<TableName, Kept>> = {};

  /** @param shop whose rows the digest holds; it takes each change after this has @param kept no fewer than wait in the digest */
  constructor(digest: Digest, shop: Shop, kept = KEPT) {
    this.#digest = digest;
    this.#shop = shop;
    this.#most = kept;
  }

  take({ table, id, entity }: Change): void {
    const kept = (this.#kept[table] ??= { newer: new Map(), older: new Map() });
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
    if (before !== undefined) this.#digest.sum.remove(hashOf(written(table, before).bytes()));
  }
}

/** A row as the digest counts it. */
export function rowItem<T extends TableName>(table: T, entity: Entities[T]): string {
  return written(table, entity).text();
}

function written<T extends TableName>(table: T, entity: Entities[T]) {
  return jsonBytes().raw('[').value(table).raw(',').row(table, entity).raw(']');
}
