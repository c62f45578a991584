import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { CoreHarness } from './testing/core-harness.ts';

const replies = (raft: CoreHarness) => raft.sent().map(({ message }) => message);

it('only a sole voter becomes leader immediately', () => {
  const leadsAfterATick = (voters: readonly string[]) => {
    const raft = new CoreHarness({ voters });
    raft.ticks(1);
    raft.sync();
    return raft.view.role === 'leader';
  };
  expect([['a'], ['b'], ['a', 'b']].map(leadsAfterATick)).toEqual([true, false, false]);
});

it('a sole voter waits for its vote to be durable, however long that takes', () => {
  const raft = new CoreHarness({ voters: ['a'] });
  raft.ticks(500);
  expect(raft.view).toMatchObject({ role: 'candidate', term: 1 });
  raft.sync();
  expect(raft.view).toMatchObject({ role: 'leader', term: 1 });
});

describe('votes', () => {
  const candidate = (voters = ['a', 'b', 'c', 'd', 'e']) => {
    const raft = new CoreHarness({ voters });
    raft.ticks(20);
    for (const from of ['b', 'c']) raft.receive(from, { type: 'preVoteReply', term: 1, granted: true });
    raft.sync();
    expect(raft.view).toMatchObject({ role: 'candidate', term: 1 });
    return raft;
  };
  const grant = { type: 'voteReply', term: 1, granted: true } as const;

  it('count once per voter, even if duplicated', () => {
    const raft = candidate();
    raft.receive('b', grant);
    raft.receive('b', grant);
    expect(raft.view.role).toBe('candidate');
    raft.receive('c', grant);
    expect(raft.view.role).toBe('leader');
  });

  it('exclude pre-votes, votes of earlier terms and votes from non-members', () => {
    const raft = candidate();
    raft.receive('b', { type: 'preVoteReply', term: 1, granted: true });
    raft.receive('c', { type: 'preVoteReply', term: 2, granted: true });
    raft.receive('d', { ...grant, term: 0 });
    raft.receive('x', grant);
    raft.receive('y', grant);
    raft.receive('b', { ...grant, granted: false });
    expect(raft.view.role).toBe('candidate');
  });

  it('from learners do not count', () => {
    const raft = new CoreHarness({
      fallbackConfiguration: { voters: ['a', 'b', 'c'], outgoing: [], learners: ['l'] },
    });
    raft.ticks(20);
    raft.receive('l', { type: 'preVoteReply', term: 1, granted: true });
    expect(raft.view.role).toBe('preCandidate');
    raft.receive('b', { type: 'preVoteReply', term: 1, granted: true });
    raft.sync();
    raft.receive('l', grant);
    expect(raft.view.role).toBe('candidate');
  });

  it.each([
    // lastTerm, lastIndex, granted: the voter's log ends with term 3 at index 4.
    [3, 4, true],
    [3, 5, true],
    [3, 3, false],
    [4, 1, true],
    [2, 100, false],
  ])('compare last term, then log length: term %i, index %i, granted %s', (lastTerm, lastIndex, granted) => {
    const raft = new CoreHarness({ terms: [1, 1, 3, 3] });
    raft.receive('b', { type: 'preVote', term: 9, lastIndex, lastTerm });
    raft.receive('b', { type: 'vote', term: 9, lastIndex, lastTerm, transfer: false });
    raft.sync();
    expect(replies(raft)).toEqual([
      { type: 'preVoteReply', term: granted ? 9 : 3, granted },
      { type: 'voteReply', term: 9, granted },
    ]);
  });

  it('go to the first candidate in each term', () => {
    const raft = new CoreHarness();
    for (const from of ['b', 'c', 'b'])
      raft.receive(from, { type: 'vote', term: 1, lastIndex: 0, lastTerm: 0, transfer: false });
    raft.sync();
    const granted = raft.emitted.filter(
      (e) => e.type === 'send' && e.message.type === 'voteReply' && e.message.granted,
    );
    expect(new Set(granted.map((effect) => 'to' in effect && effect.to))).toEqual(new Set(['b']));
  });
});

