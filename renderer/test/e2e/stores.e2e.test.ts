import { expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { WooStore } from '#electron/stores/testing/woo-store.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { dropFiles } from '../support/drop-files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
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
  await expectText(page.getByRole('main'), '2 orders need an answer', 'Hook', 'Late');
  expect(await page.getByRole('main').innerText()).not.toMatch(/Vase|paid before/);

  const questions = await openByButton(page, 'Answer', 'Questions about orders');
  await fill(questions.getByRole('group', { name: 'Late' }), { Product: 'notPrinted' });
  await submit(questions, 'Save answers');
  await openSettings(page, 'integrations');
  const stores = page.getByRole('list', { name: 'Online stores' });
  const name = new URL(url).host;
  const earlier = await openByMenu(stores, name, 'Choose earlier orders…', 'Choose earlier orders');
  await earlier.getByRole('checkbox', { name: /Vase/ }).check();
  await submit(earlier, 'Take over orders');
  const edit = await openByMenu(stores, name, 'Edit', `Edit ${name}`);
  await fill(edit, { 'Days from payment to due date': '7' });
  await submit(edit, 'Save');
  await button(stores, 'Check now').click();
  await expectText(stores, 'Due 7 days after payment', 'Up to date');
  await submit(await openByMenu(stores, name, 'Disconnect', `Disconnect ${name}?`), 'Disconnect');

  await goTo(page, 'Today');
  await openByButton(page, 'Answer', 'Questions about orders');
  await button(questions.getByRole('group', { name: 'Vase' }), 'Set up a product…').click();
  const form = dialogOf(page, 'New product');
  // The product is sold in other colours too.
  expect(await fieldOf(form, 'Name').inputValue()).toBe('Vase');
  await dropFiles(page, samplePath('corner-bracket.gcode'));
  await expectText(form, 'per plate');
  await submit(form, 'Add product');
  await fill(questions.getByRole('group', { name: 'Hook' }), { Product: 'product/PD-0001' });
  // No filament has that name, so nothing is chosen for the person.
  const sunset = questions.getByRole('group', { name: 'Colour: Sunset' });
  expect(await fieldOf(sunset, 'What it means').inputValue()).toBe('');
});
