import type { Change, Entities, TableName } from '../entities.ts';
import { type KeyedTable, keysOf } from '../orders/keys.ts';
import type { Id } from '../text.ts';
import { Groups } from './groups.ts';

/** Indexes records by `keysOf`. */
export class KeyIndex {
  readonly #groups = new Groups();

  idsFor(table: KeyedTable, key: string): Iterable<Id> {
    return this.#groups.membersOf(`${table}/${key}`);
  }

  update({ table, id, entity }: Change, before: Entities[TableName] | undefined): void {
    for (const key of keysOf(table, before)) this.#groups.move(id, `${table}/${key}`, undefined);
    for (const key of keysOf(table, entity)) this.#groups.move(id, undefined, `${table}/${key}`);
  }
}
