/** Turns the answer to `/detail` into a report. */
import {
  type BusyWith,
  OFFLINE_REPORT,
  type PrinterFault,
  type PrinterReport,
  type Temperature,
} from '#shared/contract/printer-status.ts';
import { hasStation, modelOf, PRO, traysOf } from './machine.ts';
import type { Detail } from './messages.ts';

const GIB = 1024 ** 3;
/** Uploads cannot be deleted, so a person is told while the firmware still has room for its own files. */
const MIN_FREE_BYTES = 50 * 1024 ** 2;

/** The codes are from `FFUtils.cpp` in Orca-Flashforge. No print survives one of these. */
const FATAL_ERRORS: readonly (readonly [codes: RegExp, kind: PrinterFault['kind'], text: string])[] = [
  [/^E0001$/, 'other', 'A move was out of range.'],
  [/^E000[25]$/, 'firmware', 'The print head does not answer.'],
  [/^E000[34]$/, 'firmware', 'A motor driver has failed.'],
  [/^E00(0[678]|15)$/, 'temperature', 'The nozzle temperature is abnormal.'],
  [/^E00(09|16)$/, 'temperature', 'The bed temperature is abnormal.'],
  [/^E0010$/, 'temperature', 'The chamber temperature is abnormal.'],
  [/^E001[17]$/, 'firmware', 'The firmware has stopped.'],
  [/^E001[234]$/, 'other', 'Homing has failed.'],
];
const NO_FILAMENT = 'E0018';

const TASKS = new Map<string, BusyWith['kind']>([
  ['heating', 'heating'],
  ['calibrate_doing', 'calibrating'],
]);

type Phase = Pick<PrinterReport, 'state'> &
  Partial<Pick<PrinterReport, 'file' | 'outcome' | 'busyWith' | 'faults'>>;

function fatalFault({ errorCode: code }: Detail): PrinterFault | null {
  const [, kind, text = ''] = FATAL_ERRORS.find(([codes]) => codes.test(code ?? '')) ?? [];
  return kind && code ? { kind, code, text } : null;
}

const faultOf = (detail: Detail): PrinterFault =>
  fatalFault(detail) ?? {
    kind: detail.errorCode === NO_FILAMENT ? 'runout' : 'other',
    code: detail.errorCode ?? '',
    text: '',
  };

const busy = (kind: BusyWith['kind'], text = '') => ({ state: 'busy', busyWith: { kind, text } }) as const;

function errorPhase(detail: Detail): Phase {
  const { printFileName: file, printProgress, errorCode } = detail;
  const faults = [faultOf(detail)];
  if (errorCode === NO_FILAMENT)
    return file ? { state: 'paused', file, faults } : { ...busy('question'), faults };
  // After any other error, such as a jam in the station, a person may let the print go on.
  const hasFailed = file !== null && fatalFault(detail) !== null && (printProgress ?? 0) < 1;
  return { state: 'error', file, outcome: hasFailed ? 'failed' : null, faults };
}

/** A result stays on the screen until it is dismissed. That does not make the printer busy, since a start dismisses it. */
function phaseOf(detail: Detail): Phase {
  const { printFileName: file, errorCode } = detail;
  const status = detail.status?.toLowerCase() ?? '';
  const fatal = fatalFault(detail);
  const faults = fatal ? [{ ...fatal, past: true } as const] : [];
  const stopped = { file, outcome: fatal ? 'failed' : 'cancelled', faults } as const;
  switch (status) {
    case 'ready':
      return { state: 'idle', faults };
    case 'completed':
      return { state: 'idle', file, outcome: 'done', faults };
    case 'cancel':
    case 'cancelled':
      return { state: 'idle', ...stopped };
    // A cancel cannot be taken back, and a person may dismiss its result before the next read.
    case 'canceling':
      return { state: 'busy', ...stopped };
    case 'printing':
    case 'pausing':
      return { state: 'printing', file, faults };
    case 'pause':
    case 'paused':
      return { state: 'paused', file, faults: errorCode === null ? [] : [faultOf(detail)] };
    case 'error':
      return errorPhase(detail);
    default:
      return {
        ...busy(TASKS.get(status) ?? 'other', status === 'busy' || TASKS.has(status) ? '' : status),
        file,
      };
  }
}

const isFeeding = ({ matlStationInfo, indepMatlInfo }: Detail) =>
  [matlStationInfo, indepMatlInfo].some(
    (feeder) => (feeder?.stateAction === 1 || feeder?.stateAction === 2) && feeder.stateStep !== 6,
  );

/** Until a print is under way, these may still be the last one's. Once it is over, a zero may be a reset. */
function figuresOf(detail: Detail, { state, file, outcome }: Phase): Partial<PrinterReport> {
  const isRunning = state === 'printing' || state === 'paused';
  if (!isRunning && !outcome && !(state === 'error' && file)) return {};
  const figure = (value: number | null) => (isRunning || value !== 0 ? value : null);
  return {
    progress: figure(
      detail.printProgress === null || detail.printProgress > 1.01 ? null : Math.min(detail.printProgress, 1),
    ),
    progressBasis: 'bytes',
    elapsedSeconds: figure(detail.printDuration),
    remainingSeconds: isRunning ? detail.estimatedTime : null,
    layer: figure(detail.printLayer),
    layers: detail.targetPrintLayer || null,
  };
}

const temperature = (heater: Temperature['heater'], actual: number | null, target: number | null) =>
  actual === null ? [] : [{ heater, actual, target }];

export function toReport(detail: Detail): PrinterReport {
  const phase = phaseOf(detail);
  const { remainingDiskSpace: gib, lightStatus } = detail;
  const freeBytes = gib === null ? null : Math.round(gib * GIB);
  const isFull = phase.state === 'idle' && freeBytes !== null && freeBytes < MIN_FREE_BYTES;
  return {
    ...OFFLINE_REPORT,
    ...phase,
    ...(phase.state === 'idle' && isFeeding(detail) && busy('filament')),
    ...figuresOf(detail, phase),
    problem: isFull ? { code: 'storageFull', detail: '' } : null,
    temperatures: [
      ...temperature('nozzle', detail.rightTemp, detail.rightTargetTemp),
      ...temperature('bed', detail.platTemp, detail.platTargetTemp),
    ],
    nozzles: [{ diameterUm: detail.nozzleModel, type: null, side: null }],
    storage: { state: 'ready', freeBytes },
    trays: traysOf(detail),
    toolMapping: hasStation(detail) ? 'mapped' : 'fixed',
    speedPercent: detail.printSpeedAdjust || null,
    light: modelOf(detail) === PRO && lightStatus !== null ? lightStatus === 'open' : null,
  };
}
