import { describe, expect, it } from 'vitest';
import { planAgenda, simulate } from '#shared/dispatch/simulation.ts';
import { drain } from '#shared/domain/steps.ts';
import { job, printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { DAY_MS, HOUR_MS } from '#shared/lib/time.ts';
import { waitingFor } from './job-status.ts';
import { customersOf } from '../orders/customers.ts';
import { type JobCriteria, type JobOrder, matchingJobs, NO_CRITERIA, sortJobs } from './list-selectors.ts';
import { groupQueue } from './queue-groups.ts';
import { freeStart } from './queue-selectors.ts';
import { queuedJobs } from './selectors.ts';

const hours = (count: number) => ({ estimateSeconds: count * 3_600 });
const shop = new ShopFixture().do(
  printer('A'),
  printer('B'),
  spool('White', {}, { material: 'PLA', colour: 'Jade White' }),
  spool('Teal', {}, { material: 'PETG', colour: 'Teal' }),
  { type: 'spool.move', id: 'White', printer: 'A' },
  job('Next', { printer: 'A', priority: 2, customer: 'Zed Ltd', ...hours(5) }),
  job('Late', { printer: 'A', priority: 1, dueAt: HOUR_MS, customer: 'zed ltd.', ...hours(1) }),
  job('Load', { material: null, spool: 'Teal', printer: 'B', customer: 'Ada', ...hours(2) }),
  job('Short', { material: 'ASA' }),
  job('Held'),
  { type: 'job.hold', id: 'Held', held: true },
);
const input = { shop, statuses: new Map(), now: 0 };
const { spools, filaments, prints } = shop;
const context = { spools, filaments, prints, forecast: drain(simulate(input)) };
const queue = queuedJobs(shop.jobs);

describe('the list', () => {
  it.each<[JobOrder['column'], boolean, string]>([
    ['status', false, 'Late Short Held Next Load'],
    ['place', false, 'Next Late Load Short Held'],
    ['time', false, 'Late Load Next Short Held'],
    ['time', true, 'Next Load Late Short Held'],
    ['finish', false, 'Load Next Late Short Held'],
  ])('sorts by %s (descending: %s)', (column, descending, expected) => {
    expect(
      sortJobs(queue, { column, descending }, context)
        .map(({ id }) => id)
        .join(' '),
    ).toBe(expected);
  });

  it.each<[Partial<JobCriteria>, string]>([
    [{ subset: 'late' }, 'Late'],
    [{ subset: 'held' }, 'Held'],
    [{ subset: 'blocked' }, 'Short'],
    [{ material: 'PETG' }, 'Load'],
    [{ printer: 'A' }, 'Next Late'],
    [{ customer: 'Zed Ltd', subset: 'late' }, 'Late'],
  ])('filters by %o', (criteria, expected) => {
    expect(
      matchingJobs(queue, { ...NO_CRITERIA, ...criteria }, context)
        .map(({ id }) => id)
        .join(' '),
    ).toBe(expected);
  });

  it('offers each customer in one spelling', () => {
    expect(customersOf(shop.jobs)).toEqual(['Ada', 'Zed Ltd']);
  });
});

describe('the groups of the queue', () => {
  // 23:00 on Monday 6 January in the shop, which is already Tuesday in UTC.
  const calendar = { now: Date.parse('2031-01-07T04:00Z'), timeZone: 'America/New_York' };
  const dueIn = (ms: number | null, n: number) => ({
    ...shop.job('Held'),
    id: `J${n}`,
    orderDueAt: ms === null ? null : calendar.now + ms,
  });
  const groupsOf = (jobs: typeof queue, column: JobOrder['column'] = 'place') =>
    groupQueue(ENGLISH, sortJobs(jobs, { column, descending: false }, context), column, context, calendar);
  const dated = [-1, HOUR_MS - 1, HOUR_MS, 2 * DAY_MS, 3 * DAY_MS, 60 * DAY_MS, null].map(dueIn);

  it('keep its order, and add up their jobs', () => {
    expect(groupsOf(queue)).toEqual([
      { first: 'Next', title: 'High priority', totals: '2 jobs · 6 h 00 min', late: '1 late' },
      { first: 'Load', title: 'No due date', totals: '3 jobs · ≥\u00a02 h 00 min', late: '' },
    ]);
  });

  it("follow the shop's days", () => {
    expect(groupsOf(dated).map(({ first, title }) => `${first} ${title}`)).toEqual([
      'J0 Overdue',
      'J1 Due today',
      'J2 Due tomorrow',
      'J3 Due later',
      'J6 No due date',
    ]);
  });

  it('name each of the next days in a long queue', () => {
    const undated = Array.from({ length: 40 }, (_, n) => dueIn(null, 10 + n));
    expect(groupsOf([...dated, ...undated]).slice(3, 6)).toMatchObject([
      { title: expect.stringMatching(/^Due Wednesday.* 8\b/) as string },
      { title: expect.stringMatching(/^Due Thursday.* 9\b/) as string },
      { title: 'Due later' },
    ]);
  });

  it('are the kinds of trouble when that comes first', () => {
    const titles = groupsOf(queue, 'status').map(({ title }) => title);
    expect(titles).toEqual(['Late', 'Blocked', 'On hold', 'Other jobs']);
  });

  it('are left out if there is only one, and in other orders', () => {
    expect([groupsOf(queue.slice(0, 2)), groupsOf(queue, 'name')]).toEqual([[], []]);
  });
});

it.each([
  ['Next', 'Ready on A, Jade White'],
  ['Late', 'Waiting for A'],
  ['Load', 'Load PETG Teal on B'],
  ['Short', '100 g short of ASA'],
  ['Held', 'On hold'],
])('says what %s waits for', (id, text) => {
  const isNext = [...drain(planAgenda(input)).next.values()].some((next) => next.job === id);
  const start = isNext ? freeStart(ENGLISH, shop, id, null) : null;
  const outlook = context.forecast.jobs.get(id)!;
  expect(waitingFor(ENGLISH, shop, shop.job(id), outlook, start)).toMatchObject({ text, detail: '' });
});

it.each([
  ['A', ''],
  ['B', 'Could start now on B'],
])('does not say that a job waits if it could start out of turn on %s', (free, detail) => {
  const outlook = context.forecast.jobs.get('Late')!;
  const waiting = waitingFor(ENGLISH, shop, shop.job('Late'), outlook, null, [], free);
  expect(waiting).toMatchObject({ text: 'Queued for A', detail });
});
