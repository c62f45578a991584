import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { CoreHarness, type HarnessOptions } from './testing/core-harness.ts';
import type { Configuration, Input, NodeId } from './types.ts';

type Reconfigure = Extract<Input, { type: 'reconfigure' }>;

/** Node a leads a, b and c, and has committed an entry of its own term. */
const leader = (options: HarnessOptions = {}) => {
  const raft = new CoreHarness(options).becomeLeader();
  raft.sync();
  if (raft.view.commit === 0) raft.receive('b', { type: 'appendReply', term: raft.view.term, match: 1 });
  expect(raft.view).toMatchObject({ role: 'leader', commit: raft.view.lastIndex });
  raft.sent();
  return raft;
};
const change = (raft: CoreHarness, voters: NodeId[], overrides: Partial<Reconfigure> = {}) =>
  raft.step({
    type: 'reconfigure',
    ref: 7,
    basedOn: raft.view.configurationIndex,
    voters,
    learners: [],
    data: 'reason',
    ...overrides,
  });
const ack = (raft: CoreHarness, from: NodeId, match = raft.view.lastIndex) =>
  raft.receive(from, { type: 'appendReply', term: raft.view.term, match });
const reasonOf = (effects: ReturnType<CoreHarness['step']>) =>
  effects.map((effect) => (effect.type === 'notProposed' ? effect.reason : effect.type));
const appended = (raft: CoreHarness) =>
  raft.emitted.flatMap((effect) =>
    effect.type === 'persist' ? effect.entries.filter(({ payload }) => payload.kind === 'configuration') : [],
  );

describe('a voter change', () => {
  it('enters the joint configuration as soon as it is appended (Raft §6)', () => {
    const raft = leader();
    const effects = change(raft, ['a', 'd', 'e'], { learners: ['b'] });
    expect(effects).toContainEqual({
      type: 'proposed',
      ref: 7,
      term: raft.view.term,
      firstIndex: 2,
      lastIndex: 2,
    });
    const configuration: Configuration = {
      voters: ['a', 'd', 'e'],
      outgoing: ['a', 'b', 'c'],
      learners: ['b'],
    };
    expect(raft.view).toMatchObject({ configuration, configurationIndex: 2, configurationCommitted: false });
    expect([...raft.view.progress.keys()].sort()).toEqual(['b', 'c', 'd', 'e']);
    expect(raft.sent().map(({ to }) => to)).toEqual(expect.arrayContaining(['d', 'e']));
  });

  it('gives a promoted learner a full election timeout to respond', () => {
    const raft = leader({
      fallbackConfiguration: { voters: ['a', 'b', 'c'], outgoing: [], learners: ['d'] },
    });
    for (let tick = 0; tick < 100; tick++) {
      raft.receive('b', { type: 'heartbeatReply', term: raft.view.term, round: 0 });
      raft.ticks(1);
    }
    expect(raft.view.role).toBe('leader');
    change(raft, ['a', 'c', 'd']);
    raft.ticks(1);
    expect(raft.view.role).toBe('leader');
  });

  it('commits with both majorities, then leaves the joint configuration with the same data', () => {
    const raft = leader();
    change(raft, ['a', 'd', 'e']);
    raft.sync();
    ack(raft, 'b');
    expect(raft.view.commit).toBe(1);
    ack(raft, 'd');
    expect(raft.view).toMatchObject({
      commit: 2,
      configuration: { voters: ['a', 'd', 'e'], outgoing: [], learners: [] },
      configurationIndex: 3,
      configurationCommitted: false,
    });
    raft.sync();
    // Outgoing voters no longer count.
    ack(raft, 'b');
    ack(raft, 'c');
    expect(raft.view.commit).toBe(2);
    ack(raft, 'd');
    expect(raft.view).toMatchObject({ commit: 3, configurationCommitted: true });
    expect(appended(raft).map(({ payload }) => 'data' in payload && payload.data)).toEqual([
      'reason',
      'reason',
    ]);
  });

  it('notifies removed members of the commit, then stops tracking them', () => {
    const raft = leader();
    change(raft, ['a', 'b']);
    raft.sync();
    for (const peer of ['b', 'c']) ack(raft, peer);
    raft.sync();
    ack(raft, 'c');
    raft.sent();
    ack(raft, 'b');
    expect(raft.sent()).toContainEqual({
      to: 'c',
      message: expect.objectContaining({ type: 'append', prevIndex: 3, commit: 3 }) as unknown,
    });
    expect([...raft.view.progress.keys()]).toEqual(['b']);
    expect(ack(raft, 'c').map(({ type }) => type)).toEqual(['dropped']);
  });

  it('can go from one voter to three in one step', () => {
    const cluster = new Cluster({ size: 1, learners: 2 });
    cluster.elect();
    cluster.write('n1', 5);
    cluster.settle();
    cluster.reconfigure('n1', { voters: ['n1', 'n2', 'n3'] });
    cluster.settle();
    expect(cluster.node('n3').view.configuration.voters).toEqual(['n1', 'n2', 'n3']);
    cluster.crash('n1');
    cluster.run(4 * cluster.electionTicks);
    expect(cluster.leader?.id).toMatch(/n2|n3/);
    cluster.write(cluster.leader!.id);
    cluster.settle();
    expect(cluster.leader!.view.commit).toBe(cluster.leader!.view.lastIndex);
  });

  it('releases a read that was waiting for removed voters', () => {
    const raft = leader({ voters: ['a', 'b'] });
    change(raft, ['a']);
    raft.sync();
    raft.step({ type: 'read', ref: 1 });
    expect(raft.emitted.some(({ type }) => type === 'readable')).toBe(false);
    ack(raft, 'b', 2);
    expect(raft.emitted).toContainEqual({ type: 'readable', ref: 1, index: 1 });
  });
});

