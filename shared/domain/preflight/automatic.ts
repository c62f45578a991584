/** What may start without a person. The planner, `apply` and the printer's owner all ask these functions. */
import type { Job, Printer } from '../model.ts';
import { recordBlockers } from './availability.ts';
import type { Unavailability } from './blockers.ts';
import type { Settings } from '../settings/schema.ts';
import { NEEDS_CLEARING } from '../machines/schema.ts';
import { plateOf } from '../jobs/schema.ts';
import type { Id } from '../text.ts';
import { isUnconfirmed, needsTrialPrint, plateState, type Unconfirmed } from '../machines/confirmation.ts';

/** Whether a printer has failed so often in a row that it starts nothing by itself. */
export const isHeldByFailures = ({ connection }: Printer, { failureLimit }: Settings): boolean =>
  failureLimit > 0 && (connection?.failures ?? 0) >= failureLimit;

/**
 * Whether a job has failed on so many printers that the job itself is probably the cause. That takes at least
 * 2 printers, even if the failure limit is 1.
 */
export const keepsFailing = (
  { failedStarts }: Pick<Job, 'failedStarts'>,
  { failureLimit }: Settings,
): boolean => failureLimit > 0 && failedStarts.length >= Math.max(2, failureLimit);

/** Returns the number of printers and the last reason if failures hold a job, otherwise null. */
export function failureHold(job: Job, settings: Settings) {
  const last = job.held && keepsFailing(job, settings) ? job.failedStarts.at(-1) : undefined;
  if (last === undefined) return null;
  const { printer, print, ...reason } = last;
  return { code: 'failedStarts', count: job.failedStarts.length, reason } as const;
}

export type PrinterBlock = Readonly<
  | { code: 'manual' | 'onTrial' | 'notConnected' | 'controlOff' | 'paused' }
  | Unavailability
  | { code: 'failures'; count: number }
  | { code: 'unconfirmed'; reason: Unconfirmed }
>;

/**
 * Returns why the records forbid an automatic start on a printer, or null.
 * @param now see `plateState`
 * @param print the automatic print that already holds the printer, to check it again
 */
export function printerBlock(
  printer: Printer,
  settings: Settings,
  now?: number,
  print: Id | null = null,
): PrinterBlock | null {
  const { connection } = printer;
  // A fault comes first, because it also blocks a start by hand and outlasts the other reasons.
  if (printer.fault !== null) return { code: 'fault', fault: printer.fault };
  if (needsTrialPrint(printer)) return { code: 'onTrial' };
  if (!printer.autoDispatch) return { code: 'manual' };
  if (connection === null) return { code: 'notConnected' };
  if (!settings.printerControl) return { code: 'controlOff' };
  if (settings.dispatchPaused) return { code: 'paused' };
  const [blocker] = recordBlockers(printer, print);
  if (blocker !== undefined && blocker.code !== NEEDS_CLEARING) return blocker;
  if (isHeldByFailures(printer, settings)) return { code: 'failures', count: connection.failures };
  if (blocker !== undefined) return blocker;
  const plate = plateState(printer, now, print);
  return isUnconfirmed(plate) ? { code: 'unconfirmed', reason: plate } : null;
}

/** Returns why a job cannot start automatically on any printer, or null. */
export function jobBlock(job: Job): 'unapproved' | 'held' | 'recordOnly' | 'noFile' | null {
  if (job.approval === 'pending') return 'unapproved';
  if (job.held) return 'held';
  if (job.recordOnly) return 'recordOnly';
  return plateOf(job).fileId === null ? 'noFile' : null;
}
