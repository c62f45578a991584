import { expect, it } from 'vitest';
import { LID, order, OrderShop, product } from '../domain/testing/orders.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { formatItem } from './messages.ts';
import { printerItems } from './printers.ts';

/** Finishes the first order's plate of 24, and leaves it on the printer. */
function finishedPlate(quantity: number, ...customers: string[]) {
  const shop = new OrderShop().do(
    { type: 'part.setPlate', id: 'PT-0001', fileId: LID, quantity: 24 },
    product(),
  );
  for (const customer of customers) shop.do(order(customer, [{ sku: 'LID', quantity }], { customer }));
  return shop.start('J-0001').do({ type: 'job.finish', id: 'J-0001' });
}

const details = (shop: OrderShop) =>
  printerItems(shop, new Map(), null, shop.now)
    .filter(({ kind }) => kind === 'plate')
    .map((item) => formatItem(ENGLISH, item).detail);

it('names everyone whose parts are on a plate to clear', () => {
  expect(details(finishedPlate(12, 'Ann', 'Bo', 'Cy'))).toEqual(['Ann and Bo']);
  expect(details(finishedPlate(24, 'Ann', 'Bo'))).toEqual(['Ann']);
});

it('names the customer who gets the parts of a cancelled order', () => {
  const shop = finishedPlate(24, 'Ann', 'Bo').do({ type: 'order.cancel', id: 'Ann' });
  expect(details(shop)).toEqual(['Bo']);
});
