import { MemoryArchive } from './archive.ts';
import { ShopIndexes } from './indexes.ts';
import type {
  Activity,
  Archive,
  ArchiveName,
  Archived,
  Change,
  Counter,
  Demand,
  Filament,
  Filing,
  Indexes,
  Job,
  Print,
  Printer,
  Shop,
  Spool,
  State,
} from './model.ts';
import { Still } from './still.ts';
import type { Id } from './text.ts';

export type Filed<T> = Archive<T> & Readonly<{ add: (record: T) => void }>;
export type FiledArchives = Readonly<{ [A in ArchiveName]: Filed<Archived[A]> }>;

/** One Map per table. The entities are never mutated. */
export class ShopTables implements Shop {
  readonly filaments = new Map<Id, Filament>();
  readonly spools = new Map<Id, Spool>();
  readonly printers = new Map<Id, Printer>();
  readonly jobs = new Map<Id, Job>();
  readonly prints = new Map<Id, Print>();
  readonly counters = new Map<Id, Counter>();
  readonly demands = new Map<Id, Demand>();

  put({ table, id, entity }: Change): void {
    if (entity === null) this[table].delete(id);
    // `Change` pairs each table with its entity type, but TypeScript cannot correlate them across a union.
    else (this[table] as Map<Id, typeof entity>).set(id, entity);
  }
}

/** A shop's complete mutable state: tables, archives and indexes. */
export class Tables extends ShopTables implements State {
  readonly archive: FiledArchives;
  readonly #index = new ShopIndexes(this.filaments);
  /** Held weakly, so that a snapshot that is never ended can still be garbage collected. */
  readonly #stills = new Set<WeakRef<Still>>();

  constructor(archive: FiledArchives = inMemory()) {
    super();
    this.archive = archive;
  }

  get index(): Indexes {
    return this.#index;
  }

  still(): Still {
    const still = new Still(this, () => void this.#stills.delete(reference));
    const reference = new WeakRef(still);
    this.#stills.add(reference);
    return still;
  }

  /** Writes the output of `apply`. */
  commit(changes: readonly Change[], filings: readonly Filing[] = []): void {
    const stills = this.#stills.size === 0 ? [] : this.#heldStills();
    for (const change of changes) {
      const before = this[change.table].get(change.id);
      for (const still of stills) still.replaces(change, before);
      this.#index.take(change, before);
      this.put(change);
    }
    for (const { archive, entity } of filings) (this.archive[archive] as Filed<typeof entity>).add(entity);
  }

  #heldStills(): readonly Still[] {
    const held: Still[] = [];
    for (const reference of this.#stills) {
      const still = reference.deref();
      if (still === undefined) this.#stills.delete(reference);
      else held.push(still);
    }
    return held;
  }
}

function inMemory(): FiledArchives {
  return {
    jobs: new MemoryArchive<Job>(),
    prints: new MemoryArchive<Print>(),
    activity: new MemoryArchive<Activity>(),
  };
}
