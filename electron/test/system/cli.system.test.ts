/** CLI behaviour that needs real processes: signals, npm and a failing cluster. See also cli/run.test.ts. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer as createTcpServer } from 'node:net';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type CliResult, listen, runCli } from '../../cli/testing/run-cli.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { createTempDir, startEntry } from '../support/fixtures.ts';
import { seedAsOwner } from '../support/owner.ts';
import type { EntryOptions, RunningEntry } from '../support/run-entry.ts';
import { startShop } from '../support/shop-processes.ts';
import type { ShopProcesses } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';
import { samplePath } from '../../files/slicer/testing/files.ts';

let shop: ShopProcesses;
const addressOf = (number: number) => shop.url(number).slice('http://'.length);

/** Starts the CLI as a separate process. */
function printraft(address: string, args: readonly string[], options: EntryOptions = {}): RunningEntry {
  return startEntry('printraft', args, { ...options, env: { PRINTRAFT_HTTP: address } });
}

async function resultOf(entry: RunningEntry): Promise<CliResult> {
  const { code } = await entry.ended;
  return { code, stdout: entry.stdout, stderr: entry.stderr };
}

/** Runs the CLI in-process against a workstation. */
const cli = (number: number, line: string, ...more: string[]) =>
  runCli(addressOf(number), [...line.split(' '), ...more]);

/** The exit code and the parsed --json output. */
async function json(number: number, line: string): Promise<readonly [number | null, unknown]> {
  const { code, stdout, stderr } = await cli(number, line, '--json');
  expect(stderr).toBe('');
  return [code, JSON.parse(stdout)];
}

/** Counts the printers with this ID, using a linearizable read. */
async function countPrinters(number: number, id: string): Promise<number> {
  const rows = await until(`the printers of workstation ${number}`, async () => {
    const answer = await fetch(`${shop.url(number)}/api/v1/printers`);
    return answer.ok && ((await answer.json()) as { id: string }[]);
  });
  return rows.filter((printer) => printer.id === id).length;
}

beforeAll(async () => {
  shop = await startShop();
});
afterAll(() => shop.stopAll());

describe('against a three-node shop', () => {
  it('records a printer', async () => {
    const server = await startSimulatedPrinter('prusalink', { secret: '' });
    onTestFinished(() => server.close());
    await shop.waitForLeader();
    await seedAsOwner(shop.url(1), [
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
    const leader = await shop.waitForLeader();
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
      node_id: shop.id(leader),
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

describe('cluster failures', () => {
  async function isOnDiskOf(number: number, id: string): Promise<boolean> {
    const log = join(shop.directory(number), 'records', 'log');
    const files = (await readdir(log)).filter((name) => name.endsWith('.db'));
    const texts = await Promise.all(files.map((name) => readFile(join(log, name), 'utf8')));
    return texts.some((text) => text.includes(id));
  }

  /** Adds a printer through the leader, and kills the leader while only its own disk has the entry. */
  async function killDuringWrite(id: string) {
    for (;;) {
      const leader = await shop.waitForLeader();
      const others = shop.numbers.filter((number) => number !== leader);
      const signalOthers = (signal: NodeJS.Signals) => {
        for (const number of others) shop.signal(number, signal);
      };
      signalOthers('SIGSTOP');
      const result = runCli(
        addressOf(leader),
        `printers add --json --id ${id} --maker a --model b`.split(' '),
      );
      const onDisk = until('the write on the disk of the leader', () => isOnDiskOf(leader, id), 30_000);
      const end = await Promise.race([onDisk, result]);
      if (end === true) await shop.kill(leader);
      signalOthers('SIGCONT');
      if (end === true) return { leader, others, result };
      // On a slow machine the leader can step down before the write arrives. Try again.
      onDisk.catch(() => undefined);
      expect(end.code).toBe(3);
    }
  }

  it('applies a write once if the workstation crashes and restarts', async () => {
    const { leader, result } = await killDuringWrite('Back');
    await shop.start(leader);
    let answer = await result;
    // On a busy machine, the restart can outlast the command's retries. A person then repeats it with its key.
    if (answer.code === 4) {
      const { idempotency_key: key } = JSON.parse(answer.stdout) as { idempotency_key: string };
      await shop.waitForLeader();
      answer = await cli(leader, `printers add --json --id Back --maker a --model b --key ${key}`);
    }
    expect(answer).toMatchObject({ code: 0, stderr: '' });
    expect(JSON.parse(answer.stdout)).toEqual({ success: true, id: 'Back' });
    for (const number of shop.numbers) expect(await countPrinters(number, 'Back')).toBe(1);
  });

  it('reports an unknown outcome and a retry key if the workstation stays down', async () => {
    const { leader, others, result } = await killDuringWrite('Away');
    const { code } = await result;
    expect(code).toBe(4);
    const document = JSON.parse((await result).stdout) as { reason: string; idempotency_key: string };
    expect(document.reason).toBe('unknown');
    await shop.waitForLeader();
    const again = `printers add --id Away --maker a --model b --key ${document.idempotency_key}`;
    expect((await cli(others[0]!, again)).code).toBe(0);
    await shop.start(leader);
    await shop.waitForLeader();
    for (const number of shop.numbers) expect(await countPrinters(number, 'Away')).toBe(1);
  });

  it('applies a forwarded write once if the leader crashes', async () => {
    const leader = await shop.waitForLeader();
    const [other] = shop.numbers.filter((number) => number !== leader);
    shop.signal(leader, 'SIGSTOP');
    const result = runCli(addressOf(other!), 'printers add --id Forwarded --maker a --model b'.split(' '));
    await shop.kill(leader);
    expect(await result).toMatchObject({ code: 0, stdout: 'Added printer Forwarded.\n' });
    await shop.start(leader);
    await shop.waitForLeader();
    for (const number of shop.numbers) expect(await countPrinters(number, 'Forwarded')).toBe(1);
  });

  it('exits with 3 without a majority', async () => {
    await Promise.all([shop.kill(1), shop.kill(2)]);
    await until(
      'the remaining workstation to lose its leader',
      async () => (await cli(3, 'leader')).code === 3,
    );
    expect(await cli(3, 'leader')).toEqual({ code: 3, stdout: '', stderr: 'printraft: No leader found\n' });
    const add = 'printers add --id Nobody --maker a --model b';
    const list = await cli(3, 'printers list');
    expect(list.code).toBe(0);
    expect(list.stdout).toContain('Once');
    expect(list.stderr).toContain('The shop is read-only.');
    for (const line of ['export printers', add, 'jobs start J2']) {
      const { code, stdout, stderr } = await cli(3, line);
      expect({ code, stdout }).toEqual({ code: 3, stdout: '' });
      expect(stderr).toMatch(/^printraft: [^\n]+\n$/);
    }
    expect(await json(3, add)).toMatchObject([3, { success: false, reason: 'unavailable' }]);
    for (const detail of ['printers', 'everything']) {
      expect((await cli(3, `export ${detail}`)).stderr).toMatch(/[^.]\. Use --local to export/);
      expect(await cli(3, `export ${detail} --local`)).toMatchObject({ code: 0, stderr: '' });
    }
    expect((await cli(1, 'export printers')).stderr).not.toContain('--local');
    const status = await cli(3, 'status');
    expect(status.code).toBe(0);
    expect(status.stdout).toContain(
      '1 of 3 workstations online. No leader: read-only, waiting for Workstation 1 or Workstation 2.',
    );
    await Promise.all([shop.start(1), shop.start(2)]);
    await shop.waitForLeader();
    expect(await countPrinters(3, 'Nobody')).toBe(0);
  });
});
