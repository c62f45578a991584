import { expect, it } from 'vitest';
import { drain } from '../../domain/steps.ts';
import { OrderShop, product } from '../../domain/testing/orders.ts';
import { planFileSteps } from '../import-file.ts';
import { salesByLine } from '../../domain/testing/sales.ts';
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

const WOO_TOTALS = WOO.replace('\n', ',Order Shipping Amount,Order Total Tax Amount,Order Total Amount\n');
const VAT = { 'Lineitem price': '23.80', Subtotal: '23.80' };
const PARTLY = { 'Financial Status': 'partially_refunded' };

it.each([
  ['VAT in a Shopify price', shopifyCsv({ ...VAT, Taxes: '3.80', Total: '23.80' }), 2_000],
  ['tax on top of it', shopifyCsv({ ...VAT, Taxes: '3.80', Total: '27.60' }), 2_380],
  ['VAT in its shipping too', shopifyCsv({ ...VAT, Shipping: '5.95', Taxes: '4.75', Total: '29.75' }), 2_500],
  [
    'VAT and free shipping',
    shopifyCsv({ ...VAT, Shipping: '5.95', 'Discount Amount': '5.95', Taxes: '3.80', Total: '23.80' }),
    2_000,
  ],
  [
    'tax in a Shopify refund',
    shopifyCsv({
      ...TWO,
      ...PARTLY,
      Subtotal: '20.00',
      Taxes: '2.00',
      Total: '22.00',
      'Refunded Amount': '11.00',
    }),
    1_000,
  ],
  [
    'VAT in a price and in a refund',
    shopifyCsv({ ...VAT, ...PARTLY, Taxes: '3.80', Total: '23.80', 'Refunded Amount': '5.95' }),
    1_500,
  ],
  [
    "Etsy's shipping",
    etsyCsv({ 'Order Shipping': '5.55', 'Order Sales Tax': '1.00' }, { 'Order Shipping': '0' }),
    1_455,
  ],
  ["Etsy's shipping in each row", etsyCsv({ 'Order Shipping': '5.55' }, { 'Order Shipping': '5.55' }), 1_455],
  ["Etsy's free shipping", etsyCsv({ 'Order Shipping': '5.55', 'Shipping Discount': '5.55' }), 450],
  [
    'shipping and tax in WooCommerce',
    `${WOO_TOTALS}7,Processing,Ada,0,20.00,0,LID,1,20.00,5.00,4.75,29.75\n`,
    2_500,
  ],
  ['a negative fee in WooCommerce', `${WOO_TOTALS}7,Processing,Ada,0,20.00,0,LID,2,10.00,0,0,15.00\n`, 1_500],
  [
    'a positive fee in WooCommerce',
    `${WOO_TOTALS}7,Processing,Ada,0,20.00,0,LID,2,10.00,0,2.30,25.30\n`,
    2_300,
  ],
  [
    'tax in a WooCommerce refund',
    `${WOO_TOTALS}7,Processing,Ada,0,30.00,11.00,LID,2,10.00,0,3.00,33.00\n`,
    2_000,
  ],
  ['shipping in a table', 'Order;SKU;Menge;Preis;Versandkosten\n7;LID;2;10,00;4,90\n', 2_490],
  ['a carrier under Shipping', 'Order,SKU,Quantity,Unit price,Shipping\n7,LID,2,10,Royal Mail 48\n', 2_000],
  [
    'VAT in a table',
    'Order,SKU,Quantity,Unit price,Order tax,Order total\n7,LID,1,23.80,3.80,23.80\n',
    2_000,
  ],
  [
    'a refund that rounds to a cent above its line',
    'Order,SKU,Quantity,Unit price,Order tax,Order total,Refunded\n7,LID,1,9.99,3.33,19.98,\n7,LID,1,9.99,3.33,19.98,yes\n',
    832,
  ],
  [
    'a discounted line refunded',
    'Order,SKU,Quantity,Unit price,Discount,Refunded\n7,LID,1,10,10%,yes\n7,LID,2,10,10%,\n',
    1_800,
  ],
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
    'a gift card that shares the discount',
    shopifyCsv(
      { ...TWO, Subtotal: '30.00' },
      { ...TWO, 'Lineitem name': 'Gift card', 'Lineitem requires shipping': 'false' },
    ),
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

const HOOK = { 'Lineitem sku': 'HOOK', 'Lineitem price': '10.00' };
const VASE = { 'Lineitem sku': 'VASE', 'Lineitem price': '40.00' };
const TABLE = 'Order,SKU,Quantity,Unit price';

function shipped(csv: string) {
  const shop = new OrderShop().do(product({ sku: 'HOOK' }), product({ id: 'V', sku: 'VASE' }));
  return imported(csv, shop).printPlates('J-0001').do({ type: 'order.deliver', id: 'O-0001' });
}

it.each([
  [
    shopifyCsv({ ...HOOK, 'Lineitem discount': '5.00', 'Discount Amount': '5.00', Subtotal: '45.00' }, VASE),
    [500, 4_000],
  ],
  [shopifyCsv({ ...HOOK, 'Discount Amount': '5.00', Subtotal: '45.00' }, VASE), [900, 3_600]],
  [`${TABLE},Line discount\n7,HOOK,1,10,5\n7,VASE,1,40,\n`, [500, 4_000]],
  [`${TABLE},Discount\n7,HOOK,1,10,5\n7,VASE,1,40,\n`, [900, 3_600]],
  [`${TABLE},Refunded\n7,HOOK,1,10,0\n7,VASE,1,40,4\n`, [1_000, 3_600]],
])('keeps a discount or a refund where it was given: %#', (csv, sales) => {
  expect(salesByLine(shipped(csv), 'O-0001')).toEqual(sales);
});

it("puts a later file's refund on its line", () => {
  const shop = shipped(`${TABLE}\n7,HOOK,1,10\n7,VASE,1,40\n`);
  imported(`${TABLE},Refunded\n7,HOOK,1,10,\n7,VASE,1,40,25%\n`, shop);
  expect(salesByLine(shop, 'O-0001')).toEqual([1_000, 3_000]);
});

it('does not take the tax in an old price for a refund', () => {
  const shop = imported(shopifyCsv(VAT));
  expect(priceIn(imported(shopifyCsv({ ...VAT, Taxes: '3.80', Total: '23.80' }), shop))).toBe(2_380);
});

it('does not take a price that a person has added for a refund', () => {
  const csv = `${TABLE}\n7,LID,1,0\n`;
  const shop = imported(csv).do({
    type: 'order.edit',
    id: 'O-0001',
    lines: [{ id: 1, quantity: 1, priceCents: 700 }],
  });
  expect(priceIn(imported(csv, shop))).toBe(700);
});

it('reads back an export with shipping, a surcharge, a refund and cancelled units', () => {
  const lines = [
    { sku: 'LID', quantity: 3, discountCents: 100 },
    { sku: 'LID', quantity: 1, discountCents: -250 },
    { sku: 'LID', quantity: 1 },
  ];
  const shop = new OrderShop().do(
    product(),
    { type: 'order.create', customer: 'Ada', lines, shippingCents: 490, discountCents: 125 },
    { type: 'order.refund', id: 'O-0001', line: 1, units: 1, cents: 30 },
    { type: 'order.refund', id: 'O-0001', line: 3, units: 1 },
  );
  const csv = [...writeOrders(shop)].join('');
  expect(imported(csv).order('O-0001')).toMatchObject({
    shippingCents: 490,
    wanted: 3,
    price: shop.order('O-0001').price,
  });
  expect(drain(planFileSteps('orders', csv, shop))).toMatchObject({ commands: [], warnings: [] });
});

it.each([
  ['Shipping charged', '-4.90'],
  ['Shipping charged', '4.9O'],
  ['Refunded', '25'],
])('refuses %s of %s', (column, cell) => {
  const csv = `${TABLE},${column}\n7,LID,2,10,${cell}\n`;
  const plan = drain(planFileSteps('orders', csv, new OrderShop().do(product())));
  expect(plan).toMatchObject({ commands: [], errors: [{ line: 2, column }] });
});
