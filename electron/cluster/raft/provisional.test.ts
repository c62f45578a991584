import { describe, expect, it } from 'vitest';
import { toProvisional } from './provisional.ts';
import { CoreHarness, entries } from './testing/core-harness.ts';
import type { Configuration, Message, SnapshotMeta } from './types.ts';

const VOTERS: Configuration = { voters: ['a', 'b', 'c'], outgoing: [], learners: [] };

/** A log that ends at `index` in term 3, and was known to be committed up to 7. */
const convert = (id: string, index: number, configuration = VOTERS, damaged = false) =>
  toProvisional(
    { meta: { index, term: 3, configuration }, hardState: { term: 3, vote: 'b', commit: 7 }, damaged },
    id,
  );

function updated(index = 10, configuration = VOTERS): CoreHarness {
  const { meta: snapshot, hardState } = convert('of a', index, configuration);
  const raft = new CoreHarness({ restored: { hardState, snapshot, entries: [], damaged: false } });
  raft.ticks(1);
  raft.sync();
  return raft;
}

const append = (term: number, { index, provisional }: SnapshotMeta, commit = 0): Message => ({
  type: 'append',
  term,
  prevIndex: index,
  prevTerm: 3,
  entries: entries(index + 1, term),
  commit,
  ...(provisional && { conversion: provisional.id }),
});

const chunk = (term: number, snapshot: SnapshotMeta): Message => ({
  type: 'snapshotChunk',
  term,
  snapshot,
  offset: 0,
  data: Uint8Array.of(1),
  done: true,
});

function install(raft: CoreHarness, leader: string, term: number, snapshot: SnapshotMeta): void {
  expect(raft.receive(leader, chunk(term, snapshot))).toContainEqual(
    expect.objectContaining({ type: 'storeSnapshotChunk' }),
  );
  expect(raft.step({ type: 'snapshotStored', snapshot })).toContainEqual({ type: 'restore', snapshot });
}

describe('toProvisional', () => {
  it('keeps the term, the vote and how much was committed, also through a second conversion', () => {
    const first = convert('first', 10);
    expect(toProvisional({ ...first, damaged: false }, 'second').hardState).toEqual({
      term: 3,
      vote: 'b',
      commit: 10,
      provisional: { id: 'second', index: 10, commit: 7 },
    });
  });

  it('does not trust the commit index of a damaged log', () => {
    expect(convert('x', 10, VOTERS, true).meta.provisional?.commit).toBe(0);
  });
});

describe('a follower with a provisional snapshot', () => {
  it.each([8, 10, 12])("takes the leader's conversion at index %i in place of its own at 10", (index) => {
    const raft = updated();
    const { meta } = convert('of b', index);
    raft.receive('b', append(4, meta));
    expect(raft.sent()).toMatchObject([{ message: { type: 'appendReject' } }]);
    expect(raft.view).toMatchObject({
      lastIndex: 10,
      commit: 7,
      configurationCommitted: false,
      provisional: true,
    });
    install(raft, 'b', 4, meta);
    raft.receive('b', append(4, meta, index + 1));
    expect(raft.view).toMatchObject({ lastIndex: index + 1, commit: index + 1, provisional: false });
  });

  it('takes an ordinary snapshot at a lower index', () => {
    const raft = updated();
    install(raft, 'b', 4, { index: 9, term: 4, configuration: VOTERS });
    expect(raft.view).toMatchObject({ lastIndex: 9, commit: 9, provisional: false });
  });

  it("gives up a first leader's conversion, and its entries, if that leader committed nothing", () => {
    const raft = updated();
    const first = convert('of b', 10).meta;
    install(raft, 'b', 4, first);
    raft.receive('b', append(4, first));
    install(raft, 'c', 5, convert('of c', 10).meta);
    expect(raft.view).toMatchObject({ lastIndex: 10, lastTerm: 3, provisional: true });
  });

  it('keeps its entries if the same conversion is sent again', () => {
    const raft = updated();
    const { meta } = convert('of b', 10);
    install(raft, 'b', 4, meta);
    raft.receive('b', append(4, meta));
    expect(raft.receive('c', chunk(5, meta))).not.toContainEqual(
      expect.objectContaining({ type: 'storeSnapshotChunk' }),
    );
    expect(raft.view.lastIndex).toBe(11);
  });

  it('votes by its converted log until the replacement is installed', () => {
    const raft = updated();
    raft.receive('b', chunk(4, convert('of b', 8).meta));
    raft.step({ type: 'disconnected', peer: 'b' });
    raft.receive('c', { type: 'vote', term: 5, lastIndex: 9, lastTerm: 3, transfer: false });
    expect(raft.sent()).toMatchObject([{ message: { type: 'voteReply', granted: false } }]);
  });

  it('neither campaigns nor appends while the disk may be replacing its snapshot', () => {
    const raft = updated();
    raft.receive('b', chunk(4, convert('of b', 8).meta));
    raft.sync();
    raft.ticks(40);
    raft.receive('c', append(5, convert('of a', 10).meta));
    expect(raft.sent()).toEqual([]);
    expect(raft.view.lastIndex).toBe(10);
  });
});

describe('an election among provisional snapshots', () => {
  it('is won at once by a sole voter, whose first entry confirms its conversion', () => {
    const raft = updated(10, { voters: ['a'], outgoing: [], learners: ['b'] });
    raft.sync();
    expect(raft.view).toMatchObject({ role: 'leader', commit: 11, provisional: false });
  });

  it('is joined by a learner only if a candidate needs its vote, since its demotion may be uncommitted', () => {
    const raft = updated(10, { voters: ['b', 'c'], outgoing: [], learners: ['a'] });
    raft.ticks(40);
    expect(raft.sent()).toEqual([]);
    raft.receive('b', { type: 'preVote', term: 4, lastIndex: 9, lastTerm: 3 });
    raft.ticks(20);
    expect(raft.view.role).toBe('preCandidate');
  });

  it('makes the winner send its snapshot to a follower with another conversion', () => {
    const raft = updated().becomeLeader();
    expect(raft.sent().at(-1)).toMatchObject({
      message: { type: 'append', prevIndex: 10, conversion: 'of a' },
    });
    expect(
      raft.receive('b', { type: 'appendReject', term: 4, prevIndex: 10, hintIndex: 0, hintTerm: 0 }),
    ).toMatchObject([{ type: 'sendSnapshotChunk', to: 'b', snapshot: convert('of a', 10).meta }]);
  });
});
