/** The result of the whole simulation: each printer's timeline and each job's outlook. Times are epoch milliseconds. */
import type { JobPlate } from '../domain/jobs/plates.ts';
import type { Id } from '../domain/text.ts';
import { runningTimes } from './availability.ts';
import { nextWithin } from './hours.ts';
import type { Model } from './model.ts';
import { type Booking, type Outlook, outlookOf } from './outlook.ts';
import { isObserved } from './planner.ts';
import { getOrAdd } from '../lib/maps.ts';
import type { Schedule, TimelineEntry } from './schedule.ts';

export type Forecast = Readonly<{
  /** Each printer's running and planned prints in order of time, by printer id. */
  timelines: ReadonlyMap<Id, readonly TimelineEntry[]>;
  /** The plate of each planned print, by job id. */
  plates: ReadonlyMap<Id, readonly JobPlate[]>;
  /** The outlook of each open job, by job id. Every screen and the API take expected finish and lateness from here. */
  jobs: ReadonlyMap<Id, Outlook>;
  /** The jobs that are late, earliest due date first. */
  late: readonly (Outlook & Readonly<{ job: Id; dueAt: number }>)[];
}>;

/** Sums up a finished schedule for each job. */
export function* forecastOf(schedule: Schedule): Generator<undefined, Forecast> {
  const { model, timelines, collections, plates, inService, idle } = schedule;
  const ending = { horizon: schedule.reachedAt, inService, idle };
  const started = new Map<Id | null, Booking>();
  const bookings = new Map<Id, Booking[]>();
  for (const [printer, entries] of timelines) {
    const status = model.statuses.get(printer);
    // The end is unknown for a print that is paused, unreachable or no longer reported.
    const isStalled =
      status !== undefined && !(isObserved(status) && ['printing', 'busy'].includes(status.state));
    let approximate = isStalled && entries.some(({ job, print }) => print !== null || job === null);
    for (const entry of entries) {
      const { job } = entry;
      approximate ||= !entry.estimated;
      if (job === null) continue;
      const changesSpool = entry.loads.some(({ link }) => !link);
      const { collectAt = entry.endAt, sharedWith = [] } = collections.get(entry) ?? {};
      const booking = {
        ...entry,
        printer,
        running: entry.print !== null,
        approximate,
        changesSpool,
        collectAt,
      };
      started.set(entry.print, booking);
      for (const id of [job, ...sharedWith]) getOrAdd(bookings, id, () => []).push(booking);
    }
  }
  const jobs = new Map<Id, Outlook>();
  const late: Forecast['late'][number][] = [];
  for (const job of model.shop.jobs.values()) {
    if (job.completedAt !== null) continue;
    const covering = job.coveredBy.flatMap((print) => started.get(print) ?? bookingOffTimeline(model, print));
    const outlook = outlookOf(model, job, [...(bookings.get(job.id) ?? []), ...covering], ending);
    jobs.set(job.id, outlook);
    if (outlook.late && job.dueAt !== null) late.push({ ...outlook, job: job.id, dueAt: job.dueAt });
    yield;
  }
  return { timelines, plates, jobs, late: late.sort((a, b) => a.dueAt - b.dueAt) };
}

/**
 * The booking for a print that is not on a timeline with a job, because it waits to be cleared or was started
 * at the printer.
 */
function bookingOffTimeline(model: Model, id: Id): Booking | [] {
  const print = model.shop.prints.get(id);
  const printer = model.shop.printers.get(print?.printer);
  if (print === undefined || printer === undefined) return [];
  const times = print.outcome === 'running' ? runningTimes(model, printer) : null;
  const { endAt = model.now, estimated = true } = times ?? {};
  return {
    printer: printer.id,
    startAt: print.startedAt,
    endAt,
    collectAt: nextWithin(model.staffed, endAt),
    estimated,
    running: true,
    approximate: false,
    automatic: false,
    byHand: false,
    changesSpool: false,
  };
}
