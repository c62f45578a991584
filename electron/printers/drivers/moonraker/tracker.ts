/** Turns Klipper's objects, its console and Moonraker's history into reports. It does no I/O. */
import {
  OFFLINE_REPORT,
  type PrinterFault,
  type PrinterReport,
  type Temperature,
} from '#shared/contract/printer-status.ts';
import { isRecord } from '../../../platform/json.ts';
import type { PastRun } from '../driver.ts';
import { hasMovedOn } from '../readings.ts';
import { Activity } from './activity.ts';
import type { ChangerState } from './changers/changer.ts';
import { Equipment } from './changers/equipment.ts';
import { toolSlotsOf } from './changers/tool-map.ts';
import { Console, lastError, SKEW_MS, storedCause } from './console.ts';
import type { Fittings } from './fittings.ts';
import type { Host, StoredConsole } from './host.ts';
import { FIELDS, type Job, type RawStatus, Status } from './messages.ts';
import { PrintComplaints } from './print-complaints.ts';
import { SteadyReading, toTenths } from './sensors.ts';

/** The endings in `print_stats.state` and in the history. */
const OUTCOMES = new Map<string | null | undefined, PastRun['outcome']>([
  ['complete', 'done'],
  ['completed', 'done'],
  ['cancelled', 'cancelled'],
  ['error', 'failed'],
  ['klippy_shutdown', 'failed'],
  ['klippy_disconnect', 'failed'],
]);

/** The statuses of a job during which Moonraker stopped. */
const ORPHANED = ['interrupted', 'server_exit'];

/** The fields of Klipper's objects that change all the time, and tell of no event. */
const FIGURES = new Set([
  'temperature',
  'progress',
  'file_position',
  'filament_used',
  'print_duration',
  'total_duration',
  'printing_time',
]);

/** Below this progress, the time so far says too little about the rest. */
const MIN_PROGRESS_TO_EXTRAPOLATE = 0.05;

/** Klipper's words for a board that has lost power, in operation and at startup. */
const BOARD_LOST = /^Lost communication with MCU|^MCU '.*' spontaneous restart/;
const BOARD_MISSING = /Unable to connect/;
const MAIN_BOARD_MISSING = /^mcu 'mcu': Unable to connect/;
const HEATER_FAULT = /not heating at expected rate|thermal runaway|\bADC\b/i;
const COLD_CELSIUS = 50;

/** A job that outlived Moonraker keeps the status and length from that moment, however it ended. */
export function pastRun(job: Job, { lines, toLocal }: StoredConsole): PastRun | 'interrupted' {
  const outcome = OUTCOMES.get(job.status);
  if (outcome === undefined) return 'interrupted';
  const run = { outcome, filamentUsedMm: job.filament_used };
  if (outcome === 'done' || job.end_time === null) return run;
  // Moonraker notes the start a moment late.
  const fault = storedCause(lines, toLocal(job.end_time), toLocal((job.start_time ?? 0) - 1));
  return fault === null ? run : { ...run, outcome: 'failed', fault };
}

/** Why Klipper shut down during a job, if the console still tells. */
export function shutdownFault(job: Job, stored: StoredConsole): PrinterFault {
  const run = pastRun(job, stored);
  return faultOf(run === 'interrupted' ? null : (run.fault ?? null), 'firmware');
}

/** Whether the changed fields of one of Klipper's objects are mere figures that have moved on. */
function areFigures(before: RawStatus[string], changes: unknown, isPrinting: boolean): boolean {
  if (!isRecord(changes)) return false;
  for (const field in changes) {
    const old = before[field];
    const value = changes[field];
    if (field === 'info') {
      if (!isRecord(old) || !isRecord(value)) return false;
      for (const key in value) if (!hasMovedOn(old[key], value[key])) return false;
    } else if (field === 'position') {
      // The toolhead's position only tells whether an idle printer's motion sensor can be believed.
      if (!isPrinting) return false;
    } else if (!FIGURES.has(field) || !hasMovedOn(old, value)) return false;
  }
  return true;
}

const isHalted = ({ webhooks }: Status) => webhooks?.state === 'shutdown' || webhooks?.state === 'error';
const isActive = ({ print_stats }: Status) =>
  print_stats?.state === 'printing' || print_stats?.state === 'paused';

type HostState = Readonly<Pick<Host, 'supply' | 'hasSwitch' | 'switchedOnAt' | 'storage'>>;

