import { expect, it } from 'vitest';
import { file, fileId, plate } from '../../domain/testing/files.ts';
import { order, OrderShop, product } from '../../domain/testing/orders.ts';
import { detectFormat } from '../detect-format.ts';
import { csvOf, importCsv } from '../testing/import-csv.ts';

const KIT = 'SKU,Name,Price,Parts\nKIT,Box with lids,12.50,box; lid | 2 | | Red\n';

it('adds a product once, and queues the orders that wait for it', () => {
  const shop = new OrderShop().do(order('A', [{ sku: 'kit', quantity: 2 }]));
  expect(detectFormat(KIT)).toEqual({ kind: 'products', sure: true });
  expect(importCsv('products', KIT, shop)).toMatchObject({ errors: [], creates: [{ line: 2 }] });
  expect(shop.order('A').items).toMatchObject([
    { part: 'PT-0002', wanted: 2 },
    { part: 'PT-0001', wanted: 4, colour: 'Red' },
  ]);
  for (const csv of [KIT, csvOf('products', shop)])
    expect(importCsv('products', csv, shop)).toMatchObject({ commands: [], same: [{ id: 'PD-0001' }] });
});

it('changes only the columns that a file has', () => {
  const shop = new OrderShop().do(product());
  importCsv('products', 'SKU,Price\nLID,6\n', shop);
  expect(shop.products.get('PD')).toMatchObject({ name: 'Lid', priceCents: 600, parts: [{ quantity: 1 }] });
  importCsv('products', 'SKU,Parts\nLID,lid | 3\n', shop);
  expect(shop.products.get('PD')).toMatchObject({ priceCents: 600, parts: [{ quantity: 3 }] });
});

it('names a part, or else its file, and reads both back in a shop with other ids', () => {
  const files = [file('a_x4.gcode'), file('b.gcode'), file('b.3mf', { plates: [plate({ index: 2 })] })];
  const parts = files.map(({ id }) => ({ fileId: id, quantity: 2 }));
  const csv = csvOf('products', new OrderShop().do(...files, product({ parts, colours: ['Red', 'Blue'] })));
  expect(csv).toContain('"Red; Blue",yes,"a | 2; b.gcode | 2 | 1; b.3mf | 2 | 2"');

  const shop = new OrderShop().do(...files.toReversed());
  expect(importCsv('products', csv, shop).errors).toEqual([]);
  expect(shop.products.get('PD-0001')).toMatchObject({
    colours: ['Red', 'Blue'],
    parts: [{ part: 'PT-0005' }, { fileId: fileId('b.gcode') }, { fileId: fileId('b.3mf') }],
  });
  expect(
    importCsv('products', 'SKU,Parts\nLID,a_x4.gcode | 2; b.gcode | 2; b.3mf | 2\n', shop),
  ).toMatchObject({ errors: [], commands: [] });
});

it.each([
  ['NEW,cup', /no part or file called “cup”/],
  ['NEW,box', /several parts or files/],
  ['NEW,', /is missing/],
  ['NEW,lid | 0', /at least 1/],
  ['CAP,lid', /CAP/],
])('names the bad row %s, and changes nothing', (row, message) => {
  const shop = new OrderShop().do(product({ aliases: ['CAP'] }), { ...file('other'), name: 'box' });
  expect(importCsv('products', `SKU,Parts\nOK,lid\n${row}\n`, shop)).toMatchObject({
    commands: [],
    errors: [{ line: 3, message: expect.stringMatching(message) as string }],
  });
});

it('lists bought parts among the others', () => {
  const shop = new OrderShop().do({ type: 'part.create', id: 'M', name: 'Magnet', bought: {} });
  importCsv('products', 'SKU,Parts\nKIT,box; Magnet | 4\n', shop);
  expect(shop.products.get('PD-0001')).toMatchObject({
    parts: [{ part: 'PT-0002' }],
    boughtParts: [{ part: 'M', quantity: 4 }],
  });
  expect(csvOf('products', shop)).toContain('Magnet');
  expect(importCsv('products', csvOf('products', shop), shop)).toMatchObject({ errors: [], commands: [] });
  importCsv('products', 'SKU,Parts\nKIT,box\n', shop);
  expect(shop.products.get('PD-0001')?.boughtParts).toEqual([]);
});