describe('learners', () => {
  it('are added and removed by a single entry and never count towards a quorum', () => {
    const raft = leader();
    change(raft, ['c', 'b', 'a'], { learners: ['d', 'e'] });
    expect(raft.view.configuration).toEqual({ voters: ['c', 'b', 'a'], outgoing: [], learners: ['d', 'e'] });
    raft.sync();
    for (const learner of ['d', 'e']) ack(raft, learner);
    expect(raft.view.commit).toBe(1);
    ack(raft, 'c');
    expect(raft.view).toMatchObject({ commit: 2, configurationCommitted: true });
    change(raft, ['c', 'b', 'a'], { learners: ['e'] });
    expect([...raft.view.progress.keys()].sort()).toEqual(['b', 'c', 'd', 'e']);
    raft.sync();
    ack(raft, 'c');
    expect([...raft.view.progress.keys()].sort()).toEqual(['b', 'c', 'e']);
  });

  it('with an empty disk catch up by snapshot if the log is compacted', () => {
    const cluster = new Cluster({ size: 3, keepBehindSnapshot: 0 });
    cluster.electNode('n1');
    cluster.write('n1', 20);
    cluster.settle();
    cluster.node('n1').compact();
    cluster.settle();
    const joiner = cluster.join();
    cluster.reconfigure('n1', { voters: ['n1', 'n2', 'n3'], learners: ['n4'] });
    cluster.run(2 * cluster.electionTicks);
    expect(joiner.machine.commands).toEqual(cluster.node('n1').machine.commands);
    expect(joiner.view.configuration.learners).toEqual(['n4']);
  });

  it('get continuous writes in batches, less often the more learners there are', () => {
    const sentIn40Ticks = (learners: number) => {
      // No heartbeat falls within the test.
      const timing = { electionTicks: 100, heartbeatTicks: 50, learnerHeartbeatTicks: 50 };
      const cluster = new Cluster({ size: 3, learners, ...timing, maxAppendBytes: 10_000 });
      cluster.electNode('n1');
      cluster.run(5);
      const sent = new Set<unknown>();
      for (let n = 0; n < 40; n++) {
        cluster.write('n1');
        cluster.settle({
          packet: (packet) => {
            if (packet.to === 'n4' && packet.message.type === 'append') sent.add(packet);
            return false;
          },
        });
        cluster.tick('n1');
      }
      cluster.run(5);
      expect(cluster.node('n4').machine.commands).toHaveLength(40);
      return sent.size;
    };
    // One append and one commit notice per write.
    expect(sentIn40Ticks(5)).toBe(80);
    // Two messages for the first write, then one every five ticks.
    expect(sentIn40Ticks(25)).toBe(2 + 7);
  });

  it('get entries immediately if their own write or read is waiting', () => {
    const cluster = new Cluster({ size: 3, learners: 25 });
    cluster.electNode('n1');
    cluster.settle();
    // Use up the learners' send quota.
    for (const count of [1, 2]) {
      cluster.write('n1', count);
      cluster.settle();
    }
    const commandsOf = (id: NodeId) => cluster.node(id).machine.commands.length;
    expect(commandsOf('n4')).toBeLessThan(3);
    cluster.write('n1', 1, ['n4']);
    // Writes from other nodes must not delay it.
    cluster.write('n1');
    cluster.write('n1');
    cluster.settle();
    cluster.tick('n1');
    cluster.settle();
    const fewer = (than: number): unknown => expect.toSatisfy((count: number) => count < than);
    expect([commandsOf('n4') >= 4, commandsOf('n5')]).toEqual([true, fewer(4)]);
    cluster.read('n5');
    cluster.settle();
    cluster.tick('n1');
    cluster.settle();
    expect([commandsOf('n5'), commandsOf('n6')]).toEqual([6, fewer(6)]);
  });

  it('unaware of their promotion vote but do not campaign', () => {
    const cluster = new Cluster({ size: 3, learners: 1 });
    cluster.electNode('n1');
    cluster.network.cutBoth('n1', 'n4');
    cluster.reconfigure('n1', { voters: ['n1', 'n2', 'n3', 'n4'] });
    cluster.settle();
    expect(cluster.node('n2').view.configuration.voters).toHaveLength(4);
    expect(cluster.node('n4').view.configuration.learners).toEqual(['n4']);
    cluster.crash('n1');
    cluster.network.heal();
    cluster.run(10 * cluster.electionTicks, ['n4']);
    expect(cluster.node('n4').view).toMatchObject({ role: 'follower', term: 1 });
    // Three of four are needed, and three are left.
    cluster.electNode('n3');
    expect(cluster.node('n4').view.vote).toBe('n3');
  });
});

