/**
 * A workstation that holds what a shop has done in years, on a slow machine: what is done there is
 * on record in the end, once, whatever happens to the window meanwhile, and nothing of before is lost.
 */
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { layRecords } from '../../electron/testing/large-shop/lay.ts';
import { buildMachine, foundingOf } from '../../electron/testing/large-shop/machine.ts';
import { readClusterFile } from '../../electron/cluster-file.ts';
import type { ShopProcesses } from '../../electron/testing/shop-processes.ts';
import { starve } from '../../electron/testing/starve.ts';
import { startJourney } from '../testing/journey.ts';
import { isKeptOnDisk } from '../testing/kept-on-disk.ts';
import {
  button,
  dialogOf,
  fill,
  gone,
  goTo,
  openByButton,
  says,
  sendButton,
  valuesOf,
} from '../testing/pages.ts';

/** The one that is slow; the records are looked at where they are not. */
const SLOW = 1;
const OTHERS = [2, 3] as const;
/** How much slower its pages are, and for how long its program gets no processor after each time that it has one. */
const SLOWER = 6;
const [AWAKE_MS, ASLEEP_MS] = [20, 40];

/** Every workstation has 100,000 finished jobs, 5,000 spools and 200 printers from the start. */
async function layHistory(shop: ShopProcesses): Promise<void> {
  const cluster = await readClusterFile(join(shop.root, 'cluster.json'));
  const places = shop.numbers.map((number) => ({ node: shop.id(number), directory: shop.directory(number) }));
  await layRecords(await buildMachine(foundingOf(cluster)), cluster, places);
}

const journey = startJourney([], { prepare: layHistory });

/** A table of that workstation as it exports it: the rows by their ids. */
async function table(number: number, sheet: string): Promise<ReadonlyMap<string, string>> {
  const response = await fetch(`${journey().shop.url(number)}/api/v2/export/${sheet}`);
  expect(response.status).toBe(200);
  const rows = (await response.text()).trimEnd().split('\r\n').slice(1);
  const byId = new Map(rows.map((row) => [row.slice(0, row.indexOf(',')), row]));
  expect(byId.size).toBe(rows.length);
  return byId;
}

/** Slows down what is shown; whoever shows it is starved apart. */
async function slow(page: Page): Promise<Page> {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWER });
  return page;
}

it('has once what was being saved as its program was killed, and all of before', async () => {
  const { shop, consoles } = journey();
  const before = await table(OTHERS[0], 'jobs');
  expect(before.size).toBeGreaterThan(100_000);
  const page = await slow(await consoles.open(SLOW));
  const feed = starve(shop, SLOW, AWAKE_MS, ASLEEP_MS);
  await goTo(page, 'Jobs');
  const order = { File: 'urgent.gcode', Material: 'PLA', 'Filament needed (g)': '12.5', ID: 'URGENT' };
  const form = await openByButton(page.getByRole('main'), 'New job', 'New job');
  await fill(form, order);

  // Held up, not dead: nobody can have it confirmed.
  for (const number of OTHERS) shop.signal(number, 'SIGSTOP');
  await sendButton(form).click();
  // What was sent, and not only what was typed.
  await expect.poll(() => isKeptOnDisk(shop.directory(SLOW), '"type":"job.create"')).toBe(true);
  await shop.kill(SLOW);
  for (const number of OTHERS) shop.signal(number, 'SIGCONT');
  await shop.start(SLOW);
  const again = dialogOf(await slow(await consoles.reopen(SLOW, page)), 'New job');
  await says(again, 'change could not be confirmed');
  expect(await valuesOf(again, Object.keys(order))).toEqual(order);
  await button(again, 'Check again').click();
  await gone(again);
  feed();

  // As after a power cut: what counts is on the disks.
  await shop.killAll();
  await shop.startAll();
  await shop.untilLed();
  const after = await table(SLOW, 'jobs');
  expect([...before].filter(([id, row]) => after.get(id) !== row)).toEqual([]);
  expect(after.get('URGENT')).toContain('urgent.gcode');
  expect(after.size).toBe(before.size + 1);
});
