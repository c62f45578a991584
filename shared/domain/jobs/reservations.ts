/**
 * Reservations on spools, made by running prints and by the waiting copies of jobs with an assigned spool.
 * `allocation.ts` shares out the rest of the stock.
 */
import { sumBy } from '../../lib/arrays.ts';
import { Allocation, type Inventory } from './allocation.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Job, Print, Spool } from '../model.ts';
import { notFound, refuse, retired } from '../handler.ts';
import { reservationsOf } from '../prints/schema.ts';
import { inQueueOrder } from './queue.ts';
import { holdsStock, waitingCopies } from './schema.ts';
import { freeOn } from '../spools/schema.ts';
import type { Id } from '../text.ts';

export const inventoryOf = (draft: Draft): Inventory => ({
  filaments: { get: (id) => draft.get('filaments', id), values: () => draft.all('filaments') },
  spools: { get: (id) => draft.get('spools', id), values: () => draft.all('spools') },
  jobs: { values: () => draft.jobsToAllocate() },
  printers: { get: (id) => draft.get('printers', id), values: () => draft.all('printers') },
});

/** What one copy of a job reserves on a spool. */
export const assignedMg = (job: Job, spool: Id) => (job.unreserved ? 0 : copyMgOn(job, spool));

/** What one copy of a job takes from a spool. */
export const copyMgOn = ({ materials }: Job, spool: Id) =>
  sumBy(materials, (entry) => (entry.spool === spool ? entry.weightMg : 0));

/** What a job's waiting copies reserve, by spool. Empty while it awaits approval and once it is over. */
export function waitingReservations(job: Job): Map<Id, number> {
  const reserved = new Map<Id, number>();
  if (!holdsStock(job)) return reserved;
  for (const { spool } of job.materials)
    if (spool !== null) reserved.set(spool, waitingCopies(job) * assignedMg(job, spool));
  return reserved;
}

function adjustReserved(draft: Draft, id: Id, reservedMg: number, printingMg = 0): void {
  const spool = draft.get('spools', id);
  if (spool === undefined || reservedMg === 0) return;
  draft.put('spools', {
    ...spool,
    reservedMg: spool.reservedMg + reservedMg,
    printingMg: spool.printingMg + printingMg,
  });
}

/** Reserves for a job's waiting copies, even if that overbooks a spool. */
export function reserveWaiting(draft: Draft, job: Job): void {
  for (const [spool, mg] of waitingReservations(job)) adjustReserved(draft, spool, mg);
}

export function releaseWaiting(draft: Draft, job: Job): void {
  for (const [spool, mg] of waitingReservations(job)) adjustReserved(draft, spool, -mg);
}

/** Reserves the filament that a print has yet to use, even if that overbooks a spool. */
export function reservePrint(draft: Draft, print: Pick<Print, 'materials'>): void {
  for (const { spool, plannedMg } of reservationsOf(print))
    adjustReserved(draft, spool, plannedMg, plannedMg);
}

export function releasePrint(draft: Draft, print: Pick<Print, 'materials'>): void {
  for (const { spool, plannedMg } of reservationsOf(print))
    adjustReserved(draft, spool, -plannedMg, -plannedMg);
}

type ReserveOptions = Readonly<{
  /** The mg that the job had reserved until now, by spool id. It can keep that much even on an overbooked spool. */
  released?: ReadonlyMap<Id, number>;
  /** Allows taking stock that is allocated to jobs ahead. */
  anyway?: boolean;
}>;

/** Reserves for a job's waiting copies. Returns a refusal if a spool has too little, otherwise null. */
export function tryReserve(
  draft: Draft,
  job: Job,
  { released, anyway = false }: ReserveOptions = {},
): CommandResult | null {
  for (const [id, mg] of waitingReservations(job)) {
    const spool = draft.get('spools', id);
    if (spool === undefined) return notFound('spools', id);
    if (spool.retired) return retired('spools', id);
    if (mg > (released?.get(id) ?? 0)) {
      const availableMg = anyway ? freeOn(spool) : availableOn(draft, spool, job);
      if (mg > availableMg) return insufficientFilament(id, availableMg, mg);
    }
    adjustReserved(draft, id, mg);
  }
  return null;
}

/** What a job can reserve on a spool without taking from the jobs ahead of it. */
export function availableOn(draft: Draft, spool: Spool, job: Job): number {
  const ahead = [...draft.jobsToAllocate()].filter(
    (other) => other.id !== job.id && inQueueOrder(other, job) < 0,
  );
  // A job from `/api/v1` is also checked against that API's jobs that no longer reserve the spool, since its
  // clients expect all their jobs to count.
  const unreserved = job.recordOnly ? [...draft.openJobs()].filter((other) => other.unreserved) : [];
  const freeMg =
    freeOn(spool) - sumBy(unreserved, (other) => waitingCopies(other) * copyMgOn(other, spool.id));
  if (ahead.length === 0) return freeMg;
  const allocation = new Allocation({ ...inventoryOf(draft), jobs: ahead });
  return Math.min(freeMg, allocation.spareMg(spool.filament));
}

export function insufficientFilament(spool: Id, availableMg: number, requiredMg: number): CommandResult {
  return refuse({ code: 'insufficientFilament', params: { spool, availableMg, requiredMg } });
}
