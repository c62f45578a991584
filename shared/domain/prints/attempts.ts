/**
 * Command handlers for prints on connected printers. A report from the printer's owner names a connection
 * generation and a state, and applies only if both still hold. So a repeated or late report changes nothing.
 */
import { z } from 'zod';
import { sumBy } from '../../lib/arrays.ts';
import { keepsFailing, printerBlock } from '../preflight/automatic.ts';
import { plateState } from '../machines/confirmation.ts';
import { confirmByEjection } from '../ejection/handlers.ts';
import { accept, command, isResult, refuse } from '../handler.ts';
import { jobForTransition } from '../jobs/handlers.ts';
import type { Job, Print, Printer } from '../model.ts';
import {
  type ConnectedPrinter,
  CONTROL_OFF,
  editConfirmation,
  editConnection,
  isConnected,
  occupyPlate,
  printerAt,
  renewConsent,
  STALE_REPORT,
} from '../machines/connected.ts';
import {
  AttemptReason,
  type PrinterAction,
  ReplacedMap,
  RunIdentity,
} from '../printers/connection-schema.ts';
import { reportedText } from '../machines/schema.ts';
import { factsIn } from '../preflight/facts.ts';
import { newBlockers } from '../preflight/preflight.ts';
import { viewIn } from '../jobs/figures.ts';
import { Count } from '../quantities.ts';
import type { CommandResult, Meta } from '../results.ts';
import { isLastRun, toShown } from '../journal/align.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import {
  ByPrint,
  checkSettleable,
  discardPrint,
  editAttempt,
  endPrint,
  finishCopy,
  scheduleFileDeletion,
  requeueCopy,
  runningPrint,
} from './handlers.ts';
import { countCheckpoint } from './weighing.ts';
import { runsOf, runningPrints } from './lookup.ts';
import { addJobFailure, forgetFailedStarts } from './trouble.ts';
import { Reading } from './usage-schema.ts';
import { BadParts } from './rejects.ts';
import { type Attempt, ATTEMPT_STATES, type AttemptedPrint, hasLiveAttempt } from './schema.ts';

const State = z.enum(ATTEMPT_STATES);
const Report = z.object({ print: Id, generation: Count });

/** The print whose attempt holds the printer. */
export function attemptOn(draft: Draft, printer: Printer): AttemptedPrint | undefined {
  const print = draft.get('prints', printer.print);
  return hasLiveAttempt(print) ? print : undefined;
}

/** Returns the records that a report is about, or undefined if it is out of date. */
function recordsFor(draft: Draft, report: z.output<typeof Report>) {
  const print = draft.get('prints', report.print);
  if (!hasLiveAttempt(print)) return undefined;
  const printer = printerAt(draft, print.printer, report.generation);
  const job = draft.get('jobs', print.job);
  return printer && job && { print, printer, job };
}

/** Nothing leads back to `starting`, which is what limits an attempt to one start. */
const NEXT_STATES: Readonly<Record<Attempt['state'], readonly Attempt['state'][]>> = {
  uploading: ['starting'],
  starting: ['printing', 'unknown'],
  printing: ['unknown'],
  unknown: ['printing'],
  ended: [],
};

