/** Elections among voters whose disks take longer for a vote than an election timeout lasts. */
import { expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { Lone } from './testing/lone.ts';
import type { SimNode } from './testing/node.ts';

const SEEDS = Array.from({ length: 20 }, (_, n) => n + 1);
const MAX_TIMEOUTS = 100;

/** @returns a tick of a disk whose syncs take so many; what is written during one waits for the next */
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
 * A cluster that has lost its leader, once it has the next or has tried for long.
 * @param disks of those that are left: how many election timeouts each takes for a sync
 */
function afterElection(disks: readonly number[], seed: number): Cluster {
  const cluster = new Cluster({ size: disks.length + 1, seed });
  const { electionTicks } = cluster;
  cluster.electThis('n1');
  cluster.crash('n1');
  const left = cluster.live.map((node, n) => ({
    node,
    tickDisk: slowDisk(node, (disks[n] ?? 0) * electionTicks),
  }));
  for (let tick = 0; tick < MAX_TIMEOUTS * electionTicks && cluster.leader === null; tick++) {
    for (const { node, tickDisk } of left) {
      cluster.tick(node.id);
      tickDisk();
      cluster.settle({ disk: () => true });
    }
  }
  return cluster;
}

it.each([[[0, 3]], [[3, 0]], [[0, 6]], [[3, 3]], [[6, 6]], [[0, 0, 3, 3]]])(
  'somebody is elected where the disks take %j election timeouts',
  (disks) => {
    expect(SEEDS.filter((seed) => afterElection(disks, seed).leader === null)).toEqual([]);
  },
);

it('a leader that took long to elect is missed as soon as any other', () => {
  const cluster = afterElection([0, 6], 1);
  const leader = cluster.elect();
  expect(leader.view.term).toBeGreaterThan(4);
  const others = cluster.live.filter((node) => node !== leader);
  for (const { id } of others) cluster.run(2 * cluster.electionTicks, [id]);
  expect(others.map(({ view }) => view.leader)).toEqual([null]);
});

/** Who is asked for a vote by a candidate that gets none, and for how many election timeouts, after so many terms without an entry. */
function inVain(failed: number, refusedBy: readonly string[] = []) {
  const lone = new Lone({ terms: [50], term: 50 + failed, electionTicks: 10, random: () => 0 });
  lone.ticks(10);
  lone.receive('b', { type: 'preVoteReply', term: lone.view.term + 1, granted: true });
  lone.sync();
  for (const id of refusedBy) lone.receive(id, { type: 'voteReply', term: lone.view.term, granted: false });
  let ticks = 0;
  for (; lone.view.role === 'candidate'; ticks++) lone.ticks(1);
  const asked = lone.sent().flatMap(({ to, message }) => (message.type === 'vote' ? [to] : []));
  return { timeouts: ticks / 10, asked };
}

it('a candidacy lasts longer from the third in a row, up to eight times', () => {
  expect([0, 1, 2, 3, 4, 5].map((failed) => inVain(failed).timeouts)).toEqual([1, 1, 2, 4, 8, 8]);
});

it('a long candidacy asks anew with each election timeout, for somebody may have come back', () => {
  expect(inVain(0).asked).toEqual(['b', 'c']);
  expect(inVain(2).asked).toEqual(['b', 'c', 'b', 'c']);
});

it('a candidacy is long only while it can be won', () => {
  expect(inVain(5, ['b', 'b']).timeouts).toBe(8);
  expect(inVain(5, ['b', 'c']).timeouts).toBe(1);
});
