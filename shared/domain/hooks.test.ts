import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { HOOKS } from './apply.ts';
import { Draft } from './state/draft.ts';
import { drain } from './steps.ts';
import { commandLogs } from './testing/commands.ts';
import { connectedLogs, outcomeLogs, usageLogs } from './testing/connected.ts';
import { libraryLogs } from './testing/library-logs.ts';
import { orderLogs, orderLogShop } from './testing/order-logs.ts';
import { ShopFixture } from './testing/shop-fixture.ts';
import { WALKTHROUGH_LOG } from './testing/walkthrough.ts';

/** Runs every hook after every command, and collects the writes that its row does not allow. */
function watchHooks(): Set<string> {
  onTestFinished(() => void vi.restoreAllMocks());
  const faults = new Set<string>();
  vi.spyOn(Draft.prototype, 'hasTouched').mockReturnValue(true);
  const writers = (['put', 'remove', 'updateArchived'] as const).map((name) =>
    vi.spyOn(Draft.prototype, name),
  );
  for (const [name, hook] of Object.entries(HOOKS)) {
    const { watches, writes, run } = hook;
    vi.spyOn(hook, 'run').mockImplementation((draft, context) => {
      const touched = new Set(draft.touched().map(({ table }) => table));
      for (const writer of writers) writer.mockClear();
      const steps = run(draft, context);
      if (steps) drain(steps);
      for (const table of writers.flatMap(({ mock }) => mock.calls.map(([written]) => written))) {
        if (!writes.includes(table)) faults.add(`${name} writes ${table}`);
        if (watches !== 'any' && !watches.some((candidate) => touched.has(candidate)))
          faults.add(`${name} reacts to ${[...touched].join()}`);
      }
    });
  }
  return faults;
}

it('each hook reacts only to the tables that it watches, and writes only those that it names', async () => {
  const anyLog = fc.oneof(commandLogs, connectedLogs, usageLogs, outcomeLogs, libraryLogs);
  const logs = await fc.sample(anyLog, { numRuns: 15, seed: 1 });
  const faults = watchHooks();
  for (const log of [WALKTHROUGH_LOG, ...logs]) {
    const shop = new ShopFixture();
    for (const command of log) shop.try(command);
  }
  for (const steps of await fc.sample(orderLogs, { numRuns: 6, seed: 1 })) {
    const shop = orderLogShop();
    for (const step of steps) shop.try(step(shop));
  }
  expect([...faults]).toEqual([]);
});
