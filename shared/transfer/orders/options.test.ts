import { expect, it } from 'vitest';
import { drain } from '../../domain/steps.ts';
import { order, OrderShop, product } from '../../domain/testing/orders.ts';
import { exportShop } from '../export.ts';
import { planFileSteps } from '../import-file.ts';
import { csvOf, importCsv } from '../testing/import-csv.ts';
import { etsyCsv, shopifyCsv } from '../testing/order-files.ts';
import { writeOrders } from './export.ts';

function run(shop: OrderShop, text: string, kind: 'orders' | 'everything' = 'orders') {
  const { commands, errors } = drain(planFileSteps(kind, text, shop));
  expect(errors).toEqual([]);
  return commands.length > 0 ? shop.do({ type: 'batch', commands }) : shop;
}
const firstLine = (shop: OrderShop) => shop.orders.get('O-0001')?.lines[0];

it.each([
  [etsyCsv({ 'Sale Date': '03/04/27' }), '2027-03-09T23:59:59.999-06:00'],
  [etsyCsv({ 'Sale Date': '03/12/27' }), '2027-03-17T23:59:59.999-05:00'],
  [shopifyCsv({ 'Created at': '2027-03-04 03:00:00 +0000' }), '2027-03-08T23:59:59.999-06:00'],
  [etsyCsv({ 'Sale Date': 'soon' }), null],
  ['Order,SKU,Quantity,Order date\n1,LID,1,2027-03-04\n', null],
])("makes the order of file %# due after the shop's lead time", (csv, due) => {
  const shop = new OrderShop().do({ type: 'settings.edit', leadDays: 5, timeZone: 'America/Chicago' });
  expect(run(shop, csv).order('O-0001').dueAt).toBe(due && Date.parse(due));
});

it.each([
  ['LID-BLU', 'Lid', 'Color:Blue', 'PD'],
  ['LID_BLK', 'Lid, Gift', 'Color:Black', 'PD'],
  ['LID-BLU', 'Jar', 'Color:Blue', null],
  ['LID-XL', 'Lid', 'Color:Blue', null],
  ['LID-LRG', 'Lid', 'Size:Large', null],
  ['LID-RD', 'Lid - Red', 'Color:Red', 'PD'],
  ['LID-RD', 'Lid - Round', 'Color:Red', null],
  ['LID-LG', 'Lid, 20 cm', 'Color:Light Grey', null],
  ['LID-GR', 'Lid | 20 cm', 'Farbe:Grün', null],
  ['LID-GRN', 'Lid | 20 cm', 'Farbe:Grün', 'PD'],
  ['LID-VT', 'Lid', 'Color:Black,Personalization:Violet', null],
])('takes the new SKU %s of a %s with %s for the product %s', (SKU, title, Variations, expected) => {
  const csv = etsyCsv({ SKU, 'Item Name': title, Variations });
  const shop = run(new OrderShop().do(product()), csv);
  expect(firstLine(shop)).toMatchObject({ product: expected, sku: expected ? 'LID' : SKU });
  expect(drain(planFileSteps('orders', csv, shop)).commands).toEqual([]);
});

it('leaves out a colour of a known listing if the shop does not print its SKU', () => {
  const shop = new OrderShop().do(product(), { type: 'store.ignore', sku: 'LID-BLU' });
  expect(run(shop, etsyCsv({ SKU: 'LID-BLU', Variations: 'Color:Blue' })).orders.size).toBe(0);
});

it("keeps the buyer's text out of the line's name, and decodes it", () => {
  const shop = run(new OrderShop().do(product()), etsyCsv({ Variations: 'Personalization:Jo&#39;s, =1+1' }));
  expect(firstLine(shop)).toMatchObject({
    name: 'Lid',
    sku: 'LID',
    values: [{ value: "Jo's, =1+1", isText: true }],
  });
});

it.each<[Record<string, string>]>([
  [{ Name: 'Emma, Color:Red' }],
  [{ Personalization: 'Emma; Size: L' }],
  [{ Sign: 'Open: 9 / Closed: 5', Size: 'Large' }],
  [{ Size: 'Large', Name: 'Emma | Color: Red' }],
  [{ '': 'Large, wide' }],
  [{ Size: 'Large', Name: 'Emma' }],
])('brings the values %j to another shop in an export', (given) => {
  const values = Object.entries(given).map(([option, value]) => ({ option, value }));
  const shop = new OrderShop().do(order('O', [{ sku: 'TAG', quantity: 1, values }]));
  expect(firstLine(run(new OrderShop(), [...writeOrders(shop)].join('')))?.values).toMatchObject(values);
});

