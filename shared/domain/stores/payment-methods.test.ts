import { expect, it } from 'vitest';
import { settingsOf } from '../settings/schema.ts';
import { ShopFixture } from '../testing/shop-fixture.ts';
import { printsUnpaid } from './payment.ts';

it('follows the latest answer about a payment method, however it is spelt', () => {
  const shop = new ShopFixture();
  const isPrinted = () => printsUnpaid(settingsOf(shop), 'Pay at pickup');
  expect(isPrinted()).toBeUndefined();
  shop.do({ type: 'store.answerPayment', method: 'Pay at pickup', printUnpaid: false });
  expect(isPrinted()).toBe(false);
  shop.do({ type: 'store.answerPayment', method: 'PAY AT PICKUP', printUnpaid: true });
  expect(isPrinted()).toBe(true);
});
