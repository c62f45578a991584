import { describe, expect, it } from 'vitest';
import { nextChange } from './next-change.ts';
import { formatReason } from '#shared/contract/membership-reasons.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { all, withConfiguration, LAST_INDEX, NOW, shop, offlineFor } from './testing/shop.ts';
import type { PolicyInput } from './types.ts';

const MIN = 60_000;
const leaving = { leaving: true };
const quitting = { quitting: true };
const present = { presence: 0.8 };

type Case = Readonly<{
  rule: string;
  given: PolicyInput;
  /** Expected voters and learners, as in "ABC | DE", or "-" for no change. */
  then: string;
  transfersTo?: string;
  messages?: readonly string[];
}>;

function formatChange(given: PolicyInput): string {
  const { change } = nextChange(given);
  if (change === null) return '-';
  return `${change.voters.join('')} | ${change.learners.join('')}`.trim();
}

function check(cases: readonly Case[]): void {
  it.each(cases)('$rule', ({ given, then, transfersTo = null, messages }) => {
    const { transferTarget, reasons } = nextChange(given);
    expect(formatChange(given)).toBe(then);
    expect(transferTarget).toBe(transfersTo);
    if (messages !== undefined)
      expect(reasons.map((reason) => formatReason(ENGLISH, reason))).toEqual(messages);
  });
}

describe('learners', () => {
  check([
    {
      rule: 'adds a new member as a learner',
      given: shop('A', 'AB', {}, { configuration: { voters: ['A'], outgoing: [], learners: [] } }),
      then: 'A | B',
      messages: ['B is syncing'],
    },
    {
      rule: 'adds a new member that is offline',
      given: shop('A', 'AB', { B: offlineFor(MIN) }, withConfiguration('A', '')),
      then: 'A | B',
    },
    {
      rule: 'adds a new member during the grace period',
      given: shop('A', 'AB', {}, { ...withConfiguration('A', ''), leadingSince: NOW - 1 }),
      then: 'A | B',
    },
    {
      rule: 'adds several members in one change',
      given: shop('ABC', 'ABCDEF', {}, withConfiguration('ABC', 'D')),
      then: 'ABC | DEF',
      messages: ['E and F are syncing'],
    },
    {
      rule: 'drops a removed learner',
      given: shop('ABC', 'ABCDE', { D: leaving }),
      then: 'ABC | E',
      messages: ['D was removed'],
    },
    {
      rule: 'drops a learner that is not in the roster',
      given: shop('ABC', 'ABC', {}, withConfiguration('ABC', 'X')),
      then: 'ABC |',
    },
  ]);
});

describe('number of voters', () => {
  check([
    { rule: 'is one with a single member', given: shop('A', 'A'), then: '-', messages: [] },
    {
      rule: 'is one until three members are caught up',
      given: shop('A', 'AB'),
      then: '-',
      messages: ['A confirms changes alone until two more computers are up to date and stable'],
    },
    {
      rule: 'keeps a sole voter that is leaving until another member is online',
      given: shop('A', 'ABC', { A: leaving, ...all('BC', offlineFor(MIN)) }),
      then: '-',
      messages: ['A will be removed as soon as one of B, C is on'],
    },
    { rule: 'does not count offline members', given: shop('A', 'ABC', { C: offlineFor(MIN) }), then: '-' },
    {
      rule: 'grows to three in one change',
      given: shop('A', 'ABC'),
      then: 'ABC |',
      messages: ['A, B and C confirm changes: B and C are up to date and stable'],
    },
    { rule: 'is three with four members', given: shop('A', 'ABCD'), then: 'ABC | D' },
    {
      rule: 'stays three if only six of seven members are usually online',
      given: shop('ABC', 'ABCDEFG', all('ABCDEF', present)),
      then: '-',
    },
    {
      rule: 'stays three with six members',
      given: shop('ABC', 'ABCDEF', all('ABCDEF', present)),
      then: '-',
    },
    {
      rule: 'grows to five once seven members have a presence of 0.8',
      given: shop('ABC', 'ABCDEFG', all('ABCDEFG', present)),
      then: 'ABCDE | FG',
      messages: ['A, B, C, D and E confirm changes: D and E are up to date and stable'],
    },
    {
      rule: 'does not count a leaving member towards the seven',
      given: shop('ABC', 'ABCDEFG', { ...all('ABCDEF', present), G: { ...present, ...leaving } }),
      then: 'ABC | DEF',
    },
    {
      rule: 'stays three if only one learner can be promoted',
      given: shop('ABC', 'ABCDEFG', {
        ...all('ABCDEFG', present),
        ...all('EFG', { ...present, ...offlineFor(MIN) }),
      }),
      then: '-',
    },
    {
      rule: 'never grows to seven',
      given: shop('ABCDE', 'ABCDEFGHI', all('ABCDEFGHI', { presence: 1 })),
      then: '-',
    },
    {
      rule: 'stays five when presence drops',
      given: shop('ABCDE', 'ABCDEFG', all('ABCDEFG', { presence: 0.1 })),
      then: '-',
    },
    { rule: 'grows from two to three', given: shop('AB', 'ABC'), then: 'ABC |' },
    { rule: 'stays two without a third member', given: shop('AB', 'AB'), then: '-' },
    { rule: 'grows from four to five', given: shop('ABCD', 'ABCDE'), then: 'ABCDE |' },
  ]);
});

