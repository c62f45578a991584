/**
 * Decides what failures put on hold: a printer that has had several in a row, and a job that has failed on several
 * printers. A cancellation holds neither. See docs/development/printing.md#holds.
 */
import { edit } from '../handler.ts';
import { editConnection, isConnected } from '../machines/connected.ts';
import type { Job, Print, Printer } from '../model.ts';
import { keepsFailing } from '../preflight/automatic.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, inIdOrder } from '../text.ts';
import { changedOutcomes } from './lookup.ts';

type Failure = Job['failedStarts'][number];

/** Replaces a job's failures, and holds or releases it to match. A hold that a person asked for stays as it is. */
function reviseFailures(draft: Draft, id: Id | null, revise: (old: readonly Failure[]) => Failure[]): void {
  const job = draft.get('jobs', id);
  if (job === undefined || (job.held && !keepsFailing(job, draft.settings))) return;
  const failedStarts = revise(job.failedStarts);
  if (failedStarts.length + job.failedStarts.length === 0) return;
  const held = job.completedAt === null && keepsFailing({ failedStarts }, draft.settings);
  edit(draft, 'jobs', job.id, { failedStarts, held });
}

/** Records that a job has failed on a printer. Several failures on one printer count as one. */
export function addJobFailure(draft: Draft, job: Id | null, failure: Failure): void {
  reviseFailures(draft, job, (old) => [...old.filter(({ printer }) => printer !== failure.printer), failure]);
}

/**
 * Call this when a copy has started. That shows that the job can start, so only its failed prints still
 * count.
 */
export function forgetFailedStarts(draft: Draft, job: Id): void {
  reviseFailures(draft, job, (old) => old.filter(({ code }) => code === 'printFailed'));
}

/**
 * Call this when a person asks to retry a failed print. They have seen the failure, so the job's earlier
 * failures no longer count.
 */
export function liftFailureHold(draft: Draft, job: Id | null): void {
  if (draft.get('jobs', job)?.held) reviseFailures(draft, job, () => []);
}

/**
 * Updates the failure counts of printers and jobs. Call this after each command. An undo restores a job's
 * hold by itself.
 */
export function reviewFailures(draft: Draft, isUndo: boolean): void {
  for (const { before, print } of changedOutcomes(draft)) {
    reviewPrinter(draft, before, print);
    if (!isUndo) reviewJob(draft, before, print);
  }
}

function reviewJob(draft: Draft, before: Print, print: Print): void {
  const { id, job, printer, outcome } = print;
  if (outcome === 'done') {
    reviseFailures(draft, job, () => []);
    // The person who stopped this print and held its job has since found the parts to be good.
    if (job !== null && before.outcome !== 'running' && draft.get('jobs', job)?.heldBy === id)
      edit(draft, 'jobs', job, { held: false, heldBy: null });
  } else if (before.outcome === 'failed')
    reviseFailures(draft, job, (old) => old.filter((failure) => failure.print !== id));
  else if (outcome === 'failed' && before.outcome !== 'done' && isReported(print)) {
    addJobFailure(draft, job, { code: 'printFailed', detail: print.failureReason, printer, print: id });
    if (print.resolution?.retry) liftFailureHold(draft, job);
  }
}

/**
 * Whether the print ran on a connected printer and stopped early. A print that failed because its parts were
 * rejected does not count, since rejecting them asks for new ones.
 */
const isReported = ({ attempt, outside, rejects }: Print) =>
  (attempt ?? outside) !== null && rejects.length === 0;

/**
 * Updates a printer's count of failures in a row. The count also includes failed starts, and a person can
 * reset it, so it is changed by the difference instead of being recounted.
 */
function reviewPrinter(draft: Draft, before: Print, print: Print): void {
  const printer = draft.get('printers', print.printer);
  if (!isConnected(printer)) return;
  const others = [...draft.all('prints')].filter(
    (sibling) => sibling.printer === printer.id && sibling.id !== print.id,
  );
  const added = failuresInARow(printer, [...others, print]) - failuresInARow(printer, [...others, before]);
  const { failures, failure, lastPrint } = printer.connection;
  if (added !== 0) editConnection(draft, printer.id, { failures: Math.max(0, failures + added) });
  if (before.outcome === 'failed' && lastPrint === print.id && failure?.code === 'printFailed')
    editConnection(draft, printer.id, { failure: null });
}

/**
 * Counts the failed prints since the printer's last success. A print that is still on the plate may yet be
 * rejected, so it does not count as a success. An outside print counts only once a person has answered for
 * it.
 */
function failuresInARow({ state, connection }: Printer, prints: readonly Print[]): number {
  const counted = prints.filter(({ outside, resolution }) => outside === null || resolution !== null);
  const onPlate = state === 'ready' ? null : connection?.lastPrint;
  const ordered = counted.sort(inIdOrder);
  const success = ordered.findLastIndex(({ id, outcome }) => outcome === 'done' && id !== onPlate);
  return ordered.slice(success + 1).filter(({ outcome }) => outcome === 'failed').length;
}
