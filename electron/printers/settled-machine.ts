/** Decides when a printer's slow facts have settled enough to be committed. Times are monotonic ms. */
import type { PrinterReport } from '../../shared/contract/printer-status.ts';
import { type Machine, reportedMachine, UNKNOWN_MACHINE } from '../../shared/domain/printers/machine.ts';
import { isSameValue } from '../../shared/domain/state/canonical.ts';

const SETTLE_MS = 2_000;

export type TrackedMachine = Readonly<{ machine: Machine; since: number }>;

export function trackMachine(
  last: TrackedMachine | null,
  report: PrinterReport,
  now: number,
): TrackedMachine | null {
  const machine = reportedMachine(report);
  return machine && (isSameValue(machine, last?.machine) ? last : { machine, since: now });
}

/** Returns the facts to commit, or null. A printer's first report need not settle. */
export function settledMachine(
  tracked: TrackedMachine | null,
  committed: Machine,
  now: number,
): Machine | null {
  if (tracked === null || isSameValue(tracked.machine, committed)) return null;
  return now - tracked.since >= SETTLE_MS || isSameValue(committed, UNKNOWN_MACHINE) ? tracked.machine : null;
}
