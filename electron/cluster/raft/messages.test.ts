/** Malformed or hostile messages must not crash or corrupt a node. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { anyMessage, invalidValue, validMessages } from './testing/arbitrary.ts';
import { CoreHarness } from './testing/core-harness.ts';
import { validateMessage, MAX_TERM, MAX_TERM_STEP } from './messages.ts';
import type { Effect, Input, Message } from './types.ts';

const types = Object.keys(validMessages) as Message['type'][];
const roles = ['follower', 'leader'] as const;

function inRole(role: (typeof roles)[number]): CoreHarness {
  const raft = new CoreHarness({ terms: [1, 1, 2] });
  if (role === 'leader') raft.becomeLeader().sync();
  else raft.receive('b', { type: 'heartbeat', term: 2, commit: 0, round: 1 });
  return raft;
}

/** Delivers an untyped value, as the network could. */
const receive = (raft: CoreHarness, message: unknown): readonly Effect[] =>
  raft.receive('b', message as Message);

function expectDropped(raft: CoreHarness, message: unknown): void {
  const before = raft.view;
  const effects = receive(raft, message);
  expect(effects.map(({ type }) => type)).toEqual(['dropped']);
  expect(raft.view).toEqual(before);
}

describe.each(roles)('a %s', (role) => {
  it.each(types)('drops a %s with an invalid field, without side effects', async (type) => {
    const raft = inRole(role);
    const broken = validMessages[type].chain((message) =>
      fc
        .tuple(fc.constantFrom(...Object.keys(message)), invalidValue)
        .map(([field, value]) => ({ ...message, [field]: value })),
    );
    await fc.assert(
      fc.property(broken, (message) => expectDropped(raft, message)),
      { numRuns: fuzzRuns(150) },
    );
  });

  it.each(types)('drops a %s with a missing field', async (type) => {
    const raft = inRole(role);
    await fc.assert(
      fc.property(validMessages[type], (message) => {
        for (const field of Object.keys(message)) {
          const rest = Object.fromEntries(Object.entries(message).filter(([key]) => key !== field));
          expectDropped(raft, rest);
        }
      }),
      { numRuns: fuzzRuns(20) },
    );
  });

  it.each(types)('drops a %s with an implausibly high term', async (type) => {
    const raft = inRole(role);
    await fc.assert(
      fc.property(validMessages[type], fc.integer({ min: 1, max: 2 ** 40 }), (message, beyond) =>
        expectDropped(raft, { ...message, term: raft.view.term + MAX_TERM_STEP + beyond }),
      ),
      { numRuns: fuzzRuns(20) },
    );
    const [message] = await fc.sample(validMessages[type], { numRuns: 1 });
    expectDropped(raft, { ...message, term: Number.MAX_SAFE_INTEGER });
  });

  it('accepts leaders and candidates missing from its configuration (dissertation §4.1)', () => {
    const raft = inRole(role);
    const { term } = raft.view;
    const heartbeat = { type: 'heartbeat', term: term + 1, commit: 0, round: 1 } as const;
    expect(raft.receive('x', heartbeat).map(({ type }) => type)).not.toContain('dropped');
    expect(raft.view.leader).toBe('x');
    raft.step({ type: 'disconnected', peer: 'x' });
    raft.receive('y', { type: 'preVote', term: term + 2, lastIndex: 9, lastTerm: 9 });
    raft.receive('y', { type: 'vote', term: term + 2, lastIndex: 9, lastTerm: 9, transfer: false });
    raft.sync();
    expect(raft.view.vote).toBe('y');
  });

  it('drops values that are not messages', async () => {
    const raft = inRole(role);
    await fc.assert(
      fc.property(fc.oneof(fc.anything(), fc.object()), (message) => expectDropped(raft, message)),
    );
  });

  it('drops malformed entries and snapshots', async () => {
    const raft = inRole(role);
    const entry = { index: 4, term: 2, payload: { kind: 'command', data: 'x' } };
    const configuration = { voters: ['a'], outgoing: [] as string[], learners: [] as string[] };
    const snapshot = { index: 9, term: 2, configuration };
    const append = { type: 'append', term: 2, prevIndex: 3, prevTerm: 2, commit: 0 };
    const chunk = { type: 'snapshotChunk', term: 2, offset: 0, data: Uint8Array.of(1), done: true };
    await fc.assert(
      fc.property(invalidValue, (value) => {
        for (const field of ['index', 'term', 'payload'])
          expectDropped(raft, { ...append, entries: [{ ...entry, [field]: value }] });
        for (const field of ['index', 'term', 'configuration'])
          expectDropped(raft, { ...chunk, snapshot: { ...snapshot, [field]: value } });
        if (value !== '1')
          for (const payload of [
            { kind: value },
            { kind: 'command', data: value },
            { kind: 'configuration', data: '', configuration: value },
          ])
            expectDropped(raft, { ...append, entries: [{ ...entry, payload }] });
      }),
    );
    for (const wrong of [
      ...[[], ['a', 'a'], ['a', 1], 'abc'].map((voters) => ({ voters })),
      ...[['b', 'b'], [1], 'abc', null].map((outgoing) => ({ outgoing })),
      ...[['a'], ['b', 'b'], [1], 'abc'].map((learners) => ({ learners })),
    ])
      expectDropped(raft, {
        ...chunk,
        snapshot: { ...snapshot, configuration: { ...configuration, ...wrong } },
      });
  });

  it('drops entries with a gap, decreasing terms or a term above that of the sender', () => {
    const raft = inRole(role);
    const append = { type: 'append', term: 2, prevIndex: 3, prevTerm: 2, commit: 0 };
    const payload = { kind: 'noop' };
    expectDropped(raft, { ...append, entries: [{ index: 5, term: 2, payload }] });
    expectDropped(raft, { ...append, entries: [{ index: 4, term: 1, payload }] });
    expectDropped(raft, { ...append, entries: [{ index: 4, term: 3, payload }] });
    expectDropped(raft, { ...append, prevTerm: 3, entries: [] });
  });

  it('drops messages from non-members and from its own id', async () => {
    const raft = inRole(role);
    const harmless = fc.oneof(
      ...types
        .filter((type) => !['append', 'heartbeat', 'snapshotChunk', 'vote', 'preVote'].includes(type))
        .map((type) => validMessages[type]),
    );
    await fc.assert(
      fc.property(fc.constantFrom('a', 'x'), harmless, (from, message) => {
        const before = raft.view;
        expect(raft.receive(from, message).map(({ type }) => type)).toEqual(['dropped']);
        expect(raft.view).toEqual(before);
      }),
    );
  });
});

