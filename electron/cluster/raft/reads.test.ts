/** Linearizable reads: ReadIndex (dissertation §6.4), from any node. */
import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { CoreHarness } from './testing/core-harness.ts';

const results = (raft: CoreHarness, ref: number) =>
  raft.emitted.filter(
    (effect) => (effect.type === 'readable' || effect.type === 'notReadable') && effect.ref === ref,
  );

describe('a read on the leader', () => {
  const leader = () => {
    const raft = new CoreHarness().becomeLeader();
    raft.sync();
    return raft;
  };
  const confirm = (raft: CoreHarness, round: number) =>
    raft.receive('b', { type: 'heartbeatReply', term: raft.view.term, round });
  const roundSent = (raft: CoreHarness) =>
    Math.max(0, ...raft.sent().map(({ message }) => (message.type === 'heartbeat' ? message.round : 0)));

  it('waits until an entry of the current term is committed', () => {
    const raft = leader();
    raft.step({ type: 'read', ref: 1 });
    confirm(raft, 0);
    expect(roundSent(raft)).toBe(0);
    raft.receive('b', { type: 'appendReply', term: raft.view.term, match: 1 });
    expect(results(raft, 1)).toEqual([]);
    confirm(raft, roundSent(raft));
    expect(results(raft, 1)).toEqual([{ type: 'readable', ref: 1, index: 1 }]);
  });

  it('is confirmed only by a heartbeat round started after it', () => {
    const raft = leader();
    raft.receive('b', { type: 'appendReply', term: raft.view.term, match: 1 });
    raft.ticks(2);
    const before = roundSent(raft);
    expect(before).toBeGreaterThan(0);
    raft.step({ type: 'read', ref: 1 });
    const after = roundSent(raft);
    expect(after).toBeGreaterThan(before);
    confirm(raft, before);
    expect(results(raft, 1)).toEqual([]);
    confirm(raft, after);
    expect(results(raft, 1)).toHaveLength(1);
  });

  it('shares a heartbeat round with other pending reads', () => {
    const raft = leader();
    raft.receive('b', { type: 'appendReply', term: raft.view.term, match: 1 });
    raft.sent();
    for (let ref = 1; ref <= 100; ref++) raft.step({ type: 'read', ref });
    const first = roundSent(raft);
    confirm(raft, first);
    confirm(raft, roundSent(raft));
    expect(raft.emitted.filter(({ type }) => type === 'readable')).toHaveLength(100);
    expect(raft.emitted.filter((e) => e.type === 'send' && e.message.type === 'heartbeat')).toHaveLength(4);
  });

  it('fails as soon as leadership is lost', () => {
    const raft = leader();
    raft.receive('b', { type: 'appendReply', term: raft.view.term, match: 1 });
    raft.step({ type: 'read', ref: 1 });
    raft.step({ type: 'read', ref: 2 });
    raft.receive('c', { type: 'heartbeatReply', term: raft.view.term + 1, round: 0 });
    expect([...results(raft, 1), ...results(raft, 2)]).toEqual([
      { type: 'notReadable', ref: 1 },
      { type: 'notReadable', ref: 2 },
    ]);
  });

  it('completes immediately on a single node', () => {
    const cluster = new Cluster({ size: 1 });
    cluster.elect();
    const ref = cluster.read('n1');
    expect(cluster.clients.readAt.get(ref)).toBe(1);
  });
});

