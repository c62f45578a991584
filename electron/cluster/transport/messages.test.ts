import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Entry, Message, Payload } from '../raft/types.ts';
import { decodeBody, encodeFrame, HEADER_BYTES } from './frames.ts';
import { parseRaftMessage } from './messages.ts';

const uint = fc.maxSafeNat();
const id = fc.string({ minLength: 1, maxLength: 64, unit: 'grapheme' }).filter((text) => text.length <= 64);
const text = fc.string({ unit: 'grapheme', maxLength: 300 });
const data = fc.uint8Array({ maxLength: 5_000 });
const configuration = fc
  .tuple(fc.uniqueArray(id, { minLength: 1, maxLength: 7 }), fc.uniqueArray(id, { maxLength: 3 }))
  .map(([ids, others]) => ({
    voters: ids.slice(0, Math.ceil(ids.length / 2)),
    // Some outgoing voters remain voters, some become learners and some leave.
    outgoing: [...new Set([...ids.slice(1, 3), ...others])],
    learners: ids.slice(Math.ceil(ids.length / 2)),
  }));
const payload: fc.Arbitrary<Payload> = fc.oneof(
  fc.constant({ kind: 'noop' as const }),
  fc.record({ kind: fc.constant('command' as const), data: text }),
  fc.record({ kind: fc.constant('configuration' as const), configuration, data: text }),
);
const snapshot = fc.record({
  index: fc.integer({ min: 1 }),
  term: fc.integer({ min: 1 }),
  configuration,
});
const append = fc
  .record({
    prevIndex: fc.nat(),
    prevTerm: fc.nat(),
    steps: fc.array(fc.tuple(fc.nat(3), payload), { maxLength: 20 }),
    above: fc.nat(3),
    commit: uint,
    mark: fc.constantFrom({}, { notice: true as const }),
  })
  .map(({ prevIndex, prevTerm, steps, above, commit, mark }) => {
    let term = Math.max(1, prevTerm);
    const entries: Entry[] = steps.map(([step, item], n) => {
      term += step;
      return { index: prevIndex + 1 + n, term, payload: item };
    });
    return { type: 'append' as const, term: term + above, prevIndex, prevTerm, entries, commit, ...mark };
  });

/** One arbitrary per message type. Adding a type without one is a compile error. */
const arbitraries: { [T in Message['type']]: fc.Arbitrary<Extract<Message, { type: T }>> } = {
  preVote: fc.record({ type: fc.constant('preVote'), term: uint, lastIndex: uint, lastTerm: uint }),
  preVoteReply: fc.record({ type: fc.constant('preVoteReply'), term: uint, granted: fc.boolean() }),
  vote: fc.record({
    type: fc.constant('vote'),
    term: uint,
    lastIndex: uint,
    lastTerm: uint,
    transfer: fc.boolean(),
  }),
  voteReply: fc.record({ type: fc.constant('voteReply'), term: uint, granted: fc.boolean() }),
  append,
  appendReply: fc.record({ type: fc.constant('appendReply'), term: uint, match: uint }),
  appendReject: fc.record({
    type: fc.constant('appendReject'),
    term: uint,
    prevIndex: uint,
    hintIndex: uint,
    hintTerm: uint,
  }),
  heartbeat: fc.record({ type: fc.constant('heartbeat'), term: uint, commit: uint, round: uint }),
  heartbeatReply: fc.record(
    {
      type: fc.constant('heartbeatReply'),
      term: uint,
      round: uint,
      patient: fc.constant(true),
      behind: fc.constant(true),
    },
    { requiredKeys: ['type', 'term', 'round'] },
  ),
  snapshotChunk: fc.record({
    type: fc.constant('snapshotChunk'),
    term: uint,
    snapshot,
    offset: fc.nat(),
    data,
    done: fc.boolean(),
  }),
  snapshotReply: fc.record({
    type: fc.constant('snapshotReply'),
    term: uint,
    index: uint,
    offset: uint,
    installed: fc.boolean(),
  }),
  timeoutNow: fc.record({ type: fc.constant('timeoutNow'), term: uint }),
  readIndex: fc.record({ type: fc.constant('readIndex'), term: uint, ref: uint }),
  readIndexReply: fc.record({
    type: fc.constant('readIndexReply'),
    term: uint,
    ref: uint,
    index: fc.option(uint),
  }),
};
const cases: [string, fc.Arbitrary<Message>][] = Object.entries(arbitraries);
const message: fc.Arbitrary<Message> = fc.oneof(...Object.values(arbitraries));

const roundTrip = (value: unknown) => {
  const decoded = decodeBody(encodeFrame(value).subarray(HEADER_BYTES));
  if (!decoded.ok) throw new Error('not decodable');
  return decoded.value;
};

/** Lists the path of every nested value. */
function paths(value: unknown, prefix: readonly (string | number)[] = []): (readonly (string | number)[])[] {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return [prefix];
  return [prefix, ...Object.entries(value).flatMap(([key, inner]) => paths(inner, [...prefix, key]))];
}

/** Returns a copy with the value at `path` replaced. */
function replaceAt(value: unknown, path: readonly (string | number)[], replacement: unknown): unknown {
  const [key, ...rest] = path;
  if (key === undefined) return replacement;
  const copy: unknown = Array.isArray(value) ? [...(value as unknown[])] : { ...(value as object) };
  const mutable = copy as Record<string | number, unknown>;
  mutable[key] = replaceAt(mutable[key], rest, replacement);
  return copy;
}

