import { describe, expect, it } from 'vitest';
import { CoreHarness, type HarnessOptions } from './testing/core-harness.ts';

const configuration = { voters: ['a', 'b', 'c'], outgoing: [], learners: [] };
const TERM = 2;
const LAST = 21;
const LAGGING_MATCH = 5;
const snapshot = { index: LAST, term: TERM, configuration };

/** b is up to date; c is at `LAGGING_MATCH`, about 1,100 bytes behind. */
function leader(options: HarnessOptions = {}): CoreHarness {
  const raft = new CoreHarness({ terms: Array<number>(LAST - 1).fill(1), ...options }).becomeLeader();
  raft.sync();
  raft.receive('b', { type: 'appendReply', term: TERM, match: LAST });
  raft.receive('c', { type: 'appendReply', term: TERM, match: LAGGING_MATCH });
  return raft;
}

function retainedAfterCompaction(raft: CoreHarness): number {
  raft.step({ type: 'compacted', snapshot });
  return LAST + 1 - raft.view.firstIndex;
}

function advance(raft: CoreHarness, ticks: number, responders: readonly string[]): void {
  for (let tick = 0; tick < ticks; tick++) {
    raft.ticks(1);
    for (const from of responders) raft.receive(from, { type: 'heartbeatReply', term: TERM, round: 0 });
  }
}

describe('log retention after a snapshot', () => {
  it('keeps the entries a slow follower still needs', () => {
    const raft = leader();
    advance(raft, 30, ['b']);
    expect(retainedAfterCompaction(raft)).toBe(LAST - LAGGING_MATCH);
  });

  it('keeps only the usual tail if the follower needs more than the limit', () => {
    expect(retainedAfterCompaction(leader({ catchUpBytes: 1_000, keepBehindSnapshot: 2 }))).toBe(2);
  });

  it('keeps nothing for an unresponsive follower', () => {
    const raft = leader();
    advance(raft, 100, ['b']);
    expect(retainedAfterCompaction(raft)).toBe(0);
  });

  it('keeps nothing for a disconnected follower', () => {
    const raft = leader();
    raft.step({ type: 'disconnected', peer: 'c' });
    expect(retainedAfterCompaction(raft)).toBe(0);
  });

  it('keeps nothing for a follower with an apply backlog', () => {
    const raft = leader();
    raft.receive('c', { type: 'heartbeatReply', term: TERM, round: 0, behind: true });
    expect(retainedAfterCompaction(raft)).toBe(0);
  });
});

describe('an unacknowledged snapshot chunk', () => {
  function startTransfer() {
    const raft = leader({ catchUpBytes: 0 });
    raft.step({ type: 'disconnected', peer: 'c' });
    raft.step({ type: 'compacted', snapshot });
    raft.receive('c', {
      type: 'appendReject',
      term: TERM,
      prevIndex: LAST,
      hintIndex: LAGGING_MATCH,
      hintTerm: 1,
    });
    const sent = () => raft.emitted.filter(({ type }) => type === 'sendSnapshotChunk').length;
    const ticksToNext = () => {
      let ticks = 0;
      for (const before = sent(); sent() === before && ticks < 1_000; ticks++) advance(raft, 1, ['b', 'c']);
      return ticks;
    };
    const answer = (offset: number) =>
      raft.receive('c', { type: 'snapshotReply', term: TERM, index: LAST, offset, installed: false });
    return { ticksToNext, answer };
  }

  it('is resent with capped exponential backoff', () => {
    expect(Array.from({ length: 6 }, startTransfer().ticksToNext)).toEqual([8, 16, 32, 64, 128, 128]);
  });

  it('keeps the backoff until a chunk is acknowledged on its first attempt', () => {
    const { ticksToNext, answer } = startTransfer();
    ticksToNext();
    answer(100);
    expect(ticksToNext()).toBe(16);
    answer(200);
    answer(300);
    expect(ticksToNext()).toBe(8);
  });
});
