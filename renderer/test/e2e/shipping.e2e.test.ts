/** An order from its first parcel to its last refund. */
import { expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  expectFieldError,
  expectText,
  fill,
  openByButton,
  openByMenu,
  submit,
} from '../support/pages.ts';

const NO_PLATE = { fileId: null, plateIndex: null, material: null, colour: null };

const fixture = setupE2e([
  {
    type: 'part.import',
    id: 'hook',
    name: 'Hook',
    plates: [],
    stock: [{ material: 'PLA', colours: [], quantity: 20 }],
    createdAt: 0,
  },
  { type: 'part.create', id: 'screw', name: 'Screw', bought: { stock: 99, priceCents: 10 } },
  { type: 'part.create', id: 'mailer', name: 'Mailer', bought: { stock: 9, priceCents: 50 } },
  { type: 'settings.edit', packaging: [{ part: 'mailer', quantity: 1 }] },
  {
    type: 'product.import',
    id: 'PD',
    sku: 'HOOK',
    name: 'Wall hook',
    priceCents: 1_000,
    parts: [{ ...NO_PLATE, part: 'hook', quantity: 1 }],
    boughtParts: [{ part: 'screw', quantity: 2 }],
    createdAt: 0,
  },
  { type: 'order.create', id: 'O-1', customer: 'Ada', lines: [{ sku: 'HOOK', quantity: 10 }] },
]);

it('ships in part, replaces one part, refunds two others and cancels what is left', async () => {
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (location.hash = '#/orders/O-1'));
  const main = page.getByRole('main');
  const history = main.getByRole('region', { name: 'Shipments, returns and refunds' });
  await expectText(main, '10 due · 10 set aside');

  const ship = await openByButton(main, 'Shipping options…', 'Ship to Ada');
  await fill(ship, { 'Wall hook': '11' });
  await button(ship, 'Mark as shipped').click();
  await expectFieldError(ship, 'Wall hook', /10/);
  await fill(ship, { 'Wall hook': '8', 'Tracking number': 'RR1' });
  await page.reload();
  await submit(ship, 'Mark as shipped');
  await expectText(main, '8 shipped', '2 due · 2 set aside');

  const postage = await openByButton(history, 'Enter postage…', 'Postage for Ada');
  await fill(postage, { Postage: '4.50' });
  await submit(postage, 'Save');
  await expectText(history, '8 × Wall hook', /Postage \D*4.50 · RR1 · 1 × Mailer/);
  // 20 screws, the postage, and a mailer each for this parcel and the next. The hooks were only counted.
  await expectText(main, /Cost\s+≥\s\D*7.50/);

  const refunded = await openByMenu(main, 'O-1', 'Record a return…', 'Return from Ada');
  await fill(refunded, { Hook: '2' });
  await refunded.getByLabel('A refund').check();
  await expectText(refunded, /their price: \D*20.00/);
  await submit(refunded, 'Record return');
  await expectText(history, /Returned[^]+2 × Hook\s+Scrapped\s+Refunded[^]+20.00/);
  await expectText(main, /Income\s+\D*80.00/, '2 due · 2 set aside');

  const cancel = await openByMenu(main, 'O-1', 'Record a refund…', 'Refund to Ada');
  await fill(cancel, { 'Amount without tax': '81' });
  await button(cancel, 'Record refund').click();
  await expectFieldError(cancel, 'Amount without tax', /80.00 is left/);
  await cancel.getByLabel('Items that are still due').check();
  await fill(cancel, { Quantity: '2' });
  await submit(cancel, 'Record refund');
  await expectText(main, /Income\s+\D*60.00/, '2 refunded');

  const replaced = await openByButton(main, 'Record a return…', 'Return from Ada');
  await replaced.getByLabel('A refund').check();
  await fill(replaced, { 'Amount without tax': 'ten' });
  await replaced.getByLabel('A replacement').check();
  await submit(replaced, 'Record return');
  await expectText(main, '8 shipped · 3 returned', '1 due · 1 set aside');
  const slip = await openByButton(main.locator('.screen-actions'), 'Packing slip', 'Packing slip');
  expect(await slip.locator('tbody').innerText()).toMatch(/^\s*Hook\s+Replacement\s+1\s*$/);
  await page.keyboard.press('Escape');
  await button(main, 'Mark as shipped').click();
  await expectText(history, '1 × Replacement for Hook');
  await expectText(main, '9 shipped · 3 returned', /Income\s+\D*60.00/);
});
