import { expect, it, vi } from 'vitest';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { estimateCost, withMeanPrices } from './job-cost.ts';

const shopWith = (fields: object) =>
  new ShopFixture().do(
    printer('P', { hourlyRateCents: 100, powerWatts: 200 }),
    spool('Cheap', { priceCents: 1_000 }),
    spool('Dear', { priceCents: 3_000 }),
    { type: 'settings.edit', electricityCentsPerMwh: 30_000 },
    job('J', { copies: 5, printer: 'P', ...fields }),
  );

it('prices the remaining copies at the mean price of the spools that suit them', () => {
  const shop = shopWith({ estimateSeconds: 7_200 });
  expect(estimateCost(shop, shop.job('J'))).toEqual({
    materialCost: { cents: 1_000, complete: true },
    machineCost: { cents: 1_000, complete: true },
    energyCost: { cents: 60, complete: true },
    totalCost: { cents: 2_060, complete: true },
  });
});

it('does not take an unknown print time for free', () => {
  const shop = shopWith({});
  expect(estimateCost(shop, shop.job('J'))).toMatchObject({
    machineCost: { cents: null, complete: false },
    totalCost: { cents: 1_000, complete: false },
  });
});

it('goes through the spools once for many jobs in one material', () => {
  const shop = shopWith({}).do(job('K', { copies: 2 }), job('Own', { spool: 'Dear' }));
  const costs = (records: ShopFixture) => ['J', 'K', 'Own'].map((id) => estimateCost(records, shop.job(id)));
  const expected = costs(shop);
  const scans = vi.spyOn(shop.spools, 'values');
  expect(costs(withMeanPrices(shop))).toEqual(expected);
  expect(scans).toHaveBeenCalledTimes(2);
});
