import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { entries, CoreHarness } from './testing/core-harness.ts';

describe('leader commit rule', () => {
  it('commits entries of earlier terms only through an entry of the current term (Raft fig. 8)', () => {
    // Elected in term 4 with an entry from term 2 that no peer is known to have.
    const raft = new CoreHarness({ voters: ['a', 'b', 'c', 'd', 'e'], terms: [1, 2], term: 3 });
    raft.ticks(20);
    for (const from of ['b', 'c']) raft.receive(from, { type: 'preVoteReply', term: 4, granted: true });
    raft.sync();
    for (const from of ['b', 'c']) raft.receive(from, { type: 'voteReply', term: 4, granted: true });
    raft.sync();
    expect(raft.view).toMatchObject({ role: 'leader', term: 4, lastIndex: 3, stable: 3 });
    for (const from of ['b', 'c']) raft.receive(from, { type: 'appendReply', term: 4, match: 2 });
    expect(raft.view.commit).toBe(0);
    raft.receive('b', { type: 'appendReply', term: 4, match: 3 });
    expect(raft.view.commit).toBe(0);
    raft.receive('c', { type: 'appendReply', term: 4, match: 3 });
    expect(raft.view.commit).toBe(3);
  });

  it('can overwrite an uncommitted entry stored on a majority (Raft fig. 8)', () => {
    // One entry per message, so that the entry from the earlier term can arrive alone.
    const cluster = new Cluster({ size: 5, maxAppendBytes: 1 });
    const { network, nodes } = cluster;
    const s1 = cluster.node('n1');
    const s3 = cluster.node('n3');
    const s5 = cluster.node('n5');
    const connectOnly = (...ids: string[]) => {
      network.heal();
      network.drop(() => true);
      const others = nodes.map(({ id }) => id).filter((id) => !ids.includes(id));
      network.partition(ids, ...others.map((id) => [id]));
    };
    /** Advances by one message, one round of syncs or one tick of this node at a time. */
    const stepUntil = (id: string, done: () => boolean) => {
      for (let i = 0; i < 500 && !done(); i++) {
        if (network.inFlight.length > 0) cluster.deliver();
        else if (nodes.some(({ up, disk }) => up && disk.busy)) for (const node of nodes) node.sync();
        else cluster.tick(id);
      }
      expect(done()).toBe(true);
    };
    cluster.electNode('n1');
    connectOnly('n1', 'n2');
    const [command] = cluster.write('n1');
    cluster.settle();
    cluster.crash('n1');
    connectOnly('n3', 'n4', 'n5');
    stepUntil('n5', () => s5.isLeader);
    connectOnly();
    s5.sync();
    cluster.crash('n5');
    cluster.restart('n1');
    connectOnly('n1', 'n2', 'n3');
    stepUntil('n1', () => s1.isLeader);
    const matched = (id: string) => s1.view.progress.get(id)?.match ?? 0;
    stepUntil('n1', () => matched('n2') >= 2 && matched('n3') >= 2);
    expect(matched('n3')).toBe(2);
    expect(s1.view).toMatchObject({ commit: 1, lastIndex: 3 });
    expect([s1, cluster.node('n2'), s3].every(({ disk }) => disk.isDurable(2, 1))).toBe(true);
    cluster.crash('n1');
    cluster.restart('n5');
    connectOnly('n3', 'n4', 'n5');
    cluster.electNode('n5');
    cluster.restart('n1');
    network.heal();
    cluster.run(60);
    expect(new Set(nodes.map(({ machine }) => machine.index)).size).toBe(1);
    expect(cluster.clients.appliedAt.has(command!)).toBe(false);
  });

  it('does not count the leader until its disk has synced', () => {
    const raft = new CoreHarness().becomeLeader();
    raft.receive('b', { type: 'appendReply', term: raft.view.term, match: 1 });
    expect(raft.view.commit).toBe(0);
    raft.sync();
    expect(raft.view.commit).toBe(1);
  });

  it('commits before the leader has synced if the followers form a majority (dissertation §10.2.1)', () => {
    const raft = new CoreHarness().becomeLeader();
    for (const from of ['b', 'c'])
      raft.receive(from, { type: 'appendReply', term: raft.view.term, match: 1 });
    expect(raft.view).toMatchObject({ commit: 1, stable: 0 });
  });

  it('commits on a single node only after the sync', () => {
    const cluster = new Cluster({ size: 1 });
    cluster.tick(...Array.from({ length: 40 }, () => 'n1'));
    const node = cluster.node('n1');
    expect(node.isLeader).toBe(false);
    node.sync();
    expect(node.isLeader).toBe(true);
    const [command] = cluster.write('n1');
    expect(cluster.clients.appliedAt.has(command!)).toBe(false);
    node.sync();
    expect(cluster.clients.appliedAt.has(command!)).toBe(true);
    cluster.crash('n1');
    cluster.restart('n1');
    cluster.run(40);
    expect(node.machine.commands.map(({ data }) => data)).toEqual([command]);
  });

  it('keeps the commit index when a peer disconnects', () => {
    const raft = new CoreHarness().becomeLeader();
    raft.sync();
    const { term } = raft.view;
    raft.receive('b', { type: 'appendReply', term, match: 1 });
    raft.step({ type: 'disconnected', peer: 'b' });
    raft.step({ type: 'propose', ref: 1, payloads: [{ kind: 'noop' }] });
    raft.sync();
    expect(raft.view.commit).toBe(1);
    raft.receive('c', { type: 'appendReply', term, match: 2 });
    expect(raft.view.commit).toBe(2);
  });
});

