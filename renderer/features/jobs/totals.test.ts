import { expect, it } from 'vitest';
import { simulate } from '#shared/dispatch/simulation.ts';
import { drain } from '#shared/domain/steps.ts';
import { part } from '#shared/domain/testing/parts.ts';
import { printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { totalsOf } from './totals.ts';

const create = (fields: object) =>
  new ShopFixture().do(
    { type: 'settings.edit', staffedHours: [] },
    printer('P1', { model: 'MK4S' }),
    spool('S1'),
    { type: 'spool.move', id: 'S1', printer: 'P1' },
    ...part('clip', { quantity: 2, grams: 10 }, { name: 'nine', quantity: 9, grams: 30, seconds: 7_200 }),
    { type: 'job.create', id: 'J', part: 'clip', ...fields },
  );

function totals(shop: ShopFixture) {
  const { plates } = drain(simulate({ shop, statuses: new Map(), now: shop.now }));
  return totalsOf(shop.job('J'), new Map(shop.prints), plates);
}

it('adds up the plates that print a job, before, during and after their prints', () => {
  const shop = create({ parts: 11 });
  const expected = { plates: 2, weightMg: 40_000, ms: 3 * HOUR_MS };
  for (let plate = 0; plate < 2; plate++) {
    expect(totals(shop)).toEqual(expected);
    shop.do({ type: 'job.start', id: 'J', printer: 'P1', spool: 'S1', anyway: true });
    expect(totals(shop)).toEqual(expected);
    shop.do({ type: 'job.finish', id: 'J' }, { type: 'printer.clear', id: 'P1' });
  }
  expect(shop.job('J').status).toBe('Done');
  expect(totals(shop)).toEqual(expected);
  expect(totalsOf(shop.job('J'), new Map(), undefined)).toBeNull();
});

it.each([{ parts: 11 }, { copies: 6 }])("takes the job's own plate for %j that are not planned", (fields) => {
  const shop = create(fields).do({ type: 'job.hold', id: 'J', held: true });
  expect(totals(shop)).toEqual({ plates: 6, weightMg: 60_000, ms: 6 * HOUR_MS });
});

it('keeps the totals of an archived job that used only its own plate', () => {
  const job = { ...create({ copies: 2 }).job('J'), done: 2 };
  expect(totalsOf(job, new Map(), undefined)).toEqual({ plates: 2, weightMg: 20_000, ms: 2 * HOUR_MS });
});
