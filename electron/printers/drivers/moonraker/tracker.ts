/** Turns Klipper's objects and Moonraker's history into reports. It does no I/O. */
import {
  OFFLINE_REPORT,
  type PrinterFault,
  type PrinterReport,
  type Temperature,
} from '../../../../shared/contract/printer-status.ts';
import type { PastRun } from '../driver.ts';
import type { ChangerState } from './changers/changer.ts';
import { Equipment } from './changers/equipment.ts';
import { FIELDS, type Job, type RawStatus, SENSOR_FIELDS, SENSOR_TYPES, Status } from './messages.ts';

/** The endings in `print_stats.state` and in the history. */
const OUTCOMES = new Map<string | null | undefined, PastRun['outcome']>([
  ['complete', 'done'],
  ['completed', 'done'],
  ['cancelled', 'cancelled'],
  ['error', 'failed'],
  ['klippy_shutdown', 'failed'],
  ['klippy_disconnect', 'failed'],
]);

/** Below this progress, the time so far says too little about the rest. */
const MIN_PROGRESS_TO_EXTRAPOLATE = 0.05;

/** A job that outlived Moonraker keeps the status and length from that moment, however it ended. */
export function pastRun(job: Job): PastRun | 'interrupted' {
  const outcome = OUTCOMES.get(job.status);
  return outcome === undefined ? 'interrupted' : { outcome, filamentUsedMm: job.filament_used };
}

const isActive = ({ print_stats }: Status) =>
  print_stats?.state === 'printing' || print_stats?.state === 'paused';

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

  /** Forgets Klipper's state, because it has gone away. */
  reset(): void {
    this.#raw = {};
    this.#status = {};
    this.#progress = null;
  }

  /** Adds the filament sensors among Klipper's objects to `fields`. */
  findSensors(objects: readonly string[]): void {
    const sensors = objects.filter((name) => SENSOR_TYPES.some((type) => name.startsWith(type)));
    this.fields = { ...FIELDS, ...Object.fromEntries(sensors.map((name) => [name, SENSOR_FIELDS])) };
  }

  /** Adds the extruders and the changer to `fields`. */
  equip(equipment: Equipment): void {
    this.#equipment = equipment;
    this.fields = equipment.withFields(this.fields);
  }

  get changer(): ChangerState | null {
    return this.#equipment.changer(this.#raw);
  }

  /** Merges changed fields. */
  update(changes: RawStatus): void {
    for (const [name, fields] of Object.entries(this.fields)) {
      for (const field of fields) {
        const value = changes[name]?.[field];
        if (value !== undefined) (this.#raw[name] ??= {})[field] = value;
      }
    }
    const before = this.#status;
    const status = (this.#status = Status.parse(this.#raw));
    if (
      (isActive(status) && !isActive(before)) ||
      status.print_stats?.filename !== before.print_stats?.filename
    ) {
      this.#progress = null;
      if (this.job?.status !== 'in_progress') this.job = null;
    }
    const progress = status.virtual_sdcard?.progress ?? null;
    if (progress !== null && (progress > 0 || isActive(status))) this.#progress = Math.min(progress, 1);
  }

  report(): PrinterReport {
    const report = this.#printReport();
    return report.state === 'offline' ? report : this.#equipment.describe(this.#raw, report);
  }

  #printReport(): PrinterReport {
    const { webhooks, print_stats: stats } = this.#status;
    const halted = webhooks?.state === 'shutdown' || webhooks?.state === 'error';
    if (!halted && webhooks?.state !== 'ready') {
      return { ...OFFLINE_REPORT, problem: { code: 'notReady', detail: firstLine(webhooks?.state_message) } };
    }
    // After a shutdown, the lost print reads as paused.
    const outcome = halted && isActive(this.#status) ? 'failed' : (OUTCOMES.get(stats?.state) ?? null);
    const report: PrinterReport = {
      ...OFFLINE_REPORT,
      state: halted ? 'error' : stateOf(stats?.state),
      temperatures: temperaturesOf(this.#status),
    };
    if (halted) report.faults = [faultOf(webhooks.state_message, 'firmware')];
    else if (stats?.state === 'error') report.faults = [faultOf(stats.message, 'other')];
    else if (stats?.state === 'paused' && this.#hasRunOut())
      report.faults = [{ kind: 'runout', code: '', text: '' }];
    if (!stats?.filename || stats.state === 'standby') return report;

    const jobIsOlder = outcome === null && OUTCOMES.has(this.job?.status);
    return {
      ...report,
      file: stats.filename,
      runId: this.job?.filename === stats.filename && !jobIsOlder ? this.job.job_id : null,
      outcome,
      progress: outcome === 'done' ? 1 : this.#progress,
      elapsedSeconds: stats.print_duration === null ? null : Math.round(stats.print_duration),
      remainingSeconds: outcome === null ? this.#remaining(stats.filename, stats.print_duration) : null,
      layer: stats.info?.current_layer ?? null,
      layers: stats.info?.total_layer ?? null,
      filamentUsedMm: stats.filament_used,
    };
  }

  /** Klipper gives no reason for a pause. One empty sensor among several may belong to an unused tool. */
  #hasRunOut(): boolean {
    return SENSOR_TYPES.some((type) => {
      const sensors = Object.entries(this.#raw).filter(
        ([name, { enabled }]) => name.startsWith(type) && enabled === true,
      );
      return sensors.length > 0 && sensors.every(([, sensor]) => sensor.filament_detected === false);
    });
  }

  /** Klipper has no estimate of its own. This one moves from the slicer's to the measured pace. */
  #remaining(file: string, elapsed: number | null): number | null {
    const progress = this.#progress;
    if (progress === null || elapsed === null) return null;
    const sliced = this.estimate?.file === file ? this.estimate.seconds : null;
    if (sliced === null && progress < MIN_PROGRESS_TO_EXTRAPOLATE) return null;
    const total = sliced === null ? elapsed / progress : elapsed + sliced * (1 - progress);
    return Number.isFinite(total) ? Math.round(total * (1 - progress)) : null;
  }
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

function temperaturesOf(status: Status): Temperature[] {
  const sensors = [
    ['bed', status.heater_bed],
    ['chamber', status['heater_generic chamber']],
    ['chamber', status['temperature_sensor chamber']],
  ] as const;
  return sensors.flatMap(([heater, sensor]) =>
    // Rounding keeps sensor noise from producing four reports a second.
    typeof sensor?.temperature === 'number'
      ? [{ heater, actual: Number(sensor.temperature.toFixed(1)), target: sensor.target }]
      : [],
  );
}
