import { expect, it } from 'vitest';
import { CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { ShopFixture } from '../testing/shop-fixture.ts';

const SENT = { type: 'printer.logControl', printer: 'P1', name: 'lid', at: 0, operator: 'Ada' } as const;
const lastActivity = ({ archive: { activity } }: ShopFixture) => activity.at(activity.length - 1);

it('logs a direct cancellation only if the one through the log did not get through', () => {
  const shop = new ShopFixture().do(...CONNECTED_SETUP, fileJob('J'));
  shop.do({ type: 'job.start', id: 'J', printer: 'P1' });
  for (const state of ['starting', 'printing'] as const) shop.do(reportsOf(shop, 'P1').advance(state));
  const cancel = { ...SENT, action: 'cancel', stopping: 'P-0001' };
  expect(lastActivity(shop.do(cancel))?.action).toBe('printer.cancel');
  expect(lastActivity(shop.do({ type: 'job.stop', id: 'J' }, cancel))?.action).toBe('job.stop');
});

it('names a control that has no activity of its own', () => {
  const shop = new ShopFixture().do(...CONNECTED_SETUP, { ...SENT, action: 'set-fan' });
  expect(lastActivity(shop)).toMatchObject({ action: 'printer.control', note: 'set-fan lid' });
});
