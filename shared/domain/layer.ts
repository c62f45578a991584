/** A copy-on-write view of a shop, for dry runs. Creating one takes constant time. */
import { FreeGrams } from './free-grams.ts';
import { IdIndexes, isOver, overEarlier } from './indexes.ts';
import { LayeredTables } from './layered-tables.ts';
import type { Archive, Change, Filing, Indexes, State, TableName } from './model.ts';
import type { Filed, FiledArchives } from './tables.ts';
import type { Id } from './text.ts';

export class Layer extends LayeredTables implements State {
  readonly archive: FiledArchives;
  readonly #index: LayeredIndexes;

  /** @param base must not change while the overlay is in use */
  constructor(below: State) {
    super(below);
    const { jobs, prints, activity } = below.archive;
    this.archive = { jobs: over(jobs), prints: over(prints), activity: over(activity) };
    this.#index = new LayeredIndexes(below, this);
  }

  get index(): Indexes {
    return this.#index;
  }

  /** Writes the output of `apply` to the overlay. */
  commit(changes: readonly Change[], filings: readonly Filing[]): void {
    for (const change of changes) {
      this.#index.take(change);
      this.rows(change.table).put(change.id, change.entity);
    }
    for (const { archive, entity } of filings) (this.archive[archive] as Filed<typeof entity>).add(entity);
  }
}

/** Merges the base indexes with those of the overridden records. */
class LayeredIndexes implements Indexes {
  readonly free: FreeGrams;
  readonly #below: State;
  readonly #tables: LayeredTables;
  /** Indexes only the records written to the overlay. */
  readonly #above = new IdIndexes();
  /** Number of finished jobs in the base that the overlay overrides. */
  #replaced = 0;

  constructor(below: State, tables: LayeredTables) {
    this.free = new FreeGrams(below.index.free);
    this.#below = below;
    this.#tables = tables;
  }

  /** Must be called before the change is written. */
  take(change: Change): void {
    const { table, id } = change;
    const above = this.#tables[table].above(id);
    this.free.take(change, this.#tables[table].get(id));
    this.#above.take(change, above ?? undefined);
    if (table === 'jobs' && above === undefined && isOverIn(this.#below, id)) this.#replaced += 1;
  }

  filamentsLike(product: string): Iterable<Id> {
    return this.#both('filaments', (index) => index.filamentsLike(product));
  }
  openJobs(): Iterable<Id> {
    return this.#both('jobs', (index) => index.openJobs());
  }
  printsOf(job: Id): Iterable<Id> {
    return this.#both('prints', (index) => index.printsOf(job));
  }
  runningFrom(spool: Id): Iterable<Id> {
    return this.#both('prints', (index) => index.runningFrom(spool));
  }
  finished(): number {
    return this.#below.index.finished() - this.#replaced + this.#above.finished();
  }
  oldestFinished(count: number): readonly Id[] {
    const ids = this.#both('jobs', (index) => index.oldestFinished(count + this.#replaced));
    const jobs = [...ids].map((id) => this.#tables.jobs.get(id)).filter((job) => job !== undefined);
    return jobs
      .sort(overEarlier)
      .slice(0, count)
      .map(({ id }) => id);
  }

  *#both(table: TableName, ids: (index: Omit<Indexes, 'free'>) => Iterable<Id>): Generator<Id> {
    const rows = this.#tables[table];
    for (const id of ids(this.#below.index)) if (rows.above(id) === undefined) yield id;
    yield* ids(this.#above);
  }
}

function isOverIn({ jobs }: State, id: Id): boolean {
  const job = jobs.get(id);
  return job !== undefined && isOver(job);
}

/** Wraps an archive so that appends do not reach the base. */
function over<T extends Readonly<{ id: Id }>>(below: Archive<T>): Filed<T> {
  const added: T[] = [];
  const newest = new Map<Id, T>();
  const start = below.length;
  return {
    get length() {
      return start + added.length;
    },
    has: (id) => newest.has(id) || below.has(id),
    get: (id) => newest.get(id) ?? below.get(id),
    at: (position) => (position < start ? below.at(position) : added[position - start]),
    add: (record) => {
      added.push(record);
      newest.set(record.id, record);
    },
  };
}
