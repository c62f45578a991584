/** Leadership transfer, suspend and resume. */
import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { CoreHarness } from './testing/core-harness.ts';
import type { NodeId } from './types.ts';

const leader = () => {
  const raft = new CoreHarness({
    fallbackConfiguration: { voters: ['a', 'b', 'c'], outgoing: [], learners: ['l'] },
  }).becomeLeader();
  raft.sync();
  raft.receive('b', { type: 'appendReply', term: raft.view.term, match: 1 });
  raft.sent();
  return raft;
};
const ack = (raft: CoreHarness, from: NodeId, match: number) =>
  raft.receive(from, { type: 'appendReply', term: raft.view.term, match });
const propose = (raft: CoreHarness) =>
  raft.step({ type: 'propose', ref: 1, payloads: [{ kind: 'command', data: 'x' }] });
const timeoutNowTargets = (raft: CoreHarness) =>
  raft.sent().flatMap(({ to, message }) => (message.type === 'timeoutNow' ? [to] : []));

describe('leadership transfer', () => {
  it('completes without any tick passing (dissertation §3.10)', () => {
    const cluster = new Cluster({ size: 3 });
    const first = cluster.electNode('n1');
    const { term } = first.view;
    cluster.write('n1', 5);
    cluster.transfer('n1', 'n3');
    cluster.settle();
    expect(cluster.leader?.view).toMatchObject({ id: 'n3', term: term + 1 });
    expect(first.view).toMatchObject({ role: 'follower', leader: 'n3' });
    expect(cluster.checker.committed.filter(({ payload }) => payload.kind === 'command')).toHaveLength(5);
  });

  it('waits until the target has acknowledged the whole log', () => {
    const raft = leader();
    propose(raft);
    raft.step({ type: 'transfer', to: 'c' });
    expect(timeoutNowTargets(raft)).toEqual([]);
    ack(raft, 'c', 1);
    expect(timeoutNowTargets(raft)).toEqual([]);
    ack(raft, 'c', 2);
    expect(timeoutNowTargets(raft)).toEqual(['c']);
  });

  it('waits for the target to sync the entries it received', () => {
    const cluster = new Cluster({ size: 3 });
    cluster.electNode('n1');
    cluster.write('n1');
    while (cluster.network.inFlight.length > 0) cluster.deliver();
    cluster.transfer('n1', 'n2');
    while (cluster.network.inFlight.length > 0) cluster.deliver();
    expect(cluster.node('n2').view).toMatchObject({ role: 'follower', lastIndex: 2 });
    cluster.settle();
    expect(cluster.node('n2').isLeader).toBe(true);
  });

  it('rejects proposals and both local and forwarded reads while in progress', () => {
    const raft = leader();
    raft.step({ type: 'transfer', to: 'c' });
    expect(raft.view.transferringTo).toBe('c');
    expect(propose(raft)).toContainEqual({
      type: 'notProposed',
      ref: 1,
      reason: 'transferring',
      leader: 'a',
    });
    expect(raft.step({ type: 'read', ref: 2 })).toEqual([{ type: 'notReadable', ref: 2 }]);
    raft.receive('b', { type: 'readIndex', term: raft.view.term, ref: 3 });
    expect(raft.sent()).toContainEqual({
      to: 'b',
      message: { type: 'readIndexReply', term: raft.view.term, ref: 3, index: null },
    });
  });

  it('to a dead node is aborted after an election timeout', () => {
    const raft = leader();
    propose(raft);
    raft.step({ type: 'transfer', to: 'c' });
    const tickWithQuorum = (ticks: number) => {
      for (let tick = 0; tick < ticks; tick++) {
        raft.receive('b', { type: 'heartbeatReply', term: raft.view.term, round: 0 });
        raft.ticks(1);
      }
    };
    tickWithQuorum(9);
    expect(raft.view.transferringTo).toBe('c');
    tickWithQuorum(1);
    expect(raft.view).toMatchObject({ role: 'leader', transferringTo: null });
    expect(propose(raft)).toContainEqual(expect.objectContaining({ type: 'proposed' }));
    ack(raft, 'c', raft.view.lastIndex);
    expect(timeoutNowTargets(raft)).toEqual([]);
  });

  it('is not extended by a repeated request', () => {
    const raft = leader();
    raft.step({ type: 'transfer', to: 'c' });
    for (let tick = 0; tick < 10; tick++) {
      raft.receive('b', { type: 'heartbeatReply', term: raft.view.term, round: 0 });
      raft.step({ type: 'transfer', to: 'c' });
      raft.ticks(1);
    }
    expect(raft.view.transferringTo).toBeNull();
  });

  it('can be redirected to another target', () => {
    const raft = leader();
    raft.step({ type: 'transfer', to: 'c' });
    raft.step({ type: 'transfer', to: 'b' });
    expect(raft.view.transferringTo).toBe('b');
    expect(timeoutNowTargets(raft)).toEqual(['b']);
  });

  it.each(['a', 'l', 'x'])('to %s (the leader or a non-voter) is ignored', (to) => {
    const raft = leader();
    raft.step({ type: 'transfer', to });
    expect(raft.view.transferringTo).toBeNull();
    expect(propose(raft)).toContainEqual(expect.objectContaining({ type: 'proposed' }));
  });

  it('is ignored on a follower', () => {
    const raft = new CoreHarness();
    expect(raft.step({ type: 'transfer', to: 'b' })).toEqual([]);
  });

  it('resends a lost timeoutNow with the next heartbeat', () => {
    const cluster = new Cluster({ size: 3 });
    cluster.electNode('n1');
    cluster.transfer('n1', 'n2');
    cluster.network.drop(({ message }) => message.type === 'timeoutNow');
    cluster.run(5);
    expect(cluster.leader?.id).toBe('n2');
  });
});