describe('promotion criteria', () => {
  const notPromoted = (rule: string, facts: Parameters<typeof offlineFor>[0] | object) => ({
    rule,
    given: shop('A', 'ABC', { C: typeof facts === 'number' ? offlineFor(facts) : facts }),
    then: '-',
  });
  check([
    notPromoted('skips an offline learner', 1),
    notPromoted('skips a learner online for less than 10 s', { since: NOW - 9_999 }),
    {
      rule: 'promotes a learner online for 10 s',
      given: shop('A', 'ABC', { C: { since: NOW - 10_000 } }),
      then: 'ABC |',
    },
    notPromoted('waits 20 s after one disconnect', { since: NOW - 19_999, flaps: 1 }),
    notPromoted('waits 80 s after three disconnects', { since: NOW - 79_999, flaps: 3 }),
    notPromoted('waits 10 min after many disconnects', { since: NOW - 599_999, flaps: 12 }),
    {
      rule: 'promotes a flapping learner after 10 stable minutes',
      given: shop('A', 'ABC', { C: { since: NOW - 600_000, flaps: 12 } }),
      then: 'ABC |',
    },
    notPromoted('skips a learner more than 64 entries behind', { match: LAST_INDEX - 65 }),
    {
      rule: 'promotes a learner 64 entries behind',
      given: shop('A', 'ABC', { C: { match: LAST_INDEX - 64 } }),
      then: 'ABC |',
    },
    notPromoted('skips a learner caught up for less than an election timeout', { caughtUpSince: NOW - 999 }),
    notPromoted('skips a learner that has only just caught up', { caughtUpSince: null }),
    notPromoted('skips a quitting learner', quitting),
    notPromoted('skips a learner with a damaged log', { damaged: true }),
    {
      rule: 'drops a leaving learner instead of promoting it',
      given: shop('A', 'ABC', { C: leaving }),
      then: 'A | B',
    },
    {
      rule: 'makes a new member a learner first',
      given: shop('A', 'ABC', {}, withConfiguration('A', 'B')),
      then: 'A | BC',
    },
  ]);
});

