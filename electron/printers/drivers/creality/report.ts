/** Turns what is known about a printer into a report. Pure. */
import {
  type BusyWith,
  OFFLINE_REPORT,
  type PrinterFault,
  type PrinterReport,
  SAFE_LIMITS,
  type Temperature,
} from '#shared/contract/printer-status.ts';
import { hasCfs, isPrintingAir, toolSlotsOf, traysOf, unitsOf } from './cfs.ts';
import { errorOf, isSerious } from './faults.ts';
import { STATE, type Status } from './messages.ts';
import { isAtRest, type Tracker } from './tracker.ts';

const busy = (kind: BusyWith['kind'], text = '') => ({ state: 'busy', busyWith: { kind, text } }) as const;

function activityOf(tracker: Tracker): Pick<PrinterReport, 'state' | 'busyWith'> {
  const { status, job, isOpen } = tracker;
  const { state, deviceState, feedState } = status;
  if (job.file !== null && isOpen && state === STATE.printing) return { state: 'printing', busyWith: null };
  if (job.file !== null && isOpen && state === STATE.paused) return { state: 'paused', busyWith: null };
  if (!Object.values<number | null>(STATE).includes(state)) return busy('other', `State ${state ?? '?'}`);
  const isAsking = status.repoPlrStatus === 1;
  if (isAtRest(status) && !isAsking && isSerious(errorOf(status))) return { state: 'error', busyWith: null };
  if (isOpen || !isAtRest(status)) return { state: 'busy', busyWith: null };
  if (isAsking) return busy('question', 'Resume after the power cut?');
  if (deviceState === 7) return busy('homing');
  if (deviceState === 10 || deviceState === 11 || (feedState !== null && feedState > 100 && feedState <= 107))
    return busy('filament');
  if (deviceState || status.upgradeStatus === 1) return busy('other');
  if (hasCfs(tracker) && traysOf(tracker).length === 0) return busy('other', 'The CFS does not answer');
  return { state: 'idle', busyWith: null };
}

function faultsOf(tracker: Tracker): PrinterFault[] {
  const { status, job } = tracker;
  const error = errorOf(status);
  if (error !== null) return [error];
  if (tracker.hasPrintedAir)
    return [{ kind: 'filament', code: '', text: 'It printed without filament', past: true }];
  if (status.materialStatus !== 1) return [];
  if (status.state === STATE.paused) return [{ kind: 'runout', code: '', text: '' }];
  return job.progress && isPrintingAir(tracker)
    ? [{ kind: 'filament', code: '', text: 'It is printing without filament' }]
    : [];
}

function temperaturesOf(status: Status): Temperature[] {
  const heaters = [
    ['nozzle', status.nozzleTemp, status.targetNozzleTemp],
    ['bed', status.bedTemp0, status.targetBedTemp0],
    // A printer without this sensor reports 0.
    ['chamber', status.boxTemp || null, status.maxBoxTemp ? status.targetBoxTemp : null],
  ] as const;
  return heaters.flatMap(([heater, actual, target]) => (actual === null ? [] : { heater, actual, target }));
}

export function reportOf(tracker: Tracker): PrinterReport {
  const { status, job, isOpen } = tracker;
  const { curFlowratePct, lightSw } = status;
  return {
    ...OFFLINE_REPORT,
    ...activityOf(tracker),
    ...job,
    faults: faultsOf(tracker),
    flow: (curFlowratePct ?? 0) / 100 || null,
    // The last print's map may stay until the new one is under way.
    toolSlots: isOpen && job.progress ? toolSlotsOf(tracker) : [],
    temperatures: temperaturesOf(status),
    trays: traysOf(tracker),
    toolMapping: hasCfs(tracker) ? 'mapped' : 'fixed',
    units: unitsOf(tracker),
    speedPercent: status.curFeedratePct,
    light: lightSw === null ? null : lightSw === 1,
    limits: {
      nozzleC: status.maxNozzleTemp || SAFE_LIMITS.nozzleC,
      bedC: status.maxBedTemp || SAFE_LIMITS.bedC,
      speeds: [],
    },
  };
}
