/**
 * Follows the printer's runs. A printer keeps the last run's name, result and figures, and replaces them in separate
 * frames and in no fixed order. A value therefore belongs to a new run only once it has changed. Pure.
 */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { isPrintingAir } from './cfs.ts';
import { errorOf, isSerious } from './faults.ts';
import {
  Boxes,
  changesIn,
  type Entry,
  type Frame,
  History,
  nameOf,
  NO_STATUS,
  STATE,
  type Status,
} from './messages.ts';

/** How long a start takes to replace the file name. A name that is still there after this is being printed again. */
export const RENAME_MS = 5000;
const LAST_PERCENT = 99;

const KEPT = [
  'state',
  'printFileName',
  'printStartTime',
  'printProgress',
  'printJobTime',
  'printLeftTime',
  'usedMaterialLength',
  'layer',
] as const;
type Kept = (typeof KEPT)[number];

const RESULTS: readonly (number | null)[] = [STATE.complete, STATE.failed, STATE.aborted];
export const isAtRest = ({ state }: Status): boolean => state === STATE.idle || RESULTS.includes(state);
const isActive = (status: Status) =>
  !isAtRest(status) && Object.values<number | null>(STATE).includes(status.state);
const isUnderWay = ({ state }: Status) => state === STATE.printing || state === STATE.paused;

export type Job = Pick<PrinterReport, 'file'> &
  Partial<Pick<PrinterReport, 'runId' | 'outcome' | 'progress' | 'layer' | 'layers'>> &
  Partial<Pick<PrinterReport, 'elapsedSeconds' | 'remainingSeconds' | 'filamentUsedMm'>>;

interface OpenRun {
  /** The fields that still hold the last run's values. */
  readonly stale: Set<Kept>;
  /** Whether the printer was seen working on the run. */
  hasBegun: boolean;
  /** When the state last changed, in monotonic ms. */
  since: number;
  /** The run's last name and id, in case the printer clears them as it ends. */
  known?: Pick<Job, 'file' | 'runId'>;
  /** How far the run was when it began to print without filament. The booked usage must not go beyond that. */
  dry?: Pick<Job, 'progress' | 'layer' | 'filamentUsedMm'> | undefined;
}

export class Tracker {
  status = NO_STATUS;
  boxes: Boxes | null = null;
  history: readonly Entry[] = [];
  /** The run that is starting or running, or whose ending has not been settled. */
  #run: OpenRun | null = null;
  #last: Job | null = null;
  #wasDry = false;

  get isOpen(): boolean {
    return this.#run !== null;
  }

  /** Whether the result that is shown is that of a print without filament. */
  get hasPrintedAir(): boolean {
    return this.#wasDry && !this.isOpen;
  }

