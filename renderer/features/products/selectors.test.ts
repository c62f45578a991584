import { expect, it, vi } from 'vitest';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { findProducts, type ProductFilter } from './selectors.ts';

const ALL = { search: '', retired: false, order: { column: 'sku', descending: false } } as const;
const part = (name: string, quantity: number) => ({ fileId: fileId(name), quantity });
const shop = new ShopFixture().do(
  file('leg'),
  file('top'),
  {
    type: 'product.create',
    sku: 'T-10',
    name: 'Table',
    minimumStock: 5,
    parts: [part('leg', 4), part('top', 1)],
  },
  { type: 'product.create', sku: 'T-9', name: 'Spare leg', aliases: ['ETSY-1'], parts: [part('leg', 1)] },
  { type: 'product.create', id: 'Old', sku: 'A', name: 'Tray', parts: [part('top', 1)] },
  { type: 'product.retire', id: 'Old' },
  { type: 'part.count', id: 'PT-0001', stock: 11 },
  { type: 'part.count', id: 'PT-0002', stock: 3 },
  { type: 'order.create', customer: 'Ada', lines: [{ ...part('leg', 50), colour: 'Red' }] },
);
const find = (filter: Partial<ProductFilter>) =>
  findProducts(shop, {
    search: '',
    retired: false,
    order: { column: 'sku', descending: false },
    ...filter,
  }).map(({ product: { sku }, stock }) => `${sku}: ${stock}`);

it('counts whole products by their scarcest part, and sorts SKUs by their numbers', () => {
  expect(find({})).toEqual(['T-9: 11', 'T-10: 2']);
});

it('finds a product by another SKU or a part, and a retired one only on request', () => {
  expect(find({ search: 'etsy' })).toEqual(['T-9: 11']);
  expect(find({ search: 'TOP', retired: true })).toEqual(['A: 3', 'T-10: 2']);
});

/** A lamp is a shade in its colour, on two black feet. */
const lampShop = () =>
  new ShopFixture().do(
    file('shade'),
    file('foot'),
    {
      type: 'product.create',
      id: 'Lamp',
      sku: 'L',
      name: 'Lamp',
      minimumStock: 4,
      colours: ['Red', 'Blue', 'No. 5'],
      parts: [part('shade', 1), { ...part('foot', 2), colour: 'Black' }],
    },
    { type: 'part.count', id: 'PT-0001', colour: 'Pink', stock: 9 },
    { type: 'part.count', id: 'PT-0001', colour: 'Red', stock: 5 },
    { type: 'part.count', id: 'PT-0001', colour: 'Blue', stock: 1 },
    { type: 'part.count', id: 'PT-0002', colour: 'Black', stock: 10 },
  );

it('looks at no stock until a row is shown, or the list is sorted by it', () => {
  const lamps = lampShop();
  const readFile = vi.spyOn(lamps.files, 'get');
  const [row] = findProducts(lamps, {
    search: '',
    retired: false,
    order: { column: 'sku', descending: false },
  });
  expect(readFile).not.toHaveBeenCalled();
  expect(row?.stock).toBe(5);
  expect(readFile).toHaveBeenCalled();
});

it('counts each colour apart, and a part that they share only once in the total', () => {
  expect(findProducts(lampShop(), { ...ALL, search: 'blue' })).toMatchObject([
    {
      stock: 5,
      isLow: true,
      colours: [
        { colour: 'Red', stock: 5 },
        { colour: 'Blue', stock: 1 },
        { colour: 'No. 5', stock: 0 },
      ],
    },
  ]);
});

it('counts the products that can be made in any size, with a part that they share once', () => {
  const values = ['Small', 'Large'].map((value, position) => ({ value, parts: [position] }));
  const pots = new ShopFixture().do(
    ...['small', 'large', 'saucer'].map((name) => file(name)),
    {
      type: 'product.create',
      sku: 'POT',
      name: 'Pot',
      parts: [part('small', 1), part('large', 1), part('saucer', 1)],
      options: [{ name: 'Size', kind: 'parts', values }],
    },
    { type: 'part.count', id: 'PT-0001', stock: 5 },
    { type: 'part.count', id: 'PT-0003', stock: 7 },
  );
  expect(findProducts(pots, ALL)).toMatchObject([{ stock: 5 }]);
  pots.do({ type: 'part.count', id: 'PT-0002', stock: 4 });
  expect(findProducts(pots, ALL)).toMatchObject([{ stock: 7 }]);
});

const colourOption = (fields: object = {}) => ({
  name: 'Colour',
  kind: 'colour',
  values: ['Red', 'Blue'].map((colour) => ({ value: colour, colour })),
  ...fields,
});

it.each([
  ['a Colour option', [colourOption()]],
  ['a colour option for one part', [colourOption({ name: 'Shade', parts: [0] })]],
  ['no colours', []],
])('counts 2 red spares of a product with %s, as the library does', (_, options) => {
  const lids = new OrderShop().do(product({ options }), {
    type: 'part.count',
    id: 'PT-0001',
    colour: 'Red',
    stock: 2,
  });
  expect(findProducts(lids, ALL)).toMatchObject([{ stock: 2, available: 2 }]);
});

it('keeps a product in stock while it is set aside for an order', () => {
  const lids = new OrderShop().do(
    product({ options: [colourOption()] }),
    { type: 'part.count', id: 'PT-0001', colour: 'Red', stock: 5 },
    order('O', [{ sku: 'LID', quantity: 3, values: [{ option: 'Colour', value: 'Red' }] }]),
  );
  const units = { stock: 5, available: 2 };
  expect(findProducts(lids, ALL)).toMatchObject([{ ...units, colours: [{ colour: 'Red', ...units }] }]);
});

it("does not give a personalised product's colours the stock of its plain part", () => {
  const tags = new OrderShop().do(product({ colours: ['Red'], options: [{ name: 'Name', kind: 'text' }] }), {
    type: 'part.count',
    id: 'PT-0001',
    colour: 'Red',
    stock: 3,
  });
  expect(findProducts(tags, ALL)[0]?.colours).toMatchObject([{ colour: 'Red', stock: 0, available: 0 }]);
});
