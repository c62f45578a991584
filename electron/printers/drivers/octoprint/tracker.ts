/**
 * Turns OctoPrint's answers into reports. It has to remember the current print, because OctoPrint forgets the
 * progress on a cancel and even the file on an error.
 */
import {
  type BusyWith,
  MAX_STATUS_TEXT,
  OFFLINE_REPORT,
  type PrinterFault,
  type PrinterReport,
  type ReportedState,
  type Temperature,
} from '../../../../shared/contract/printer-status.ts';
import type { Current, Job, Printer, PushedEvent } from './messages.ts';
import { Terminal } from './terminal.ts';

type Outcome = PrinterReport['outcome'];
type Run = { file: string; outcome: Outcome; progress: number | null; elapsedSeconds: number | null };

type Ending = Readonly<{ outcome: Outcome; reason?: string }>;

/** What OctoPrint remembers of prints that have ended. */
export type History = Readonly<{
  /** Whether the last print of a file succeeded, or null if there is no record. */
  succeeded: (file: string) => Promise<boolean | null>;
  /** The firmware's error, if that cancelled the last print. */
  cancellingError: () => Promise<string | null>;
}>;

/** The errors with which OctoPrint, or Klipper behind it, loses or fails to find a printer without power. */
const PORT_GONE =
  /Serial\w*Exception|OSError|consecutive timeouts|could not write to serial|connection error|no more candidates|lost communication with MCU/i;

const STATES: readonly (readonly [RegExp, ReportedState])[] = [
  [/^Operational$/, 'idle'],
  [/^(Printing|Pausing|Resuming|Finishing)/, 'printing'],
  [/^Paused/, 'paused'],
  [/^(Starting|Cancelling|Sending|Transferring)/, 'busy'],
  [/^(Error|Offline.*error)/i, 'error'],
  [/^(Offline|Closed)$/, 'off'],
  [/^(Opening|Detecting|Connecting)/, 'offline'],
];

/** Prefers the job's text, which was read together with its file. The flags are from a moment earlier. */
function stateOf(job: Job, printer: Printer | null): ReportedState {
  const known = STATES.find(([pattern]) => pattern.test(job.state));
  if (known) return known[1];
  // Version 2.0 keeps `printing` set while paused.
  return (
    (['error', 'paused', 'printing'] as const).find((flag) => printer?.state.flags[flag] === true) ?? 'busy'
  );
}

export class Tracker {
  readonly terminal = new Terminal();
  readonly #history: History;
  #state: ReportedState = 'offline';
  #job: Job | null = null;
  #temperatures: Temperature[] = [];
  #run: Run | null = null;
  /** Why `#run` failed. Cleared once someone has reconnected the printer. */
  #reason: string | null = null;
  /** An ending that was announced before the printer stopped. */
  #announced: (Ending & Readonly<{ file: string }>) | null = null;
  /** Version 2.0 gives the firmware's message only in an event. */
  #error: string | null = null;
  /** Whether the printer was printing or heating when it was last connected. */
  #wasInUse = false;

  constructor(history: History) {
    this.#history = history;
  }