export const advanceAttempt = command(
  { permission: null },
  Report.extend({
    from: State,
    to: State,
    runId: reportedText().nullish(),
    reason: AttemptReason.nullish(),
    replacedMap: ReplacedMap.optional(),
  }),
  (draft, { from, to, runId, reason = null, replacedMap, ...report }, { at }) => {
    const subject = recordsFor(draft, report);
    if (subject?.print.attempt.state !== from || !NEXT_STATES[from].includes(to)) return STALE_REPORT;
    const { print, printer, job } = subject;
    if (to === 'starting') {
      if (!draft.settings.printerControl) return CONTROL_OFF;
      const reasons = newBlockers(factsIn(draft), job, printer, print);
      if (reasons.length > 0)
        return refuse({ code: 'doesNotFit', params: { job: job.id, printer: printer.id, reasons } });
      if (plateState(printer, at, print.id) !== 'free') return STALE_REPORT;
      if (print.decision !== null && printerBlock(printer, draft.settings, at, print.id) !== null)
        return STALE_REPORT;
      if (replacedMap) editConnection(draft, printer.id, { replacedMap });
    }
    if (to === 'printing') forgetFailedStarts(draft, job.id);
    // The printer no longer shows its last result. The run that replaces it is recorded when the attempt
    // ends.
    if (to === 'printing' && printer.connection.shown !== 'nothing')
      editConnection(draft, printer.id, { shown: { file: null, runId: null } });
    const began = print.attempt.began || to === 'printing';
    const sentAt = to === 'starting' ? at : print.attempt.sentAt;
    const { overAt, ...attempt } = print.attempt;
    editAttempt(
      draft,
      { ...print, attempt },
      {
        state: to,
        began,
        sentAt,
        reason,
        runId: runId ?? attempt.runId,
        ...(reason?.code === 'endUnseen' && { overAt: at }),
      },
    );
    if (to === 'unknown') countCheckpoint(draft, print.id);
    draft.event =
      to === 'unknown'
        ? { action: 'print.unknown', printer: printer.id, note: viewIn(draft, job).name }
        : 'unlogged';
    return accept(print.id);
  },
);

function release(draft: Draft, job: Job, print: AttemptedPrint, meta: Meta): CommandResult {
  discardPrint(draft, print);
  return requeueCopy(draft, job, print, meta.at);
}

/**
 * Frees the plate confirmation of an automatic print that never began, so that another print can use it. When
 * a person pressed Start, that confirmed the plate only for their own print.
 */
function returnConfirmation(draft: Draft, print: AttemptedPrint): void {
  const usedBy = draft.get('printers', print.printer)?.connection?.confirmation?.usedBy;
  if (print.decision !== null && usedBy === print.id)
    editConfirmation(draft, print.printer, { usedBy: null });
}

export const isUploading = (print: Print): print is AttemptedPrint =>
  hasLiveAttempt(print) && print.attempt.state === 'uploading';

/** Calls off a print whose start cannot have been sent. As after a failed preflight, the plate is as clear as it was. */
export function withdrawUpload(draft: Draft, print: AttemptedPrint): void {
  const job = draft.get('jobs', print.job);
  if (job === undefined) return;
  returnConfirmation(draft, print);
  discardPrint(draft, print);
  requeueCopy(draft, job, print, draft.at);
}

/**
 * Calls off the uploads that are not required for `needed` more parts, newest first. If 4 are needed and two
 * plates of 4 are still being sent, the second is called off.
 */
export function withdrawUploads(draft: Draft, jobs: readonly Job[], needed: number): void {
  const running = jobs
    .flatMap((job) => runningPrints(draft, job))
    .filter(({ substitute, members }) => !substitute && members.length === 0);
  let surplus = sumBy(running, 'parts') - needed;
  for (const print of running.reverse())
    if (isUploading(print) && print.parts <= surplus) {
      withdrawUpload(draft, print);
      surplus -= print.parts;
    }
}

/** The reasons for a release that do not count as the printer's failure. */
const NOT_A_FAILURE: readonly AttemptReason['code'][] = [
  'controlOff',
  'dispatchStopped',
  'unobserved',
  'restarted',
  'superseded',
  'plateOccupied',
  'declined',
  'preflight',
];

/**
 * The reasons that do not count against the job. A network outage would otherwise make it fail on many
 * printers at once.
 */
const NOT_THE_JOBS_FAULT: readonly AttemptReason['code'][] = [
  'unreachable',
  'timeout',
  'busy',
  'switchedOff',
  'historyUnread',
];

/**
 * Whether auto-start may try again after an attempt was released. The plate is still clear, unless a person
 * has intervened.
 */
function mayTryAgain(
  { settings }: Draft,
  { connection }: ConnectedPrinter,
  { attempt }: AttemptedPrint,
  { code }: AttemptReason,
): boolean {
  if (attempt.cancelRequested || code === 'declined' || code === 'plateOccupied') return false;
  // The hold after repeated failures ends the retries. A shop without a failure limit gets one retry.
  return NOT_A_FAILURE.includes(code) || settings.failureLimit > 0 || connection.failures === 0;
}

