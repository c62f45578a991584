/** A seeded random storage workload that logs when each operation starts and is acknowledged. */
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Entry, SnapshotMeta } from '../../../raft/types.ts';
import { Random } from '../../../raft/testing/random.ts';
import { LogFullError } from '../../errors.ts';
import { quarantineData } from '../../quarantine.ts';
import { openStorage, type StorageOptions } from '../../open.ts';
import { createSnapshotFile } from '../../snapshot-file.ts';
import { errorDetail } from '#shared/contract/system-errors.ts';
import type { Storage } from '../../types.ts';
import {
  applyOperation,
  type ModelState,
  type OperationEvent,
  EMPTY_STATE,
  type StorageOperation,
} from './model.ts';

/** Small segments, and too little free space for a reserve file, whose contents are irrelevant. */
export const OPTIONS: StorageOptions = { segmentBytes: 1_000, freeBytes: () => Promise.resolve(1_000) };

export const recordOf = (meta: SnapshotMeta): string => `state at ${meta.index} of term ${meta.term}`;

export class Workload {
  readonly marks: OperationEvent[] = [];
  /** The number of file operations when an append was repeated because the disk was full, or null. */
  repeatedAt: number | null = null;
  readonly #directory: string;
  readonly #random: Random;
  /** Returns the number of file operations so far. */
  readonly #operations: () => number;
  #state: ModelState = EMPTY_STATE;
  #storage: Storage | null = null;

  constructor(directory: string, seed: number, operations: () => number) {
    this.#directory = directory;
    this.#random = new Random(seed);
    this.#operations = operations;
  }

  /** Runs `steps` random operations. Propagates storage errors and always closes the storage. */
  async run(steps: number): Promise<void> {
    try {
      this.#storage = await openStorage(this.#directory, OPTIONS);
      await this.#append(this.#storage, 0, 1);
      for (let step = 0; step < steps; step++) await this.#step(this.#storage);
    } finally {
      await this.#storage?.close();
    }
  }

  async #step(storage: Storage): Promise<void> {
    const random = this.#random;
    switch (
      random.pick([
        'append',
        'append',
        'append',
        'append',
        'overwrite',
        'vote',
        'compact',
        'receive',
        'reopen',
        'forget',
      ])
    ) {
      case 'append':
        return this.#append(storage, 0, 1 + random.int(4));
      case 'overwrite':
        return this.#append(storage, 1 + random.int(4), random.int(3));
      case 'vote':
        return this.#append(storage, 0, 0);
      case 'compact':
        // Appends continue during compaction, as in production.
        return this.#concurrently(this.#compact(storage), this.#append(storage, 0, 1 + random.int(3)));
      case 'receive':
        return this.#receive(storage);
      case 'reopen':
        await storage.close();
        this.#storage = await openStorage(this.#directory, OPTIONS);
        return;
      case 'forget': {
        await storage.close();
        await this.#track({ kind: 'forget' }, () => quarantineData(this.#directory, errorDetail('diverged')));
        this.#storage = await openStorage(this.#directory, OPTIONS);
        await this.#track({ kind: 'healed' }, () => this.#opened.clearDamageMarker());
        return;
      }
    }
  }

  async #concurrently(...promises: readonly Promise<void>[]): Promise<void> {
    try {
      await Promise.all(promises);
    } finally {
      await Promise.allSettled(promises);
    }
  }

  get #opened(): Storage {
    if (this.#storage === null) throw new Error('storage is not open');
    return this.#storage;
  }

  get #lastIndex(): number {
    return Math.max(this.#state.base + this.#state.entries.length, this.#state.snapshot?.index ?? 0);
  }

  /** @param back how many entries at the end are replaced */
  async #append(storage: Storage, back: number, count: number): Promise<void> {
    const covered = this.#state.snapshot?.index ?? 0;
    const firstIndex = Math.max(covered, this.#lastIndex - back) + 1;
    const term =
      this.#state.hardState.term + (back > 0 || this.#state.hardState.term === 0 ? 1 : this.#random.int(2));
    const entries = Array.from({ length: count }, (_, n): Entry => {
      const data = `entry ${firstIndex + n} of term ${term}${' '.repeat(this.#random.int(200))}`;
      return { index: firstIndex + n, term, payload: { kind: 'command', data } };
    });
    const vote = this.#random.pick([null, 'a', 'b']);
    const hardState = { term, vote, commit: Math.max(covered, firstIndex - 1 - this.#random.int(3)) };
    const append = { hardState, firstIndex, entries };
    await this.#track({ kind: 'append', append }, () =>
      storage.append(append).catch((cause: unknown) => {
        if (!(cause instanceof LogFullError)) throw cause;
        this.repeatedAt = this.#operations();
        return storage.append(append);
      }),
    );
  }

  async #compact(storage: Storage): Promise<void> {
    const { entries, base, snapshot } = this.#state;
    const entry = entries[this.#random.int(entries.length)];
    if (entry === undefined || entry.index <= Math.max(base, snapshot?.index ?? 0)) return;
    const meta = metaOf(entry.index, entry.term);
    await this.#track({ kind: 'snapshot', meta }, async () => {
      const writer = await storage.createSnapshot(meta);
      await writer.write([recordOf(meta)]);
      await writer.commit();
    });
    await storage.dropThrough(meta.index);
  }

  /** Receives, in two chunks, a snapshot beyond the end of the log. */
  async #receive(storage: Storage): Promise<void> {
    const term = this.#state.hardState.term;
    const meta = metaOf(this.#lastIndex + 1 + this.#random.int(5), term);
    await this.#track({ kind: 'received', meta }, async () => {
      const bytes = await snapshotOf(meta);
      const half = bytes.length >> 1;
      await storage.storeSnapshotChunk(meta, 0, bytes.subarray(0, half), false);
      await storage.storeSnapshotChunk(meta, half, bytes.subarray(half), true);
    });
    // This append resets the log.
    await this.#append(storage, 0, this.#random.int(3));
  }

  async #track(work: StorageOperation, run: () => Promise<void>): Promise<void> {
    this.marks.push({ at: this.#operations(), work, done: false });
    await run();
    this.#state = applyOperation(this.#state, work);
    this.marks.push({ at: this.#operations(), work, done: true });
  }
}

/** Builds a snapshot file's bytes outside the recorded directory. */
async function snapshotOf(meta: SnapshotMeta): Promise<Uint8Array> {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-snapshot-'));
  try {
    const path = join(directory, 'file');
    const noop = () => Promise.resolve();
    const writer = await createSnapshotFile(path, meta, noop, noop);
    await writer.write([recordOf(meta)]);
    await writer.commit();
    return await readFile(path);
  } finally {
    await rm(directory, { recursive: true });
  }
}

function metaOf(index: number, term: number): SnapshotMeta {
  return { index, term, configuration: { voters: ['a', 'b', 'c'], outgoing: [], learners: [] } };
}
