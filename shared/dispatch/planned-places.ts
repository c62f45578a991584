/** The plan's choices by job, for the screens and lists that start from a job. */
import type { Id } from '../domain/text.ts';
import type { NextJob } from './schedule.ts';

export type PlannedPlace = NextJob & Readonly<{ printer: Id }>;

/** Maps a job's id to the printers on which it is next, in the order in which the plan chose them. */
export const plannedPlaces = (next: ReadonlyMap<Id, NextJob>): ReadonlyMap<Id, readonly PlannedPlace[]> =>
  Map.groupBy(
    Array.from(next, ([printer, planned]) => ({ ...planned, printer })),
    ({ job }) => job,
  );
