/** A tablet on the LAN: opens a pairing link in a real browser. */
import { fileURLToPath } from 'node:url';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { launchTestBrowser } from '#build/tools/test/browser.ts';
import { addToken } from '#electron/http/auth/testing/sessions.ts';
import { serveLan, type LanTestServer } from '#electron/test/support/lan-server.ts';
import { serveThirdPartySite, type ThirdPartySite } from '../support/third-party-site.ts';

const DIST = process.env.PRINTRAFT_TEST_DIST ?? fileURLToPath(new URL('../../../dist', import.meta.url));

let browser: Browser;
let served: LanTestServer;
let tablet: BrowserContext;
let page: Page;
let origin: string;
/** Requested URLs and page errors. */
let requestedUrls: string[];
let pageErrors: string[];

beforeAll(async () => {
  browser = await launchTestBrowser();
});
afterAll(() => browser.close());
beforeEach(async () => {
  served = await serveLan({ uiDirectory: `${DIST}/renderer`, build: 'another' });
  origin = `https://${served.own}`;
  // Assume that the user has verified the certificate fingerprint.
  tablet = await browser.newContext({ ignoreHTTPSErrors: true });
  page = await tablet.newPage();
  requestedUrls = [];
  pageErrors = [];
  page.on('request', (request) => requestedUrls.push(request.url()));
  page.on('pageerror', (error) => pageErrors.push(error.message));
  page.on('console', (message) => {
    if (/content security policy/i.test(message.text())) pageErrors.push(message.text());
  });
});
afterEach(async () => {
  await tablet.close();
  await served.close();
  expect(pageErrors).toEqual([]);
});

const homeHeading = () => page.getByRole('heading', { level: 1, name: 'Today' });
const noAccessHeading = () => page.getByRole('heading', { name: 'Sign in to PrintRaft' });
const addPrinter = (id: string) =>
  served.solo.execute({ type: 'printer.create', id, maker: 'Prusa', model: 'MK4S', note: '' });

describe('token URL', () => {
  it('opens the live UI and hides the token from the URL and from scripts', async () => {
    const { token } = await addToken(served.auth, 'operator');
    await page.goto(`${origin}/#token=${token}`);
    await homeHeading().waitFor();
    await page.getByRole('link', { name: 'Printers', exact: true }).click();
    await addPrinter('MK4S-1');
    await page.getByText('MK4S-1').first().waitFor();
    expect(page.url()).not.toContain(token);
    expect(
      await page.evaluate(() => document.cookie + JSON.stringify(Object.entries(localStorage))),
    ).not.toContain(token);
    // The token is not in the history either.
    await page.goBack().catch(() => null);
    expect(page.url()).not.toContain(token);
    expect(requestedUrls.filter((url) => url.split('#')[0]?.includes(token))).toEqual([]);

    const again = await tablet.newPage();
    await again.goto(origin);
    await again.getByRole('heading', { level: 1, name: 'Today' }).waitFor();
  });

  it("replaces the browser's existing device session", async () => {
    const first = await addToken(served.auth, 'operator');
    await page.goto(`${origin}/#token=${first.token}`);
    await homeHeading().waitFor();
    const second = await addToken(served.auth, 'operator');
    const other = await tablet.newPage();
    await other.goto(`${origin}/#token=${second.token}`);
    await other.getByRole('heading', { level: 1, name: 'Today' }).waitFor();
    await expect.poll(() => other.url()).not.toContain(second.token);
    await served.solo.execute({ type: 'token.revoke', id: first.id });
    await other.reload();
    await other.getByRole('heading', { level: 1, name: 'Today' }).waitFor();
  });
});

describe('without a valid token', () => {
  it('shows instructions, rejects a bad token and accepts a pasted one', async () => {
    const { token } = await addToken(served.auth, 'operator');
    await page.goto(origin);
    await noAccessHeading().waitFor();
    await page.getByText('scan the QR code').waitFor();
    await page.getByLabel('Token').fill('nonsense');
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByText(/^The token is invalid/).waitFor();
    await page.getByLabel('Token').fill(` ${origin}/#token=${token} `);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await homeHeading().waitFor();
  });
});

describe('a cross-site page', () => {
  let site: ThirdPartySite;
  // Another port on 127.0.0.1 would still be same-site.
  const crossSiteOrigin = () => `http://localhost:${site.port}`;
  beforeAll(async () => {
    site = await serveThirdPartySite();
  });
  afterAll(() => site.close());

  it('cannot read, write or open a socket despite the cookie', async () => {
    const { token } = await addToken(served.auth, 'operator');
    await page.goto(`${origin}/#token=${token}`);
    await homeHeading().waitFor();
    const evil = await tablet.newPage();
    await evil.goto(crossSiteOrigin());
    const outcomes = await evil.evaluate(async (at) => {
      const body = JSON.stringify({ id: 'EVIL-1', company: 'a', model: 'b' });
      const tryFetch = async (init: RequestInit) =>
        fetch(`${at}/api/v1/printers`, { credentials: 'include', ...init }).then(
          (response) => (response.type === 'opaque' ? 'opaque' : 'read'),
          () => 'refused',
        );
      return [
        await tryFetch({}),
        await tryFetch({ method: 'POST', mode: 'no-cors', body, headers: { 'content-type': 'text/plain' } }),
        await tryFetch({ method: 'POST', body, headers: { 'content-type': 'application/json' } }),
        await new Promise<string>((resolve) => {
          const socket = new WebSocket(`${at.replace('https', 'wss')}/console`);
          socket.onopen = () => resolve('open');
          socket.onerror = () => resolve('refused');
        }),
      ];
    }, origin);
    expect(outcomes).toEqual(['refused', 'refused', 'refused', 'refused']);
    expect(served.solo.shop.printers.size).toBe(0);
  });

  it('can link to the UI on an authorised device', async () => {
    const { token } = await addToken(served.auth, 'operator');
    await page.goto(`${origin}/#token=${token}`);
    await homeHeading().waitFor();
    await page.goto(crossSiteOrigin());
    await page.evaluate((at) => location.assign(at), origin);
    await homeHeading().waitFor();
  });
});
