/**
 * Decides what a printer's owner does next. It is pure: `PrintLoop` supplies the facts and performs the action.
 * See docs/development/printing.md.
 */
import { faultDetail, type PrinterProblem, type PrinterReport } from '#shared/contract/printer-status.ts';
import { isShown, mayBeSameRun } from '#shared/domain/journal/align.ts';
import { stateBlocker } from '#shared/domain/preflight/availability.ts';
import type { Machine } from '#shared/domain/machines/schema.ts';
import type { AttemptReason, Connection, Consent } from '#shared/domain/printers/connection-schema.ts';
import type { Attempt } from '#shared/domain/prints/schema.ts';
import type { Manifest } from '#shared/drivers/manifest.ts';
import type { PastRun } from '../drivers/driver.ts';
import type { HistoryState } from '../usage/history-reader.ts';
import { consentReading } from './consent.ts';
import {
  hasLeftPrint,
  isAsking,
  isBlank,
  isHalted,
  isInProgress,
  isRunning,
  resultsLookAlike,
  type Run,
} from './runs.ts';
import type { DueTray } from './tray-settings.ts';

/** The intervals and time limits of an attempt, in ms. */
export const TIMING = {
  /** How long an attempt waits for an offline or busy printer, or for its history, before anything is started. */
  ready: 30_000,
  /** The time allowed between proposing `starting` and sending the start. A slower process may have been replaced. */
  send: 10_000,
  /**
   * The time allowed between proposing `starting` and the driver writing the start command, which may follow a tool
   * map. It must be far less than `start`.
   */
  write: 30_000,
  /** How long a printer may take to report a print after the start command, unless its manifest says otherwise. */
  start: 60_000,
  /** How long a new owner looks for a print whose start is long overdue. */
  takeOver: 20_000,
  /** How long reports must contradict an attempt, since their fields do not all change at once. */
  settle: 3_000,
  /** How long an ending waits for the rest of the console, or for its file to be read. It must be less than `settle`. */
  verdict: 1_000,
  /** How long a printer may be offline in mid-print before a person is asked. */
  offline: 600_000,
  /** The interval between history lookups, between cancel commands, and after a failed deletion. */
  retry: 10_000,
} as const;

const MAX_UPLOADS = 3;
/** After this many failures to delete an unsettled attempt's file, a person is asked anyway. */
const MAX_WITHDRAWALS = 3;
const TRANSIENT: readonly AttemptReason['code'][] = [
  'unreachable',
  'timeout',
  'busy',
  'fileUnavailable',
  'fileDiffers',
];

/**
 * What this process knows about the current attempt. Losing it is always safe. A new generation starts afresh, apart
 * from `run`, `doubtedRun` and `question`. Times are monotonic ms, and -Infinity means never.
 */
export type AttemptMemory = {
  /** When the attempt's state, or the printer's state or file, last changed. Reports must settle after it. */
  changedAt: number;
  /** When the attempt entered its state, or an upload ended. Never before this memory began, so timeouts restart. */
  enteredAt: number;
  /** The number of uploads begun, at most `MAX_UPLOADS`. */
  uploads: number;
  /** The printer confirmed an upload by this process. Only then is a start proposed. */
  uploaded: boolean;
  /** Why the last upload failed. Cleared when the next begins. */
  uploadProblem: AttemptReason | null;
  /** Why the print definitely did not and will not start. Never set if a start was sent and not refused. */
  failure: AttemptReason | null;
  /**
   * Whether this process proposed `starting` without sending the start, in which case nobody has sent it. Cleared just
   * before the start is sent.
   */
  unsent: boolean;
  /** The attempt's run, once the printer has reported it. Its `number` never changes: a later run is a reprint. */
  run: Run | null;
  /** The number of a run that has the attempt's file name but may be an earlier print. It never becomes `run`. */
  doubtedRun: number | null;
  /**
   * When the printer last asked about the attempt's file, and under which run id. `isRepeated` means that it has also
   * asked under another, so a print may have run in between.
   */
  question: Readonly<{ at: number; runId: string | null; isRepeated: boolean }> | null;
  /**
   * What the printer's history says about the file. Once set it is kept, because deleting the file may erase the entry.
   */
  history: PastRun | 'interrupted' | 'declined' | null;
  /** When the last history lookup began, whether or not it succeeded. */
  lookedUpAt: number;
  /**
   * Whether the file was deleted (if the printer can delete), and the status and history were read afterwards. An
   * attempt in `starting` is released only then.
   */
  withdrawn: boolean;
  /** The number of withdrawals begun. None begins once `withdrawn` is true. */
  withdrawals: number;
  /** When the last withdrawal began. They are at least `TIMING.retry` apart. */
  withdrawalAt: number;
  /** When the last cancel command was sent. They are at least `TIMING.retry` apart. */
  cancelledAt: number;
};