describe('a membership change is rejected', () => {
  it('on a follower', () => {
    expect(reasonOf(change(new CoreHarness(), ['a', 'b', 'c']))).toEqual(['notLeader']);
  });

  it('until an entry of the current term is committed', () => {
    const raft = new CoreHarness({ terms: [1, 1], commit: 2 }).becomeLeader();
    raft.sync();
    expect(reasonOf(change(raft, ['a', 'b']))).toEqual(['tooEarly']);
    ack(raft, 'b');
    expect(reasonOf(change(raft, ['a', 'b']))).toContain('proposed');
  });

  it('until both entries of the previous change are committed', () => {
    const raft = leader();
    change(raft, ['a', 'b']);
    expect(reasonOf(change(raft, ['a', 'c']))).toEqual(['changing']);
    raft.sync();
    ack(raft, 'b');
    expect(raft.view.configuration.outgoing).toEqual([]);
    expect(reasonOf(change(raft, ['a', 'b'], { learners: ['d'] }))).toEqual(['changing']);
    raft.sync();
    ack(raft, 'b');
    expect(reasonOf(change(raft, ['a', 'b'], { learners: ['d'] }))).toContain('proposed');
  });

  it('if it is based on a stale configuration', () => {
    const raft = leader();
    const basedOn = raft.view.configurationIndex;
    change(raft, ['a', 'b', 'c'], { learners: ['d'] });
    raft.sync();
    ack(raft, 'b');
    expect(reasonOf(change(raft, ['a', 'b', 'c'], { learners: ['e'], basedOn }))).toEqual(['stale']);
  });

  it('during a leadership transfer or above the uncommitted limit', () => {
    const raft = leader({ maxUncommittedBytes: 100 });
    raft.step({ type: 'transfer', to: 'b' });
    expect(reasonOf(change(raft, ['a', 'b']))).toEqual(['transferring']);
    const other = leader({ maxUncommittedBytes: 100 });
    other.step({ type: 'propose', ref: 1, payloads: [{ kind: 'command', data: 'x'.repeat(200) }] });
    expect(reasonOf(change(other, ['a', 'b']))).toEqual(['busy']);
  });

  it.each<[string, NodeId[], NodeId[], string]>([
    ['there are no voters', [], ['a'], ''],
    ['a voter is listed twice', ['a', 'a'], [], ''],
    ['a learner is listed twice', ['a'], ['b', 'b'], ''],
    ['a node is both voter and learner', ['a', 'b'], ['b'], ''],
    ['an id is empty', ['a', ''], [], ''],
    ['an id is too long for the wire', ['a', 'x'.repeat(65)], [], ''],
    ['an id is malformed Unicode', ['a', '\ud800'], [], ''],
    ['there are too many members', ['a'], Array.from({ length: 1_001 }, (_, n) => `n${n}`), ''],
    ['its data is malformed Unicode', ['a', 'b'], [], '\udfff'],
  ])('if %s', (_, voters, learners, data) => {
    expect(reasonOf(change(leader(), voters, { learners, data }))).toEqual(['invalid']);
  });

  it('if it could give two leaders disjoint majorities', () => {
    // n1 adds n5 while partitioned; n2 then tries to remove n1 and has to wait.
    const cluster = new Cluster({ size: 4, learners: 1 });
    cluster.electNode('n1');
    cluster.network.partition(['n1', 'n5'], ['n2', 'n3', 'n4']);
    cluster.reconfigure('n1', { voters: ['n1', 'n2', 'n3', 'n4', 'n5'] });
    cluster.settle();
    cluster.crash('n1');
    const second = cluster.node('n2');
    cluster.network.drop(() => true);
    for (let left = 200; left > 0 && !second.isLeader; left--) {
      cluster.tick('n2');
      for (const node of cluster.nodes) node.sync();
      cluster.deliver();
    }
    expect(second.isLeader).toBe(true);
    const early = cluster.reconfigure('n2', { voters: ['n2', 'n3', 'n4'] });
    expect(cluster.clients.reasons.get(early)).toBe('tooEarly');
    cluster.settle();
    // n2's no-op is now on three of four voters, so n1 cannot be re-elected.
    const later = cluster.reconfigure('n2', { voters: ['n2', 'n3', 'n4'] });
    expect(cluster.clients.changedAt.has(later)).toBe(true);
    cluster.restart('n1');
    cluster.network.heal();
    cluster.run(10 * cluster.electionTicks);
    expect(cluster.checker.configurationAt(Infinity)).toMatchObject({
      voters: ['n2', 'n3', 'n4'],
      outgoing: [],
    });
  });
});