describe('with an active leader', () => {
  const follower = () => {
    const raft = new CoreHarness();
    raft.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    raft.sync();
    raft.sent();
    return raft;
  };

  it('a follower rejects votes and pre-votes and keeps its term', () => {
    const raft = follower();
    raft.receive('c', { type: 'preVote', term: 9, lastIndex: 9, lastTerm: 8 });
    raft.receive('c', { type: 'vote', term: 9, lastIndex: 9, lastTerm: 8, transfer: false });
    expect(replies(raft)).toEqual([{ type: 'preVoteReply', term: 1, granted: false }]);
    expect(raft.view).toMatchObject({ term: 1, leader: 'b' });
  });

  it('a follower grants a pre-vote to the leader itself, which must have stepped down', () => {
    const raft = follower();
    raft.receive('b', { type: 'preVote', term: 2, lastIndex: 0, lastTerm: 0 });
    expect(replies(raft)).toEqual([{ type: 'preVoteReply', term: 2, granted: true }]);
  });

  it('a pre-vote from the leader does not reset the election timer', () => {
    const probed = follower();
    const control = follower();
    const campaigns = (raft: CoreHarness) => raft.view.role === 'preCandidate';
    for (let tick = 0; tick < 40 && !campaigns(control); tick++) {
      probed.receive('b', { type: 'preVote', term: 2, lastIndex: 0, lastTerm: 0 });
      control.ticks(1);
      probed.ticks(1);
    }
    expect([control, probed].map(campaigns)).toEqual([true, true]);
  });

  it('a node rejoining after a long partition changes neither leader nor term', () => {
    const cluster = new Cluster({ size: 3 });
    const leader = cluster.electNode('n1');
    const { term } = leader.view;
    cluster.network.partition(['n1', 'n2'], ['n3']);
    cluster.run(100);
    cluster.write('n1');
    cluster.network.heal();
    cluster.run(50);
    expect(cluster.leader).toBe(leader);
    expect(cluster.nodes.map(({ view }) => view.term)).toEqual([term, term, term]);
  });
});

describe('simultaneous pre-candidates', () => {
  it('elect a leader without waiting for another timeout', () => {
    const cluster = new Cluster({ size: 3, timeoutRandom: () => 0 });
    cluster.electNode('n3');
    cluster.write('n3');
    cluster.settle();
    cluster.crash('n3');
    cluster.tick('n1', 'n2');
    expect(['n1', 'n2'].map((id) => cluster.node(id).view.role)).toEqual(['preCandidate', 'preCandidate']);
    cluster.settle();
    expect(cluster.leader?.id).toBe('n2');
    expect(cluster.node('n1').view).toMatchObject({ role: 'follower', leader: 'n2' });
  });

  it('elect the one with the up-to-date log', () => {
    const cluster = new Cluster({ size: 3, timeoutRandom: () => 0 });
    cluster.electNode('n3');
    cluster.network.partition(['n1', 'n3'], ['n2']);
    cluster.write('n3');
    cluster.settle();
    cluster.network.heal();
    cluster.crash('n3');
    cluster.tick('n1', 'n2');
    cluster.settle();
    expect(cluster.leader?.id).toBe('n1');
  });
});

describe('mismatched terms', () => {
  it('a candidate adopts the higher term of a pre-vote rejection', () => {
    const late = new CoreHarness({ term: 10 });
    late.receive('b', { type: 'preVote', term: 4, lastIndex: 9, lastTerm: 3 });
    expect(replies(late)).toEqual([{ type: 'preVoteReply', term: 10, granted: false }]);
    const early = new CoreHarness({ terms: [1, 2, 3] });
    early.ticks(20);
    early.receive('b', { type: 'preVoteReply', term: 10, granted: false });
    expect(early.view).toMatchObject({ role: 'follower', term: 10 });
  });

  it('do not deadlock a short log with a high term and a long log with a low term', () => {
    const cluster = new Cluster({ size: 2 });
    cluster.electNode('n1');
    // n2 learns of a much higher term that has no leader.
    cluster.network.partition(['n1'], ['n2']);
    cluster.write('n1', 3);
    cluster.settle();
    cluster.inject('n1', 'n2', { type: 'preVoteReply', term: 40, granted: false });
    cluster.settle();
    cluster.network.heal();
    expect(cluster.elect().view.term).toBeGreaterThan(40);
    cluster.run(10);
    expect(cluster.node('n2').machine.commands).toHaveLength(3);
  });
});

describe('check-quorum', () => {
  it('a leader without a quorum for an election timeout steps down and rejects proposals', () => {
    const cluster = new Cluster({ size: 3 });
    const leader = cluster.electNode('n1');
    const commands = cluster.write('n1', 1);
    cluster.network.drop(() => true);
    cluster.isolate('n1');
    cluster.tick(...Array.from({ length: cluster.electionTicks }, () => 'n1'));
    expect(leader.view).toMatchObject({ role: 'follower', leader: null });
    cluster.write('n1', 1);
    expect(cluster.clients.counts.notProposed).toBe(1);
    // The entry it appended may or may not survive: it is accepted, but neither refused nor applied.
    expect(commands.every((command) => cluster.clients.accepted.has(command))).toBe(true);
  });

  it('a leader stays if one of two followers responds', () => {
    const cluster = new Cluster({ size: 3 });
    const leader = cluster.electNode('n1');
    cluster.network.partition(['n1', 'n2'], ['n3']);
    cluster.run(100, ['n1', 'n2']);
    expect(leader.isLeader).toBe(true);
  });

  it('a leader that stepped down waits a full timeout before campaigning', () => {
    const raft = new CoreHarness().becomeLeader();
    for (let i = 0; i < 100 && raft.view.role === 'leader'; i++) raft.ticks(1);
    expect(raft.view.role).toBe('follower');
    raft.ticks(9);
    expect(raft.view.role).toBe('follower');
  });
});

