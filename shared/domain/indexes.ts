/**
 * Secondary indexes over the shop's tables. They are maintained from changes and are not part of the
 * replicated state.
 */
import { FreeGrams } from './free-grams.ts';
import { Groups } from './groups.ts';
import { Products } from './products.ts';
import type { Change, Entities, Filament, Indexes, Job, Print, TableName } from './model.ts';
import type { Id } from './text.ts';

export const isOver = ({ status }: Pick<Job, 'status'>) => status === 'Done' || status === 'Cancelled';

type Over = Readonly<{ id: Id; at: number }>;
const earlier = (one: Over, other: Over) =>
  one.at - other.at || (one.id < other.id ? -1 : one.id === other.id ? 0 : 1);
/** Sorts finished jobs by completion time, oldest first. */
export const overEarlier = (one: Job, other: Job) => earlier(whenOver(one), whenOver(other));
const whenOver = ({ id, completedAt }: Job): Over => ({ id, at: completedAt ?? 0 });

/** Finished jobs, oldest first. */
class Finished {
  #sorted: Over[] = [];
  /** Entries before this index have been removed. */
  #first = 0;

  get size(): number {
    return this.#sorted.length - this.#first;
  }
  oldest(count: number): readonly Id[] {
    return this.#sorted.slice(this.#first, this.#first + count).map(({ id }) => id);
  }

  add(one: Over): void {
    this.#sorted.splice(this.#place(one), 0, one);
  }

  remove(one: Over): void {
    const at = this.#place(one);
    if (this.#sorted[at]?.id !== one.id) return;
    if (at !== this.#first) {
      this.#sorted.splice(at, 1);
      return;
    }
    this.#first += 1;
    if (this.#first < 1_000 || this.#first * 2 < this.#sorted.length) return;
    this.#sorted = this.#sorted.slice(this.#first);
    this.#first = 0;
  }

  /** Binary search for the entry's index or insertion point. */
  #place(one: Over): number {
    let [low, high] = [this.#first, this.#sorted.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      const there = this.#sorted[middle];
      if (there !== undefined && earlier(there, one) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** The indexes that map to record ids. */
export class IdIndexes implements Omit<Indexes, 'free'> {
  readonly #products = new Products();
  readonly #prints = new Groups();
  /** Running prints by spool. */
  readonly #running = new Groups();
  readonly #open = new Set<Id>();
  readonly #finished = new Finished();

  filamentsLike(product: string): Iterable<Id> {
    return this.#products.of(product);
  }
  printsOf(job: Id): Iterable<Id> {
    return this.#prints.of(job);
  }
  runningFrom(spool: Id): Iterable<Id> {
    return this.#running.of(spool);
  }
  openJobs(): Iterable<Id> {
    return this.#open;
  }
  finished(): number {
    return this.#finished.size;
  }
  oldestFinished(count: number): readonly Id[] {
    return this.#finished.oldest(count);
  }

  /** @param before the record's previous value */
  take({ table, id, entity }: Change, before: Entities[TableName] | undefined): void {
    switch (table) {
      case 'filaments':
        this.#products.take(id, before as Filament | undefined, entity);
        return;
      case 'prints':
        this.#prints.move(id, (before as Print | undefined)?.job, entity?.job);
        this.#running.move(id, runsFrom(before as Print | undefined), runsFrom(entity));
        return;
      case 'jobs':
        this.#takeJob(id, before as Job | undefined, entity);
        return;
      default:
    }
  }

  #takeJob(id: Id, before: Job | undefined, after: Job | null): void {
    const [was, is] = [before && over(before), after && over(after)];
    if (was && was.at !== is?.at) this.#finished.remove(was);
    if (is && was?.at !== is.at) this.#finished.add(is);
    if (after !== null && is === null) this.#open.add(id);
    else this.#open.delete(id);
  }
}

export class ShopIndexes extends IdIndexes implements Indexes {
  readonly free: FreeGrams;

  /** @param filaments the shop's table; `update` must be called before it changes */
  constructor(filaments: ReadonlyMap<Id, Filament>) {
    super();
    this.free = new FreeGrams(filaments);
  }

  override take(change: Change, before: Entities[TableName] | undefined): void {
    this.free.take(change, before);
    super.take(change, before);
  }
}

const over = (job: Job): Over | null => (isOver(job) ? whenOver(job) : null);
const runsFrom = (print: Print | null | undefined) =>
  print?.outcome === 'running' ? print.spool : undefined;
