/**
 * Turns statuses into reports. Pure. The codes are those of Elegoo's SDK. When a print ends, the firmware clears its
 * name, id and progress, and keeps only the result, the layer and the time (`print_stats.cpp`).
 */
import {
  type BusyWith,
  OFFLINE_REPORT,
  type PrinterFault,
  type PrinterReport,
  type Temperature,
} from '#shared/contract/printer-status.ts';
import { EXTRUSION, type Status } from './messages.ts';

type Outcome = NonNullable<PrinterReport['outcome']>;
type Named = Pick<PrinterReport, 'file' | 'runId'>;

/** The values of `CurrentStatus`. */
export const ACTIVITY = { idle: 0, job: 1, receiving: 2, checking: 8 };
const ACTIVITY_KINDS: Partial<Record<number, BusyWith['kind']>> = {
  1: 'other',
  2: 'other',
  7: 'other',
  8: 'other',
  9: 'homing',
  10: 'filament',
  3: 'calibrating',
  4: 'calibrating',
  5: 'calibrating',
  6: 'calibrating',
  11: 'calibrating',
};

/** The values of `PrintInfo.Status`. 5 is pausing, 7 stopping and 12 resuming. */
const RUNNING: Partial<Record<number, 'printing' | 'paused'>> = { 6: 'paused', 13: 'printing' };
const OUTCOMES: Partial<Record<number, Outcome>> = { 8: 'cancelled', 9: 'done', 14: 'failed' };
const STAGE_KINDS: Partial<Record<number, BusyWith['kind']>> = {
  1: 'homing',
  15: 'calibrating',
  16: 'heating',
  17: 'calibrating',
  ...Object.fromEntries([0, 5, 7, 10, 11, 12, 18, 19, 20, 21, 22].map((code) => [code, 'other'])),
};
/** These say that a step is complete, and remain if it was no part of a print. */
const COMPLETED_STEPS = [19, 20, 21, 22];

const outcomeOf = ({ PrintInfo }: Status): Outcome | null => OUTCOMES[PrintInfo.Status ?? -1] ?? null;

const hasJob = ({ CurrentStatus }: Status) => CurrentStatus.includes(ACTIVITY.job);

function isPrintUnderWay(status: Status): boolean {
  const { Status: code, Filename } = status.PrintInfo;
  if (code === 0) return hasJob(status);
  const isLeftOver = COMPLETED_STEPS.includes(code ?? -1) && Filename === null && !hasJob(status);
  return outcomeOf(status) === null && !isLeftOver;
}

/** A code that is not known is shown as it is. */
const busyWith = (kinds: typeof STAGE_KINDS, code: number | null): BusyWith => ({
  kind: kinds[code ?? -1] ?? 'other',
  text: code === null || code < 0 || code in kinds ? '' : String(code),
});

function stateOf(status: Status): Pick<PrinterReport, 'state' | 'busyWith'> {
  const code = status.PrintInfo.Status;
  const running = RUNNING[code ?? -1];
  if (running) return { state: running, busyWith: null };
  if (isPrintUnderWay(status)) return { state: 'busy', busyWith: busyWith(STAGE_KINDS, code) };
  if (outcomeOf(status) === 'failed' && hasJob(status)) return { state: 'error', busyWith: null };
  const activity = status.CurrentStatus.find((candidate) => candidate !== ACTIVITY.idle);
  if (activity === undefined) return { state: 'idle', busyWith: null };
  return { state: 'busy', busyWith: busyWith(ACTIVITY_KINDS, activity) };
}

/** The status does not say what the error was, so it holds the printer as a heater's would. */
function faultsOf(status: Status): PrinterFault[] {
  const code = status.PrintInfo.ErrorNumber ? String(status.PrintInfo.ErrorNumber) : '';
  if (outcomeOf(status) !== 'failed') return code === '' ? [] : [{ kind: 'other', code, text: '' }];
  const text = 'The print stopped with an error.';
  return [{ kind: 'firmware', code, text, ...(!hasJob(status) && { past: true }) }];
}

function temperaturesOf(status: Status): Temperature[] {
  const heaters = [
    ['nozzle', status.TempOfNozzle, status.TempTargetNozzle],
    ['bed', status.TempOfHotbed, status.TempTargetHotbed],
    ['chamber', status.TempOfBox, null],
  ] as const;
  return heaters.flatMap(([heater, actual, target]) => (actual === null ? [] : { heater, actual, target }));
}