const parseAppend = (entries: unknown, overrides: object = {}) =>
  parseRaftMessage({ type: 'append', term: 5, prevIndex: 3, prevTerm: 2, commit: 0, entries, ...overrides });
const noop = (index: unknown, term: unknown) => ({ index, term, payload: { kind: 'noop' } });

describe('parseRaftMessage', () => {
  for (const [type, arbitrary] of cases) {
    it(`round-trips ${type}`, async () => {
      await fc.assert(
        fc.property(arbitrary, (sent) => {
          expect(parseRaftMessage(roundTrip(sent))).toEqual(sent);
        }),
      );
    });
  }

  it.each([NaN, -1, -0, 1.5, Infinity, 2 ** 53, '7', null, true, [7], 7n, undefined])(
    'rejects %s as a number',
    async (bad) => {
      for (const [, arbitrary] of cases) {
        const [valid] = await fc.sample(arbitrary, { numRuns: 1, seed: 1 });
        expect(parseRaftMessage({ ...valid, term: bad })).toBeNull();
      }
      expect(parseAppend([noop(bad, 2)])).toBeNull();
      expect(parseAppend([noop(4, bad)])).toBeNull();
    },
  );

  it.each([[['__proto__']], ['__proto__'], ['constructor'], ['toString'], [''], [7], [null]])(
    'rejects the unknown type %j',
    (type) => {
      expect(parseRaftMessage({ type, term: 1, ref: 1 })).toBeNull();
      expect(parseAppend([{ index: 4, term: 2, payload: { kind: type } }])).toBeNull();
    },
  );

  it.each([[null], [7], ['append'], [[]], [new Uint8Array(3)], [undefined], [[{ type: 'readIndex' }]]])(
    'rejects the non-object %j',
    (value) => {
      expect(parseRaftMessage(value)).toBeNull();
    },
  );

  it('requires contiguous entries whose terms neither decrease nor exceed the message term', () => {
    expect(parseAppend([noop(4, 2), noop(5, 2), noop(6, 5)])).not.toBeNull();
    expect(parseAppend([noop(5, 2)])).toBeNull();
    expect(parseAppend([noop(4, 2), noop(6, 2)])).toBeNull();
    expect(parseAppend([noop(4, 2), noop(4, 2)])).toBeNull();
    expect(parseAppend([noop(4, 3), noop(5, 2)])).toBeNull();
    expect(parseAppend([noop(4, 1)])).toBeNull();
    expect(parseAppend([noop(4, 6)])).toBeNull();
    expect(parseAppend([noop(1, 0)], { prevIndex: 0, prevTerm: 0 })).toBeNull();
    expect(parseAppend([noop(2 ** 53, 2)], { prevIndex: Number.MAX_SAFE_INTEGER })).toBeNull();
  });

  it('accepts at most 10,000 entries', () => {
    const entries = (count: number) => Array.from({ length: count }, (_, n) => noop(4 + n, 2));
    expect(parseAppend(entries(10_000))).not.toBeNull();
    expect(parseAppend(entries(10_001))).toBeNull();
    expect(parseAppend(Array(10_001).fill(null))).toBeNull();
  });

  it('requires unique member IDs of 1 to 64 characters and at least one voter', () => {
    const change = (voters: unknown, learners: unknown = []) =>
      parseAppend([
        {
          index: 4,
          term: 2,
          payload: { kind: 'configuration', configuration: { voters, outgoing: [], learners }, data: '' },
        },
      ]);
    expect(change(['a'.repeat(64)], ['b'])).not.toBeNull();
    expect(change(['a'.repeat(65)])).toBeNull();
    expect(change([''])).toBeNull();
    expect(change([7])).toBeNull();
    expect(change(['a', 'a'])).toBeNull();
    expect(change(['a'], ['a'])).toBeNull();
    expect(change([])).toBeNull();
    expect(change('abc')).toBeNull();
    expect(change(['a'], null)).toBeNull();
    expect(change(['\ud800'])).toBeNull();
  });

  it('allows an outgoing voter to be a voter or learner too, but not to be listed twice', () => {
    const change = (outgoing: unknown) =>
      parseAppend([
        {
          index: 4,
          term: 2,
          payload: {
            kind: 'configuration',
            configuration: { voters: ['a'], outgoing, learners: ['b'] },
            data: '',
          },
        },
      ]);
    expect(change(['a', 'b', 'c'])).not.toBeNull();
    expect(change(['c', 'c'])).toBeNull();
    expect(change([''])).toBeNull();
    expect(change('c')).toBeNull();
    expect(change(Array.from({ length: 1_001 }, (_, n) => `n${n}`))).toBeNull();
  });

  it('strips unknown fields, however deeply nested', () => {
    let deep: unknown = 1;
    for (let n = 0; n < 10_000; n++) deep = [deep];
    expect(parseRaftMessage({ type: 'readIndex', term: 1, ref: 2, more: deep })).toEqual({
      type: 'readIndex',
      term: 1,
      ref: 2,
    });
    expect(parseRaftMessage({ type: 'readIndex', term: deep, ref: 2 })).toBeNull();
  });

  it('never throws on a mutated message, and round-trips any that it accepts', async () => {
    await fc.assert(
      fc.property(message, fc.nat(), fc.anything(), (valid, position, replacement) => {
        const all = paths(valid);
        const mutated = replaceAt(valid, all[position % all.length]!, replacement);
        const parsed = parseRaftMessage(mutated);
        if (parsed !== null) expect(parseRaftMessage(roundTrip(parsed))).toEqual(parsed);
      }),
      { numRuns: 2_000 },
    );
  });
});
