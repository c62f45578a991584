/** Builds reports from a printer's messages. */
import {
  type BusyWith,
  OFFLINE_REPORT,
  type PrinterInfo,
  type PrinterReport,
  type Temperature,
  type Tray,
} from '#shared/contract/printer-status.ts';
import { CODE_DELAY_MS } from './ending.ts';
import { codesOf, faultsOf, needsDeveloperMode } from './faults.ts';
import { nozzlesOf, storageOf, taskOf } from './machine.ts';
import { amount, isActive, isAtRest, isRunning, mergeStatus, type Message, type Print } from './messages.ts';
import { firmwareOf, modelOf } from './models.ts';
import { baseName, mayHaveStarted, nameOf, Run } from './run.ts';
import { isHolderEmpty, keepUnplugged, traysOf } from './trays.ts';

/** How long the reason for a failure is shown if the printer no longer does. */
const REASON_MS = 60_000;
/** How long a printer must go on answering until its report that every tray is empty is believed. */
const SHUTDOWN_MS = 60_000;
/** Replaces `SHUTDOWN_MS` if only one tray was loaded, which is more likely to have really been emptied. */
const LAST_SPOOL_MS = 5000;
/** How long an accepted start may take to show. An H2D has taken 210 s. */
const START_MS = 300_000;
/** How many runs' files can still be found by what the printer said at the time. */
const KEPT_RUNS = 20;

/** The other series have an RTSP camera and a chamber sensor. */
export const isA1OrP1 = ({ ipcam }: Print) => ipcam?.rtsp_url === undefined;

function temperaturesOf(status: Print): Temperature[] {
  const plain = (heater: Temperature['heater'], actual?: number, target?: number): Temperature[] =>
    actual === undefined ? [] : [{ heater, actual, target: target ?? null }];
  const packed = (heater: Temperature['heater'], value?: number) =>
    value === undefined ? [] : plain(heater, value & 0xffff, value >>> 16);
  const extruders = status.device?.extruder?.info?.slice(0, 2) ?? [];
  const chamber = packed('chamber', status.device?.ctc?.info?.temp);
  return [
    ...(extruders.length > 1
      ? extruders.flatMap(({ temp }) => packed('nozzle', temp))
      : plain('nozzle', status.nozzle_temper, status.nozzle_target_temper)),
    ...plain('bed', status.bed_temper, status.bed_target_temper),
    // Without a sensor, `chamber_temper` is a constant 5.
    ...(chamber.length > 0 || isA1OrP1(status) ? chamber : plain('chamber', status.chamber_temper)),
  ];
}

/**
 * The printer runs its own calibration like a print. One that leaves test lines on the plate counts as a print, under
 * the name of the printer's own file. Returns null for any other print, and undefined if the message does not tell.
 */
function calibrationOf(before: Print, status: Print): Readonly<{ lines: string | null }> | null | undefined {
  const changed = (['print_type', 'subtask_name', 'gcode_file'] as const)
    .flatMap((key) => (status[key] === before[key] ? [] : (status[key] ?? [])))
    .filter((value) => value !== '' && value !== 'idle');
  // Only changes count, because each field can be left over from the run before.
  if (changed.length === 0) return undefined;
  if (!changed.some((value) => /^system$|^\/usr\/|^auto_cali_for_user/.test(value))) return null;
  const lines = changed.findLast((value) => /filament_cali|pa_line/.test(value));
  return { lines: lines === undefined ? null : baseName(lines) };
}

/** A printer says this as it shuts down (Bambuddy, issue 765), but also once its last spool has been taken out. */
const mayBeShuttingDown = ({ ams }: Print) =>
  ams?.power_on_flag === false && /^0+$/.test(ams.tray_exist_bits ?? '');

/** Merges deltas, and remembers what the printer says about a run only briefly. Times are monotonic ms. */
export class StatusTracker {
  status: Print = {};
  private run = new Run(null, {});
  private earlier: readonly Run[] = [];
  private calibration: ReturnType<typeof calibrationOf> = null;
  /** A start that the printer has accepted, and has yet to show. */
  private accepted: Readonly<{ command: Print; at: number }> | null = null;
  /** Whether `stg_cur` is left over from a print. */
  private isStageOld = false;
  private held: Readonly<{ trays: Tray[]; until: number }> | null = null;

  update(message: Print, now: number, epochMs = Date.now()): void {
    const before = this.status;
    const status = (this.status = keepUnplugged(before, mergeStatus(before, message)));
    this.followRun(before, status, now, epochMs);

    // A P1 does not reset the stage when a print is stopped.
    if (!isAtRest(status)) this.isStageOld = true;
    else if (before.gcode_state === undefined)
      this.isStageOld = status.gcode_state === 'FAILED' && status.print_type === 'idle';
    else if (status.stg_cur !== before.stg_cur) this.isStageOld = false;

    if (!mayBeShuttingDown(status)) this.held = null;
    else if (!mayBeShuttingDown(before)) {
      const trays = traysOf(before);
      const count = trays.filter(({ loaded }) => loaded).length;
      if (count > 0) this.held = { trays, until: now + (count > 1 ? SHUTDOWN_MS : LAST_SPOOL_MS) };
    }
  }

