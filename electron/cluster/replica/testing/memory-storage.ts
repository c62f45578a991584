/**
 * In-memory storage that survives a node restart. Each write takes one event loop turn, and failures can be
 * injected.
 */
import { setImmediate as turn } from 'node:timers/promises';
import type { Entry, HardState, Index, RestoredState, SnapshotMeta } from '../../raft/types.ts';
import { DamagedSnapshotError } from '../../storage/errors.ts';
import { isOvertaken } from '../../storage/replay.ts';
import type { Append, Opened, SnapshotWriter, Storage } from '../../storage/types.ts';

type Snapshot = Readonly<{ meta: SnapshotMeta; records: readonly string[] }>;

const CHUNK_BYTES = 1_000;

export class MemoryStorage implements Storage {
  hardState: HardState = { term: 0, vote: null, commit: 0 };
  entries: readonly Entry[] = [];
  snapshot: Snapshot | null = null;
  /** A snapshot to report as corrupt. */
  corruptSnapshot: Snapshot | null = null;
  /** Whether acknowledged entries may have been lost. */
  damaged = false;
  /** If set, every write fails with this error. */
  failure: Error | null = null;
  /** The log is compacted up to this index. */
  dropped: Index = 0;
  /** Snapshot reads wait for this promise. */
  reading: Promise<void> = Promise.resolve();
  /** Each write waits for the returned promise. */
  writing: () => Promise<void> = turn;
  /** Number of `close` calls. */
  closed = 0;
  #incoming: Buffer = Buffer.alloc(0);

  get opened(): Opened {
    return { ...this.restored(), warnings: [] };
  }

  /** The state that a node would start from. */
  restored(): RestoredState {
    const snapshot = this.snapshot?.meta ?? null;
    const entries = this.entries.filter(({ index }) => index > (snapshot?.index ?? 0));
    return { hardState: this.hardState, snapshot, entries, damaged: this.damaged };
  }

  async append({ hardState, firstIndex, entries }: Append): Promise<void> {
    await this.#write();
    this.hardState = hardState;
    this.entries = [...this.entries.filter(({ index }) => index < firstIndex), ...entries];
  }

  createSnapshot(meta: SnapshotMeta): Promise<SnapshotWriter> {
    const records: string[] = [];
    return Promise.resolve({
      write: async (slice) => {
        await this.#write();
        records.push(...slice);
      },
      commit: async () => {
        await this.#write();
        this.#install({ meta, records }, 'written');
      },
      abort: () => Promise.resolve(),
    });
  }

  async *readSnapshot(): AsyncGenerator<readonly string[]> {
    await this.reading;
    const records = this.snapshot?.records ?? [];
    for (let at = 0; at < records.length; at += 50) {
      await turn();
      yield records.slice(at, at + 50);
    }
  }

  async readSnapshotChunk(meta: SnapshotMeta, offset: number) {
    await turn();
    const { snapshot } = this;
    if (snapshot?.meta.index !== meta.index) return null;
    if (snapshot === this.corruptSnapshot) throw new DamagedSnapshotError('The snapshot is damaged.');
    const bytes = Buffer.from(JSON.stringify(snapshot));
    const end = offset + CHUNK_BYTES;
    return { data: bytes.subarray(offset, end), done: end >= bytes.length };
  }

  async storeSnapshotChunk(_meta: SnapshotMeta, offset: number, data: Uint8Array, done: boolean) {
    await this.#write();
    if (offset === 0) this.#incoming = Buffer.alloc(0);
    if (this.#incoming.length !== offset) return 'rejected' as const;
    this.#incoming = Buffer.concat([this.#incoming, data]);
    if (!done) return 'stored' as const;
    this.#install(JSON.parse(this.#incoming.toString()) as Snapshot, 'received');
    return 'installed' as const;
  }

  async dropThrough(index: Index): Promise<void> {
    await this.#write();
    this.dropped = Math.min(index, this.snapshot?.meta.index ?? 0);
    this.entries = this.entries.filter((entry) => entry.index > this.dropped);
  }

  clearDamageMarker(): Promise<void> {
    return Promise.resolve();
  }

  close(): Promise<void> {
    this.closed += 1;
    return Promise.resolve();
  }

  #install(snapshot: Snapshot, origin: 'written' | 'received'): void {
    if (!isOvertaken(snapshot.meta, origin, this.snapshot?.meta ?? null)) this.snapshot = snapshot;
  }

  async #write(): Promise<void> {
    await this.writing();
    if (this.failure !== null) throw this.failure;
  }
}
