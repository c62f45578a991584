import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import type { Bridge } from '#shared/contract/bridge.ts';
import { PROTOCOL_VERSION } from '#shared/contract/protocol.ts';
import {
  chooseFromUserMenu,
  PASSWORD,
  PINS,
  setUpPeople,
  signIn,
  signInHeading,
  storedText,
} from '../support/access.ts';
import { setupApp } from '../support/app-fixture.ts';
import { button, dialogOf, expectText, fill, goTo, openByButton, submit } from '../support/pages.ts';

const fixture = setupApp([{ type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' }]);

/** Uses the bridge as a compromised page would. Returns why each attempt failed. */
async function bypassUi(page: Page): Promise<unknown> {
  const errors = await page.evaluate(async (protocol) => {
    const bridge = (window as unknown as { printraft: Bridge }).printraft;
    type Reply = { id?: number; error?: { code: string }; result?: { problem?: string } };
    let onReply: (reply: Reply) => void = () => undefined;
    bridge.listen((text) => {
      const reply = JSON.parse(text) as Reply;
      if (reply.id === 1) onReply(reply);
    });
    const ask = (request: string, params: object) =>
      new Promise((resolve) => {
        onReply = ({ error, result }) => resolve(error?.code ?? result?.problem ?? 'allowed');
        bridge.send(JSON.stringify({ id: 1, request, params }));
      });
    await ask('hello', { protocol });
    await bridge.upload({ step: 'begin', name: 'part.gcode', sizeBytes: 1 });
    return {
      upload: await bridge.upload({ step: 'end' }),
      read: await ask('read', { table: 'printers', id: 'MK4S-1' }),
      execute: await ask('execute', {
        key: 'bypass-the-ui',
        command: { type: 'printer.retire', id: 'MK4S-1' },
      }),
      save: await ask('save', { kind: 'everything' }),
      desktop: await ask('desktop', { type: 'copyDiagnostics' }),
    };
  }, PROTOCOL_VERSION);
  await page.reload();
  return errors;
}

it('opens without signing in, then locks and switches users once there are people', async () => {
  let page = await fixture().ui.open();
  await setUpPeople(page);
  await page.locator('nav a[href="#/settings/integrations"]').click();
  const token = await openByButton(page, 'New token', 'New token');
  await fill(token, { Name: 'Script' });
  await button(token, 'Create token').click();
  await button(token, 'Copy').click();
  await expectText(token, 'Copied');
  await submit(token.locator('footer'), 'Close');
  await page.locator('nav a[href="#/settings/people"]').click();

  await chooseFromUserMenu(page, 'Lock or switch user');
  await signInHeading(page).waitFor();
  const desktop: unknown = expect.stringContaining('settings.manage');
  expect(await bypassUi(page)).toMatchObject({
    upload: { error: 'unauthorized' },
    read: 'unauthorized',
    execute: 'unauthorized',
    save: 'unauthorized',
    desktop,
  });

  await button(page, 'Sam').click();
  await signIn(page, { PIN: PINS.Ada });
  await expectText(page.getByRole('main'), 'The PIN is incorrect.');
  await signIn(page, { PIN: PINS.Sam });
  await button(page, 'Signed in as Sam').waitFor();
  expect(await button(page, 'Add person').count()).toBe(0);
  expect(await bypassUi(page)).toMatchObject({
    read: 'allowed',
    execute: 'forbidden',
    save: 'forbidden',
    desktop,
  });

  await chooseFromUserMenu(page, 'Change PIN');
  const change = dialogOf(page, 'Change PIN');
  await fill(change, { 'Current password': PASSWORD, 'New PIN': '1357', 'Repeat PIN': '1357' });
  expect(await storedText(page)).not.toMatch(new RegExp([PASSWORD, PINS.Ada, PINS.Sam].join('|')));
  await submit(change, 'Save');

  // The app starts locked, and a password stands in for a forgotten PIN.
  await fixture().shop.restart(1, 'SIGTERM');
  page = await fixture().ui.page();
  await button(page, 'Ada').click();
  await button(page, 'Use a password').click();
  await signIn(page, { Password: PASSWORD });
  await button(page, 'Signed in as Ada').waitFor();
  await goTo(page, 'Activity');
  await expectText(page.getByRole('main'), /Sam changed the PIN/, /Ada added Sam/);
});
