/** The e2e fixture: a shop of real workstations, a UI driver and a check for page errors. */
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, inject } from 'vitest';
import { fillShop } from '../../electron/demo-fill.ts';
import { createShop } from '../../electron/testing/shop-processes.ts';
import type { ShopOptions, ShopProcesses } from '../../electron/testing/shop-processes.ts';
import type { CommandInput } from '../../shared/domain/commands.ts';
import { openAppConsoles } from './app-consoles.ts';
import { openBrowserConsoles } from './browser-consoles.ts';
import type { BrowserConsoles } from './browser-consoles.ts';
import type { Consoles } from './consoles.ts';

export type Journey<C extends Consoles = Consoles> = Readonly<{
  /** The workstations, numbered from 1. Three by default. */
  shop: ShopProcesses;
  consoles: C;
}>;

export type JourneyOptions = Pick<ShopOptions, 'called' | 'workstations'> &
  Readonly<{
    /** Prepares the data directories before any workstation starts. */
    prepare?: (shop: ShopProcesses) => Promise<void>;
  }>;

/**
 * Starts a shop with these records before a file's tests. After each test, checks that no page logged an
 * error, violated the CSP or contacted another host. The Vitest project selects a browser or three desktop
 * apps.
 */
export function startJourney(
  records: readonly CommandInput[] = [],
  options: JourneyOptions = {},
): () => Journey {
  const isDesktop = inject('world') === 'desktop';
  return walk(records, { ...options, apps: () => isDesktop }, (shop) =>
    isDesktop ? Promise.resolve(openAppConsoles((number) => shop.app(number))) : openInBrowser(shop),
  );
}

/** Like `setupE2e`, but always uses a browser. */
export function startBrowserJourney(records: readonly CommandInput[] = []): () => Journey<BrowserConsoles> {
  return walk(records, {}, openInBrowser);
}

const openInBrowser = (shop: ShopProcesses) => openBrowserConsoles((number) => shop.url(number));

function walk<C extends Consoles>(
  records: readonly CommandInput[],
  { prepare, ...options }: JourneyOptions & Pick<ShopOptions, 'apps'>,
  openConsoles: (shop: ShopProcesses) => Promise<C>,
): () => Journey<C> {
  let journey: Journey<C> | null = null;
  const here = (): Journey<C> => {
    if (!journey) throw new Error('The shop is not started yet.');
    return journey;
  };
  beforeAll(async () => {
    const shop = await createShop(options);
    try {
      await prepare?.(shop);
      await shop.startAll();
      await shop.untilLed();
      await fillShop(shop.url(1), records);
      journey = { shop, consoles: await openConsoles(shop) };
    } catch (cause) {
      await shop.stopAll();
      throw cause;
    }
  });
  afterEach(async () => {
    await here().consoles.closePages();
    expect(here().consoles.takeFaults()).toEqual([]);
  });
  afterAll(async () => {
    await journey?.consoles.close();
    await journey?.shop.stopAll();
  });
  return here;
}

/**
 * Closes the window and reopens it. The desktop app is restarted, because closing its window only hides it.
 */
export async function closeAndOpen({ shop, consoles }: Journey, number: number, page: Page): Promise<Page> {
  if (inject('world') === 'desktop') await shop.restart(number, 'SIGTERM');
  return consoles.reopen(number, page);
}