/** Releases an attempt that certainly did not start. Nothing is deducted, and the reason stays on the printer. */
export const releaseAttempt = command(
  { permission: null },
  Report.extend({ from: State, reason: AttemptReason }),
  (draft, { from, reason, ...report }, meta) => {
    const subject = recordsFor(draft, report);
    if (subject?.print.attempt.state !== from || (from !== 'uploading' && from !== 'starting'))
      return STALE_REPORT;
    const { print, printer, job } = subject;
    if (!print.attempt.cancelRequested)
      editConnection(draft, printer.id, { failure: { ...reason, job: job.id } });
    if (mayTryAgain(draft, printer, print, reason)) returnConfirmation(draft, print);
    const isWithdrawn = print.attempt.cancelRequested || NOT_A_FAILURE.includes(reason.code);
    draft.event = { action: 'print.release', printer: printer.id, note: viewIn(draft, job).name };
    const result = release(draft, job, { ...print, attempt: { ...print.attempt, reason } }, meta);
    if (print.decision === null || isWithdrawn) return result;
    // Once the job itself is known to be the cause, its other copies that were under way do not count against
    // their printers.
    if (!keepsFailing(job, draft.settings))
      editConnection(draft, printer.id, { failures: printer.connection.failures + 1 });
    if (!NOT_THE_JOBS_FAULT.includes(reason.code))
      addJobFailure(draft, job.id, { ...reason, printer: printer.id });
    return result;
  },
);

/** Ends an attempt. If the print was stopped or has failed, its copy returns to the queue. */
export const endAttempt = command(
  { permission: null },
  Report.extend({
    outcome: z.enum(['done', 'cancelled', 'failed']),
    /** The final figures. If omitted, the last checkpoint is used, or else the plan. */
    reading: Reading.nullish(),
    /** The printer's message about a failure. */
    fault: reportedText().optional(),
    /** An error that the printer reported during the ejection, without stopping. */
    complaint: reportedText().optional(),
    /** Whether the console was read during the print but not at its end, so that a complaint may have been missed. */
    lostConsole: z.boolean().optional(),
    /** When the print ended, in epoch ms. It is given if the ending could not be committed when it was seen. */
    endedAt: z.number().optional(),
    /** The time from the end of the last layer to the end of the print, if both were seen. */
    ejectSeconds: Count.optional(),
    /** The run as the printer showed it. Omitted if the printer had already gone on to another run. */
    shown: RunIdentity.nullish(),
  }),
  (draft, ending, meta) => {
    const subject = recordsFor(draft, ending);
    if (subject === undefined || subject.print.attempt.state === 'uploading') return STALE_REPORT;
    const { printer, job } = subject;
    const reading = ending.reading ?? subject.print.reading;
    const file = subject.print.attempt.fileName;
    // The run's id may be new here, if the owner saw only the end of the run.
    const runId = subject.print.attempt.runId ?? ending.shown?.runId ?? null;
    // A print that stopped after its last layer counts as done, unless a person has called it a failure.
    const stoppedAtEnd =
      ending.outcome !== 'done' &&
      reading?.isWhole === true &&
      subject.print.resolution?.outcome !== 'failed';
    const print = {
      ...subject.print,
      reading,
      stoppedAtEnd,
      run: {
        file,
        runId,
        historyKey: null,
        seen: 'start' as const,
        recordedAt: Math.max(meta.at, ending.endedAt ?? 0),
      },
      attempt: { ...subject.print.attempt, began: true, reason: null },
    };
    // Some printers report a cancellation as a failure.
    const reported =
      ending.outcome === 'failed' && print.attempt.cancelRequested ? 'cancelled' : ending.outcome;
    const outcome = stoppedAtEnd ? 'done' : reported;
    const fault = reported === 'failed' ? ending.fault : undefined;
    const failureReason = fault || (outcome === 'done' && ending.complaint) || '';
    // The end is kept after the start, since the owner's clock may be wrong and a print without a duration
    // counts as never started.
    const at = Math.max(print.startedAt + 1, Math.min(Math.round(ending.endedAt ?? meta.at), meta.at));
    const refusal = endPrint(draft, { ...print, failureReason }, outcome, {}, { ...meta, at });
    if (refusal !== null) return refusal;
    // A workstation that was cut off may send this ending after the printer's next run has been recorded.
    const shown = isLastRun(runsOf(draft, printer.id), print) ? ending.shown : null;
    editConnection(draft, printer.id, {
      shown: shown ? toShown({ ...shown, outcome: ending.outcome }) : printer.connection.shown,
      failure: outcome === 'failed' ? { job: job.id, code: 'printFailed', detail: ending.fault ?? '' } : null,
    });
    renewConsent(draft, printer.id, 'print');
    draft.event = { action: `print.${outcome}`, printer: printer.id, note: viewIn(draft, job).name };
    if (outcome === 'done') confirmByEjection(draft, printer, subject.print, meta.at, ending);
    if (outcome === 'done') return finishCopy(draft, job, print, BadParts.parse({}), meta.at);
    const failed = job.failed + Number(outcome === 'failed');
    return requeueCopy(draft, { ...job, failed }, print, meta.at);
  },
);

