/** CLI behaviour that needs real processes: signals and npm. See also cli/run.test.ts. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { createServer as createTcpServer } from 'node:net';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type CliResult, listen } from '../../cli/testing/run-cli.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { setupCliShop } from '../support/cli-shop.ts';
import { createTempDir, startEntry } from '../support/fixtures.ts';
import { seedAsOwner } from '../support/owner.ts';
import type { EntryOptions, RunningEntry } from '../support/run-entry.ts';
import { until } from '../support/until.ts';
import { samplePath } from '../../files/slicer/testing/files.ts';

const { shop, addressOf, cli, json, countPrinters } = setupCliShop();

/** Starts the CLI as a separate process. */
function printraft(address: string, args: readonly string[], options: EntryOptions = {}): RunningEntry {
  return startEntry('printraft', args, { ...options, env: { PRINTRAFT_HTTP: address } });
}

async function resultOf(entry: RunningEntry): Promise<CliResult> {
  const { code } = await entry.ended;
  return { code, stdout: entry.stdout, stderr: entry.stderr };
}

describe('against a three-node shop', () => {
  it('records a printer', async () => {
    const server = await startSimulatedPrinter('prusalink', { secret: '' });
    onTestFinished(() => server.close());
    await shop().waitForLeader();
    await seedAsOwner(shop().url(1), [
      { type: 'printer.create', id: 'Recorded', maker: 'Prusa', model: 'MK4S' },
    ]);
    await cli(1, 'printers connect Recorded prusalink', server.url);
    await until('an answer', async () => /idle|key/i.test((await cli(2, 'printers status Recorded')).stdout));
    const first = join(await createTempDir(), 'a.jsonl');
    const second = join(await createTempDir(), 'b.jsonl');
    expect(await cli(2, 'printers record Recorded --seconds 1 --out', first)).toMatchObject({ code: 0 });
    expect(await readFile(first, 'utf8')).toMatch(
      /^\{"t":0,"driver":"prusalink"[^]*"\/api\/version"[^]*time was up/,
    );
    await cli(1, 'printers record Recorded --stop --out', second);
    expect(await readFile(second, 'utf8')).toBe(await readFile(first, 'utf8'));
    await cli(1, 'printers disconnect Recorded');
  });

  it('reports the leader and peers', async () => {
    const leader = await shop().waitForLeader();
    // The followers may not have connected to each other yet.
    await until('all workstations online', async () => (await cli(1, 'status')).stdout.includes('3 of 3'));
    const status = await cli(1, 'status');
    expect(status).toMatchObject({ code: 0, stderr: '' });
    expect(status.stdout).toContain(
      `3 of 3 workstations online. The leader is Workstation ${leader}. Accepting changes.`,
    );
    expect((await cli(2, 'leader')).stdout).toBe(`The leader is Workstation ${leader}.\n`);
    expect((await cli(3, 'peers')).stdout.split('\n')).toHaveLength(5);
    const leading = {
      host: '127.0.0.1',
      port: Number(addressOf(leader).split(':')[1]),
      node_id: shop().id(leader),
    };
    expect(await json(1, 'leader')).toEqual([0, { success: true, leader: leading }]);
    expect(await json(1, 'status')).toMatchObject([0, { success: true, leader: leading }]);
    expect(await json(1, 'peers')).toMatchObject([0, { peers: [{ status: 'alive' }, {}, {}] }]);
  });

  it.runIf(existsSync('/dev/full'))('exits with 70 if stdout cannot be written', async () => {
    const entry = printraft(addressOf(1), ['status'], { shell: 'exec >/dev/full' });
    expect(await resultOf(entry)).toEqual({
      code: 70,
      stdout: '',
      stderr: 'printraft: Cannot write to stdout (ENOSPC).\n',
    });
  });

  it('applies a key once, even through different workstations', async () => {
    const line = 'printers add --id Once --maker a --model b --key my-key';
    expect((await cli(1, line)).code).toBe(0);
    expect((await cli(2, line)).code).toBe(0);
    expect(await countPrinters(3, 'Once')).toBe(1);

    const path = join(await createTempDir(), 'new.csv');
    await writeFile(path, 'ID,Material,Colour\n,PLA,Rust\n');
    const first = await cli(1, 'import --kind filament --key import-once', path);
    expect(first).toMatchObject({ code: 0, stderr: '' });
    expect(await cli(3, 'import --kind filament --key import-once', path)).toEqual(first);
    expect((await cli(2, 'export filament')).stdout.match(/Rust/g)).toHaveLength(1);
  });

  it('passes its exit code, clean stdout and working directory through npm', async () => {
    const cwd = await createTempDir();
    const root = fileURLToPath(new URL('../../..', import.meta.url));
    const npm = (...args: string[]) =>
      new Promise<readonly [unknown, string]>((resolve) => {
        const script = ['run', '--prefix', root, '--silent', '--ignore-scripts', 'printraft', '--', ...args];
        execFile('npm', script, { cwd }, (error, stdout) => resolve([error?.code ?? 0, stdout]));
      });
    const [code, stdout] = await npm('printers', 'list', '--json', '--http', addressOf(1));
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toContainEqual(expect.objectContaining({ id: 'Once' }));
    expect(await npm('printers')).toEqual([2, '']);
    expect(await npm('--version')).toEqual([0, expect.stringMatching(/^\d+\.\d+\.\d+/)]);

    const contents = await readFile(samplePath('pen-cup.ufp'));
    await writeFile(join(cwd, 'cup.ufp'), contents);
    expect(await npm('jobs', 'add', 'cup.ufp', '--http', addressOf(1))).toEqual([
      0,
      expect.stringContaining('Queued job'),
    ]);
    const download = () => npm('files', 'get', 'cup.ufp', '--http', addressOf(3));
    expect(await download()).toEqual([2, '']);
    await rm(join(cwd, 'cup.ufp'));
    expect(await download()).toEqual([0, 'Saved cup.ufp.\n']);
    expect(contents.equals(await readFile(join(cwd, 'cup.ufp')))).toBe(true);
  });
});

describe('Ctrl-C', () => {
  it('exits the menu while stdin is still open', async () => {
    const entry = printraft(addressOf(1), ['client'], { stdin: true });
    entry.type('1\n');
    await entry.waitForOutput(/Enter Printer ID: /);
    entry.signal('SIGINT');
    expect(await resultOf(entry)).toMatchObject({
      code: 0,
      stderr: '',
      stdout: expect.stringMatching(/Goodbye!\n$/) as string,
    });
  });

  it('exits with 130 during a read and 4 during a write', async () => {
    const server = createTcpServer();
    const address = `127.0.0.1:${await listen(server)}`;
    for (const [args, code] of [
      [['status'], 130],
      ['printers add --id X --maker a --model b'.split(' '), 4],
    ] as const) {
      const connected = once(server, 'connection') as Promise<[Socket]>;
      const entry = printraft(address, args);
      const [socket] = await connected;
      await once(socket, 'data');
      entry.signal('SIGINT');
      expect(await resultOf(entry)).toMatchObject({ code, stdout: '' });
    }
  });
});
