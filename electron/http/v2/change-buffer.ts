/**
 * Buffers recent changes, so that an event stream can resume after a short disconnect. Batches are serialised
 * lazily, because most workstations have no stream clients.
 */
import { drain } from '../../../shared/domain/steps.ts';
import { inSlices } from '../../viewer/slices.ts';
import type { ChangeBatch, Workstation } from '../../workstation-interface.ts';

/** The oldest batches are evicted first. `bytes` counts only serialised batches. */
export type HistoryLimits = Readonly<{ changes: number; bytes: number }>;
export const HISTORY: HistoryLimits = { changes: 10_000, bytes: 8 * 1024 * 1024 };

/** A batch or its serialised event. */
type Kept = {
  readonly from: number;
  readonly to: number;
  /** At least 1, so that empty batches are bounded too. */
  readonly changes: number;
  /** Null once serialisation starts, or after eviction. */
  batch: ChangeBatch | null;
  /** Null until serialised, and after eviction. */
  bytes: Buffer | null;
  isGone: boolean;
};
export type Frame = Readonly<{ to: number; bytes: Buffer }>;

/** Larger batches, such as imports, are serialised in slices to avoid blocking the event loop. */
const AT_ONCE = 200;

const eventOf = (to: number, data: string) => Buffer.from(`id: ${to}\nevent: change\ndata: ${data}\n\n`);

/**
 * Serialises a batch, yielding after each record.
 * @param maxLength stops early beyond this length; `#trim` evicts such a frame before it is sent
 */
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

/** The array is compacted once this many entries have been evicted. */
const MAX_GONE = 1_024;

export class History {
  readonly #workstation: Workstation;
  readonly #limits: HistoryLimits;
  readonly #listeners = new Set<() => void>();
  readonly #unwatch: () => void;
  #frames: Kept[] = [];
  /** Number of evicted entries at the front. */
  #gone = 0;
  #changes = 0;
  #bytes = 0;
  #index: number;
  #epoch = 0;
  /** Indexes up to this one may refer to a previous state. */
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

  /** The latest index. */
  get index(): number {
    return this.#index;
  }

  /** Incremented whenever the state is replaced. */
  get epoch(): number {
    return this.#epoch;
  }

  /** Whether all changes after `index` are buffered and belong to the current state. */
  reaches(index: number): boolean {
    return index > this.#doubtful && (index === this.#index || this.#after(index) !== undefined);
  }

  /**
   * Returns the frame after `index`, null if it is not available yet, or 'gone' if it is not in the buffer.
   */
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
    // A client cannot resume mid-batch, because individual changes carry no index.
    return frame?.from === index ? frame : undefined;
  }

  /** Calls `listener` after each batch and reset. Returns an unsubscribe function. */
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

  /** Does nothing if serialisation has already started. */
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

  /** Handles a state replacement. */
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
