import { expect, it } from 'vitest';
import { stockKey } from '#shared/domain/parts/stock.ts';
import { fileId } from '#shared/domain/testing/files.ts';
import { colouredFile, order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { partOfFiles } from '#shared/domain/testing/parts.ts';
import { migrate } from './migrate.ts';
import { load, snapshotRecords } from './testing/snapshot-records.ts';

const made = (quantity: number, ...names: string[]) => ({
  material: 'PLA',
  colours: names.map((colour) => ({ colour, hex: null })),
  quantity,
});

/** A white sign with black lettering, in the form of format 12. */
async function migrated(anyColour: boolean, storedKey = 'PLA/#000000/red') {
  const shop = new OrderShop().do(
    { type: 'settings.edit', anyColour },
    colouredFile('sign', '#ffffff', '#000000'),
    partOfFiles('sign', 'sign'),
    order('O', [{ part: 'sign', quantity: 3 }]),
    product({ minimumStock: 9, colours: ['Red'], parts: [{ fileId: fileId('sign'), quantity: 1 }] }),
  );
  const old = { material: null, colour: null, colours: undefined, held: [made(1, 'Black', 'White')] };
  const tables = {
    settings: [...shop.settings.values()],
    files: [...shop.files.values()],
    parts: [{ ...shop.parts.get('sign'), stock: [made(2, 'Black', 'Red'), made(1, 'Pink')] }],
    orders: [...shop.orders.values()].map((one) => ({ ...one, items: [{ ...one.items[0], ...old }] })),
    jobs: shop.openJobs().map((job) => ({ ...job, stockKey: job.stockKey && storedKey })),
  };
  const machine = await load(migrate(snapshotRecords(tables)));
  return { key: shop.openJobs()[1]?.stockKey, shop: machine.shop };
}

it('fixes the colours of an open order, and puts the main colour of its parts and of stock first', async () => {
  const { shop, key } = await migrated(false);
  expect(shop.orders.get('O')?.items).toMatchObject([
    {
      material: 'PLA',
      colour: '#ffffff',
      colours: ['#ffffff', '#000000'],
      held: [made(1, 'White', 'Black')],
    },
  ]);
  expect(shop.parts.get('sign')?.stock.map(stockKey)).toEqual(['PLA/red/black', 'PLA/pink']);
  expect([...shop.jobs.values()].map((job) => job.stockKey)).toEqual([null, key]);
});

it.each([
  ['PLA/creme', 'Creme'],
  ['PLA/red wine', 'Wine Red'],
  ['PLA/blue petrol', 'Petrolblau'],
  ['PLA/grey light', 'Hellgrau'],
  ['PLA/#ff0000', '#ff0000'],
])('keeps the stock job %s for the colour %s', async (storedKey, colour) => {
  const { shop } = await migrated(false, storedKey);
  expect([...shop.jobs.values()].at(-1)?.stockKey).toBe(stockKey(made(1, colour)));
});

it('leaves the colours open in a shop that allows any', async () => {
  expect((await migrated(true)).shop.orders.get('O')?.items[0]?.colours).toEqual([null, null]);
});
