/**
 * Turns PrusaLink's answers into reports. It remembers the last job, because the printer has none once a print ends.
 *
 * PrusaLink has no history, filament counter or position in the file, and names neither the active MMU slot nor the
 * tool.
 */
import {
  type BusyWith,
  OFFLINE_REPORT,
  type PrinterFault,
  type PrinterReport,
  type ReportedState,
  type Temperature,
} from '#shared/contract/printer-status.ts';
import type { Job, Status } from './messages.ts';

/** In a longer gap between two reads, a person could accept a print, stop it and dismiss the result. */
const MAX_GAP_MS = 5000;
/** How long PRINTING without any sign of printing is taken for Buddy loading the file, after which it may ask. */
const LOADING_MS = 6000;
/** The Pi's message when no printer answers on its serial port. */
const NO_PRINTER = /serial device does not exist/i;

const HALTED = /firmware detected a hardware issue/i;

const OUTCOMES = new Map<string, PrinterReport['outcome']>([
  ['FINISHED', 'done'],
  ['STOPPED', 'cancelled'],
  ['ERROR', 'failed'],
]);

const STATES = new Map<string, ReportedState>([
  ['IDLE', 'idle'],
  ['READY', 'idle'],
  ['FINISHED', 'idle'],
  ['STOPPED', 'idle'],
  ['PRINTING', 'printing'],
  ['PAUSED', 'paused'],
  ['ATTENTION', 'paused'],
  ['ERROR', 'error'],
]);

type FollowedJob = Job &
  Readonly<{
    /** Whether the printer has shown that it is past the checks that precede a print. */
    begun: boolean;
    /** There has been no gap since the printer last reported the job. */
    watched: boolean;
  }>;

export class Tracker {
  /** The file of the last job that was seen to end before it began, until that file is started again. */
  declined: string | null = null;
  readonly #isPi: boolean;
  #job: FollowedJob | null = null;
  #outcome: PrinterReport['outcome'] = null;
  #last = { state: '', since: 0, readAt: 0, isAsking: false };

  constructor(isPi: boolean) {
    this.#isPi = isPi;
  }

  /** The printer waits for a person at its display, as after a run-out. It answers a resume with 409. */
  get needsAttention(): boolean {
    return this.#last.state === 'ATTENTION';
  }

