/**
 * Turns statuses and deltas into reports. Pure. A delta may lack a print's name, id and result, so only a whole status
 * begins or ends a run. The printer may forget all three when it ends, so the run is remembered.
 */
import {
  type BusyWith,
  OFFLINE_REPORT,
  type PrinterFault,
  type PrinterReport,
} from '#shared/contract/printer-status.ts';
import { latchingFaults } from '#shared/domain/machines/status.ts';
import { traysOf } from './canvas.ts';
import { faultsOf } from './faults.ts';
import { Canvas, Result, Status } from './messages.ts';

type Outcome = PrinterReport['outcome'];
type Run = Pick<
  PrinterReport,
  'file' | 'runId' | 'outcome' | 'progress' | 'layer' | 'elapsedSeconds' | 'filamentUsedMm'
>;

// Values of `status`, from the SDK.
const IDLE = 1;
const JOB = 2;
const HALTED = 14;

/** What the other values of `status` mean. */
const TASKS: Partial<Record<number, BusyWith['kind']>> = {
  3: 'filament',
  4: 'filament',
  13: 'filament',
  10: 'homing',
  5: 'calibrating',
  6: 'calibrating',
  7: 'calibrating',
  8: 'calibrating',
};
const OTHER_TASKS: Partial<Record<number, string>> = {
  0: 'Starting up',
  9: 'Updating',
  11: 'Receiving a file',
  12: 'Making a video',
  15: 'Recovering from a power cut',
};

// Values of `sub_status` in a job.
const PRINTING = 2075;
const STOPPING = 2503;
const PAUSING = 2501;
const RESUMING = 2401;
const PAUSED = [2502, 2505];
const ENDINGS: Partial<Record<number, Outcome>> = { 2077: 'done', 2504: 'cancelled' };

const RESULTS = new Map<string | null, Outcome>([
  ['complete', 'done'],
  ['cancelled', 'cancelled'],
]);
const LIMITS = { nozzleC: 300, bedC: 110, speeds: [] };
const EMERGENCY_STOP: PrinterFault = { kind: 'emergencyStop', code: '', text: '' };

const subStatusOf = ({ machine_status: { status, sub_status } }: Status) =>
  status === IDLE || status === JOB ? (sub_status ?? 0) : 0;
const endingOf = (status: Status) => ENDINGS[subStatusOf(status)] ?? null;
const isUnfinished = ({ print_status: { state } }: Status) => state === 'printing' || state === 'paused';

/** Loading filament in a pause has a status of its own. */
function hasPrint(status: Status): boolean {
  const code = status.machine_status.status;
  return code === JOB ? endingOf(status) === null : code !== IDLE && code !== HALTED && isUnfinished(status);
}

function stateOf(status: Status): PrinterReport['state'] {
  const code = status.machine_status.status;
  const sub = subStatusOf(status);
  if (code !== JOB) return code === IDLE ? 'idle' : code === HALTED ? 'error' : 'busy';
  if (PAUSED.includes(sub)) return 'paused';
  if (endingOf(status) || [STOPPING, PAUSING, RESUMING].includes(sub)) return 'busy';
  // Heating and changing filament have the same codes before the first layer as later on.
  return sub === PRINTING || status.print_status.current_layer ? 'printing' : 'busy';
}

function busyWith({ machine_status: { status } }: Status): BusyWith {
  const kind = TASKS[status ?? -1];
  if (kind || status === JOB || status === IDLE) return { kind: kind ?? 'other', text: '' };
  return { kind: 'other', text: OTHER_TASKS[status ?? -1] ?? `Status ${status ?? 'unknown'}` };
}

function currentFaults(status: Status): PrinterFault[] {
  const state = stateOf(status);
  const codes = status.machine_status.exception_status.filter((code) => code !== 0);
  const faults = faultsOf(codes, state === 'paused');
  return state === 'error' && faults.length === 0 ? [EMERGENCY_STOP] : faults;
}

/** With `last`, no figure falls below it, and a zero is unknown: the printer resets them when it stops. */
function figuresOf({ machine_status, print_status: print }: Status, last?: Partial<Run>) {
  const kept = (value: number | null, before?: number | null) =>
    last ? Math.max(value ?? 0, before ?? 0) || null : value;
  // Until something is extruded, the percentage may be that of the previous print.
  const percent = print.print_duration === 0 && !print.current_layer ? 0 : machine_status.progress;
  return {
    progress: kept(percent && Math.min(percent / 100, 1), last?.progress),
    layer: kept(print.current_layer, last?.layer),
    elapsedSeconds: kept(print.print_duration, last?.elapsedSeconds),
    filamentUsedMm: kept(print.filament_used, last?.filamentUsedMm),
  };
}

