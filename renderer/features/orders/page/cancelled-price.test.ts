import { expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { cancelledPriceOf } from './cancelled-price.ts';

it('prices the units that were refunded before shipping, or cancelled with their order', () => {
  const shop = new OrderShop().do(
    product(),
    { type: 'part.count', id: 'PT-0001', stock: 8 },
    order('O', [{ sku: 'LID', quantity: 8, priceCents: 1_000 }], { discountCents: 800 }),
  );
  const commands: CommandInput[] = [
    { type: 'order.ship', id: 'O', lines: [{ line: 1, units: 3 }] },
    { type: 'order.refund', id: 'O', line: 1, units: 1 },
    { type: 'order.cancel', id: 'O' },
  ];
  const prices = commands.map((command) => cancelledPriceOf(shop.do(command).orders.get('O')!));
  expect(prices).toEqual([0, 900, 4_500]);
});