describe('a read on a follower', () => {
  it('sees every previously acknowledged write', () => {
    const cluster = new Cluster({ size: 3 });
    cluster.electNode('n1');
    cluster.run(3);
    cluster.write('n1', 5);
    // Commit on two of three nodes, without n3.
    cluster.network.cutBoth('n1', 'n3');
    cluster.settle();
    cluster.network.heal();
    expect(cluster.node('n3').view.commit).toBeLessThan(cluster.checker.committed.length);
    const ref = cluster.read('n3');
    cluster.settle();
    expect(cluster.clients.readAt.get(ref)).toBe(cluster.checker.committed.length);
  });

  it('fails immediately if no leader is known or the leader changes', () => {
    const raft = new CoreHarness();
    raft.step({ type: 'read', ref: 1 });
    expect(results(raft, 1)).toEqual([{ type: 'notReadable', ref: 1 }]);
    raft.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    raft.step({ type: 'read', ref: 2 });
    raft.receive('c', { type: 'heartbeat', term: 2, commit: 0, round: 1 });
    expect(results(raft, 2)).toEqual([{ type: 'notReadable', ref: 2 }]);
  });

  it('fails after an election timeout and ignores a late reply', () => {
    const raft = new CoreHarness();
    const heartbeat = { type: 'heartbeat', term: 1, commit: 0, round: 1 } as const;
    raft.receive('b', heartbeat);
    raft.step({ type: 'read', ref: 1 });
    const request = raft.sent().find(({ message }) => message.type === 'readIndex')!.message;
    for (let i = 0; i < 10; i++) {
      raft.ticks(1);
      raft.receive('b', heartbeat);
    }
    expect(results(raft, 1)).toEqual([{ type: 'notReadable', ref: 1 }]);
    const ref = request.type === 'readIndex' ? request.ref : -1;
    raft.receive('b', { type: 'readIndexReply', term: 1, ref, index: 7 });
    expect(results(raft, 1)).toHaveLength(1);
  });

  it('accepts one reply, and only from the leader', () => {
    const raft = new CoreHarness();
    raft.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    raft.step({ type: 'read', ref: 1 });
    const { message } = raft.sent().find((sent) => sent.message.type === 'readIndex')!;
    const reply = { type: 'readIndexReply', term: 1, ref: 'ref' in message ? message.ref : -1 } as const;
    raft.receive('c', { ...reply, index: 1 });
    expect(results(raft, 1)).toEqual([]);
    raft.receive('b', { ...reply, index: 3 });
    raft.receive('b', { ...reply, index: 3 });
    expect(results(raft, 1)).toEqual([{ type: 'readable', ref: 1, index: 3 }]);
  });

  it('does not reuse request refs after a restart', () => {
    const firstRef = (seed: number) => {
      const raft = new CoreHarness({ random: () => seed / 100 });
      raft.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
      raft.step({ type: 'read', ref: 1 });
      const { message } = raft.sent().find((sent) => sent.message.type === 'readIndex')!;
      return 'ref' in message ? message.ref : -1;
    };
    const refs = Array.from({ length: 100 }, (_, seed) => firstRef(seed));
    expect(new Set(refs).size).toBe(100);
    expect(refs.every((ref) => Number.isSafeInteger(ref + 2 ** 20))).toBe(true);
  });
});

describe('a leader unaware that it was deposed', () => {
  const deposed = () => {
    const cluster = new Cluster({ size: 3 });
    cluster.electNode('n1');
    cluster.run(3);
    cluster.isolate('n1');
    const others = ['n2', 'n3'];
    for (let i = 0; i < 50 && cluster.leader?.id === 'n1'; i++) cluster.run(1, others);
    expect(cluster.node('n1').isLeader).toBe(true);
    const successor = cluster.leader!;
    cluster.write(successor.id, 3);
    cluster.run(3, others);
    return { cluster, successor };
  };

  it('serves no reads, even if its clock was stopped', () => {
    const { cluster } = deposed();
    const ref = cluster.read('n1');
    cluster.settle();
    expect(cluster.clients.waiting).toEqual([ref]);
    cluster.network.heal();
    cluster.run(5);
    expect(cluster.clients.waiting).toEqual([]);
    expect(cluster.clients.counts.notReadable).toBe(1);
  });

  it('fails pending reads when it steps down', () => {
    const { cluster } = deposed();
    cluster.read('n1');
    cluster.run(cluster.electionTicks, ['n1']);
    expect(cluster.node('n1').isLeader).toBe(false);
    expect(cluster.clients.waiting).toEqual([]);
    expect(cluster.clients.counts.notReadable).toBe(1);
  });
});
