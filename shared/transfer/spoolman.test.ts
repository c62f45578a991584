import { describe, expect, it } from 'vitest';
import { Tables } from '../domain/state/tables.ts';
import { spoolmanSteps } from './spoolman.ts';
import { drain } from '../domain/steps.ts';
import { applyCommands } from './testing/import-csv.ts';
import { shopOf } from './testing/shops.ts';

const planSpoolman = (json: unknown, shop: Tables) => drain(spoolmanSteps(json, shop));

const vendor = { id: 1, registered: '2024-01-01T00:00:00Z', name: 'Prusament', extra: {} };
const filament = {
  id: 7,
  registered: '2024-01-01T00:00:00Z',
  name: 'Galaxy Black',
  vendor,
  material: 'pla',
  price: 29.99,
  density: 1.24,
  diameter: 1.75,
  weight: 1000,
  spool_weight: 186.5,
  article_number: 'PM-1',
  comment: 'two\nlines',
  settings_extruder_temp: 215,
  settings_bed_temp: 60,
  color_hex: '2A2A2EFF',
  extra: { nozzle: '"x"' },
};
const spool = {
  id: 3,
  registered: '2024-01-01T00:00:00Z',
  first_used: '2024-02-03T04:05:06.789Z',
  filament,
  price: 25,
  initial_weight: 1000,
  spool_weight: 190,
  used_weight: 250.4567,
  remaining_weight: 749.5433,
  location: 'Shelf A',
  lot_nr: 'L-9',
  comment: null,
  archived: false,
  extra: {},
};
/** The same spool from `/api/v1/export/spools?fmt=json`, with flat keys and Python-style timestamps. */
const flat = {
  id: 3,
  registered: '2024-01-01 00:00:00',
  first_used: '2024-02-03 04:05:06.789000',
  filament_id: 7,
  price: 25,
  initial_weight: 1000,
  spool_weight: 190,
  used_weight: 250.4567,
  location: 'Shelf A',
  lot_nr: 'L-9',
  comment: null,
  archived: false,
  tags: '',
  ...Object.fromEntries(
    Object.entries(filament)
      .filter(([name]) => name !== 'vendor' && name !== 'extra')
      .map(([name, value]) => [`filament.${name}`, value]),
  ),
  'filament.vendor_id': 1,
  'filament.vendor.id': 1,
  'filament.vendor.name': 'Prusament',
  'filament.extra.nozzle': '"x"',
};

function runImport(json: unknown, shop = new Tables()) {
  const plan = planSpoolman(json, shop);
  expect(plan.errors).toEqual([]);
  applyCommands(plan.commands, shop);
  return { plan, shop };
}

describe('a spool with its filament and vendor', () => {
  it.each([
    ['from the API format', [spool]],
    ['from the export format', [flat]],
    [
      'from separate lists linked by id',
      {
        vendors: [vendor],
        filaments: [{ ...filament, vendor: null, vendor_id: 1 }],
        spools: [{ ...spool, filament: undefined, filament_id: 7 }],
      },
    ],
  ])('imports as a filament and a spool %s', (_name, json) => {
    const { plan, shop } = runImport(json);
    expect(plan.creates.map(({ id }) => id)).toEqual(['F-SM-7', 'S-SM-3']);
    expect(shop.filaments.get('F-SM-7')).toMatchObject({
      maker: 'Prusament',
      material: 'PLA',
      colour: 'Galaxy Black',
      hex: '#2a2a2e',
      moreHexes: [],
      densityMgPerCm3: 1_240,
      diameterUm: 1_750,
      priceCents: 2_999,
      netMg: 1_000_000,
      emptyReelMg: 186_500,
      nozzleC: 215,
      bedC: 60,
      article: 'PM-1',
      note: 'two lines',
      spools: 1,
    });
    expect(shop.spools.get('S-SM-3')).toMatchObject({
      filament: 'F-SM-7',
      totalMg: 1_000_000,
      remainingMg: 749_543,
      location: 'Shelf A',
      lot: 'L-9',
      note: '',
      emptyReelMg: 190_000,
      priceCents: 2_500,
      openedAt: Date.UTC(2024, 1, 3, 4, 5, 6, 789),
      retired: false,
    });
  });

  it('is left unchanged by a second import', () => {
    const { shop } = runImport([spool]);
    const again = planSpoolman([{ ...spool, used_weight: 900 }], shop);
    expect(again).toMatchObject({ creates: [], commands: [], errors: [] });
    expect(again.same.map(({ id }) => id)).toEqual(['F-SM-7', 'S-SM-3']);
  });
});

