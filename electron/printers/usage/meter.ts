/** Builds the track of one run from the reports that this process sees. It does no I/O. */
import { OFFLINE_REPORT, type PrinterReport } from '#shared/contract/printer-status.ts';
import type { Print } from '#shared/domain/model.ts';
import type { Reading, Stretch } from '#shared/domain/prints/usage-schema.ts';
import type { Sighting } from '#shared/domain/prints/sighting-schema.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import type { Run } from '../print-loop/runs.ts';
import { isPastLastLayer } from './last-layer.ts';
import type { Plan } from './plan.ts';
import { follow, hasGoneBack, NEW_TRACK, shareOf, type Sample } from './track.ts';

/** A gap this long between samples means that the process was asleep, so the run was not watched throughout. */
const ASLEEP_MS = 120_000;
const REVISIT_MS = 5_000;
/** The time that a workstation may take to read the reports that arrived while it was frozen. */
const BACKLOG_MS = 5_000;

/** `now` is monotonic ms, and `at` is epoch ms. */
export type Moment = Readonly<{ now: number; at: number }>;

export const endingOf = (outcome: Run['outcome']): NonNullable<Sample['ending']> =>
  outcome === null ? 'lost' : outcome === 'done' ? 'done' : 'stopped';

export class Meter {
  run: Run;
  track = NEW_TRACK;
  /** The id of the print that records this run, or null until that is known. */
  print: string | null = null;
  /** Whether the run belongs to an attempt. If so, the print loop ends it, not the recorder. */
  isAttempt = false;
  /** Whether the log has been seen to account for the run. */
  isRecorded = false;
  /** The connection's generation when this workstation last saw the run running as its owner. */
  watchedIn: number | null = null;
  /** Whether the console has been read up to the run's result. */
  hasHeardEnd = false;
  order: Sighting['order'];
  /** The print of the run that was seen before this one, if that is known. */
  previous: string | null = null;
  /** When the run started, in epoch ms. Null if only its result was seen. */
  #startedAt: number | null = null;
  /** When the run's ending was noticed, in epoch ms. Null while it runs. */
  #noticedAt: number | null = null;
  /** Whether the run was watched without a gap as it ended. */
  #isEndSeen = false;
  /** The previous sample, taken at monotonic ms `now`. Null after a gap, and once the run is over. */
  #last: Readonly<{ report: PrinterReport; now: number; share: number }> | null = null;
  /**
   * Set from adopting another owner's checkpoint until the next sample or gap. `report` is the last one that was read by
   * monotonic ms `until`.
   */
  #backlog: { until?: number; report?: PrinterReport } | null = null;

  constructor(run: Run) {
    this.run = run;
  }

  get isOver(): boolean {
    return this.track.end !== null;
  }

  get isContinuous(): boolean {
    return this.#last !== null;
  }

  /** Links the meter to its print, and continues from the print's checkpoint if another owner has made a newer one. */
  attach({ id, reading, startedAt }: Print): void {
    this.print = id;
    this.#startedAt = startedAt;
    const stored = reading?.track;
    if (stored === undefined || this.isOver || stored.checkpoints <= this.track.checkpoints) return;
    this.track = { ...stored, end: null };
    this.#last = null;
    this.#backlog = {};
  }

  /**
   * Replaces the track's spools with the current ones. Call it before the first `attach`: a workstation that has only
   * just learnt of the print may have had outdated spool records too.
   */
  replaceSpools(current: Stretch['spools']): void {
    const stretches = this.track.stretches.map((stretch) => ({
      ...stretch,
      spools: stretch.spools.map((spool, slot) => spool && (current[slot] || spool)),
    }));
    if (!isSameValue(stretches, this.track.stretches))
      this.track = { ...this.track, stretches, inDoubt: true };
  }

  /** Whether the report can be skipped. An unchanged one is sampled now and then, since a slot's spool may change. */
  hasJustSeen(report: PrinterReport, now: number): boolean {
    return this.#last?.report === report && now - this.#last.now < REVISIT_MS;
  }