  /** Takes note of a `project_file` that the printer has accepted. Its answer can come before or after the new state. */
  noteStart(command: Print, now: number, epochMs = Date.now()): void {
    const { run, status } = this;
    if (!isActive(status)) this.accepted = { command, at: now };
    else if (run.command === null && !run.isUnderWay && mayHaveStarted(command, run.file)) {
      run.command = command;
      run.observe(status, run.file, now, epochMs);
    }
  }

  /** The latest run with this name, and whether it is going on. */
  runNamed(name: string): Readonly<{ run: Run | undefined; isCurrent: boolean }> {
    const run = [this.run, ...this.earlier].find(({ file }) => file === name);
    return { run, isCurrent: run === this.run && isActive(this.status) };
  }

  private followRun(before: Print, status: Print, now: number, epochMs: number): void {
    const calibration = calibrationOf(before, status);
    if (calibration !== undefined) this.calibration = calibration;
    const file = this.calibration?.lines ?? nameOf(status);
    const isCalibration = this.calibration?.lines === null;
    // During a slow start, the new name can appear while the state is still the previous print's ending.
    const lingers = !isActive(status) && status.gcode_state === before.gcode_state;
    const begins = isActive(status) && !isActive(before) && !this.run.isGoingOn;
    const failsAtOnce = status.gcode_state === 'FAILED' && isAtRest(before);
    const isFirst = before.gcode_state === undefined;
    const isRenamed = file !== null && file !== (this.run.file ?? file);
    const isResult = status.gcode_state === 'FINISH' && isAtRest(before) && this.run.file === null;
    if (isFirst || begins || (!lingers && (failsAtOnce || isRenamed || isResult))) {
      this.earlier = [this.run, ...this.earlier].slice(0, KEPT_RUNS);
      this.run = isFirst ? new Run(null, status) : new Run(this.run, before);
      this.run.isCalibration = isCalibration;
      if (this.accepted !== null && (isActive(status) || failsAtOnce)) {
        if (now - this.accepted.at < START_MS) this.run.command = this.accepted.command;
        this.accepted = null;
      }
    }

    const { run } = this;
    if (isActive(status)) run.isCalibration = isCalibration;
    run.ending.observe(before, status, !isAtRest(status), now);
    run.observe(status, file, now, epochMs);
  }

  /** When the report may next change without a message. Infinity if never. */
  nextChange(now: number): number {
    const stoppedAt = this.run.ending.stoppedAt ?? Infinity;
    const times = [stoppedAt + CODE_DELAY_MS, stoppedAt + REASON_MS, this.held?.until ?? Infinity];
    return Math.min(...times.filter((time) => time > now));
  }

  private outcome(now: number) {
    const { status, run } = this;
    if (!isAtRest(status) || run.isCalibration) return null;
    return status.gcode_state === 'FINISH'
      ? 'done'
      : run.ending.outcome(status.gcode_state === 'FAILED', now);
  }

  private busyWith(): BusyWith | null {
    const { status, run } = this;
    if (isActive(status)) return run.isCalibration ? { kind: 'calibrating', text: '' } : null;
    if (!isAtRest(status)) return { kind: 'other', text: status.gcode_state ?? '' };
    return taskOf(this.isStageOld ? { ...status, stg_cur: undefined } : status);
  }

  report(now: number): PrinterReport {
    const { status, run, held } = this;
    const ending = this.outcome(now);
    const outcome = ending === 'undecided' ? null : ending;
    const busyWith = this.busyWith();
    const active = isActive(status) && !run.isCalibration;
    const hasRun = active || ending !== null;
    const isIdle = isAtRest(status) && ending !== 'undecided' && busyWith === null;
    const isRecent = outcome === 'failed' && now < (run.ending.stoppedAt ?? 0) + REASON_MS;
    const standing = codesOf(status);
    const running = status.gcode_state === 'PAUSE' ? 'paused' : 'printing';
    return {
      ...OFFLINE_REPORT,
      state: isIdle ? 'idle' : active && isRunning(status) ? running : 'busy',
      problem: needsDeveloperMode(status) ? { code: 'developerMode', detail: '' } : null,
      busyWith,
      faults: faultsOf(isRecent ? run.ending.reasons() : [], standing).map((fault) =>
        standing.some(({ code }) => code === fault.code) ? fault : { ...fault, past: true },
      ),
      ...(hasRun && { ...run.facts, file: run.file }),
      outcome,
      ...(outcome === 'done' && { progress: 1 }),
      remainingSeconds: active ? amount(status.mc_remaining_time, 60) : null,
      temperatures: temperaturesOf(status),
      nozzles: nozzlesOf(status),
      storage: storageOf(status),
      trays: held !== null && now < held.until ? held.trays : traysOf(status),
      toolMapping: 'mapped',
      emptyTools: isHolderEmpty(status) ? [0] : [],
    };
  }
}

export function infoOf(
  pin: Readonly<{ identity: string; fingerprint: string }>,
  version: Message['info'],
  status: Print,
): PrinterInfo {
  return {
    ...pin,
    name: null,
    maker: 'Bambu Lab',
    model: modelOf(pin.identity, version),
    version: firmwareOf(version)?.sw_ver ?? null,
    nozzleUm: nozzlesOf(status)[0]?.diameterUm ?? null,
    slots: traysOf(status).length || null,
  };
}
