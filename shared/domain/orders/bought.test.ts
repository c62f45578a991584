import { expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { LID, order, OrderShop, product } from '../testing/orders.ts';
import { boughtPartsNeeded } from '../inventory/levels.ts';
import { unpricedPartsOf } from './bought.ts';
import type { Order } from './schema.ts';

/** A lid costs 0.50. Each comes with four magnets at 0.035, in a carton at 0.80. */
function shopWith(magnets: object = {}) {
  return new OrderShop().do(
    { type: 'settings.edit', hourlyRateCents: 0, powerWatts: 0 },
    {
      type: 'part.create',
      id: 'magnet',
      name: 'Magnet',
      bought: { priceCents: 350, packSize: 100, stock: 10, ...magnets },
    },
    { type: 'part.create', id: 'carton', name: 'Carton', bought: { priceCents: 80 } },
    product({
      parts: [
        { fileId: LID, quantity: 1 },
        { part: 'magnet', quantity: 4 },
      ],
      boughtParts: [{ part: 'carton', quantity: 1 }],
    }),
    order('O', [{ sku: 'LID', quantity: 2 }]),
  );
}

const stockOf = (shop: OrderShop) => ['magnet', 'carton'].map((id) => shop.parts.get(id)?.bought?.stock);
const needed = (shop: OrderShop) => Object.fromEntries(boughtPartsNeeded(shop.orders.values()));
const deliver = { type: 'order.deliver', id: 'O' } as const;
const setPrice = (priceCents: number) =>
  ({ type: 'part.edit', id: 'magnet', bought: { priceCents } }) as const;

it('prints and readies an order whose bought parts are short, and takes them on delivery', () => {
  const shop = shopWith();
  expect(shop.openJobs()).toHaveLength(1);
  expect(shop.printPlates('J-0001').order('O').state).toBe('ready');
  expect([stockOf(shop), needed(shop)]).toEqual([[10, 0], { magnet: 8, carton: 2 }]);
  shop.do(deliver);
  expect([stockOf(shop), needed(shop)]).toEqual([[2, -2], {}]);
  shop.undo();
  expect([stockOf(shop), needed(shop)]).toEqual([[10, 0], { magnet: 8, carton: 2 }]);
  expect(stockOf(shop.undo())).toEqual([2, -2]);
});

it("follows today's price until the delivery, and keeps it then", () => {
  const shop = shopWith();
  expect(shop.order('O').expectedCost).toEqual({ cents: 100 + 28 + 160, complete: true });
  shop.printPlates('J-0001').do(setPrice(500), deliver, setPrice(900));
  expect(shop.order('O')).toMatchObject({ cost: { cents: 300, complete: true }, margin: { cents: 700 } });
});

it('shows a missing price as missing, until it is known', () => {
  const shop = shopWith({ priceCents: null }).printPlates('J-0001').do(deliver);
  expect(shop.order('O').cost).toEqual({ cents: 260, complete: false });
  expect(shop.do(setPrice(350)).order('O').cost).toEqual({ cents: 288, complete: true });
});

it('does not blame the prints for a missing price, and names the part', () => {
  const shop = shopWith({ priceCents: null }).printPlates('J-0001');
  const unpriced = () => unpricedPartsOf(shop, shop.orders.get('O') as Order).map(({ name }) => name);
  expect([shop.order('O').arePrintsPriced, unpriced()]).toEqual([true, ['Magnet']]);
  shop.do(setPrice(350), deliver, { type: 'part.edit', id: 'magnet', bought: { priceCents: null } });
  expect(unpriced()).toEqual([]);
});

it('takes no further ones when a returned part is replaced', () => {
  const shop = shopWith().printPlates('J-0001').do(deliver);
  shop.do({ type: 'order.reject', id: 'O', parts: 1, reason: 'Cracked' });
  expect([shop.order('O').state, needed(shop)]).toEqual(['ready', {}]);
  expect(stockOf(shop.do(deliver))).toEqual([2, -2]);
});

it('follows the quantity of a line, but not later changes to its product', () => {
  const shop = shopWith().do(
    { type: 'product.edit', id: 'PD', boughtParts: [] },
    { type: 'order.edit', id: 'O', lines: [{ id: 1, quantity: 3 }] },
  );
  expect(needed(shop)).toEqual({ magnet: 12, carton: 3 });
  shop.do({ type: 'order.cancel', id: 'O' });
  expect([needed(shop), shop.order('O').cost.cents]).toEqual([{}, 0]);
});

it("keeps a product's bought parts when only its printed ones change", () => {
  const shop = shopWith().do({ type: 'product.edit', id: 'PD', parts: [{ fileId: LID, quantity: 2 }] });
  expect(shop.products.get('PD')?.boughtParts).toHaveLength(2);
});

it('counts and receives them, with undo', () => {
  const shop = shopWith({ onOrder: 200 }).do({ type: 'part.count', id: 'magnet', stock: 7 });
  const magnets = () => shop.parts.get('magnet')?.bought;
  shop.do({ type: 'part.receive', id: 'magnet', quantity: 50 }, { type: 'part.receive', id: 'magnet' });
  expect(magnets()).toMatchObject({ stock: 207, onOrder: 0 });
  shop.undo();
  expect(magnets()).toMatchObject({ stock: 57, onOrder: 150 });
  shop.do({ type: 'part.create', id: 'bag', name: 'Bag', bought: {} }).undo();
  expect(shop.parts.get('bag')?.bought?.retired).toBe(true);
});

it.each([
  [{ type: 'part.setPlate', id: 'magnet', fileId: LID }, 'boughtPart'],
  [{ type: 'part.merge', id: 'PT-0001', parts: ['magnet'] }, 'boughtPart'],
  [order('P', [{ part: 'magnet', quantity: 1 }]), 'boughtPart'],
  [{ type: 'part.receive', id: 'PT-0001', quantity: 1 }, 'printedPart'],
  [{ type: 'part.edit', id: 'PT-0001', bought: { stock: 1 } }, 'printedPart'],
  [{ type: 'product.edit', id: 'PD', boughtParts: [{ part: 'PT-0001', quantity: 1 }] }, 'printedPart'],
] satisfies [CommandInput, string][])('keeps bought and printed parts apart: %j', (command, code) => {
  expect(shopWith().try(command)).toMatchObject({ refusal: { code } });
});

it('multiplies them by the size of a pack that was ordered', () => {
  const shop = shopWith().do(
    { type: 'order.cancel', id: 'O' },
    {
      type: 'product.edit',
      id: 'PD',
      options: [{ name: 'Pack', kind: 'quantity', values: [{ value: 'Five', quantity: 5 }] }],
    },
    order('P', [{ sku: 'LID', quantity: 2, values: [{ option: 'Pack', value: 'Five' }] }]),
  );
  expect(needed(shop)).toEqual({ magnet: 40, carton: 10 });
});
