/** Leadership transfer, suspend and resume. */
import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { Lone } from './testing/lone.ts';
import type { NodeId } from './types.ts';

const leader = () => {
  const lone = new Lone({
    fallbackConfiguration: { voters: ['a', 'b', 'c'], outgoing: [], learners: ['l'] },
  }).lead();
  lone.sync();
  lone.receive('b', { type: 'appendReply', term: lone.view.term, match: 1 });
  lone.sent();
  return lone;
};
const ack = (lone: Lone, from: NodeId, match: number) =>
  lone.receive(from, { type: 'appendReply', term: lone.view.term, match });
const propose = (lone: Lone) =>
  lone.step({ type: 'propose', ref: 1, payloads: [{ kind: 'command', data: 'x' }] });
const told = (lone: Lone) =>
  lone.sent().flatMap(({ to, message }) => (message.type === 'timeoutNow' ? [to] : []));

describe("leadership transfer", () => {
  it("completes without any tick passing (dissertation §3.10)", () => {
    const cluster = new Cluster({ size: 3 });
    const first = cluster.electThis('n1');
    const { term } = first.view;
    cluster.write('n1', 5);
    cluster.transfer('n1', 'n3');
    cluster.settle();
    expect(cluster.leader?.view).toMatchObject({ id: 'n3', term: term + 1 });
    expect(first.view).toMatchObject({ role: 'follower', leader: 'n3' });
    expect(cluster.checker.committed.filter(({ payload }) => payload.kind === 'command')).toHaveLength(5);
  });

  it("waits until the target has acknowledged the whole log", () => {
    const lone = leader();
    propose(lone);
    lone.step({ type: 'transfer', to: 'c' });
    expect(told(lone)).toEqual([]);
    ack(lone, 'c', 1);
    expect(told(lone)).toEqual([]);
    ack(lone, 'c', 2);
    expect(told(lone)).toEqual(['c']);
  });

  it("waits for the target to sync the entries it received", () => {
    const cluster = new Cluster({ size: 3 });
    cluster.electThis('n1');
    cluster.write('n1');
    while (cluster.network.underWay.length > 0) cluster.deliver();
    cluster.transfer('n1', 'n2');
    while (cluster.network.underWay.length > 0) cluster.deliver();
    expect(cluster.node('n2').view).toMatchObject({ role: 'follower', lastIndex: 2 });
    cluster.settle();
    expect(cluster.node('n2').leads).toBe(true);
  });

  it("rejects proposals and both local and forwarded reads while in progress", () => {
    const lone = leader();
    lone.step({ type: 'transfer', to: 'c' });
    expect(lone.view.transferringTo).toBe('c');
    expect(propose(lone)).toContainEqual({
      type: 'notProposed',
      ref: 1,
      reason: 'transferring',
      leader: 'a',
    });
    expect(lone.step({ type: 'read', ref: 2 })).toEqual([{ type: 'notReadable', ref: 2 }]);
    lone.receive('b', { type: 'readIndex', term: lone.view.term, ref: 3 });
    expect(lone.sent()).toContainEqual({
      to: 'b',
      message: { type: 'readIndexReply', term: lone.view.term, ref: 3, index: null },
    });
  });

  it("to a dead node is aborted after an election timeout", () => {
    const lone = leader();
    propose(lone);
    lone.step({ type: 'transfer', to: 'c' });
    const alive = (ticks: number) => {
      for (let tick = 0; tick < ticks; tick++) {
        lone.receive('b', { type: 'heartbeatReply', term: lone.view.term, round: 0 });
        lone.ticks(1);
      }
    };
    alive(9);
    expect(lone.view.transferringTo).toBe('c');
    alive(1);
    expect(lone.view).toMatchObject({ role: 'leader', transferringTo: null });
    expect(propose(lone)).toContainEqual(expect.objectContaining({ type: 'proposed' }));
    ack(lone, 'c', lone.view.lastIndex);
    expect(told(lone)).toEqual([]);
  });

  it("is not extended by a repeated request", () => {
    const lone = leader();
    lone.step({ type: 'transfer', to: 'c' });
    for (let tick = 0; tick < 10; tick++) {
      lone.receive('b', { type: 'heartbeatReply', term: lone.view.term, round: 0 });
      lone.step({ type: 'transfer', to: 'c' });
      lone.ticks(1);
    }
    expect(lone.view.transferringTo).toBeNull();
  });

  it("can be redirected to another target", () => {
    const lone = leader();
    lone.step({ type: 'transfer', to: 'c' });
    lone.step({ type: 'transfer', to: 'b' });
    expect(lone.view.transferringTo).toBe('b');
    expect(told(lone)).toEqual(['b']);
  });

  it.each(['a', 'l', 'x'])("to %s (the leader or a non-voter) is ignored", (to) => {
    const lone = leader();
    lone.step({ type: 'transfer', to });
    expect(lone.view.transferringTo).toBeNull();
    expect(propose(lone)).toContainEqual(expect.objectContaining({ type: 'proposed' }));
  });

  it("is ignored on a follower", () => {
    const lone = new Lone();
    expect(lone.step({ type: 'transfer', to: 'b' })).toEqual([]);
  });

  it("resends a lost timeoutNow with the next heartbeat", () => {
    const cluster = new Cluster({ size: 3 });
    cluster.electThis('n1');
    cluster.transfer('n1', 'n2');
    cluster.network.lose(({ message }) => message.type === 'timeoutNow');
    cluster.run(5);
    expect(cluster.leader?.id).toBe('n2');
  });
});

