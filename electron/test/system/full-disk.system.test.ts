/** A workstation on a read-only or full disk. */
import { chmod, cp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { gcode } from '../../files/library/testing/gcode.ts';
import { startReceiver } from '../../notifications/testing/receiver.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { addPrinter, addPrinterWithRetry } from '../support/add-printer.ts';
import { fillDisk, canMount, freeDisk, mount } from '../support/disks.ts';
import { freePorts } from '../support/free-ports.ts';
import { fetchAsOwner } from '../support/owner.ts';
import { openPrinterShop, PATIENT } from '../support/printer-shop.ts';
import type { ShopProcesses } from '../support/shop-processes.ts';
import { readTree, createTempDir, startEntry } from '../support/fixtures.ts';
import type { RunningEntry } from '../support/run-entry.ts';
import { until } from '../support/until.ts';

async function startNode(data: string, shell?: string): Promise<{ entry: RunningEntry; url: string }> {
  const [http, peerPort] = (await freePorts(2)) as [number, number];
  const args = [
    '--data',
    data,
    '--create',
    'A',
    '--http',
    `127.0.0.1:${http}`,
    '--link',
    `127.0.0.1:${peerPort}`,
  ];
  return {
    entry: startEntry('headless', args, shell === undefined ? {} : { shell }),
    url: `http://127.0.0.1:${http}`,
  };
}

async function fatalMessage(entry: RunningEntry): Promise<string> {
  expect((await entry.ended).code).toBe(1);
  expect(entry.stderr).toMatch(/^printraft: [^\n]+\.\n$/);
  return entry.stderr.slice('printraft: '.length, -1);
}

async function ids(url: string): Promise<string[]> {
  const printers = (await (await fetchAsOwner(`${url}/api/v1/printers`)).json()) as { id: string }[];
  return printers.map(({ id }) => id);
}

const readHealth = async (url: string) => (await fetchAsOwner(`${url}/api/v2/health`)).text();

describe('disk errors', () => {
  it('exits with an error and writes nothing on a read-only disk', async () => {
    const data = await createTempDir();
    if (canMount) mount(data, 'ro,size=1m');
    else await chmod(data, 0o555);
    const { entry } = await startNode(data);
    expect(await fatalMessage(entry)).toBe(`The data folder ${data} is not writable.`);
    expect(await readTree(data)).toEqual(new Map());
  });

  it('exits with an error and creates no shop on a full disk', async () => {
    const data = await createTempDir();
    // A file size limit of 0 simulates a full disk. SIGXFSZ is ignored because it would kill the process.
    const { entry } = await startNode(data, `trap '' XFSZ; ulimit -f 0`);
    expect(await fatalMessage(entry)).toBe(`The disk that holds the data folder ${data} is full.`);
    expect([...(await readTree(data)).keys()].filter((name) => name.includes('shop'))).toEqual([]);
  });

  it('turns read-only when a write does not fit, keeping all acknowledged writes', async () => {
    const data = await createTempDir();
    // Limits each file to 64 blocks of 512 bytes.
    const { entry, url } = await startNode(data, `trap '' XFSZ; ulimit -f 64`);
    await entry.waitForOutput(/A · /);
    const acknowledged: string[] = [];
    for (let n = 1; (await addPrinter(url, `P-${n}`)) === 201; n += 1) acknowledged.push(`P-${n}`);
    expect(await readHealth(url)).toContain('disk is full');
    expect((await ids(url)).sort()).toEqual(acknowledged.toSorted());
    expect(await entry.kill('SIGTERM')).toEqual({ code: 0, signal: null });
    expect(acknowledged.length).toBeGreaterThan(3);
    const restarted = await startNode(data);
    await restarted.entry.waitForOutput(/A · /);
    await until(
      'the stored records',
      async () => (await fetchAsOwner(`${restarted.url}/api/v1/printers`)).ok,
    );
    const present = new Set(await ids(restarted.url));
    expect(acknowledged.filter((id) => !present.has(id))).toEqual([]);
  });
});

const HEAD = '; filament used [g] = 3\n; filament_type = PLA\nG1 E1000\nG92 E0\n';
const GCODE = Buffer.concat([Buffer.from(HEAD), gcode('lid')]);

/** Restarts a workstation with its data directory on a disk of its own. */
async function moveToSmallDisk(shop: ShopProcesses, number: number): Promise<string> {
  const path = shop.directory(number);
  const copy = await createTempDir();
  await shop.kill(number, 'SIGTERM');
  await cp(path, copy, { recursive: true });
  mount(path, 'size=24m');
  await cp(copy, path, { recursive: true });
  await shop.start(number);
  return path;
}

// Needs a really full disk, and therefore its own file system.
if (canMount) {
  describe('disk filled by another program', () => {
    it('starts by releasing its reserved space, keeps its data, and reserves space again', async () => {
      const data = await createTempDir();
      mount(data, 'size=24m');
      const first = await startNode(data);
      await first.entry.waitForOutput(/A · /);
      await addPrinterWithRetry(first.url, 'P-1');
      await first.entry.kill('SIGKILL');
      await fillDisk(data);
      await expect(writeFile(join(data, 'probe'), 'x'.repeat(8192))).rejects.toThrow(/ENOSPC/);
      const second = await startNode(data);
      await second.entry.waitForOutput(/A · /);
      await until('the stored records', async () => (await fetchAsOwner(`${second.url}/api/v1/printers`)).ok);
      expect(await ids(second.url)).toEqual(['P-1']);
      expect(await addPrinter(second.url, 'P-2')).toBe(201);
      expect(await readFile(join(data, 'printraft.pid'), 'utf8')).toBe(`${second.entry.pid}\n`);

      await freeDisk(data);
      await expect.poll(() => readdir(join(data, 'records')), PATIENT).toContain('reserve');
    });

    it('keeps watching and pausing a print, and records its end once there is space', async () => {
      const { shop, send, connect, expectStatus, printFile } = await openPrinterShop({ workstations: 1 });
      const path = await moveToSmallDisk(shop, 1);
      const machine = await startSimulatedPrinter('moonraker', { printMs: 3_600_000 });
      onTestFinished(() => machine.close());
      const id = await connect('moonraker', machine.url, machine.secret);
      await expectStatus(id, { state: 'idle' });
      const print = await printFile(id, GCODE);

      await fillDisk(path);
      await expect.poll(() => readHealth(shop.url(1)), PATIENT).toContain('disk is full');
      expect(await addPrinter(shop.url(1), 'Refused')).toBe(503);
      await send('POST', `/printers/${id}/pause`);
      await expectStatus(id, { state: 'paused' });
      machine.printer.resume();
      machine.printer.finish();
      await expectStatus(id, { state: 'idle' });

      await freeDisk(path);
      await print.expectEnding('done');
      await shop.restart(1);
      await print.expectEnding('done');
      expect(await ids(shop.url(1))).toEqual([id]);

      await fillDisk(path);
      expect(await shop.kill(1, 'SIGTERM')).toEqual({ code: 0, signal: null });
    });

    it('sends alarms, also after a restart on the full disk', async () => {
      const [{ shop, send, connect, expectStatus }, target] = await Promise.all([
        openPrinterShop({ workstations: 1 }),
        startReceiver(),
      ]);
      const path = await moveToSmallDisk(shop, 1);
      const destination = { kind: 'ntfy', url: `${target.url}/shop` };
      await send('PUT', '/channels/phones', {
        name: 'Phones',
        events: ['printer.attention', 'shop.attention'],
        destination,
      });
      const machine = await startSimulatedPrinter('moonraker');
      onTestFinished(() => machine.close());
      await expectStatus(await connect('moonraker', machine.url, machine.secret), { state: 'idle' });
      const expectAlarm = (text: string) =>
        expect
          .poll(() => target.requests.map(({ path, body }) => `${path} ${body}`).join(), PATIENT)
          .toContain(text);

      await fillDisk(path);
      await expectAlarm('Workstation 1: Disk full');
      await shop.restart(1);
      await fillDisk(path);
      await expect.poll(() => readHealth(shop.url(1)), PATIENT).toContain('disk is full');
      machine.printer.halt();
      await expectAlarm('runaway');
    });

    it("hands over the lead, and every workstation shows the others' warnings", async () => {
      const { shop, send } = await openPrinterShop();
      const path = await moveToSmallDisk(shop, 1);
      while ((await shop.waitForLeader()) !== 1) await shop.restart(await shop.waitForLeader(), 'SIGTERM');
      const folder = await createTempDir();
      await send('PATCH', '/backups', { folder }, 3);
      await rm(folder, { recursive: true });
      await fetchAsOwner(`${shop.url(3)}/api/v2/backups/run`, { method: 'POST' });
      await fillDisk(path);

      await until('another leader', async () => (await shop.waitForLeader()) !== 1);
      for (let n = 0; n < 30; n++) await addPrinterWithRetry(shop.url(2), `P-${n}`);
      const full = { workstation: 'Workstation 1', code: 'diskFull' };
      const backup = { workstation: 'Workstation 3', code: 'backupFailed' };
      await expect
        .poll(() => send('GET', '/health', undefined, 2), PATIENT)
        .toMatchObject({ warnings: [full, backup] });
      expect(await (await fetchAsOwner(`${shop.url(1)}/metrics`)).text()).toContain(
        'printraft_warning{workstation="Workstation 3",code="backupFailed"} 1',
      );

      await freeDisk(path);
      await expect.poll(() => readHealth(shop.url(2)), PATIENT).not.toContain('diskFull');
      // With the third gone, nothing commits unless the first has stored all that it missed.
      await shop.kill(3);
      await addPrinterWithRetry(shop.url(1), 'Last');
      await shop.restart(1);
      await expect.poll(() => ids(shop.url(1)), PATIENT).toHaveLength(31);
      expect(await readHealth(shop.url(2))).toContain('Workstation 3 cannot be reached.');
    });
  });
}
