/** What a leader keeps of its log for a follower that is catching up. */
import { describe, expect, it } from 'vitest';
import { Lone, type LoneOptions } from './testing/lone.ts';

const configuration = { voters: ['a', 'b', 'c'], outgoing: [], learners: [] };
const [TERM, LAST, FAR] = [2, 21, 5];
const snapshot = { index: LAST, term: TERM, configuration };

/** b has everything; c is at `FAR`, some 1,100 bytes behind. */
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

describe('a snapshot leaves in memory', () => {
  it('what a follower still lacks, though it answers late', () => {
    const lone = leader();
    pass(lone, 30, ['b']);
    expect(keptBehind(lone)).toBe(LAST - FAR);
  });

  it('no more than usual where that is too much: a part would be of no use', () => {
    expect(keptBehind(leader({ catchUpBytes: 1_000, keepBehindSnapshot: 2 }))).toBe(2);
  });

  it('nothing for one that has fallen silent', () => {
    const lone = leader();
    pass(lone, 100, ['b']);
    expect(keptBehind(lone)).toBe(0);
  });

  it('nothing for one whose connection has closed', () => {
    const lone = leader();
    lone.step({ type: 'disconnected', peer: 'c' });
    expect(keptBehind(lone)).toBe(0);
  });

  it('nothing for one that has too much to apply as it is', () => {
    const lone = leader();
    lone.receive('c', { type: 'heartbeatReply', term: TERM, round: 0, behind: true });
    expect(keptBehind(lone)).toBe(0);
  });
});

describe('a chunk without an answer', () => {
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

  it('is sent again after twice as long each time, up to a limit', () => {
    expect(Array.from({ length: 6 }, sending().ticksToNext)).toEqual([8, 16, 32, 64, 128, 128]);
  });

  it('has the next ones waited for longer, until one is answered that was sent once', () => {
    const { ticksToNext, answer } = sending();
    ticksToNext();
    answer(100);
    expect(ticksToNext()).toBe(16);
    answer(200);
    answer(300);
    expect(ticksToNext()).toBe(8);
  });
});
