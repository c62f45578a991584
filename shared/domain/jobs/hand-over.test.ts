import { expect, it } from 'vitest';
import { liveOrArchived } from '../state/archives.ts';
import { BOX, order, OrderShop } from '../testing/orders.ts';
import { isHandedOver, type Job } from './schema.ts';

const HAND_OVER = { type: 'job.handOver', id: 'J-0001' } as const;
const queued = () => new OrderShop().do({ type: 'job.create', fileId: BOX });
const isCollected = (shop: OrderShop) => isHandedOver(liveOrArchived(shop, 'jobs', 'J-0001') as Job);

it.each([false, true])('hands over a finished job, and undoes that (archived: %s)', (isArchived) => {
  const shop = queued().printPlates('J-0001');
  if (isArchived) shop.archiveJobs();
  expect(isCollected(shop)).toBe(false);
  expect(isCollected(shop.do(HAND_OVER))).toBe(true);
  expect(isCollected(shop.undo())).toBe(false);
  expect(isCollected(shop.undo())).toBe(true);
});

it('has a part that is printed again collected again', () => {
  const shop = queued()
    .printPlates('J-0001')
    .do(HAND_OVER, { type: 'job.reject', id: 'J-0001', reason: 'Warped' });
  expect(isCollected(shop.printPlates('J-0001'))).toBe(false);
  expect(isCollected(shop.do(HAND_OVER))).toBe(true);
});

it('refuses a job that is not done, and one whose parts leave with an order', () => {
  expect(queued().try(HAND_OVER)).toMatchObject({ refusal: { code: 'notFinished' } });
  const shop = new OrderShop().do(order('O', [{ fileId: BOX, quantity: 1 }])).printPlates('J-0001');
  expect(shop.try(HAND_OVER)).toMatchObject({ refusal: { code: 'ownedHandOver' } });
});
