import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Entry, SnapshotMeta } from '../../raft/types.ts';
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
const advance = (ms: number) => void (now += ms);
beforeEach(() => void vi.spyOn(performance, 'now').mockImplementation(() => now));
afterEach(() => vi.restoreAllMocks());

type Hooks = {
  prepare?: (index: number) => Iterator<unknown>;
  apply?: (index: number) => void;
  restore?: () => Promise<void>;
};
function setup(on: Hooks = {}) {
  const events: (string | number)[] = [];
  const made = new ApplyQueue({
    prepare: ({ index }) => on.prepare?.(index) ?? [].values(),
    applyEntry: ({ index }) => {
      on.apply?.(index);
      events.push(index);
    },
    restore: async () => {
      await on.restore?.();
      events.push('restored');
    },
    afterSlice: () => events.push('slice'),
    failed: (cause) => events.push(String(cause)),
  });
  return { made, events };
}
const idle = ({ events }: { events: unknown[] }, last: number) =>
  expect.poll(() => events.includes(last) && events.at(-1) === 'slice').toBe(true);

it('applies entries and snapshots in order, never synchronously', async () => {
  const harness = setup({ restore: () => new Promise((resolve) => setImmediate(resolve)) });
  harness.made.push({ entries: entries(1, 2) });
  expect(harness.events).toEqual([]);
  await idle(harness, 2);
  harness.made.push({ snapshot });
  harness.made.push({ entries: entries(10, 10) });
  await idle(harness, 10);
  expect(harness.events).toEqual([1, 2, 'slice', 'restored', 'slice', 10, 'slice']);
});

it('skips queued entries that a snapshot supersedes', async () => {
  const harness = setup({
    apply: (index) => {
      advance(10);
      // The snapshot arrives in the middle of a long batch.
      if (index === 2) setImmediate(() => harness.made.push({ snapshot }));
    },
  });
  harness.made.push({ entries: entries(1, 6) });
  harness.made.push({ entries: entries(7, 8) });
  expect(harness.made.waitingBytes).toBeGreaterThan(0);
  await expect.poll(() => harness.events.includes('restored')).toBe(true);
  harness.made.push({ entries: entries(10, 10) });
  await idle(harness, 10);
  const applied = harness.events.filter((event) => typeof event === 'number');
  expect(applied.at(-1)).toBe(10);
  expect(applied.length).toBeLessThan(6);
  expect(harness.made.waitingBytes).toBe(0);
});

it.each([60, 3, 1])('yields to the event loop during a long log in batches of %i', async (size) => {
  let inThisTurn = 0;
  let maxPerTurn = 0;
  const harness = setup({
    apply: () => {
      advance(1);
      if (inThisTurn++ === 0) setImmediate(() => (inThisTurn = 0));
      maxPerTurn = Math.max(maxPerTurn, inThisTurn);
    },
  });
  for (let from = 1; from <= 60; from += size) harness.made.push({ entries: entries(from, from + size - 1) });
  await idle(harness, 60);
  expect(maxPerTurn).toBe(2);
});

it('yields to the event loop while preparing a large entry', async () => {
  let steps = 0;
  const harness = setup({
    *prepare() {
      for (let n = 0; n < 30; n++) {
        advance(1);
        steps += 1;
        yield;
      }
    },
  });
  harness.made.push({ entries: entries(1, 1) });
  await idle(harness, 1);
  expect(steps).toBe(30);
  expect(harness.events.filter((event) => event === 'slice').length).toBeGreaterThanOrEqual(3);
  expect(harness.events.filter((event) => event === 1)).toEqual([1]);
});

it('applies nothing after a failure', async () => {
  const harness = setup({
    apply: (index) => {
      if (index === 2) throw new Error('cannot be applied');
    },
  });
  harness.made.push({ entries: entries(1, 3) });
  await expect.poll(() => harness.events.length).toBe(2);
  harness.made.push({ entries: entries(4, 5) });
  await harness.made.stop();
  expect(harness.events).toEqual([1, 'Error: cannot be applied']);
});

it('drops queued entries when stopped', async () => {
  const harness = setup();
  harness.made.push({ entries: entries(1, 1) });
  harness.made.push({ entries: entries(2, 2) });
  await harness.made.stop();
  harness.made.push({ entries: entries(3, 3) });
  await harness.made.stop();
  expect(harness.events).toEqual([]);
});
