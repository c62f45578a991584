/** Takes rows into the digest and out of it. */
import type { Change, Entities, TableName } from '../../shared/domain/model.ts';
import { TABLES } from '../../shared/domain/model.ts';
import type { Item, Items } from './digest.ts';
import { jsonBytes } from './json-bytes.ts';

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

export class RowDigest {
  readonly #items: Items;
  /** By id: what went into the digest is taken out of it as it is. */
  readonly #counted = new Map(TABLES.map((table) => [table, new Map<string, Row>()]));

  constructor(items: Items) {
    this.#items = items;
  }

  /** @param hash of its item, where that is known */
  take({ table, id, entity }: Change, hash: string | null = null): void {
    const rows = this.#counted.get(table);
    const before = rows?.get(id);
    if (before !== undefined) this.#items.remove(before);
    if (entity === null) {
      rows?.delete(id);
      return;
    }
    const row = new Row(table, entity);
    row.hash = hash;
    this.#items.add(row);
    rows?.set(id, row);
  }
}

/** A row as the digest counts it. */
export function rowItem<T extends TableName>(table: T, entity: Entities[T]): string {
  return written(table, entity).text();
}

function written<T extends TableName>(table: T, entity: Entities[T]) {
  return jsonBytes().raw('[').value(table).raw(',').row(table, entity).raw(']');
}
