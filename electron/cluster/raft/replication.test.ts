import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { entries, CoreHarness, type HarnessOptions } from './testing/core-harness.ts';
import type { Message, Term } from './types.ts';

const noop = { kind: 'noop' } as const;

describe('a follower receiving an append', () => {
  it('keeps later entries on a stale append and acknowledges only what it carried', () => {
    const raft = new CoreHarness();
    const append = { type: 'append', term: 1, prevIndex: 0, prevTerm: 0, commit: 0 } as const;
    raft.receive('b', { ...append, entries: entries(1, 1, 1, 1, 1) });
    raft.sync();
    raft.sent();
    raft.receive('b', { ...append, entries: entries(1, 1, 1) });
    expect(raft.view.lastIndex).toBe(4);
    expect(raft.sent()).toEqual([{ to: 'b', message: { type: 'appendReply', term: 1, match: 2 } }]);
  });

  it('replies to a commit notice only to reject it', () => {
    const raft = new CoreHarness({ terms: [1, 1, 1] });
    const notice = { type: 'append', term: 1, prevTerm: 1, entries: [], notice: true } as const;
    raft.receive('b', { ...notice, prevIndex: 3, commit: 2 });
    expect(raft.view.commit).toBe(2);
    expect(raft.sent()).toEqual([]);
    raft.receive('b', { ...notice, prevIndex: 4, commit: 4 });
    expect(raft.view.commit).toBe(2);
    expect(raft.sent()).toMatchObject([{ message: { type: 'appendReject', prevIndex: 4 } }]);
  });

  it('truncates at the first conflict, not before', () => {
    const raft = new CoreHarness({ terms: [1, 1, 1, 1] });
    const carried = [...entries(2, 1), ...entries(3, 2)];
    raft.receive('b', { type: 'append', term: 2, prevIndex: 1, prevTerm: 1, entries: carried, commit: 0 });
    const writes = raft.emitted.filter((effect) => effect.type === 'persist');
    expect(writes.at(-1)).toMatchObject({ firstIndex: 3, entries: entries(3, 2) });
    expect(raft.view).toMatchObject({ lastIndex: 3, lastTerm: 2 });
  });

  it('rejects a mismatched append with a hint', () => {
    const raft = new CoreHarness({ terms: [1, 1, 2, 2] });
    raft.receive('b', { type: 'append', term: 5, prevIndex: 9, prevTerm: 4, entries: [], commit: 0 });
    raft.receive('b', { type: 'append', term: 5, prevIndex: 4, prevTerm: 1, entries: [], commit: 0 });
    expect(raft.sent().map(({ message }) => message)).toEqual([
      { type: 'appendReject', term: 5, prevIndex: 9, hintIndex: 4, hintTerm: 2 },
      { type: 'appendReject', term: 5, prevIndex: 4, hintIndex: 2, hintTerm: 1 },
    ]);
  });

  it('accepts an append that starts in the compacted prefix', () => {
    const snapshot = {
      index: 5,
      term: 2,
      configuration: { voters: ['a', 'b', 'c'], outgoing: [], learners: [] },
    };
    const restored = { hardState: { term: 2, vote: null, commit: 5 }, snapshot, entries: [], damaged: false };
    const raft = new CoreHarness({ restored });
    const carried = [...entries(4, 2, 2), ...entries(6, 3)];
    raft.receive('b', { type: 'append', term: 3, prevIndex: 3, prevTerm: 1, entries: carried, commit: 6 });
    raft.sync();
    expect(raft.view).toMatchObject({ lastIndex: 6, lastTerm: 3, commit: 6 });
    expect(raft.sent()).toEqual([{ to: 'b', message: { type: 'appendReply', term: 3, match: 6 } }]);
  });

  it('drops an append that conflicts with its snapshot', () => {
    const snapshot = {
      index: 5,
      term: 4,
      configuration: { voters: ['a', 'b', 'c'], outgoing: [], learners: [] },
    };
    const restored = { hardState: { term: 4, vote: null, commit: 5 }, snapshot, entries: [], damaged: false };
    const raft = new CoreHarness({ restored });
    const effects = raft.receive('b', {
      type: 'append',
      term: 4,
      prevIndex: 4,
      prevTerm: 1,
      entries: entries(5, 1, 1),
      commit: 5,
    });
    expect(effects).toContainEqual(expect.objectContaining({ type: 'dropped' }));
    expect(raft.view).toMatchObject({ lastIndex: 5, lastTerm: 4 });
  });
});