describe('other Spoolman versions', () => {
  const plain = { id: 7, name: 'Galaxy Black', material: 'PLA', diameter: 1.75 };
  it.each<[string, unknown, object]>([
    [
      'with the weight only on the filament',
      [{ id: 3, filament: { ...plain, weight: 750 }, used_weight: 50, remaining_weight: 700 }],
      { totalMg: 750_000, remainingMg: 700_000 },
    ],
    [
      'with only used and remaining weights',
      [{ id: 3, filament: plain, used_weight: 300, remaining_weight: 700 }],
      { totalMg: 1_000_000, remainingMg: 700_000 },
    ],
    [
      'with unknown fields',
      [
        {
          ...spool,
          remaining_length: 1,
          used_length: 2,
          external_id: 'x',
          extra: { dried: '"2026"' },
          filament: { ...filament, multi_color_direction: 'coaxial', finish: { gloss: 1 } },
        },
      ],
      { totalMg: 1_000_000, lot: 'L-9' },
    ],
    [
      'with string ids',
      [{ ...spool, id: '3', filament: { ...filament, id: 'esun_pla' } }],
      { filament: 'F-SM-esun_pla' },
    ],
    ['without optional fields', [{ id: 3, filament: plain, initial_weight: 500 }], { location: '' }],
  ])('imports a file %s', (_name, json, expected) => {
    expect(runImport(json).shop.spools.get('S-SM-3')).toMatchObject(expected);
  });
});

it('imports a list of filaments without spools', () => {
  expect(runImport([filament]).shop.filaments.size).toBe(1);
});

it('retires archived spools, empties overdrawn ones and defaults to the weight of the filament', () => {
  const { shop } = runImport([
    { ...spool, id: 1, archived: true },
    { ...spool, id: 2, used_weight: 1_200 },
    { ...spool, id: 3, initial_weight: null, used_weight: 0 },
  ]);
  expect(shop.spools.get('S-SM-1')?.retired).toBe(true);
  expect(shop.spools.get('S-SM-2')?.remainingMg).toBe(0);
  expect(shop.spools.get('S-SM-3')?.remainingMg).toBe(1_000_000);
});

it('imports multiple hex colours and names an unnamed colour after its hex', () => {
  const { shop } = runImport([
    { ...filament, name: null, color_hex: null, multi_color_hexes: 'FF0000,00ff00,0000FF' },
  ]);
  expect(shop.filaments.get('F-SM-7')).toMatchObject({
    colour: '#ff0000',
    hex: '#ff0000',
    moreHexes: ['#00ff00', '#0000ff'],
  });
});

describe('an existing product', () => {
  const existingShop = () =>
    shopOf([
      { type: 'filament.create', id: 'F1', maker: 'prusament', material: 'PLA', colour: 'galaxy black' },
    ]);

  it('is reused, with a warning', () => {
    const { plan, shop } = runImport([spool], existingShop());
    expect(shop.spools.get('S-SM-3')?.filament).toBe('F1');
    expect(plan.changes).toEqual([{ path: '[0].filament', id: 'F1' }]);
    expect(plan.warnings).toMatchObject([
      { path: '[0].filament', message: expect.stringContaining('(F1)') as string },
    ]);
  });

  it('is not reused if the diameter differs', () => {
    const { shop } = runImport([{ ...filament, diameter: 2.85 }], existingShop());
    expect(shop.filaments.get('F-SM-7')).toMatchObject({ colour: 'Galaxy Black', diameterUm: 2_850 });
  });
});

describe('filaments of the same name', () => {
  const second = (change: object) => ({ ...spool, id: 4, filament: { ...filament, id: 8, ...change } });

  it.each([
    { color_hex: 'EEEEEE' },
    { color_hex: null },
    { multi_color_hexes: 'FF0000' },
    { diameter: 2.85 },
    { weight: 2_000 },
    { density: 0.8 },
    { article_number: 'PM-2' },
  ])('stay apart if one has %j', (change) => {
    const { shop } = runImport([spool, second(change)]);
    expect([...shop.spools.values()].map(({ filament }) => filament)).toEqual(['F-SM-7', 'F-SM-8']);
    expect(planSpoolman([spool, second(change)], shop)).toMatchObject({
      commands: [],
      errors: [],
      warnings: [],
    });
  });

  it('do not both join a filament that has no hex colour', () => {
    const shop = shopOf([
      { type: 'filament.create', maker: 'Prusament', material: 'PLA', colour: 'Galaxy Black' },
    ]);
    runImport([spool, second({ color_hex: 'EEEEEE' })], shop);
    expect([...shop.spools.values()].map(({ filament }) => shop.filaments.get(filament)?.hex)).toEqual([
      '#2a2a2e',
      '#eeeeee',
    ]);
  });
});

