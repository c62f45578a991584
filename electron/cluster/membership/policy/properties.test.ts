import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { nextChange } from './next-change.ts';
import { formatReason } from '#shared/contract/membership-reasons.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { requiredUptime } from './stability.ts';
import { LAST_INDEX, member, NOW } from './testing/shop.ts';
import { defaultRules, type PolicyInput, type MemberState } from './types.ts';

const IDS = Array.from('ABCDEFGHIJ');

/** An arbitrary member, biased towards healthy. */
const memberArbitrary: fc.Arbitrary<Omit<MemberState, 'id' | 'name'>> = fc.record({
  pinned: fc.boolean(),
  leaving: rarely(),
  quitting: rarely(),
  online: fc.boolean(),
  reach: fc.constantFrom('same', 'same', 'fewer'),
  since: fc.integer({ min: 0, max: 200_000 }).map((ago) => NOW - ago),
  flaps: fc.constantFrom(0, 0, 0, 1, 2, 9),
  match: fc.constantFrom(LAST_INDEX, LAST_INDEX, LAST_INDEX - 64, LAST_INDEX - 65, 0),
  caughtUpSince: fc.constantFrom(NOW - 5_000, NOW - 5_000, NOW - 999, null),
  damaged: rarely(),
  failureDomain: fc.constantFrom(null, 'attic', 'shop'),
  onMainsPower: fc.constantFrom(null, true, false),
  presence: fc.constantFrom(0, 0.5, 0.8, 1),
});

function rarely(): fc.Arbitrary<boolean> {
  return fc.nat(9).map((n) => n === 0);
}

/** An arbitrary policy input. */
const inputArbitrary: fc.Arbitrary<PolicyInput> = fc
  .record({
    facts: fc.array(memberArbitrary, { minLength: 1, maxLength: IDS.length }),
    size: fc.constantFrom(1, 2, 3, 3, 3, 4, 5, 5),
    unlearned: rarely(),
    outgoing: rarely(),
    configurationCommitted: rarely().map((not) => !not),
    appliedOwnTerm: rarely().map((not) => !not),
    leadingSince: fc.constantFrom(NOW - 100_000, NOW - 10_000, NOW - 9_999),
  })
  .map(({ facts, size, unlearned, outgoing, ...rest }) => {
    const members = facts.map((entry, i) => member(IDS[i]!, entry));
    const voters = IDS.slice(0, Math.min(size, members.length));
    const learners = members.slice(voters.length).map(({ id }) => id);
    return {
      ...rest,
      now: NOW,
      self: 'A',
      configuration: {
        voters,
        outgoing: outgoing ? voters : [],
        learners: unlearned ? learners.slice(1) : learners,
      },
      configurationIndex: 7,
      lastIndex: LAST_INDEX,
      members: members.map((entry, i) => (i === 0 ? { ...entry, online: true } : entry)),
    };
  });

type ProposedChange = Readonly<{
  input: PolicyInput;
  voters: readonly string[];
  learners: readonly string[];
  incoming: readonly MemberState[];
  outgoing: readonly MemberState[];
  removal: boolean;
  /** A voter is quitting, and an always-on member votes afterwards. */
  toAlwaysOn: boolean;
}>;

/** Asserts a property of every change proposed for any input. */
async function forEveryChange(check: (change: ProposedChange) => void): Promise<void> {
  await fc.assert(
    fc.property(inputArbitrary, (input) => {
      const { change } = nextChange(input);
      if (change === null) return;
      const { voters, learners } = change;
      const before = input.configuration.voters;
      const incoming = input.members.filter(({ id }) => voters.includes(id) && !before.includes(id));
      const outgoing = input.members.filter(({ id }) => before.includes(id) && !voters.includes(id));
      const removal = outgoing.some(({ leaving }) => leaving);
      const toAlwaysOn =
        outgoing.some(({ quitting }) => quitting) &&
        input.members.some(({ id, pinned, online }) => pinned && online && voters.includes(id));
      check({ input, voters, learners, incoming, outgoing, removal, toAlwaysOn });
    }),
    { numRuns: fuzzRuns(3_000, 1_000) },
  );
}

