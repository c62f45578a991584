import { expect, it } from 'vitest';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { findProducts, type ProductFilter } from './selectors.ts';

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
