/**
 * Secondary indexes over the shop's tables. They are maintained from changes and are not part of the
 * replicated state.
 */
import { partitionPoint } from '../../lib/arrays.ts';
import { needsAllocation } from '../jobs/schema.ts';
import { Groups } from './groups.ts';
import { KeyIndex, ProductIndex } from './key-index.ts';
import type { KeyedTable } from './keys.ts';
import type {
  Change,
  Entities,
  Filament,
  FinishingTable,
  Indexes,
  Job,
  Order,
  Print,
  TableName,
} from '../model.ts';
import { isClosed } from '../orders/schema.ts';
import { reservationsOf } from '../prints/schema.ts';
import type { Id } from '../text.ts';

export const isFinished = ({ status }: Pick<Job, 'status'>) => status === 'Done' || status === 'Cancelled';

type Completion = Readonly<{ id: Id; at: number }>;
const compareCompletions = (entry: Completion, other: Completion) =>
  entry.at - other.at || (entry.id < other.id ? -1 : entry.id === other.id ? 0 : 1);

/**
 * When a job finished or an order was closed, or else null. An order that Today asks to check counts as open, so that
 * it is not archived.
 */
export function completionOf(record: Job | Order | null | undefined): Completion | null {
  if (!record) return null;
  const { id } = record;
  if ('status' in record) return isFinished(record) ? { id, at: record.completedAt ?? 0 } : null;
  const at = record.state === 'cancelled' ? record.cancelledAt : record.deliveredAt;
  return isClosed(record) && !record.needsCheck ? { id, at: at ?? 0 } : null;
}

/** The ids of those records that are finished, oldest first. */
export const inCompletionOrder = (records: readonly (Job | Order | undefined)[]): Id[] =>
  records
    .flatMap((record) => completionOf(record) ?? [])
    .sort(compareCompletions)
    .map(({ id }) => id);

/** The finished records of a table, oldest first. */
class Finished {
  #sorted: Completion[] = [];
  /** Entries before this index have been removed. */
  #first = 0;

  get size(): number {
    return this.#sorted.length - this.#first;
  }
  oldest(count: number): readonly Id[] {
    return this.#sorted.slice(this.#first, this.#first + count).map(({ id }) => id);
  }

  update(previous: Completion | null, current: Completion | null): void {
    if (previous?.at === current?.at) return;
    if (previous) this.#remove(previous);
    if (current) this.#sorted.splice(this.#lowerBound(current), 0, current);
  }

  #remove(entry: Completion): void {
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
  readonly #finished = { jobs: new Finished(), orders: new Finished() };
  readonly #keys = new KeyIndex();

  find(table: KeyedTable, key: string): Iterable<Id> {
    return this.#keys.idsFor(table, key);
  }
  filamentsByProduct(product: string): Iterable<Id> {
    return this.#products.idsFor(product);
  }
  printsOf(job: Id | null): Iterable<Id> {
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
  finishedCount(table: FinishingTable): number {
    return this.#finished[table].size;
  }
  oldestFinished(table: FinishingTable, count: number): readonly Id[] {
    return this.#finished[table].oldest(count);
  }

  /**
   * Updates the indexes for a change.
   * @param before the record's previous value
   */
  update(change: Change, before: Entities[TableName] | undefined): void {
    const { table, id, entity } = change;
    this.#keys.update(change, before);
    if (table === 'jobs' || table === 'orders')
      this.#finished[table].update(completionOf(before as Job | Order | undefined), completionOf(entity));
    switch (table) {
      case 'filaments':
        this.#products.update(id, before as Filament | undefined, entity);
        return;
      case 'prints':
        this.#prints.move(id, (before as Print | undefined)?.job, entity?.job);
        for (const spool of runningSpools(before as Print | undefined))
          this.#running.move(id, spool, undefined);
        for (const spool of runningSpools(entity)) this.#running.move(id, undefined, spool);
        return;
      case 'jobs':
        this.#updateJob(id, entity);
        return;
      default:
    }
  }

  #updateJob(id: Id, after: Job | null): void {
    if (after !== null && !isFinished(after)) this.#open.add(id);
    else this.#open.delete(id);
    if (after !== null && needsAllocation(after)) this.#toAllocate.add(id);
    else this.#toAllocate.delete(id);
  }
}

const runningSpools = (print: Print | null | undefined) =>
  print?.outcome === 'running' ? reservationsOf(print).map(({ spool }) => spool) : [];
