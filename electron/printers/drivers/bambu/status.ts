/** Builds reports from a printer's messages. */
import type {
  PrinterInfo,
  PrinterReport,
  ReportedState,
  Temperature,
} from '../../../../shared/contract/printer-status.ts';
import { faultsOf, isCancelCode, isFailureCode, needsDeveloperMode } from './faults.ts';
import { mergeStatus, type Message, type Print } from './messages.ts';
import { traysOf } from './trays.ts';

const STATES = new Map<string | undefined, ReportedState>([
  ['IDLE', 'idle'],
  ['FINISH', 'idle'],
  ['FAILED', 'idle'],
  ['RUNNING', 'printing'],
  ['PAUSE', 'paused'],
]);

/** Older firmware has no `product_name`. These are project names and the first characters of serial numbers. */
const MODELS = new Map(
  Object.entries({
    C11: 'P1P',
    C12: 'P1S',
    N1: 'A1 mini',
    N2S: 'A1',
    '00M': 'X1 Carbon',
    '00W': 'X1',
    '03W': 'X1E',
  }),
);

const stateOf = ({ gcode_state }: Print) => STATES.get(gcode_state) ?? 'busy';
const isActive = ({ gcode_state = '' }: Print) =>
  ['PREPARE', 'SLICING', 'RUNNING', 'PAUSE'].includes(gcode_state);
const amount = (value: number | undefined, factor = 1) =>
  value !== undefined && value >= 0 && value < 1e9 ? value * factor : null;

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

type Run = { file: string | null; progress: number | null; cancelled: boolean; failed: boolean };
const newRun = (file: string | null): Run => ({ file, progress: null, cancelled: false, failed: false });

/** Merges deltas, and remembers what the printer says about a run only briefly. */
export class StatusTracker {
  status: Print = {};
  private run = newRun(null);

  update(message: Print): void {
    const before = this.status;
    const status = (this.status = mergeStatus(before, message));
    const file = status.subtask_name || status.gcode_file || null;
    // During a slow start, the new name can appear while the state is still the previous print's ending.
    const lingers = !isActive(status) && status.gcode_state === before.gcode_state;
    const begins = isActive(status) && !isActive(before);
    if (begins || (!lingers && file !== null && file !== this.run.file)) this.run = newRun(file);

    const { run } = this;
    if (status.print_error !== before.print_error) run.cancelled ||= isCancelCode(status.print_error);
    if (status.gcode_state === 'FAILED') {
      // The H2C puts the code in `fail_reason`.
      const code = status.print_error || status.fail_reason;
      run.cancelled ||= isCancelCode(code);
      run.failed ||= isFailureCode(code);
    }
    // The percentage is the previous print's while preparing, and can drop to 0 when a print is stopped.
    const percent = amount(status.mc_percent);
    const isCurrent = isActive(status)
      ? stateOf(status) !== 'busy'
      : !lingers && before.gcode_state !== 'PREPARE' && percent !== 0;
    if (isCurrent && percent !== null) run.progress = Math.min(1, percent / 100);
    else if (begins) run.progress = 0;
  }

  private outcome(): PrinterReport['outcome'] {
    const { cancelled, failed } = this.run;
    switch (this.status.gcode_state) {
      case 'FINISH':
        return 'done';
      case 'FAILED':
        return failed && !cancelled ? 'failed' : 'cancelled';
      case 'IDLE':
        return cancelled ? 'cancelled' : null;
      default:
        return null;
    }
  }

  report(): PrinterReport {
    const { status, run } = this;
    const outcome = this.outcome();
    const active = isActive(status);
    const hasRun = active || outcome !== null;
    return {
      state: stateOf(status),
      problem: needsDeveloperMode(status) ? { code: 'developerMode', detail: '' } : null,
      busyWith: null,
      faults: faultsOf(status),
      file: hasRun ? run.file : null,
      // `subtask_id` is empty or 0 for most local prints.
      runId: null,
      outcome,
      progress: outcome === 'done' ? 1 : hasRun ? run.progress : null,
      elapsedSeconds: null,
      remainingSeconds: active ? amount(status.mc_remaining_time, 60) : null,
      layer: active ? amount(status.layer_num) : null,
      layers: active ? amount(status.total_layer_num) || null : null,
      filamentUsedMm: null,
      temperatures: temperaturesOf(status),
      nozzles: [],
      storage: null,
      trays: traysOf(status),
      toolMapping: 'mapped',
    };
  }
}

export function infoOf(
  pin: Readonly<{ identity: string; fingerprint: string }>,
  version: Message['info'],
  status: Print,
): PrinterInfo {
  const firmware = version?.module?.find(({ name }) => name === 'ota');
  const product = firmware?.product_name?.replace(/^Bambu Lab /, '').replace('-Carbon', ' Carbon');
  return {
    ...pin,
    name: null,
    maker: 'Bambu Lab',
    model:
      product || (MODELS.get(firmware?.project_name ?? '') ?? MODELS.get(pin.identity.slice(0, 3)) ?? null),
    version: firmware?.sw_ver ?? null,
    nozzleUm: Math.round(amount(status.nozzle_diameter, 1000) ?? 0) || null,
    slots: traysOf(status).length || null,
  };
}
