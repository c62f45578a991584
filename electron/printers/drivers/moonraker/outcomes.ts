/** Says how a print ended, from its state in Klipper or its job in Moonraker's history. */
import type { PrinterFault } from '#shared/contract/printer-status.ts';
import type { PastRun } from '../driver.ts';
import { storedCause } from './console.ts';
import type { StoredConsole } from './host.ts';
import type { Job } from './messages.ts';
import { faultOf } from './faults.ts';

/** The endings in `print_stats.state` and in the history. */
export const OUTCOMES = new Map<string | null | undefined, PastRun['outcome']>([
  ['complete', 'done'],
  ['completed', 'done'],
  ['cancelled', 'cancelled'],
  ['error', 'failed'],
  ['klippy_shutdown', 'failed'],
  ['klippy_disconnect', 'failed'],
]);

/** A job that outlived Moonraker keeps the status and length from that moment, however it ended. */
export function pastRun(job: Job, { lines, toLocal }: StoredConsole): PastRun | 'interrupted' {
  const outcome = OUTCOMES.get(job.status);
  if (outcome === undefined) return 'interrupted';
  const run = { outcome, filamentUsedMm: job.filament_used };
  if (outcome === 'done' || job.end_time === null) return run;
  // Moonraker notes the start a moment late.
  const fault = storedCause(lines, toLocal(job.end_time), toLocal((job.start_time ?? 0) - 1));
  return fault === null ? run : { ...run, outcome: 'failed', fault };
}

/** Why Klipper shut down during a job, if the console still tells. */
export function shutdownFault(job: Job, stored: StoredConsole): PrinterFault {
  const run = pastRun(job, stored);
  return faultOf(run === 'interrupted' ? null : (run.fault ?? null), 'firmware');
}
