import { expect, it } from 'vitest';
import { LID, order, OrderShop, product } from '../domain/testing/orders.ts';
import { withoutIsolates } from '../i18n/bidi.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { formatItem } from './messages.ts';
import { printerItems } from './printers.ts';

/** Finishes the first order's plate of 24, and leaves it on the printer. */
function finishedPlate(quantity: number, ...customers: string[]) {
  const shop = new OrderShop().do(
    { type: 'part.setPlate', id: 'PT-0001', fileId: LID, quantity: 24 },
    product(),
  );
  for (const customer of customers) shop.do(order(`O-${customer}`, [{ sku: 'LID', quantity }], { customer }));
  return shop.start('J-0001').do({ type: 'job.finish', id: 'J-0001' });
}

const details = (shop: OrderShop) =>
  printerItems(shop, new Map(), null, shop.now)
    .filter(({ kind }) => kind === 'plate')
    .map((item) => withoutIsolates(formatItem(ENGLISH, item).detail));

it('says where the parts on a plate to clear go', () => {
  expect(details(finishedPlate(12, 'Ann', 'Bo', 'Cy'))).toEqual(['12 for Ann (O-Ann) and 12 for Bo (O-Bo)']);
  expect(details(finishedPlate(24, 'Ann', 'Bo'))).toEqual(['24 for Ann (O-Ann)']);
  expect(details(finishedPlate(6, 'Kit'))).toEqual(['6 for Kit (O-Kit) and 18 to stock']);
});

it('names the customer who gets the parts of a cancelled order', () => {
  const shop = finishedPlate(24, 'Ann', 'Bo').do({ type: 'order.cancel', id: 'O-Ann' });
  expect(details(shop)).toEqual(['24 for Bo (O-Bo)']);
});

it("calls an order by its store's number, also outside a window", () => {
  const shop = finishedPlate(24, 'Hal').do({ type: 'order.edit', id: 'O-Hal', externalId: 'etsy:3100106' });
  expect(details(shop)).toEqual(['24 for Hal (3100106)']);
});
