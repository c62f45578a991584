/**
 * Buffers recent changes, so that an event stream can resume after a short disconnect. Batches are serialised
 * lazily, because most workstations have no stream clients.
 */
import { drain } from '#shared/domain/steps.ts';
import { partitionPoint } from '#shared/lib/arrays.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import type { Library } from '#shared/domain/parts/plates.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import type { ChangeBatch, Workstation } from '../../api/workstation-interface.ts';

/** The oldest batches are evicted first. `bytes` counts only serialised batches. */
export type ChangeBufferLimits = Readonly<{ changes: number; bytes: number }>;
export const DEFAULT_BUFFER_LIMITS: ChangeBufferLimits = { changes: 10_000, bytes: 8 * 1024 * 1024 };

/** A batch or its serialised event. */
type BufferEntry = {
  readonly from: number;
  readonly to: number;
  /** The number of records in the batch, but at least 1, so that empty batches count towards the limit too. */
  readonly changes: number;
  /** The batch to serialise. Null once serialisation starts, or after eviction. */
  batch: ChangeBatch | null;
  /** The serialised event. Null until the batch is serialised, and after eviction. */
  bytes: Buffer | null;
  isEvicted: boolean;
};
export type Frame = Readonly<{ to: number; bytes: Buffer }>;

/** Larger batches, such as imports, are serialised in slices to avoid blocking the event loop. */
const MAX_SYNC_CHANGES = 200;

const encodeEvent = (to: number, data: string) => Buffer.from(`id: ${to}\nevent: change\ndata: ${data}\n\n`);

/**
 * Serialises records as a JSON array, yielding after each.
 * @param maxLength stops early beyond this length; `#trim` evicts such a frame before it is sent
 */
function* serialiseList(records: readonly unknown[], maxLength: number): Generator<undefined, string> {
  let json = '';
  for (const record of records) {
    json += (json === '' ? '' : ',') + JSON.stringify(record);
    if (json.length > maxLength) break;
    yield;
  }
  return `[${json}]`;
}

function* serialiseBatch(
  { from, to }: BufferEntry,
  batch: ChangeBatch,
  maxLength: number,
): Generator<undefined, string> {
  const changes = yield* serialiseList(batch.changes, maxLength);
  const archived = yield* serialiseList(batch.appends, maxLength - changes.length);
  return `{"from":${from},"to":${to},"changes":${changes},"archived":${archived}}`;
}

/** Adds the jobs' figures at once, since the library may have changed by the time that the batch is serialised. */
const withViews = (library: Library, batch: ChangeBatch): ChangeBatch => ({
  ...batch,
  changes: batch.changes.map((change) =>
    change.table === 'jobs' && change.entity
      ? { ...change, entity: viewJob(library, change.entity) }
      : change,
  ),
  appends: batch.appends.map((append) =>
    append.archive === 'jobs' ? { ...append, entity: viewJob(library, append.entity) } : append,
  ),
});

/** The array is compacted once this many entries have been evicted. */
const COMPACT_THRESHOLD = 1_024;

export class ChangeBuffer {
  readonly #workstation: Workstation;
  readonly #limits: ChangeBufferLimits;
  readonly #listeners = new Set<() => void>();
  readonly #unwatch: () => void;
  #frames: BufferEntry[] = [];
  /** Number of evicted entries at the front. */
  #evicted = 0;
  #changes = 0;
  #bytes = 0;
  #index: number;
  #epoch = 0;
  /** Indexes up to this one may refer to a previous state. */
  #ambiguousUpTo = -1;

  constructor(workstation: Workstation, limits: ChangeBufferLimits = DEFAULT_BUFFER_LIMITS) {
    this.#workstation = workstation;
    this.#limits = limits;
    this.#index = workstation.appliedIndex;
    this.#unwatch = workstation.watch({
      changes: (batch) => this.#append(batch),
      reset: () => this.#reset(),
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
  canResumeFrom(index: number): boolean {
    return index > this.#ambiguousUpTo && (index === this.#index || this.#entryAfter(index) !== undefined);
  }

  /**
   * Returns the frame after `index`, null if it is not available yet, or 'gone' if it is not in the buffer.
   */
  next(index: number): Frame | null | 'gone' {
    if (index === this.#index) return null;
    const frame = this.#entryAfter(index);
    if (frame === undefined) return 'gone';
    this.#serialise(frame);
    if (frame.isEvicted) return 'gone';
    const { to, bytes } = frame;
    return bytes && { to, bytes };
  }

  #entryAfter(index: number): BufferEntry | undefined {
    const position = partitionPoint(this.#frames, ({ from }) => from < index, this.#evicted);
    const frame = this.#frames[position];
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

  #append(batch: ChangeBatch): void {
    if (batch.to <= this.#index) return;
    if (batch.from > this.#index) {
      this.#reset();
      return;
    }
    const { to } = batch;
    const changes = Math.max(1, batch.changes.length + batch.appends.length);
    const frame: BufferEntry = {
      from: this.#index,
      to,
      changes,
      batch: withViews(this.#workstation.shop, batch),
      bytes: null,
      isEvicted: false,
    };
    this.#frames.push(frame);
    this.#changes += changes;
    this.#index = to;
    this.#trim();
    this.#notify();
  }

  /** Starts serialising a frame's batch, unless that has already started. */
  #serialise(frame: BufferEntry): void {
    const { batch } = frame;
    if (batch === null) return;
    frame.batch = null;
    const steps = serialiseBatch(frame, batch, this.#limits.bytes);
    if (frame.changes <= MAX_SYNC_CHANGES) return this.#storeEvent(frame, drain(steps));
    void runInSlices(steps).then((data) => {
      this.#storeEvent(frame, data);
      this.#notify();
    });
  }

  #storeEvent(frame: BufferEntry, data: string): void {
    if (frame.isEvicted) return;
    frame.bytes = encodeEvent(frame.to, data);
    this.#bytes += frame.bytes.length;
    this.#trim();
  }

  /** Handles a state replacement. */
  #reset(): void {
    this.#ambiguousUpTo = Math.max(this.#ambiguousUpTo, this.#index);
    this.#clear();
    this.#epoch += 1;
    this.#index = this.#workstation.appliedIndex;
    this.#notify();
  }

  #trim(): void {
    const { changes, bytes } = this.#limits;
    while (this.#changes > changes || this.#bytes > bytes) {
      const oldest = this.#frames[this.#evicted];
      if (oldest === undefined) return;
      this.#changes -= oldest.changes;
      this.#bytes -= oldest.bytes?.length ?? 0;
      oldest.batch = null;
      oldest.bytes = null;
      oldest.isEvicted = true;
      this.#evicted += 1;
    }
    if (this.#evicted < COMPACT_THRESHOLD) return;
    this.#frames = this.#frames.slice(this.#evicted);
    this.#evicted = 0;
  }

  #clear(): void {
    for (const frame of this.#frames) frame.isEvicted = true;
    this.#frames = [];
    this.#evicted = 0;
    this.#changes = 0;
    this.#bytes = 0;
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}
