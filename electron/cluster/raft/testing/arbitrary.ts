/** Message generators for property tests. Values come from a small range so that messages interact. */
import * as fc from 'fast-check';
import type { Configuration, Entry, Message, Payload } from '../types.ts';

const small = fc.nat(6);
const term = fc.nat(5);
const voters: Configuration = { voters: ['a', 'b', 'c'], outgoing: [], learners: [] };

/** Any configuration of the `CoreHarness` nodes plus one more. */
const configuration: fc.Arbitrary<Configuration> = fc
  .record({
    voters: fc.uniqueArray(fc.constantFrom('a', 'b', 'c', 'd'), { minLength: 1 }),
    outgoing: fc.oneof(fc.constant([]), fc.uniqueArray(fc.constantFrom('a', 'b', 'c', 'd'))),
    learners: fc.uniqueArray(fc.constantFrom('a', 'b', 'c', 'd')),
  })
  .map(({ learners, ...rest }) => ({
    ...rest,
    learners: learners.filter((id) => !rest.voters.includes(id)),
  }));

const payload: fc.Arbitrary<Payload> = fc.oneof(
  fc.constant({ kind: 'noop' as const }),
  fc.record({ kind: fc.constant('command' as const), data: fc.string({ maxLength: 3 }) }),
  fc.record({
    kind: fc.constant('configuration' as const),
    configuration,
    data: fc.string({ maxLength: 3 }),
  }),
);

const append: fc.Arbitrary<Message> = fc
  .record({
    term,
    prevIndex: small,
    terms: fc.array(term, { maxLength: 4 }),
    payload,
    commit: fc.nat(12),
  })
  .map(({ prevIndex, terms, payload: carried, commit, ...rest }) => {
    const [prevTerm = 0, ...entryTerms] = [...terms].sort((a, b) => a - b);
    const entries = entryTerms.map((entryTerm, i): Entry => ({
      index: prevIndex + 1 + i,
      term: entryTerm,
      payload: carried,
    }));
    return { type: 'append', term: Math.max(rest.term, ...terms, 0), prevIndex, prevTerm, entries, commit };
  });

const snapshotChunk: fc.Arbitrary<Message> = fc
  .record({
    index: fc.integer({ min: 1, max: 8 }),
    term,
    later: fc.nat(2),
    offset: small,
    done: fc.boolean(),
  })
  .map(({ index, term: snapshotTerm, later, offset, done }) => ({
    type: 'snapshotChunk',
    term: snapshotTerm + later,
    snapshot: { index, term: snapshotTerm, configuration: voters },
    offset,
    data: Uint8Array.of(1),
    done,
  }));

/** Each message is well-formed, but they may contradict each other. */
export const validMessages: Readonly<Record<Message['type'], fc.Arbitrary<Message>>> = {
  preVote: fc.record({ type: fc.constant('preVote' as const), term, lastIndex: small, lastTerm: term }),
  preVoteReply: fc.record({ type: fc.constant('preVoteReply' as const), term, granted: fc.boolean() }),
  vote: fc.record({
    type: fc.constant('vote' as const),
    term,
    lastIndex: small,
    lastTerm: term,
    transfer: fc.boolean(),
  }),
  voteReply: fc.record({ type: fc.constant('voteReply' as const), term, granted: fc.boolean() }),
  append,
  appendReply: fc.record({ type: fc.constant('appendReply' as const), term, match: fc.nat(12) }),
  appendReject: fc.record({
    type: fc.constant('appendReject' as const),
    term,
    prevIndex: fc.nat(12),
    hintIndex: fc.nat(12),
    hintTerm: term,
  }),
  heartbeat: fc.record({ type: fc.constant('heartbeat' as const), term, commit: fc.nat(12), round: small }),
  heartbeatReply: fc.record({ type: fc.constant('heartbeatReply' as const), term, round: small }),
  snapshotChunk,
  snapshotReply: fc.record({
    type: fc.constant('snapshotReply' as const),
    term,
    index: fc.nat(12),
    offset: small,
    installed: fc.boolean(),
  }),
  timeoutNow: fc.record({ type: fc.constant('timeoutNow' as const), term }),
  readIndex: fc.record({ type: fc.constant('readIndex' as const), term, ref: small }),
  readIndexReply: fc.record({
    type: fc.constant('readIndexReply' as const),
    term,
    ref: small,
    index: fc.option(small, { nil: null }),
  }),
};

export const anyMessage: fc.Arbitrary<Message> = fc.oneof(...Object.values(validMessages));

/** Values that are invalid in every message field. */
export const invalidValue: fc.Arbitrary<unknown> = fc.oneof(
  fc.constantFrom<unknown>(NaN, Infinity, -Infinity, -1, -0, 0.5, 2 ** 53, 1e308, '1', undefined, 1n),
  fc.constantFrom<unknown>({}, { length: 1 }, Symbol('index'), () => 1, /x/),
);