describe("a node receiving timeoutNow", () => {
  const follower = (more: ConstructorParameters<typeof Lone>[0] = {}) => {
    const lone = new Lone({ term: 1, ...more });
    lone.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    lone.sync();
    lone.sent();
    return lone;
  };
  const tell = (lone: Lone, from: NodeId = 'b', term = 1) => lone.receive(from, { type: 'timeoutNow', term });

  it("skips the pre-vote and requests votes with the transfer flag", () => {
    const lone = follower();
    tell(lone);
    expect(lone.sent()).toEqual([]);
    lone.sync();
    expect(lone.sent().map(({ message }) => message)).toEqual([
      { type: 'vote', term: 2, lastIndex: 0, lastTerm: 0, transfer: true },
      { type: 'vote', term: 2, lastIndex: 0, lastTerm: 0, transfer: true },
    ]);
  });

  it("ignores duplicates", () => {
    const lone = follower();
    tell(lone);
    tell(lone);
    lone.sync();
    tell(lone);
    expect(lone.view).toMatchObject({ role: 'candidate', term: 2 });
    lone.receive('c', { type: 'voteReply', term: 2, granted: true });
    tell(lone);
    expect(lone.view).toMatchObject({ role: 'leader', term: 2 });
  });

  it.each<[string, Lone, NodeId, number]>([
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
  ])("does not campaign if it is %s", (_, lone, from, term) => {
    tell(lone, from, term);
    lone.sync();
    expect(lone.view).toMatchObject({ role: 'follower', term: 1, leader: 'b' });
    expect(lone.sent()).toEqual([]);
  });

  it("gets votes from the active leader and its followers", () => {
    const vote = { type: 'vote', term: 2, lastIndex: 9, lastTerm: 1, transfer: true } as const;
    const lone = follower();
    lone.receive('c', { ...vote, transfer: false });
    expect(lone.view).toMatchObject({ term: 1, leader: 'b', vote: null });
    lone.receive('c', vote);
    expect(lone.view).toMatchObject({ term: 2, leader: null, vote: 'c' });
    const leading = leader();
    const { term } = leading.view;
    leading.receive('c', { ...vote, term: term + 1, lastTerm: term });
    expect(leading.view).toMatchObject({ role: 'follower', term: term + 1, vote: 'c' });
  });

  it("gets no vote if its log is shorter", () => {
    const lone = follower({ terms: [1, 1] });
    lone.receive('c', { type: 'vote', term: 2, lastIndex: 1, lastTerm: 1, transfer: true });
    expect(lone.view).toMatchObject({ term: 2, vote: null });
  });
});

describe("before suspending", () => {
  it("a leader steps down immediately and fails pending reads", () => {
    const lone = leader();
    lone.step({ type: 'read', ref: 4 });
    const effects = lone.step({ type: 'stepDown' });
    expect(effects).toContainEqual({ type: 'notReadable', ref: 4 });
    expect(effects).toContainEqual(
      expect.objectContaining({ type: 'leadership', role: 'follower', leader: null }),
    );
  });

  it("a candidate abandons its campaign", () => {
    const lone = new Lone();
    lone.ticks(20);
    expect(lone.view.role).toBe('preCandidate');
    lone.step({ type: 'stepDown' });
    lone.receive('b', { type: 'preVoteReply', term: 1, granted: true });
    expect(lone.view).toMatchObject({ role: 'follower', term: 0 });
  });

  it("a follower does nothing", () => {
    const lone = new Lone();
    lone.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    expect(lone.step({ type: 'stepDown' })).toEqual([]);
    expect(lone.view.leader).toBe('b');
  });
});

describe("a resumed node", () => {
  const slept = () => {
    const lone = new Lone();
    lone.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    lone.sync();
    lone.ticks(9);
    lone.sent();
    return lone;
  };

  it("waits a full election timeout before campaigning", () => {
    const lone = slept();
    lone.step({ type: 'listen' });
    expect(lone.view).toMatchObject({ leader: 'b', term: 1 });
    lone.ticks(9);
    expect(lone.view.role).toBe('follower');
    lone.ticks(11);
    expect(lone.view.role).toBe('preCandidate');
  });

  it("waits even if its connections have closed", () => {
    const lone = slept();
    lone.step({ type: 'listen' });
    lone.step({ type: 'disconnected', peer: 'b' });
    expect(lone.view.leader).toBeNull();
    lone.ticks(9);
    expect(lone.view.role).toBe('follower');
    lone.ticks(11);
    expect(lone.view.role).toBe('preCandidate');
  });

  it("reacts quickly to a disconnect again after hearing from a leader", () => {
    const lone = slept();
    lone.step({ type: 'listen' });
    lone.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 2 });
    lone.step({ type: 'disconnected', peer: 'b' });
    lone.ticks(3);
    expect(lone.view.role).toBe('preCandidate');
  });

  it("steps down if it was leader", () => {
    const lone = leader();
    lone.step({ type: 'listen' });
    expect(lone.view).toMatchObject({ role: 'follower', leader: null });
  });
});
