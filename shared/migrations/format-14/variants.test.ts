import { expect, it } from 'vitest';
import { migrated } from '../testing/migrated.ts';
import { TO_FORMAT_14 } from './migration.ts';

const partsOf = (...ids: string[]) => ids.map((part) => ({ part, quantity: 1 }));
const sizes = (...names: string[]) => [
  {
    name: 'Size',
    kind: 'parts',
    parts: [0, 1],
    values: names.map((value) => ({ value, parts: [Number(value === 'Large')], skus: [] })),
  },
];
const LARGE = { id: 'L', sku: 'MUG-L', priceCents: 1_500, parts: partsOf('large') };
const mug = (...names: string[]) => ({
  id: 'M',
  sku: 'MUG',
  priceCents: 800,
  minimumStock: 3,
  parts: partsOf('small', 'large'),
  options: sizes(...names),
});

it('gives a value the terms of the product that it was answered with, and that product its old SKU', () => {
  const shop = migrated(TO_FORMAT_14, { products: [mug('', 'Small', 'Large'), LARGE] });
  expect(shop.get('products', 'M')?.['variants']).toEqual([
    {
      values: [{ option: 'Size', value: 'Large' }],
      sku: null,
      priceCents: 1_500,
      boughtParts: null,
      minimumStock: 0,
    },
  ]);
  expect(shop.get('products', 'L')).toMatchObject({ aliases: ['MUG (Size:Large)'], variants: [] });
});

it.each([
  ['a person has listed', [mug('Small', 'Large'), LARGE]],
  ['two products could have meant', [mug('', 'Large'), LARGE, { ...LARGE, id: 'L2', sku: 'L2' }]],
])('leaves alone the sizes that %s', (_, products) => {
  expect(migrated(TO_FORMAT_14, { products }).get('products', 'M')?.['variants']).toEqual([]);
});
