import { expect, it } from 'vitest';
import { OWNER } from '#shared/domain/access/permissions.ts';
import { CommandSchema } from '#shared/domain/commands.ts';
import type { OrderChange } from '#shared/dispatch/order-estimate.ts';
import { shownTo } from '#shared/domain/access/ownership.ts';
import { summariseOrder } from '#shared/domain/costing/summary.ts';
import { Draft } from '#shared/domain/state/draft.ts';
import { BOX, order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { createSolo } from '../../test/support/solo.ts';
import { Forecaster } from '../forecast/forecaster.ts';
import { planInThisThread } from '../forecast/testing/in-thread.ts';
import { readOrderCosts } from './order-costs.ts';

/** A plate of four lids has cost 2.00, and its print is archived. Order A has had one of them, for 3.00 of postage. */
function shopWithOldStock() {
  const shop = new OrderShop().do(
    { type: 'settings.edit', labourRateCents: 600 },
    product({ labourMinutes: 1 }),
    order('A', [{ sku: 'LID', quantity: 1 }]),
  );
  shop.printPlates('J-0001').do({ type: 'order.deliver', id: 'A', postageCents: 300 });
  shop
    .do(order('B', [{ fileId: BOX, quantity: 1 }]))
    .printPlates('J-0002')
    .archiveJobs();
  expect(shop.prints.has('P-0001')).toBe(false);
  return shop;
}

it('prices orders from archived prints, and leaves out one that does not exist', async () => {
  const costs = await readOrderCosts(
    { shop: shopWithOldStock() },
    ['A', 'missing'],
    new AbortController().signal,
  );
  expect(costs).toMatchObject([{ id: 'A', cost: { cents: 50 + 10 + 300 }, margin: { cents: 140 } }]);
});

it('estimates parts from stock at the cost of their archived print', async () => {
  const source = { ...createSolo(), shop: shopWithOldStock() };
  const forecaster = new Forecaster(source, (cause) => expect.fail(String(cause)), planInThisThread);
  const change = CommandSchema.parse(order('C', [{ sku: 'LID', quantity: 2 }])) as OrderChange;
  const estimate = await forecaster.estimate(change, OWNER);
  forecaster.stop();
  expect(estimate?.estimated).toMatchObject({
    fromStock: 2,
    summary: { expectedCost: { cents: 2 * (50 + 10) } },
  });
});

it('shows a submitter their shipment without what it cost', () => {
  const shop = shopWithOldStock();
  const own = { ...shop.orders.get('A')!, submittedBy: 'pupil' };
  const shown = shownTo(new Draft(shop), 'pupil', 'orders', own)!;
  expect(shown.shipments).toMatchObject([
    { lines: [{ units: 1, labourCents: null }], items: [{ lots: [{ print: null }] }], postageCents: null },
  ]);
  expect(summariseOrder(shop, shown).cost).toEqual({ cents: null, complete: false });
});
