import { describe, expect, it } from 'vitest';
import { PendingReads } from './pending-reads.ts';

/** Tracks the state of a read's promise. */
function watch(read: Promise<void>): { now: () => Promise<string> } {
  let state = 'waits';
  read.then(
    () => (state = 'readable'),
    (cause: unknown) => (state = (cause as Error).name),
  );
  return {
    now: () =>
      Promise.resolve()
        .then(() => Promise.resolve())
        .then(() => state),
  };
}
const reason = () => 'no majority';

describe('a linearizable read', () => {
  it('resolves only once its read index is applied', async () => {
    const reads = new PendingReads();
    const read = watch(reads.add(0));
    const ref = reads.takeDue(0)!;
    reads.onReadIndex(ref, 5, 4);
    expect(await read.now()).toBe('waits');
    reads.applied(5);
    expect(await read.now()).toBe('readable');
  });

  it('does not use a read index requested before it started', async () => {
    const reads = new PendingReads();
    const first = watch(reads.add(0));
    const ref = reads.takeDue(0)!;
    const second = watch(reads.add(1));
    reads.onReadIndex(ref, 5, 9);
    expect([await first.now(), await second.now()]).toEqual(['readable', 'waits']);
    const next = reads.takeDue(1)!;
    expect(next).not.toBe(ref);
    reads.onReadIndex(next, 6, 9);
    expect(await second.now()).toBe('readable');
  });

  it('shares a request with other waiting reads and retries after a rejection', async () => {
    const reads = new PendingReads();
    const both = [watch(reads.add(0)), watch(reads.add(0))];
    const ref = reads.takeDue(0)!;
    expect(reads.takeDue(0)).toBeNull();
    reads.onReadIndexFailed(ref, 0);
    expect(reads.takeDue(19)).toBeNull();
    reads.onReadIndex(ref, 1, 1); // A late reply to the abandoned request.
    reads.onReadIndex(reads.takeDue(20)!, 1, 1);
    for (const read of both) expect(await read.now()).toBe('readable');
  });

  it('times out after 2 s at any stage without affecting newer reads', async () => {
    const reads = new PendingReads();
    const answered = watch(reads.add(0));
    reads.onReadIndex(reads.takeDue(0)!, 9, 0);
    const requested = watch(reads.add(0));
    const ref = reads.takeDue(0)!;
    const fresh = watch(reads.add(0));
    const later = watch(reads.add(1));
    reads.expire(1_999, reason);
    expect(await fresh.now()).toBe('waits');
    reads.expire(2_000, reason);
    for (const read of [answered, requested, fresh]) expect(await read.now()).toBe('NotApplied');
    reads.onReadIndexFailed(ref, 2_000);
    reads.stop();
    expect(await later.now()).toBe('NotApplied');
  });
});
