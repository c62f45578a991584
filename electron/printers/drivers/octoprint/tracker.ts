/**
 * Turns OctoPrint's answers into reports. It has to remember the current print, because OctoPrint forgets the
 * progress on a cancel and even the file on an error.
 */
import {
  OFFLINE_REPORT,
  type PrinterReport,
  type ReportedState,
  type Temperature,
} from '../../../../shared/contract/printer-status.ts';
import type { Current, Job, Printer, PushedEvent } from './messages.ts';

type Outcome = PrinterReport['outcome'];
type Run = { file: string; outcome: Outcome; progress: number | null; elapsedSeconds: number | null };

/** Whether the last print of a file succeeded, or null if there is no record. */
export type History = (file: string) => Promise<boolean | null>;

const STATES: readonly (readonly [RegExp, ReportedState])[] = [
  [/^Operational$/, 'idle'],
  [/^(Printing|Pausing|Resuming|Finishing)/, 'printing'],
  [/^Paused/, 'paused'],
  [/^(Starting|Cancelling|Sending|Transferring)/, 'busy'],
  [/^(Error|Offline.*error)/i, 'error'],
  [/^(Offline|Closed|Opening|Detecting|Connecting)/, 'offline'],
];

/** Prefers the job's text, which was read together with its file. The flags are from a moment earlier. */
function stateOf(job: Job, printer: Printer | null): ReportedState {
  const known = STATES.find(([pattern]) => pattern.test(job.state));
  if (known) return known[1];
  if (printer === null) return 'offline';
  // Version 2.0 keeps `printing` set while paused.
  return (
    (['error', 'paused', 'printing'] as const).find((flag) => printer.state.flags[flag] === true) ?? 'busy'
  );
}

export class Tracker {
  readonly #history: History;
  #state: ReportedState = 'offline';
  #job: Job | null = null;
  #temperatures: Temperature[] = [];
  #run: Run | null = null;
  /** An ending that was announced before the printer stopped. */
  #announced: Readonly<{ file: string; outcome: Outcome }> | null = null;
  /** Version 2.0 gives the firmware's message only in an event. */
  #error: string | null = null;

  constructor(history: History) {
    this.#history = history;
  }

  get report(): PrinterReport {
    const state = this.#state;
    const active = this.#job !== null && isActive(state, this.#job);
    const error = this.#job?.error ?? this.#error ?? '';
    return {
      ...OFFLINE_REPORT,
      ...(active || this.#run?.outcome ? this.#run : null),
      state,
      problem: state === 'offline' ? { code: 'notReady', detail: '' } : null,
      faults:
        state === 'error'
          ? [
              {
                kind: /thermal|m(in|ax)temp|heating/i.test(error) ? 'temperature' : 'firmware',
                code: '',
                text: error,
              },
            ]
          : [],
      remainingSeconds: active ? (this.#job?.progress?.printTimeLeft ?? null) : null,
      temperatures: this.#temperatures,
    };
  }

  /** Applies a poll. `printer` is null while OctoPrint is not connected to it. */
  async read(job: Job, printer: Printer | null): Promise<void> {
    const state = stateOf(job, printer);
    if (isActive(state, job)) this.#follow(job);
    else this.#run = await this.#lastRun(job, state);
    if (this.#run?.outcome) this.#announced = null;
    if (this.#state === 'error' && state !== 'error') this.#error = null;
    this.#state = state;
    this.#job = job;
    this.#temperatures = printer?.temperature ?? [];
  }

  /**
   * Applies pushed progress and temperatures. Returns false if the state or the file differs: a push can be older
   * than the last poll, so only another poll may change those.
   */
  push({ state, job, progress, temps }: Current): boolean {
    if (state.text !== this.#job?.state || job?.file !== this.#job.job?.file) return false;
    this.#job = { ...this.#job, progress };
    this.#temperatures = temps?.at(-1) ?? this.#temperatures;
    if (isActive(this.#state, this.#job)) this.#follow(this.#job);
    return true;
  }

  /** Notes an event, and returns whether it calls for a poll. */
  event({ type, payload }: PushedEvent): boolean {
    const file = payload?.path;
    if (type === 'Error') this.#error = payload?.error ?? null;
    if (type === 'PrintStarted') this.#announced = null;
    if (type === 'PrintDone' && file) this.#announced = { file, outcome: 'done' };
    if (type === 'PrintCancelled' && file) this.#announced = { file, outcome: 'cancelled' };
    if (type === 'PrintFailed' && file && payload.reason === 'error')
      this.#announced = { file, outcome: 'failed' };
    return /^(Print|Error$|Disconnected$)/.test(type);
  }

  #follow({ state, job, progress }: Job): void {
    const file = job?.file ?? null;
    const previous = this.#run?.file === file && this.#run.outcome === null ? this.#run : null;
    this.#run =
      file === null
        ? null
        : {
            file,
            outcome: null,
            progress: progress?.completion ?? previous?.progress ?? null,
            elapsedSeconds: progress?.printTime ?? previous?.elapsedSeconds ?? null,
          };
    if (previous === null) this.#announced = null;
    if (file !== null && state === 'Cancelling') this.#announced = { file, outcome: 'cancelled' };
  }

  async #lastRun({ job, progress }: Job, state: ReportedState): Promise<Run | null> {
    const selected = state === 'idle' ? (job?.file ?? null) : null;
    const run = this.#run;
    if (selected !== null && progress?.completion === 1) {
      // Just after a file is selected, the progress may still be that of the previous print.
      const isDone = run === null || run.file === selected || (await this.#history(selected)) === true;
      if (isDone) return { file: selected, outcome: 'done', progress: 1, elapsedSeconds: progress.printTime };
    }
    if (run?.outcome === null) {
      const outcome = await this.#outcomeOf(run.file, selected, state);
      if (outcome !== null) return { ...run, outcome, progress: outcome === 'done' ? 1 : run.progress };
    }
    // A cancelled print looks like a file that is merely selected, except in the history.
    if (selected !== null && selected !== run?.file && (await this.#history(selected)) === false) {
      return { file: selected, outcome: 'cancelled', progress: null, elapsedSeconds: null };
    }
    return run;
  }

  async #outcomeOf(file: string, selected: string | null, state: ReportedState): Promise<Outcome> {
    if (this.#announced?.file === file) return this.#announced.outcome;
    const success = await this.#history(file);
    if (success === true) return 'done';
    if (selected === file) return 'cancelled';
    return success === false || state === 'error' ? 'failed' : null;
  }
}

function isActive(state: ReportedState, job: Job): boolean {
  return state === 'printing' || state === 'paused' || /^(Starting($| print)|Cancelling)/.test(job.state);
}
