/**
 * The newest changes, kept so that somebody who was away for a moment goes on where it was. They are put into words when the
 * first one asks for them: on most workstations nobody ever does.
 */
import { drain } from '../../../shared/domain/steps.ts';
import { inSlices } from '../../viewer/slices.ts';
import type { ChangeBatch, Workstation } from '../../workstation-interface.ts';

/** What is kept at most; the oldest goes first. `bytes`: of what was put into words. */
export type HistoryLimits = Readonly<{ changes: number; bytes: number }>;
export const HISTORY: HistoryLimits = { changes: 10_000, bytes: 8 * 1024 * 1024 };

/** One batch, and its event. */
type Kept = {
  readonly from: number;
  readonly to: number;
  /** One that changes nothing counts, too, or there could be any number of them. */
  readonly changes: number;
  /** Null once somebody has asked for it, or it is gone. */
  batch: ChangeBatch | null;
  /** Null until it is in words, and once it is gone. */
  bytes: Buffer | null;
  isGone: boolean;
};
export type Frame = Readonly<{ to: number; bytes: Buffer }>;

/** A batch with more changes is put into words in slices: an import's takes longer than others should wait. */
const AT_ONCE = 200;

const eventOf = (to: number, data: string) => Buffer.from(`id: ${to}\nevent: change\ndata: ${data}\n\n`);

/** The JSON of a `ChangeBatch`, record by record. @param most it breaks off once it is longer: nobody is handed such a frame (`#trim`) */
function* inSteps(
  { from, to }: Kept,
  { changes, filings }: ChangeBatch,
  most: number,
): Generator<undefined, string> {
  let data = `{"from":${from},"to":${to}`;
  for (const [name, list] of Object.entries({ changes, filings })) {
    data += `,"${name}":[`;
    for (const [i, record] of list.entries()) {
      data += (i === 0 ? '' : ',') + JSON.stringify(record);
      if (data.length > most) return data;
      yield;
    }
    data += ']';
  }
  return `${data}}`;
}

/** Frames that are gone from the front are cut off when they are so many. */
const MAX_GONE = 1_024;

export class History {
  readonly #workstation: Workstation;
  readonly #limits: HistoryLimits;
  readonly #listeners = new Set<() => void>();
  readonly #unwatch: () => void;
  #frames: Kept[] = [];
  /** How many at the front are gone. */
  #gone = 0;
  #changes = 0;
  #bytes = 0;
  #index: number;
  #epoch = 0;
  /** Indexes up to this one may be of another state than the one that is here now. */
  #doubtful = -1;

  constructor(workstation: Workstation, limits: HistoryLimits = HISTORY) {
    this.#workstation = workstation;
    this.#limits = limits;
    this.#index = workstation.appliedIndex;
    this.#unwatch = workstation.watch({
      changes: (batch) => this.#take(batch),
      reset: () => this.#restart(),
    });
  }

  /** What it reaches up to. */
  get index(): number {
    return this.#index;
  }

  /** Another number for each state that was put in place of the one before. */
  get epoch(): number {
    return this.#epoch;
  }

  /** Whether everything after that index is here, and of the same state. */
  reaches(index: number): boolean {
    return index > this.#doubtful && (index === this.#index || this.#after(index) !== undefined);
  }

  /** What follows that index: null where nothing does yet, 'gone' where it is not here (any more). */
  next(index: number): Frame | null | 'gone' {
    if (index === this.#index) return null;
    const frame = this.#after(index);
    if (frame === undefined) return 'gone';
    this.#write(frame);
    if (frame.isGone) return 'gone';
    const { to, bytes } = frame;
    return bytes && { to, bytes };
  }

  #after(index: number): Kept | undefined {
    let [low, high] = [this.#gone, this.#frames.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#frames[middle]?.from ?? 0) < index) low = middle + 1;
      else high = middle;
    }
    const frame = this.#frames[low];
    // Between the ends of a batch nobody can go on: which of its changes came when is not told.
    return frame?.from === index ? frame : undefined;
  }

  /** Called after each batch and reset; returns how to stop. */
  listen(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  close(): void {
    this.#unwatch();
    this.#listeners.clear();
    this.#clear();
  }

  #take(batch: ChangeBatch): void {
    if (batch.to <= this.#index) return;
    if (batch.from > this.#index) {
      this.#restart();
      return;
    }
    const { to } = batch;
    const changes = Math.max(1, batch.changes.length + batch.filings.length);
    const frame: Kept = { from: this.#index, to, changes, batch, bytes: null, isGone: false };
    this.#frames.push(frame);
    this.#changes += changes;
    this.#index = to;
    this.#trim();
    this.#tell();
  }

  /** Puts it into words, unless that is done or under way. */
  #write(frame: Kept): void {
    const { batch } = frame;
    if (batch === null) return;
    frame.batch = null;
    const steps = inSteps(frame, batch, this.#limits.bytes);
    if (frame.changes <= AT_ONCE) return this.#written(frame, drain(steps));
    void inSlices(steps).then((data) => {
      this.#written(frame, data);
      this.#tell();
    });
  }

  #written(frame: Kept, data: string): void {
    if (frame.isGone) return;
    frame.bytes = eventOf(frame.to, data);
    this.#bytes += frame.bytes.length;
    this.#trim();
  }

  /** The state is another one. */
  #restart(): void {
    this.#doubtful = Math.max(this.#doubtful, this.#index);
    this.#clear();
    this.#epoch += 1;
    this.#index = this.#workstation.appliedIndex;
    this.#tell();
  }

  #trim(): void {
    const { changes, bytes } = this.#limits;
    while (this.#changes > changes || this.#bytes > bytes) {
      const oldest = this.#frames[this.#gone];
      if (oldest === undefined) return;
      this.#changes -= oldest.changes;
      this.#bytes -= oldest.bytes?.length ?? 0;
      oldest.batch = null;
      oldest.bytes = null;
      oldest.isGone = true;
      this.#gone += 1;
    }
    if (this.#gone < MAX_GONE) return;
    this.#frames = this.#frames.slice(this.#gone);
    this.#gone = 0;
  }

  #clear(): void {
    for (const frame of this.#frames) frame.isGone = true;
    this.#frames = [];
    this.#gone = 0;
    this.#changes = 0;
    this.#bytes = 0;
  }

  #tell(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}