  get report(): PrinterReport {
    const active = this.#job !== null && isActive(this.#state, this.#job);
    const text = this.#job?.state.slice(0, MAX_STATUS_TEXT) ?? '';
    const { activity, awaitsPerson } = this.terminal;
    let state = this.#state;
    if (state === 'error' && !this.#wasInUse && PORT_GONE.test(this.#errorText)) state = 'off';
    if (state === 'idle' && activity !== null) state = 'busy';
    if (state === 'printing' && awaitsPerson) state = 'paused';
    return {
      ...OFFLINE_REPORT,
      ...(active || this.#run?.outcome ? this.#run : null),
      state,
      problem: state === 'offline' ? { code: 'notReady', detail: text } : null,
      busyWith: state === 'busy' ? (activity ?? (active ? null : { kind: 'other', text })) : null,
      faults: this.#faults(state, activity),
      remainingSeconds: active ? (this.#job?.progress?.printTimeLeft ?? null) : null,
      temperatures: this.#temperatures,
    };
  }

  get #errorText(): string {
    return this.#job?.error ?? this.#error ?? this.terminal.portError ?? '';
  }

  #faults(state: ReportedState, activity: BusyWith | null): PrinterFault[] {
    if (state === 'error') return [faultOf(this.#errorText)];
    if (state === 'paused' && activity?.kind === 'question')
      return [
        { kind: /run ?out/i.test(activity.text) ? 'runout' : 'attention', code: '', text: activity.text },
      ];
    if (this.#run?.outcome !== 'failed' || this.#reason === null) return [];
    if (state === 'off') return [{ kind: 'other', code: '', text: this.#reason }];
    return [{ ...faultOf(this.#reason), past: true }];
  }

  /** Applies a poll. `printer` is null while OctoPrint is not connected to it. */
  async read(job: Job, printer: Printer | null): Promise<void> {
    const state = stateOf(job, printer);
    const isConnected = (reported: ReportedState) => !['error', 'off', 'offline'].includes(reported);
    if (isConnected(state) && !isConnected(this.#state)) this.#reason = null;
    if (isActive(state, job)) this.#follow(job);
    else this.#run = await this.#lastRun(job, state);
    if (this.#run?.outcome) this.#announced = null;
    if (this.#state === 'error' && state !== 'error') this.#error = null;
    this.#state = state;
    this.#job = job;
    this.#temperatures = printer?.temperature ?? [];
    this.#noteUse();
  }

  #noteUse(): void {
    if (this.#state === 'error') return;
    const isHeating = this.#temperatures.some(({ target }) => (target ?? 0) > 0);
    this.#wasInUse = isHeating || (this.#job !== null && isActive(this.#state, this.#job));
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
    this.#noteUse();
    return true;
  }

  /** Notes an event, and returns whether it calls for a poll. */
  event({ type, payload }: PushedEvent): boolean {
    const file = payload?.path;
    if (type === 'Error') this.#error = payload?.error ?? null;
    if (type === 'PrintStarted') this.#announced = null;
    if (type === 'PrintDone' && file) this.#announced = { file, outcome: 'done' };
    if (type === 'PrintCancelling' && file && payload.firmwareError)
      this.#announced = { file, outcome: 'failed', reason: payload.firmwareError };
    if (type === 'PrintCancelled' && file) this.#announceCancel(file);
    if (type === 'PrintFailed' && file && payload.reason === 'error')
      this.#announced = { file, outcome: 'failed' };
    return /^(Print|Error$|Disconnected$)/.test(type);
  }

  /** An error that cancels is announced first. */
  #announceCancel(file: string): void {
    if (this.#announced?.file !== file) this.#announced = { file, outcome: 'cancelled' };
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
    if (file !== null && state === 'Cancelling') this.#announceCancel(file);
  }

  async #lastRun({ job, progress, state: text }: Job, state: ReportedState): Promise<Run | null> {
    const selected = state === 'idle' ? (job?.file ?? null) : null;
    const run = this.#run;
    if (selected !== null && progress?.completion === 1) {
      // Just after a file is selected, the progress may still be that of the previous print.
      const isDone =
        run === null || run.file === selected || (await this.#history.succeeded(selected)) === true;
      if (isDone) return { file: selected, outcome: 'done', progress: 1, elapsedSeconds: progress.printTime };
    }
    if (run?.outcome === null) {
      const ending = await this.#endingOf(run.file, selected, state);
      if (ending.outcome !== null)
        return this.#end(run, state === 'off' ? { reason: text, ...ending } : ending);
    }
    // A cancelled print looks like a file that is merely selected, except in the history.
    if (selected !== null && selected !== run?.file && (await this.#history.succeeded(selected)) === false) {
      const unseen = { file: selected, outcome: null, progress: null, elapsedSeconds: null };
      return this.#end(unseen, { outcome: 'cancelled' });
    }
    return run;
  }

  async #endingOf(file: string, selected: string | null, state: ReportedState): Promise<Ending> {
    if (this.#announced?.file === file) return this.#announced;
    const success = await this.#history.succeeded(file);
    if (success === true) return { outcome: 'done' };
    if (selected === file) return { outcome: 'cancelled' };
    return { outcome: success === false || state === 'error' ? 'failed' : null };
  }

  /** OctoPrint can be set to cancel on a firmware error. That is a failure, although it looks like a person's cancel. */
  async #end(run: Run, { outcome, reason }: Ending): Promise<Run> {
    const error = outcome === 'cancelled' ? await this.#history.cancellingError() : null;
    this.#reason = error ?? reason ?? null;
    return {
      ...run,
      outcome: error === null ? outcome : 'failed',
      progress: outcome === 'done' ? 1 : run.progress,
    };
  }
}

function faultOf(text: string): PrinterFault {
  if (PORT_GONE.test(text)) return { kind: 'other', code: '', text };
  return {
    kind: /thermal|m(in|ax)temp|heating|heater/i.test(text) ? 'temperature' : 'firmware',
    code: '',
    text,
  };
}

function isActive(state: ReportedState, job: Job): boolean {
  return state === 'printing' || state === 'paused' || /^(Starting($| print)|Cancelling)/.test(job.state);
}
