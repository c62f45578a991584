import { expect, it } from 'vitest';
import { startStopwatch } from '../../testing/stopwatch.ts';
import { BOX, order, OrderShop } from '../testing/orders.ts';

it('finds a part that has been merged 15,000 times', () => {
  const shop = new OrderShop();
  const elapsedMs = startStopwatch();
  const commands = Array.from({ length: 500 }, () => ({ name: 'Box', plates: [{ fileId: BOX }] }));
  for (let batch = 0; batch < 30; batch += 1)
    shop.do({ type: 'batch', commands: commands.map((body) => ({ type: 'part.create', ...body })) });
  expect(shop.refusal(order('O', [{ part: 'PT-0002', quantity: 1 }]))).toBe('accepted');
  expect(elapsedMs()).toBeLessThan(30_000);
});