describe('promotion ranking', () => {
  /** C is offline, and D and E can both be promoted. `voter` is the expected choice. */
  const prefers = (
    rule: string,
    facts: object,
    others: Parameters<typeof shop>[2] = {},
    voter: 'D' | 'E' = 'E',
  ) => ({
    rule,
    given: shop('ABC', 'ABCDE', { C: offlineFor(MIN), E: facts, ...others }),
    then: voter === 'E' ? 'ABE | CD' : 'ABD | CE',
  });
  const room = (failureDomain: string) => ({ failureDomain });
  check([
    prefers(
      'prefers an uncovered failure domain',
      { ...room('attic'), presence: 0, match: LAST_INDEX - 9 },
      {
        A: room('shop'),
        B: room('shop'),
        D: { ...room('shop'), pinned: true, presence: 1, onMainsPower: true },
      },
    ),
    prefers('ignores the failure domain of a departing voter', room('attic'), {
      A: room('shop'),
      B: room('shop'),
      C: { ...offlineFor(MIN), ...room('attic') },
      D: room('shop'),
    }),
    prefers(
      'does not count an unknown failure domain',
      { failureDomain: null },
      { A: room('shop'), D: room('shop'), B: { pinned: true } },
      'D',
    ),
    prefers(
      'then prefers a member pinned as always on',
      { pinned: true, presence: 0 },
      { D: { presence: 1, onMainsPower: true } },
    ),
    prefers('then prefers higher presence', { presence: 0.31 }, { D: { onMainsPower: true } }),
    prefers('then prefers mains power', { onMainsPower: true, match: LAST_INDEX - 9 }),
    prefers('treats an unknown power source as battery', { onMainsPower: false }, {}, 'D'),
    prefers('then prefers the longer log', {}, { D: { match: LAST_INDEX - 1 } }),
    prefers('breaks ties by ID', {}, {}, 'D'),
    {
      rule: 'spreads two promotions over different failure domains',
      given: shop('A', 'ABCD', {
        A: room('shop'),
        B: { ...room('attic'), pinned: true },
        C: { ...room('attic'), presence: 0.9 },
        D: room('yard'),
      }),
      then: 'ABD | C',
    },
  ]);
});

describe('an offline voter', () => {
  check([
    {
      rule: 'is swapped for a healthy learner after 60 s',
      given: shop('ABC', 'ABCD', { C: offlineFor(3 * MIN + 5) }),
      then: 'ABD | C',
      messages: ['D confirms changes instead of C: offline for 3 min'],
    },
    {
      rule: 'is not swapped before 60 s',
      given: shop('ABC', 'ABCD', { C: offlineFor(MIN - 1) }),
      then: '-',
      messages: [],
    },
    {
      rule: 'stays if there is no replacement',
      given: shop('ABC', 'ABC', { C: offlineFor(90 * MIN) }),
      then: '-',
      messages: ['C keeps its role, though it has been offline for 1 h: no replacement is ready'],
    },
    {
      rule: 'stays until the replacement is stable',
      given: shop('ABC', 'ABCD', { C: offlineFor(90 * MIN), D: { since: NOW - 9_000 } }),
      then: '-',
    },
    {
      rule: 'is never swapped for an offline learner',
      given: shop('ABC', 'ABCD', { C: offlineFor(90 * MIN), D: offlineFor(5) }),
      then: '-',
    },
    {
      rule: 'is swapped together with another offline voter',
      given: shop('ABCDE', 'ABCDEFG', { B: offlineFor(2 * MIN), C: offlineFor(3 * MIN) }),
      then: 'ADEFG | BC',
      messages: [
        'F confirms changes instead of C: offline for 3 min',
        'G confirms changes instead of B: offline for 2 min',
      ],
    },
    {
      rule: 'is swapped first if it has been offline longest',
      given: shop('ABCDE', 'ABCDEF', { B: offlineFor(2 * MIN), C: offlineFor(3 * MIN) }),
      then: 'ABDEF | C',
    },
    {
      rule: 'is swapped without changing the number of voters',
      given: shop('ABC', 'ABCDEFG', {
        ...all('ABDEFG', { presence: 0.9 }),
        C: { ...offlineFor(MIN), presence: 1 },
      }),
      then: 'ABD | CEFG',
    },
  ]);
});

