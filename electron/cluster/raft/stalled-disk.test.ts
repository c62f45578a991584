import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { CoreHarness } from './testing/core-harness.ts';

/** Ticks after which a leader gives up on its stalled disk. */
const stalledDiskTicks = 30;

/** n1 leads three nodes, and its disk completes no more writes. */
function stalled(): Cluster {
  const cluster = new Cluster({ size: 3, stalledDiskTicks });
  cluster.electNode('n1');
  cluster.run(5);
  cluster.node('n1').disk.isStalled = true;
  return cluster;
}

describe('a leader with a stalled disk', () => {
  it('initially keeps leading and commits on the followers', () => {
    const cluster = stalled();
    const [command = ''] = cluster.write('n1');
    cluster.run(stalledDiskTicks - 1);
    expect(cluster.leader?.id).toBe('n1');
    expect(cluster.clients.appliedAt.has(command)).toBe(true);
  });

  it('then transfers leadership without losing writes', () => {
    const cluster = stalled();
    const commands = cluster.write('n1', 3);
    cluster.run(stalledDiskTicks);
    expect(['n2', 'n3']).toContain(cluster.leader?.id);
    for (const command of commands) expect(cluster.clients.appliedAt.has(command)).toBe(true);
    const successor = cluster.elect();
    const [next = ''] = cluster.write(successor.id);
    cluster.run(3);
    expect(cluster.clients.appliedAt.has(next)).toBe(true);
  });

  it('steps down an election timeout later if the transfer fails', () => {
    const cluster = stalled();
    cluster.write('n1');
    cluster.run(stalledDiskTicks - 2);
    for (let i = 0; i < 2 + cluster.electionTicks && cluster.node('n1').isLeader; i++) {
      cluster.tick('n1');
      cluster.network.drop(({ message }) => message.type === 'timeoutNow');
      cluster.settle();
    }
    expect(cluster.node('n1').isLeader).toBe(false);
  });

  it('keeps leading while no write is pending', () => {
    const cluster = stalled();
    cluster.run(5 * stalledDiskTicks);
    expect(cluster.leader?.id).toBe('n1');
  });

  it('keeps leading if the others cannot form a quorum', () => {
    const cluster = stalled();
    cluster.crash('n3');
    cluster.write('n1');
    cluster.run(5 * stalledDiskTicks);
    expect(cluster.leader?.id).toBe('n1');
  });

  it('keeps leading if the other disks are stalled too', () => {
    const cluster = stalled();
    for (const { disk } of cluster.nodes) disk.isStalled = true;
    cluster.write('n1');
    cluster.run(5 * stalledDiskTicks);
    expect(cluster.leader?.id).toBe('n1');
  });

  it('keeps leading if its writes are slow but complete', () => {
    const cluster = stalled();
    const { disk } = cluster.node('n1');
    for (let i = 0; i < 10; i++) {
      cluster.write('n1');
      disk.isStalled = true;
      cluster.run(stalledDiskTicks - 5);
      disk.isStalled = false;
      cluster.settle();
    }
    expect(cluster.leader?.id).toBe('n1');
  });
});

it('measures a stall from the last completed write', () => {
  const raft = new CoreHarness({ stalledDiskTicks }).becomeLeader();
  const advance = (ticks: number) => {
    for (let tick = 0; tick < ticks; tick++) {
      const { term, lastIndex } = raft.view;
      for (const from of ['b', 'c']) raft.receive(from, { type: 'appendReply', term, match: lastIndex });
      raft.ticks(1);
    }
  };
  const first = raft.lastWrite;
  raft.step({ type: 'propose', ref: 1, payloads: [{ kind: 'noop' }] });
  advance(stalledDiskTicks - 1);
  raft.sync(first);
  advance(stalledDiskTicks - 1);
  expect(raft.view).toMatchObject({ role: 'leader', transferringTo: null });
  advance(1);
  expect(raft.view.transferringTo).toBe('b');
});

describe('a non-leader with a stalled disk', () => {
  const sentTypes = (raft: CoreHarness) => raft.sent().map(({ message }) => message.type);

  it('times out its leader but does not campaign until the write completes', () => {
    const raft = new CoreHarness();
    raft.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    raft.ticks(100);
    expect(raft.view.leader).toBeNull();
    expect(sentTypes(raft)).not.toContain('preVote');
    raft.sync();
    raft.ticks(20);
    expect(sentTypes(raft)).toContain('preVote');
  });

  it('resumes its election once its own vote is synced', () => {
    const raft = new CoreHarness();
    raft.ticks(20);
    raft.receive('b', { type: 'preVoteReply', term: 1, granted: true });
    raft.sent();
    raft.ticks(100);
    expect(sentTypes(raft)).toEqual([]);
    raft.sync();
    raft.ticks(9);
    raft.receive('b', { type: 'voteReply', term: 1, granted: true });
    expect(raft.view).toMatchObject({ role: 'leader', term: 1 });
  });
});
