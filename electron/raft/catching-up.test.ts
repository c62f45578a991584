import { describe, expect, it } from 'vitest';
import { Lone, type LoneOptions } from './testing/lone.ts';

const configuration = { voters: ['a', 'b', 'c'], outgoing: [], learners: [] };
const [TERM, LAST, FAR] = [2, 21, 5];
const snapshot = { index: LAST, term: TERM, configuration };

/** b is up to date; c is at `LAGGING_MATCH`, about 1,100 bytes behind. */
function leader(options: LoneOptions = {}): Lone {
  const lone = new Lone({ terms: Array<number>(LAST - 1).fill(1), ...options }).lead();
  lone.sync();
  lone.receive('b', { type: 'appendReply', term: TERM, match: LAST });
  lone.receive('c', { type: 'appendReply', term: TERM, match: FAR });
  return lone;
}

function keptBehind(lone: Lone): number {
  lone.step({ type: 'compacted', snapshot });
  return LAST + 1 - lone.view.firstIndex;
}

function pass(lone: Lone, ticks: number, heard: readonly string[]): void {
  for (let tick = 0; tick < ticks; tick++) {
    lone.ticks(1);
    for (const from of heard) lone.receive(from, { type: 'heartbeatReply', term: TERM, round: 0 });
  }
}

describe("log retention after a snapshot", () => {
  it("keeps the entries a slow follower still needs", () => {
    const lone = leader();
    pass(lone, 30, ['b']);
    expect(keptBehind(lone)).toBe(LAST - FAR);
  });

  it("keeps only the usual tail if the follower needs more than the limit", () => {
    expect(keptBehind(leader({ catchUpBytes: 1_000, keepBehindSnapshot: 2 }))).toBe(2);
  });

  it("keeps nothing for an unresponsive follower", () => {
    const lone = leader();
    pass(lone, 100, ['b']);
    expect(keptBehind(lone)).toBe(0);
  });

  it("keeps nothing for a disconnected follower", () => {
    const lone = leader();
    lone.step({ type: 'disconnected', peer: 'c' });
    expect(keptBehind(lone)).toBe(0);
  });

  it("keeps nothing for a follower with an apply backlog", () => {
    const lone = leader();
    lone.receive('c', { type: 'heartbeatReply', term: TERM, round: 0, behind: true });
    expect(keptBehind(lone)).toBe(0);
  });
});

describe("an unacknowledged snapshot chunk", () => {
  function sending() {
    const lone = leader({ catchUpBytes: 0 });
    lone.step({ type: 'disconnected', peer: 'c' });
    lone.step({ type: 'compacted', snapshot });
    lone.receive('c', { type: 'appendReject', term: TERM, prevIndex: LAST, hintIndex: FAR, hintTerm: 1 });
    const sent = () => lone.said.filter(({ type }) => type === 'sendSnapshotChunk').length;
    const ticksToNext = () => {
      let ticks = 0;
      for (const before = sent(); sent() === before && ticks < 1_000; ticks++) pass(lone, 1, ['b', 'c']);
      return ticks;
    };
    const answer = (offset: number) =>
      lone.receive('c', { type: 'snapshotReply', term: TERM, index: LAST, offset, installed: false });
    return { ticksToNext, answer };
  }

  it("is resent with capped exponential backoff", () => {
    expect(Array.from({ length: 6 }, sending().ticksToNext)).toEqual([8, 16, 32, 64, 128, 128]);
  });

  it("keeps the backoff until a chunk is acknowledged on its first attempt", () => {
    const { ticksToNext, answer } = sending();
    ticksToNext();
    answer(100);
    expect(ticksToNext()).toBe(16);
    answer(200);
    answer(300);
    expect(ticksToNext()).toBe(8);
  });
});
