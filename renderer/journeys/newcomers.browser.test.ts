/**
 * What only the page of a browser lets be tried of a first run. Which shops are seen is written into its socket; a link
 * arrives in its address, where the app is handed it by the system (electron/desktop/links.desktop.test.ts); and the
 * language is its own, not one of the app's settings.
 */
import { describe, expect, it } from 'vitest';
import type { Page } from 'playwright-core';
import { countEffort } from '../testing/effort.ts';
import { addFirstPrinter, invitationField, invite, isMember, requestAt } from '../testing/joining.ts';
import { hasFocus } from '../testing/keyboard.ts';
import { startNewcomers } from '../testing/newcomers.ts';
import { button, says } from '../testing/pages.ts';

const { newcomer, member } = startNewcomers();

/** This newcomer sees a shop at that place: on loopback nobody is looked for. */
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

it('a shop that is seen is joined with no name and two clicks, with one at the shop', async () => {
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

describe('an invitation', () => {
  it('that a link hands over is filled in, and used when somebody says so', async () => {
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

  it('that is there before anything is known of the shop is filled in as well', async () => {
    const [office, fresh] = await Promise.all([member(), newcomer()]);
    const text = await invite(office);
    await fresh.evaluate((handed) => history.replaceState(null, '', `#/join/${handed}`), text);
    await fresh.reload();
    await says(fresh.getByRole('main'), 'Invitation received.');
    expect(await invitationField(fresh).inputValue()).toBe(text);
  });
});

it('a newcomer is told in German what is in the way, where its window speaks that', async () => {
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

it('the first page speaks the language that somebody chooses there, and so does what follows', async () => {
  const page = await newcomer();
  await button(page, 'Language').click();
  await page.getByRole('menuitemradio', { name: 'Deutsch' }).click();
  await page.getByRole('heading', { level: 1, name: 'Einer Werkstatt beitreten' }).waitFor();
  // What only the app knows of itself is not promised to a browser.
  expect(await button(page, 'Über PrintRaft').count()).toBe(0);
  await page.getByLabel('Name der Werkstatt').fill('Halle');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { level: 1, name: 'Drucker' }).waitFor();
});
