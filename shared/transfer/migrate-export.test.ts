import { expect, it } from 'vitest';
import { drain } from '../domain/steps.ts';
import { ShopFixture } from '../domain/testing/shop-fixture.ts';
import { planFileSteps } from './import-file.ts';

/** Imports an export of format 8, 12 or 13 into a new shop. */
function restore(lists: object) {
  const empty = { filaments: [], spools: [], printers: [], jobs: [] };
  const text = JSON.stringify({ format: 'printraft-export', version: 1, ...empty, ...lists });
  const shop = new ShopFixture();
  const { commands, errors } = drain(planFileSteps('everything', text, shop));
  return { shop: shop.do(...commands), errors: errors.map(({ message }) => message) };
}

const PRINTER = { id: 'P', name: 'P', maker: 'Voron', model: '2.4', selfClearing: true, createdAt: 1 };

it.each([
  [8, { unclaimed: null }, 'assumed'],
  [12, { stated: [] }, 'assumed'],
  [13, { stated: [], usageFrom: 'auto', clears: null }, null],
])('knows format %i by its fields, and takes only the later steps', (_, fields, clears) => {
  const { shop, errors } = restore({ printers: [{ ...PRINTER, ...fields }] });
  expect([errors, shop.printers.get('P')?.clears]).toEqual([[], clears]);
});

it('makes a part of each scale that a part of format 12 had plates for', () => {
  const [model, small, large] = ['a', 'b', 'c'].map((digit) => digit.repeat(64));
  const plate = { plateIndex: 1, quantity: 1, quantityFrom: 'file', weightMg: null, replacedBy: null };
  const settings = { supports: null, infillPercent: null, scalePercent: 200, down: 'bottom' };
  const gear = {
    id: 'gear',
    name: 'gear',
    model: { fileId: model, meshId: model, settings, reviewed: true },
    plates: [
      { ...plate, fileId: small, scalePercent: 100 },
      { ...plate, fileId: large, scalePercent: 200 },
    ],
    createdAt: 1,
  };
  const { shop, errors } = restore({ parts: [gear] });
  expect(errors).toEqual([]);
  const parts = [...shop.parts.values()].map(({ name, plates }) => [
    name,
    plates.map(({ fileId }) => fileId),
  ]);
  expect(Object.fromEntries(parts)).toEqual({ 'gear 200%': [large], gear: [small] });
});

it.each([
  ['a record that is none', { printers: [PRINTER, null] }],
  ['a list that is none', { printers: [PRINTER], orders: [{ id: 'O', source: null, items: 7 }] }],
])('imports nothing from an old export with %s', (_, lists) => {
  const { shop, errors } = restore(lists);
  expect([errors, shop.printers.size]).toEqual([[expect.stringMatching(/not a full PrintRaft export/)], 0]);
});
