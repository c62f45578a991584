/** The e2e fixture: a shop of real workstations, a UI driver and a check for page errors. */
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, inject } from 'vitest';
import { createShop } from '#electron/test/support/shop-processes.ts';
import type { ShopOptions, ShopProcesses } from '#electron/test/support/shop-processes.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { createDesktopDriver } from './desktop-driver.ts';
import { createBrowserDriver } from './browser-driver.ts';
import type { BrowserDriver } from './browser-driver.ts';
import type { UiDriver } from './ui-driver.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';

export type E2eContext<C extends UiDriver = UiDriver> = Readonly<{
  /** The workstations, numbered from 1. Three by default. */
  shop: ShopProcesses;
  ui: C;
}>;

export type E2eOptions = Pick<ShopOptions, 'names' | 'workstations' | 'env'> &
  Readonly<{
    /** Prepares the data directories before any workstation starts. */
    prepare?: (shop: ShopProcesses) => Promise<void>;
  }>;

/**
 * Starts a shop with these records before a file's tests. After each test, checks that no page logged an
 * error, violated the CSP or contacted another host. The Vitest project selects a browser or three desktop
 * apps.
 */
export function setupE2e(records: readonly CommandInput[] = [], options: E2eOptions = {}): () => E2eContext {
  const isDesktop = inject('host') === 'desktop';
  return registerFixture(records, { ...options, apps: () => isDesktop }, (shop) =>
    isDesktop ? Promise.resolve(createDesktopDriver((number) => shop.app(number))) : openInBrowser(shop),
  );
}

/** Like `setupE2e`, but always uses a browser. */
export function setupBrowserE2e(records: readonly CommandInput[] = []): () => E2eContext<BrowserDriver> {
  return registerFixture(records, {}, openInBrowser);
}

const openInBrowser = (shop: ShopProcesses) => createBrowserDriver((number) => shop.url(number));

function registerFixture<C extends UiDriver>(
  records: readonly CommandInput[],
  { prepare, ...options }: E2eOptions & Pick<ShopOptions, 'apps'>,
  createDriver: (shop: ShopProcesses) => Promise<C>,
): () => E2eContext<C> {
  let context: E2eContext<C> | null = null;
  const getContext = (): E2eContext<C> => {
    if (!context) throw new Error('The shop is not started yet.');
    return context;
  };
  beforeAll(async () => {
    const shop = await createShop(options);
    try {
      await prepare?.(shop);
      await shop.startAll();
      await shop.waitForLeader();
      await seedAsOwner(shop.url(1), records);
      context = { shop, ui: await createDriver(shop) };
    } catch (cause) {
      await shop.stopAll();
      throw cause;
    }
  });
  afterEach(async () => {
    await getContext().ui.closePages();
    expect(getContext().ui.takeFaults()).toEqual([]);
  });
  afterAll(async () => {
    await context?.ui.close();
    await context?.shop.stopAll();
  });
  return getContext;
}

/**
 * Closes the window and reopens it. The desktop app is restarted, because closing its window only hides it.
 */
export async function closeAndReopen({ shop, ui }: E2eContext, number: number, page: Page): Promise<Page> {
  if (inject('host') === 'desktop') await shop.restart(number, 'SIGTERM');
  return ui.reopen(number, page);
}