describe('stale replies', () => {
  const leader = () => {
    const raft = new CoreHarness({ terms: [1, 1, 1] }).becomeLeader();
    raft.sync();
    raft.receive('b', { type: 'appendReply', term: raft.view.term, match: 4 });
    raft.sent();
    return raft;
  };

  it('ignores a rejection at or below the match index', () => {
    const raft = leader();
    const { term, progress } = raft.view;
    for (const prevIndex of [1, 3, 4])
      raft.receive('b', { type: 'appendReject', term, prevIndex, hintIndex: 0, hintTerm: 0 });
    expect(raft.view.progress.get('b')).toEqual(progress.get('b'));
    expect(raft.sent()).toEqual([]);
  });

  it('drops an acknowledgement beyond the last index', () => {
    const raft = leader();
    const effects = raft.receive('b', { type: 'appendReply', term: raft.view.term, match: 99 });
    expect(effects).toContainEqual(expect.objectContaining({ type: 'dropped' }));
    expect(raft.view.progress.get('b')?.match).toBe(4);
  });

  it('ignores an acknowledgement from an earlier term', () => {
    const raft = leader();
    raft.receive('c', { type: 'appendReply', term: raft.view.term - 1, match: 4 });
    expect(raft.view.progress.get('c')?.match).toBe(0);
  });

  it('never lowers the match index on an acknowledgement', () => {
    const raft = leader();
    raft.receive('b', { type: 'appendReply', term: raft.view.term, match: 1 });
    expect(raft.view.progress.get('b')?.match).toBe(4);
  });
});

describe('divergent logs', () => {
  it.each<[string, Term[], Term[]]>([
    ['missing entries', [1, 1, 1, 4, 4, 5, 5, 6, 6], [1, 1, 1, 4]],
    ['extra entries of its own term', [1, 1, 1, 4, 4, 5, 5, 6, 6], [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]],
    ['a long tail of other terms', [1, 1, 1, 4, 4, 5, 5, 6, 6], [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]],
    ['nothing', [1, 1, 1, 4, 4, 5, 5, 6, 6], []],
  ])(
    'converge with at most one rejection per term for a follower with %s (Raft fig. 7)',
    (_what, leaderTerms, followerTerms) => {
      const leader = new CoreHarness({ terms: leaderTerms, term: 7 }).becomeLeader();
      leader.sync();
      const follower = new CoreHarness({ terms: followerTerms, id: 'b', term: 7 });
      let rejections = 0;
      for (let messages = leader.sent(); messages.length > 0; messages = leader.sent()) {
        const toFollower = messages.filter(({ to, message }) => to === 'b' && message.type === 'append');
        for (const { message } of toFollower) follower.receive('a', message);
        follower.sync();
        for (const { message } of follower.sent()) {
          if (message.type === 'appendReject') rejections += 1;
          leader.receive('b', message);
        }
      }
      expect(follower.view).toMatchObject({ lastIndex: leader.view.lastIndex, commit: leader.view.commit });
      expect(leader.view.progress.get('b')).toMatchObject({
        state: 'replicate',
        match: leaderTerms.length + 1,
      });
      expect(rejections).toBeLessThanOrEqual(new Set(followerTerms).size + 1);
    },
  );
});

