import { expect, it } from 'vitest';
import { drain } from '../../domain/steps.ts';
import { OrderShop, product } from '../../domain/testing/orders.ts';
import { planFileSteps } from '../import-file.ts';
import { etsyCsv, shopifyCsv } from '../testing/order-files.ts';
import { writeOrders } from './export.ts';

function imported(csv: string, shop = new OrderShop().do(product())) {
  const { commands, errors } = drain(planFileSteps('orders', csv, shop));
  expect(errors).toEqual([]);
  return shop.do(...commands);
}
const priceIn = (shop: OrderShop) => shop.order('O-0001').price.cents;

const TWO = { 'Lineitem quantity': '2', 'Lineitem price': '10.00' };
const WOO =
  'Order Number,Order Status,First Name (Billing),Cart Discount Amount,Order Subtotal Amount,Order Refund Amount,SKU,Quantity (- Refund),Item Cost\n';

it.each([
  ['a Shopify code', shopifyCsv({ ...TWO, Subtotal: '15.00', 'Discount Amount': '5.00' }), 1_500],
  [
    'no Shopify subtotal',
    shopifyCsv({ ...TWO, 'Discount Amount': '5.00', 'Lineitem discount': '5.00' }),
    1_500,
  ],
  ["Shopify's free shipping", shopifyCsv({ ...TWO, Subtotal: '20.00', 'Discount Amount': '4.90' }), 2_000],
  [
    'a Shopify refund',
    shopifyCsv({ ...TWO, 'Financial Status': 'partially_refunded', 'Refunded Amount': '3.00' }),
    1_700,
  ],
  [
    'a download that shares the discount',
    shopifyCsv({ ...TWO, Subtotal: '30.00' }, { ...TWO, 'Lineitem requires shipping': 'false' }),
    1_500,
  ],
  ['an Etsy coupon', etsyCsv({ 'Discount Amount': '0.90' }, { 'Discount Amount': '0.00' }), 810],
  ['a WooCommerce coupon', `${WOO}7,Processing,Ada,20.00,30.00,0,LID,3,3.33\n`, 1_000],
  ['units refunded in WooCommerce', `${WOO}7,Processing,Ada,0,30.00,10.00,LID,2,10.00\n`, 2_000],
  ['an amount refunded in WooCommerce', `${WOO}7,Processing,Ada,6.00,30.00,4.00,LID,3,8.00\n`, 2_000],
  ['a repeated discount', 'Order,SKU,Quantity,Unit price,Discount\n7,LID,1,10,2\n7,LID,1,10,2\n', 1_800],
  ['discounts by line', 'Order,SKU,Quantity,Unit price,Line discount\n7,LID,1,10,2\n7,LID,1,10,2\n', 1_600],
  [
    'a percentage',
    'Order,SKU,Quantity,Unit price,Discount,Refunded\n7,LID,1,10,10%,no\n7,LID,2,10,10%,no\n',
    2_700,
  ],
  ['one line refunded', 'Order,SKU,Quantity,Unit price,Refunded\n7,LID,1,10,yes\n7,LID,2,10,\n', 2_000],
  ["the product's price", 'Order;SKU;Menge;Rabatt;Erstattung\n7;LID;2;-1,50;0,50\n', 800],
])('takes what was paid, with %s', (_, csv, cents) => {
  const shop = imported(csv);
  expect(priceIn(shop)).toBe(cents);
  expect(drain(planFileSteps('orders', csv, shop)).commands).toEqual([]);
  expect(priceIn(imported([...writeOrders(shop)].join('')))).toBe(cents);
});

it('follows a refund after delivery in a later file, and not an older file after that', () => {
  const row = { ...TWO, Subtotal: '15.00' };
  const shop = imported(shopifyCsv(row)).printPlates('J-0001').do({ type: 'order.deliver', id: 'O-0001' });
  const shipped = { ...row, 'Fulfillment Status': 'fulfilled' };
  expect(priceIn(imported(shopifyCsv({ ...shipped, 'Refunded Amount': '7.50' }), shop))).toBe(750);
  expect(priceIn(imported(shopifyCsv(row), shop))).toBe(750);
  expect(priceIn(imported(shopifyCsv({ ...shipped, 'Financial Status': 'refunded' }), shop))).toBe(0);
});

it('gives no margin for prices in another currency', () => {
  const order = imported(shopifyCsv({ Currency: 'USD' })).order('O-0001');
  expect(order).toMatchObject({ currency: 'USD', price: { cents: 450 }, margin: { cents: null } });
});
