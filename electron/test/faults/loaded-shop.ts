/** Runs a shop under load, injects faults and verifies the final state. */
import { onTestFinished } from 'vitest';
import { type Load, startLoad } from '../support/load/load.ts';
import { fetchAllLists } from '../support/load/fetch-lists.ts';
import { type FaultWindow, findViolations } from '../support/load/violations.ts';
import { type ShopOptions, type ShopProcesses, startShop } from '../support/shop-processes.ts';

export type LoadedShop = Readonly<{
  shop: ShopProcesses;
  load: Load;
  /** Injects a fault, then waits until all workstations have a leader and accept writes again. */
  injectFault(inject: () => Promise<void>): Promise<void>;
  /** Stops the load and resolves with a description of each violation. */
  verify(): Promise<string[]>;
}>;

/** Starts three workstations, 16 writers and 4 readers. Cleans up when the test finishes. */
export async function startLoadedShop(options: ShopOptions = {}): Promise<LoadedShop> {
  const shop = await startShop(options);
  onTestFinished(() => shop.stopAll());
  const urls = shop.numbers.map((number) => shop.url(number));
  const load = await startLoad({ urls, writers: 16, readers: 4 });
  const faultWindows: FaultWindow[] = [];
  return {
    shop,
    load,
    async injectFault(inject) {
      const from = performance.now();
      await inject();
      await shop.startAll();
      await shop.waitForLeader();
      await fetchAllLists(shop);
      faultWindows.push({ from, to: performance.now() });
      await load.waitForAcks(200);
    },
    async verify() {
      const history = await load.end();
      return findViolations(history, await fetchAllLists(shop), faultWindows);
    },
  };
}
