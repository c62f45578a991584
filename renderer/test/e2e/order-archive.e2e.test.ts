/** Finding and using orders that are no longer in the window's tables. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { RECENT_ORDERS } from '#shared/domain/state/archive-append.ts';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { expectText, goTo, jobOf } from '../support/pages.ts';

const closed = (id: string, customer: string): CommandInput[] => [
  { type: 'order.create', id, customer, externalId: `#${id}`, lines: [{ sku: 'kit', quantity: 1 }] },
  { type: 'order.cancel', id },
];

const fixture = setupE2e([
  ...closed('first', "Ada O'Brien"),
  ...closed('second', 'Grace'),
  ...Array.from({ length: RECENT_ORDERS + 60 }, (_, n) => closed(`O-${n}`, n < 60 ? 'Early' : 'Late')).flat(),
]);

async function openOrders() {
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (location.hash = '#/orders'));
  await page.getByRole('table', { name: 'Orders' }).waitFor();
  return page;
}

it('lists older orders a page at a time', async () => {
  const page = await openOrders();
  await page.getByRole('searchbox', { name: 'Search orders' }).fill('early');
  const rowCount = () => page.getByRole('table', { name: 'Orders' }).getAttribute('aria-rowcount');
  // Until the search is applied, the button belongs to the unfiltered list.
  await expect.poll(rowCount).toBe('51');
  const more = page.getByRole('button', { name: 'Show older' });
  await more.press('Enter');
  await more.waitFor({ state: 'detached' });
  expect(await rowCount()).toBe('61');
});

it('finds an archived order, shows it and follows an edit', async () => {
  const page = await openOrders();
  await page.getByRole('searchbox', { name: 'Search orders' }).fill('grace');
  await page.getByRole('link', { name: 'Grace' }).press('Enter');
  await page.getByRole('button', { name: 'Edit' }).press('Enter');
  await page.getByRole('dialog').getByRole('combobox', { name: 'Customer' }).fill('Hopper');
  await page.getByRole('button', { name: 'Save' }).press('Enter');
  await page.getByRole('heading', { level: 1, name: 'Hopper' }).waitFor();
});

it('opens one from the command palette', async () => {
  const page = await openOrders();
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').waitFor();
  await page.keyboard.type('#first');
  await page.getByRole('group', { name: 'Older orders' }).getByRole('option', { selected: true }).waitFor();
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { level: 1, name: "Ada O'Brien" }).waitFor();
});

it('knows its customer and its reference in the form', async () => {
  const page = await openOrders();
  await page.getByRole('button', { name: 'New order' }).press('Enter');
  const form = page.getByRole('dialog');
  await form.getByRole('combobox', { name: 'Customer' }).fill('ada obrien');
  await form
    .getByText(/Ada O'Brien/)
    .first()
    .waitFor();
  await form.getByText('More').press('Enter');
  const reference = form.getByRole('textbox', { name: 'Reference' });
  await reference.fill('#first');
  await expect
    .poll(async () => {
      await reference.press('Enter');
      return reference.getAttribute('aria-invalid');
    })
    .toBe('true');
});

it("shows its store's number with its jobs", async () => {
  const url = fixture().shop.url(1);
  const body = readFileSync(samplePath('cable-clips.gcode'), 'utf8');
  const response = await fetchAsOwner(`${url}/api/v2/files?name=clips.gcode`, { method: 'POST', body });
  const lines = [{ fileId: ((await response.json()) as { id: string }).id, quantity: 1 }];
  await seedAsOwner(url, [
    { type: 'order.create', id: 'sold', customer: 'Hal Ito', externalId: 'etsy:3100106', lines },
    { type: 'order.cancel', id: 'sold' },
    ...Array.from({ length: RECENT_ORDERS }, (_, n) => closed(`L-${n}`, 'Later')).flat(),
  ]);
  const page = await openOrders();
  await goTo(page, 'Jobs');
  await page.getByRole('searchbox', { name: 'Search jobs' }).fill('hal ito');
  await expectText(jobOf(page, 'J-0001'), '3100106');
  await page.evaluate(() => (location.hash = '#/jobs/J-0001'));
  await page.getByRole('link', { name: /Hal Ito.*3100106/ }).waitFor();
});
