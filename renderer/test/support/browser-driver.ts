/** Drives the web UI in a real Chromium, over WebSockets. */
import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core';
import { inject } from 'vitest';
import { launchTestBrowser } from '#build/tools/test/browser.ts';
import { openPopup, createOpener } from '#build/tools/test/page-opener.ts';
import { enforceKeyboardOnly } from './keyboard-only/input-mode.ts';
import { UI_TIMEOUT_MS } from './ui-driver.ts';
import type { UiDriver } from './ui-driver.ts';
import { watchPages } from './page-faults.ts';
import { clearDraftsOnce } from './clear-drafts.ts';
import { signInAsOwner } from '#electron/test/support/owner.ts';

type OpenOptions = Pick<BrowserContextOptions, 'colorScheme' | 'locale'>;

export type BrowserDriver = UiDriver &
  Readonly<{
    /** Opens the workstation's UI with no drafts and waits for `heading` (default: Printers). */
    open: (number: number, options?: OpenOptions, heading?: string) => Promise<Page>;
    /** Opens a page that is not the web UI. */
    openExternal: (url: string) => Promise<Page>;
    /** Crashes the page and resolves with a new tab at its address. */
    crash: (page: Page) => Promise<Page>;
    /** Closes the page and resolves with a new tab at its address. */
    reopen: (page: Page) => Promise<Page>;
  }>;

/** Errors that Chromium logs while the UI tries to reconnect to a killed workstation. */
const RECONNECT_ERRORS =
  /^WebSocket connection to '(ws:\/\/[^/]+)\/console' failed|net::ERR_CONNECTION_(REFUSED|RESET)/;

/** @param url returns a workstation's origin, without a trailing slash */
export async function createBrowserDriver(url: (number: number) => string): Promise<BrowserDriver> {
  const browser: Browser = await launchTestBrowser();
  const contexts = new Map<string, Promise<BrowserContext>>();
  const openers = new Map<BrowserContext, Page>();
  const pages = new Set<Page>();
  const faults: string[] = [];
  const crashed = new WeakSet<Page>();

  /** A workstation's pages share a profile, so they open quickly, but not their session storage. */
  const contextFor = (name: string, options: OpenOptions, prepare: (context: BrowserContext) => void) => {
    const key = `${name} ${JSON.stringify(options)}`;
    const cached = contexts.get(key);
    if (cached) return cached;
    const created = browser.newContext({ viewport: { width: 1280, height: 900 }, ...options });
    contexts.set(key, created);
    return created.then((context) => {
      context.setDefaultTimeout(UI_TIMEOUT_MS);
      prepare(context);
      return context;
    });
  };
  /** Concurrent pages get a process each, as in real use. A lone page reuses a warm one. */
  const blank = async (context: BrowserContext, origin: string | null) => {
    if (origin === null || [...pages].some((page) => page.context() === context)) return context.newPage();
    const opener = openers.get(context) ?? (await createOpener(context, origin));
    openers.set(context, opener);
    return openPopup(opener);
  };
  /** @param origin the workstation's origin; null forces a new process */
  const newPage = async (context: BrowserContext, origin: string | null = null) => {
    const page = await blank(context, origin);
    pages.add(page);
    if (inject('input') === 'keyboard') enforceKeyboardOnly(page);
    return page;
  };

  const replace = async (page: Page, address: string) => {
    const context = page.context();
    await page.close();
    pages.delete(page);
    const replacement = await newPage(context, new URL(address).origin);
    await replacement.goto(address);
    return replacement;
  };

  return {
    async open(number, options = {}, heading = 'Printers') {
      const origin = url(number);
      const socket = `${origin.replace(/^http/, 'ws')}/console`;
      const allowsUrl = ({ protocol, host, href }: URL) =>
        `${protocol}//${host}` === origin || href === socket;
      const fault = (message: string) => faults.push(`workstation ${number}: ${message}`);
      const page = await newPage(
        await contextFor(`${number}`, options, (context) =>
          watchPages(
            context,
            { allowsUrl, ignoredMessages: RECONNECT_ERRORS, mayCrash: (page) => crashed.has(page) },
            fault,
          ),
        ),
        origin,
      );
      await signInAsOwner(page.context(), origin);
      await page.addInitScript(clearDraftsOnce);
      await page.goto(`${origin}/${heading === 'Printers' ? '#/printers' : ''}`);
      await page.getByRole('heading', { level: 1, name: heading }).waitFor();
      return page;
    },
    async crash(page) {
      crashed.add(page);
      const address = page.url();
      // The opener shares the process and would crash too.
      await openers.get(page.context())?.close();
      openers.delete(page.context());
      // A crashing page never responds.
      await page.goto('chrome://crash').catch(() => undefined);
      // Playwright cannot reload a crashed page as a user would, so open a new tab.
      return replace(page, address);
    },
    reopen: (page) => replace(page, page.url()),
    async openExternal(externalUrl) {
      const page = await newPage(await contextFor('elsewhere', {}, () => undefined));
      await page.goto(externalUrl);
      return page;
    },
    takeFaults: () => faults.splice(0),
    async closePages() {
      await Promise.all([...pages].map((page) => page.close()));
      pages.clear();
    },
    close: () => browser.close(),
  };
}
