import { expect, it } from 'vitest';
import { AS_DRAWN, scaleOf } from '#shared/domain/parts/schema.ts';
import { fileId } from '#shared/domain/testing/files.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { withOwnScale } from '#shared/transfer/released-plates.ts';
import { migrate } from './migrate.ts';
import { load, snapshotRecords } from './testing/snapshot-records.ts';

const GEAR = fileId('gear.stl');
const ref = (name: string) => ({ fileId: fileId(name), plateIndex: 1 });
const plate = (name: string, fields: object = {}) => ({
  ...ref(name),
  quantity: 1,
  quantityFrom: 'file',
  weightMg: null,
  replacedBy: null,
  ...fields,
});
const stock = [{ material: 'PLA', colours: [], quantity: 3 }];
const model = { fileId: GEAR, meshId: GEAR, settings: { ...AS_DRAWN, scalePercent: 200 }, reviewed: true };
const scaled = {
  ...makeRecord('parts', { id: 'gear', name: 'gear', plates: [], model, stock, createdAt: 1 }),
  plates: [
    plate('first', { replacedBy: ref('small') }),
    plate('small', { scalePercent: 100 }),
    plate('large', { scalePercent: 200 }),
  ],
};

it('keeps a scaled part with its stock and its product, and gives its file a part as drawn', async () => {
  const parts = [{ part: 'gear', ...ref('small'), material: null, colour: null, quantity: 1 }];
  const sold = makeRecord('products', { id: 'PD', sku: 'GEAR', name: 'Gear', parts, createdAt: 1 });
  const { shop } = await load(migrate(snapshotRecords({ parts: [scaled], products: [sold] })));
  expect([...shop.parts.values()].map((one) => [one.name, scaleOf(one), one.stock, one.plates])).toEqual([
    ['gear 200%', 200, stock, [plate('large')]],
    ['gear', 100, [], [plate('first', { replacedBy: ref('small') }), plate('small')]],
  ]);
  expect(shop.products.get('PD')?.parts).toMatchObject([{ part: 'gear', fileId: GEAR, plateIndex: null }]);
});

it('restores a scaled part from an export without the plates of another scale', () => {
  expect(withOwnScale(scaled)).toEqual({ ...scaled, plates: [plate('large')] });
});
