import { describe, expect, it } from 'vitest';
import { agenda, forecast } from '#shared/dispatch/forecast.ts';
import { drain } from '#shared/domain/steps.ts';
import { job, printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { waitingFor } from './job-status.ts';
import { customersOf } from '../orders/customers.ts';
import {
  type JobCriteria,
  type JobOrder,
  matchingJobs,
  NO_CRITERIA,
  raisedJobs,
  sortJobs,
} from './list-selectors.ts';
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
const context = { spools, filaments, prints, forecast: drain(forecast(input)) };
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

  it('keeps the head of the queue in view however many jobs are in trouble', () => {
    const held = Array.from({ length: 20 }, (_, n) => ({ ...shop.job('Held'), id: `H${n}` }));
    const sorted = sortJobs([...queue, ...held], { column: 'status', descending: false }, context);
    expect(
      sorted
        .slice(0, 8)
        .map(({ id }) => id)
        .join(' '),
    ).toBe('Late Short Held H0 Next Load H1 H2');
    expect(sorted).toHaveLength(25);
    expect(raisedJobs(sorted, context)).toEqual({ raised: sorted.slice(0, 4), total: 23 });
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

it.each([
  ['Next', 'Ready on A, Jade White'],
  ['Late', 'Waiting for A'],
  ['Load', 'Load PETG Teal on B'],
  ['Short', '100 g short of ASA'],
  ['Held', 'On hold'],
])('says what %s waits for', (id, text) => {
  const isNext = [...drain(agenda(input)).next.values()].some((next) => next.job === id);
  const start = isNext ? freeStart(ENGLISH, shop, id, null) : null;
  const outlook = context.forecast.jobs.get(id)!;
  expect(waitingFor(ENGLISH, shop, shop.job(id), outlook, start)).toMatchObject({ text, detail: '' });
});
