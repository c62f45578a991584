/** Elections in which syncing a vote takes longer than the election timeout. */
import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { entries, CoreHarness } from './testing/core-harness.ts';
import type { SimNode } from './testing/node.ts';

const SEEDS = Array.from({ length: 20 }, (_, n) => n + 1);
const MAX_TIMEOUTS = 100;

/**
 * Returns the tick function of a disk whose syncs take `ticks`. Writes made during a sync wait for the next.
 */
function slowDisk(node: SimNode, ticks: number): () => void {
  let sync = { writes: 0, ticks };
  return () => {
    if (sync.writes === 0) sync = { writes: node.disk.unsynced, ticks };
    if (sync.ticks-- > 0) return;
    node.sync(sync.writes);
    sync.writes = 0;
  };
}

/**
 * Crashes the leader and runs until another is elected or time runs out.
 * @param disks sync time of each remaining node, in election timeouts
 */
function afterElection(disks: readonly number[], seed: number): Cluster {
  const cluster = new Cluster({ size: disks.length + 1, seed });
  const { electionTicks } = cluster;
  cluster.electNode('n1');
  cluster.crash('n1');
  const survivors = cluster.live.map((node, n) => ({
    node,
    tickDisk: slowDisk(node, (disks[n] ?? 0) * electionTicks),
  }));
  for (let tick = 0; tick < MAX_TIMEOUTS * electionTicks && cluster.leader === null; tick++) {
    for (const { node, tickDisk } of survivors) {
      cluster.tick(node.id);
      tickDisk();
      cluster.settle({ disk: () => true });
    }
  }
  return cluster;
}

it.each([[[0, 3]], [[3, 0]], [[0, 6]], [[0, 30]], [[3, 3]], [[6, 6]]])(
  'needs one election if syncs take %j election timeouts',
  (disks) => {
    expect(SEEDS.filter((seed) => afterElection(disks, seed).leader?.view.term !== 2)).toEqual([]);
  },
);

// With four nodes left, three may bypass a candidate that is still syncing its own vote.
it.each([[[0, 0, 3, 3]], [[0, 1, 3, 6]]])(
  'needs at most three elections if syncs take %j election timeouts',
  (disks) => {
    const terms = SEEDS.map((seed) => afterElection(disks, seed).leader?.view.term ?? Infinity);
    expect(Math.max(...terms)).toBeLessThanOrEqual(4);
  },
);

it('grants no pre-vote while syncing a vote', () => {
  const raft = new CoreHarness();
  const grants = () => {
    raft.receive('c', { type: 'preVote', term: 2, lastIndex: 0, lastTerm: 0 });
    return raft.sent().some(({ message }) => message.type === 'preVoteReply' && message.granted);
  };
  raft.receive('b', { type: 'vote', term: 1, lastIndex: 0, lastTerm: 0, transfer: false });
  expect(grants()).toBe(false);
  raft.sync();
  expect(grants()).toBe(true);
});

it('grants a pre-vote immediately if it is only syncing entries', () => {
  const raft = new CoreHarness();
  raft.receive('b', {
    type: 'append',
    term: 1,
    prevIndex: 0,
    prevTerm: 0,
    entries: entries(1, 1),
    commit: 0,
  });
  raft.step({ type: 'disconnected', peer: 'b' });
  raft.receive('c', { type: 'preVote', term: 2, lastIndex: 1, lastTerm: 1 });
  expect(raft.sent()).toEqual([{ to: 'c', message: { type: 'preVoteReply', term: 2, granted: true } }]);
});

describe('a timed-out candidate in a new pre-vote', () => {
  const LATE_VOTE = { type: 'voteReply', term: 1, granted: true } as const;

  function timedOut(): CoreHarness {
    const raft = new CoreHarness({ voters: ['a', 'b', 'c', 'd', 'e'] });
    raft.ticks(20);
    for (const from of ['b', 'c']) raft.receive(from, { type: 'preVoteReply', term: 1, granted: true });
    raft.sync();
    raft.ticks(20);
    expect(raft.view).toMatchObject({ role: 'preCandidate', term: 1 });
    return raft;
  }

  it('is still elected by late votes, even after granting a pre-vote', () => {
    const raft = timedOut();
    raft.receive('b', LATE_VOTE);
    raft.receive('b', { type: 'preVote', term: 2, lastIndex: 0, lastTerm: 0 });
    raft.ticks(20);
    raft.receive('c', LATE_VOTE);
    expect(raft.view).toMatchObject({ role: 'leader', term: 1 });
  });

  it('yields the next term to a simultaneous pre-candidate', () => {
    const raft = timedOut();
    raft.receive('b', { type: 'preVote', term: 2, lastIndex: 0, lastTerm: 0 });
    for (const from of ['b', 'c']) raft.receive(from, { type: 'preVoteReply', term: 2, granted: true });
    expect(raft.view.term).toBe(1);
  });

  it('counts votes and pre-votes separately', () => {
    const raft = timedOut();
    raft.receive('b', { type: 'preVoteReply', term: 2, granted: true });
    raft.receive('c', LATE_VOTE);
    expect(raft.view).toMatchObject({ role: 'preCandidate', term: 1 });
  });

  it('does not carry votes over to the next term', () => {
    const raft = timedOut();
    raft.receive('b', LATE_VOTE);
    for (const from of ['c', 'd']) raft.receive(from, { type: 'preVoteReply', term: 2, granted: true });
    raft.sync();
    raft.receive('c', { ...LATE_VOTE, term: 2 });
    expect(raft.view).toMatchObject({ role: 'candidate', term: 2 });
  });

  it('is not elected twice in one term', () => {
    const raft = timedOut();
    for (const from of ['b', 'c']) raft.receive(from, LATE_VOTE);
    raft.sync();
    raft.ticks(60);
    for (const from of ['b', 'c', 'd']) raft.receive(from, LATE_VOTE);
    expect(raft.view).toMatchObject({ role: 'preCandidate', term: 1 });
  });
});
