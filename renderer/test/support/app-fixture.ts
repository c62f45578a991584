import type { CommandInput } from '#shared/domain/commands.ts';
import { createDesktopDriver } from './desktop-driver.ts';
import { setupShop, type ShopFixtureOptions } from './shop-fixture.ts';

/** Sets up a shop in which workstation 1 is the desktop app. Any others are headless. */
export const setupApp = (records: readonly CommandInput[] = [], options: ShopFixtureOptions = {}) =>
  setupShop(records, { ...options, apps: (number) => number === 1 }, (shop) =>
    Promise.resolve(createDesktopDriver(() => shop.app(1))),
  );
