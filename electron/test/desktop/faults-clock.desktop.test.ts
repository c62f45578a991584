/** System sleep and wall-clock changes. */
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { printerOf } from '#renderer/test/support/pages.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { startShop } from '../support/shop-processes.ts';
import type { ShopProcesses } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';
import { evalInMain } from '../../desktop/testing/main-process.ts';
import { showPrinters } from '../../desktop/testing/solo-app.ts';
import { fetchAsOwner } from '../support/owner.ts';

/** The desktop app. Workstations 2 and 3 are headless. */
const APP = 1;
/** Longer than every election, transport and client timeout. */
const ASLEEP_MS = 15_000;
const CLOCK = fileURLToPath(new URL('../../desktop/testing/shifted-clock.cjs', import.meta.url));

let shop: ShopProcesses;

beforeAll(async () => {
  shop = await startShop({
    apps: (number) => number === APP,
    env: (number): Record<string, string> => (number === APP ? { NODE_OPTIONS: `--require ${CLOCK}` } : {}),
  });
});
afterAll(() => shop.stopAll());

/** Restarts the leader until the app is elected. */
async function untilAppLeads(): Promise<void> {
  // The two remaining nodes are equally likely to win.
  for (let tries = 0; tries < 30; tries += 1) {
    const leader = await shop.waitForLeader();
    if (leader === APP) return;
    await shop.restart(leader);
  }
  throw new Error('the app was never elected');
}

describe('leader goes to sleep', () => {
  it('is replaced, then catches up after waking', async () => {
    await untilAppLeads();
    const page = await showPrinters(shop.app(APP));
    shop.signal(APP, 'SIGSTOP');
    const asleep = delay(ASLEEP_MS);
    // This write needs a new leader.
    await addPrinterWithRetry(shop.url(2), 'while-it-slept');
    await asleep;
    const leader = await shop.waitForLeader();
    shop.signal(APP, 'SIGCONT');

    await printerOf(page, 'while-it-slept').waitFor();
    await addPrinterWithRetry(shop.url(APP), 'after-it-woke');
    for (const number of shop.numbers) await waitForPrinter(number, 'after-it-woke');
    // It rejoined as a follower without disrupting the cluster (pre-vote, dissertation §9.6).
    expect(await shop.waitForLeader()).toBe(leader);
    expect(shop.isRunning(APP)).toBe(true);
  });
});

describe('leader clock set back by a day', () => {
  it('hands over, and keeps replicating writes', async () => {
    await untilAppLeads();
    const page = await showPrinters(shop.app(APP));
    await evalInMain(shop.app(APP), `globalThis.clockOffMs = ${-DAY_MS}`);
    const appTime = Number(await evalInMain(shop.app(APP), 'Date.now()'));
    expect(Date.now() - appTime).toBeGreaterThan(DAY_MS - 60_000);
    for (const number of shop.numbers) await addPrinterWithRetry(shop.url(number), `back-in-time-${number}`);
    for (const number of shop.numbers) await printerOf(page, `back-in-time-${number}`).waitFor();
    for (const number of shop.numbers) await waitForPrinter(number, `back-in-time-${APP}`);
    await until('another leader', async () => (await shop.waitForLeader()) !== APP);
  });

  it('keeps working after the clock is corrected', async () => {
    const page = await showPrinters(shop.app(APP));
    await evalInMain(shop.app(APP), 'globalThis.clockOffMs = 0');
    await addPrinterWithRetry(shop.url(3), 'right-again');
    await printerOf(page, 'right-again').waitFor();
    expect(shop.stderr(APP)).not.toMatch(/printraft: /);
  });
});

async function waitForPrinter(number: number, id: string): Promise<void> {
  await until(`${id} at ${number}`, async () => {
    const response = await fetchAsOwner(`${shop.url(number)}/api/v1/printers`);
    return response.ok && ((await response.json()) as { id: string }[]).some((printer) => printer.id === id);
  });
}
