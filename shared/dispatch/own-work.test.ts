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
