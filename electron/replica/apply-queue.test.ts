import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Entry, SnapshotMeta } from '../raft/types.ts';
import { ApplyQueue } from './apply-queue.ts';

const entries = (from: number, to: number): Entry[] =>
  Array.from({ length: to - from + 1 }, (_, n) => ({ index: from + n, term: 1, payload: { kind: 'noop' } }));
const snapshot: SnapshotMeta = {
  index: 9,
  term: 1,
  configuration: { voters: ['a'], outgoing: [], learners: [] },
};

// A fake clock keeps slice boundaries independent of machine load.
let now = 0;
const take = (ms: number) => void (now += ms);
beforeEach(() => void vi.spyOn(performance, 'now').mockImplementation(() => now));
afterEach(() => vi.restoreAllMocks());

type Doings = {
  prepare?: (index: number) => Iterator<unknown>;
  apply?: (index: number) => void;
  restore?: () => Promise<void>;
};
function queue(on: Doings = {}) {
  const told: (string | number)[] = [];
  const made = new ApplyQueue({
    prepare: ({ index }) => on.prepare?.(index) ?? [].values(),
    applyEntry: ({ index }) => {
      on.apply?.(index);
      told.push(index);
    },
    restore: async () => {
      await on.restore?.();
      told.push('restored');
    },
    afterSlice: () => told.push('slice'),
    failed: (cause) => told.push(String(cause)),
  });
  return { made, told };
}
const idle = ({ told }: { told: unknown[] }, last: number) =>
  expect.poll(() => told.includes(last) && told.at(-1) === 'slice').toBe(true);

it("applies entries and snapshots in order, never synchronously", async () => {
  const one = queue({ restore: () => new Promise((resolve) => setImmediate(resolve)) });
  one.made.push({ entries: entries(1, 2) });
  expect(one.told).toEqual([]);
  await idle(one, 2);
  one.made.push({ snapshot });
  one.made.push({ entries: entries(10, 10) });
  await idle(one, 10);
  expect(one.told).toEqual([1, 2, 'slice', 'restored', 'slice', 10, 'slice']);
});

it("skips queued entries that a snapshot supersedes", async () => {
  const one = queue({
    apply: (index) => {
      take(10);
      // The snapshot arrives in the middle of a long batch.
      if (index === 2) setImmediate(() => one.made.push({ snapshot }));
    },
  });
  one.made.push({ entries: entries(1, 6) });
  one.made.push({ entries: entries(7, 8) });
  expect(one.made.waitingBytes).toBeGreaterThan(0);
  await expect.poll(() => one.told.includes('restored')).toBe(true);
  one.made.push({ entries: entries(10, 10) });
  await idle(one, 10);
  const applied = one.told.filter((what) => typeof what === 'number');
  expect(applied.at(-1)).toBe(10);
  expect(applied.length).toBeLessThan(6);
  expect(one.made.waitingBytes).toBe(0);
});

it.each([60, 3, 1])("yields to the event loop during a long log in batches of %i", async (size) => {
  let [inThisTurn, most] = [0, 0];
  const one = queue({
    apply: () => {
      take(1);
      if (inThisTurn++ === 0) setImmediate(() => (inThisTurn = 0));
      most = Math.max(most, inThisTurn);
    },
  });
  for (let from = 1; from <= 60; from += size) one.made.push({ entries: entries(from, from + size - 1) });
  await idle(one, 60);
  expect(most).toBe(2);
});

it("yields to the event loop while preparing a large entry", async () => {
  let steps = 0;
  const one = queue({
    *prepare() {
      for (let n = 0; n < 30; n++) {
        take(1);
        steps += 1;
        yield;
      }
    },
  });
  one.made.push({ entries: entries(1, 1) });
  await idle(one, 1);
  expect(steps).toBe(30);
  expect(one.told.filter((what) => what === 'slice').length).toBeGreaterThanOrEqual(3);
  expect(one.told.filter((what) => what === 1)).toEqual([1]);
});

it("applies nothing after a failure", async () => {
  const one = queue({
    apply: (index) => {
      if (index === 2) throw new Error('cannot be applied');
    },
  });
  one.made.push({ entries: entries(1, 3) });
  await expect.poll(() => one.told.length).toBe(2);
  one.made.push({ entries: entries(4, 5) });
  await one.made.stop();
  expect(one.told).toEqual([1, 'Error: cannot be applied']);
});

it("drops queued entries when stopped", async () => {
  const one = queue();
  one.made.push({ entries: entries(1, 1) });
  one.made.push({ entries: entries(2, 2) });
  await one.made.stop();
  one.made.push({ entries: entries(3, 3) });
  await one.made.stop();
  expect(one.told).toEqual([]);
});
