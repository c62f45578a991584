/** Turns Klipper's objects, its console and Moonraker's history into reports. It does no I/O. */
import { OFFLINE_REPORT, type PrinterFault, type PrinterReport } from '#shared/contract/printer-status.ts';
import { Activity } from './activity.ts';
import type { ChangerState } from './changers/changer.ts';
import { Equipment } from './changers/equipment.ts';
import { toolSlotsOf } from './changers/tool-map.ts';
import { Console, FILE_OPENED, lastError, SKEW_MS, storedCause } from './console.ts';
import type { Fittings } from './fittings.ts';
import type { Host, StoredConsole } from './host.ts';
import { FIELDS, type Job, type RawStatus, Status } from './messages.ts';
import { PrintComplaints } from './print-complaints.ts';
import { SteadyReading } from './sensors.ts';
import { commandFault, faultOf, firstLine } from './faults.ts';
import { OUTCOMES } from './outcomes.ts';
import { isActive, isHalted, positionOf, stateOf, temperaturesOf } from './status.ts';

/** The statuses of a job during which Moonraker stopped. */
const ORPHANED = ['interrupted', 'server_exit'];

/** The figures with which Klipper begins a print. */
const AT_START: RawStatus = {
  print_stats: { filament_used: 0, print_duration: 0, total_duration: 0, info: null },
  virtual_sdcard: { progress: 0, file_position: 0 },
};

/** A print is followed closely from this long before its end, until its position has stood still for a while. */
const NEAR_END_SECONDS = 20;
const STANDSTILL_MS = 5000;

/** Below this progress, the time so far says too little about the rest. */
const MIN_PROGRESS_TO_EXTRAPOLATE = 0.05;

/** Klipper's words for a board that has lost power, in operation and at startup. */
const BOARD_LOST = /^Lost communication with MCU|^MCU '.*' spontaneous restart/;
const BOARD_MISSING = /Unable to connect/;
const MAIN_BOARD_MISSING = /^mcu 'mcu': Unable to connect/;

const COLD_CELSIUS = 50;

type HostState = Readonly<Pick<Host, 'supply' | 'hasSwitch' | 'switchedOnAt' | 'storage'>>;

export class Tracker {
  /** The newest job in the history. Moonraker adds it a moment after Klipper begins. */
  job: Job | null = null;
  /** The slicer's estimate for a file, and where its G-code ends. A slicer's settings may follow. */
  estimate: Readonly<{ file: string; seconds: number | null; endByte: number | null }> | null = null;
  /** The fields to read, by object. */
  fields = FIELDS;
  #equipment = new Equipment();
  #raw: RawStatus = {};
  #status: Status = {};
  /** Whether the print has begun, paused, resumed, ended or halted since the figures were read. */
  #hasOldFigures = false;
  /** Whether a file has been opened during this pause. Klipper then goes on with a new print. */
  #isReplaced = false;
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

  get hasOldFigures(): boolean {
    return this.#hasOldFigures;
  }

  /** Whether Klipper has halted a print, and neither it nor the history has yet told how much filament that used. */
  get awaitsCount(): boolean {
    return this.#hasOldFigures && this.#halt?.wasPrinting === true && !this.job?.end_time;
  }

  /** Whether the next figures settle if Klipper is in use, or if the print has outlived an error or its last layer. */
  get needsFigures(): boolean {
    if (this.printState !== 'printing') return this.doubtMs > 0;
    return this.console.hasFreshError(this.#now()) || this.#isNearEnd;
  }

  /**
   * An error in the end code may cancel a print, and reset its position, 1 s after the last layer. Only a position from
   * that second shows that the parts are whole.
   */
  get #isNearEnd(): boolean {
    const position = positionOf(this.#status);
    const stats = this.#status.print_stats;
    if (!position?.byte || !stats?.print_duration) return false;
    const endByte =
      (this.estimate?.file === stats.filename ? this.estimate.endByte : null) ?? position.sizeBytes;
    const secondsLeft = (stats.print_duration * (endByte - position.byte)) / position.byte;
    return secondsLeft < NEAR_END_SECONDS && this.#now() - this.console.advancedAt < STANDSTILL_MS;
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
    this.#isReplaced ||= this.printState === 'paused' && FILE_OPENED.test(line);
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
    this.#hasOldFigures = false;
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

  /** Takes the answer to a query, in which the figures and the rest are from the same moment. */
  update(status: RawStatus): void {
    const { print_stats: stats, virtual_sdcard: card } = this.#status;
    this.#merge(status);
    this.#follow();
    this.#hasOldFigures = false;
    if (stats?.state !== 'printing' || this.printState !== 'printing') return;
    const hasAdvanced = (this.#status.virtual_sdcard?.progress ?? 0) > (card?.progress ?? 0);
    this.console.notePrinting(hasAdvanced, this.#now());
  }

  /** Takes pushed changes. They come without figures, so those that they are known to reset are reset here. */
  push(changes: RawStatus): void {
    const before = this.#status;
    const { state = this.printState, filename = before.print_stats?.filename } = changes.print_stats ?? {};
    const isOtherFile = (filename || null) !== before.print_stats?.filename;
    const isRunning = state === 'printing' || state === 'paused';
    if (isOtherFile || (isRunning && (!isActive(before) || this.#isReplaced))) this.#merge(AT_START);
    if (changes.idle_timeout?.state !== undefined) this.#merge({ idle_timeout: { printing_time: 0 } });
    this.#merge(changes);
    this.#follow();
    this.#hasOldFigures ||=
      isOtherFile || state !== before.print_stats?.state || isHalted(before) !== isHalted(this.#status);
  }

  #merge(changes: RawStatus): void {
    for (const name in changes) {
      for (const field of Object.hasOwn(this.fields, name) ? (this.fields[name] ?? []) : []) {
        const value = changes[name]?.[field];
        if (value !== undefined) (this.#raw[name] ??= {})[field] = value;
      }
    }
  }

  #follow(): void {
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
    const isSameFile = before.print_stats?.filename === status.print_stats?.filename;
    if (from === to && isSameFile) return;
    this.#isReplaced = false;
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
    // The next print may begin, and reset Klipper's figures, before they have been read again.
    const counts = hasEnded && this.#hasOldFigures && job?.end_time ? job : stats;
    let seconds = counts.print_duration;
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
      filamentUsedMm: wasUnasked ? null : counts.filament_used,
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
