/** The planner's results, and how they are packed as JSON for a window. */
import type { JobPlate } from '../domain/jobs/plates.ts';
import type { Id } from '../domain/text.ts';
import { getOrAdd } from '../lib/maps.ts';
import type { Forecast } from './forecast.ts';
import type { TimelineEntry } from './schedule.ts';
import type { Estimated } from './order-estimate.ts';
import type { Outlook } from './outlook.ts';
import type { Agenda } from './agenda.ts';
import type { Wait } from './waits.ts';

/** A forecast, with the time at which it was made in epoch milliseconds. */
export type TimedForecast = Forecast & Readonly<{ now: number }>;
export type TimedEstimate = Readonly<{ estimated: Estimated; now: number }>;

/**
 * A forecast as plain JSON. Thousands of prints share a few plates, so `plates` holds indexes into
 * `jobPlates`.
 */
export type PackedForecast = Pick<TimedForecast, 'late' | 'now'> &
  Readonly<{
    timelines: readonly (readonly [Id, readonly TimelineEntry[]])[];
    jobs: readonly (readonly [Id, Outlook])[];
    plates: readonly (readonly [Id, readonly number[]])[];
    jobPlates: readonly JobPlate[];
  }>;

type Entries<T> = {
  readonly [K in keyof T]: T[K] extends ReadonlyMap<Id, infer V> ? readonly (readonly [Id, V])[] : T[K];
};

/** An agenda as plain JSON, with each map as a list of entries. */
export type PackedAgenda = Entries<Agenda>;

/**
 * The waits that are not sent to a window. A job's status already shows them, and thousands of jobs may have
 * one.
 */
const SHOWN_BY_STATUS: ReadonlySet<Wait['code']> = new Set([
  'held',
  'unapproved',
  'failedStarts',
  'shortfall',
  'noFreePrinter',
  'noPrinter',
]);

const addsToStatus = (wait: Wait) =>
  !SHOWN_BY_STATUS.has(wait.code) || (wait.code === 'noFreePrinter' && wait.nearest !== undefined);

/** Leaves out the jobs' waits that their status already shows. */
export const packAgenda = ({ printers, jobs, next, stalls, held, ...rest }: Agenda): PackedAgenda => ({
  ...rest,
  printers: [...printers],
  jobs: [...jobs].filter(([, wait]) => addsToStatus(wait)),
  next: [...next],
  stalls: [...stalls],
  held: [...held],
});

export const unpackAgenda = ({ printers, jobs, next, stalls, held, ...rest }: PackedAgenda): Agenda => ({
  ...rest,
  printers: new Map(printers),
  jobs: new Map(jobs),
  next: new Map(next),
  stalls: new Map(stalls),
  held: new Map(held),
});

export function packForecast({ timelines, jobs, plates, late, now }: TimedForecast): PackedForecast {
  const jobPlates: JobPlate[] = [];
  const positions = new Map<string, number>();
  const known = new Map<JobPlate, number>();
  const add = (jobPlate: JobPlate) => {
    // The object may be a whole job, so only the fields of a plate are copied.
    const { fileId, plateIndex, printerModel, nozzleUm, estimateSeconds, partsPerPlate, materials } =
      jobPlate;
    const plate = { fileId, plateIndex, printerModel, nozzleUm, estimateSeconds, partsPerPlate, materials };
    const packed = { ...plate, ...(jobPlate.jobTools && { jobTools: jobPlate.jobTools }) };
    return getOrAdd(positions, JSON.stringify(packed), () => jobPlates.push(packed) - 1);
  };
  return {
    timelines: [...timelines],
    jobs: [...jobs],
    plates: Array.from(plates, ([job, planned]) => [
      job,
      planned.map((plate) => getOrAdd(known, plate, add)),
    ]),
    jobPlates,
    late,
    now,
  };
}

export const unpackForecast = ({
  timelines,
  jobs,
  plates,
  jobPlates,
  late,
  now,
}: PackedForecast): TimedForecast => ({
  timelines: new Map(timelines),
  jobs: new Map(jobs),
  plates: new Map(plates.map(([job, positions]) => [job, positions.flatMap((at) => jobPlates[at] ?? [])])),
  late,
  now,
});
