import { expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { WooStore } from '#electron/stores/testing/woo-store.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { dropFiles } from '../support/drop-files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  expectFieldError,
  expectText,
  fieldOf,
  fill,
  goTo,
  openByButton,
  openByMenu,
  openSettings,
  submit,
} from '../support/pages.ts';

const env = {};
const fixture = setupE2e([], { env: () => env });

it('connects a store, takes over the earlier orders that were chosen, and disconnects it', async () => {
  const store = await WooStore.start();
  Object.assign(env, store.env);
  await fixture().shop.restart(1);
  for (const [name, Colour] of Object.entries({ Vase: 'Red', Hook: 'Sunset' }))
    store.place([{ name, sku: name.toUpperCase(), quantity: 2, attributes: { Colour } }], {
      paidAt: Date.now() - DAY_MS,
    });
  const { url, key, secret } = store.connection;
  const page = await fixture().ui.open(1);
  await openSettings(page, 'integrations');
  const dialog = await openByButton(page, 'Connect a store', 'Connect a store');
  await fill(dialog, { Address: 'http://shop.example', 'Consumer key': key, 'Consumer secret': 'wrong' });
  await button(dialog, 'Test connection').click();
  await expectFieldError(dialog, 'Address', /starts with https/);
  await fill(dialog, { Address: url });
  await button(dialog, 'Test connection').click();
  await expectText(dialog, 'refused the key');
  await fill(dialog, { 'Consumer secret': secret });
  await button(dialog, 'Test connection').click();
  await dialog.getByRole('checkbox', { name: /Hook/ }).check();
  store.place([{ name: 'Late', sku: 'LATE', quantity: 1 }], { paidAt: Date.now() - 5_000 });
  await submit(dialog, 'Connect');

  await goTo(page, 'Today');
  await expectText(page.getByRole('main'), 'HOOK', 'LATE');
  expect(await page.getByRole('main').innerText()).not.toMatch(/VASE|paid before/);

  await button(page.getByRole('listitem').filter({ hasText: 'LATE' }), 'Resolve').click();
  await page.getByRole('menuitem', { name: 'Remove from the order…' }).click();
  await submit(page.getByRole('dialog'), 'Remove');
  await openSettings(page, 'integrations');
  const stores = page.getByRole('list', { name: 'Online stores' });
  const name = new URL(url).host;
  const earlier = await openByMenu(stores, name, 'Choose earlier orders…', 'Choose earlier orders');
  await earlier.getByRole('checkbox', { name: /Vase/ }).check();
  await submit(earlier, 'Take over orders');
  const edit = await openByMenu(stores, name, 'Edit', `Edit ${name}`);
  expect(await fieldOf(edit, 'Items that are not printed').inputValue()).toBe('LATE');
  await fill(edit, { 'Days from payment to due date': '7' });
  await submit(edit, 'Save');
  await button(stores, 'Check now').click();
  await expectText(stores, 'Due 7 days after payment', 'Up to date');
  await submit(await openByMenu(stores, name, 'Disconnect', `Disconnect ${name}?`), 'Disconnect');

  await goTo(page, 'Today');
  await button(page.getByRole('listitem').filter({ hasText: 'VASE' }), 'Resolve').click();
  await page.getByRole('menuitem', { name: 'Add as a product…' }).click();
  const form = page.getByRole('dialog');
  // The product is sold in other colours too.
  expect(await fieldOf(form, 'Name').inputValue()).toBe('Vase');
  await dropFiles(page, samplePath('corner-bracket.gcode'));
  await expectText(form, 'per plate');
  await submit(form, 'Add product');
  await button(page.getByRole('listitem').filter({ hasText: 'Sunset' }), 'Resolve').click();
  await page.getByRole('menuitem', { name: 'Choose a product…' }).click();
  await fill(form, { Product: 'PD-0001' });
  // The colour that was ordered is not known, so an empty field means the one that the part was sliced in.
  expect(await fieldOf(form, 'Colour').getAttribute('placeholder')).toBe('Orange');
});
