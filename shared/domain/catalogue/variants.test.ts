import { describe, expect, it } from 'vitest';
import { minimumsOf } from '../inventory/stock.ts';
import { openQuestions } from '../orders/questions.ts';
import { colourText } from '../parts/schema.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';
import { fillWith, tagOrder } from '../testing/personalised.ts';

const valuesOf = (...texts: string[]) =>
  texts.map((text) => ({ option: text.split('=')[0] ?? '', value: text.split('=')[1] ?? '' }));
const variant = (text: string, fields: object) => ({ values: valuesOf(...text.split(',')), ...fields });
const magnets = (quantity: number) => [{ part: 'M', quantity }];

const SIZE = {
  name: 'Size',
  kind: 'parts',
  values: [
    { value: 'Small', parts: [0] },
    { value: 'Large', parts: [1] },
  ],
};
const PACK = { name: 'Pack', kind: 'quantity', values: [{ value: '' }, { value: 'Pair', quantity: 2 }] };

const vase = (fields: object) =>
  product({
    parts: [LID, BOX].map((fileId) => ({ fileId, quantity: 1 })),
    colours: ['Red', 'Blue'],
    options: [SIZE, PACK],
    boughtParts: magnets(2),
    ...fields,
  });
const vaseShop = (fields: object) =>
  new OrderShop().do(
    { type: 'part.create', id: 'M', name: 'Magnet', bought: { priceCents: 10 } },
    vase(fields),
  );

const minimums = (shop: OrderShop) =>
  ['PT-0001', 'PT-0002'].map((part) =>
    [...minimumsOf(shop, part, shop.products.values())].map(([key, { quantity }]) => `${quantity} ${key}`),
  );

describe('a variant', () => {
  const variants = [
    variant('Size=Large', { priceCents: 1_500, boughtParts: magnets(4) }),
    variant('size=large,Color=blue', { sku: 'VASE-LB', priceCents: 1_800 }),
    variant('Size=Small,Pack=Pair', { priceCents: 900, boughtParts: magnets(3) }),
  ];

  it.each([
    ['LID', ['Size=Small', 'Colour=Red'], 500, 2, '1 lid Red'],
    ['LID', ['Size=Large', 'Colour=Red'], 1_500, 4, '1 box Red'],
    ['LID', ['Size=Large', 'Colour=Blue'], 1_800, 4, '1 box Blue'],
    ['vase-lb', [], 1_800, 4, '1 box Blue'],
    ['VASE-LB', ['Colour=Red'], 1_500, 4, '1 box Red'],
    ['LID', ['Size=Small', 'Colour=Red', 'Pack=Pair'], 900, 3, '2 lid Red'],
    ['LID', ['Size=Large', 'Colour=Red', 'Pack=Pair'], 1_500, 8, '2 box Red'],
  ])('prices and makes %s with %j', (sku, values, priceCents, bought, made) => {
    const shop = vaseShop({ variants }).do(order('A', [{ sku, quantity: 1, values: valuesOf(...values) }]));
    const { lines, items = [] } = shop.orders.get('A') ?? {};
    expect(lines).toMatchObject([{ priceCents, boughtParts: magnets(bought) }]);
    expect(items.map((item) => `${item.wanted} ${item.name} ${colourText(item)}`)).toEqual([made]);
  });

  it('queues the lines that waited for its SKU', () => {
    const shop = vaseShop({}).do(order('A', [{ sku: 'VASE-LB', quantity: 1 }]));
    expect(openQuestions(shop.do({ type: 'product.edit', id: 'PD', variants }))).toEqual([]);
  });

  it.each([
    [[variant('Size=Huge', {})], 'noSuchOption'],
    [[variant('Size=Small', { sku: 'A' }), variant('Size=Large', { sku: 'a' })], 'duplicateSku'],
    [[variant('Size=Small', { sku: 'LID' })], 'duplicateSku'],
    [[variant('Size=Small', { boughtParts: [{ part: 'PT-0001', quantity: 1 }] })], 'printedPart'],
  ])('is refused: %j', (given, code) => {
    expect(vaseShop({}).refusal(vase({ id: 'X', sku: 'X', variants: given }))).toMatchObject({ code });
  });

  it('is refused if it is given again by an alias', () => {
    const options = [{ ...SIZE, values: [{ value: 'Large', aliases: ['L'], parts: [0, 1] }] }];
    const given = [variant('Size=Large', { priceCents: 900 }), variant('Size=L', { priceCents: 800 })];
    expect(vaseShop({}).refusal(vase({ id: 'X', sku: 'X', options, variants: given }))).toMatchObject({
      code: 'duplicateVariant',
      params: { name: 'Large' },
    });
  });

  it('goes with its value, and comes back with an undo', () => {
    const shop = vaseShop({ variants }).do({ type: 'product.edit', id: 'PD', colours: ['Red'] });
    expect(shop.products.get('PD')?.variants.map(({ priceCents }) => priceCents)).toEqual([1_500, 900]);
    expect(shop.undo().products.get('PD')?.variants).toHaveLength(3);
  });
});

describe('a minimum stock', () => {
  it("is the product's for each size and colour that has none of its own", () => {
    const variants = [
      variant('Size=Large', { minimumStock: 0 }),
      variant('Size=Large,Colour=Blue', { minimumStock: 1 }),
    ];
    expect(minimums(vaseShop({ minimumStock: 3, variants }))).toEqual([
      ['3 PLA/red', '3 PLA/blue'],
      ['1 PLA/blue'],
    ]);
  });

  it('queues only the variant that has one', () => {
    const shop = vaseShop({ variants: [variant('Size=Small,Colour=Red,Pack=Pair', { minimumStock: 2 })] });
    expect(shop.openJobs()).toMatchObject([{ part: 'PT-0001', parts: 4, stockKey: 'PLA/red' }]);
  });

  it('does not spread to a size that an answer adds', () => {
    const values = [{ value: 'Large', parts: [{ fileId: BOX, quantity: 1 }] }];
    const shop = new OrderShop().do(product({ minimumStock: 3 }), {
      type: 'product.answer',
      id: 'PD',
      options: [{ name: 'Size', kind: 'parts', values: [{ value: 'Small' }, ...values] }],
    });
    expect(minimums(shop).map((levels) => levels.length)).toEqual([1, 0]);
  });
});

it('makes a product without parts from the file that each line gets', () => {
  const shop = new OrderShop().do(product({ parts: [] }), tagOrder('A', 'Mia'));
  expect([shop.order('A').state, shop.openJobs(), openQuestions(shop)]).toEqual(['open', [], []]);
  shop.do(...fillWith('A', 'mia')).printPlates('J-0001');
  expect(shop.order('A').state).toBe('ready');
});

it('refuses a product that could not be sent back in one command', () => {
  const values = Array.from({ length: 100 }, (_, n) => ({ value: String(n).padEnd(255, 'x') }));
  const options = Array.from({ length: 20 }, (_, n) => ({ name: `Option ${n}`, kind: 'parts', values }));
  expect(new OrderShop().refusal(product({ options }))).toMatchObject({ code: 'tooManyOptions' });
});