describe('follower commit index', () => {
  it('never advances past the last index an append matched', () => {
    const raft = new CoreHarness({ terms: [1, 1, 1, 1, 1] });
    raft.receive('b', { type: 'append', term: 2, prevIndex: 2, prevTerm: 1, entries: [], commit: 5 });
    expect(raft.view).toMatchObject({ commit: 2, lastIndex: 5 });
  });

  it('is capped at the match index in heartbeats', () => {
    const raft = new CoreHarness({ terms: [1, 1, 1] }).becomeLeader();
    raft.sync();
    for (const from of ['b', 'c'])
      raft.receive(from, { type: 'appendReply', term: raft.view.term, match: from === 'b' ? 4 : 2 });
    expect(raft.view.commit).toBe(4);
    raft.sent();
    raft.ticks(2);
    const heartbeats = raft.sent().filter(({ message }) => message.type === 'heartbeat');
    expect(heartbeats.map(({ to, message }) => [to, 'commit' in message && message.commit])).toEqual([
      ['b', 4],
      ['c', 2],
    ]);
  });

  it('ignores a heartbeat that commits beyond the end of the log', () => {
    const raft = new CoreHarness({ terms: [] });
    raft.receive('b', { type: 'heartbeat', term: 1, commit: 500, round: 1 });
    expect(raft.view).toMatchObject({ commit: 0, leader: 'b' });
  });

  it('never decreases on a stale append, and committed entries are kept', () => {
    const raft = new CoreHarness({ terms: [1, 1, 1] });
    const append = { type: 'append', term: 2, prevIndex: 3, prevTerm: 1 } as const;
    raft.receive('b', { ...append, entries: entries(4, 2), commit: 4 });
    raft.receive('b', { ...append, prevIndex: 1, entries: entries(2, 1), commit: 1 });
    expect(raft.view).toMatchObject({ commit: 4, lastIndex: 4 });
    const contradiction = raft.receive('b', { ...append, prevIndex: 3, entries: entries(4, 1), commit: 4 });
    expect(contradiction).toContainEqual(expect.objectContaining({ type: 'dropped' }));
    expect(raft.view).toMatchObject({ commit: 4, lastIndex: 4, lastTerm: 2 });
  });
});
