import { expect, it } from 'vitest';
import { migrated, on, partPlate } from '../testing/migrated.ts';
import { TO_FORMAT_13 } from './migration.ts';

it('keeps a scaled part with its stock and its product, and gives its file a part as drawn', () => {
  const stock = [{ material: 'PLA', colours: [], quantity: 3 }];
  const modelAt = (scalePercent: number) => ({ fileId: 'gear.stl', settings: { scalePercent } });
  const first = partPlate('first', { replacedBy: on('small') });
  const plates = [
    first,
    partPlate('small', { scalePercent: 100 }),
    partPlate('large', { scalePercent: 200 }),
  ];
  const shop = migrated(TO_FORMAT_13, {
    parts: [{ id: 'gear', name: 'gear', model: modelAt(200), stock, plates }],
    products: [{ id: 'PD', sku: 'GEAR', parts: [{ part: 'gear', ...on('small') }] }],
  });
  expect(shop.rows('parts')).toMatchObject([
    { name: 'gear 200%', model: modelAt(200), stock },
    { name: 'gear', model: modelAt(100), stock: [] },
  ]);
  expect(shop.rows('parts').map((part) => part['plates'])).toEqual([
    [partPlate('large')],
    [first, partPlate('small')],
  ]);
  expect(shop.get('products', 'PD')?.['parts']).toEqual([
    { part: 'gear', fileId: 'gear.stl', plateIndex: null },
  ]);
});