export class Tracker {
  /** The newest job in the history. Moonraker adds it a moment after Klipper begins. */
  job: Job | null = null;
  /** The slicer's estimate for a file. */
  estimate: Readonly<{ file: string; seconds: number | null }> | null = null;
  /** The fields to subscribe to, by object. */
  fields = FIELDS;
  #equipment = new Equipment();
  #raw: RawStatus = {};
  #status: Status = {};
  /** The last progress before a cancellation, which resets it. */
  #progress: number | null = null;
  /** The values that the print's ending may reset. Null unless this connection saw the print run. */
  #running: Pick<PrinterReport, 'filePosition' | 'toolSlots'> | null = null;
  /** The printing time at the start of the current pause, or of the pause in which the print was cancelled. */
  #secondsAtPause: number | null = null;
  readonly console = new Console();
  /** Each is called with every pushed line of the console. */
  readonly listeners = new Set<(line: string) => void>();
  readonly #complaints = new PrintComplaints();
  readonly #sensors = new SteadyReading();
  readonly #activity = new Activity(this.console);
  readonly #host: HostState;
  readonly #now: () => number;
  /**
   * The ending or pause that Klipper is in. `at` is null if it happened unseen, and `cause` is undefined until
   * the console has been searched. With Mainsail's `on_error_gcode`, only that tells an error from a person's cancel.
   */
  #stop: { at: number | null; mayHaveCause: boolean; cause?: string | null } | null = null;
  /** Whether the current pause began without filament. It is still a run-out once a new spool has been loaded. */
  #pausedEmpty = false;
  /** When we last asked to cancel this print. */
  #cancelledAt = Infinity;
  /** The printer's state at the moment when Klipper halted, or null. */
  #halt: Readonly<{ at: number; wasPrinting: boolean; wasAtRest: boolean; wasOff: boolean }> | null = null;

  /** @param now monotonic ms */
  constructor(host: HostState, now: () => number) {
    this.#host = host;
    this.#now = now;
  }

  get isReady(): boolean {
    return this.#status.webhooks?.state === 'ready';
  }

  get printState(): string | null {
    return this.#status.print_stats?.state ?? null;
  }

  /** How long the last print took, with its pauses. */
  get totalSeconds(): number | null {
    return this.#status.print_stats?.total_duration ?? null;
  }

  /** How long it will take to tell a busy printer from an idle one, in ms. */
  get doubtMs(): number {
    return this.#activity.doubtMs(this.#now());
  }

