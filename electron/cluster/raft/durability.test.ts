/** Nothing is sent or counted before it is on disk. */
import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { entries, CoreHarness } from './testing/core-harness.ts';

const sentTypes = (raft: CoreHarness) => raft.sent().map(({ message }) => message.type);

describe('sync before reply', () => {
  it('sends a vote only once it is durable', () => {
    const raft = new CoreHarness();
    raft.receive('b', { type: 'vote', term: 1, lastIndex: 0, lastTerm: 0, transfer: false });
    expect(raft.sent()).toEqual([]);
    raft.sync();
    expect(raft.sent()).toEqual([{ to: 'b', message: { type: 'voteReply', term: 1, granted: true } }]);
  });

  it('keeps a vote across a restart and rejects other candidates in that term', () => {
    const raft = new CoreHarness({ term: 1, vote: 'b' });
    raft.receive('c', { type: 'vote', term: 1, lastIndex: 9, lastTerm: 1, transfer: false });
    expect(raft.sent()).toEqual([{ to: 'c', message: { type: 'voteReply', term: 1, granted: false } }]);
    raft.receive('b', { type: 'vote', term: 1, lastIndex: 0, lastTerm: 0, transfer: false });
    expect(raft.sent()).toEqual([{ to: 'b', message: { type: 'voteReply', term: 1, granted: true } }]);
  });

  it('a candidate neither requests votes nor counts its own until it is durable', () => {
    const raft = new CoreHarness();
    raft.ticks(20);
    raft.receive('b', { type: 'preVoteReply', term: 1, granted: true });
    raft.sent();
    // Even if a grant arrives early, it is not a majority on its own.
    raft.receive('b', { type: 'voteReply', term: 1, granted: true });
    expect(raft.view.role).toBe('candidate');
    expect(raft.sent()).toEqual([]);
    raft.sync();
    expect(raft.view.role).toBe('leader');
    expect(sentTypes(raft)).toContain('vote');
  });

  it('a pre-vote writes nothing and does not reset the timer', () => {
    const probed = new CoreHarness();
    const control = new CoreHarness();
    for (let tick = 0; tick < 30; tick++) {
      probed.ticks(1);
      control.ticks(1);
      if (control.view.role === 'preCandidate') break;
      probed.receive('b', { type: 'preVote', term: 1, lastIndex: 0, lastTerm: 0 });
    }
    expect(probed.emitted.some(({ type }) => type === 'persist')).toBe(false);
    expect(probed.view.role).toBe('preCandidate');
  });

  it('acknowledges entries as soon as their own write completes', () => {
    const raft = new CoreHarness();
    const append = { type: 'append', term: 1, commit: 0 } as const;
    raft.receive('b', { ...append, prevIndex: 0, prevTerm: 0, entries: entries(1, 1) });
    const first = raft.lastWrite;
    raft.receive('b', { ...append, prevIndex: 1, prevTerm: 1, entries: entries(2, 1) });
    expect(sentTypes(raft)).toEqual([]);
    raft.sync(first);
    expect(raft.sent().map(({ message }) => message)).toEqual([{ type: 'appendReply', term: 1, match: 1 }]);
    raft.sync();
    expect(raft.sent().map(({ message }) => message)).toEqual([{ type: 'appendReply', term: 1, match: 2 }]);
  });

  it('sends one acknowledgement for appends that are synced together', () => {
    const raft = new CoreHarness();
    const append = { type: 'append', term: 1, commit: 0 } as const;
    raft.receive('b', { ...append, prevIndex: 0, prevTerm: 0, entries: entries(1, 1) });
    for (const prevIndex of [1, 2, 3])
      raft.receive('b', { ...append, prevIndex, prevTerm: 1, entries: entries(prevIndex + 1, 1) });
    raft.sync();
    expect(raft.sent().map(({ message }) => message)).toEqual([{ type: 'appendReply', term: 1, match: 4 }]);
  });

  it('does not acknowledge duplicate entries while their write is in flight', () => {
    const raft = new CoreHarness();
    const append = {
      type: 'append',
      term: 1,
      prevIndex: 0,
      prevTerm: 0,
      entries: entries(1, 1),
      commit: 0,
    } as const;
    raft.receive('b', append);
    raft.receive('b', append);
    expect(sentTypes(raft)).toEqual([]);
    raft.sync();
    expect(sentTypes(raft)).toContain('appendReply');
  });
});

