/** A store's listings, from a file or a connector to products with variants. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { WooStore } from '#electron/stores/testing/woo-store.ts';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { dropFiles } from '../support/drop-files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, dialogOf, expectText, fill, openByButton, openByMenu, submit } from '../support/pages.ts';

const TITLE = 'Products from your store';
const HEADER =
  'Handle,Title,Option1 Name,Option1 Value,Option2 Name,Option2 Value,Variant SKU,Variant Price,Status\n';

const env = {};
const fixture = setupE2e([], { env: () => env });

async function send(
  path: string,
  body?: object | string,
  method = 'POST',
  key: string = crypto.randomUUID(),
): Promise<unknown> {
  const isFile = typeof body === 'string';
  const headers = { 'content-type': isFile ? 'text/csv' : 'application/json', 'idempotency-key': key };
  const request = body === undefined ? {} : { method, headers, body: isFile ? body : JSON.stringify(body) };
  return (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/${path}`, request)).json();
}

async function openProducts() {
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (location.hash = '#/products'));
  await button(page, 'New product').waitFor();
  return page;
}

async function exportOf(rows: string): Promise<string> {
  const path = join(await createTempDir(), 'products_export.csv');
  await writeFile(path, HEADER + rows);
  return path;
}

it('confirms a dropped export, and then prices a variant in the form and in an order', async () => {
  const page = await openProducts();
  const rows =
    'b,Corner Bracket,Color,Red,,,CB-R,4,active\nb,,,Blue,,,CB-B,5,\no,Owl,,,,,OWL,9,active\nd,Old Hook,,,,,H,1,draft\n';
  await dropFiles(page, await exportOf(rows));
  const table = dialogOf(page, TITLE);
  await expectText(table, 'No part has this name', 'Not on sale', '3 are left out');
  await dropFiles(page, samplePath('corner-bracket.gcode'));
  await expectText(table, 'corner-bracket', 'Add 1 product');
  await fill(table, { 'Part for Owl': 'byHand' });
  await submit(table, 'Add 2 products');

  const row = page.getByRole('row', { name: 'Corner Bracket' });
  await expectText(row, /4\.00–.*5\.00/);
  const edit = await openByMenu(row, 'Corner Bracket', 'Edit', 'Edit Corner Bracket');
  await fill(edit.getByRole('group', { name: 'Variant Blue' }), { Price: '6.50', Minimum: '2' });
  await submit(edit, 'Save');
  expect(await send('jobs')).toMatchObject({ items: [{ parts: 2, colour: 'Blue' }] });
  const owl = await openByMenu(page.getByRole('row', { name: 'Owl' }), 'Owl', 'Edit', 'Edit Owl');
  await fill(owl, { Price: '10' });
  await submit(owl, 'Save');

  await page.evaluate(() => (location.hash = '#/orders'));
  const order = await openByButton(page, 'New order', 'New order');
  await fill(order, { Customer: 'Ada', Items: 'product:PD-0001', Color: 'Blue' });
  await submit(order, 'Create order');
  expect(await send('orders/O-0001')).toMatchObject({ lines: [{ priceCents: 650 }] });
});

it('reads the connected store without being asked', async () => {
  const store = await WooStore.start();
  Object.assign(env, store.env);
  await fixture().shop.restart(1);
  store.products.push({ name: 'Personalised Cake Topper', sku: 'TOP', price: 9 });
  await send('stores', store.connection);
  const page = await openProducts();
  await button(page, 'From your store').click();
  await expectText(dialogOf(page, TITLE), 'Made by hand');
  await submit(dialogOf(page, TITLE), 'Add 1 product');
  await expectText(page.getByRole('row', { name: 'Personalised Cake Topper' }), 'TOP');
});

it('imports exact names through the API once, and takes back the largest product', async () => {
  await seedAsOwner(fixture().shop.url(1), [
    { type: 'part.addTemplate', name: 'Key tag', source: 'name = "A";' },
  ]);
  const file = `${HEADER}k,Key Tag,,,,,KEY,4,active\nl,Large Key Tag,,,,,BIG,6,active\n`;
  const imported = { kind: 'products', preset: 'shopify', counts: { creates: 1, warnings: 1 } };
  expect(await send('import/auto', file, 'POST', 'only once')).toMatchObject(imported);
  expect(await send('import/auto', file, 'POST', 'only once')).toMatchObject(imported);

  const values = Array.from({ length: 100 }, (_, n) => ({ value: `Value number ${n}` }));
  const options = Array.from({ length: 20 }, (_, n) => ({ name: `Choice ${n}`, kind: 'parts', values }));
  await send('products', { id: 'MAX', sku: 'MAX', name: 'Largest', parts: [], options });
  const stored = (await send('products/MAX')) as { options: object[] };
  expect(await send('products/MAX', { options: stored.options }, 'PATCH')).toMatchObject({ id: 'MAX' });
});

it('adds a catalogue of 2,000 variants within 5 s', async () => {
  const colours = ['Black', 'White', 'Red', 'Blue', 'Green', 'Yellow', 'Orange', 'Pink', 'Purple', 'Grey'];
  const sizes = ['Small', 'Large'];
  const names = Array.from({ length: 100 }, (_, n) => `Planter ${n}`);
  const templates = names.flatMap((name) => sizes.map((size) => `${name} ${size}`));
  await seedAsOwner(
    fixture().shop.url(1),
    templates.map((name) => ({ type: 'part.addTemplate', name, source: 'cube(1);' })),
  );
  const rows = names.flatMap((name, n) =>
    sizes.flatMap((size, price) =>
      colours.map(
        (colour) =>
          `p${n},${name},Size,${size},Color,${colour},P${n}-${size}-${colour},${8 + price},active\n`,
      ),
    ),
  );
  const path = await exportOf(rows.join(''));
  const page = await openProducts();
  const start = performance.now();
  await dropFiles(page, path);
  await submit(dialogOf(page, TITLE), 'Add 100 products');
  await page.getByRole('row', { name: 'Planter 0', exact: true }).waitFor();
  const elapsedMs = Math.round(performance.now() - start);
  console.info(`2,000 variants took ${elapsedMs} ms.`);
  expect(elapsedMs).toBeLessThan(5_000);
});