/**
 * Gives the upload a new name when the printer's owner is replaced. The old owner may still be uploading, which must
 * not damage its successor's file.
 */
export function renameUpload(draft: Draft, printer: Printer, { at, index }: Meta): void {
  const print = attemptOn(draft, printer);
  if (print?.attempt.state !== 'uploading') return;
  const { fileName } = print.attempt;
  const suffix = Math.floor(at).toString(36) + (index % 36).toString(36);
  editAttempt(draft, print, { fileName: fileName.replace(/[0-9a-z]+(?=\.\w+$)/, suffix) });
  scheduleFileDeletion(draft, printer.id, fileName);
}

/**
 * Gives up the attempt of a printer that is being disconnected. If the print may have started, a person has
 * to say what became of it.
 */
export function abandonAttempt(draft: Draft, print: AttemptedPrint, meta: Meta): void {
  const job = draft.get('jobs', print.job);
  if (job !== undefined && print.attempt.state === 'uploading') release(draft, job, print, meta);
  else editAttempt(draft, print, { state: 'unknown', reason: { code: 'disconnected', detail: '' } });
}

/** Declares a person's command on a job's attempt. */
function attemptCommand(action: PrinterAction, summary: string, handle: typeof release) {
  return command({ permission: 'prints.control', summary }, ByPrint, (draft, body, meta) => {
    const job = jobForTransition(draft, body.id, ['Running'], 'Queued', meta);
    if (isResult(job)) return job;
    const print = runningPrint(draft, job, body.print);
    if (isResult(print)) return print;
    if (!hasLiveAttempt(print)) return refuse({ code: 'manualPrint', params: { job: job.id } });
    draft.event = { action, printer: print.printer, note: viewIn(draft, job).name };
    return handle(draft, job, print, meta);
  });
}

/** Asks the owner to stop a print. It keeps running in the records until the printer confirms. */
export const stopPrint = attemptCommand(
  'job.stop',
  'Stop a print on a connected printer. Its copy returns to the queue.',
  (draft, job, print, meta) => {
    if (print.attempt.state === 'uploading') return release(draft, job, print, meta);
    if (!isConnected(draft.get('printers', print.printer)))
      return refuse({ code: 'manualPrint', params: { job: job.id } });
    if (!draft.settings.printerControl) return CONTROL_OFF;
    editAttempt(draft, print, {
      cancelRequested: true,
      cancelRequestedAt: print.attempt.cancelRequestedAt ?? meta.at,
    });
    return accept(job.id);
  },
);

/**
 * Records a person's answer that a print with an unknown outcome never started. They still have to confirm
 * the plate.
 */
export const requeuePrint = attemptCommand(
  'job.requeue',
  'Record that a print with an unknown outcome never started.',
  (draft, job, print, meta) => {
    occupyPlate(draft, print.printer, print.id);
    return checkSettleable(draft, print) ?? release(draft, job, print, meta);
  },
);
