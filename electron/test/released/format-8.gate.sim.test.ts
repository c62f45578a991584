/** What became of format 8's products and parts, which `differences.ts` leaves unchecked, and whether work goes on. */
import { beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import type { CommandInput } from '#shared/domain/commands.ts';
import { countOf } from '#shared/domain/parts/stock.ts';
import { drain } from '#shared/domain/steps.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { planFileSteps } from '#shared/transfer/import-file.ts';
import { Fields, readFixture } from './fixtures.ts';
import { type OpenFixture, openFixture } from './open-fixture.ts';

const Records = z.array(Fields);

const fixture = readFixture(8, 'backup-of-products');
const recorded = (path: string) => Records.parse(fixture.answers[path]);

let shop: OpenFixture;

beforeAll(async () => {
  shop = await openFixture(fixture);
  return shop.close;
});

const get = (path: string) => shop.api.get(path);
const list = (path: string) => shop.api.list(path);

/** Keeps the named fields, separated by spaces. `lines.sku` names a field of an object, or of each item of a list. */
function pick(value: unknown, fields: string): unknown {
  if (Array.isArray(value)) return value.map((item) => pick(item, fields));
  if (value === null) return null;
  const record = Fields.parse(value);
  const entries = fields.split(' ').map((field) => {
    const [name = '', ...rest] = field.split('.');
    expect(Object.keys(record)).toContain(name);
    return [field, rest.length === 0 ? record[name] : pick(record[name], rest.join('.'))];
  });
  return Object.fromEntries(entries);
}

it('keeps the parts in stock for each product', async () => {
  const Products = z.array(z.object({ sku: z.string(), parts: z.array(z.object({ part: z.string() })) }));
  const Entries = z.array(z.object({ quantity: z.int() }));
  // The stock was a number, and is now a list by material and colour.
  const Stock = z.union([z.int(), Entries.transform((entries) => sumBy(entries, 'quantity'))]);
  const stockBySku = (products: unknown, parts: z.infer<typeof Records>) =>
    Products.parse(products).map(({ sku, parts: used }) => [
      sku,
      used.map(({ part }) => [part, Stock.parse(parts.find(({ id }) => id === part)?.['stock'])]),
    ]);
  const before = stockBySku(recorded('/products'), recorded('/parts'));
  expect(before).toContainEqual([
    'KIT',
    [
      ['PT-0002', 1],
      ['PT-0001', 5],
    ],
  ]);
  expect(stockBySku(await list('/products'), await list('/parts'))).toEqual(before);
});

it('scans its files', async () => {
  const Files = z.array(z.object({ plates: z.array(z.object({ scan: z.unknown().optional() })) }));
  const unscanned = async () =>
    Files.parse(await list('/files')).filter(({ plates }) => plates.some(({ scan }) => !scan));
  await expect.poll(unscanned).toEqual([]);
});

it('prints as many plates and parts as before, even after the scan', async () => {
  const fields = 'id copies parts partsPerPlate fileId';
  expect(pick(await list('/jobs'), fields)).toEqual(pick(recorded('/jobs'), fields));
});

it('gives each plate one part, and merges the files that a job had for other printers', async () => {
  const parts = await list('/parts');
  expect(parts).toHaveLength(12);
  expect(pick(parts.slice(0, 5), 'name plates.quantity')).toEqual(
    Object.entries({ 'cable-clips': [4], 'corner-bracket': [1, 1], spacer: [1], Box: [1], Lid: [1] }).map(
      ([name, quantities]) => ({ name, 'plates.quantity': quantities.map((quantity) => ({ quantity })) }),
    ),
  );
});

// These change the shop, so they come last.
it('still runs the print on the self-clearing printer, and books it to its order and spool', async () => {
  expect(await get('/prints/P-0205')).toMatchObject({
    printer: 'Voron-24',
    outcome: 'running',
    attempt: { fileName: 'spacer-P-0205-myhbcphi.gcode', ejection: { source: 'snippet', obstacle: null } },
  });
  const { remainingMg } = z.object({ remainingMg: z.int() }).parse(await get('/spools/S-0013'));

  expect(await shop.workstation.execute({ type: 'job.finish', id: 'J-0210' })).toMatchObject({ ok: true });

  await run({ type: 'printer.clear', id: 'Voron-24', after: 'P-0205' });
  expect(await get('/orders/O-0006')).toMatchObject({ wantedParts: 4, goodParts: 2 });
  expect(await get('/spools/S-0013')).toMatchObject({ remainingMg: remainingMg - 700, reservedMg: 0 });
});

const run = async (command: CommandInput) =>
  expect(await shop.workstation.execute(command), command.type).toMatchObject({ ok: true });

it('finishes an open order, and then the minimum stock, in the colour that they ask for', async () => {
  const product = { maker: 'Acme', material: 'PLA', colour: 'Red', hex: '#ff0000' };
  await run({ type: 'printer.create', id: 'X1C', maker: 'Bambu Lab', model: 'X1 Carbon' });
  await run({
    type: 'spool.create',
    id: 'red',
    filament: { product },
    totalMg: 1_000_000,
    remainingMg: 1_000_000,
  });
  const print = async (id: string) => {
    await run({ type: 'job.start', id, printer: 'X1C', spool: 'red', cleared: true });
    await run({ type: 'job.finish', id });
    await run({ type: 'printer.clear', id: 'X1C' });
  };
  await print('J-0209');
  expect(await get('/orders/O-0005')).toMatchObject({ state: 'ready', goodParts: 6 });
  await print('J-0204');
  expect(await get('/parts/PT-0005')).toMatchObject({
    stock: [{ colours: [{ colour: 'Red' }], quantity: 1 }],
  });
  expect(await list('/jobs?part=PT-0005&status=Queued')).toMatchObject([
    { id: 'J-0062', order: null, stockKey: null },
    { id: 'J-0204', parts: 3, done: 1 },
  ]);
});

it('fills a new order from the restored stock, and takes back a part of an old print', async () => {
  await run({ type: 'order.create', id: 'new', customer: 'Ada', lines: [{ sku: 'CLIPS', quantity: 2 }] });
  expect(await get('/orders/new')).toMatchObject({ state: 'ready', goodParts: 4 });
  await run({ type: 'order.return', id: 'O-0001', items: [{ item: 0, parts: 1 }], restock: true });
  expect(countOf(shop.workstation.shop.parts.get('PT-0001')?.stock ?? [])).toBe(2);
  expect(await get('/parts/PT-0001')).toMatchObject({
    lots: [
      { print: null, quantity: 14 },
      { print: 'P-0202', quantity: 1 },
      { print: 'P-0203', quantity: 1 },
    ],
  });
});

it('imports the same shop from a JSON export, with its stock and its orders', () => {
  // That release exported its records as it stored them, and left no export among its fixtures.
  const text = JSON.stringify({ format: 'printraft-export', version: 1, ...fixture.stored?.records });
  const imported = new ShopFixture();
  const plan = drain(planFileSteps('everything', text, imported));
  expect(plan.errors).toEqual([]);
  imported.do(...plan.commands);
  const kit = imported.products.values().find(({ sku }) => sku === 'KIT');
  expect(kit?.parts.map(({ part }) => countOf(imported.parts.get(part)?.stock ?? []))).toEqual([1, 5]);
  const fields = 'id state items.wanted';
  expect(pick([...imported.orders.values()], fields)).toEqual(
    pick(fixture.stored?.records['orders'], fields),
  );
});