describe('asymmetric partitions', () => {
  const cases = ['n1', 'n2', 'n3'].flatMap((from) =>
    ['n1', 'n2', 'n3'].filter((to) => to !== from).map((to) => [from, to] as const),
  );
  it.each(cases)('leader and term are stable if %s receives nothing from %s', (to, from) => {
    const cluster = new Cluster({ size: 3 });
    const before = cluster.electNode('n1').view.term;
    cluster.network.cut(from, to);
    cluster.run(3 * cluster.electionTicks);
    const leader = cluster.leader!;
    const { term } = leader.view;
    expect(term - before).toBeLessThanOrEqual(2);
    cluster.run(20 * cluster.electionTicks);
    expect(cluster.leader).toBe(leader);
    expect(leader.view.term).toBe(term);
    cluster.write(leader.id);
    cluster.settle();
    expect(leader.view.commit).toBe(leader.view.lastIndex);
  });
});

describe('partial connectivity', () => {
  it.each(['n1', 'n2', 'n3'])('a chain n1–n2–n3 first led by %s keeps a stable leader', (first) => {
    const cluster = new Cluster({ size: 3 });
    cluster.electNode(first);
    cluster.network.cutBoth('n1', 'n3');
    cluster.run(5 * cluster.electionTicks);
    const leader = cluster.leader!;
    const { term } = leader.view;
    cluster.run(20 * cluster.electionTicks);
    expect(cluster.leader).toBe(leader);
    expect(leader.view.term).toBe(term);
  });

  it('a star of five nodes keeps a stable leader and commits', () => {
    const cluster = new Cluster({ size: 5 });
    cluster.electNode('n5');
    const ids = ['n2', 'n3', 'n4', 'n5'];
    for (const a of ids) for (const b of ids) if (a < b) cluster.network.cutBoth(a, b);
    cluster.run(10 * cluster.electionTicks);
    expect(cluster.leader?.id).toBe('n1');
    const { term } = cluster.leader!.view;
    cluster.write('n1');
    cluster.run(20 * cluster.electionTicks);
    expect(cluster.leader?.view.term).toBe(term);
    expect(cluster.nodes.every(({ view }) => view.commit === cluster.leader?.view.commit)).toBe(true);
  });
});

describe('timing', () => {
  it('randomised timeouts quickly elect a leader among nodes started together', () => {
    for (let seed = 1; seed <= 30; seed++) {
      const cluster = new Cluster({ size: 5, seed });
      cluster.runUntil(
        () => cluster.leader !== null,
        `a leader with seed ${seed}`,
        6 * cluster.electionTicks,
      );
    }
  });

  it('timeouts are spread over [electionTicks, 2 × electionTicks)', () => {
    const waits = Array.from({ length: 50 }, (_, i) => {
      const raft = new CoreHarness({ random: () => i / 50 });
      let ticks = 0;
      for (; raft.view.role === 'follower'; ticks++) raft.ticks(1);
      return ticks;
    });
    expect(Math.min(...waits)).toBe(10);
    expect(Math.max(...waits)).toBe(19);
  });

  it('a leader resuming from sleep steps down without disrupting its successor', () => {
    const cluster = new Cluster({ size: 3 });
    const sleeper = cluster.electNode('n1');
    // Time passes for the others, but the sleeping node gets no ticks.
    cluster.isolate('n1');
    cluster.run(100, ['n2', 'n3']);
    const awake = cluster.nodes.find((node) => node.isLeader && node !== sleeper)!;
    const { term } = awake.view;
    cluster.network.heal();
    cluster.read('n1');
    cluster.run(3 * cluster.electionTicks);
    expect(cluster.leader).toBe(awake);
    expect(cluster.nodes.map(({ view }) => view.term)).toEqual([term, term, term]);
  });

  it('a follower campaigns within disconnectTicks of its leader disconnecting', () => {
    const raft = new CoreHarness();
    raft.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    raft.step({ type: 'disconnected', peer: 'b' });
    expect(raft.view).toMatchObject({ role: 'follower', leader: null });
    raft.ticks(3);
    expect(raft.view.role).toBe('preCandidate');
  });
});