describe('a node receiving timeoutNow', () => {
  const follower = (overrides: ConstructorParameters<typeof CoreHarness>[0] = {}) => {
    const raft = new CoreHarness({ term: 1, ...overrides });
    raft.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    raft.sync();
    raft.sent();
    return raft;
  };
  const sendTimeoutNow = (raft: CoreHarness, from: NodeId = 'b', term = 1) =>
    raft.receive(from, { type: 'timeoutNow', term });

  it('skips the pre-vote and requests votes with the transfer flag', () => {
    const raft = follower();
    sendTimeoutNow(raft);
    expect(raft.sent()).toEqual([]);
    raft.sync();
    expect(raft.sent().map(({ message }) => message)).toEqual([
      { type: 'vote', term: 2, lastIndex: 0, lastTerm: 0, transfer: true },
      { type: 'vote', term: 2, lastIndex: 0, lastTerm: 0, transfer: true },
    ]);
  });

  it('ignores duplicates', () => {
    const raft = follower();
    sendTimeoutNow(raft);
    sendTimeoutNow(raft);
    raft.sync();
    sendTimeoutNow(raft);
    expect(raft.view).toMatchObject({ role: 'candidate', term: 2 });
    raft.receive('c', { type: 'voteReply', term: 2, granted: true });
    sendTimeoutNow(raft);
    expect(raft.view).toMatchObject({ role: 'leader', term: 2 });
  });

  it.each<[string, CoreHarness, NodeId, number]>([
    [
      'a learner',
      follower({ fallbackConfiguration: { voters: ['b', 'c'], outgoing: [], learners: ['a'] } }),
      'b',
      1,
    ],
    ['removed', follower({ voters: ['b', 'c'] }), 'b', 1],
    ['damaged', follower({ damaged: true }), 'b', 1],
    ['asked by a non-leader', follower(), 'c', 1],
    ['asked by the leader of an earlier term', follower(), 'b', 0],
  ])('does not campaign if it is %s', (_, raft, from, term) => {
    sendTimeoutNow(raft, from, term);
    raft.sync();
    expect(raft.view).toMatchObject({ role: 'follower', term: 1, leader: 'b' });
    expect(raft.sent()).toEqual([]);
  });

  it('gets votes from the active leader and its followers', () => {
    const vote = { type: 'vote', term: 2, lastIndex: 9, lastTerm: 1, transfer: true } as const;
    const raft = follower();
    raft.receive('c', { ...vote, transfer: false });
    expect(raft.view).toMatchObject({ term: 1, leader: 'b', vote: null });
    raft.receive('c', vote);
    expect(raft.view).toMatchObject({ term: 2, leader: null, vote: 'c' });
    const leading = leader();
    const { term } = leading.view;
    leading.receive('c', { ...vote, term: term + 1, lastTerm: term });
    expect(leading.view).toMatchObject({ role: 'follower', term: term + 1, vote: 'c' });
  });

  it('gets no vote if its log is shorter', () => {
    const raft = follower({ terms: [1, 1] });
    raft.receive('c', { type: 'vote', term: 2, lastIndex: 1, lastTerm: 1, transfer: true });
    expect(raft.view).toMatchObject({ term: 2, vote: null });
  });
});

describe('before suspending', () => {
  it('a leader steps down immediately and fails pending reads', () => {
    const raft = leader();
    raft.step({ type: 'read', ref: 4 });
    const effects = raft.step({ type: 'stepDown' });
    expect(effects).toContainEqual({ type: 'notReadable', ref: 4 });
    expect(effects).toContainEqual(
      expect.objectContaining({ type: 'leadership', role: 'follower', leader: null }),
    );
  });

  it('a candidate abandons its campaign', () => {
    const raft = new CoreHarness();
    raft.ticks(20);
    expect(raft.view.role).toBe('preCandidate');
    raft.step({ type: 'stepDown' });
    raft.receive('b', { type: 'preVoteReply', term: 1, granted: true });
    expect(raft.view).toMatchObject({ role: 'follower', term: 0 });
  });

  it('a follower does nothing', () => {
    const raft = new CoreHarness();
    raft.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    expect(raft.step({ type: 'stepDown' })).toEqual([]);
    expect(raft.view.leader).toBe('b');
  });
});

describe('a resumed node', () => {
  const suspendedFollower = () => {
    const raft = new CoreHarness();
    raft.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    raft.sync();
    raft.ticks(9);
    raft.sent();
    return raft;
  };

  it('waits a full election timeout before campaigning', () => {
    const raft = suspendedFollower();
    raft.step({ type: 'listen' });
    expect(raft.view).toMatchObject({ leader: 'b', term: 1 });
    raft.ticks(9);
    expect(raft.view.role).toBe('follower');
    raft.ticks(11);
    expect(raft.view.role).toBe('preCandidate');
  });

  it('waits even if its connections have closed', () => {
    const raft = suspendedFollower();
    raft.step({ type: 'listen' });
    raft.step({ type: 'disconnected', peer: 'b' });
    expect(raft.view.leader).toBeNull();
    raft.ticks(9);
    expect(raft.view.role).toBe('follower');
    raft.ticks(11);
    expect(raft.view.role).toBe('preCandidate');
  });

  it('reacts quickly to a disconnect again after hearing from a leader', () => {
    const raft = suspendedFollower();
    raft.step({ type: 'listen' });
    raft.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 2 });
    raft.step({ type: 'disconnected', peer: 'b' });
    raft.ticks(3);
    expect(raft.view.role).toBe('preCandidate');
  });

  it('steps down if it was leader', () => {
    const raft = leader();
    raft.step({ type: 'listen' });
    expect(raft.view).toMatchObject({ role: 'follower', leader: null });
  });
});