export const newAttemptMemory = (now: number): AttemptMemory => ({
  changedAt: now,
  enteredAt: now,
  uploads: 0,
  uploaded: false,
  uploadProblem: null,
  failure: null,
  unsent: false,
  run: null,
  doubtedRun: null,
  question: null,
  history: null,
  lookedUpAt: -Infinity,
  withdrawn: false,
  withdrawals: 0,
  withdrawalAt: -Infinity,
  cancelledAt: -Infinity,
});

export type Facts = Readonly<{
  now: number;
  /** The driver's manifest. Undefined if this workstation lacks the driver. */
  manifest: Pick<Manifest, 'quirks' | 'lacks' | 'startTimeoutMs'> | undefined;
  /** Whether the printer can delete files, as its driver last said. If not, nothing stops a delayed start. */
  canDelete: boolean;
  connection: Connection;
  /** The attempt that holds the printer. */
  attempt: Attempt | null;
  printerControl: boolean;
  /**
   * Whether a recovered shop has replaced this one and may be using the printer and its files. If so, nothing is
   * started or cleaned up.
   */
  isSuperseded: boolean;
  /** Why the attempt is no longer permitted to start. */
  revocation: AttemptReason['code'] | null;
  /** Whether the plate confirmation has lapsed by this workstation's own measure. The leader will void or renew it. */
  isOverdue: boolean;
  /** Ms since the attempt entered `starting`, by the shop's clock. Null before that. */
  sentAgo: number | null;
  /** The printer has restarted, and that is not committed yet. */
  hasRestarted: boolean;
  /** Whether the printer's history may have a run that is not recorded yet. */
  history: HistoryState;
  /** Whether the outbox holds a fault of the printer. */
  hasFault: boolean;
  /** The keys of released faults that the printer has stopped reporting. */
  endedFaults: readonly string[];
  /** The printer's latest report. It is `offline` until the first complete one arrives. */
  report: PrinterReport;
  latestRun: Run | null;
  /** Whether replicated state is known to account for `latestRun`. */
  isRecorded: boolean;
  /** Whether this workstation saw `latestRun` running while it was the owner, and has been ever since. */
  wasWatched: boolean;
  /** Whether the outbox holds the attempt's ending. */
  hasEnding: boolean;
  /** The last file that could not be deleted on this connection, and when, in monotonic ms. */
  failedRemoval: Readonly<{ name: string; at: number }> | null;
  /** The printer's nozzles and trays, if they have settled and differ from the committed ones. Otherwise null. */
  machine: Machine | null;
  /** A heater that someone has turned on since the plate was confirmed, unless that is committed. */
  raisedHeater: Consent['exceededBy'];
  /** A tray setting that is due to be sent to the printer, or null. */
  tray: DueTray | null;
  memory: Readonly<AttemptMemory>;
}>;

export type Action = Readonly<
  | { type: 'upload' | 'start' | 'cancel' | 'lookUp' | 'withdraw' | 'markPrinting' | 'end' }
  | { type: 'latchFault' | 'recordRestart' | 'forgetFaults' | 'recordConsent' | 'restoreMap' }
  | { type: 'markUnknown' | 'release'; reason: AttemptReason }
  | { type: 'recordRun'; shows: 'run' | 'result' | 'nothing' }
  | { type: 'reportMachine'; machine: Machine }
  | { type: 'setTray'; tray: DueTray }
  | { type: 'remove'; name: string }
>;

/** Finds the attempt's run. Only the first run of its file counts: a later one is a reprint. */
export function matchRun(
  facts: Pick<Facts, 'manifest' | 'attempt' | 'latestRun' | 'memory'>,
): Pick<AttemptMemory, 'run' | 'doubtedRun'> {
  const { manifest, attempt, latestRun: latest } = facts;
  const { run, doubtedRun } = facts.memory;
  if (attempt === null || attempt.state === 'uploading' || latest === null) return { run, doubtedRun };
  if (run !== null) return { run: run.number === latest.number ? latest : run, doubtedRun };
  const isNamed = latest.file !== null || (latest.runId !== null && attempt.runId !== null);
  const matches = isNamed && mayBeSameRun(latest, { file: attempt.fileName, runId: attempt.runId });
  if (!matches || latest.number === doubtedRun) return { run, doubtedRun };
  const isDoubtful =
    manifest?.quirks?.includes('staleResultDuringStart') && latest.seen === 'result' && !attempt.began;
  return isDoubtful ? { run, doubtedRun: latest.number } : { run: latest, doubtedRun };
}

