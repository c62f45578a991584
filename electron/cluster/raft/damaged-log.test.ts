/** A node whose disk lost entries that it had acknowledged. */
import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { entries, CoreHarness } from './testing/core-harness.ts';

describe('a node with a damaged log', () => {
  const damaged = (options = {}) => new CoreHarness({ terms: [1, 1, 2], term: 3, damaged: true, ...options });

  it('grants neither votes nor pre-votes', () => {
    const raft = damaged();
    raft.receive('b', { type: 'preVote', term: 4, lastIndex: 100, lastTerm: 3 });
    raft.receive('b', { type: 'vote', term: 4, lastIndex: 100, lastTerm: 3, transfer: false });
    raft.sync();
    expect(raft.sent().map(({ message }) => message)).toEqual([
      { type: 'preVoteReply', term: 3, granted: false },
      { type: 'voteReply', term: 4, granted: false },
    ]);
    expect(raft.view.vote).toBeNull();
  });

  it('never campaigns, even without a leader', () => {
    const raft = damaged();
    raft.ticks(200);
    raft.step({ type: 'disconnected', peer: 'b' });
    raft.ticks(200);
    expect(raft.sent()).toEqual([]);
    expect(raft.view.role).toBe('follower');
  });

  it('ignores its stored commit index, which may cover truncated entries', () => {
    const raft = damaged({ commit: 3 });
    raft.ticks(1);
    expect(raft.view.commit).toBe(0);
    expect(raft.emitted.filter(({ type }) => type === 'apply')).toEqual([]);
  });

  it('trusts its stored commit index if it is the sole voter', () => {
    const raft = damaged({ voters: ['a'], commit: 3 });
    raft.ticks(1);
    expect(raft.view.commit).toBe(3);
  });

  it('continues with the remaining entries if it is the sole voter', () => {
    const raft = damaged({ voters: ['a'], commit: 2 });
    raft.ticks(40);
    raft.sync();
    raft.sync();
    expect(raft.view).toMatchObject({ role: 'leader', damaged: false });
    expect(raft.view.commit).toBe(raft.view.lastIndex);
    expect(raft.emitted).toContainEqual({ type: 'healed' });
  });

  it('does not act as sole voter if the entry that added voters may be lost', () => {
    const hardState = { term: 1, vote: null, commit: 2, othersVote: true as const };
    const restored = { hardState, snapshot: null, entries: entries(1, 1, 1), damaged: true };
    const raft = new CoreHarness({ voters: ['a'], restored });
    raft.ticks(100);
    expect(raft.view).toMatchObject({ role: 'follower', commit: 0, damaged: true });
    // Later writes keep `othersVote`, so this also holds after a restart.
    raft.receive('b', { type: 'heartbeat', term: 5, commit: 0, round: 1 });
    expect(raft.emitted.filter(({ type }) => type === 'persist')).toEqual([
      expect.objectContaining({ hardState: { term: 5, vote: null, commit: 0, othersVote: true } }),
    ]);
  });

  it('does not elect itself after losing the entry that added voters', () => {
    const cluster = new Cluster({ size: 1, learners: 2 });
    cluster.elect();
    cluster.write('n1', 3);
    cluster.settle();
    cluster.reconfigure('n1', { voters: ['n1', 'n2', 'n3'] });
    cluster.settle();
    cluster.damage('n1', 2);
    cluster.isolate('n1');
    cluster.restart('n1');
    expect(cluster.node('n1').view.configuration.voters).toEqual(['n1']);
    cluster.run(10 * cluster.electionTicks);
    expect(cluster.node('n1').isLeader).toBe(false);
    cluster.write(cluster.leader!.id);
    cluster.network.heal();
    cluster.run(4 * cluster.electionTicks);
    expect(cluster.node('n1').view).toMatchObject({ damaged: false, configuration: { outgoing: [] } });
    expect(cluster.node('n1').machine.commands).toHaveLength(4);
  });

  it('ignores the commit index in heartbeats, since the leader has a stale match index', () => {
    const raft = damaged();
    raft.receive('b', { type: 'heartbeat', term: 3, commit: 3, round: 1 });
    expect(raft.view.commit).toBe(0);
    raft.receive('b', { type: 'heartbeat', term: 3, commit: 500, round: 2 });
    expect(raft.view.commit).toBe(0);
  });

  it('is not healed by the leader of the term in which it was damaged', () => {
    const raft = damaged();
    raft.receive('b', {
      type: 'append',
      term: 3,
      prevIndex: 3,
      prevTerm: 2,
      entries: entries(4, 3),
      commit: 4,
    });
    raft.sync();
    expect(raft.view).toMatchObject({ commit: 4, stable: 4, damaged: true });
  });

  it('is healed only once an entry of a later term is committed and synced', () => {
    const raft = damaged();
    const append = { type: 'append', term: 4, prevIndex: 3, prevTerm: 2 } as const;
    raft.receive('b', { ...append, entries: entries(4, 4), commit: 3 });
    raft.sync();
    expect(raft.view).toMatchObject({ commit: 3, stable: 4, damaged: true });
    // Entry 5 need not be synced: everything earlier leaders committed precedes entry 4.
    raft.receive('b', { ...append, prevIndex: 4, prevTerm: 4, entries: entries(5, 4), commit: 5 });
    expect(raft.view).toMatchObject({ commit: 5, stable: 4, damaged: false });
    raft.sync();
    raft.ticks(40);
    expect(raft.sent().some(({ message }) => message.type === 'preVote')).toBe(true);
  });

  it('is not healed by a committed entry that is not synced yet', () => {
    const raft = damaged();
    raft.receive('b', {
      type: 'append',
      term: 4,
      prevIndex: 3,
      prevTerm: 2,
      entries: entries(4, 4),
      commit: 4,
    });
    expect(raft.view).toMatchObject({ commit: 4, stable: 3, damaged: true });
    expect(raft.sync()).toContainEqual({ type: 'healed' });
    expect(raft.view.damaged).toBe(false);
  });
});

describe('a cluster with a damaged node', () => {
  it('restores the lost entries, but lets the node vote only after a new election', () => {
    const cluster = new Cluster({ size: 3 });
    const leader = cluster.electNode('n1');
    const commands = [...cluster.write('n1', 5), ...cluster.write('n1', 5)];
    cluster.settle();
    cluster.damage('n2', 2);
    cluster.restart('n2');
    expect(cluster.node('n2').view.damaged).toBe(true);
    cluster.run(10);
    expect(cluster.node('n2').machine.commands.map(({ data }) => data)).toEqual(commands);
    expect(cluster.node('n2').view).toMatchObject({ damaged: true, leader: leader.id });
    cluster.crash('n1');
    cluster.crash('n3');
    cluster.restart('n3');
    cluster.run(100);
    expect(cluster.leader).toBeNull();
    cluster.restart('n1');
    cluster.elect();
    cluster.run(10);
    expect(cluster.node('n2').view.damaged).toBe(false);
    expect(cluster.node('n2').disk.damaged).toBe(false);
  });
});
