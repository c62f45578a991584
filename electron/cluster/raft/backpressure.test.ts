import { expect, it } from 'vitest';
import { CoreHarness } from './testing/core-harness.ts';
import type { Effect, Message } from './types.ts';

const ELECTION_TICKS = 10;

/** a leads b and c, which are up to date. */
function leader(): CoreHarness {
  const raft = new CoreHarness({ electionTicks: ELECTION_TICKS, voters: ['a', 'b', 'c'] }).becomeLeader();
  raft.sync();
  for (const peer of ['b', 'c']) acknowledge(raft, peer);
  raft.sent();
  return raft;
}

function acknowledge(raft: CoreHarness, peer: string): void {
  const { term, lastIndex: match } = raft.view;
  raft.receive(peer, { type: 'appendReply', term, match });
}

const reply = (raft: CoreHarness, peer: string, state: { behind?: true } = {}) =>
  raft.receive(peer, { type: 'heartbeatReply', term: raft.view.term, round: 0, ...state });

let ref = 0;
const propose = (raft: CoreHarness): readonly Effect[] =>
  raft.step({ type: 'propose', ref: ++ref, payloads: [{ kind: 'command', data: `${ref}` }] });

/** Recipients of entries since the last call. */
const recipients = (raft: CoreHarness) =>
  raft
    .sent()
    .filter(({ message }) => message.type === 'append' && message.entries.length > 0)
    .map(({ to }) => to);

const busy = expect.objectContaining({ type: 'notProposed', reason: 'busy' }) as Effect;

it('a follower reports an apply backlog in heartbeat replies and still acknowledges appends', () => {
  const raft = new CoreHarness({ terms: [1] });
  const replies = (): readonly Message[] => {
    raft.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    return raft.sent().map(({ message }) => message);
  };
  const plain = { type: 'heartbeatReply', term: 1, round: 1 };
  expect(replies()).toEqual([plain]);
  raft.step({ type: 'behind', behind: true });
  expect(replies()).toEqual([{ ...plain, behind: true }]);
  raft.receive('b', { type: 'append', term: 1, prevIndex: 1, prevTerm: 1, entries: [], commit: 1 });
  expect(raft.sent().map(({ message }) => message)).toEqual([{ type: 'appendReply', term: 1, match: 1 }]);
  raft.step({ type: 'behind', behind: false });
  expect(replies()).toEqual([plain]);
});

it('pauses a backlogged follower while the others form a quorum, then catches it up', () => {
  const raft = leader();
  reply(raft, 'b', { behind: true });
  propose(raft);
  propose(raft);
  expect(recipients(raft)).toEqual(['c', 'c']);
  reply(raft, 'b');
  expect(recipients(raft)).toEqual(['b']);
  expect(raft.view.progress.get('b')?.next).toBe(raft.view.lastIndex + 1);
});

it('replicates to a backlogged follower that the quorum needs, but rejects proposals', () => {
  const raft = leader();
  reply(raft, 'b', { behind: true });
  propose(raft);
  raft.sent();
  // c falls silent.
  for (let tick = 0; tick < ELECTION_TICKS; tick++) {
    raft.ticks(1);
    reply(raft, 'b', { behind: true });
  }
  expect(recipients(raft)).toContain('b');
  expect(propose(raft)).toEqual([busy]);
  reply(raft, 'b');
  expect(propose(raft)).not.toContainEqual(busy);
});

it('does not count a follower that is still being probed towards that quorum', () => {
  const raft = leader();
  reply(raft, 'b', { behind: true });
  // c reconnects, and its match index is not known yet.
  raft.step({ type: 'disconnected', peer: 'c' });
  expect(propose(raft)).toEqual([busy]);
  reply(raft, 'c');
  expect(propose(raft)).toEqual([busy]);
  acknowledge(raft, 'c');
  expect(propose(raft)).not.toContainEqual(busy);
});

it('a backlogged leader rejects proposals', () => {
  const raft = leader();
  raft.step({ type: 'behind', behind: true });
  expect(propose(raft)).toEqual([busy]);
  raft.step({ type: 'behind', behind: false });
  expect(propose(raft)).not.toContainEqual(busy);
});

it('clears the backlog flag on disconnect', () => {
  const raft = leader();
  reply(raft, 'b', { behind: true });
  raft.step({ type: 'disconnected', peer: 'b' });
  propose(raft);
  acknowledge(raft, 'b');
  raft.sent();
  propose(raft);
  expect(recipients(raft)).toContain('b');
});
