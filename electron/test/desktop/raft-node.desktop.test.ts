/** The desktop app is a full Raft node, running in Electron's main process. */
import { readdir, readFile, readlink } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createDesktopDriver, type DesktopDriver } from '#renderer/test/support/desktop-driver.ts';
import { printerOf } from '#renderer/test/support/pages.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { startShop } from '../support/shop-processes.ts';
import type { ShopProcesses } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';
import { fetchAsOwner } from '../support/owner.ts';

/** The desktop app. Workstations 2 and 3 are headless. */
const APP = 1;

let shop: ShopProcesses;
let ui: DesktopDriver;

beforeAll(async () => {
  shop = await startShop({ apps: (number) => number === APP });
  ui = createDesktopDriver(() => shop.app(APP));
});
afterAll(async () => {
  await ui.close();
  await shop.stopAll();
});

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

async function printerIdsAt(number: number): Promise<readonly string[]> {
  const rows = await until(`the printers of workstation ${number}`, async () => {
    const response = await fetchAsOwner(`${shop.url(number)}/api/v1/printers`);
    return response.ok && ((await response.json()) as { id: string }[]);
  });
  return rows.map(({ id }) => id);
}

/** Inodes of the TCP sockets that a process holds. */
async function socketsOf(pid: number): Promise<readonly string[]> {
  const fds = await readdir(`/proc/${pid}/fd`);
  const links = await Promise.all(fds.map((fd) => readlink(`/proc/${pid}/fd/${fd}`).catch(() => '')));
  return links.flatMap((link) => /^socket:\[(\d+)\]$/.exec(link)?.[1] ?? []);
}

/** Inode of the socket that listens on a port of 127.0.0.1. */
async function listenerOf(port: number): Promise<string> {
  const table = await readFile('/proc/net/tcp', 'utf8');
  const local = `0100007F:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  const rows = table.split('\n').map((line) => line.trim().split(/\s+/));
  // 0A is TCP_LISTEN (include/net/tcp_states.h).
  const inode = rows.find(([, address, , state]) => address === local && state === '0A')?.[9];
  if (inode === undefined) throw new Error(`nothing listens on ${port}`);
  return inode;
}

describe('Raft node in the desktop app', () => {
  it.runIf(process.platform === 'linux')('listens in the main process, not in a child', async () => {
    const inodes = await socketsOf(shop.pid(APP));
    for (const port of shop.ports(APP)) expect(inodes).toContain(await listenerOf(port));
  });

  it('keeps its log in its own data directory', async () => {
    const log = join(shop.directory(APP), 'records', 'log');
    expect(await readdir(log)).not.toEqual([]);
    const pid = await readFile(join(shop.directory(APP), 'printraft.pid'), 'utf8');
    expect(Number(pid)).toBe(shop.pid(APP));
  });

  it('can become leader and replicate writes', async () => {
    await untilAppLeads();
    await addPrinterWithRetry(shop.url(2), 'while-the-app-leads');
    expect(await printerIdsAt(3)).toContain('while-the-app-leads');
  });

  it('updates the window, which requests only app files', async () => {
    const page = await ui.open();
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url()));
    await page.reload();
    await addPrinterWithRetry(shop.url(3), 'seen-in-the-window');
    await printerOf(page, 'seen-in-the-window').waitFor();
    expect(requested.length).toBeGreaterThan(2);
    expect(requested.filter((url) => !url.startsWith('app://printraft/'))).toEqual([]);
    expect(ui.takeFaults()).toEqual([]);
  });

  it('fails over when killed as leader and catches up after a restart', async () => {
    await untilAppLeads();
    await shop.kill(APP);
    expect(await shop.waitForLeader()).not.toBe(APP);
    await addPrinterWithRetry(shop.url(2), 'without-the-app');
    expect(await printerIdsAt(3)).toContain('without-the-app');
    await shop.start(APP);
    await shop.waitForLeader();
    expect(await printerIdsAt(APP)).toEqual(
      expect.arrayContaining(['while-the-app-leads', 'without-the-app']),
    );
  });
});
