import { expect, it } from 'vitest';
import { file } from '../../domain/testing/files.ts';
import { BOX, LID, order, OrderShop, product } from '../../domain/testing/orders.ts';
import { detectFormat } from '../detect-format.ts';
import { csvOf, importCsv } from '../testing/import-csv.ts';

const KIT = 'SKU,Name,Price,Parts\nKIT,Box with lids,12.50,box; lid | 2 | | Red\n';

it('adds a product once, and queues the orders that wait for it', () => {
  const shop = new OrderShop().do(order('A', [{ sku: 'kit', quantity: 2 }]));
  expect(detectFormat(KIT)).toEqual({ kind: 'products', sure: true });
  expect(importCsv('products', KIT, shop)).toMatchObject({ errors: [], creates: [{ line: 2 }] });
  expect(shop.order('A').items).toMatchObject([
    { fileId: BOX, wanted: 2 },
    { fileId: LID, wanted: 4, colour: 'Red' },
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

it.each([
  ['NEW,cup', /no file called “cup”/],
  ['NEW,box', /several files/],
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