const isAskedAbout = (report: PrinterReport, attempt: Attempt | null) =>
  isAsking(report) && report.file === attempt?.fileName && attempt.state !== 'uploading';

/** Returns the memory's `question` after `report`. */
export function trackQuestion(
  last: AttemptMemory['question'],
  { now, report, attempt }: Pick<Facts, 'now' | 'report' | 'attempt'>,
): AttemptMemory['question'] {
  if (!isAskedAbout(report, attempt)) return last;
  const { runId } = report;
  return { at: now, runId, isRepeated: last !== null && (last.isRepeated || last.runId !== runId) };
}

/** Returns how the attempt ended, if known. A report outranks the history, which can be wrong after a crash. */
export function endingOf({ run, history }: Readonly<AttemptMemory>): PastRun | null {
  if (run?.outcome)
    return { outcome: run.outcome, filamentUsedMm: null, ...(run.fault && { fault: run.fault }) };
  return typeof history === 'string' ? null : history;
}

const STATE_PROBLEMS = {
  offline: 'unreachable',
  switchedOff: 'switchedOff',
  inUse: 'busy',
  noStorage: 'storageMissing',
  notReady: 'notReady',
} as const;

/** Returns why the printer cannot take a print, preferably as the problem that it reports itself. Null if it can. */
function whyNotIdle(report: PrinterReport): PrinterProblem | null {
  const { state, problem, busyWith, faults } = report;
  const blocker = stateBlocker(report);
  const detail = (state === 'error' ? faultDetail(faults[0]) : busyWith?.text) ?? '';
  return blocker && (problem ?? { code: STATE_PROBLEMS[blocker.code], detail });
}

/**
 * The last check before a committed start is sent. Returns why it must not be sent, or null.
 * @param runBefore the latest run at `proposedAt`, when `starting` was proposed
 */
export function whyNotSend(facts: Facts, runBefore: Run | null, proposedAt: number): AttemptReason | null {
  const { now, attempt, printerControl, report, latestRun } = facts;
  if (!printerControl) return because('controlOff');
  if (facts.isSuperseded) return because('superseded');
  if (facts.hasRestarted) return because('restarted');
  if (facts.revocation !== null) return because(facts.revocation);
  if (facts.hasFault) return whyNotIdle(report) ?? because('notReady');
  if (facts.history === 'unread') return because('historyUnread');
  if (attempt?.cancelRequested !== false || now - proposedAt > TIMING.send) return because('notStarted');
  return whyNotIdle(report) ?? (latestRun?.number === runBefore?.number ? null : because('plateOccupied'));
}

/** Returns the next action, or null if there is nothing to do until the facts change. */
export function reconcile(facts: Facts): Action | null {
  const { attempt, memory } = facts;
  if (facts.hasEnding) return { type: 'end' };
  if (facts.hasFault) return { type: 'latchFault' };
  if (facts.hasRestarted) return { type: 'recordRestart' };
  if (facts.endedFaults.length > 0) return { type: 'forgetFaults' };
  const other = recordOtherRun(facts);
  if (other !== null) return other;
  if (facts.machine !== null) return { type: 'reportMachine', machine: facts.machine };
  if (consentReading(facts) !== null) return { type: 'recordConsent' };
  const maySetUp = mayCommand(facts) && (attempt?.state ?? 'uploading') === 'uploading';
  if (facts.tray !== null && maySetUp) return { type: 'setTray', tray: facts.tray };
  if (facts.connection.replacedMap && maySetUp && facts.report.state === 'idle' && !facts.isSuperseded)
    return { type: 'restoreMap' };
  if (attempt === null) return cleanUp(facts);
  if (attempt.state === 'uploading' && facts.isSuperseded)
    return { type: 'release', reason: because('superseded') };
  // Earlier attempts' files are deleted first, so that a delayed start of one cannot collide with this print.
  if (attempt.state === 'uploading') return (memory.uploads === 0 ? cleanUp(facts) : null) ?? prepare(facts);
  // While the printer asks a person about the file, there is no time limit and the file must not be deleted.
  if (isAskedAbout(facts.report, attempt)) return cancelIfDue(facts, attempt) ?? cleanUp(facts);
  if (isActive(facts)) return follow(facts, attempt) ?? cleanUp(facts);
  const began = attempt.began || memory.run !== null;
  return (began ? findEnding(facts, attempt) : awaitStart(facts, attempt)) ?? cleanUp(facts);
}

const because = (code: AttemptReason['code'], detail = ''): AttemptReason => ({ code, detail });