const signatureOf = (status: Status) =>
  [
    status.machine_status.status,
    endingOf(status),
    status.print_status.filename,
    status.print_status.uuid,
  ].join();

export class Tracker {
  status = Status.parse({});
  /** Null until the printer has answered about it. */
  canvas: Canvas | null = null;
  /**
   * Whether a delta was missed, or may belong to another run. If so, the run is not updated until the next whole
   * status.
   */
  needsStatus = true;
  #sections: Result = {};
  #lastDeltaId: number | null = null;
  #run: Run | null = null;
  /** How the run was seen to end. The code shows only for a moment. */
  #ending: Outcome = null;

  /** A print seems to have begun or ended, which the next whole status will settle. */
  get isChanging(): boolean {
    return (this.#run?.outcome === null) !== hasPrint(this.status);
  }

  replace(result: Result): void {
    this.#sections = result;
    this.status = Status.parse(result);
    this.needsStatus = false;
    this.#follow();
  }

  /** Merges a delta. As in the SDK, its id may start again at 0. */
  merge(delta: Result, id: number | null): void {
    const before = signatureOf(this.status);
    for (const name of Object.keys(Status.shape))
      this.#sections[name] = {
        ...Result.safeParse(this.#sections[name]).data,
        ...Result.safeParse(delta[name]).data,
      };
    this.status = Status.parse(this.#sections);
    const last = this.#lastDeltaId;
    const hasGap = id !== null && last !== null && ![0, last, last + 1].includes(id);
    this.#lastDeltaId = id;
    this.needsStatus ||= hasGap || signatureOf(this.status) !== before;
    this.#ending = endingOf(this.status) ?? this.#ending;
    if (!this.needsStatus) this.#follow();
    const changes = Result.safeParse(delta['canvas_info']).data;
    // A list in a delta may be partial, so only the active tray is taken.
    if (changes && this.canvas)
      this.canvas = Canvas.parse({ ...this.canvas, ...changes, canvas_list: this.canvas.canvas_list });
  }

  report(): PrinterReport {
    const { status, isChanging } = this;
    const { extruder, heater_bed, ztemperature_sensor, led, print_status } = status;
    const isOpen = this.#run?.outcome === null;
    const state = isChanging && stateOf(status) !== 'error' ? 'busy' : stateOf(status);
    const heaters = [
      ['nozzle', extruder],
      ['bed', heater_bed],
      ['chamber', ztemperature_sensor],
    ] as const;
    return {
      ...OFFLINE_REPORT,
      ...(isOpen || !isChanging ? this.#run : null),
      ...(isOpen && {
        remainingSeconds: print_status.remaining_time_sec,
        layers: print_status.total_layer || null,
      }),
      ...traysOf(this.canvas, status),
      state,
      busyWith: state === 'busy' ? busyWith(status) : null,
      faults: currentFaults(status),
      temperatures: heaters.flatMap(([heater, { temperature: actual, target }]) =>
        actual === null ? [] : { heater, actual, target },
      ),
      light: led.status === null ? null : led.status > 0,
      limits: LIMITS,
    };
  }

  #follow(): void {
    const { status } = this;
    const { filename, uuid } = status.print_status;
    const last = this.#run;
    const isSame =
      last !== null && (filename ?? last.file) === last.file && (uuid ?? last.runId) === last.runId;
    const open = isSame && last.outcome === null ? last : null;
    const names = { file: filename ?? open?.file ?? null, runId: uuid ?? open?.runId ?? null };
    if (hasPrint(status)) {
      const isStopping = subStatusOf(status) === STOPPING;
      this.#ending = isStopping ? 'cancelled' : null;
      this.#run = { ...names, outcome: null, ...figuresOf(status, isStopping ? { ...open } : undefined) };
    } else if (open || !isSame) {
      const outcome = names.file === null ? null : this.#outcome(open !== null);
      const figures = { ...figuresOf(status, { ...open }), ...(outcome === 'done' && { progress: 1 }) };
      // Without an outcome, only the history can tell how the run ended.
      if (outcome) this.#run = { ...names, outcome, ...figures };
      else if (!open || status.machine_status.status === IDLE) this.#run = null;
    }
  }

  #outcome(wasOpen: boolean): Outcome {
    const { status } = this;
    const { state } = status.print_status;
    if (state === 'error') return 'failed';
    const stated = endingOf(status) ?? (wasOpen ? this.#ending : null) ?? RESULTS.get(state) ?? null;
    const isFaulty = latchingFaults({ state: stateOf(status), faults: currentFaults(status) }).length > 0;
    return isFaulty && stated !== 'done' && (wasOpen || isUnfinished(status)) ? 'failed' : stated;
  }
}