describe('quitting or sleeping', () => {
  check([
    {
      rule: 'swaps a quitting voter immediately',
      given: shop('ABC', 'ABCD', { C: quitting }),
      then: 'ABD | C',
      messages: ['D confirms changes instead of C: shut down or asleep'],
    },
    {
      rule: 'swaps a quitting voter during the grace period',
      given: shop('ABC', 'ABCD', { C: quitting }, { leadingSince: NOW - 1 }),
      then: 'ABD | C',
    },
    {
      rule: 'swaps a quitting voter before an offline one',
      given: shop('ABCDE', 'ABCDEF', { B: offlineFor(9 * MIN), C: quitting }),
      then: 'ABDEF | C',
    },
    {
      rule: 'swaps two quitting voters in one change',
      given: shop('ABC', 'ABCDE', { B: quitting, C: quitting }),
      then: 'ADE | BC',
    },
    {
      rule: 'swaps a quitting leader',
      given: shop('ABC', 'ABCD', { A: quitting }),
      then: 'BCD | A',
    },
    {
      rule: 'keeps a quitting voter that has no replacement',
      given: shop('ABC', 'ABC', { C: quitting }),
      then: '-',
      messages: ['C keeps its role, though it is shutting down: no replacement is ready'],
    },
    {
      rule: 'warns if the quorum will be lost',
      given: shop('ABC', 'ABC', { B: offlineFor(5), C: quitting }),
      then: '-',
      messages: ['Without C: read-only until two of A, B, C are on'],
    },
    {
      rule: 'transfers leadership if the quitting leader stays a voter',
      given: shop('ABC', 'ABC', { A: quitting }),
      then: '-',
      transfersTo: 'B',
    },
    {
      rule: 'transfers leadership before committing in its own term',
      given: shop('ABC', 'ABC', { A: quitting }, { appliedOwnTerm: false }),
      then: '-',
      transfersTo: 'B',
    },
    {
      rule: 'transfers leadership so that a repaired voter can vote again',
      given: shop('ABC', 'ABC', { B: { damaged: true } }),
      then: '-',
      transfersTo: 'C',
    },
    {
      rule: 'does not transfer until the damaged voter has caught up',
      given: shop('ABC', 'ABC', { B: { damaged: true, match: LAST_INDEX - 900 } }),
      then: '-',
    },
    {
      rule: 'does not transfer for an offline damaged voter',
      given: shop('ABC', 'ABC', { B: { damaged: true, ...offlineFor(1_000) } }),
      then: '-',
    },
    {
      rule: 'does not transfer for a damaged voter during the grace period',
      given: shop('ABC', 'ABC', { B: { damaged: true } }, { leadingSince: NOW - 1 }),
      then: '-',
    },
    {
      rule: 'transfers leadership for a repaired learner too',
      given: shop('ABC', 'ABCD', { D: { damaged: true } }),
      then: '-',
      transfersTo: 'B',
    },
    {
      rule: 'prefers a caught-up transfer target to a higher-ranked one',
      given: shop('ABC', 'ABC', { A: quitting, B: { pinned: true, match: LAST_INDEX - 900 } }),
      then: '-',
      transfersTo: 'C',
    },
    {
      rule: 'does not transfer to a quitting or offline voter',
      given: shop('ABC', 'ABC', { A: quitting, B: quitting, C: offlineFor(5) }),
      then: '-',
    },
    {
      rule: 'swaps a sole voter for a learner',
      given: shop('A', 'AB', { A: quitting }),
      then: 'B | A',
    },
    {
      rule: 'warns when the last online member quits',
      given: shop('A', 'AB', { A: quitting, B: offlineFor(5) }),
      then: '-',
      messages: ['Without A: read-only until A is on'],
    },
    {
      rule: 'changes nothing for a quitting learner',
      given: shop('ABC', 'ABCD', { D: quitting }),
      then: '-',
      messages: [],
    },
    {
      rule: 'leaves the last three online members as voters',
      given: shop('ABC', 'ABCDEF', { B: quitting, ...all('DEF', offlineFor(40 * MIN)) }),
      then: '-',
    },
  ]);
});

