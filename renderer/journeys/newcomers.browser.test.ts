/**
 * Onboarding cases that need a browser: discovered shops are injected into the WebSocket, deep links arrive
 * in the URL, and the language is stored by the page rather than the desktop app.
 */
import { describe, expect, it } from 'vitest';
import type { Page } from 'playwright-core';
import { countEffort } from '../testing/effort.ts';
import { addFirstPrinter, invitationField, invite, isMember, requestAt } from '../testing/joining.ts';
import { hasFocus } from '../testing/keyboard.ts';
import { startNewcomers } from '../testing/newcomers.ts';
import { button, says } from '../testing/pages.ts';

const { newcomer, member } = startNewcomers();

/** Fakes a discovered shop at that address, since discovery is off on loopback. */
async function sees(page: Page, link: string): Promise<void> {
  const [host, port] = link.split(':');
  const address = { host, port: Number(port) };
  const shops = [{ clusterId: 'seen', shop: 'Northside', workstations: [{ name: 'Office', address }] }];
  await page.routeWebSocket('**/console', (route) => {
    const server = route.connectToServer();
    server.onMessage((text) =>
      route.send(String(text).replaceAll('"shops":[]', `"shops":${JSON.stringify(shops)}`)),
    );
    route.onMessage((text) => {
      const asked = JSON.parse(String(text)) as { params?: { action?: { action: string; name: string } } };
      const { action } = asked.params ?? {};
      if (action?.action !== 'join') server.send(text);
      else
        server.send(
          JSON.stringify({ ...asked, params: { action: { action: 'joinAt', name: action.name, address } } }),
        );
    });
  });
  await page.reload();
}

it("joins a discovered shop with two clicks and one approval", async () => {
  const [office, fresh] = await Promise.all([member(), newcomer()]);
  await sees(fresh, office.link);
  const shops = fresh.getByRole('region', { name: 'Shops on this network' });
  await says(shops, 'Northside', '1 workstation found at 127.0.0.1');
  const efforts = await Promise.all([fresh, office].map(countEffort));
  await button(shops, 'Join Northside').click();
  await button(fresh, 'Codes match').click();
  await button(requestAt(office), 'Approve').click();
  await isMember(fresh);
  expect(await Promise.all(efforts.map((effort) => effort()))).toEqual([
    { clicks: 2, fields: 0 },
    { clicks: 1, fields: 0 },
  ]);
  await addFirstPrinter(fresh);
});

describe("invitation link", () => {
  it("prefills the invitation and waits for the user to submit it", async () => {
    const [office, fresh] = await Promise.all([member(), newcomer()]);
    const text = await invite(office);
    await fresh.evaluate(
      (handed) => location.assign(`#/join/${encodeURIComponent(handed)}`),
      `printraft://join/${text}`,
    );
    const field = invitationField(fresh);
    await says(fresh.getByRole('main'), 'Invitation received.');
    expect(await field.inputValue()).toBe(text);
    expect(fresh.url()).not.toContain('PR1');
    await hasFocus(field);
    await fresh.keyboard.press('Enter');
    await isMember(fresh);
  });

  it("prefills the invitation on initial page load", async () => {
    const [office, fresh] = await Promise.all([member(), newcomer()]);
    const text = await invite(office);
    await fresh.evaluate((handed) => history.replaceState(null, '', `#/join/${handed}`), text);
    await fresh.reload();
    await says(fresh.getByRole('main'), 'Invitation received.');
    expect(await invitationField(fresh).inputValue()).toBe(text);
  });
});

it("shows join errors in German", async () => {
  const fresh = await newcomer();
  await fresh.evaluate(() => localStorage.setItem('printraft.language', 'de'));
  await fresh.reload();
  await fresh.getByLabel('Einladung').fill('PR1-nonsense');
  await button(fresh, 'Einladung nutzen').click();
  const joining = fresh.getByRole('region', { name: 'Beitritt' });
  await says(joining, /Das Ende oder ein Teil der Einladung fehlt/);
  await button(joining, 'Zurück').click();
  await fresh.getByLabel('Adresse eines Arbeitsplatzes').fill('127.0.0.1:1');
  await button(fresh, 'Verbinden').click();
  await says(joining, /Keine Verbindung zu einem Arbeitsplatz unter 127\.0\.0\.1:1/);
});

it("keeps the language chosen during onboarding", async () => {
  const page = await newcomer();
  await button(page, 'Language').click();
  await page.getByRole('menuitemradio', { name: 'Deutsch' }).click();
  await page.getByRole('heading', { level: 1, name: 'Einer Werkstatt beitreten' }).waitFor();
  // The About dialog is desktop only.
  expect(await button(page, 'Über PrintRaft').count()).toBe(0);
  await page.getByLabel('Name der Werkstatt').fill('Halle');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { level: 1, name: 'Drucker' }).waitFor();
});