describe('well-formed but inconsistent messages', () => {
  const input: fc.Arbitrary<Input> = fc.oneof(
    {
      weight: 12,
      arbitrary: fc.record({
        type: fc.constant('message' as const),
        from: fc.constantFrom('b', 'c'),
        message: anyMessage,
      }),
    },
    { weight: 4, arbitrary: fc.constant({ type: 'tick' } as const) },
    {
      weight: 1,
      arbitrary: fc.record({ type: fc.constant('disconnected' as const), peer: fc.constantFrom('b', 'c') }),
    },
    { weight: 1, arbitrary: fc.record({ type: fc.constant('read' as const), ref: fc.nat(9) }) },
    {
      weight: 1,
      arbitrary: fc.constantFrom<Input>(
        { type: 'stepDown' },
        { type: 'listen' },
        { type: 'behind', behind: true },
        { type: 'behind', behind: false },
        { type: 'transfer', to: 'b' },
        { type: 'reconfigure', ref: 2, basedOn: 0, voters: ['a', 'b'], learners: ['d'], data: '' },
        { type: 'reconfigure', ref: 2, basedOn: 4, voters: ['b', 'c', 'd'], learners: [], data: '' },
      ),
    },
    {
      weight: 1,
      arbitrary: fc.constant({ type: 'propose', ref: 1, payloads: [{ kind: 'noop' }] } as const),
    },
  );

  it('never crash a node, in any order', async () => {
    await fc.assert(
      fc.property(fc.array(input, { minLength: 10, maxLength: 60 }), fc.boolean(), (inputs, soleVoter) => {
        const raft = new CoreHarness({
          terms: [1, 1, 2],
          electionTicks: 3,
          ...(soleVoter ? { voters: ['a'] } : {}),
        });
        for (const next of inputs) {
          const effects = raft.step(next);
          // Act as a driver that completes every effect immediately.
          for (const effect of effects) {
            if (effect.type === 'persist') raft.sync();
            if (effect.type !== 'storeSnapshotChunk') continue;
            const { snapshot, offset, data, done } = effect;
            if (done) raft.step({ type: 'snapshotStored', snapshot });
            else raft.step({ type: 'snapshotChunkStored', snapshot, offset: offset + data.length });
          }
        }
      }),
      { numRuns: fuzzRuns(2_000) },
    );
  });
});

describe('integer limits', () => {
  it('does not campaign at the maximum term', () => {
    const raft = new CoreHarness({ term: MAX_TERM });
    raft.ticks(100);
    expect(raft.view).toMatchObject({ term: MAX_TERM, role: 'follower' });
    raft.receive('b', { type: 'preVoteReply', term: Number.MAX_SAFE_INTEGER, granted: false });
    raft.ticks(100);
    expect(raft.view).toMatchObject({ term: Number.MAX_SAFE_INTEGER, role: 'follower' });
  });

  it('accepts indexes up to MAX_SAFE_INTEGER only', () => {
    const heartbeat = { type: 'heartbeat', term: 1, round: 0 };
    expect(validateMessage({ ...heartbeat, commit: Number.MAX_SAFE_INTEGER })).toBeNull();
    expect(validateMessage({ ...heartbeat, commit: Number.MAX_SAFE_INTEGER + 1 })).not.toBeNull();
  });

  it('survives an append at the maximum index', () => {
    const raft = new CoreHarness();
    const prevIndex = Number.MAX_SAFE_INTEGER;
    raft.receive('b', { type: 'append', term: 1, prevIndex, prevTerm: 1, entries: [], commit: prevIndex });
    expect(raft.view).toMatchObject({ lastIndex: 0, commit: 0 });
  });
});
