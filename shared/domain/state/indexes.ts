/**
 * Secondary indexes over the shop's tables. They are maintained from changes and are not part of the
 * replicated state.
 */
import { partitionPoint } from '../../lib/arrays.ts';
import { needsAllocation } from '../jobs/schema.ts';
import { Groups } from './groups.ts';
import { KeyIndex, ProductIndex } from './key-index.ts';
import type { KeyedTable } from './keys.ts';
import type { Change, Entities, Filament, Indexes, Job, Print, TableName } from '../model.ts';
import { reservationsOf } from '../prints/schema.ts';
import type { Id } from '../text.ts';

export const isFinished = ({ status }: Pick<Job, 'status'>) => status === 'Done' || status === 'Cancelled';

type Completion = Readonly<{ id: Id; at: number }>;
const compareCompletions = (entry: Completion, other: Completion) =>
  entry.at - other.at || (entry.id < other.id ? -1 : entry.id === other.id ? 0 : 1);
/** Sorts finished jobs by completion time, oldest first. */
export const compareByCompletion = (entry: Job, other: Job) =>
  compareCompletions(completionOf(entry), completionOf(other));
const completionOf = ({ id, completedAt }: Job): Completion => ({ id, at: completedAt ?? 0 });

/** Finished jobs, oldest first. */
class FinishedJobs {
  #sorted: Completion[] = [];
  /** Entries before this index have been removed. */
  #first = 0;

  get size(): number {
    return this.#sorted.length - this.#first;
  }
  oldest(count: number): readonly Id[] {
    return this.#sorted.slice(this.#first, this.#first + count).map(({ id }) => id);
  }

  add(entry: Completion): void {
    this.#sorted.splice(this.#lowerBound(entry), 0, entry);
  }

  remove(entry: Completion): void {
    const at = this.#lowerBound(entry);
    if (this.#sorted[at]?.id !== entry.id) return;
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
  #lowerBound(entry: Completion): number {
    return partitionPoint(this.#sorted, (other) => compareCompletions(other, entry) < 0, this.#first);
  }
}

export class ShopIndexes implements Indexes {
  readonly #products = new ProductIndex();
  readonly #prints = new Groups();
  /** Running prints by spool. */
  readonly #running = new Groups();
  readonly #open = new Set<Id>();
  readonly #toAllocate = new Set<Id>();
  readonly #finished = new FinishedJobs();
  readonly #keys = new KeyIndex();

  find(table: KeyedTable, key: string): Iterable<Id> {
    return this.#keys.idsFor(table, key);
  }
  filamentsByProduct(product: string): Iterable<Id> {
    return this.#products.idsFor(product);
  }
  printsOf(job: Id): Iterable<Id> {
    return this.#prints.membersOf(job);
  }
  runningPrintsOf(spool: Id): Iterable<Id> {
    return this.#running.membersOf(spool);
  }
  openJobs(): Iterable<Id> {
    return this.#open;
  }
  jobsToAllocate(): Iterable<Id> {
    return this.#toAllocate;
  }
  finishedCount(): number {
    return this.#finished.size;
  }
  oldestFinished(count: number): readonly Id[] {
    return this.#finished.oldest(count);
  }

  /** @param before the record's previous value */
  update(change: Change, before: Entities[TableName] | undefined): void {
    const { table, id, entity } = change;
    this.#keys.update(change, before);
    switch (table) {
      case 'filaments':
        this.#products.update(id, before as Filament | undefined, entity);
        return;
      case 'prints':
        this.#prints.move(id, jobOf(before as Print | undefined), jobOf(entity));
        for (const spool of runningSpools(before as Print | undefined))
          this.#running.move(id, spool, undefined);
        for (const spool of runningSpools(entity)) this.#running.move(id, undefined, spool);
        return;
      case 'jobs':
        this.#updateJob(id, before as Job | undefined, entity);
        return;
      default:
    }
  }

  #updateJob(id: Id, before: Job | undefined, after: Job | null): void {
    const previous = before && completionIfFinished(before);
    const current = after && completionIfFinished(after);
    if (previous && previous.at !== current?.at) this.#finished.remove(previous);
    if (current && previous?.at !== current.at) this.#finished.add(current);
    if (after !== null && current === null) this.#open.add(id);
    else this.#open.delete(id);
    if (after !== null && needsAllocation(after)) this.#toAllocate.add(id);
    else this.#toAllocate.delete(id);
  }
}

const completionIfFinished = (job: Job): Completion | null => (isFinished(job) ? completionOf(job) : null);
const runningSpools = (print: Print | null | undefined) =>
  print?.outcome === 'running' ? reservationsOf(print).map(({ spool }) => spool) : [];
/** Prints without a job are under the empty id. */
const jobOf = (print: Print | null | undefined) => (print ? (print.job ?? '') : undefined);
