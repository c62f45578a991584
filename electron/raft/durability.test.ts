/** Nothing is sent or counted before it is on disk. */
import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { entries, Lone } from './testing/lone.ts';

const types = (lone: Lone) => lone.sent().map(({ message }) => message.type);

describe("sync before reply", () => {
  it("sends a vote only once it is durable", () => {
    const lone = new Lone();
    lone.receive('b', { type: 'vote', term: 1, lastIndex: 0, lastTerm: 0, transfer: false });
    expect(lone.sent()).toEqual([]);
    lone.sync();
    expect(lone.sent()).toEqual([{ to: 'b', message: { type: 'voteReply', term: 1, granted: true } }]);
  });

  it("keeps a vote across a restart and rejects other candidates in that term", () => {
    const lone = new Lone({ term: 1, vote: 'b' });
    lone.receive('c', { type: 'vote', term: 1, lastIndex: 9, lastTerm: 1, transfer: false });
    expect(lone.sent()).toEqual([{ to: 'c', message: { type: 'voteReply', term: 1, granted: false } }]);
    lone.receive('b', { type: 'vote', term: 1, lastIndex: 0, lastTerm: 0, transfer: false });
    expect(lone.sent()).toEqual([{ to: 'b', message: { type: 'voteReply', term: 1, granted: true } }]);
  });

  it("a candidate neither requests votes nor counts its own until it is durable", () => {
    const lone = new Lone();
    lone.ticks(20);
    lone.receive('b', { type: 'preVoteReply', term: 1, granted: true });
    lone.sent();
    // Even if a grant arrives early, it is not a majority on its own.
    lone.receive('b', { type: 'voteReply', term: 1, granted: true });
    expect(lone.view.role).toBe('candidate');
    expect(lone.sent()).toEqual([]);
    lone.sync();
    expect(lone.view.role).toBe('leader');
    expect(types(lone)).toContain('vote');
  });

  it("a pre-vote writes nothing and does not reset the timer", () => {
    const asked = new Lone();
    const alone = new Lone();
    for (let tick = 0; tick < 30; tick++) {
      asked.ticks(1);
      alone.ticks(1);
      if (alone.view.role === 'preCandidate') break;
      asked.receive('b', { type: 'preVote', term: 1, lastIndex: 0, lastTerm: 0 });
    }
    expect(asked.said.some(({ type }) => type === 'persist')).toBe(false);
    expect(asked.view.role).toBe('preCandidate');
  });

  it("acknowledges entries as soon as their own write completes", () => {
    const lone = new Lone();
    const append = { type: 'append', term: 1, commit: 0 } as const;
    lone.receive('b', { ...append, prevIndex: 0, prevTerm: 0, entries: entries(1, 1) });
    const first = lone.lastWrite;
    lone.receive('b', { ...append, prevIndex: 1, prevTerm: 1, entries: entries(2, 1) });
    expect(types(lone)).toEqual([]);
    lone.sync(first);
    expect(lone.sent().map(({ message }) => message)).toEqual([{ type: 'appendReply', term: 1, match: 1 }]);
    lone.sync();
    expect(lone.sent().map(({ message }) => message)).toEqual([{ type: 'appendReply', term: 1, match: 2 }]);
  });

  it("sends one acknowledgement for appends that are synced together", () => {
    const lone = new Lone();
    const append = { type: 'append', term: 1, commit: 0 } as const;
    lone.receive('b', { ...append, prevIndex: 0, prevTerm: 0, entries: entries(1, 1) });
    for (const prevIndex of [1, 2, 3])
      lone.receive('b', { ...append, prevIndex, prevTerm: 1, entries: entries(prevIndex + 1, 1) });
    lone.sync();
    expect(lone.sent().map(({ message }) => message)).toEqual([{ type: 'appendReply', term: 1, match: 4 }]);
  });

  it("does not acknowledge duplicate entries while their write is in flight", () => {
    const lone = new Lone();
    const append = {
      type: 'append',
      term: 1,
      prevIndex: 0,
      prevTerm: 0,
      entries: entries(1, 1),
      commit: 0,
    } as const;
    lone.receive('b', append);
    lone.receive('b', append);
    expect(types(lone)).toEqual([]);
    lone.sync();
    expect(types(lone)).toContain('appendReply');
  });
});

describe('term and entries', () => {
  it("are persisted in a single write", () => {
    const lone = new Lone({ terms: [1] });
    const append = {
      type: 'append',
      term: 5,
      prevIndex: 1,
      prevTerm: 1,
      entries: entries(2, 5),
      commit: 0,
    } as const;
    const writes = lone.receive('b', append).filter(({ type }) => type === 'persist');
    expect(writes).toEqual([
      expect.objectContaining({
        hardState: { term: 5, vote: null, commit: 0, othersVote: true },
        firstIndex: 2,
        entries: entries(2, 5),
      }),
    ]);
  });

  it("use the term of the last entry on restart if the stored term is lower", () => {
    const lone = new Lone({ terms: [1, 5], term: 4, vote: 'c' });
    expect(lone.view).toMatchObject({ term: 5, vote: null });
    lone.receive('b', {
      type: 'append',
      term: 4,
      prevIndex: 1,
      prevTerm: 1,
      entries: entries(2, 4),
      commit: 2,
    });
    expect(lone.view).toMatchObject({ lastTerm: 5, commit: 0 });
  });
});

describe("a stale write completion", () => {
  it("does not mark replacement entries as stable", () => {
    const lone = new Lone({ terms: [1, 1, 1, 1] });
    lone.receive('b', {
      type: 'append',
      term: 2,
      prevIndex: 4,
      prevTerm: 1,
      entries: entries(5, 2, 2),
      commit: 0,
    });
    const old = lone.lastWrite;
    lone.receive('c', {
      type: 'append',
      term: 3,
      prevIndex: 4,
      prevTerm: 1,
      entries: entries(5, 3, 3),
      commit: 0,
    });
    lone.sent();
    lone.sync(old);
    expect(lone.view).toMatchObject({ stable: 4, lastIndex: 6, lastTerm: 3 });
    // The acknowledgement to the old leader is obsolete; the one to the new leader is still held.
    expect(types(lone)).toEqual([]);
    lone.sync();
    expect(lone.view.stable).toBe(6);
    expect(lone.sent()).toEqual([{ to: 'c', message: { type: 'appendReply', term: 3, match: 6 } }]);
  });

  it("from a term as leader does not count in a later term", () => {
    const lone = new Lone().lead();
    const own = lone.lastWrite;
    const { term } = lone.view;
    lone.receive('b', {
      type: 'append',
      term: term + 1,
      prevIndex: 0,
      prevTerm: 0,
      entries: entries(1, term + 1),
      commit: 0,
    });
    lone.sync(own);
    expect(lone.view.stable).toBe(0);
    lone.sync();
    expect(lone.view.stable).toBe(1);
  });
});

describe('a power cut', () => {
  it.each([1, 2, 3, 5])(
    "on all %i nodes loses no committed entry",
    (size) => {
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
    },
  );
});