it.each(['Material', 'Size', 'Größe', 'Engraving', 'Font'])('holds a line with the column %s', (header) => {
  const shop = new OrderShop().do(product({ options: [{ name: 'Font', kind: 'parts' }] }));
  run(shop, `Order,SKU,Quantity,${header},Colour\n1,LID,2,PETG,Red\n`);
  expect([firstLine(shop)?.values[0]?.value, shop.openJobs()]).toEqual(['PETG', []]);
});

it("holds a personalised product from Shopify's file, which lacks the text", () => {
  const shop = run(
    new OrderShop().do(product({ options: [{ name: 'Name', kind: 'text' }] })),
    shopifyCsv({}),
  );
  expect([firstLine(shop)?.values, shop.openJobs()]).toEqual([
    [{ option: 'Name', value: '', isText: true }],
    [],
  ]);
});

it('leaves out what the shop does not print', () => {
  const shop = new OrderShop().do(product(), { type: 'store.ignore', sku: 'GIFT' });
  run(shop, etsyCsv({}, { SKU: 'gift', Variations: 'Amount:25' }, { 'Order ID': '2', SKU: 'GIFT' }));
  expect([...shop.orders.values()].map(({ lines }) => lines.map(({ sku }) => sku))).toEqual([['LID']]);
});

const OPTIONS =
  'Size | parts | Small | | 1; Size | parts | Large | 20 | 2 | | | LID-L; Trim | colour | | | 2 | 2; ' +
  'Trim | colour | Sunset | Orange; Pack | quantity | (none) | 1; Pack | quantity | Ten | 10; Name | text | | | | | name; Ships | nothing';

it("takes a product's options through its CSV file and a full export", () => {
  const shop = new OrderShop();
  expect(importCsv('products', `SKU,Parts,Options\nLID,lid; box,${OPTIONS}\n`, shop).errors).toEqual([]);
  const optionsIn = ({ products }: OrderShop) => products.get('PD-0001')?.options;
  expect(optionsIn(shop)).toMatchObject([
    {
      kind: 'parts',
      parts: [0, 1],
      values: [{ parts: [0] }, { parts: [1], argument: '20', skus: ['LID-L'] }],
    },
    { kind: 'colour', parts: [1], filament: 1, values: [{ value: 'Sunset', colour: 'Orange' }] },
    { kind: 'quantity', values: [{ value: '', quantity: 1 }, { quantity: 10 }] },
    { kind: 'text', parameter: 'name' },
    { kind: 'nothing' },
  ]);
  shop.do({ type: 'product.answer', id: 'PD-0001', options: [{ name: 'Größe', sameAs: 'Size' }] });
  const csv = csvOf('products', shop);
  expect(csv).toContain(OPTIONS.replaceAll('| |', '|  |').replaceAll('| |', '|  |'));
  expect(importCsv('products', csv, shop).commands).toEqual([]);
  expect(importCsv('products', csv.replace('Ten | 10', 'Ten | 12'), shop).errors).toEqual([]);
  expect(optionsIn(shop)).toMatchObject([
    { aliases: ['Größe'] },
    {},
    { values: [{}, { quantity: 12 }] },
    {},
    {},
  ]);

  run(shop, etsyCsv({ Variations: 'Style:Odd,Personalization:Jo' }));
  const restored = run(new OrderShop(), [...exportShop(shop)].join(''), 'everything');
  expect([optionsIn(restored), firstLine(restored)?.values]).toEqual([
    optionsIn(shop),
    firstLine(shop)?.values,
  ]);
});

it.each(['Size | shape | L', 'Pack | quantity | Ten | many', 'Size | parts | L | | 7'])(
  'refuses the options %s',
  (cell) => {
    expect(importCsv('products', `SKU,Parts,Options\nLID,lid,${cell}\n`, new OrderShop())).toMatchObject({
      errors: [{ line: 2 }],
      commands: [],
    });
  },
);