  /** Whether an outcome is being held back until `explain` is called. */
  get isHolding(): boolean {
    return OUTCOMES.has(this.#status.print_stats?.state) && this.#isUnexplained;
  }

  /** Whether `explain` would add to the report. */
  get needsConsole(): boolean {
    const hasComplaint = isActive(this.#status) && this.#complaints.hasUnchecked;
    return this.#isUnexplained || hasComplaint || this.#activity.needsConsole(this.#now());
  }

  /** When the unexplained ending or pause was seen, or null. */
  get stoppedAt(): number | null {
    return this.#isUnexplained ? (this.#stop?.at ?? null) : null;
  }

  get #isUnexplained(): boolean {
    return this.#stop !== null && this.#stop.cause === undefined;
  }

  /** Why the last print failed, if Klipper has told. */
  get printFault(): PrinterFault | null {
    const stats = this.#status.print_stats;
    if (stats?.state === 'error') return commandFault(stats.message);
    return this.#stop?.cause ? commandFault(this.#stop.cause) : null;
  }

  /** Errors from now on come from the cancel macro, and are not the print's. */
  noteCancel(): void {
    this.#cancelledAt = Math.min(this.#cancelledAt, this.#now());
  }

  /** Takes a pushed line of the console. */
  hear(line: string): void {
    const isPrinting = isActive(this.#status) || this.isHolding;
    this.console.hear(line, this.#now());
    this.#complaints.hear(line, isPrinting ? (this.#running?.filePosition?.byte ?? 0) : null);
    for (const listener of this.listeners) listener(line);
  }

  /** Finds in the console why the print stopped, what it complained of, and what Klipper is working on. */
  explain({ lines, toLocal }: StoredConsole): void {
    const stop = this.#stop;
    const stats = this.#status.print_stats;
    const now = this.#now();
    if (this.#activity.isWorking(now)) this.#activity.explain(lines);
    const end = this.job?.filename === stats?.filename ? (this.job?.end_time ?? null) : null;
    const endedAt = stop?.at ?? (end === null ? now : toLocal(end));
    if (isActive(this.#status) || this.isHolding)
      this.#complaints.check(lines, stats?.filename ?? '', this.isHolding ? endedAt + SKEW_MS : Infinity);
    if (stop === null || stop.cause !== undefined) return;
    if (!stop.mayHaveCause) stop.cause = null;
    else if (stop.at !== null) stop.cause = this.console.cause(lines, stop.at, this.#cancelledAt);
    else if (stats?.state === 'paused')
      stop.cause = lastError(lines, now - ((stats.total_duration ?? 0) - (stats.print_duration ?? 0)) * 1000);
    else stop.cause = storedCause(lines, endedAt);
  }

  /** Forgets Klipper's state, because it has gone away. */
  reset(): void {
    this.console.clear();
    this.#activity.update({}, false, this.#now());
    this.#stop = null;
    this.#halt = null;
    this.#raw = {};
    this.#status = {};
    this.#progress = null;
    this.#running = null;
    this.#secondsAtPause = null;
  }

  /** Adds the extruders, the sensors and the changer to `fields`. */
  equip(equipment: Equipment): void {
    this.#equipment = equipment;
    this.fields = equipment.withFields(FIELDS);
  }

  get fittings(): Fittings {
    return this.#equipment.fittings;
  }

  get changer(): ChangerState | null {
    return this.#equipment.changer(this.#raw);
  }

  /**
   * Merges an unchecked status if it is a mere reading, and says whether it was. It counts from the next `update`, which
   * validates it.
   */
  mergeReading(changes: unknown): boolean {
    if (!this.#isReading(changes)) return false;
    for (const name in changes) Object.assign(this.#raw[name] ?? {}, changes[name]);
    return true;
  }

  #isReading(changes: unknown): changes is RawStatus {
    if (!isRecord(changes)) return false;
    const isPrinting = isActive(this.#status);
    for (const name in changes) {
      const before = Object.hasOwn(this.#raw, name) ? this.#raw[name] : undefined;
      if (before === undefined || !areFigures(before, changes[name], isPrinting)) return false;
    }
    return true;
  }

  /** Merges changed fields. */
  update(changes: RawStatus): void {
    for (const name in changes) {
      for (const field of Object.hasOwn(this.fields, name) ? (this.fields[name] ?? []) : []) {
        const value = changes[name]?.[field];
        if (value !== undefined) (this.#raw[name] ??= {})[field] = value;
      }
    }
    const before = this.#status;
    const status = Status.parse(this.#raw);
    const wasWorking = this.#activity.isWorking(this.#now());
    this.#status = status;
    this.#followPrint(before, status);
    this.#sensors.note(this.#equipment.emptyTools(this.#raw), this.#now());
    this.#activity.update(status, isActive(status), this.#now());
    if (!isHalted(status)) this.#halt = null;
    else this.#halt ??= this.#describeHalt(before, wasWorking);
    if (
      (isActive(status) && !isActive(before)) ||
      status.print_stats?.filename !== before.print_stats?.filename
    ) {
      this.#progress = null;
      this.#running = null;
      this.#secondsAtPause = null;
      this.#complaints.list = [];
      if (this.job?.status !== 'in_progress') this.job = null;
    }
    const progress = status.virtual_sdcard?.progress ?? null;
    if (progress !== null && (progress > 0 || isActive(status))) this.#progress = Math.min(progress, 1);
    if (!isActive(status)) return;
    // A cancel macro may unload the file before the state changes.
    const filePosition = positionOf(status) ?? this.#running?.filePosition ?? null;
    this.#running = { filePosition, toolSlots: toolSlotsOf(this.changer) };
    this.#secondsAtPause = status.print_stats?.state === 'paused' ? status.print_stats.print_duration : null;
  }

  report(): PrinterReport {
    const { storage } = this.#host;
    const basic = this.#printReport();
    const report =
      basic.state === 'offline' ? basic : { ...this.#equipment.describe(this.#raw, basic), storage };
    if (this.#isOff(this.#host.supply)) {
      // The temperatures are the last before the power went.
      return {
        ...report,
        state: 'off',
        problem: null,
        busyWith: null,
        faults: [],
        temperatures: [],
        storage,
      };
    }
    // The printer has been switched on again, but Klipper has yet to be restarted.
    if (this.#isSwitchedOn && this.#isOff('off'))
      return { ...OFFLINE_REPORT, problem: { code: 'notReady', detail: report.faults[0]?.text ?? '' } };
    if (report.state !== 'idle') return report;
    const busyWith = this.#activity.busyWith(this.#status, report.temperatures, this.#now());
    return busyWith === null ? report : { ...report, state: 'busy', busyWith };
  }

  #followPrint(before: Status, status: Status): void {
    const from = before.print_stats?.state ?? null;
    const to = status.print_stats?.state;
    const now = this.#now();
    const advance = (status.virtual_sdcard?.progress ?? 0) - (before.virtual_sdcard?.progress ?? 0);
    if (from === 'printing' && to === 'printing') this.console.notePrinting(advance > 0, now);
    const isSameFile = before.print_stats?.filename === status.print_stats?.filename;
    if (from === to && isSameFile) return;
    // A file can fail before Klipper has reported it as printing.
    if (to === 'printing' || !isSameFile) this.#cancelledAt = Infinity;
    if (to === 'printing' && from !== null) this.console.noteStart(from === 'paused', now);
    if (isActive(before) && !isActive(status)) this.console.outdatePrompt();
    this.#pausedEmpty = to === 'paused' && this.#equipment.hasRunOut(this.#raw);
    // No line of the file runs during a pause, and Klipper gives the cause of an `error` itself.
    const mayHaveCause = from !== 'paused' && (to === 'cancelled' || to === 'paused');
    this.#stop =
      to === 'paused' || OUTCOMES.has(to) ? { at: from === null ? null : now, mayHaveCause } : null;
  }

  #describeHalt(before: Status, wasWorking: boolean) {
    const stats = this.#status.print_stats;
    const { temperatures } = this.#equipment.describe(this.#raw, this.#printReport());
    const isCold = temperatures.every(({ actual, target }) => actual < COLD_CELSIUS && !target);
    const wasFailed = stats?.state === 'error' && (isActive(before) || BOARD_LOST.test(stats.message ?? ''));
    return {
      at: this.#now(),
      wasPrinting: isActive(this.#status) || wasFailed,
      wasAtRest: isCold && !wasWorking,
      wasOff: before.webhooks?.state === 'ready' && this.#host.supply === 'off',
    };
  }

  get #isSwitchedOn(): boolean {
    return this.#halt !== null && this.#halt.at < this.#host.switchedOnAt;
  }

  /** Any other halt stays an error, even if Moonraker has switched the printer off because of it. */
  #isOff(supply: Host['supply']): boolean {
    const halt = this.#halt;
    if (isActive(this.#status) || this.isHolding || halt?.wasPrinting) return false;
    // A board that is fed through USB keeps answering.
    if (this.isReady) return supply === 'off';
    const message = firstLine(this.#status.webhooks?.state_message);
    if (halt !== null && BOARD_LOST.test(message))
      return supply !== 'unknown' || (halt.wasAtRest && !this.#isSwitchedOn);
    // The host has started without the printer, which is switched by hand.
    if (MAIN_BOARD_MISSING.test(message) && !this.#host.hasSwitch && !this.#isSwitchedOn) return true;
    return supply !== 'unknown' && (halt === null || halt.wasOff || BOARD_MISSING.test(message));
  }

  #printReport(): PrinterReport {
    const { webhooks, print_stats: stats } = this.#status;
    const halted = isHalted(this.#status);
    if (!halted && !this.isReady) {
      return { ...OFFLINE_REPORT, problem: { code: 'notReady', detail: firstLine(webhooks?.state_message) } };
    }
    const fault = this.printFault;
    const state = this.isHolding
      ? 'printing'
      : stats?.state === 'cancelled' && fault
        ? 'error'
        : stats?.state;
    // After a shutdown, the lost print reads as paused.
    const outcome = halted && isActive(this.#status) ? 'failed' : (OUTCOMES.get(state) ?? null);
    const speed = this.#status.gcode_move?.speed_factor ?? null;
    const report: PrinterReport = {
      ...OFFLINE_REPORT,
      speedPercent: speed && Math.round(speed * 100),
      state: halted ? 'error' : stateOf(state),
      temperatures: temperaturesOf(this.#status),
      complaints: [],
      emptyTools: this.#sensors.emptyTools(this.#now()),
    };
    if (report.state === 'busy') report.busyWith = { kind: 'other', text: state ?? '' };
    if (halted) report.faults = [faultOf(webhooks?.state_message ?? null, 'firmware')];
    else if (state === 'paused' && (this.#pausedEmpty || this.#equipment.hasRunOut(this.#raw)))
      report.faults = [{ kind: 'runout', code: '', text: fault?.text ?? '' }];
    else if (fault !== null) report.faults = [fault];
    if (!stats?.filename || stats.state === 'standby') return report;

    const jobIsOlder = outcome === null && !this.isHolding && OUTCOMES.has(this.job?.status);
    const job = this.job?.filename === stats.filename && !jobIsOlder ? this.job : null;
    return {
      ...this.#withUsage(report, stats, job, outcome !== null),
      complaints: this.#complaints.list,
      file: stats.filename,
      runId: job?.job_id ?? null,
      outcome,
      progress: outcome === 'done' ? 1 : this.#progress,
      remainingSeconds: outcome === null ? this.#remaining(stats.filename, stats.print_duration) : null,
    };
  }

  /** See `print_stats.py` in Klipper. */
  #withUsage(
    report: PrinterReport,
    stats: NonNullable<Status['print_stats']>,
    job: Job | null,
    hasEnded: boolean,
  ): PrinterReport {
    // Klipper counts only when it is asked, which stops with Moonraker, and catches up only while the print runs.
    const wasUnasked = hasEnded && this.#running === null && ORPHANED.includes(job?.status ?? '');
    let seconds = stats.print_duration;
    // Until Klipper has counted filament, it treats all the time as heating.
    if (wasUnasked && !stats.filament_used) seconds = stats.total_duration;
    // A pause that ends in a cancellation is added to the printing time. The history has the time before that.
    if (stats.state === 'cancelled')
      seconds = this.#secondsAtPause ?? (job?.status === 'cancelled' ? job.print_duration : null) ?? seconds;
    const layer = stats.info?.current_layer ?? null;
    return {
      ...report,
      elapsedSeconds: seconds === null ? null : Math.round(seconds),
      // The layer stays at 0 if the file gives only the total.
      layer: hasEnded && layer === 0 ? null : layer,
      layers: stats.info?.total_layer ?? null,
      filamentUsedMm: wasUnasked ? null : stats.filament_used,
      filePosition: positionOf(this.#status) ?? this.#running?.filePosition ?? null,
      flow: this.#status.gcode_move?.extrude_factor ?? null,
      skipped: this.#status.exclude_object?.excluded_objects ?? [],
      toolSlots: this.#running?.toolSlots ?? [],
    };
  }

  /** Estimates the seconds left, since Klipper does not. The estimate moves from the slicer's to the measured pace. */
  #remaining(file: string, elapsed: number | null): number | null {
    const progress = this.#progress;
    if (progress === null || elapsed === null) return null;
    const sliced = this.estimate?.file === file ? this.estimate.seconds : null;
    if (sliced === null && progress < MIN_PROGRESS_TO_EXTRAPOLATE) return null;
    const total = sliced === null ? elapsed / progress : elapsed + sliced * (1 - progress);
    return Number.isFinite(total) ? Math.round(total * (1 - progress)) : null;
  }
}

function positionOf({ virtual_sdcard: card }: Status): PrinterReport['filePosition'] {
  const byte = card?.file_position ?? null;
  const sizeBytes = card?.file_size ?? null;
  // Klipper counts a line ending after the last line, even if there is none.
  return byte === null || sizeBytes === null ? null : { byte: Math.min(byte, sizeBytes), sizeBytes };
}

function stateOf(state: string | null | undefined): PrinterReport['state'] {
  if (state === 'printing' || state === 'paused') return state;
  return state === 'standby' || OUTCOMES.has(state) ? 'idle' : 'busy';
}

/** Klipper follows the cause with paragraphs of advice. */
const firstLine = (message: string | null | undefined) => message?.trim().split('\n')[0] ?? '';

function faultOf(message: string | null, otherwise: PrinterFault['kind']): PrinterFault {
  const text = firstLine(message);
  return {
    kind: /heater|temp\b|temperature|thermal|\bADC\b/i.test(text) ? 'temperature' : otherwise,
    code: '',
    text,
  };
}

/**
 * An error that Klipper survived, and keeps until the next print. Most that mention a temperature are the file's
 * mistakes, such as "Extrude below minimum temp".
 */
function commandFault(message: string | null): PrinterFault {
  const text = firstLine(message);
  return HEATER_FAULT.test(text)
    ? { kind: 'temperature', code: '', text, past: true }
    : { kind: 'other', code: '', text };
}

function temperaturesOf(status: Status): Temperature[] {
  const sensors = [
    ['bed', status.heater_bed],
    ['chamber', status['heater_generic chamber']],
    ['chamber', status['temperature_sensor chamber']],
  ] as const;
  return sensors.flatMap(([heater, sensor]) =>
    typeof sensor?.temperature === 'number'
      ? [{ heater, actual: toTenths(sensor.temperature), target: sensor.target }]
      : [],
  );
}
