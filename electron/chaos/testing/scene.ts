/** Runs a shop under load, injects faults and verifies the final state. */
import { onTestFinished } from 'vitest';
import { type Load, startLoad } from '../../testing/load/load.ts';
import { shownBy } from '../../testing/load/shown.ts';
import { type Disturbance, verdict } from '../../testing/load/verdict.ts';
import { type ShopOptions, type ShopProcesses, startShop } from '../../testing/shop-processes.ts';

export type Scene = Readonly<{
  shop: ShopProcesses;
  load: Load;
  /** Injects a fault, then waits until all workstations have a leader and accept writes again. */
  disturb(act: () => Promise<void>): Promise<void>;
  /** Stops the load and resolves with a description of each violation. */
  conclude(): Promise<string[]>;
}>;

/** Starts three workstations, 16 writers and 4 readers. Cleans up when the test finishes. */
export async function openScene(options: ShopOptions = {}): Promise<Scene> {
  const shop = await startShop(options);
  onTestFinished(() => shop.stopAll());
  const urls = shop.numbers.map((number) => shop.url(number));
  const load = await startLoad({ urls, writers: 16, readers: 4 });
  const disturbances: Disturbance[] = [];
  return {
    shop,
    load,
    async disturb(act) {
      const from = performance.now();
      await act();
      await shop.startAll();
      await shop.untilLed();
      await shownBy(shop);
      disturbances.push({ from, to: performance.now() });
      await load.acknowledge(200);
    },
    async conclude() {
      const history = await load.end();
      return verdict(history, await shownBy(shop), disturbances);
    },
  };
}
