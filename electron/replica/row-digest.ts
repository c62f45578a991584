/** Takes rows into the digest and out of it. */
import type { Change, Entities, TableName } from '../../shared/domain/model.ts';
import { TABLES } from '../../shared/domain/model.ts';
import { packedText } from '../../shared/domain/versions.ts';
import type { Item, Items } from './digest.ts';

class Row implements Item {
  hash: string | null = null;
  isGone = false;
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
  return `["${table}",${packedText(table, entity)}]`;
}
