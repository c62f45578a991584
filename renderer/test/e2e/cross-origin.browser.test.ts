import type { Page } from 'playwright-core';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { runCli } from '#electron/cli/testing/run-cli.ts';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { openV1, signInAsOwner } from '#electron/test/support/owner.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { fetchRecords } from '../support/rest-records.ts';
import { serveThirdPartySite } from '../support/third-party-site.ts';
import type { ThirdPartySite } from '../support/third-party-site.ts';

const fixture = setupE2e([
  { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: 'secret' },
]);

let site: ThirdPartySite;
beforeAll(async () => {
  site = await serveThirdPartySite();
});
afterAll(() => site.close());

/** Whether the page can open the UI WebSocket. */
function opensSocket(page: Page, origin: string): Promise<boolean> {
  return page.evaluate(
    (address) =>
      new Promise<boolean>((resolve) => {
        const socket = new WebSocket(address);
        socket.onopen = () => resolve(true);
        socket.onerror = () => resolve(false);
      }),
    `${origin.replace(/^http/, 'ws')}/console`,
  );
}

type Call = Readonly<{ path: string; method: string; type?: string; mode: RequestMode; body?: string }>;

/** Returns the response text, or null if the browser blocks the request. */
function fetchText(
  page: Page,
  origin: string,
  { path, method, type, mode, body }: Call,
): Promise<string | null> {
  const headers: Record<string, string> = type === undefined ? {} : { 'content-type': type };
  return page.evaluate(
    async ({ url, ...init }) => {
      try {
        return await (await fetch(url, init)).text();
      } catch {
        return null;
      }
    },
    { url: origin + path, method, mode, headers, body: body ?? null },
  );
}

const body = JSON.stringify({
  id: 'EVIL-1',
  manufacturer: 'Evil',
  company: 'Evil',
  model: 'X',
  maker: 'Evil',
});
const READS: readonly Call[] = [
  '/api/v1/printers',
  '/api/v1/jobs?consistency=local',
  '/NodeStatus',
  '/peers',
].flatMap((path) => (['cors', 'no-cors'] as const).map((mode): Call => ({ path, method: 'GET', mode })));
const WRITES: readonly Call[] = (
  [
    ['application/json', 'cors'],
    ['text/plain', 'no-cors'],
    ['application/x-www-form-urlencoded', 'no-cors'],
    ['text/plain', 'cors'],
  ] as const
).map(([type, mode]) => ({ path: '/api/v1/printers', method: 'POST', type, mode, body }));

beforeEach(() => openV1(fixture().shop.url(1)));

it("allows the UI's own origin to connect and read", async () => {
  const { shop, ui } = fixture();
  const page = await ui.open(1);
  expect(await opensSocket(page, shop.url(1))).toBe(true);
  for (const call of READS.filter(({ mode }) => mode === 'cors')) {
    expect(await fetchText(page, shop.url(1), call)).not.toBeNull();
  }
  expect(await fetchText(page, shop.url(1), READS[0]!)).toContain('MK4S-1');
});

it('signs in through the local file that `printraft open` gives the browser', async () => {
  const { shop, ui } = fixture();
  const runtime = await createTempDir();
  await runCli('', ['open', '--data', shop.directory(1)], '', {
    BROWSER: 'true',
    PRINTRAFT_RUNTIME_DIR: runtime,
  });
  const page = await ui.openExternal('about:blank');
  await page.context().clearCookies();
  await page.goto(pathToFileURL(join(runtime, 'sign-in.html')).href, { waitUntil: 'commit' });
  await page.getByRole('heading', { level: 1, name: 'Today' }).waitFor();
});

describe.each(['127.0.0.1', 'localhost'])('a cross-origin page on %s', (host) => {
  /** The browser is signed in, so only the origin checks stand in the way. */
  const open = async () => {
    const { shop, ui } = fixture();
    const page = await ui.openExternal(`http://${host}:${site.port}/`);
    await signInAsOwner(page.context(), shop.url(1));
    return page;
  };

  it('cannot open the UI WebSocket', async () => {
    const page = await open();
    expect(await opensSocket(page, fixture().shop.url(1))).toBe(false);
  });

  it('cannot read responses', async () => {
    const { shop } = fixture();
    const page = await open();
    for (const call of READS) expect((await fetchText(page, shop.url(1), call)) ?? '').toBe('');
  });

  it('cannot write by script or form', async () => {
    const { shop } = fixture();
    const before = await fetchRecords(shop, 1);
    const page = await open();
    for (const call of WRITES) expect((await fetchText(page, shop.url(1), call)) ?? '').toBe('');
    const pendingResponse = page.waitForResponse((response) => response.request().method() === 'POST');
    await page.evaluate(
      (action) => {
        const form = document.createElement('form');
        Object.assign(form, { action, method: 'post', enctype: 'text/plain' });
        document.body.append(form);
        form.submit();
      },
      `${shop.url(1)}/api/v1/printers`,
    );
    expect((await pendingResponse).status()).toBe(403);
    expect(await fetchRecords(shop, 1)).toBe(before);
  });

  it('cannot frame the UI', async () => {
    const { shop } = fixture();
    const page = await open();
    const pendingResponse = page.waitForResponse((response) => response.url().startsWith(shop.url(1)));
    await page.evaluate(
      (src) => {
        const frame = document.createElement('iframe');
        frame.src = src;
        document.body.append(frame);
      },
      `${shop.url(1)}/`,
    );
    expect((await pendingResponse).status()).toBe(403);
  });

  it('can link to the UI', async () => {
    const { shop } = fixture();
    const page = await open();
    await page.evaluate(
      (href) => {
        const link = document.createElement('a');
        Object.assign(link, { href, textContent: 'PrintRaft' });
        document.body.append(link);
      },
      `${shop.url(1)}/`,
    );
    await page.getByRole('link', { name: 'PrintRaft' }).click();
    await page.getByRole('heading', { level: 1, name: 'Today' }).waitFor();
  });
});
