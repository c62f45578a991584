/** How long a print kept its printer working. */
import type { Job, Print } from '../model.ts';
import type { Duration } from './usage-schema.ts';
import { isSamePlate } from '../parts/schema.ts';
import { plateOf } from '../jobs/schema.ts';

/**
 * A time from a printer's reports is plausible up to 1.5 times the estimate plus 30 minutes: 3.5 hours for a print of
 * 2.
 */
const MAX_OVERRUN = 1.5;
const WARM_UP_SECONDS = 1_800;

/** When printing began, in epoch ms. The upload does not count. */
export const printingSince = ({ attempt, startedAt }: Print): number => attempt?.sentAt ?? startedAt;

/**
 * A print's estimate in seconds. An estimate that a person has typed for its job wins, even if that was after
 * the start.
 */
export function estimateOf(
  print: Pick<Print, 'estimateSeconds' | 'fileId' | 'plateIndex' | 'outside'> | undefined,
  job: Pick<Job, 'figures'> | undefined,
): number | null {
  const typed = job?.figures.estimateSeconds ?? null;
  const isOwnPlate = job !== undefined && print?.outside === null && isSamePlate(print, plateOf(job));
  return (isOwnPlate ? typed : null) ?? print?.estimateSeconds ?? typed;
}

/**
 * The duration of a print that nobody has timed, from its timestamps. A person may record an ending days late, and a
 * printer's report waits while the workstations are off, so a time that is implausibly long is replaced by the
 * estimate.
 * @param until epoch ms
 */
export function durationByClock(print: Print, job: Job | undefined, until: number): Duration {
  const seconds = Math.round((until - printingSince(print)) / 1_000);
  const isReported = print.outside !== null || print.attempt?.reason === null;
  const estimate = estimateOf(print, job) ?? Infinity;
  // The clock was set back.
  if (seconds < 0) return { seconds: estimate === Infinity ? 0 : estimate, source: 'unknown' };
  const limit = isReported ? estimate * MAX_OVERRUN + WARM_UP_SECONDS : estimate;
  return { seconds: seconds > limit ? estimate : seconds, source: 'estimated' };
}