describe('removing a voter', () => {
  check([
    {
      rule: 'promotes a replacement in the same change',
      given: shop('ABC', 'ABCD', { C: leaving }),
      then: 'ABD |',
      messages: ['D confirms changes instead of C: removed from the shop'],
    },
    {
      rule: 'takes priority over quitting and offline voters',
      given: shop('ABCDE', 'ABCDEF', { B: offlineFor(9 * MIN), C: quitting, D: leaving }),
      then: 'ABCEF |',
    },
    {
      rule: 'shrinks from three voters to one without a replacement',
      given: shop('ABC', 'ABC', { C: leaving }),
      then: 'A | B',
      messages: ['A confirms changes alone: C was removed, and no replacement is ready'],
    },
    {
      rule: 'shrinks from five voters to three',
      given: shop('ABCDE', 'ABCDE', { C: leaving }),
      then: 'ABD | E',
      messages: ['A, B and D confirm changes: C was removed, and no replacement is ready'],
    },
    {
      rule: 'keeps the online voters',
      given: shop('ABCDE', 'ABCDE', { B: offlineFor(5), C: leaving }),
      then: 'ADE | B',
    },
    {
      rule: 'keeps the highest-ranked voter',
      given: shop('ABC', 'ABC', { B: { pinned: true }, C: leaving }),
      then: 'B | A',
    },
    {
      rule: 'does not keep a lagging voter',
      given: shop('ABC', 'ABC', { B: { pinned: true, match: LAST_INDEX - 65 }, C: leaving }),
      then: 'A | B',
    },
    {
      rule: 'removes an offline voter',
      given: shop('ABC', 'ABC', { C: { ...leaving, ...offlineFor(90 * MIN) } }),
      then: 'A | B',
    },
    {
      rule: 'does not shrink during the grace period',
      given: shop('ABC', 'ABC', { C: leaving }, { leadingSince: NOW - 9_999 }),
      then: '-',
    },
    {
      rule: 'may swap during the grace period',
      given: shop('ABC', 'ABCD', { C: leaving }, { leadingSince: NOW - 9_999 }),
      then: 'ABD |',
    },
    {
      rule: 'waits if the remaining voters would have no quorum',
      given: shop('ABCDE', 'ABCDE', { B: offlineFor(5), C: offlineFor(5), D: leaving, E: leaving }),
      then: '-',
      messages: ['D and E will be removed as soon as two of A, B, C are on'],
    },
    {
      rule: 'waits if the quorum depends on a quitting voter',
      given: shop('ABCDE', 'ABCDE', { B: quitting, C: offlineFor(5), D: leaving, E: leaving }),
      then: '-',
      messages: [
        'D and E will be removed as soon as two of A, B, C are on',
        'B keeps its role, though it is shutting down: no replacement is ready',
      ],
    },
    {
      rule: 'can remove the leader',
      given: shop('ABC', 'ABC', { A: leaving }),
      then: 'B | C',
    },
    {
      rule: 'removes two of three voters at once',
      given: shop('ABC', 'ABC', { B: leaving, C: leaving }),
      then: 'A |',
    },
    {
      rule: 'shrinks to one if two voters leave and there is one replacement',
      given: shop('ABC', 'ABCD', { B: leaving, C: leaving }),
      then: 'A | D',
    },
    {
      rule: 'replaces a voter that is not in the roster',
      given: shop('ABX', 'ABD', {}, withConfiguration('ABX', 'D')),
      then: 'ABD |',
    },
    {
      rule: 'does not block the removal of a learner',
      given: shop('ABC', 'ABCD', { B: offlineFor(5), C: leaving, D: leaving }, { leadingSince: NOW - 5 }),
      then: 'ABC |',
    },
  ]);
});

describe('guards', () => {
  const swap = (overrides: Partial<PolicyInput>) =>
    shop('ABC', 'ABCD', { C: offlineFor(9 * MIN) }, overrides);
  const joint = { voters: ['A', 'B', 'D'], outgoing: ['A', 'B', 'C'], learners: [] };
  check([
    {
      rule: 'makes no change during joint consensus',
      given: swap({ configuration: joint }),
      then: '-',
      messages: [],
    },
    {
      rule: 'makes no change until the last one is committed',
      given: swap({ configurationCommitted: false }),
      then: '-',
      messages: [],
    },
    {
      rule: 'makes no change until an entry of its own term is applied',
      given: swap({ appliedOwnTerm: false }),
      then: '-',
    },
    {
      rule: 'does not swap an offline voter during the grace period',
      given: swap({ leadingSince: NOW - 9_999 }),
      then: '-',
    },
    {
      rule: 'swaps an offline voter after the grace period',
      given: swap({ leadingSince: NOW - 10_000 }),
      then: 'ABD | C',
    },
    {
      rule: 'does not add voters during the grace period',
      given: shop('A', 'ABC', {}, { leadingSince: NOW - 9_999 }),
      then: '-',
    },
    {
      rule: 'does not transfer leadership during joint consensus',
      given: {
        ...shop('ABC', 'ABCD', { A: quitting }),
        configuration: { ...joint, voters: ['B', 'C', 'D'] },
      },
      then: '-',
    },
  ]);

  it('records which configuration a change is based on', () => {
    expect(nextChange(swap({ configurationIndex: 42 })).change?.basedOn).toBe(42);
  });
});

