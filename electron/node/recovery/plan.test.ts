import { expect, it } from 'vitest';
import { canFollow, decide, describePlan, type Report } from './plan.ts';

const configuration = { voters: ['a', 'b', 'c'], outgoing: [], learners: ['d'] };
const last = { term: 2, index: 10 };
const report = (id: string, fields: Partial<Report> = {}): Report => ({
  member: {
    id,
    name: id,
    key: '',
    addresses: [],
    http: null,
    admittedAt: 0,
    pinned: false,
    leaving: null,
    boot: null,
  },
  publicKey: '',
  last,
  configuration,
  connected: [],
  impaired: [],
  state: 'waiting',
  unsyncedMs: null,
  ...fields,
});
const longer = { term: 2, index: 11 };

it.each<[string, Report | null, string]>([
  ['a second voter', report('b'), 'majorityReachable'],
  ['a learner that reaches a second voter', report('d', { connected: ['b'] }), 'majorityReachable'],
  [
    'a learner that hears from a member with another version',
    report('d', { state: 'updating' }),
    'otherVersion',
  ],
  ['a learner that has a leader', report('d', { state: 'working' }), 'majorityReachable'],
  ['a peer that has just started', report('d', { state: 'starting' }), 'stillLooking'],
  ['a silent peer', null, 'stillLooking'],
  ['a peer that is recovering', report('d', { state: 'recovering' }), 'recovering'],
  ['a second voter that cannot vote', report('b', { impaired: ['b'] }), 'from a'],
  ['a learner with a longer log', report('d', { last: longer }), 'from d'],
  ['a longer log from an earlier term', report('d', { last: { term: 1, index: 99 } }), 'from a'],
  [
    'a peer that knows that the votes were moving',
    report('b', {
      last: longer,
      configuration: { voters: ['c'], outgoing: configuration.voters, learners: [] },
    }),
    'from b',
  ],
])('decides for one of three voters and %s', (_, peer, expected) => {
  const decision = decide(report('a'), [peer]);
  expect(decision.ok ? `from ${decision.source.member.id}` : decision.code).toBe(expected);
});

it('refuses without any records', () => {
  expect(decide(report('d', { last: { term: 0, index: 0 } }), [])).toEqual({ ok: false, code: 'noRecords' });
});

it('follows only without a majority and without later entries', () => {
  expect(canFollow(report('a', { state: 'starting' }), last)).toBe(true);
  expect(canFollow(report('a', { connected: ['b'] }), last)).toBe(false);
  expect(canFollow(report('a', { last: longer }), last)).toBe(false);
});

it('dates missing changes from just before the latest sync of any survivor', () => {
  const own = report('a', { unsyncedMs: 90_000 });
  const other = report('d', { unsyncedMs: 20_000 });
  const members = [own, other, report('b')].map(({ member }) => member);
  const files = [{ holders: ['b'] }, { holders: ['b', 'd'] }];
  expect(describePlan({ ok: true, own, source: other, others: [other] }, members, files, 100_000)).toEqual({
    survivors: ['a', 'd'],
    lost: ['b'],
    source: 'd',
    missingSince: 70_000,
    missingFiles: 1,
  });
});
