/**
 * A simulated disk that uses the real storage replay logic. Writes can be slow, hang, fail, run out of space,
 * be cut short by a crash or become unreadable.
 */
import { isSameSnapshot } from '../../cluster/raft/provisional.ts';
import type { Random } from '../../cluster/raft/testing/random.ts';
import type { HardState, Index, RestoredState, SnapshotMeta, Term } from '../../cluster/raft/types.ts';
import { type FrozenState, StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import type { Write } from '../../cluster/storage/document.ts';
import { FullError, StorageError } from '../../cluster/storage/errors.ts';
import {
  afterSnapshot,
  isOvertaken,
  replay,
  type ReplayedLog,
  resetsLog,
} from '../../cluster/storage/replay.ts';
import type { Append, Opened, SnapshotWriter, Storage } from '../../cluster/storage/types.ts';
import type { Timeline } from './timeline.ts';

type Snapshot = Readonly<{ meta: SnapshotMeta; records: readonly string[] }>;
type Job = Readonly<{ apply: () => void; done: (cause?: Error) => void; syncs: boolean }>;

const CHUNK_BYTES = 2_000;
const EMPTY_HARD_STATE: HardState = { term: 0, vote: null, commit: 0 };

/** The durable state, which survives restarts. */
export class SimDisk {
  writes: readonly Write[] = [];
  snapshot: Snapshot | null = null;
  damaged = false;
  /** If true, writes are accepted but never complete. */
  hangs = false;
  isFull = false;
  /** If true, the next write fails with an error. */
  fails = false;
  /** Maximum write latency in ms. */
  latency = 3;
  /** Extra ms per synced write. Only non-final snapshot chunks are unsynced. */
  syncMs = 0;
  readonly #timeline: Timeline;
  readonly #random: Random;
  #opened: SimStorage | null = null;

  constructor(timeline: Timeline, random: Random) {
    this.#timeline = timeline;
    this.#random = random;
  }

  /** Recovers the contents as real storage would. */
  read(): RestoredState & Readonly<{ superseded: boolean }> {
    const log: ReplayedLog = { base: null, entries: [] };
    for (const write of this.writes) if (!replay(log, write)) throw new Error('the stored log has a gap');
    const snapshot = this.snapshot?.meta ?? null;
    const { entries, missing, superseded } = afterSnapshot(log, snapshot);
    if (missing) throw new Error('the log was compacted beyond the snapshot');
    const persisted = this.writes.at(-1)?.hardState ?? EMPTY_HARD_STATE;
    const base = snapshot?.index ?? 0;
    const commit = Math.max(base, Math.min(persisted.commit, base + entries.length));
    return { hardState: { ...persisted, commit }, snapshot, entries, damaged: this.damaged, superseded };
  }

  /** Whether the entry, or a snapshot covering it, would survive a crash now. */
  hasEntry(index: Index, term: Term): boolean {
    const { snapshot, entries } = this.read();
    if (index <= (snapshot?.index ?? 0)) return true;
    return entries[index - 1 - (snapshot?.index ?? 0)]?.term === term;
  }

  /** Applies the stored log, either in full or as far as this disk knows it to be committed. */
  state(extent: 'all' | 'committed'): StateMachine {
    const machine = new StateMachine();
    for (const record of this.snapshot?.records ?? []) machine.restore(record);
    const { entries, hardState } = this.read();
    for (const entry of entries)
      if (extent === 'all' || entry.index <= hardState.commit) machine.apply(entry);
    return machine;
  }

  /** Replaces the log and the snapshot. */
  reset(hardState: HardState, state: FrozenState | null): void {
    this.snapshot = state && { meta: state.meta, records: [...state.records] };
    this.writes = [{ number: 1, previous: 0, reset: false, hardState, firstIndex: 1, entries: [] }];
  }

  open(): SimStorage {
    this.#opened = new SimStorage(this, this.#timeline, this.#random);
    return this.#opened;
  }

  /** Simulates power loss: a random prefix of pending writes persists, and none is acknowledged. */
  crash(): void {
    this.#opened?.crash(this.#random);
    this.#opened = null;
    this.hangs = false;
    this.fails = false;
  }

  /** Makes the newest `lost` writes unreadable but keeps the latest term and vote. */
  damage(lost: number): void {
    const { hardState } = this.read();
    this.writes = this.writes.slice(0, Math.max(0, this.writes.length - lost));
    const { snapshot, entries } = this.read();
    const firstIndex = (snapshot?.index ?? 0) + entries.length + 1;
    const number = (this.writes.at(-1)?.number ?? 0) + 1;
    const write = {
      number,
      previous: number - 1,
      reset: entries.length === 0,
      hardState,
      firstIndex,
      entries: [],
    };
    this.writes = [...this.writes, write];
    this.damaged = true;
  }

  /** Clears injected faults and resumes hung writes. */
  heal(): void {
    this.hangs = false;
    this.isFull = false;
    this.fails = false;
    this.#opened?.resume();
  }
}

/** The storage that one boot of a replica uses. */
export class SimStorage implements Storage {
  readonly opened: Opened;
  readonly #disk: SimDisk;
  readonly #timeline: Timeline;
  readonly #random: Random;
  /** Log and snapshot writes use independent FIFO queues. */
  readonly #queues: Readonly<Record<'log' | 'snapshots', Job[]>> = { log: [], snapshots: [] };
  #lastIndex: Index;
  #lastWrite: number;
  #superseded: boolean;
  #incoming: { readonly meta: SnapshotMeta; bytes: Buffer } | null = null;
  #failure: StorageError | null = null;
  #dead = false;

  constructor(disk: SimDisk, timeline: Timeline, random: Random) {
    this.#disk = disk;
    this.#timeline = timeline;
    this.#random = random;
    const { superseded, ...found } = disk.read();
    this.opened = { ...found, warnings: [] };
    this.#superseded = superseded;
    this.#lastIndex = (found.snapshot?.index ?? 0) + found.entries.length;
    this.#lastWrite = disk.writes.at(-1)?.number ?? 0;
  }

  append({ hardState, firstIndex, entries }: Append): Promise<void> {
    const log = { lastIndex: this.#lastIndex, superseded: this.#superseded };
    const reset = resetsLog(firstIndex, log, this.#disk.snapshot?.meta ?? null);
    if (firstIndex > this.#lastIndex + 1 && !reset)
      return Promise.reject(
        new StorageError(`The log ends at ${this.#lastIndex}: cannot append at ${firstIndex}.`),
      );
    this.#lastIndex = firstIndex - 1 + entries.length;
    if (reset) this.#superseded = false;
    const number = ++this.#lastWrite;
    const write: Write = { number, previous: number - 1, reset, hardState, firstIndex, entries };
    return this.#write('log', () => {
      this.#disk.writes = [...this.#disk.writes, write];
    });
  }

  createSnapshot(meta: SnapshotMeta): Promise<SnapshotWriter> {
    const records: string[] = [];
    return Promise.resolve({
      write: (slice) => this.#write('snapshots', () => void records.push(...slice), { syncs: false }),
      commit: () => this.#write('snapshots', () => this.#install({ meta, records }, 'written')),
      abort: () => Promise.resolve(),
    });
  }

  async *readSnapshot(): AsyncGenerator<readonly string[]> {
    const records = this.#disk.snapshot?.records ?? [];
    for (let at = 0; at < records.length; at += 50) {
      await this.#timeline.sleep(1);
      yield records.slice(at, at + 50);
    }
  }

  async readSnapshotChunk(meta: SnapshotMeta, offset: number) {
    await this.#timeline.sleep(1);
    const { snapshot } = this.#disk;
    if (snapshot === null || !isSameSnapshot(snapshot.meta, meta)) return null;
    const bytes = Buffer.from(JSON.stringify(snapshot));
    if (offset > bytes.length) return null;
    const end = offset + CHUNK_BYTES;
    return { data: bytes.subarray(offset, end), done: end >= bytes.length };
  }

  async storeSnapshotChunk(meta: SnapshotMeta, offset: number, data: Uint8Array, done: boolean) {
    let result: 'stored' | 'installed' | 'rejected' = 'rejected';
    const apply = () => {
      result = this.#store(meta, offset, data, done);
    };
    await this.#write('snapshots', apply, { syncs: done });
    return result as 'stored' | 'installed' | 'rejected';
  }

  /** Drops only whole writes, oldest first, as real storage drops whole segments. */
  dropThrough(index: Index): Promise<void> {
    return this.#write('snapshots', () => {
      const until = Math.min(index, this.#disk.snapshot?.meta.index ?? 0);
      let { writes } = this.#disk;
      for (let [oldest, next] = writes; oldest !== undefined && next !== undefined; [oldest, next] = writes) {
        if (oldest.firstIndex - 1 + oldest.entries.length > until) break;
        writes = writes.slice(1);
      }
      this.#disk.writes = writes;
    });
  }

  clearDamageMarker(): Promise<void> {
    return this.#write('snapshots', () => {
      this.#disk.damaged = false;
    });
  }

  async close(): Promise<void> {
    while (!this.#dead && this.#queues.log.length + this.#queues.snapshots.length > 0 && !this.#disk.hangs)
      await this.#timeline.sleep(1);
  }

  crash(random: Random): void {
    this.#dead = true;
    if (this.#failure !== null) return;
    for (const queue of Object.values(this.#queues))
      for (let left = random.int(queue.length + 1); left > 0; left--) queue.shift()?.apply();
  }

  /** Resumes hung writes in order. */
  resume(): void {
    for (const queue of ['log', 'snapshots'] as const)
      if (this.#queues[queue].length > 0) this.#finishLater(queue);
  }

  /** Never settles after a crash, because the caller is gone. */
  #write(queue: 'log' | 'snapshots', apply: () => void, { syncs } = { syncs: true }): Promise<void> {
    return new Promise((resolve, reject) => {
      const done = (cause?: Error) => (cause === undefined ? resolve() : reject(cause));
      this.#queues[queue].push({ apply, done, syncs });
      if (this.#queues[queue].length === 1) this.#finishLater(queue);
    });
  }

  #finishLater(queue: 'log' | 'snapshots'): void {
    const syncMs = this.#queues[queue][0]?.syncs === true ? this.#disk.syncMs : 0;
    this.#timeline.after(syncMs + this.#random.between(0, this.#disk.latency), () => this.#finish(queue));
  }

  #finish(queue: 'log' | 'snapshots'): void {
    if (this.#dead || this.#disk.hangs) return;
    const job = this.#queues[queue].shift();
    if (job === undefined) return;
    this.#failure ??= this.#failureNow();
    if (this.#failure === null) {
      job.apply();
      job.done();
    } else job.done(this.#failure);
    if (this.#queues[queue].length > 0) this.#finishLater(queue);
  }

  #failureNow(): StorageError | null {
    if (this.#disk.isFull) return new FullError('The disk that holds the data folder is full.');
    return this.#disk.fails ? new StorageError('The data folder failed: an error of the disk.') : null;
  }

  #store(
    meta: SnapshotMeta,
    offset: number,
    data: Uint8Array,
    done: boolean,
  ): 'stored' | 'installed' | 'rejected' {
    if (offset === 0) this.#incoming = { meta, bytes: Buffer.alloc(0) };
    const incoming = this.#incoming;
    if (incoming === null || !isSameSnapshot(incoming.meta, meta) || incoming.bytes.length !== offset) {
      this.#incoming = null;
      return 'rejected';
    }
    incoming.bytes = Buffer.concat([incoming.bytes, data]);
    if (!done) return 'stored';
    this.#incoming = null;
    const snapshot = JSON.parse(incoming.bytes.toString()) as Snapshot;
    if (!isSameSnapshot(snapshot.meta, meta)) return 'rejected';
    this.#install(snapshot, 'received');
    this.#superseded = true;
    return 'installed';
  }

  #install(snapshot: Snapshot, origin: 'written' | 'received'): void {
    if (!isOvertaken(snapshot.meta, origin, this.#disk.snapshot?.meta ?? null))
      this.#disk.snapshot = snapshot;
  }
}
