/** A shop of real workstations for a file's tests, with a UI driver and a check for page errors. */
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { createShop } from '#electron/test/support/shop-processes.ts';
import type { ShopOptions, ShopProcesses } from '#electron/test/support/shop-processes.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import type { UiDriver } from './ui-driver.ts';

export type ShopContext<C extends UiDriver> = Readonly<{
  /** The workstations, numbered from 1. One by default. */
  shop: ShopProcesses;
  ui: C;
}>;

export type ShopFixtureOptions = Pick<ShopOptions, 'names' | 'workstations' | 'env'> &
  Readonly<{
    /** Prepares the data directories before any workstation starts. */
    prepare?: (shop: ShopProcesses) => Promise<void>;
  }>;

/**
 * Starts a shop with these records before a file's tests. After each test, checks that no page logged an
 * error, violated the CSP or contacted another host.
 */
export function setupShop<C extends UiDriver>(
  records: readonly CommandInput[],
  { prepare, workstations = 1, ...options }: ShopFixtureOptions & Pick<ShopOptions, 'apps'>,
  createDriver: (shop: ShopProcesses) => Promise<C>,
): () => ShopContext<C> {
  let context: ShopContext<C> | null = null;
  const getContext = (): ShopContext<C> => {
    if (!context) throw new Error('The shop is not started yet.');
    return context;
  };
  beforeAll(async () => {
    const shop = await createShop({ workstations, ...options });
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
