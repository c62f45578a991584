import { expect, it } from 'vitest';
import { withoutHistory } from '../contract/full-export.ts';
import type { Tables } from '../domain/state/tables.ts';
import { drain } from '../domain/steps.ts';
import { file, plate } from '../domain/testing/files.ts';
import { BOX, order, OrderShop, product } from '../domain/testing/orders.ts';
import { ShopFixture } from '../domain/testing/shop-fixture.ts';
import { exportShop } from './export.ts';
import { planFileSteps } from './import-file.ts';

const exported = (shop: Tables) => drain(withoutHistory([...exportShop(shop)].join('')));

function restore(text: string, into: ShopFixture) {
  const plan = drain(planFileSteps('everything', new TextEncoder().encode(text), into));
  into.do(...plan.commands);
  return plan;
}

function busyShop(): OrderShop {
  const shop = new OrderShop().do(product({ minimumStock: 2 }), {
    type: 'part.count',
    id: 'PT-0001',
    stock: 3,
  });
  shop.do(order('A', [{ sku: 'LID', quantity: 1 }], { externalId: '#1' }), {
    type: 'order.deliver',
    id: 'A',
  });
  shop.do(order('B', [{ fileId: BOX, quantity: 3 }]), order('C', [{ sku: 'NEW', quantity: 1 }]));
  return shop.printPlates('J-0002').do(order('D', [{ sku: 'LID', quantity: 1 }]));
}

it('restores orders, products and stock with their progress, once', () => {
  const shop = busyShop();
  const into = new OrderShop();
  expect(restore(exported(shop), into).errors).toEqual([]);
  for (const id of ['A', 'B', 'C', 'D']) {
    const { state, externalId, good, wanted, missing, cost, expectedCost, price, unknownSkus } =
      shop.order(id);
    expect(into.order(id)).toMatchObject({
      state,
      externalId,
      good,
      wanted,
      missing,
      cost,
      expectedCost,
      price,
      unknownSkus,
    });
  }
  expect([into.stock(), into.products.get('PD')]).toEqual([1, shop.products.get('PD')]);
  expect(into.openJobs()).toMatchObject([
    { order: 'B', parts: 2 },
    { order: null, part: 'PT-0001', parts: 1 },
  ]);
  expect(restore(exported(shop), into).commands).toEqual([]);
  expect(into.printPlates('J-0002', 2).order('B').state).toBe('ready');
});

it('restores them before their files, which are needed only to print', () => {
  const into = new ShopFixture();
  expect(restore(exported(busyShop()), into).leftOut).toBeUndefined();
  const more = order('E', [{ sku: 'LID', quantity: 5 }]);
  expect([into.orders.size, into.refusal(more)]).toMatchObject([4, { code: 'partFileDeleted' }]);
  expect(into.do(file('lid', { plates: [plate({ objectCount: 4 })] })).refusal(more)).toBe('accepted');
});

it('uploads every open order, and the latest thousand of the others with a warning', () => {
  const shop = new ShopFixture().do(order('open', [{ sku: 'X', quantity: 1 }]));
  for (let n = 0; n < 1_002; n += 1)
    shop.do(order(`O${n}`, [{ sku: 'X', quantity: 1 }]), { type: 'order.cancel', id: `O${n}` });
  const { orders } = JSON.parse(exported(shop)) as { orders: { id: string }[] };
  expect([orders.length, orders[0]?.id, orders[1]?.id]).toEqual([1_001, 'open', 'O2']);
  const codesFor = (source: Tables) =>
    drain(
      planFileSteps('everything', new TextEncoder().encode(exported(source)), new ShopFixture()),
    ).warnings.map(({ reason }) => reason?.code);
  expect(codesFor(shop)).toContain('oldOrders');
  expect(codesFor(busyShop())).not.toContain('oldOrders');
});