function figuresOf({ PrintInfo: info }: Status) {
  const { Progress: percent, CurrentTicks: elapsed, TotalTicks: total } = info;
  return {
    progress: percent === null ? null : Math.min(percent / 100, 1),
    elapsedSeconds: elapsed && Math.round(elapsed),
    remainingSeconds: total && elapsed !== null ? Math.max(0, Math.round(total - elapsed)) : null,
    layer: info.CurrentLayer,
    layers: info.TotalLayer || null,
    filamentUsedMm: info.TotalExtrusion ?? info[EXTRUSION],
  };
}

/** A zero may be a value that was reset. */
function finalFiguresOf(status: Status, lastProgress: number | null) {
  const { CurrentTicks: elapsed, TotalTicks: total } = status.PrintInfo;
  const { progress, elapsedSeconds, layer, layers, filamentUsedMm } = figuresOf(status);
  const byTime = elapsed && total ? Math.min(elapsed / total, 0.99) : null;
  return {
    progress: outcomeOf(status) === 'done' ? 1 : progress || lastProgress || byTime,
    elapsedSeconds: elapsedSeconds || null,
    layer: layer || null,
    layers,
    filamentUsedMm: filamentUsedMm || null,
  };
}

/** Tells a result from the one before it, as far as the status does. */
const resultKey = ({ PrintInfo: info }: Status) =>
  [info.Status, info.CurrentLayer, info.TotalLayer, info.CurrentTicks, info.TotalTicks].join();

export class Tracker {
  /** The current print, or the one whose result is shown. */
  #run: (Named & Readonly<{ progress: number | null; hasRun: boolean }>) | null = null;
  #result: string | null = null;

  /** Whether the printer shows the result of a print that this connection has not seen. */
  get lacksName(): boolean {
    return this.#result !== null && this.#run === null;
  }

  /** Must get every status, in order. */
  observe(status: Status): void {
    const { Status: code, Filename: file, TaskId: runId } = status.PrintInfo;
    const result = outcomeOf(status) && resultKey(status);
    const last = this.#run;
    const differs = (now: string | null, before: string | null) => now && before && now !== before;
    const isOther = last && (differs(file, last.file) || differs(runId, last.runId));
    const isOver = this.#result !== null && this.#result !== result;
    const run = isOther || isOver || code === 0 ? null : last;
    this.#result = result;
    if (!isPrintUnderWay(status) || (file ?? runId ?? run) === null) {
      this.#run = result === null ? null : run;
      return;
    }
    const isRunning = (code ?? -1) in RUNNING;
    this.#run = {
      file: file ?? run?.file ?? null,
      runId: runId ?? run?.runId ?? null,
      progress: isRunning ? figuresOf(status).progress : (run?.progress ?? null),
      hasRun: isRunning || run?.hasRun === true,
    };
  }

  /** Says whose the result is. `latest` is the newest run in the history, and null if that could not be read. */
  name(status: Status, latest: (Named & Readonly<{ outcome: string }>) | null): void {
    if (!this.lacksName || this.#result !== resultKey(status)) return;
    const { Filename: file, TaskId: runId } = status.PrintInfo;
    const hasEnded = latest !== null && latest.outcome !== 'interrupted';
    const agrees = hasEnded && (latest.outcome === 'done') === (outcomeOf(status) === 'done');
    // While a print starts, its name may stand beside the result of the one before.
    if (!agrees && hasJob(status)) return;
    const named = agrees ? latest : { file, runId };
    this.#run = { file: named.file, runId: named.runId, progress: null, hasRun: true };
  }

  /** @param status the one that was observed last */
  report(status: Status): PrinterReport {
    const run = this.#run;
    const outcome = run && outcomeOf(status);
    // Until a print runs, the figures may be the last one's.
    const figures = run?.hasRun || (status.PrintInfo.Status ?? -1) in RUNNING ? figuresOf(status) : null;
    return {
      ...OFFLINE_REPORT,
      ...stateOf(status),
      ...(run && outcome ? finalFiguresOf(status, run.progress) : figures),
      file: run?.file ?? null,
      runId: run?.runId ?? null,
      outcome,
      faults: faultsOf(status),
      temperatures: temperaturesOf(status),
      speedPercent: status.PrintInfo.PrintSpeedPct,
    };
  }
}
