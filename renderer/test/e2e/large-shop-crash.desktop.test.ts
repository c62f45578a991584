/**
 * A slow workstation with years of data: a change is recorded exactly once despite a crash, and no existing
 * data is lost.
 */
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { writeDataDirectories } from '#electron/test/support/large-shop/data-directories.ts';
import { buildMachine, toBootstrapRecord } from '#electron/test/support/large-shop/machine.ts';
import { readClusterFile } from '#electron/node/config/cluster-file.ts';
import type { ShopProcesses } from '#electron/test/support/shop-processes.ts';
import { starve } from '#electron/test/support/starve.ts';
import { setupApp } from '../support/app-fixture.ts';
import { isInLocalStorageOnDisk } from '../support/local-storage-on-disk.ts';
import {
  button,
  dialogOf,
  fill,
  waitForDetached,
  goTo,
  openByButton,
  expectText,
  submitButton,
  valuesOf,
} from '../support/pages.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';

/** The throttled workstation, which is the app. */
const SLOW = 1;
const OTHERS = [2, 3] as const;
/** CPU throttling rate of its pages, then the run and pause intervals of its process. */
const THROTTLE_RATE = 6;
const AWAKE_MS = 20;
const ASLEEP_MS = 40;

/** Fifty times what stays out of the archive. Each takes milliseconds to build, so more would take minutes. */
const FINISHED_JOBS = 10_000;

/** Every workstation has the finished jobs, 5,000 spools and 200 printers from the start. */
async function seedHistory(shop: ShopProcesses): Promise<void> {
  const cluster = await readClusterFile(join(shop.root, 'cluster.json'));
  const targets = shop.numbers.map((number) => ({
    node: shop.id(number),
    directory: shop.directory(number),
  }));
  await writeDataDirectories(await buildMachine(toBootstrapRecord(cluster), FINISHED_JOBS), cluster, targets);
}

const fixture = setupApp([], { prepare: seedHistory, workstations: 3 });

/** Returns a workstation's CSV export as rows by id. */
async function exportRows(number: number, sheet: string): Promise<ReadonlyMap<string, string>> {
  const response = await fetchAsOwner(`${fixture().shop.url(number)}/api/v2/export/${sheet}`);
  expect(response.status).toBe(200);
  const rows = (await response.text()).trimEnd().split('\r\n').slice(1);
  const byId = new Map(rows.map((row) => [row.slice(0, row.indexOf(',')), row]));
  expect(byId.size).toBe(rows.length);
  return byId;
}

/** Throttles the renderer. The main process is throttled separately. */
async function throttle(page: Page): Promise<Page> {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: THROTTLE_RATE });
  return page;
}

it('saves an in-flight job exactly once after a kill and keeps all existing jobs', async () => {
  const { shop, ui } = fixture();
  const before = await exportRows(OTHERS[0], 'jobs');
  expect(before.size).toBeGreaterThan(FINISHED_JOBS);
  const page = await throttle(await ui.open());
  const stopStarving = starve(shop, SLOW, AWAKE_MS, ASLEEP_MS);
  await goTo(page, 'Jobs');
  const order = { File: 'urgent.gcode', Material: 'PLA', 'Filament needed (g)': '12.5', ID: 'URGENT' };
  const form = await openByButton(page.getByRole('main'), 'New job', 'New job');
  await fill(form, order);

  // Pause the other nodes so the command cannot commit.
  for (const number of OTHERS) shop.signal(number, 'SIGSTOP');
  await submitButton(form).click();
  // Wait until the command is persisted, not just the field values.
  await expect.poll(() => isInLocalStorageOnDisk(shop.directory(SLOW), '"type":"job.create"')).toBe(true);
  await shop.kill(SLOW);
  for (const number of OTHERS) shop.signal(number, 'SIGCONT');
  await shop.start(SLOW);
  const restored = dialogOf(await throttle(await ui.page()), 'New job');
  await expectText(restored, 'change could not be confirmed');
  expect(await valuesOf(restored, Object.keys(order))).toEqual(order);
  await button(restored, 'Check again').click();
  await waitForDetached(restored);
  stopStarving();

  // Simulate a power cut: committed entries must be on disk.
  await shop.killAll();
  await shop.startAll();
  await shop.waitForLeader();
  const after = await exportRows(SLOW, 'jobs');
  expect([...before].filter(([id, row]) => after.get(id) !== row)).toEqual([]);
  expect(after.get('URGENT')).toContain('urgent.gcode');
  expect(after.size).toBe(before.size + 1);
});