  receive(frame: Frame, now: number): void {
    if ('boxsInfo' in frame) this.boxes = Boxes.safeParse(frame.boxsInfo).data ?? null;
    if ('historyList' in frame) this.history = History.safeParse(frame.historyList).data ?? [];
    const before = this.status;
    if (before === NO_STATUS && !('state' in frame)) return;
    if (this.#run) this.#run.known = this.#jobOf(this.#run);
    const status = (this.status = { ...before, ...changesIn(frame) });
    if (before === NO_STATUS) {
      const stale = status.state === STATE.starting ? KEPT.filter((key) => status[key]) : [];
      this.#run = {
        stale: new Set(stale),
        hasBegun: isActive(status),
        since: stale.length ? now : -Infinity,
      };
      return;
    }
    if (this.#isNewRun(before))
      this.#run = { stale: new Set(KEPT.filter((key) => before[key])), hasBegun: false, since: now };
    if (this.#run) this.#follow(this.#run, before, now);
    if (this.#run && status.printProgress !== before.printProgress) this.#checkFilament(this.#run);
  }

  /** Whether the printer has left the open run. Its error and its history may come later, and then `settle` is due. */
  isEnding(now: number): boolean {
    const run = this.#run;
    const { state, deviceState } = this.status;
    if (run === null || !isAtRest(this.status)) return false;
    if (!run.hasBegun) return now - run.since >= RENAME_MS;
    const isTestingItself = deviceState === 1 && (state === STATE.idle || run.stale.has('state'));
    return !isTestingItself || this.#entryOf(this.#jobOf(run))?.printfinish === 1;
  }

  /** Closes the open run. If the start never got as far as a name or an id, the last result stands. */
  settle(): void {
    const run = this.#run;
    this.#run = null;
    if (run === null) return;
    if (this.#jobOf(run).runId) run.stale.delete('printFileName');
    const job = this.#jobOf(run);
    if (job.file === null) return;
    const outcome = this.#outcomeOf(run, job);
    this.#wasDry = run.dry !== undefined;
    this.#last = { ...job, outcome: this.#wasDry && outcome !== 'cancelled' ? 'failed' : outcome };
  }

  /** The current print, or else the last result. */
  get job(): Job {
    const run = this.#run;
    if (run === null) return this.#result();
    const job = this.#jobOf(run);
    if (!run.hasBegun || job.file === null) return { file: null };
    // The figures are reset one by one while a print ends.
    const isOver = isAtRest(this.status) || this.status.state === STATE.stopping;
    return isOver ? { file: job.file, runId: job.runId ?? null } : job;
  }

  #isNewRun(before: Status): boolean {
    const run = this.#run;
    const status = this.status;
    const isReplaced = (key: Kept) => Boolean(status[key]) && status[key] !== before[key];
    if (run === null) return isActive(status) || isReplaced('printFileName') || isReplaced('printStartTime');
    if (isReplaced('printFileName') && before.printFileName && !run.stale.has('printFileName')) return true;
    if (run.stale.has('state') || !isActive(status)) return false;
    const wasOver = RESULTS.includes(before.state) || (run.since === -Infinity && !run.hasBegun);
    return wasOver || (status.state === STATE.starting && isUnderWay(before));
  }

  #follow(run: OpenRun, before: Status, now: number): void {
    const { status } = this;
    for (const key of KEPT) if (status[key] !== before[key]) run.stale.delete(key);
    if (status.state !== before.state && isActive(status)) run.since = now;
    const isAnnounced = run.since !== -Infinity && status.deviceState === 1;
    run.hasBegun ||= isActive(status) || isAnnounced;
    if (!run.stale.has('printFileName')) return;
    const { runId } = this.#jobOf(run);
    const isListed = runId && this.#entryOf({ file: nameOf(status.printFileName ?? ''), runId });
    if (!isListed && !(isUnderWay(status) && now - run.since >= RENAME_MS)) return;
    run.stale.delete('printFileName');
    run.stale.delete('printStartTime');
  }

  /** Call when the progress changes. The sensor says nothing about the code that begins or ends a print. */
  #checkFilament(run: OpenRun): void {
    const { state, printProgress } = this.status;
    if (state !== STATE.printing || !printProgress || printProgress >= LAST_PERCENT) return;
    const { progress = null, layer = null, filamentUsedMm = null } = this.#jobOf(run);
    run.dry = isPrintingAir(this) ? { progress, layer: layer || null, filamentUsedMm } : undefined;
  }

  #jobOf({ stale, known, dry }: OpenRun): Job {
    const own = <Key extends Kept>(key: Key) => (stale.has(key) ? null : this.status[key]);
    const path = own('printFileName');
    const startedAt = own('printStartTime');
    const percent = own('printProgress');
    return {
      file: path === null ? (known?.file ?? null) : nameOf(path),
      runId: startedAt ? String(startedAt) : (known?.runId ?? null),
      progress: percent === null ? null : Math.min(1, percent / 100),
      layer: own('layer'),
      layers: this.status.TotalLayer || null,
      // These read 0 until the printer knows them, and again once it has ended the print.
      elapsedSeconds: own('printJobTime') || null,
      remainingSeconds: own('printLeftTime') || null,
      filamentUsedMm: own('usedMaterialLength') || null,
      ...dry,
    };
  }

  #entryOf({ file, runId }: Job): Entry | undefined {
    return this.history.find(({ id, filename }) => filename === file && String(id) === runId);
  }

  #outcomeOf({ stale, hasBegun }: OpenRun, job: Job): PrinterReport['outcome'] {
    const entry = this.#entryOf(job);
    if (entry?.printfinish === 1) return 'done';
    if (stale.has('state') || this.status.repoPlrStatus === 1) return null;
    // Some firmware has the same state for a failure and a stop.
    const stopped = isSerious(errorOf(this.status)) ? 'failed' : 'cancelled';
    switch (this.status.state) {
      // At 0%, the next start has already replaced some of the values.
      case STATE.complete:
        return hasBegun || job.progress !== 0 ? 'done' : null;
      case STATE.failed:
        return 'failed';
      case STATE.aborted:
        return stopped;
      default:
        if (entry === undefined) return job.progress === 1 ? 'done' : null;
        // It was no power cut if the connection has held.
        return hasBegun && entry.usagetime && job.progress !== 1 ? stopped : null;
    }
  }

  #result(): Job {
    const last = this.#last;
    if (last === null) return { file: null };
    const entry = this.#entryOf(last);
    const outcome = last.outcome ?? (entry?.printfinish === 1 ? 'done' : null);
    if (outcome === null) return { file: this.status.repoPlrStatus === 1 ? last.file : null };
    return {
      ...last,
      outcome,
      progress: outcome === 'done' ? 1 : last.progress || null,
      layer: last.layer || null,
      remainingSeconds: null,
      elapsedSeconds: entry?.usagetime || (last.elapsedSeconds ?? null),
      filamentUsedMm: (!this.#wasDry && entry?.usagematerial) || (last.filamentUsedMm ?? null),
    };
  }
}
