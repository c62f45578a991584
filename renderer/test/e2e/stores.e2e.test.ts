import { expect, it } from 'vitest';
import { WooStore } from '#electron/stores/testing/woo-store.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  expectFieldError,
  expectText,
  fill,
  goTo,
  openByButton,
  openSettings,
  submit,
} from '../support/pages.ts';

const env = {};
const fixture = setupE2e([], { workstations: 1, env: () => env });

it('tests and connects a store, and takes over the earlier order that was chosen', async () => {
  const store = await WooStore.start();
  Object.assign(env, store.env);
  await fixture().shop.restart(1);
  for (const name of ['Vase', 'Hook'])
    store.place([{ name, sku: name.toUpperCase(), quantity: 2 }], { paidAt: Date.now() - DAY_MS });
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
});
