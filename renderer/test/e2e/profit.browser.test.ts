import { expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, expectText, goTo, toastOf } from '../support/pages.ts';

const fixture = setupE2e([
  {
    type: 'part.import',
    id: 'hook',
    name: 'Hook',
    plates: [],
    stock: [{ material: 'PLA', colours: [], quantity: 1 }],
    createdAt: 0,
  },
  {
    type: 'product.import',
    id: 'PD',
    sku: 'HOOK',
    name: 'Wall hook',
    priceCents: 1_234,
    parts: [{ part: 'hook', quantity: 1, fileId: null, plateIndex: null, material: null, colour: null }],
    createdAt: 0,
  },
  { type: 'order.create', id: 'O-1', customer: 'Hal', lines: [{ sku: 'HOOK', quantity: 1 }] },
]);

it('takes a sale out of the profit as soon as its shipment is undone', async () => {
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (location.hash = '#/orders/O-1'));
  await button(page, 'Mark as shipped').click();
  await toastOf(page, 'Hal').waitFor();
  await goTo(page, 'Reports');
  const profit = page.getByRole('table', { name: 'Profit' });
  await expectText(profit, '€12.34');
  await page.keyboard.press('Control+z');
  await toastOf(page, 'You undid').waitFor();
  await expect.poll(() => profit.count()).toBe(0);
});
