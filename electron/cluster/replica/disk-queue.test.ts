import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Append } from '../storage/types.ts';
import type { Entry } from '../raft/types.ts';
import { LogFullError } from '../storage/errors.ts';
import { DiskQueue, merge, RETRY_MS } from './disk-queue.ts';

const entry = (index: number, term: number): Entry => ({ index, term, payload: { kind: 'noop' } });
const append = (firstIndex: number, count: number, term: number): Append => ({
  hardState: { term, vote: null, commit: 0 },
  firstIndex,
  entries: Array.from({ length: count }, (_, n) => entry(firstIndex + n, term)),
});

/** The log after an append, which overwrites everything from its first index on. */
const after = (log: readonly Entry[], { firstIndex, entries }: Append) =>
  log.filter(({ index }) => index < firstIndex).concat(entries);

describe('merging writes for one fsync', () => {
  it('produces the same log as sequential writes', async () => {
    const base = Array.from({ length: 10 }, (_, n) => entry(n + 1, 1));
    const writes = fc.array(fc.record({ at: fc.nat(20), count: fc.nat(4) }), { minLength: 1, maxLength: 12 });
    await fc.assert(
      fc.property(writes, (steps) => {
        let log = base;
        let merged: Append | null = null;
        steps.forEach(({ at, count }, n) => {
          const write = append((at % (log.length + 1)) + 1, count, n + 2);
          merged = merged === null ? write : merge(merged, write);
          log = after(log, write);
        });
        expect(after(base, merged!)).toEqual(log);
        expect(merged!.hardState.term).toBe(steps.length + 1);
      }),
    );
  });
});

describe('DiskQueue', () => {
  it('batches writes queued during an fsync and reports them in order', async () => {
    const written: number[] = [];
    const durable: number[] = [];
    let release: () => void = () => undefined;
    const storage = {
      append: async ({ entries }: Append) => {
        written.push(entries.length);
        if (written.length === 1) await new Promise<void>((resolve) => (release = resolve));
      },
    };
    const queue = new DiskQueue(storage, () => 0, {
      written: () => undefined,
      durable: (write) => durable.push(write),
      failed: (cause) => expect.fail(String(cause)),
    });
    queue.push({ ...append(1, 1, 1), write: 1 });
    await Promise.resolve();
    await Promise.resolve();
    queue.push({ ...append(2, 1, 1), write: 2 });
    queue.push({ ...append(3, 2, 1), write: 3 });
    expect([durable, queue.isBusy]).toEqual([[], true]);
    release();
    await queue.idle();
    expect(written).toEqual([1, 3]);
    expect(durable).toEqual([1, 3]);
    expect(queue.isBusy).toBe(false);
  });

  it('does not merge writes from before a snapshot install with later ones', async () => {
    const written: Append[] = [];
    const durable: number[] = [];
    let release: () => void = () => undefined;
    const storage = {
      append: async (batch: Append) => {
        written.push(batch);
        if (written.length === 1) await new Promise<void>((resolve) => (release = resolve));
      },
    };
    const queue = new DiskQueue(storage, () => 0, {
      written: () => undefined,
      durable: (write) => durable.push(write),
      failed: (cause) => expect.fail(String(cause)),
    });
    queue.push({ ...append(1, 1, 1), write: 1 });
    await Promise.resolve();
    await Promise.resolve();
    // Conflicting entries on both sides of the snapshot index, 100.
    queue.push({ ...append(90, 20, 2), write: 2 });
    queue.dropQueued();
    queue.push({ ...append(101, 0, 3), write: 3 });
    queue.push({ ...append(101, 2, 3), write: 4 });
    release();
    await queue.idle();
    expect(written).toEqual([append(1, 1, 1), append(101, 2, 3)]);
    expect(durable).toEqual([1, 4]);
  });

  it('stops writing and reports nothing as durable after a failure', async () => {
    let calls = 0;
    const durable: number[] = [];
    const failures: unknown[] = [];
    const storage = {
      append: () => {
        calls++;
        return Promise.reject(new Error('disk'));
      },
    };
    const queue = new DiskQueue(storage, () => 0, {
      written: () => undefined,
      durable: (write) => durable.push(write),
      failed: (cause) => failures.push(cause),
    });
    queue.push({ ...append(1, 1, 1), write: 1 });
    await queue.idle();
    queue.push({ ...append(2, 1, 1), write: 2 });
    await queue.idle();
    expect({ calls, durable, failures: failures.length }).toEqual({ calls: 1, durable: [], failures: 1 });
  });
});

describe('a full disk', () => {
  function fullDisk() {
    const disk = { isFull: true, written: [] as Append[], durable: [] as number[] };
    const store = (batch: Append) =>
      disk.isFull
        ? Promise.reject(new LogFullError('Full.'))
        : Promise.resolve(void disk.written.push(batch));
    const queue = new DiskQueue({ append: store }, () => 0, {
      written: () => undefined,
      durable: (write) => disk.durable.push(write),
      failed: (cause) => expect.fail(String(cause)),
    });
    const retry = () => {
      queue.advance(RETRY_MS);
      return queue.idle();
    };
    return { disk, queue, retry };
  }

  it('holds writes back, and stores them all once there is space', async () => {
    const { disk, queue, retry } = fullDisk();
    queue.push({ ...append(1, 2, 1), write: 1 });
    await queue.idle();
    queue.push({ ...append(3, 1, 1), write: 2 });
    await retry();
    expect([queue.isFull, disk.durable]).toEqual([true, []]);
    disk.isFull = false;
    await retry();
    expect([queue.isFull, disk.durable, disk.written]).toEqual([false, [2], [append(1, 3, 1)]]);
  });

  it('does not repeat a write that a snapshot replaced while it was failing', async () => {
    const { disk, queue, retry } = fullDisk();
    queue.push({ ...append(1, 2, 1), write: 1 });
    await Promise.resolve();
    queue.dropQueued();
    queue.push({ ...append(9, 1, 2), write: 2 });
    await queue.idle();
    disk.isFull = false;
    await retry();
    expect(disk.written).toEqual([append(9, 1, 2)]);
  });
});