describe('a learner that has only just arrived', () => {
  check([
    {
      rule: 'replaces a quitting voter to keep the shop writable',
      given: shop('A', 'AB', { A: quitting, B: { since: NOW } }),
      then: 'B | A',
    },
    {
      rule: 'waits if a quorum remains without it',
      given: shop('ABC', 'ABCD', { C: quitting, D: { since: NOW } }),
      then: '-',
    },
  ]);
});

describe('an always-on member', () => {
  const pinned = { pinned: true };
  const justArrived = { pinned: true, since: NOW, flaps: 3, caughtUpSince: NOW };
  check([
    {
      rule: 'takes the only vote at once',
      given: shop('A', 'AB', { B: justArrived }, { leadingSince: NOW }),
      then: 'B | A',
      messages: ['B confirms changes alone: B is always on'],
    },
    { rule: 'takes the vote of a follower', given: shop('CAB', 'ABCD', { D: pinned }), then: 'CAD | B' },
    {
      rule: 'takes the vote of an offline voter first',
      given: shop('ABC', 'ABCD', { B: offlineFor(1), D: pinned }),
      then: 'ACD | B',
    },
    { rule: 'does not take the vote of another one', given: shop('A', 'AB', all('AB', pinned)), then: '-' },
    {
      rule: 'must have acknowledged entries, however short the log',
      given: shop('A', 'AB', { B: { ...pinned, match: 0 } }, { lastIndex: 9 }),
      then: '-',
    },
    {
      rule: 'votes alone when a departure would leave two',
      given: shop('ABC', 'ABC', { B: pinned, C: quitting }),
      then: 'B | AC',
    },
    {
      rule: 'votes alone when both others quit',
      given: shop('ABC', 'ABC', { B: pinned, ...all('AC', quitting) }),
      then: 'B | AC',
    },
    {
      rule: 'votes alone when one voter has crashed and the other quits',
      given: shop('ABC', 'ABC', { A: quitting, B: pinned, C: offlineFor(1) }),
      then: 'B | AC',
    },
    {
      rule: 'keeps three voters while there is a replacement',
      given: shop('ABC', 'ABCD', { B: pinned, C: quitting }),
      then: 'ABD | C',
    },
    {
      rule: 'lets five voters shrink to three',
      given: shop('ABCDE', 'ABCDE', { D: pinned, E: quitting }),
      then: 'DAB | CE',
    },
    {
      rule: 'never votes alone because of silence',
      given: shop('ABC', 'ABC', { B: pinned, C: offlineFor(60 * MIN) }),
      then: '-',
    },
    {
      rule: 'never votes alone while damaged',
      given: shop('ABC', 'ABC', { A: { ...pinned, damaged: true }, C: quitting }),
      then: '-',
      transfersTo: 'B',
    },
    {
      rule: 'shares the votes when two others return',
      given: shop('B', 'ABC', { B: pinned }),
      then: 'BAC |',
    },
  ]);
});

describe('wrong clocks', () => {
  const wrong = { hasWrongClock: true };
  check([
    {
      rule: 'make the leader hand over to a voter with a plausible one',
      given: shop('ABC', 'ABC', { A: wrong, B: wrong }),
      then: '-',
      transfersTo: 'C',
    },
    {
      rule: 'cause no transfer if all are wrong',
      given: shop('ABC', 'ABC', { A: wrong, B: wrong, C: wrong }),
      then: '-',
    },
    {
      rule: 'keep a better connected voter from taking the lead back',
      given: shop('ABC', 'ABC', { B: { ...wrong, reach: 'more' }, C: offlineFor(5_000) }),
      then: '-',
    },
  ]);
});

describe('a member that cannot reach the leader', () => {
  const partial = { B: { reach: 'more' }, C: offlineFor(5_000) } as const;
  check([
    {
      rule: 'makes a voter that reaches both the leader',
      given: shop('ABC', 'ABC', partial),
      then: '-',
      transfersTo: 'B',
    },
    {
      rule: 'gives the vote to a learner that reaches both',
      given: shop('A', 'ABC', { ...partial, A: { pinned: true } }),
      then: 'B | AC',
      messages: ['B confirms changes alone: B can reach more computers'],
    },
    {
      rule: 'keeps the vote from returning to the always-on member',
      given: shop('B', 'ABC', { A: { pinned: true, reach: 'fewer' }, C: { since: NOW } }),
      then: '-',
    },
  ]);
});