const mayCommand = ({ printerControl, report }: Facts) => printerControl && report.state !== 'offline';

export const usesFile = (report: PrinterReport, name: string): boolean =>
  report.file === name && (isInProgress(report) || isAsking(report));

const isActive = ({ report, latestRun, memory }: Facts) =>
  isInProgress(report) && memory.run !== null && memory.run.number === latestRun?.number;

/** Keeps replicated state in step with prints that were started at the printer. */
function recordOtherRun(facts: Facts): Action | null {
  const { connection, attempt, report, latestRun: run, isRecorded, memory } = facts;
  const isOther = run !== null && run.number !== memory.run?.number && run.number !== memory.doubtedRun;
  const isKnown = run !== null && isShown(connection, run);
  const isOffline = report.state === 'offline';
  // The loop may have been too busy to record the run before the connection was lost.
  const wasRunning = isOffline && facts.wasWatched && !isRecorded && run?.outcome === null && !run.dismissed;
  if (isOther && (isRunning(report) || wasRunning)) {
    // A run without a name may yet turn out to be the attempt's.
    if (run.file === null && attempt !== null && attempt.state !== 'uploading') return null;
    return connection.external !== null && isKnown ? null : { type: 'recordRun', shows: 'run' };
  }
  if (isOffline) return null;
  const hasEnded = connection.external !== null && hasLeftPrint(report);
  const wasMissed = isOther && !isRecorded && !isInProgress(report) && (run.seen === 'running' || !isKnown);
  const needsBaseline = connection.shown === null;
  if (hasEnded || wasMissed || needsBaseline) return { type: 'recordRun', shows: run ? 'result' : 'nothing' };
  // Forgetting a dismissed result lets any owner recognise the next result as new, even if it looks the same.
  const wasDismissed = resultsLookAlike(facts.manifest) && connection.shown !== 'nothing' && isBlank(report);
  return wasDismissed ? { type: 'recordRun', shows: 'nothing' } : null;
}

/** Picks the next old upload to delete. If the printer cannot delete files, `remove` only takes it off the list. */
function cleanUp(facts: Facts): Action | null {
  const { now, connection, report, failedRemoval } = facts;
  if (facts.isSuperseded) return null;
  if (failedRemoval !== null && now - failedRemoval.at < TIMING.retry) return null;
  const files = connection.owedFiles.filter((file) => !usesFile(report, file));
  // Files take turns, so that one that cannot be deleted does not block the rest.
  const name = files[files.indexOf(failedRemoval?.name ?? '') + 1] ?? files[0];
  return name !== undefined && mayCommand(facts) ? { type: 'remove', name } : null;
}

/** Decides for an attempt in `uploading`. Nothing can have been started yet, so it can be released at any time. */
function prepare(facts: Facts): Action | null {
  const { now, printerControl, revocation, isOverdue, report, memory } = facts;
  if (!printerControl) return { type: 'release', reason: because('controlOff') };
  if (revocation !== null) return { type: 'release', reason: because(revocation) };
  if (memory.failure !== null) return { type: 'release', reason: memory.failure };
  const problem = whyNotIdle(report);
  if (problem !== null) {
    const mayPass = report.state === 'offline' || report.state === 'busy';
    return mayPass && now - memory.enteredAt < TIMING.ready ? null : { type: 'release', reason: problem };
  }
  if (isOverdue) return null;
  return memory.uploaded ? startIfClear(facts) : uploadIfDue(facts);
}

/** Only the history can reveal a part that was printed while nobody watched, so a start waits for it. */
function startIfClear({ now, history, memory }: Facts): Action | null {
  if (history !== 'read' && now - memory.enteredAt < TIMING.ready) return null;
  return history === 'unread' ? { type: 'release', reason: because('historyUnread') } : { type: 'start' };
}

function uploadIfDue({ now, memory }: Facts): Action | null {
  const reason = memory.uploadProblem ?? because('unreachable');
  if (memory.uploads >= MAX_UPLOADS || !TRANSIENT.includes(reason.code)) return { type: 'release', reason };
  // The last try waits, or one short outage would use them all up.
  const isLast = memory.uploads === MAX_UPLOADS - 1;
  return isLast && now - memory.enteredAt < TIMING.retry ? null : { type: 'upload' };
}

const follow = (facts: Facts, attempt: Attempt): Action | null =>
  attempt.state === 'printing' ? cancelIfDue(facts, attempt) : { type: 'markPrinting' };

function cancelIfDue(facts: Facts, attempt: Attempt): Action | null {
  const isDue = attempt.cancelRequested && facts.now - facts.memory.cancelledAt >= TIMING.retry;
  return isDue && mayCommand(facts) ? { type: 'cancel' } : null;
}