describe('term and entries', () => {
  it('are persisted in a single write', () => {
    const raft = new CoreHarness({ terms: [1] });
    const append = {
      type: 'append',
      term: 5,
      prevIndex: 1,
      prevTerm: 1,
      entries: entries(2, 5),
      commit: 0,
    } as const;
    const writes = raft.receive('b', append).filter(({ type }) => type === 'persist');
    expect(writes).toEqual([
      expect.objectContaining({
        hardState: { term: 5, vote: null, commit: 0, othersVote: true },
        firstIndex: 2,
        entries: entries(2, 5),
      }),
    ]);
  });

  it('use the term of the last entry on restart if the stored term is lower', () => {
    const raft = new CoreHarness({ terms: [1, 5], term: 4, vote: 'c' });
    expect(raft.view).toMatchObject({ term: 5, vote: null });
    raft.receive('b', {
      type: 'append',
      term: 4,
      prevIndex: 1,
      prevTerm: 1,
      entries: entries(2, 4),
      commit: 2,
    });
    expect(raft.view).toMatchObject({ lastTerm: 5, commit: 0 });
  });
});

describe('a stale write completion', () => {
  it('does not mark replacement entries as stable', () => {
    const raft = new CoreHarness({ terms: [1, 1, 1, 1] });
    raft.receive('b', {
      type: 'append',
      term: 2,
      prevIndex: 4,
      prevTerm: 1,
      entries: entries(5, 2, 2),
      commit: 0,
    });
    const old = raft.lastWrite;
    raft.receive('c', {
      type: 'append',
      term: 3,
      prevIndex: 4,
      prevTerm: 1,
      entries: entries(5, 3, 3),
      commit: 0,
    });
    raft.sent();
    raft.sync(old);
    expect(raft.view).toMatchObject({ stable: 4, lastIndex: 6, lastTerm: 3 });
    // The acknowledgement to the old leader is obsolete; the one to the new leader is still held.
    expect(sentTypes(raft)).toEqual([]);
    raft.sync();
    expect(raft.view.stable).toBe(6);
    expect(raft.sent()).toEqual([{ to: 'c', message: { type: 'appendReply', term: 3, match: 6 } }]);
  });

  it('from a term as leader does not count in a later term', () => {
    const raft = new CoreHarness().becomeLeader();
    const own = raft.lastWrite;
    const { term } = raft.view;
    raft.receive('b', {
      type: 'append',
      term: term + 1,
      prevIndex: 0,
      prevTerm: 0,
      entries: entries(1, term + 1),
      commit: 0,
    });
    raft.sync(own);
    expect(raft.view.stable).toBe(0);
    raft.sync();
    expect(raft.view.stable).toBe(1);
  });
});

describe('a power cut', () => {
  it.each([1, 2, 3, 5])('on all %i nodes loses no committed entry', (size) => {
    const cluster = new Cluster({ size });
    cluster.elect();
    for (let round = 0; round < 10; round++) {
      const leader = cluster.elect();
      cluster.write(leader.id, 2);
      cluster.settle();
      const committed = cluster.checker.committed.length;
      // These writes have reached only some nodes when the power fails.
      cluster.write(leader.id, 2);
      for (let i = 0; i < round; i++) cluster.deliver();
      for (const { id } of cluster.nodes) cluster.crash(id);
      for (const { id } of cluster.nodes) cluster.restart(id);
      cluster.elect();
      cluster.run(20);
      expect(cluster.checker.committed.length).toBeGreaterThan(committed);
      for (const { machine } of cluster.nodes) expect(machine.index).toBe(cluster.checker.committed.length);
    }
  });
});
