/** A copy-on-write view of a shop, for dry runs. Creating one takes constant time. */
import { ShopIndexes, isFinished, compareByCompletion } from './indexes.ts';
import { OverlayTables } from './overlay-tables.ts';
import type { Archive, Change, ArchiveAppend, Indexes, State, TableName } from '../model.ts';
import type { AppendableArchive, AppendableArchives } from './tables.ts';
import type { KeyedTable } from './keys.ts';
import type { Id } from '../text.ts';

export class ShopOverlay extends OverlayTables implements State {
  readonly archive: AppendableArchives;
  readonly #index: OverlayIndexes;

  /** @param base must not change while the overlay is in use */
  constructor(base: State) {
    super(base);
    const { jobs, prints, activity } = base.archive;
    this.archive = {
      jobs: overlayArchive(jobs),
      prints: overlayArchive(prints),
      activity: overlayArchive(activity),
    };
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
  /** Number of finished jobs in the base that the overlay overrides. */
  #replaced = 0;

  constructor(base: State, tables: OverlayTables) {
    this.#base = base;
    this.#tables = tables;
  }

  /** Must be called before the change is written. */
  update(change: Change): void {
    const { table, id } = change;
    const override = this.#tables[table].getOverride(id);
    this.#own.update(change, override ?? undefined);
    if (table === 'jobs' && override === undefined && isFinishedIn(this.#base, id)) this.#replaced += 1;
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
  printsOf(job: Id): Iterable<Id> {
    return this.#merge('prints', (index) => index.printsOf(job));
  }
  runningPrintsOf(spool: Id): Iterable<Id> {
    return this.#merge('prints', (index) => index.runningPrintsOf(spool));
  }
  finishedCount(): number {
    return this.#base.index.finishedCount() - this.#replaced + this.#own.finishedCount();
  }
  oldestFinished(count: number): readonly Id[] {
    const ids = this.#merge('jobs', (index) => index.oldestFinished(count + this.#replaced));
    const jobs = [...ids].map((id) => this.#tables.jobs.get(id)).filter((job) => job !== undefined);
    return jobs
      .sort(compareByCompletion)
      .slice(0, count)
      .map(({ id }) => id);
  }

  *#merge(table: TableName, ids: (index: Indexes) => Iterable<Id>): Generator<Id> {
    const rows = this.#tables[table];
    for (const id of ids(this.#base.index)) if (rows.getOverride(id) === undefined) yield id;
    yield* ids(this.#own);
  }
}

function isFinishedIn({ jobs }: State, id: Id): boolean {
  const job = jobs.get(id);
  return job !== undefined && isFinished(job);
}

/** Wraps an archive so that appends do not reach the base. */
function overlayArchive<T extends Readonly<{ id: Id }>>(base: Archive<T>): AppendableArchive<T> {
  const added: T[] = [];
  const newest = new Map<Id, T>();
  const start = base.length;
  return {
    get length() {
      return start + added.length;
    },
    has: (id) => newest.has(id) || base.has(id),
    get: (id) => newest.get(id) ?? base.get(id),
    at: (position) => (position < start ? base.at(position) : added[position - start]),
    add: (record) => {
      added.push(record);
      newest.set(record.id, record);
    },
  };
}
