import { expect, it, vi } from 'vitest';
import { inEachColour } from '#shared/domain/catalogue/colours.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { countsFor, findProducts, type ProductFilter } from './selectors.ts';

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
  }).map(({ product, stock, coming }) => `${product.sku}: ${stock} + ${coming}`);

it('counts whole products by their scarcest part, and sorts SKUs by their numbers', () => {
  expect(find({})).toEqual(['T-9: 11 + 9', 'T-10: 2 + 3']);
});

it('finds a product by another SKU or a part, and a retired one only on request', () => {
  expect(find({ search: 'etsy' })).toEqual(['T-9: 11 + 9']);
  expect(find({ search: 'TOP', retired: true })).toEqual(['A: 3 + 2', 'T-10: 2 + 3']);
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
  const order = { column: 'sku', descending: false } as const;
  expect(findProducts(lampShop(), { search: 'blue', retired: false, order })).toMatchObject([
    {
      stock: 5,
      coming: 7,
      colours: [
        { colour: 'Red', stock: 5, coming: 0 },
        { colour: 'Blue', stock: 1, coming: 3 },
        { colour: 'No. 5', stock: 0, coming: 4 },
      ],
    },
  ]);
});

it('offers to count each colour that is sold or in stock, once', () => {
  const lamps = lampShop();
  const counts = countsFor(lamps, inEachColour(lamps, lamps.products.get('Lamp')!).flat());
  expect(counts.map(({ colours, quantity }) => `${quantity} ${colours[0]?.colour}`)).toEqual([
    '5 Red',
    '1 Blue',
    '0 No. 5',
    '9 Pink',
    '10 Black',
  ]);
  expect(counts.filter(({ field }) => field.includes('.'))).toEqual([]);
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
  const filter = { search: '', retired: false, order: { column: 'sku', descending: false } } as const;
  expect(findProducts(pots, filter)).toMatchObject([{ stock: 5 }]);
  pots.do({ type: 'part.count', id: 'PT-0002', stock: 4 });
  expect(findProducts(pots, filter)).toMatchObject([{ stock: 7 }]);
});