it('imports a spool without a material, and takes the material from a later file', () => {
  const file = (material: string | null) => [{ ...spool, filament: { ...filament, material } }];
  const { plan, shop } = runImport(file(null));
  expect(plan.warnings).toMatchObject([{ reason: { code: 'materialUnknown' } }]);
  expect(shop.spools.get('S-SM-3')).toMatchObject({ filament: 'F-SM-7', remainingMg: 749_543 });
  expect(shop.filaments.get('F-SM-7')?.material).toBe('UNKNOWN');
  expect(runImport(file(null), shop).plan.commands).toEqual([]);
  expect(runImport(file('petg'), shop).plan.changes).toMatchObject([{ id: 'F-SM-7' }]);
  expect(shop.filaments.get('F-SM-7')?.material).toBe('PETG');
  expect(runImport(file(null), shop).plan).toMatchObject({ commands: [], warnings: [] });
});

it('imports a spool without a weight as about 1 kg, less what it has used', () => {
  const weights = { initial_weight: null, remaining_weight: null, used_weight: 200 };
  const { plan, shop } = runImport([{ ...spool, ...weights, filament: { ...filament, weight: null } }]);
  expect(plan.warnings).toMatchObject([{ reason: { code: 'totalAssumed' } }]);
  expect(shop.spools.get('S-SM-3')).toMatchObject({ remainingMg: 800_000, weightDoubts: ['imported'] });
});

it('does not add spools to another product with the same Spoolman id', () => {
  const { shop } = runImport([spool]);
  const other = [{ ...spool, id: 4, filament: { ...filament, material: 'ABS' } }];
  expect(planSpoolman(other, shop)).toMatchObject({ commands: [], leftOut: 2 });
});

it('truncates long text with a warning', () => {
  const { plan, shop } = runImport([{ ...filament, comment: `${'x'.repeat(499)}🧵` }]);
  expect(shop.filaments.get('F-SM-7')?.note).toBe('x'.repeat(499));
  expect(plan.warnings).toMatchObject([{ path: '[0].comment' }]);
});

it.each([
  ['a bare string', 'spools', ''],
  ['nothing', null, ''],
  ['an unrelated object', { printers: [] }, ''],
  ['a collection that is not an array', { spools: {} }, 'spools'],
  ['no id', [{ ...spool, id: undefined }], '[0].id'],
  ['a string in a number field', [{ ...spool, used_weight: 'much' }], '[0].used_weight'],
  ['a negative weight', [{ ...spool, spool_weight: -5 }], '[0].spool_weight'],
  ['an out-of-range price', [{ ...spool, price: 1e12 }], '[0].price'],
  ['an out-of-range time', [{ ...spool, first_used: '9999-12-31T00:00:00Z' }], '[0].first_used'],
  ['a nested array', [[spool]], '[0]'],
  ['no diameter', [spool, { ...spool, filament: { ...filament, diameter: null } }], '[1].filament.diameter'],
  ['no diameter, flat', [{ ...flat, 'filament.diameter': null }], '[0].filament.diameter'],
  ['an invalid time', [{ ...spool, first_used: 'yesterday' }], '[0].first_used'],
  [
    'a missing filament',
    { spools: [{ ...spool, filament: undefined, filament_id: 9 }] },
    'spools[0].filament_id',
  ],
  ['an absurd density', [{ ...filament, density: 1_240 }], '[0].density'],
  ['an invalid hex colour', [{ ...filament, color_hex: 'GGGGGG' }], '[0].color_hex'],
])('reports the error path for %s', (_name, json, path) => {
  const plan = planSpoolman(json, new Tables());
  expect(plan.errors.map((error) => error.path)).toEqual([path]);
  expect(plan.commands).toEqual([]);
});