const ask = (attempt: Attempt, reason: AttemptReason): Action | null =>
  attempt.state === 'unknown' ? null : { type: 'markUnknown', reason };

function askAboutStart({ canDelete, memory }: Facts, attempt: Attempt, reason: AttemptReason): Action | null {
  const fileRemains = !canDelete || (!memory.withdrawn && memory.withdrawals >= MAX_WITHDRAWALS);
  return ask(attempt, { ...reason, ...(fileRemains && { fileRemains }) });
}

/**
 * Whether a start that was refused or never sent can no longer take effect. While the file is still on the printer,
 * only waiting shows that a refusal was real.
 */
const cannotStart = ({ now, canDelete, memory }: Facts): boolean =>
  memory.withdrawn && (canDelete || memory.unsent || now - memory.withdrawalAt >= TIMING.retry);

/** Decides for an attempt whose start may have been sent, but whose run the printer has not reported. */
function awaitStart(facts: Facts, attempt: Attempt): Action | null {
  const { now, manifest, report, memory } = facts;
  const { question } = memory;
  const waited = now - Math.max(memory.enteredAt, question?.at ?? -Infinity);
  const isQueued =
    manifest?.quirks?.includes('queuedStart') &&
    report.busyWith !== null &&
    report.busyWith.kind !== 'question';
  const timeout = manifest?.startTimeoutMs ?? TIMING.start;
  // Each owner waits afresh, so frequent changes of owner could otherwise put off asking a person for ever.
  const isLongOverdue = question === null && (facts.sentAgo ?? 0) >= 2 * timeout;
  const isOverdue = !isQueued && waited >= (isLongOverdue ? TIMING.takeOver : timeout);
  if (report.state === 'offline') {
    const isLost = question === null ? isOverdue : waited >= TIMING.offline;
    return isLost ? askAboutStart(facts, attempt, report.problem ?? because('unreachable')) : null;
  }
  const isSettled = now - memory.changedAt >= TIMING.settle;
  const isDeclined = memory.history === 'declined' && question?.isRepeated !== true;
  const failure =
    memory.failure ?? (isDeclined ? because('declined') : memory.unsent ? because('notStarted') : null);
  const mayHaveEnded =
    question !== null || memory.doubtedRun !== null || (report.outcome !== null && report.file === null);
  let doubt = isOverdue ? (report.problem ?? because('notStarted')) : null;
  if ((memory.history === 'interrupted' && isSettled) || (mayHaveEnded && isOverdue))
    doubt = because('endUnseen');
  if (isRunning(report) && report.file !== null && isSettled) doubt = because('wrongFile', report.file);

  const isUnwanted =
    failure !== null || doubt !== null || attempt.cancelRequested || attempt.state === 'unknown';
  if (isUnwanted && !memory.withdrawn && mayCommand(facts) && now - memory.withdrawalAt >= TIMING.retry)
    return { type: 'withdraw' };
  const hasNotRun = memory.history === null || isDeclined;
  if (failure !== null && cannotStart(facts) && hasNotRun && attempt.state === 'starting')
    return { type: 'release', reason: failure };
  const mayAsk = memory.withdrawn || memory.withdrawals >= MAX_WITHDRAWALS || !facts.printerControl;
  if (doubt !== null && mayAsk && attempt.state !== 'unknown') return askAboutStart(facts, attempt, doubt);
  return isSettled && now - memory.lookedUpAt >= TIMING.retry ? { type: 'lookUp' } : null;
}

/** Decides for a print that began, but of which the printer now reports neither the run nor the outcome. */
function findEnding({ now, report, latestRun, memory }: Facts, attempt: Attempt): Action | null {
  if (!attempt.began) return { type: 'markPrinting' };
  const waited = now - memory.changedAt;
  const mayContinue =
    report.state === 'offline' ||
    report.state === 'busy' ||
    isHalted(report) ||
    (isRunning(report) && report.file === null);
  if (mayContinue)
    return waited < TIMING.offline ? null : ask(attempt, report.problem ?? because('endUnseen'));
  if (waited < TIMING.settle) return null;
  // After a reprint, the history's last entry for the file is not the attempt's.
  const wasReprinted = latestRun?.file === attempt.fileName && latestRun.number !== memory.run?.number;
  const isFresh = memory.lookedUpAt > memory.changedAt;
  if (attempt.state !== 'unknown' && (isFresh || wasReprinted)) return ask(attempt, because('endUnseen'));
  return !wasReprinted && (!isFresh || now - memory.lookedUpAt >= TIMING.retry) ? { type: 'lookUp' } : null;
}