it.each([
  ['lacks the products', []],
  ['has one without its bought part', [product()]],
])('adds a bought part once to a shop that %s', (_, commands) => {
  const boughtParts = [{ part: 'M', quantity: 4 }];
  const shop = new OrderShop().do(
    { type: 'part.create', id: 'M', name: 'Magnet', bought: {} },
    product({ boughtParts }),
    product({ id: 'PD2', sku: 'CAP', boughtParts }),
  );
  const into = new OrderShop().do(...commands);
  expect(importCsv('products', csvOf('products', shop), into).errors).toEqual([]);
  expect([...into.parts.values()].filter(({ bought }) => bought)).toMatchObject([
    { id: 'PT-0003', name: 'Magnet' },
  ]);
  const listed = { boughtParts: [{ part: 'PT-0003', quantity: 4 }] };
  expect([...into.products.values()]).toMatchObject([listed, listed]);
});

const SIZES = 'Size | parts | Small | | 1; Size | parts | Large | | 2';
const MUG = `SKU,Price,Parts,Options,Variants
MUG,8,lid; box,${SIZES},| | 0 | (none) | Size = Small; MUG-L | 15.50 | 2 | 4 x Magnet + 1 x Felt | Size = Large
`;

it('reads variants, and writes them so that another shop reads the same', () => {
  const shop = new OrderShop();
  const other = new OrderShop();
  expect(importCsv('products', MUG, shop).errors).toEqual([]);
  expect(shop.products.get('PD-0001')?.variants).toMatchObject([
    { values: [{ option: 'Size', value: 'Small' }], sku: null, minimumStock: 0, boughtParts: [] },
    { sku: 'MUG-L', priceCents: 1_550, minimumStock: 2, boughtParts: [{ quantity: 4 }, { quantity: 1 }] },
  ]);
  expect(importCsv('products', csvOf('products', shop), shop)).toMatchObject({ errors: [], commands: [] });
  importCsv('products', csvOf('products', shop), other);
  expect(other.products.get('PD-0001')?.variants).toEqual(shop.products.get('PD-0001')?.variants);
});

it('keeps the sizes of a product when an older file lists only one', () => {
  const shop = new OrderShop();
  importCsv('products', MUG, shop);
  const before = shop.products.get('PD-0001');
  importCsv('products', 'SKU,Price,Parts\nMUG,9,lid\n', shop);
  expect(shop.products.get('PD-0001')).toEqual({ ...before, priceCents: 900 });
});

it('reads back a product that is made by hand, and one with 20 options of 100 values', () => {
  const options = Array.from({ length: 20 }, (_, option) => ({
    name: `Option ${option}`,
    kind: 'parts',
    values: Array.from({ length: 100 }, (__, value) => ({ value: `Value number ${value}` })),
  }));
  const shop = new OrderShop().do(
    product({ options }),
    product({ id: 'TAG', sku: 'TAG', parts: [], options: [{ name: 'Name', kind: 'text' }] }),
  );
  const other = new OrderShop();
  expect(importCsv('products', csvOf('products', shop), other).errors).toEqual([]);
  expect([...other.products.values()].map((read) => read.options)).toEqual(
    [...shop.products.values()].map((written) => written.options),
  );
});

it('takes a product that is made by hand to another shop, but asks for parts that were only left out', () => {
  const shop = new OrderShop().do(product({ parts: [] }));
  const csv = csvOf('products', shop);
  const other = new OrderShop();
  expect(importCsv('products', csv, other).errors).toEqual([]);
  expect([...other.products.values()]).toMatchObject([{ sku: 'LID', parts: [] }]);
  expect(importCsv('products', csv, shop).commands).toEqual([]);
  expect(importCsv('products', 'SKU,Parts\nNEW,\n', shop).errors).toMatchObject([{ column: 'Parts' }]);
});
