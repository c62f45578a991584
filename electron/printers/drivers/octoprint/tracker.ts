/**
 * Turns OctoPrint's answers into reports. It has to remember the current print, because OctoPrint forgets the
 * progress on a cancel and even the file on an error.
 */
import {
  type BusyWith,
  type Complaint,
  MAX_SKIPPED,
  MAX_STATUS_TEXT,
  OFFLINE_REPORT,
  type PrinterFault,
  type PrinterReport,
  type ReportedState,
  type Temperature,
} from '#shared/contract/printer-status.ts';
import type { Current, Job, LastPrint, Printer, PushedEvent } from './messages.ts';
import { findCancel } from './records.ts';
import { Terminal } from './terminal.ts';

type Outcome = PrinterReport['outcome'];
type Run = Pick<
  PrinterReport,
  'outcome' | 'progress' | 'elapsedSeconds' | 'filePosition' | 'flow' | 'skipped'
> &
  Readonly<{ file: string }>;
const UNSEEN = {
  outcome: null,
  progress: null,
  elapsedSeconds: null,
  filePosition: null,
  flow: null,
  skipped: [],
};

type Ending = Readonly<{ outcome: Outcome; reason?: string }>;

/** What OctoPrint remembers of prints that have ended. */
export type History = Readonly<{
  /** The last print of a file, or null if there is no record. */
  lastPrint: (file: string) => Promise<LastPrint | null>;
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
  markings: NonNullable<Current['markings']> = [];
  /** What the Cancel Objects plugin leaves out of the current print. */
  cancelledObjects: readonly string[] = [];
  /** The last file that was selected, if it is on the printer's own card. */
  cardFile: string | null = null;
  /**
   * The complaints of the print in the report. The terminal may already be at the next one. Null if that print is over,
   * and its end has not been read in the terminal.
   */
  complaints: Complaint[] | null = [];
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

  /** Applies a poll. `printer` is null while OctoPrint is not connected to it. `isPrinting` overrules the job's text. */
  async read(job: Job, printer: Printer | null, isPrinting = false): Promise<void> {
    const state = isPrinting ? 'printing' : stateOf(job, printer);
    const isConnected = (reported: ReportedState) => !['error', 'off', 'offline'].includes(reported);
    if (isConnected(state) && !isConnected(this.#state)) this.#reason = null;
    if (job.job?.file) this.cardFile = job.job.isOnCard ? job.job.file : null;
    if (isActive(state, job)) this.#follow(job);
    else {
      this.terminal.skipped.clear();
      const before = this.#run;
      this.#run = await this.#lastRun(job, state);
      if (this.#job === null || this.#run?.file !== before?.file || this.#run?.outcome !== before?.outcome) {
        this.terminal.notePrint('ended');
        this.complaints = this.#run === null ? [] : null;
      }
      this.#noteLastComplaints();
    }
    if (this.#run?.outcome) this.#announced = null;
    if (this.#state === 'error' && state !== 'error') this.#error = null;
    this.#state = state;
    this.#job = job;
    this.#temperatures = printer?.temperature ?? [];
    this.#noteUse();
  }

  #noteLastComplaints(): void {
    if (this.terminal.hasSeenEnd) this.complaints ??= this.terminal.complaints;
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
    else this.#noteLastComplaints();
    this.#noteUse();
    return true;
  }

  /** Notes an event, and returns whether it calls for a poll. */
  event({ type, payload }: PushedEvent): boolean {
    const file = payload?.path;
    if (type === 'Error') this.#error = payload?.error ?? null;
    if (type === 'PrintStarted') {
      this.terminal.notePrint('running');
      this.#announced = null;
      this.cancelledObjects = [];
    }
    if (/^Print(Cancelled|Failed)$/.test(type) && payload) this.#noteStop(payload);
    if (type === 'PrintDone' && file) this.#announced = { file, outcome: 'done' };
    if (type === 'PrintCancelling' && file && payload.firmwareError)
      this.#announced = { file, outcome: 'failed', reason: payload.firmwareError };
    if (type === 'PrintCancelled' && file) this.#announceCancel(file);
    if (type === 'PrintFailed' && file && payload.reason === 'error')
      this.#announced = { file, outcome: 'failed' };
    return /^(Print|Error$|Disconnected$)/.test(type);
  }

  /** The event has the exact position and time, which the job has already forgotten. */
  #noteStop({ path, fileposition, time }: NonNullable<PushedEvent['payload']>): void {
    const run = this.#run;
    if (run?.file !== path || run.outcome === 'done') return;
    const filePosition = positionOf(fileposition, run.filePosition?.sizeBytes ?? this.#job?.job?.sizeBytes);
    this.#run = {
      ...run,
      ...(time !== null && { elapsedSeconds: Math.round(time) }),
      ...(filePosition && { filePosition, progress: filePosition.byte / filePosition.sizeBytes }),
    };
  }

  /** An error that cancels is announced first. */
  #announceCancel(file: string): void {
    if (this.#announced?.file !== file) this.#announced = { file, outcome: 'cancelled' };
  }

  #follow({ state, job, progress }: Job): void {
    // As the port closes, OctoPrint can forget the file a moment before it stops saying that it prints.
    const file = job?.file ?? (this.#run?.outcome === null ? this.#run.file : null);
    const previous = this.#run?.file === file && this.#run.outcome === null ? this.#run : null;
    if (previous === null) {
      this.cancelledObjects = [];
      this.terminal.notePrint('running');
    }
    this.complaints = this.terminal.complaints;
    // After Restart it is still the same run, and the position and the time go back.
    this.#run =
      file === null
        ? null
        : {
            file,
            outcome: null,
            progress: progress?.completion ?? previous?.progress ?? null,
            elapsedSeconds: progress?.printTime ?? previous?.elapsedSeconds ?? null,
            filePosition: positionOf(progress?.filepos, job?.sizeBytes) ?? previous?.filePosition ?? null,
            flow: this.terminal.flow,
            skipped: [...this.cancelledObjects, ...this.terminal.skipped].slice(0, MAX_SKIPPED),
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
        run === null || run.file === selected || (await this.#lastPrint(selected))?.success === true;
      const seen = run?.file === selected && run.outcome !== 'cancelled' ? run : UNSEEN;
      const filePosition = positionOf(job?.sizeBytes, job?.sizeBytes);
      if (isDone)
        return {
          ...seen,
          file: selected,
          outcome: 'done',
          progress: 1,
          elapsedSeconds: progress.printTime,
          filePosition,
        };
    }
    if (run?.outcome === null) {
      const ending = await this.#endingOf(run.file, selected, state);
      if (ending.outcome !== null)
        return this.#end(run, state === 'off' ? { reason: text, ...ending } : ending);
    }
    // A cancelled print looks like a file that is merely selected, except in the history.
    const last = selected !== null && selected !== run?.file ? await this.#lastPrint(selected) : null;
    if (selected === null || last?.success !== false) return this.#run;
    const elapsedSeconds = findCancel(this.markings, last)?.printSeconds ?? null;
    return this.#end({ ...UNSEEN, file: selected, elapsedSeconds }, { outcome: 'cancelled' });
  }

  /** OctoPrint keeps no history of the printer's own files. */
  async #lastPrint(file: string): Promise<LastPrint | null> {
    return file === this.cardFile ? null : this.#history.lastPrint(file);
  }

  async #endingOf(file: string, selected: string | null, state: ReportedState): Promise<Ending> {
    if (this.#announced?.file === file) return this.#announced;
    const success = (await this.#lastPrint(file))?.success;
    if (success === true) return { outcome: 'done' };
    if (selected === file) return { outcome: 'cancelled' };
    return { outcome: success === false || state === 'error' ? 'failed' : null };
  }

  /** OctoPrint can be set to cancel on a firmware error. That is a failure, although it looks like a person's cancel. */
  async #end(run: Run, { outcome, reason }: Ending): Promise<Run> {
    const error = outcome === 'cancelled' ? await this.#history.cancellingError() : null;
    this.#reason = error ?? reason ?? null;
    // The event with the last position may have come meanwhile.
    const latest = this.#run?.file === run.file ? this.#run : run;
    const size = latest.filePosition?.sizeBytes;
    return {
      ...latest,
      outcome: error === null ? outcome : 'failed',
      ...(outcome === 'done' && { progress: 1, filePosition: positionOf(size, size) }),
    };
  }
}

function positionOf(byte: number | null = null, sizeBytes: number | null = null): Run['filePosition'] {
  return byte === null || sizeBytes === null ? null : { byte: Math.min(byte, sizeBytes), sizeBytes };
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
