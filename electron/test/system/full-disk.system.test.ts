/** A workstation on a read-only or full disk. */
import { chmod, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { addPrinter, addPrinterWithRetry } from '../support/add-printer.ts';
import { fillDisk, canMount, mount } from '../support/disks.ts';
import { freePorts } from '../support/free-ports.ts';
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
  const printers = (await (await fetch(`${url}/api/v1/printers`)).json()) as { id: string }[];
  return printers.map(({ id }) => id);
}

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

  it('exits with an error when the disk fills up, keeping all acknowledged writes', async () => {
    const data = await createTempDir();
    // Limits each file to 64 blocks of 512 bytes.
    const { entry, url } = await startNode(data, `trap '' XFSZ; ulimit -f 64`);
    await entry.waitForOutput(/A · /);
    const acknowledged: string[] = [];
    const writing = (async () => {
      for (let n = 1; entry.isRunning; n += 1) {
        const status = await addPrinter(url, `P-${n}`).catch(() => null);
        if (status === 201) acknowledged.push(`P-${n}`);
      }
    })();
    expect(await fatalMessage(entry)).toBe(
      `The disk that holds the data folder ${join(data, 'records')} is full.`,
    );
    await writing;
    expect(acknowledged.length).toBeGreaterThan(3);
    const restarted = await startNode(data);
    await restarted.entry.waitForOutput(/A · /);
    await until('the stored records', async () => (await fetch(`${restarted.url}/api/v1/printers`)).ok);
    const present = new Set(await ids(restarted.url));
    expect(acknowledged.filter((id) => !present.has(id))).toEqual([]);
  });
});

// Needs a really full disk, and therefore its own file system.
if (canMount) {
  describe('disk filled by another program', () => {
    it('starts by releasing its reserved space and keeps its data', async () => {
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
      await until('the stored records', async () => (await fetch(`${second.url}/api/v1/printers`)).ok);
      expect(await ids(second.url)).toEqual(['P-1']);
      expect(await addPrinter(second.url, 'P-2')).toBe(201);
      expect(await readFile(join(data, 'printraft.pid'), 'utf8')).toBe(`${second.entry.pid}\n`);
    });
  });
}
