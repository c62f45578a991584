import type { CommandInput } from '#shared/domain/commands.ts';
import { type BrowserDriver, createBrowserDriver } from './browser-driver.ts';
import { setupShop, type ShopContext, type ShopFixtureOptions } from './shop-fixture.ts';

export type E2eContext = ShopContext<BrowserDriver>;

/** Sets up a shop of headless workstations, whose UIs open in Chromium. */
export const setupE2e = (
  records: readonly CommandInput[] = [],
  options: ShopFixtureOptions = {},
): (() => E2eContext) =>
  setupShop(records, options, (shop) => createBrowserDriver((number) => shop.url(number)));