describe('a joint configuration', () => {
  const joint: Configuration = { voters: ['a', 'd', 'e'], outgoing: ['a', 'b', 'c'], learners: [] };
  const inJoint = (overrides: HarnessOptions = {}) =>
    new CoreHarness({ fallbackConfiguration: joint, ...overrides });
  const grant = (raft: CoreHarness, from: NodeId, type: 'preVoteReply' | 'voteReply') =>
    raft.receive(from, {
      type,
      term: type === 'voteReply' ? raft.view.term : raft.view.term + 1,
      granted: true,
    });

  it('requests votes from both halves and needs a majority of each', () => {
    const raft = inJoint();
    raft.ticks(20);
    expect(raft.sent().map(({ to }) => to)).toEqual(['d', 'e', 'b', 'c']);
    for (const from of ['d', 'e']) grant(raft, from, 'preVoteReply');
    expect(raft.view.role).toBe('preCandidate');
    grant(raft, 'b', 'preVoteReply');
    raft.sync();
    for (const from of ['b', 'c']) grant(raft, from, 'voteReply');
    expect(raft.view.role).toBe('candidate');
    grant(raft, 'e', 'voteReply');
    expect(raft.view.role).toBe('leader');
  });

  const elected = () => {
    const raft = inJoint();
    raft.ticks(20);
    for (const from of ['b', 'd']) grant(raft, from, 'preVoteReply');
    raft.sync();
    for (const from of ['b', 'd']) grant(raft, from, 'voteReply');
    raft.sync();
    return raft;
  };

  it('makes the leader step down if one half is silent for an election timeout', () => {
    const raft = elected();
    for (let tick = 0; tick < 30 && raft.view.role === 'leader'; tick++) {
      for (const from of ['b', 'c'])
        raft.receive(from, { type: 'heartbeatReply', term: raft.view.term, round: 0 });
      raft.ticks(1);
    }
    expect(raft.view.role).toBe('follower');
  });

  it('needs both halves to confirm a read', () => {
    const cluster = new Cluster({ size: 3, learners: 2 });
    cluster.electNode('n1');
    cluster.reconfigure('n1', { voters: ['n1', 'n4', 'n5'] });
    const confirm = (from: NodeId) =>
      cluster.inject(from, 'n1', { type: 'heartbeatReply', term: 1, round: rounds() });
    const rounds = () =>
      Math.max(
        ...cluster.network.inFlight.map(({ message }) => (message.type === 'heartbeat' ? message.round : 0)),
      );
    const ref = cluster.read('n1');
    confirm('n2');
    confirm('n3');
    expect(cluster.clients.readAt.has(ref)).toBe(false);
    confirm('n4');
    expect(cluster.clients.readAt.has(ref)).toBe(true);
  });

  it('is completed by the next leader if the first crashes', () => {
    const cluster = new Cluster({ size: 3, learners: 2 });
    cluster.electNode('n1');
    cluster.reconfigure('n1', { voters: ['n3', 'n4', 'n5'] });
    while (cluster.network.inFlight.length > 0) cluster.deliver();
    for (const { id } of cluster.nodes) if (id !== 'n1') cluster.node(id).sync();
    cluster.crash('n1');
    expect(cluster.node('n3').view.configuration.outgoing).toEqual(['n1', 'n2', 'n3']);
    cluster.electNode('n4');
    cluster.settle();
    expect(cluster.checker.configurationAt(Infinity)).toEqual({
      voters: ['n3', 'n4', 'n5'],
      outgoing: [],
      learners: [],
    });
  });

  it('is left only after the new leader commits an entry of its term', () => {
    const payload = { kind: 'configuration' as const, configuration: joint, data: 'reason' };
    const hardState = { term: 1, vote: null, commit: 1 };
    const restored = { hardState, snapshot: null, entries: [{ index: 1, term: 1, payload }], damaged: false };
    const raft = new CoreHarness({ restored });
    raft.ticks(20);
    for (const from of ['b', 'd']) grant(raft, from, 'preVoteReply');
    raft.sync();
    for (const from of ['b', 'd']) grant(raft, from, 'voteReply');
    expect(raft.view).toMatchObject({ role: 'leader', configurationCommitted: true, lastIndex: 2 });
    raft.sync();
    ack(raft, 'b');
    expect(raft.view.lastIndex).toBe(2);
    ack(raft, 'd');
    expect(raft.view).toMatchObject({ lastIndex: 3, configuration: { outgoing: [] } });
    expect(appended(raft).at(-1)?.payload).toMatchObject({ data: 'reason' });
  });

  it('restored from a snapshot is left with empty data', () => {
    const snapshot = { index: 5, term: 1, configuration: joint };
    const hardState = { term: 1, vote: null, commit: 5 };
    const raft = new CoreHarness({ restored: { hardState, snapshot, entries: [], damaged: false } });
    raft.ticks(20);
    for (const from of ['b', 'd']) grant(raft, from, 'preVoteReply');
    raft.sync();
    for (const from of ['b', 'd']) grant(raft, from, 'voteReply');
    raft.sync();
    for (const from of ['b', 'd']) ack(raft, from);
    expect(appended(raft).map(({ payload }) => payload)).toEqual([
      { kind: 'configuration', configuration: { ...joint, outgoing: [] }, data: '' },
    ]);
  });

  it('is left even during a leadership transfer', () => {
    const raft = leader();
    change(raft, ['a', 'b', 'd']);
    raft.step({ type: 'transfer', to: 'b' });
    raft.sync();
    for (const from of ['c', 'd']) ack(raft, from);
    expect(raft.view).toMatchObject({ transferringTo: 'b', configuration: { outgoing: [] }, lastIndex: 3 });
    // The target now needs one more entry.
    ack(raft, 'b', 2);
    expect(raft.sent().some(({ message }) => message.type === 'timeoutNow')).toBe(false);
    ack(raft, 'b', 3);
    expect(raft.sent().some(({ message }) => message.type === 'timeoutNow')).toBe(true);
  });

  it('is completed by an outgoing voter if only it has the final entry (dissertation §4.2.2, fig. 4.6)', () => {
    // n2 cannot win without n1's vote, and n1's log is longer.
    const cluster = new Cluster({ size: 1, learners: 1 });
    cluster.elect();
    cluster.reconfigure('n1', { voters: ['n2'], learners: ['n1'] });
    const first = cluster.node('n1');
    for (let left = 100; left > 0 && first.view.lastIndex < 3; left--) {
      cluster.deliver();
      for (const node of cluster.nodes) node.sync();
    }
    expect(first.view).toMatchObject({ configuration: { voters: ['n2'], outgoing: [] }, commit: 2 });
    cluster.network.drop(() => true);
    cluster.crash('n1');
    cluster.restart('n1');
    cluster.runUntil(() => cluster.node('n2').isLeader, 'n2 leads');
    expect(cluster.node('n2').view).toMatchObject({ configurationCommitted: true });
  });
});

