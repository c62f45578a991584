import { expect, it } from 'vitest';
import { signatureHeaders } from '#electron/notifications/http-sender.ts';
import { startReceiver } from '#electron/notifications/testing/receiver.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { job } from '#shared/domain/testing/shop-fixture.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  expectFieldError,
  expectText,
  fieldOf,
  fill,
  openByButton,
  openByMenu,
  submit,
  waitForDetached,
  openSettings,
} from '../support/pages.ts';

const fixture = setupE2e();

it('adds, tests, edits and removes a webhook', async () => {
  const target = await startReceiver();
  const page = await fixture().ui.open(1);
  await openSettings(page, 'notifications');
  const add = await openByButton(page, 'Add channel', 'Add channel');
  await fill(add, { Name: 'Orders', Service: 'webhook', Address: 'orders' });
  await button(add, 'Add channel').click();
  await expectFieldError(add, 'Address', /starts with https/);
  await fill(add, { Address: target.url });
  const secret = await fieldOf(add, 'Signing secret').inputValue();
  await submit(add, 'Add channel');

  const row = page.getByRole('list', { name: 'Notification channels' }).getByRole('listitem');
  const edit = await openByMenu(row, 'Orders', 'Edit', 'Edit Orders');
  await fieldOf(edit, 'Job added').check();
  await submit(edit, 'Save');
  await button(row, 'Send test to Orders').click();
  await expectText(row, 'Test sent.', 'Last delivery');
  const { headers, json, body } = target.requests[0]!;
  expect(headers).toMatchObject(
    signatureHeaders(secret, json.id, body, 1_000 * Number(headers['webhook-timestamp'])),
  );

  target.status = 500;
  await seedAsOwner(fixture().shop.url(1), [job('A')]);
  await expectText(row, '1 event waiting', 'HTTP 500');
  await submit(await openByMenu(row, 'Orders', 'Remove channel', 'Remove Orders?'), 'Remove channel');
  await waitForDetached(row);
});
