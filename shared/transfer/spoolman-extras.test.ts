import { expect, it } from 'vitest';
import { drain } from '../domain/steps.ts';
import { ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { writeCsv } from './csv.ts';
import { exportShop } from './export.ts';
import { planFileSteps } from './import-file.ts';

const PLAIN = {
  id: 42,
  initial_weight: 1_000,
  'filament.id': 7,
  'filament.name': 'Teal',
  'filament.material': 'ASA',
  'filament.diameter': 1.75,
  'filament.vendor.name': 'Acme',
};
const RECORD = {
  ...PLAIN,
  'extra.gate': '-1',
  'extra.shelf': '"B2"',
  'filament.extra.range': '[200,220]',
  'filament.vendor.extra.local': 'true',
};
const EXTRA = [
  { key: 'gate', value: '-1' },
  { key: 'shelf', value: '"B2"' },
];

function load(shop: ShopFixture, file: object[] | string, kind: 'spoolman' | 'everything' = 'spoolman') {
  const plan = drain(planFileSteps(kind, typeof file === 'string' ? file : JSON.stringify(file), shop));
  expect(plan.errors).toEqual([]);
  shop.do(...plan.commands);
  return plan;
}

const numbers = (shop: ShopFixture) =>
  Object.fromEntries([...shop.spools.values()].map(({ id, spoolman }) => [id, spoolman.id]));

it.each([
  ['JSON', [RECORD]],
  ['CSV', [...writeCsv([Object.keys(RECORD), Object.values(RECORD).map(String)])].join('')],
])("keeps the extra fields of Spoolman's %s, and defines them", (_, file) => {
  const shop = new ShopFixture();
  expect(load(shop, file).warnings).toEqual([]);
  expect(shop.spool('S-SM-42').spoolman.extra).toEqual(EXTRA);
  expect(shop.filaments.get('F-SM-7')?.spoolman.extra).toEqual([{ key: 'range', value: '[200,220]' }]);
  expect(shop.vendors.get('acme')?.extra).toEqual([{ key: 'local', value: 'true' }]);
  const types = [...shop.extraFields.values()].flatMap(({ fields }) =>
    fields.map(({ key, type }) => [key, type]),
  );
  expect(Object.fromEntries(types)).toEqual({
    gate: 'float',
    shelf: 'text',
    range: 'float_range',
    local: 'boolean',
  });
  expect(load(shop, file).commands).toEqual([]);
});

it('adds them to a spool that was imported without, and keeps a newer value', () => {
  const shop = new ShopFixture();
  load(shop, [{ ...PLAIN, 'extra.gate': '3' }]);
  const plan = load(shop, [{ ...RECORD, 'extra.essay': JSON.stringify('x'.repeat(3_000)) }]);
  expect(plan).toMatchObject({
    changes: [{ id: 'F-SM-7' }, { id: 'S-SM-42' }],
    warnings: [{ path: '[0].extra.essay' }],
  });
  expect(shop.spool('S-SM-42').spoolman.extra).toEqual([{ key: 'gate', value: '3' }, EXTRA[1]]);
});

it("keeps the number on a spool's label", () => {
  const shop = new ShopFixture().do(spool('S-0042'));
  expect(load(shop, [PLAIN]).warnings).toMatchObject([{ reason: { code: 'numberSwapped' } }]);
  expect(numbers(shop)).toEqual({ 'S-SM-42': 42, 'S-0042': 100_001 });
});

it('takes no number from a spool that a client has reported on', () => {
  const shop = new ShopFixture().do(spool('S-0042'), {
    type: 'spoolman.updateSpool',
    id: 'S-0042',
    lastUsedAt: 1,
  });
  expect(load(shop, [PLAIN]).warnings).toMatchObject([{ reason: { code: 'numberInUse' } }]);
  expect(numbers(shop)).toEqual({ 'S-0042': 42, 'S-SM-42': 100_001 });
});

it('keeps numbers and extra fields through a full export', () => {
  const shop = new ShopFixture().do(spool('red'), spool('blue'), spool('S-0042'));
  load(shop, [RECORD]);
  const restored = new ShopFixture();
  load(restored, [...exportShop(shop)].join(''), 'everything');
  expect(numbers(restored)).toEqual(numbers(shop));
  expect(restored.spool('S-SM-42').spoolman.extra).toEqual(EXTRA);
});

it('adds the extra fields of more spools than one command takes', () => {
  const shop = new ShopFixture();
  const ids = Array.from({ length: 1_100 }, (_, index) => index + 1);
  const plain = ids.map((id) => ({ ...PLAIN, id }));
  load(shop, plain.slice(0, 550));
  load(shop, plain.slice(550));
  load(
    shop,
    plain.map((record) => ({ ...record, 'extra.gate': '-1' })),
  );
  expect([...shop.spools.values()].filter(({ spoolman }) => spoolman.extra.length === 1)).toHaveLength(1_100);
});