describe('a truncated configuration', () => {
  it('is rolled back to the previous one', () => {
    const cluster = new Cluster({ size: 3, learners: 1 });
    cluster.electNode('n1');
    cluster.isolate('n1');
    cluster.reconfigure('n1', { voters: ['n1', 'n4'] });
    cluster.settle();
    expect(cluster.node('n1').view.configuration.voters).toEqual(['n1', 'n4']);
    cluster.run(2 * cluster.electionTicks, ['n1']);
    cluster.electNode('n2');
    cluster.network.heal();
    cluster.run(2 * cluster.electionTicks);
    expect(cluster.node('n1').view.configuration).toEqual({
      voters: ['n1', 'n2', 'n3'],
      outgoing: [],
      learners: ['n4'],
    });
  });
});

describe('a leader removed from the voters', () => {
  const removedLeader = (learners: NodeId[] = []) => {
    const raft = leader();
    change(raft, ['b', 'c', 'd'], { learners });
    raft.sync();
    for (const from of ['b', 'c', 'd']) ack(raft, from, 2);
    expect(raft.view).toMatchObject({ role: 'leader', lastIndex: 3, commit: 2 });
    raft.sync();
    raft.sent();
    return raft;
  };

  it('leads without counting itself until the change commits, then transfers leadership', () => {
    const raft = removedLeader();
    ack(raft, 'c');
    expect(raft.view).toMatchObject({ role: 'leader', commit: 2 });
    const { term } = raft.view;
    ack(raft, 'd');
    expect(raft.view).toMatchObject({ role: 'follower', term, leader: null, commit: 3 });
    const sent = raft.sent();
    expect(sent.filter(({ message }) => message.type === 'timeoutNow')).toEqual([
      { to: 'c', message: { type: 'timeoutNow', term } },
    ]);
    expect(sent).toContainEqual({
      to: 'd',
      message: expect.objectContaining({ type: 'append', commit: 3 }) as unknown,
    });
  });

  it('stays until an entry of its term commits if it was elected after its removal', () => {
    // The removal is in its log but not known to be committed.
    const voters = ['b', 'c', 'd'];
    const before: Configuration = { voters, outgoing: ['a', 'b', 'c'], learners: [] };
    const payload = {
      kind: 'configuration' as const,
      configuration: { ...before, outgoing: [] },
      data: '',
    };
    const restored = {
      hardState: { term: 1, vote: null, commit: 0 },
      snapshot: null,
      entries: [{ index: 1, term: 1, payload }],
      damaged: false,
    };
    const raft = new CoreHarness({ restored, fallbackConfiguration: before });
    raft.ticks(20);
    for (const type of ['preVoteReply', 'voteReply'] as const) {
      for (const from of ['b', 'c']) raft.receive(from, { type, term: 2, granted: true });
      raft.sync();
    }
    expect(raft.view).toMatchObject({ role: 'leader', lastIndex: 2, commit: 0 });
    // Acknowledging only an entry of an earlier term commits nothing.
    for (const from of ['b', 'c']) ack(raft, from, 1);
    // A snapshot that was still being stored shows that the entry is committed.
    raft.step({
      type: 'snapshotStored',
      snapshot: { index: 1, term: 1, configuration: payload.configuration },
    });
    expect(raft.view).toMatchObject({ role: 'leader', commit: 1, configurationCommitted: true });
    for (const from of ['b', 'c']) ack(raft, from, 2);
    expect(raft.view).toMatchObject({ role: 'follower', commit: 2 });
    expect(raft.sent().filter(({ message }) => message.type === 'timeoutNow')).toHaveLength(1);
  });

  it('rejects proposals so that its successor can catch up', () => {
    const raft = removedLeader();
    const refused = raft.step({ type: 'propose', ref: 1, payloads: [{ kind: 'noop' }] });
    expect(reasonOf(refused)).toEqual(['transferring']);
  });

  it('never campaigns afterwards, even as a learner', () => {
    for (const learners of [[], ['a']]) {
      const raft = removedLeader(learners);
      for (const from of ['c', 'd']) ack(raft, from);
      raft.ticks(100);
      expect(raft.view.role).toBe('follower');
    }
  });

  it('is replaced without a timeout or lost entries', () => {
    const cluster = new Cluster({ size: 3 });
    cluster.electNode('n1');
    const commands = cluster.write('n1', 3);
    cluster.reconfigure('n1', { voters: ['n2', 'n3'] });
    // No time passes.
    cluster.settle();
    expect(cluster.leader?.id).toMatch(/n2|n3/);
    expect(commands.every((command) => cluster.clients.appliedAt.has(command))).toBe(true);
  });
});

