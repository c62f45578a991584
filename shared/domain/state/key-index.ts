import type { Change, Entities, TableName } from '../entities.ts';
import { type KeyedTable, keysOf, productKey } from './keys.ts';
import type { Id } from '../text.ts';
import { Groups } from './groups.ts';
import { fnv1a } from './fnv.ts';
import type { Filament } from '../model.ts';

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

const keyOf = (filament: Filament | null | undefined) => (filament ? productKey(filament) : undefined);

/** Rehashing one Map of 65,536 products blocks the event loop for 10 ms. Shards rehash separately. */
const SHARDS = 16;
const shardOf = (key: string) => fnv1a(key) & (SHARDS - 1);

/** Indexes filaments by product key. */
export class ProductIndex {
  /** Created lazily, since most drafts touch at most one product. */
  readonly #shards: (Groups | undefined)[] = [];

  /** The filaments with this `productKey`. */
  idsFor(key: string): Iterable<Id> {
    return this.#shards[shardOf(key)]?.membersOf(key) ?? [];
  }

  update(id: Id, before: Filament | undefined, after: Filament | null): void {
    const from = keyOf(before);
    const to = keyOf(after);
    if (from === to) return;
    if (from !== undefined) this.#shards[shardOf(from)]?.move(id, from, undefined);
    if (to !== undefined) (this.#shards[shardOf(to)] ??= new Groups()).move(id, undefined, to);
  }
}