  /**
   * @param job must have been read after `status`
   * @param now epoch ms, because a monotonic clock may stop while the computer sleeps
   */
  read({ printer }: Status, job: Job | null, now: number): PrinterReport {
    // If a print began between the two reads, the previous print's FINISHED must not be paired with its file.
    const reported = STATES.get(printer.state) === 'idle' ? (job?.state ?? printer.state) : printer.state;
    const ending = OUTCOMES.get(reported) ?? null;
    const isBlank = STATES.get(reported) === 'idle' && ending === null;

    const hasGap = Math.abs(now - this.#last.readAt) > MAX_GAP_MS;
    const previous = this.#job && { ...this.#job, watched: this.#job.watched && !hasGap };
    const dismissed = isBlank || (this.#outcome !== null && ending !== this.#outcome);
    const run = job ? this.#follow(previous, job, printer.state, hasGap) : dismissed ? null : previous;
    const outcome = run === null && ending === 'failed' ? null : ending;
    const hasJustFailed = outcome === 'failed' && this.#outcome === null;
    // Buddy returns to IDLE if a question is declined, and to STOPPED if a print is stopped.
    if (isBlank && this.#outcome === null && previous?.watched && !previous.begun)
      this.declined = previous.file;
    else if (job !== null && (job.file ?? this.declined) === this.declined) this.declined = null;

    const isPending = run !== null && !run.begun && outcome === null;
    // The Pi streams the file at once, and the firmware asks when it reaches the checks in the first lines.
    const isAtFirstLines =
      this.#isPi && previous?.id === run?.id && !run?.progress && !run?.time_printing && this.#wasAtStart();
    // An answer can lead to loading filament, during which Buddy is BUSY and hides the job.
    const isAsking =
      reported === 'ATTENTION'
        ? job === null || isPending || isAtFirstLines
        : reported === 'BUSY' && isPending;
    const since = reported === this.#last.state ? this.#last.since : now;
    const isLoading = isPending && !isAsking && (reported !== 'PRINTING' || now - since < LOADING_MS);
    this.#job = run;
    this.#outcome = outcome;
    this.#last = { state: reported, since, readAt: now, isAsking };

    const trouble = printer.status_printer?.ok === false ? (printer.status_printer.message ?? '') : '';
    let state = isAsking || (isLoading && !isBlank) ? 'busy' : (STATES.get(reported) ?? 'busy');
    if (NO_PRINTER.test(trouble)) state = 'off';
    const shown = isLoading ? null : run;
    return {
      ...OFFLINE_REPORT,
      state,
      busyWith: state === 'busy' ? busyWith(reported, isAsking) : null,
      faults: state === 'off' && !hasJustFailed ? [] : faultsOf(reported, trouble, isAsking),
      file: shown?.file ?? null,
      runId: shown?.id?.toString() ?? null,
      outcome,
      progress: outcome === 'done' ? 1 : (shown?.progress ?? null),
      elapsedSeconds: isPending ? null : (run?.time_printing ?? null),
      remainingSeconds: outcome === null ? (shown?.time_remaining ?? null) : null,
      flow: printer.flow === null ? null : printer.flow / 100,
      temperatures: [
        ...temperature('nozzle', printer.temp_nozzle, printer.target_nozzle),
        ...temperature('bed', printer.temp_bed, printer.target_bed),
      ],
    };
  }

  /** ATTENTION that was there when the connection opened may be in mid-print, since the Pi hides the progress. */
  #wasAtStart(): boolean {
    return this.#last.state === 'PRINTING' || this.#last.isAsking;
  }

  #follow(previous: FollowedJob | null, job: Job, state: string, hasGap: boolean): FollowedJob {
    const isSame = previous?.id === job.id && (job.file === null || job.file === (previous.file ?? job.file));
    const earlier = isSame ? previous : null;
    // The Pi reports no progress and no times while it needs attention, which may begin between the two reads.
    const hidesValues = this.#isPi && (state === 'ATTENTION' || job.state === 'ATTENTION');
    const values = hidesValues ? (earlier ?? { ...job, progress: null }) : job;
    // A job on the Pi may have begun, unless it has needed attention ever since it appeared.
    const isWatched = !hasGap && (earlier !== null || STATES.get(this.#last.state) === 'idle');
    const mayHaveBegun = this.#isPi && (state !== 'ATTENTION' || !isWatched);
    return {
      ...values,
      file: job.file ?? earlier?.file ?? null,
      begun: mayHaveBegun || earlier?.begun === true || hasBegun(job, earlier, state),
      watched: true,
    };
  }
}

/**
 * Buddy reports a job, as PRINTING or ATTENTION, from the moment it loads the file. Until the print begins it has no
 * progress and no remaining time, and `time_printing` stays at the previous print's (marlin_server.cpp, 6.3).
 */
function hasBegun(job: Job, earlier: Job | null, state: string): boolean {
  const elapsed = job.time_printing ?? 0;
  return (
    state === 'PAUSED' ||
    (job.progress ?? 0) > 0 ||
    ((job.time_remaining ?? 0) > 0 && (state !== 'ATTENTION' || elapsed > 0)) ||
    elapsed > (earlier?.time_printing ?? elapsed)
  );
}

function busyWith(state: string, isAsking: boolean): BusyWith {
  if (isAsking) return { kind: 'question', text: '' };
  return { kind: 'other', text: state === 'BUSY' || STATES.has(state) ? '' : state };
}

function temperature(
  heater: Temperature['heater'],
  actual: number | null,
  target: number | null,
): Temperature[] {
  return actual === null ? [] : [{ heater, actual, target }];
}

/**
 * Both servers tell the cause of a pause or an error only to Prusa Connect. The Pi does say that the firmware has halted,
 * in the same words for a thermal runaway, a MINTEMP and any other halt. Buddy serves nothing on its error screen.
 */
function faultsOf(state: string, text: string, isAsking: boolean): PrinterFault[] {
  if (HALTED.test(text)) return [{ kind: 'firmware', code: '', text }];
  if (state === 'ATTENTION' && (!isAsking || text !== '')) return [{ kind: 'attention', code: '', text }];
  return state === 'ERROR' || text !== '' ? [{ kind: 'other', code: '', text }] : [];
}