  /**
   * Whether a report is older than the adopted checkpoint, as after this workstation has been frozen or asleep. Such a
   * report would look like a restart of the file.
   */
  isOutdated(report: PrinterReport, now: number): boolean {
    const backlog = this.#backlog;
    if (backlog === null || report.outcome !== null) return false;
    backlog.until ??= now + BACKLOG_MS;
    if (now <= backlog.until) backlog.report = report;
    return report === backlog.report && hasGoneBack(this.track, { report, ending: null });
  }

  markGap(): void {
    this.#last = null;
    this.#backlog = null;
  }

  /**
   * Whether a report shows another run of the same file, on a printer whose runs have no ids.
   * @param attempt the print whose attempt holds the printer. Its run is not replaced until a person has settled it.
   */
  isSuperseded(report: PrinterReport, attempt: string | undefined): boolean {
    if ((this.isAttempt && this.print === attempt) || this.run.runId !== null || this.isContinuous)
      return false;
    const ending = report.outcome && endingOf(report.outcome);
    const hasBegunAgain = (this.isOver || this.run.dismissed === true) && ending === null && !report.progress;
    return hasBegunAgain || hasGoneBack(this.track, { report, ending });
  }

  see(sample: Omit<Sample, 'at' | 'previous'>, { now, at }: Moment): void {
    const { report, ending } = sample;
    const last = this.#last && now - this.#last.now < ASLEEP_MS ? this.#last : null;
    const previous = last && { ...last, secondsAgo: (now - last.now) / 1_000 };
    const before = shareOf(this.track.mark);
    this.track = follow(this.track, { ...sample, at, previous });
    const share = shareOf(this.track.mark) === before ? (last?.share ?? 0) : before;
    this.#last = ending === null ? { report, now, share } : null;
    this.#backlog = null;
    if (ending === null) this.#startedAt ??= at - Math.round(this.track.seconds * 1_000);
    this.#noticedAt = ending && at;
    this.#isEndSeen = ending !== null && previous !== null;
  }

  /** Ends the track of a run that has vanished without a result. */
  lose(moment: Moment): void {
    this.see({ report: OFFLINE_REPORT, ending: 'lost' }, moment);
  }

  /** Notes when the run passes its last layer. Call it after `see`, and once the plan has been read. */
  noteLastLayer(plan: Plan): void {
    const { madeAt, ...track } = this.track;
    if (!isPastLastLayer(track, plan)) this.track = madeAt === undefined ? this.track : track;
    else if (madeAt === undefined && track.seenAt !== null) this.track = { ...track, madeAt: track.seenAt };
  }

  /** The time from the end of the last layer to the end of the run. Undefined unless both were seen. */
  get endCodeSeconds(): number | undefined {
    const { madeAt, seenAt } = this.track;
    if (!this.#isEndSeen || madeAt === undefined || seenAt === null) return undefined;
    return Math.max(0, Math.round((seenAt - madeAt) / 1_000));
  }

  /** When the run ended, in epoch ms. If nobody saw that, it follows from the duration. */
  endedAt({ duration }: Reading, now: number): number {
    const noticedAt = this.#noticedAt ?? now;
    if (this.#isEndSeen || this.#startedAt === null || duration === null) return noticedAt;
    const { seenAt, end } = this.track;
    if (duration.source === 'unknown' && end?.kind !== 'lost') return noticedAt;
    return Math.min(
      noticedAt,
      Math.max(seenAt ?? 0, this.#startedAt + Math.max(1, duration.seconds * 1_000)),
    );
  }

  /** @param reading null while it runs */
  sighting(reading: Reading | null, now: number): Sighting {
    const { file, runId, outcome, fault } = this.run;
    const identity = { print: this.print, file, runId };
    if (reading === null) return { ...identity, startedAt: this.#startedAt ?? now };
    const endedAt = this.endedAt(reading, now);
    const seen = this.#startedAt === null ? 'result' : this.#isEndSeen ? 'end' : 'start';
    const startedAt = Math.min(this.#startedAt ?? endedAt, endedAt - 1);
    const { order, previous } = this;
    return { ...identity, order, previous, seen, startedAt, endedAt, outcome, fault, reading };
  }
}
