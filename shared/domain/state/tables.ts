import { createArchives } from './archives.ts';
import { Groups } from './groups.ts';
import { archiveKeysOf } from './keys.ts';
import { ShopIndexes } from './indexes.ts';
import type {
  Archive,
  ArchiveName,
  Archived,
  Change,
  Entities,
  ArchiveAppend,
  Indexes,
  State,
  Table,
  TableName,
} from '../model.ts';
import { ReadSnapshot } from './read-snapshot.ts';
import { tableClass } from './table-class.ts';
import type { Id } from '../text.ts';

export type AppendableArchive<T> = Archive<T> & Readonly<{ add: (record: T) => void }>;
export type AppendableArchives = Readonly<{ [A in ArchiveName]: AppendableArchive<Archived[A]> }>;

type WritableTable<T> = Table<T> & Pick<Map<Id, T>, 'set' | 'delete' | 'clear'>;

/** One Map per table. The entities are never mutated. */
export class ShopTables extends tableClass<{ readonly [T in TableName]: WritableTable<Entities[T]> }>() {
  constructor() {
    super(() => new Map());
  }

  put({ table, id, entity }: Change): void {
    if (entity === null) this[table].delete(id);
    // `Change` pairs each table with its entity type, but TypeScript cannot correlate them across a union.
    else (this[table] as WritableTable<typeof entity>).set(id, entity);
  }
}

/** A shop's complete mutable state: tables, archives and indexes. */
export class Tables extends ShopTables implements State {
  readonly archive: AppendableArchives;
  readonly #index = new ShopIndexes();
  /** Held weakly, so that a snapshot that is never ended can still be garbage collected. */
  readonly #snapshots = new Set<WeakRef<ReadSnapshot>>();

  constructor(archive: AppendableArchives = memoryArchives()) {
    super();
    this.archive = archive;
  }

  get index(): Indexes {
    return this.#index;
  }

  readSnapshot(): ReadSnapshot {
    const snapshot = new ReadSnapshot(this, () => void this.#snapshots.delete(reference));
    const reference = new WeakRef(snapshot);
    this.#snapshots.add(reference);
    return snapshot;
  }

  /** Writes the output of `apply`. */
  commit(changes: readonly Change[], appends: readonly ArchiveAppend[] = []): void {
    const snapshots = this.#snapshots.size === 0 ? [] : this.#liveSnapshots();
    for (const change of changes) {
      const before = this[change.table].get(change.id);
      for (const snapshot of snapshots) snapshot.beforeChange(change, before);
      this.#index.update(change, before);
      this.put(change);
    }
    for (const { archive, entity } of appends)
      (this.archive[archive] as AppendableArchive<typeof entity>).add(entity);
  }

  #liveSnapshots(): readonly ReadSnapshot[] {
    const live: ReadSnapshot[] = [];
    for (const reference of this.#snapshots) {
      const snapshot = reference.deref();
      if (snapshot === undefined) this.#snapshots.delete(reference);
      else live.push(snapshot);
    }
    return live;
  }
}

const memoryArchives = () => createArchives(() => new MemoryArchive()) as AppendableArchives;

/** An array-backed archive, for tests and small data sets. */
export class MemoryArchive<T extends Readonly<{ id: Id }>> implements Archive<T> {
  readonly #records: T[] = [];
  readonly #positions = new Map<Id, number>();
  readonly #keys = new Groups();

  get length(): number {
    return this.#records.length;
  }
  has(id: Id): boolean {
    return this.#positions.has(id);
  }
  get(id: Id): T | undefined {
    return this.#records[this.#positions.get(id) ?? -1];
  }
  positionOf(id: Id): number | undefined {
    return this.#positions.get(id);
  }
  find(key: string): Iterable<Id> {
    return this.#keys.membersOf(key);
  }
  at(position: number): T | undefined {
    return this.#records[position];
  }
  add(record: T): void {
    this.#positions.set(record.id, this.#records.length);
    this.#records.push(record);
    for (const key of archiveKeysOf(record)) this.#keys.move(record.id, undefined, key);
  }
}
