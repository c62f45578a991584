import { expect, it } from 'vitest';
import type { CommandInput } from '../domain/commands.ts';
import { BOX, order, OrderShop } from '../domain/testing/orders.ts';
import { ownWork } from './own-work.ts';

const stageOf = (shop: OrderShop) =>
  ownWork({ shop, own: shop, statuses: new Map(), outlooks: new Map() }).prints.find(
    ({ id }) => id === 'J-0001',
  )?.stage;

it.each<CommandInput>([{ type: 'job.create', fileId: BOX }, order('O', [{ fileId: BOX, quantity: 1 }])])(
  'a print from $type is ready to collect once its plate is cleared, whatever the printer does next',
  (command) => {
    const shop = new OrderShop().do(command).start('J-0001').do({ type: 'job.finish', id: 'J-0001' });
    expect(stageOf(shop)).toBe('onPrinter');
    expect(stageOf(shop.clear())).toBe('ready');
    shop.do({ type: 'job.create', id: 'K', fileId: BOX }).start('K').do({ type: 'job.finish', id: 'K' });
    expect(stageOf(shop)).toBe('ready');
  },
);

it('a print without an order is collected once it is handed over', () => {
  const shop = new OrderShop().do({ type: 'job.create', fileId: BOX }).printPlates('J-0001');
  expect(stageOf(shop.do({ type: 'job.handOver', id: 'J-0001' }))).toBe('collected');
  expect(stageOf(shop.undo())).toBe('ready');
});

it('a print for an order is collected once all its parts are shipped, even if the order is then archived', () => {
  const shop = new OrderShop().do(order('O', [{ fileId: BOX, quantity: 2 }])).printPlates('J-0001', 2);
  expect(stageOf(shop.do({ type: 'order.ship', id: 'O', lines: [{ line: 1, units: 1 }] }))).toBe('ready');
  expect(stageOf(shop.do({ type: 'order.deliver', id: 'O' }))).toBe('collected');
  expect(stageOf(shop.undo())).toBe('ready');
  expect(stageOf(shop.undo().archiveOrders())).toBe('collected');
});

it('a print for a cancelled order is not ready to collect', () => {
  const shop = new OrderShop().do(order('O', [{ fileId: BOX, quantity: 1 }])).printPlates('J-0001');
  expect(stageOf(shop.do({ type: 'order.cancel', id: 'O' }))).toBe('cancelled');
});
