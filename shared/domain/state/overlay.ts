/** A copy-on-write view of a shop, for dry runs. Creating one takes constant time. */
import { completionOf, inCompletionOrder, ShopIndexes } from './indexes.ts';
import { OverlayTables } from './overlay-tables.ts';
import type {
  Archive,
  ArchiveAppend,
  Archived,
  ArchiveName,
  Change,
  FinishingTable,
  Indexes,
  State,
  TableName,
} from '../model.ts';
import { type AppendableArchive, type AppendableArchives, MemoryArchive } from './tables.ts';
import { createArchives } from './archives.ts';
import type { KeyedTable } from './keys.ts';
import type { Id } from '../text.ts';

export class ShopOverlay extends OverlayTables implements State {
  readonly archive: AppendableArchives;
  readonly #index: OverlayIndexes;

  /** @param base must not change while the overlay is in use */
  constructor(base: State) {
    super(base);
    this.archive = createArchives((name) => overlayArchive(base.archive[name])) as AppendableArchives;
    this.#index = new OverlayIndexes(base, this);
  }

  get index(): Indexes {
    return this.#index;
  }

  /** Writes the output of `apply` to the overlay. */
  commit(changes: readonly Change[], appends: readonly ArchiveAppend[]): void {
    for (const change of changes) {
      this.#index.update(change);
      this.rows(change.table).put(change.id, change.entity);
    }
    for (const { archive, entity } of appends)
      (this.archive[archive] as AppendableArchive<typeof entity>).add(entity);
  }
}

/** Merges the base indexes with those of the overridden records. */
class OverlayIndexes implements Indexes {
  readonly #base: State;
  readonly #tables: OverlayTables;
  /** Indexes only the records written to the overlay. */
  readonly #own = new ShopIndexes();
  /** Number of finished records in the base that the overlay overrides. */
  readonly #replaced = { jobs: 0, orders: 0 };

  constructor(base: State, tables: OverlayTables) {
    this.#base = base;
    this.#tables = tables;
  }

  /** Must be called before the change is written. */
  update(change: Change): void {
    const { table, id } = change;
    const override = this.#tables[table].getOverride(id);
    this.#own.update(change, override ?? undefined);
    if ((table !== 'jobs' && table !== 'orders') || override !== undefined) return;
    if (completionOf(this.#base[table].get(id))) this.#replaced[table] += 1;
  }

  filamentsByProduct(product: string): Iterable<Id> {
    return this.#merge('filaments', (index) => index.filamentsByProduct(product));
  }
  find(table: KeyedTable, key: string): Iterable<Id> {
    return this.#merge(table, (index) => index.find(table, key));
  }
  openJobs(): Iterable<Id> {
    return this.#merge('jobs', (index) => index.openJobs());
  }
  jobsToAllocate(): Iterable<Id> {
    return this.#merge('jobs', (index) => index.jobsToAllocate());
  }
  printsOf(job: Id | null): Iterable<Id> {
    return this.#merge('prints', (index) => index.printsOf(job));
  }
  runningPrintsOf(spool: Id): Iterable<Id> {
    return this.#merge('prints', (index) => index.runningPrintsOf(spool));
  }
  finishedCount(table: FinishingTable): number {
    return this.#base.index.finishedCount(table) - this.#replaced[table] + this.#own.finishedCount(table);
  }
  oldestFinished(table: FinishingTable, count: number): readonly Id[] {
    const ids = this.#merge(table, (index) => index.oldestFinished(table, count + this.#replaced[table]));
    return inCompletionOrder(Array.from(ids, (id) => this.#tables[table].get(id))).slice(0, count);
  }

  *#merge(table: TableName, ids: (index: Indexes) => Iterable<Id>): Generator<Id> {
    const rows = this.#tables[table];
    for (const id of ids(this.#base.index)) if (rows.getOverride(id) === undefined) yield id;
    yield* ids(this.#own);
  }
}

/** Wraps an archive so that appends do not reach the base. */
function overlayArchive(base: Archive<Archived[ArchiveName]>): AppendableArchive<Archived[ArchiveName]> {
  const added = new MemoryArchive<Archived[ArchiveName]>();
  const start = base.length;
  return {
    get length() {
      return start + added.length;
    },
    has: (id) => added.has(id) || base.has(id),
    get: (id) => added.get(id) ?? base.get(id),
    positionOf(id) {
      const position = added.positionOf(id);
      return position === undefined ? base.positionOf(id) : start + position;
    },
    find: (key) => [...added.find(key), ...base.find(key)],
    at: (position) => (position < start ? base.at(position) : added.at(position - start)),
    add: (record) => added.add(record),
  };
}