describe('nextChange properties', () => {
  it('names at least one voter, no duplicates and only members', async () => {
    await forEveryChange(({ input, voters, learners }) => {
      const named = [...voters, ...learners];
      expect(voters.length).toBeGreaterThan(0);
      expect(new Set(named).size).toBe(named.length);
      for (const id of named) expect(input.members.map((entry) => entry.id)).toContain(id);
    });
  });

  it('always changes the configuration and gives a readable reason', async () => {
    await forEveryChange(({ input, voters, learners }) => {
      const sorted = (ids: readonly string[]) => [...ids].sort().join('');
      const { configuration } = input;
      const before = `${sorted(configuration.voters)} ${sorted(configuration.learners)}`;
      expect(`${sorted(voters)} ${sorted(learners)}`).not.toBe(before);
      const messages = nextChange(input).reasons.map((reason) => formatReason(ENGLISH, reason));
      expect(messages.length).toBeGreaterThan(0);
      for (const message of messages) expect(message).not.toMatch(/undefined|null|NaN| {2}|: *$/);
    });
  });

  it('never moves to an even number of voters', async () => {
    await forEveryChange(({ input, voters }) => {
      const before = input.configuration.voters.length;
      if (voters.length % 2 === 0) expect(voters.length).toBe(before);
    });
  });

  it('reduces the number of voters only for a removal, or towards an always-on member when one quits', async () => {
    await forEveryChange(({ input, voters, removal, toAlwaysOn }) => {
      if (!removal && !toAlwaysOn)
        expect(voters.length).toBeGreaterThanOrEqual(input.configuration.voters.length);
    });
  });

  it('never exceeds five voters', async () => {
    await forEveryChange(({ voters }) => {
      expect(voters.length).toBeLessThanOrEqual(5);
    });
  });

  it('never demotes a healthy voter, except in a removal or for an always-on member', async () => {
    await forEveryChange(({ input, incoming, outgoing, removal, toAlwaysOn }) => {
      if (removal || toAlwaysOn || incoming.some(({ pinned }) => pinned)) return;
      for (const { leaving, quitting, online, since } of outgoing)
        expect(leaving || quitting || (!online && input.now - since >= defaultRules.silent)).toBe(true);
    });
  });

  it('promotes only healthy, caught-up learners that are stable, always on or needed for a quorum', async () => {
    await forEveryChange(({ input, incoming, outgoing }) => {
      for (const entry of incoming) {
        expect(entry).toMatchObject({ online: true, quitting: false, leaving: false, damaged: false });
        expect(LAST_INDEX - entry.match).toBeLessThanOrEqual(defaultRules.lag);
        expect(input.configuration.learners).toContain(entry.id);
        if (entry.pinned || outgoing.some(({ quitting }) => quitting)) continue;
        expect(NOW - (entry.caughtUpSince ?? NOW)).toBeGreaterThanOrEqual(defaultRules.caughtUp);
        expect(NOW - entry.since).toBeGreaterThanOrEqual(requiredUptime(entry.flaps, defaultRules));
      }
    });
  });

  it('never loses an online quorum', async () => {
    await forEveryChange(({ input, voters, outgoing, incoming }) => {
      if (outgoing.length + incoming.length === 0) return;
      const isOnline = (id: string) => input.members.some((entry) => entry.id === id && entry.online);
      const majority = (ids: readonly string[]) => 2 * ids.filter(isOnline).length > ids.length;
      if (majority(input.configuration.voters)) expect(majority(voters)).toBe(true);
    });
  });

  it('never keeps a leaving member as a learner', async () => {
    await forEveryChange(({ input, learners }) => {
      for (const { id, leaving } of input.members) if (leaving) expect(learners).not.toContain(id);
    });
  });

  it('proposes nothing while a change is in flight or before applying an entry of its own term', async () => {
    await forEveryChange(({ input }) => {
      expect(input.configuration.outgoing).toEqual([]);
      expect(input).toMatchObject({ configurationCommitted: true, appliedOwnTerm: true });
    });
  });

  it('swaps only leaving or quitting voters during the grace period', async () => {
    await forEveryChange(({ input, incoming, outgoing, toAlwaysOn }) => {
      if (toAlwaysOn || incoming.some(({ pinned }) => pinned)) return;
      if (input.now - input.leadingSince >= defaultRules.grace) return;
      expect(incoming.length).toBe(outgoing.length);
      for (const { leaving, quitting } of outgoing) expect(leaving || quitting).toBe(true);
    });
  });

  it('transfers leadership only when quitting or after a repair, to a healthy voter, and never with a change', async () => {
    await fc.assert(
      fc.property(inputArbitrary, (input) => {
        const { change, transferTarget } = nextChange(input);
        if (transferTarget === null) return;
        expect(change).toBeNull();
        expect(
          input.members[0]!.quitting || input.members.some(({ damaged, online }) => damaged && online),
        ).toBe(true);
        expect(input.configuration.voters).toContain(transferTarget);
        const to = input.members.find(({ id }) => id === transferTarget);
        expect(to).toMatchObject({ online: true, quitting: false, leaving: false, damaged: false });
        expect(transferTarget).not.toBe('A');
      }),
      { numRuns: fuzzRuns(3_000) },
    );
  });

  it('is deterministic and independent of member order', async () => {
    await fc.assert(
      fc.property(inputArbitrary, (input) => {
        const reversed = { ...input, members: [...input.members].reverse() };
        expect(nextChange(input)).toEqual(nextChange(input));
        expect(nextChange(reversed).change?.voters).toEqual(nextChange(input).change?.voters);
      }),
    );
  });

  it('converges within three changes, plus one for each always-on member', async () => {
    await fc.assert(
      fc.property(inputArbitrary, (input) => {
        let current: PolicyInput = {
          ...input,
          configurationCommitted: true,
          appliedOwnTerm: true,
          configuration: { ...input.configuration, outgoing: [] },
        };
        let changes = 0;
        for (let next = nextChange(current); next.change !== null; next = nextChange(current)) {
          expect(++changes).toBeLessThanOrEqual(3 + input.members.filter(({ pinned }) => pinned).length);
          current = applyChange(current, next.change);
        }
      }),
      { numRuns: fuzzRuns(3_000) },
    );
  });
});

/** Returns the input after the change commits. A demoted leader has transferred leadership. */
function applyChange(
  input: PolicyInput,
  change: NonNullable<ReturnType<typeof nextChange>['change']>,
): PolicyInput {
  const { voters, learners } = change;
  const named = new Set([...voters, ...learners]);
  const members = input.members.filter(({ id, leaving }) => !leaving || named.has(id));
  const leader = members.find(({ id, online }) => voters.includes(id) && online)?.id ?? voters[0]!;
  return {
    ...input,
    self: voters.includes(input.self) ? input.self : leader,
    configuration: { voters, outgoing: [], learners },
    configurationIndex: input.configurationIndex + 2,
    members,
  };
}
