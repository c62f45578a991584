import { expect, it } from 'vitest';
import { Lone } from './testing/lone.ts';
import type { Effect, Message } from './types.ts';

const ELECTION_TICKS = 10;

/** a leads b and c, which are up to date. */
function leader(): Lone {
  const lone = new Lone({ electionTicks: ELECTION_TICKS, voters: ['a', 'b', 'c'] }).lead();
  lone.sync();
  for (const peer of ['b', 'c']) acknowledge(lone, peer);
  lone.sent();
  return lone;
}

function acknowledge(lone: Lone, peer: string): void {
  const { term, lastIndex: match } = lone.view;
  lone.receive(peer, { type: 'appendReply', term, match });
}

const reply = (lone: Lone, peer: string, state: { behind?: true } = {}) =>
  lone.receive(peer, { type: 'heartbeatReply', term: lone.view.term, round: 0, ...state });

let ref = 0;
const propose = (lone: Lone): readonly Effect[] =>
  lone.step({ type: 'propose', ref: ++ref, payloads: [{ kind: 'command', data: `${ref}` }] });

/** Recipients of entries since the last call. */
const served = (lone: Lone) =>
  lone
    .sent()
    .filter(({ message }) => message.type === 'append' && message.entries.length > 0)
    .map(({ to }) => to);

const busy = expect.objectContaining({ type: 'notProposed', reason: 'busy' }) as Effect;

it("a follower reports an apply backlog in heartbeat replies and still acknowledges appends", () => {
  const lone = new Lone({ terms: [1] });
  const answers = (): readonly Message[] => {
    lone.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    return lone.sent().map(({ message }) => message);
  };
  const plain = { type: 'heartbeatReply', term: 1, round: 1 };
  expect(answers()).toEqual([plain]);
  lone.step({ type: 'behind', behind: true });
  expect(answers()).toEqual([{ ...plain, behind: true }]);
  lone.receive('b', { type: 'append', term: 1, prevIndex: 1, prevTerm: 1, entries: [], commit: 1 });
  expect(lone.sent().map(({ message }) => message)).toEqual([{ type: 'appendReply', term: 1, match: 1 }]);
  lone.step({ type: 'behind', behind: false });
  expect(answers()).toEqual([plain]);
});

it("pauses a backlogged follower while the others form a quorum, then catches it up", () => {
  const lone = leader();
  reply(lone, 'b', { behind: true });
  propose(lone);
  propose(lone);
  expect(served(lone)).toEqual(['c', 'c']);
  reply(lone, 'b');
  expect(served(lone)).toEqual(['b']);
  expect(lone.view.progress.get('b')?.next).toBe(lone.view.lastIndex + 1);
});

it("replicates to a backlogged follower that the quorum needs, but rejects proposals", () => {
  const lone = leader();
  reply(lone, 'b', { behind: true });
  propose(lone);
  lone.sent();
  // c falls silent.
  for (let tick = 0; tick < ELECTION_TICKS; tick++) {
    lone.ticks(1);
    reply(lone, 'b', { behind: true });
  }
  expect(served(lone)).toContain('b');
  expect(propose(lone)).toEqual([busy]);
  reply(lone, 'b');
  expect(propose(lone)).not.toContainEqual(busy);
});

it("does not count a follower that is still being probed towards that quorum", () => {
  const lone = leader();
  reply(lone, 'b', { behind: true });
  // c reconnects, and its match index is not known yet.
  lone.step({ type: 'disconnected', peer: 'c' });
  expect(propose(lone)).toEqual([busy]);
  reply(lone, 'c');
  expect(propose(lone)).toEqual([busy]);
  acknowledge(lone, 'c');
  expect(propose(lone)).not.toContainEqual(busy);
});

it("a backlogged leader rejects proposals", () => {
  const lone = leader();
  lone.step({ type: 'behind', behind: true });
  expect(propose(lone)).toEqual([busy]);
  lone.step({ type: 'behind', behind: false });
  expect(propose(lone)).not.toContainEqual(busy);
});

it("clears the backlog flag on disconnect", () => {
  const lone = leader();
  reply(lone, 'b', { behind: true });
  lone.step({ type: 'disconnected', peer: 'b' });
  propose(lone);
  acknowledge(lone, 'b');
  lone.sent();
  propose(lone);
  expect(served(lone)).toContain('b');
});
