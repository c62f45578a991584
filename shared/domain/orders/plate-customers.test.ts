import { expect, it } from 'vitest';
import { connect, reportsOf } from '../testing/connected.ts';
import { MixedShop } from '../testing/mixed.ts';
import { customersOf } from './plate-customers.ts';

it('names every customer of a mixed plate, also once it has failed', () => {
  const shop = new MixedShop().orderModels(['a', 'b']).returnPlate(['a', 'b']);
  const report = () => reportsOf(shop, 'P1');
  shop.do(connect('P1')).clear();
  shop.do({ type: 'job.start', id: shop.jobOf('a'), printer: 'P1', spool: 'S1', anyway: true });
  shop.do(report().advance('starting')).do(report().advance('printing'));
  const running = customersOf(shop, shop.print('P-0001'));
  expect(running).toHaveLength(2);
  shop.do(report().end('failed'));
  expect(customersOf(shop, shop.print('P-0001'))).toEqual(running);
});