describe('a removed node', () => {
  const removed = () => {
    const cluster = new Cluster({ size: 4 });
    cluster.electNode('n1');
    cluster.network.partition(['n4'], ['n1', 'n2', 'n3']);
    cluster.reconfigure('n1', { voters: ['n1', 'n2', 'n3'] });
    cluster.run(cluster.electionTicks);
    expect(cluster.checker.configurationAt(Infinity).voters).toEqual(['n1', 'n2', 'n3']);
    return cluster;
  };

  it('unaware of its removal campaigns without disrupting the cluster', () => {
    const cluster = removed();
    const { term } = cluster.leader!.view;
    cluster.network.heal();
    cluster.run(20 * cluster.electionTicks);
    expect(cluster.leader).toBe(cluster.node('n1'));
    expect(cluster.nodes.map(({ view }) => view.term)).toEqual([term, term, term, term]);
    expect(cluster.node('n4').view.role).not.toBe('leader');
  });

  it('is not elected even if there is no leader', () => {
    const cluster = removed();
    cluster.crash('n1');
    cluster.network.heal();
    cluster.runUntil(() => cluster.leader !== null, 'a leader');
    expect(cluster.leader?.id).toMatch(/n2|n3/);
  });

  it('cannot force an election with the transfer flag', () => {
    const cluster = removed();
    cluster.network.heal();
    const { view } = cluster.node('n2');
    const vote = { type: 'vote', term: view.term + 1, lastIndex: 99, lastTerm: 9, transfer: true } as const;
    for (const to of ['n1', 'n2', 'n3']) cluster.inject('n4', to, vote);
    cluster.settle();
    expect(cluster.leader?.view).toMatchObject({ id: 'n1', term: view.term });
  });

  it('returning with a wiped disk and its old id does not crash the leader', () => {
    const raft = leader();
    for (let index = 0; index < 3; index++)
      raft.step({ type: 'propose', ref: index, payloads: [{ kind: 'noop' }] });
    raft.sync();
    ack(raft, 'b');
    // b acknowledged everything and comes back empty.
    raft.step({ type: 'disconnected', peer: 'b' });
    const { term, lastIndex } = raft.view;
    raft.receive('b', { type: 'appendReject', term, prevIndex: lastIndex, hintIndex: 0, hintTerm: 0 });
    expect(raft.view.progress.get('b')).toMatchObject({ match: 0, next: 1 });
    expect(raft.view).toMatchObject({ role: 'leader', commit: lastIndex });
  });
});

describe('candidates missing from the local configuration', () => {
  it('still get votes, which a quorum may depend on (dissertation §4.1)', () => {
    // n3 does not know about n4, n1 is down, and n4's log is longer than n2's.
    const cluster = new Cluster({ size: 3 });
    cluster.electNode('n1');
    cluster.network.partition(['n3'], ['n1', 'n2']);
    cluster.join();
    cluster.reconfigure('n1', { voters: ['n1', 'n2', 'n3'], learners: ['n4'] });
    cluster.run(4);
    cluster.reconfigure('n1', { voters: ['n1', 'n2', 'n4'] });
    while (cluster.network.inFlight.length > 0) cluster.deliver();
    cluster.node('n1').sync();
    cluster.node('n4').sync();
    expect(cluster.node('n4').view.configuration.outgoing).toEqual(['n1', 'n2', 'n3']);
    cluster.network.cutBoth('n1', 'n2');
    cluster.write('n1');
    cluster.run(1, ['n1']);
    cluster.crash('n1');
    cluster.network.heal();
    cluster.runUntil(() => cluster.leader?.id === 'n4', 'n4 leads', 40 * cluster.electionTicks);
    expect(cluster.node('n3').view.leader).toBe('n4');
  });
});
