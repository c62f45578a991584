/** Onboarding with a discovered shop, an invitation link or another language. */
import { describe, expect, it } from 'vitest';
import type { Page } from 'playwright-core';
import { countInteractions } from '../support/count-interactions.ts';
import {
  addFirstPrinter,
  invitationField,
  invite,
  waitUntilJoined,
  joinRequest,
} from '../support/joining.ts';
import { hasFocus } from '../support/keyboard.ts';
import { setupOnboarding } from '../support/onboarding-fixture.ts';
import { button, expectText } from '../support/pages.ts';

const { joiner: openJoiner, member } = setupOnboarding();

/** Fakes a discovered shop at that address, since discovery is off on loopback. */
async function fakeDiscoveredShop(page: Page, peerAddress: string): Promise<void> {
  const [host, port] = peerAddress.split(':');
  const address = { host, port: Number(port) };
  const shops = [{ clusterId: 'seen', shop: 'Northside', workstations: [{ name: 'Office', address }] }];
  await page.routeWebSocket('**/console', (route) => {
    const server = route.connectToServer();
    server.onMessage((text) =>
      route.send(String(text).replaceAll('"shops":[]', `"shops":${JSON.stringify(shops)}`)),
    );
    route.onMessage((text) => {
      const request = JSON.parse(String(text)) as { params?: { action?: { action: string; name: string } } };
      const { action } = request.params ?? {};
      if (action?.action !== 'join') server.send(text);
      else
        server.send(
          JSON.stringify({
            ...request,
            params: { action: { action: 'joinAt', name: action.name, address } },
          }),
        );
    });
  });
  await page.reload();
}

it('joins a discovered shop with two clicks and one approval', async () => {
  const [office, joiner] = await Promise.all([member(), openJoiner()]);
  await fakeDiscoveredShop(joiner, office.peerAddress);
  const shops = joiner.getByRole('region', { name: 'Shops on this network' });
  await expectText(shops, 'Northside', '1 computer found at 127.0.0.1');
  const interactionCounts = await Promise.all([joiner, office].map(countInteractions));
  await button(shops, 'Join Northside').click();
  await button(joiner, 'Codes match').click();
  await button(joinRequest(office), 'Approve').click();
  await waitUntilJoined(joiner);
  expect(await Promise.all(interactionCounts.map((interactions) => interactions()))).toEqual([
    { clicks: 2, fields: 0 },
    { clicks: 1, fields: 0 },
  ]);
  await addFirstPrinter(joiner);
});

describe('invitation link', () => {
  it('prefills the invitation and waits for the user to submit it', async () => {
    const [office, joiner] = await Promise.all([member(), openJoiner()]);
    const text = await invite(office);
    await joiner.evaluate(
      (invitation) => location.assign(`#/join/${encodeURIComponent(invitation)}`),
      `printraft://join/${text}`,
    );
    const field = invitationField(joiner);
    await expectText(joiner.getByRole('main'), 'Invitation received.');
    expect(await field.inputValue()).toBe(text);
    expect(joiner.url()).not.toContain('PR1');
    await hasFocus(field);
    await joiner.keyboard.press('Enter');
    await waitUntilJoined(joiner);
  });

  it('prefills the invitation on initial page load', async () => {
    const [office, joiner] = await Promise.all([member(), openJoiner()]);
    const text = await invite(office);
    await joiner.evaluate((invitation) => history.replaceState(null, '', `#/join/${invitation}`), text);
    await joiner.reload();
    await expectText(joiner.getByRole('main'), 'Invitation received.');
    expect(await invitationField(joiner).inputValue()).toBe(text);
  });
});

it('shows join errors in German', async () => {
  const joiner = await openJoiner();
  await joiner.evaluate(() => localStorage.setItem('printraft.language', 'de'));
  await joiner.reload();
  await button(joiner, 'Einer beitreten').click();
  await joiner.getByLabel('Einladung').fill('PR1-nonsense');
  await button(joiner, 'Einladung nutzen').click();
  const joining = joiner.getByRole('region', { name: 'Beitritt' });
  await expectText(joining, /Das Ende oder ein Teil der Einladung fehlt/);
  await button(joining, 'Zurück').click();
  await joiner.getByLabel('Adresse eines ihrer Computer').fill('127.0.0.1:1');
  await button(joiner, 'Verbinden').click();
  await expectText(joining, /Keine Verbindung zu einem Computer unter 127\.0\.0\.1:1/);
});

it('keeps the language chosen during onboarding', async () => {
  const page = await openJoiner();
  await button(page, 'Language').click();
  await page.getByRole('menuitemradio', { name: 'Deutsch' }).click();
  await page.getByRole('heading', { level: 1, name: 'Willkommen bei PrintRaft' }).waitFor();
  // The About dialog is desktop only.
  expect(await button(page, 'Über PrintRaft').count()).toBe(0);
  await page.getByLabel('Name der Werkstatt').fill('Halle');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { level: 1, name: 'Heute' }).waitFor();
});
