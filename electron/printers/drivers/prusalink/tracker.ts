/** Turns PrusaLink's answers into reports. It remembers the last job, because Buddy has none once a print ends. */
import {
  OFFLINE_REPORT,
  type PrinterFault,
  type PrinterReport,
  type ReportedState,
  type Temperature,
} from '../../../../shared/contract/printer-status.ts';
import type { Job, Status } from './messages.ts';

const OUTCOMES = new Map<string, PrinterReport['outcome']>([
  ['FINISHED', 'done'],
  ['STOPPED', 'cancelled'],
  ['ERROR', 'failed'],
]);

const STATES = new Map<string, ReportedState>([
  ['IDLE', 'idle'],
  ['READY', 'idle'],
  ['FINISHED', 'idle'],
  ['STOPPED', 'idle'],
  ['PRINTING', 'printing'],
  ['PAUSED', 'paused'],
  ['ERROR', 'error'],
]);

export class Tracker {
  #job: Job | null = null;
  #outcome: PrinterReport['outcome'] = null;

  /** `job` must have been read after `status`. */
  read(status: Status, job: Job | null): PrinterReport {
    const { printer } = status;
    // If a print began between the two reads, the previous print's FINISHED must not be paired with its file.
    const reported = STATES.get(printer.state) === 'idle' ? (job?.state ?? printer.state) : printer.state;
    const state = reported === 'ATTENTION' && job !== null ? 'paused' : (STATES.get(reported) ?? 'busy');
    const ending = OUTCOMES.get(reported) ?? null;

    const dismissed =
      (state === 'idle' && ending === null) || (this.#outcome !== null && ending !== this.#outcome);
    const replaced = status.job !== null && status.job.id !== this.#job?.id;
    const run = job ?? (dismissed || replaced ? null : this.#job);
    const outcome = run === null && ending === 'failed' ? null : ending;
    this.#job = run;
    this.#outcome = outcome;

    return {
      ...OFFLINE_REPORT,
      state,
      faults: faultsOf(printer),
      file: run?.file ?? null,
      runId: run?.id.toString() ?? null,
      outcome,
      progress: outcome === 'done' ? 1 : (run?.progress ?? status.job?.progress ?? null),
      elapsedSeconds: run?.time_printing ?? null,
      remainingSeconds: outcome === null ? (run?.time_remaining ?? null) : null,
      temperatures: [
        ...temperature('nozzle', printer.temp_nozzle, printer.target_nozzle),
        ...temperature('bed', printer.temp_bed, printer.target_bed),
      ],
    };
  }
}

function temperature(
  heater: Temperature['heater'],
  actual: number | null,
  target: number | null,
): Temperature[] {
  return actual === null ? [] : [{ heater, actual, target }];
}

/** Only the Pi says what is wrong. */
function faultsOf({ state, status_printer: health }: Status['printer']): PrinterFault[] {
  const text = health?.ok === false ? (health.message ?? '') : '';
  if (state === 'ATTENTION') return [{ kind: 'attention', code: '', text }];
  return state === 'ERROR' || text !== '' ? [{ kind: 'other', code: '', text }] : [];
}