describe('flow control', () => {
  const replicating = (options: HarnessOptions = {}) => {
    const raft = new CoreHarness(options).becomeLeader();
    raft.sync();
    raft.receive('b', { type: 'appendReply', term: raft.view.term, match: 1 });
    raft.sent();
    return raft;
  };
  const large = { kind: 'command', data: 'x'.repeat(100) } as const;
  const propose = (raft: CoreHarness) => raft.step({ type: 'propose', ref: 1, payloads: [noop] });
  const appends = (raft: CoreHarness, to: string): readonly Message[] =>
    raft
      .sent()
      .flatMap(({ to: peer, message }) => (peer === to && message.type === 'append' ? [message] : []));

  it('sends one append at a time while probing, then pipelines', () => {
    const raft = replicating();
    for (let i = 0; i < 3; i++) propose(raft);
    const sent = raft.sent().filter(({ message }) => message.type === 'append');
    expect(sent.filter(({ to }) => to === 'b')).toHaveLength(3);
    expect(sent.filter(({ to }) => to === 'c')).toHaveLength(0);
  });

  it('sends the commit index immediately, or on the next tick if entries are in flight', () => {
    const raft = replicating();
    const acknowledge = (match: number) =>
      raft.receive('b', { type: 'appendReply', term: raft.view.term, match });
    const sentCommits = () =>
      appends(raft, 'b').map((message) => ('commit' in message ? message.commit : null));
    propose(raft);
    raft.sync();
    acknowledge(2);
    expect(sentCommits()).toEqual([1, 2]);
    for (let i = 0; i < 2; i++) propose(raft);
    raft.ticks(1);
    raft.sync();
    sentCommits();
    acknowledge(3);
    expect(sentCommits()).toEqual([]);
    raft.ticks(1);
    expect(sentCommits()).toEqual([3]);
    raft.ticks(1);
    expect(sentCommits()).toEqual([]);
  });

  it('pauses on a full window and recovers if the whole window is lost', () => {
    const cluster = new Cluster({ size: 2, maxInflightAppends: 4, maxAppendBytes: 1 });
    cluster.electNode('n1');
    cluster.run(4);
    for (let i = 0; i < 20; i++) cluster.write('n1');
    cluster.network.drop(() => true);
    for (const { id } of cluster.nodes) cluster.node(id).sync();
    expect(cluster.network.inFlight).toEqual([]);
    cluster.run(10);
    expect(cluster.node('n2').machine.commands).toHaveLength(20);
    expect(cluster.node('n1').view.progress.get('n2')?.state).toBe('replicate');
  });

  it('also limits the window by bytes', () => {
    const raft = replicating({ maxInflightBytes: 250 });
    for (let i = 0; i < 8; i++) raft.step({ type: 'propose', ref: 1, payloads: [large] });
    expect(appends(raft, 'b')).toHaveLength(2);
    raft.receive('b', { type: 'appendReply', term: raft.view.term, match: 2 });
    expect(appends(raft, 'b')).toHaveLength(1);
  });

  it('does not free the window on a duplicate acknowledgement', () => {
    const raft = replicating();
    for (let i = 0; i < 8; i++) propose(raft);
    expect(appends(raft, 'b')).toHaveLength(4);
    const ack = { type: 'appendReply', term: raft.view.term, match: 2 } as const;
    raft.receive('b', ack);
    // The entries that did not fit are sent in one append.
    expect(appends(raft, 'b')).toHaveLength(1);
    for (let i = 0; i < 3; i++) propose(raft);
    raft.receive('b', ack);
    raft.receive('b', { ...ack, match: 1 });
    expect(appends(raft, 'b')).toHaveLength(0);
  });

  it('returns an up-to-date peer from probe to replicate without a new write', () => {
    const cluster = new Cluster({ size: 3 });
    cluster.electNode('n1');
    cluster.run(5);
    const { lastIndex } = cluster.node('n1').view;
    cluster.disconnect('n1', 'n3');
    expect(cluster.node('n1').view.progress.get('n3')).toMatchObject({ state: 'probe', match: 0 });
    cluster.run(5);
    expect(cluster.node('n1').view.progress.get('n3')).toMatchObject({
      state: 'replicate',
      match: lastIndex,
    });
    expect(cluster.node('n1').view.lastIndex).toBe(lastIndex);
  });

  it('resends a lost probe', () => {
    const cluster = new Cluster({ size: 2 });
    cluster.electNode('n1');
    cluster.disconnect('n1', 'n2');
    cluster.write('n1');
    cluster.network.drop(() => true);
    cluster.run(8);
    expect(cluster.node('n2').machine.commands).toHaveLength(1);
  });

  it('sends the commit index to a restarted follower without a new write', () => {
    const cluster = new Cluster({ size: 3 });
    cluster.electNode('n1');
    cluster.write('n1', 3);
    cluster.run(3);
    cluster.crash('n3');
    cluster.restart('n3');
    cluster.run(6);
    expect(cluster.node('n3').view.commit).toBe(cluster.node('n1').view.commit);
  });
});

describe('the uncommitted size limit', () => {
  it('rejects proposals as busy until a commit, but never the no-op of a new leader', () => {
    const raft = new CoreHarness({ maxUncommittedBytes: 200 }).becomeLeader();
    raft.sync();
    const propose = () =>
      raft.step({ type: 'propose', ref: 1, payloads: [{ kind: 'command', data: 'x'.repeat(100) }] });
    propose();
    expect(propose()).toContainEqual({ type: 'notProposed', ref: 1, reason: 'busy', leader: 'a' });
    raft.sync();
    raft.receive('b', { type: 'appendReply', term: raft.view.term, match: raft.view.lastIndex });
    expect(propose()).toContainEqual(expect.objectContaining({ type: 'proposed' }));
    // Deposed while over the limit and re-elected: the no-op is still appended.
    propose();
    propose();
    raft.receive('c', { type: 'preVoteReply', term: raft.view.term + 1, granted: false });
    const { lastIndex } = raft.view;
    raft.sync();
    raft.becomeLeader();
    expect(raft.view.lastIndex).toBe(lastIndex + 1);
  });

  it('bounds the log of a partitioned leader and lifts once the partition heals', () => {
    const cluster = new Cluster({ size: 3, maxUncommittedBytes: 500 });
    cluster.electNode('n1');
    cluster.isolate('n1');
    for (let i = 0; i < 50; i++) cluster.write('n1');
    expect(cluster.clients.counts.notProposed).toBeGreaterThan(40);
    cluster.network.heal();
    cluster.run(30);
    cluster.elect();
    const before = cluster.clients.counts.proposed;
    cluster.write(cluster.leader!.id);
    expect(cluster.clients.counts.proposed).toBe(before + 1);
  });
});
