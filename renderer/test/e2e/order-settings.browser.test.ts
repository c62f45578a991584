import { expect, it } from 'vitest';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { fieldOf, goTo, openByButton, submit } from '../support/pages.ts';

const fixture = setupE2e([
  { type: 'settings.edit', ignoredSkus: ['GIFT, 25', 'PDF'], methodsPaidFirst: ['Bank Deposit'] },
  { type: 'order.create', customer: 'Hal', externalId: 'etsy:1', lines: [{ sku: 'MUG', quantity: 1 }] },
]);

it('lists past answers, forgets those that are unticked, and keeps one given meanwhile', async () => {
  const { ui, shop } = fixture();
  const page = await ui.open(1);
  await goTo(page, 'Settings');
  const dialog = await openByButton(page, 'Order settings', 'Order settings');
  expect(await dialog.getByRole('group', { name: 'Fields that change nothing' }).count()).toBe(0);
  await dialog.getByRole('checkbox', { name: 'PDF' }).uncheck();
  await seedAsOwner(shop.url(1), [{ type: 'settings.edit', ignoredSkus: ['GIFT, 25', 'PDF', 'TIP'] }]);
  await dialog.getByRole('checkbox', { name: 'TIP' }).waitFor();
  await submit(dialog, 'Save');
  expect(await (await fetchAsOwner(`${shop.url(1)}/api/v2/settings`)).json()).toMatchObject({
    ignoredSkus: ['GIFT, 25', 'TIP'],
    methodsPaidFirst: ['Bank Deposit'],
  });
});

it('asks only for the fees of stores that the shop uses', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Reports');
  const dialog = await openByButton(page, 'Cost settings', 'Cost settings');
  expect(await fieldOf(dialog, 'Etsy fee (%)').isVisible()).toBe(true);
  expect(await dialog.getByLabel('Shopify fee (%)').isVisible()).toBe(false);
});
