/** Tests `npm start` and `npm run node` with real processes, directories and ports. */
import { existsSync } from 'node:fs';
import { cp, mkdir, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { createServer, connect } from 'node:net';
import { once } from 'node:events';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { provisionShop } from '../../cli/demo/provision.ts';
import { withChecksum } from '../../cluster/storage/checksum.ts';
import { FORMAT } from '#shared/contract/format.ts';
import { addPrinter } from '../support/add-printer.ts';
import { freePorts } from '../support/free-ports.ts';
import { readTree, createTempDir, startEntry } from '../support/fixtures.ts';
import type { RunningEntry } from '../support/run-entry.ts';
import { until } from '../support/until.ts';
import { HEADLESS_ENV } from '../support/headless-env.ts';
import { fetchAsOwner, ownerHeaders } from '../support/owner.ts';

const at = (port: number) => `127.0.0.1:${port}`;

/** Allocates two free ports and the flags for them. */
async function freeAddresses() {
  const [http, peerPort] = (await freePorts(2)) as [number, number];
  return { http, peerPort, url: `http://${at(http)}`, args: ['--http', at(http), '--link', at(peerPort)] };
}

async function printers(url: string): Promise<unknown> {
  const response = await fetchAsOwner(`${url}/api/v1/printers`);
  return response.json();
}

/** Asserts that the process exits with 1 and a one-line error, and returns that line. */
async function fatalMessage(entry: RunningEntry): Promise<string> {
  const { code } = await entry.ended;
  expect(entry.stderr).toMatch(/^printraft: [^\n]+\.\n$/);
  expect(entry.stdout).toBe('');
  expect(code).toBe(1);
  return entry.stderr.slice('printraft: '.length, -1);
}

async function occupyPort(port = 0): Promise<number> {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as { port: number }).port;
}

async function manage(url: string, action: object): Promise<number> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetchAsOwner(`${url}/api/v2/membership`, {
    method: 'POST',
    headers,
    body: JSON.stringify(action),
  });
  return response.status;
}

const createAction = (shop: string) => ({ action: 'create', shop, name: 'Office' });

describe('npm start without a window', () => {
  it('uses PRINTRAFT_DATA, prints its URL, creates a shop on request and keeps its data across a restart', async () => {
    const data = join(await createTempDir(), 'deep', 'data');
    const { url, args } = await freeAddresses();
    const first = startEntry('start', args, { env: { ...HEADLESS_ENV, PRINTRAFT_DATA: data } });
    await first.waitForOutput(/Press Ctrl-C to stop/);
    expect(first.stdout).toContain(`Open ${url} in a browser.`);
    expect(first.stdout).toContain(`Data is stored in ${data}.`);
    expect(await readFile(join(data, 'printraft.pid'), 'utf8')).toBe(`${first.pid}\n`);
    expect(await addPrinter(url, 'MK4S-1')).toBe(503);
    expect(await manage(url, createAction('Northside'))).toBe(200);
    await until('an empty list of printers', async () => (await fetchAsOwner(`${url}/api/v1/printers`)).ok);
    expect(await printers(url)).toEqual([]);
    expect(await addPrinter(url, 'MK4S-1')).toBe(201);
    expect(await first.kill('SIGINT')).toEqual({ code: 0, signal: null });

    const second = startEntry('start', args, { env: { ...HEADLESS_ENV, PRINTRAFT_DATA: data } });
    await second.waitForOutput(/Press Ctrl-C to stop/);
    await until('the printers again', async () => (await fetchAsOwner(`${url}/api/v1/printers`)).ok);
    expect(await printers(url)).toMatchObject([{ id: 'MK4S-1' }]);
  });

  it('keeps acknowledged writes after kill -9', async () => {
    const data = await createTempDir();
    const { url, args } = await freeAddresses();
    const first = startEntry('start', ['--data', data, '--create', 'A', ...args], { env: HEADLESS_ENV });
    await first.waitForOutput(/Press Ctrl-C to stop/);
    await until('a written printer', async () => (await addPrinter(url, 'XL-1')) === 201);
    await first.kill();
    const second = startEntry('start', ['--data', data, ...args], { env: HEADLESS_ENV });
    await second.waitForOutput(/Press Ctrl-C to stop/);
    await until('the printer', async () => JSON.stringify(await printers(url)).includes('XL-1'));
  });

  it('resumes an existing shop and supports --help', async () => {
    const data = await createTempDir();
    const { args } = await freeAddresses();
    const creator = startEntry('headless', ['--data', data, '--create', 'Northside', ...args]);
    await creator.waitForOutput(/Northside · /);
    await creator.kill('SIGTERM');
    const shop = JSON.parse(await readFile(join(data, 'shop.json'), 'utf8')) as { bootstrap: object };
    expect(shop.bootstrap).toMatchObject({ shop: 'Northside' });
    const start = startEntry('start', ['--data', data, ...args], { env: HEADLESS_ENV });
    await start.waitForOutput(/Press Ctrl-C to stop/);

    const help = startEntry('start', ['--help']);
    expect((await help.ended).code).toBe(0);
    expect(help.stdout).toContain('Usage: npm start');
  });
});

describe('npm run node', () => {
  it('returns 503 with a reason until it has a shop', async () => {
    const data = await createTempDir();
    const { url, args } = await freeAddresses();
    const node = startEntry('headless', ['--data', data, ...args]);
    await node.waitForOutput(/no shop yet · http:\/\//);
    const response = await fetchAsOwner(`${url}/api/v1/printers`);
    expect(response.status).toBe(503);
    expect(await response.json()).toMatchObject({
      success: false,
      error: expect.stringMatching(/no shop yet/i) as string,
    });
    expect(await addPrinter(url, 'P1')).toBe(503);
    expect(existsSync(join(data, 'shop.json'))).toBe(false);
    expect(existsSync(join(data, 'records'))).toBe(false);
  });

  it('creates exactly one shop under concurrent create and start-over requests', async () => {
    const data = await createTempDir();
    const { url, args } = await freeAddresses();
    const node = startEntry('headless', ['--data', data, ...args]);
    await node.waitForOutput(/no shop yet · http:\/\//);
    await manage(url, { action: 'startOver' });
    expect((await readdir(data)).filter((name) => name.startsWith('former'))).toEqual([]);
    const requests = ['A', 'B', 'C'].map((shop) => manage(url, createAction(shop)));
    await Promise.race([
      ...requests,
      until('the identity directory', () => existsSync(join(data, 'identity'))),
    ]);
    await manage(url, { action: 'startOver' });
    expect((await Promise.all(requests)).toSorted()).toEqual([200, 409, 409]);
    await until('a written printer', async () => (await addPrinter(url, 'P1')) === 201);
    expect(await node.kill('SIGTERM')).toEqual({ code: 0, signal: null });
    await startEntry('headless', ['--data', data, ...args]).waitForOutput(/^[ABC] · /);
    await until('the printer', async () => JSON.stringify(await printers(url)).includes('P1'));
  });

  it('completes a start-over that a crash interrupted', async () => {
    const data = await createTempDir();
    const { args } = await freeAddresses();
    const creator = startEntry('headless', ['--data', data, '--create', 'Northside', ...args]);
    await creator.waitForOutput(/Northside · /);
    await creator.kill();
    await mkdir(join(data, 'former.tmp'));
    await rename(join(data, 'records'), join(data, 'former.tmp', 'records'));
    await startEntry('headless', ['--data', data, ...args]).waitForOutput(/no shop yet · /);
    const archives = (await readdir(data)).filter((name) => name.startsWith('former'));
    expect(archives).toEqual([expect.stringMatching(/^former-\d{4}/)]);
    expect((await readdir(join(data, archives[0]!))).toSorted()).toEqual([
      'identity',
      'records',
      'shop.json',
    ]);
  });

  it('resumes with the same --create name and rejects a different one', async () => {
    const data = await createTempDir();
    const { url, args } = await freeAddresses();
    const found = (name: string) => startEntry('headless', ['--data', data, '--create', name, ...args]);
    for (let run = 0; run < 2; run += 1) {
      const node = found('Northside');
      await node.waitForOutput(/^Northside · http:\/\/127\.0\.0\.1:\d+\nSign in: \S+\n$/);
      await until('a written printer', async () => (await addPrinter(url, `P${run}`)) === 201);
      await node.kill('SIGTERM');
    }
    const before = await readTree(data);
    expect(await fatalMessage(found('Southside'))).toBe(
      `${data} already holds the shop "Northside": omit --create to use it, or choose another --data for a new shop.`,
    );
    expect(await readTree(data)).toEqual(before);
    const resumed = startEntry('headless', ['--data', data, ...args]);
    await resumed.waitForOutput(/^Northside · /);
  });

  it('exits with 1 on an invalid command line, without creating any files', async () => {
    const dir = await createTempDir();
    const node = startEntry('headless', ['--colour'], {
      cwd: dir,
      env: { PRINTRAFT_DATA: join(dir, 'data') },
    });
    expect(await fatalMessage(node)).toBe("Unknown option '--colour'. See --help.");
    expect(await readTree(dir)).toEqual(new Map());
  });
});

describe('data directory', () => {
  it('rejects a second process and names the lock holder', async () => {
    const data = await createTempDir();
    const addresses = await freeAddresses();
    const first = startEntry('headless', ['--data', data, '--create', 'A', ...addresses.args]);
    await first.waitForOutput(/A · /);
    const other = await freeAddresses();
    const second = startEntry('headless', ['--data', data, ...other.args]);
    expect(await fatalMessage(second)).toBe(`The data folder ${data} is in use by process ${first.pid}.`);
    expect(await readFile(join(data, 'printraft.pid'), 'utf8')).toBe(`${first.pid}\n`);
    expect((await fetchAsOwner(`${addresses.url}/NodeStatus`)).ok).toBe(true);
  });

  it('cannot be a file', async () => {
    const data = join(await createTempDir(), 'data');
    await writeFile(data, 'somebody wrote this');
    const { args } = await freeAddresses();
    expect(await fatalMessage(startEntry('headless', ['--data', data, '--create', 'A', ...args]))).toBe(
      `The data folder ${data} cannot be used: a file with that name exists.`,
    );
    expect(await readFile(data, 'utf8')).toBe('somebody wrote this');
  });

  it.each([
    { name: 'not JSON', text: `{"format":${FORMAT},`, expected: /shop\.json is damaged: it is not JSON\.$/ },
    {
      name: 'malformed',
      text: `{"format":${FORMAT},"node":7}`,
      expected: /shop\.json is damaged at node: .*\.$/,
    },
    {
      name: 'from a newer version',
      text: `{"format":${FORMAT + 1}}`,
      expected: /newer version of PrintRaft: please update this computer\.$/,
    },
  ])('is left untouched if shop.json is $name', async ({ text, expected }) => {
    const data = await createTempDir();
    await writeFile(join(data, 'shop.json'), text);
    const before = await readTree(data);
    const { args } = await freeAddresses();
    expect(await fatalMessage(startEntry('headless', ['--data', data, '--create', 'A', ...args]))).toMatch(
      expected,
    );
    expect(await readTree(data)).toEqual(before);
    expect(existsSync(join(data, 'printraft.pid'))).toBe(false);
  });

  it('is left untouched if its records have a newer format', async () => {
    const data = await createTempDir();
    const { url, args } = await freeAddresses();
    const writer = startEntry('headless', ['--data', data, '--create', 'A', ...args]);
    await writer.waitForOutput(/A · /);
    await until('a written printer', async () => (await addPrinter(url, 'P1')) === 201);
    await writer.kill('SIGTERM');
    const head = JSON.stringify(withChecksum({ format: 2, kind: 'snapshot', something: 'else' }));
    await writeFile(join(data, 'records', 'snapshots', '3-1.snap'), `${head}\nbody\nend\n`);
    const before = await readTree(data);
    expect(await fatalMessage(startEntry('headless', ['--data', data, ...args]))).toMatch(
      /written by a newer version of PrintRaft/,
    );
    expect(await readTree(data)).toEqual(before);
  });

  it('recovers the intact prefix of a corrupt log in a single-node shop and warns', async () => {
    const data = await createTempDir();
    const { url, args } = await freeAddresses();
    const writer = startEntry('headless', ['--data', data, '--create', 'A', ...args]);
    await writer.waitForOutput(/A · /);
    for (const id of ['P1', 'P2', 'P3'])
      await until('a written printer', async () => (await addPrinter(url, id)) === 201);
    await writer.kill();
    const log = join(data, 'records', 'log', '0000000000000001.db');
    const lines = (await readFile(log, 'utf8')).split('\n');
    const last = lines.findLastIndex((line) => line.includes('P2'));
    lines[last] = lines[last]!.replace('P2', 'P9');
    await writeFile(log, lines.join('\n'));

    const again = startEntry('headless', ['--data', data, ...args]);
    await again.waitForOutput(/A · /);
    await again.waitForOutput(
      / has a line that does not match its checksum .* The damaged files are in .*damaged/,
    );
    await until('a written printer', async () => (await addPrinter(url, 'P4')) === 201);
    expect(await printers(url)).toMatchObject([{ id: 'P1' }, { id: 'P4' }]);
    expect(await again.kill('SIGTERM')).toEqual({ code: 0, signal: null });
    const healed = startEntry('headless', ['--data', data, ...args]);
    await healed.waitForOutput(/A · /);
    expect(healed.stderr).toBe('');
  });

  it('is not overwritten with a new shop if shop.json is missing', async () => {
    const data = await createTempDir();
    const { args } = await freeAddresses();
    const writer = startEntry('headless', ['--data', data, '--create', 'A', ...args]);
    await writer.waitForOutput(/A · /);
    await writer.kill('SIGTERM');
    await rm(join(data, 'shop.json'));
    const before = await readTree(data);
    expect(await fatalMessage(startEntry('headless', ['--data', data, '--create', 'New', ...args]))).toBe(
      `${data} contains shop data, but shop.json is missing: restore it, or choose another --data.`,
    );
    expect(await readTree(data)).toEqual(before);
  });

  it('is rejected if its records belong to another shop', async () => {
    const own = await createTempDir();
    const foreign = await createTempDir();
    const { args } = await freeAddresses();
    for (const [data, name] of [
      [own, 'Own'],
      [foreign, 'Foreign'],
    ] as const) {
      const writer = startEntry('headless', ['--data', data, '--create', name, ...args]);
      await writer.waitForOutput(/ · /);
      await writer.kill('SIGTERM');
    }
    await rm(join(own, 'records'), { recursive: true });
    await cp(join(foreign, 'records'), join(own, 'records'), { recursive: true });
    expect(await fatalMessage(startEntry('headless', ['--data', own, ...args]))).toBe(
      `The data in ${own} belongs to another shop ("Foreign"), not the one in shop.json ("Own"): restore the matching files.`,
    );
  });

  it('is not treated as new if its records are missing', async () => {
    const data = await createTempDir();
    const { args } = await freeAddresses();
    const writer = startEntry('headless', ['--data', data, '--create', 'A', ...args]);
    await writer.waitForOutput(/A · /);
    await writer.kill('SIGTERM');
    await rm(join(data, 'records'), { recursive: true });
    expect(await fatalMessage(startEntry('headless', ['--data', data, ...args]))).toBe(
      `The data in ${data} is missing: this computer must rejoin the shop as a new one.`,
    );
  });
});

describe('ports', () => {
  it('reports a busy HTTP port and creates no shop', async () => {
    const data = await createTempDir();
    const taken = await occupyPort();
    const [peerPort] = await freePorts(1);
    const args = ['--data', data, '--create', 'A', '--http', at(taken), '--link', at(peerPort!)];
    expect(await fatalMessage(startEntry('headless', args))).toBe(
      `Port ${taken} on 127.0.0.1 is in use by another program; choose another with --http HOST:PORT.`,
    );
    expect(await readTree(data)).toEqual(new Map());
  });

  it('reports a busy --link port and creates no shop', async () => {
    const data = await createTempDir();
    const taken = await occupyPort();
    const [http] = await freePorts(1);
    const args = ['--data', data, '--create', 'A', '--http', at(http!), '--link', at(taken)];
    expect(await fatalMessage(startEntry('headless', args))).toBe(
      `Cannot listen for other computers on ${at(taken)}: the port is in use by another program; choose another with --link HOST:PORT.`,
    );
    expect(await readTree(data)).toEqual(new Map());
  });

  it('uses the next free peer port if the default is busy', async () => {
    // It does not matter whether this test or another process holds the port.
    await occupyPort(7100).catch(() => undefined);
    const data = await createTempDir();
    const [http] = await freePorts(1);
    const node = startEntry('headless', ['--data', data, '--create', 'A', '--http', at(http!)]);
    await node.waitForOutput(/A · /);
    const shop = JSON.parse(await readFile(join(data, 'shop.json'), 'utf8')) as {
      bootstrap: { members: [{ peerAddress: { port: number } }] };
    };
    const { port } = shop.bootstrap.members[0].peerAddress;
    expect(port).toBeGreaterThan(7100);
    const socket = connect(port, '127.0.0.1');
    await once(socket, 'connect');
    socket.destroy();
  });

  it.each(['0.0.0.0', 'example.org'])('refuses to serve unencrypted HTTP on %s', async (host) => {
    const data = await createTempDir();
    const [own, other] = await freePorts(2);
    const args = ['--data', data, '--create', 'A', '--http', `${host}:${own!}`, '--link', at(other!)];
    expect(await fatalMessage(startEntry('headless', args))).toContain(
      `only, not on ${host}; --lan-http HOST:PORT`,
    );
    expect(await readTree(data)).toEqual(new Map());
  });

  it('allows the encrypted peer port on all interfaces', async () => {
    const data = await createTempDir();
    const [http, peerPort] = await freePorts(2);
    const args = ['--data', data, '--create', 'A', '--http', at(http!), '--link', `0.0.0.0:${peerPort!}`];
    await startEntry('headless', args).waitForOutput(/A · /);
  });
});

describe('node identity', () => {
  it('fails startup if it is missing or belongs to another node', async () => {
    const data = await createTempDir();
    const other = await createTempDir();
    const { args } = await freeAddresses();
    for (const dir of [data, other]) {
      const creator = startEntry('headless', ['--data', dir, '--create', 'A', ...args]);
      await creator.waitForOutput(/A · /);
      await creator.kill('SIGTERM');
    }
    await rm(join(data, 'identity'), { recursive: true });
    expect(await fatalMessage(startEntry('headless', ['--data', data, ...args]))).toBe(
      `The identity in ${join(data, 'identity')} is missing: restore it, or rejoin the shop as a new computer.`,
    );
    await cp(join(other, 'identity'), join(data, 'identity'), { recursive: true });
    expect(await fatalMessage(startEntry('headless', ['--data', data, ...args]))).toMatch(
      /^The identity in .* belongs to "n-.*", not "n-.*": restore the correct one, /,
    );
  });

  it('does not permanently lock out a sole workstation when restored from a backup', async () => {
    const data = await createTempDir();
    const backup = await createTempDir();
    const identity = join(data, 'identity');
    /** Runs the node on new ports until its health contains the expected text. */
    const run = async (expected: (http: number) => string, ...more: readonly string[]) => {
      const { args, url, http } = await freeAddresses();
      const node = startEntry('headless', ['--data', data, ...more, ...args]);
      await node.waitForOutput(/ · http/);
      const health = async () => (await fetchAsOwner(`${url}/api/v2/membership`)).text();
      await until(expected(http), async () => (await health()).includes(expected(http)));
      await node.kill('SIGTERM');
    };
    // The reported port comes from the log, where it is committed together with the boot counter.
    const portText = (http: number) => `"port":${http}`;
    await run(portText, '--create', 'A');
    await cp(identity, backup, { recursive: true });
    await run(portText);
    await cp(backup, identity, { recursive: true });
    await run(portText);
  });

  it('counts boots and is readable only by its owner', async () => {
    const data = await createTempDir();
    const { args } = await freeAddresses();
    const file = join(data, 'identity', 'node.json');
    const boots: number[] = [];
    for (const found of [['--create', 'A'], []]) {
      const node = startEntry('headless', ['--data', data, ...found, ...args]);
      await node.waitForOutput(/A · /);
      const { boot } = JSON.parse(await readFile(file, 'utf8')) as { boot: { counter: number } };
      boots.push(boot.counter);
      await node.kill();
    }
    expect(boots).toEqual([1, 2]);
    expect((await stat(file)).mode & 0o777).toBe(0o600);
  });
});

describe('cluster file', () => {
  const member = (id: string, http: number, peerPort: number) => ({
    id,
    name: id,
    http: { host: '127.0.0.1', port: http },
    peerAddress: { host: '127.0.0.1', port: peerPort },
  });
  async function clusterFile(change: object = {}) {
    const dir = await createTempDir();
    const [a, b, c, d] = (await freePorts(4)) as [number, number, number, number];
    const path = join(dir, 'cluster.json');
    const data = join(dir, 'data');
    await provisionShop({
      shop: 'Two',
      members: [member('a', a, b), member('b', c, d)],
      directoryOf: (id) => (id === 'a' ? data : join(dir, id)),
      clusterFile: path,
    });
    const file = JSON.parse(await readFile(path, 'utf8')) as object;
    await writeFile(path, JSON.stringify({ ...file, ...change }));
    return { path, data, http: a };
  }

  it('supplies the listen addresses', async () => {
    const { path, data, http } = await clusterFile();
    const first = startEntry('headless', ['--data', data, '--cluster', path, '--node', 'a']);
    await first.waitForOutput(new RegExp(`^Two · http://127\\.0\\.0\\.1:${http}\\n`));
    await first.kill('SIGTERM');
    const withoutFile = startEntry('headless', ['--data', data]);
    await withoutFile.waitForOutput(new RegExp(`^Two · http://127\\.0\\.0\\.1:${http}\\n`));
  });

  it('must list this node', async () => {
    const { path, data } = await clusterFile();
    const node = startEntry('headless', ['--data', data, '--cluster', path, '--node', 'c']);
    expect(await fatalMessage(node)).toBe(`${path} has no member "c"; its members are a, b.`);
    expect(existsSync(join(data, 'shop.json'))).toBe(false);
  });

  it('must match the one that the directory was created from', async () => {
    const { path, data } = await clusterFile();
    const first = startEntry('headless', ['--data', data, '--cluster', path, '--node', 'a']);
    await first.waitForOutput(/Two · /);
    await first.kill('SIGTERM');
    const before = await readTree(data);
    const other = await clusterFile();
    const node = startEntry('headless', ['--data', data, '--cluster', other.path, '--node', 'a']);
    expect(await fatalMessage(node)).toMatch(
      / already belongs to "a" of the shop "Two", which does not match /,
    );
    const wrong = startEntry('headless', ['--data', data, '--cluster', path, '--node', 'b']);
    expect(await fatalMessage(wrong)).toMatch(
      / already belongs to "a" of the shop "Two", which does not match /,
    );
    expect(await readTree(data)).toEqual(before);
  });

  it.each([
    { name: 'has no members', change: { members: [] }, expected: /does not describe a shop at members: / },
    { name: 'is of a newer format', change: { format: 5 }, expected: /is from a newer version of PrintRaft/ },
    {
      name: 'is of an earlier format',
      change: { format: 2 },
      expected: /is from an earlier version of PrintRaft/,
    },
  ])('is rejected if it $name', async ({ change, expected }) => {
    const { path, data } = await clusterFile(change);
    const node = startEntry('headless', ['--data', data, '--cluster', path, '--node', 'a']);
    expect(await fatalMessage(node)).toMatch(expected);
    expect(existsSync(join(data, 'shop.json'))).toBe(false);
  });

  it('is rejected if it is missing', async () => {
    const path = join(await createTempDir(), 'none.json');
    const node = startEntry('headless', ['--data', `${path}.data`, '--cluster', path, '--node', 'a']);
    expect(await fatalMessage(node)).toBe(`The cluster file ${path} cannot be read: there is no such file.`);
  });
});

describe('shutdown', () => {
  it.each(['SIGTERM', 'SIGINT', 'SIGHUP'] as const)(
    'takes under 3 s on %s with open connections and removes the PID file',
    async (signal) => {
      const data = await createTempDir();
      const { http, url, args } = await freeAddresses();
      const node = startEntry('headless', ['--data', data, '--create', 'A', ...args]);
      await node.waitForOutput(/A · /);
      await until('a leader', async () => (await fetchAsOwner(`${url}/api/v1/printers`)).ok);
      const idle = connect(http, '127.0.0.1');
      await once(idle, 'connect');
      idle.on('error', () => undefined);
      const console = new WebSocket(`ws://${at(http)}/console`, { origin: url, headers: ownerHeaders(url) });
      await once(console, 'open');
      const startedAt = performance.now();
      // Both the terminal and npm send the signal.
      node.signal(signal);
      node.signal(signal);
      expect(await node.ended).toEqual({ code: 0, signal: null });
      expect(performance.now() - startedAt).toBeLessThan(3_000);
      expect(node.stderr).toBe('');
      expect(existsSync(join(data, 'printraft.pid'))).toBe(false);
      idle.destroy();
    },
  );

  it('is clean if the signal arrives during startup', async () => {
    const data = await createTempDir();
    const { args } = await freeAddresses();
    const node = startEntry('headless', ['--data', data, '--create', 'A', ...args]);
    await until('it has the directory', () => existsSync(join(data, 'printraft.pid')));
    node.signal('SIGTERM');
    expect(await node.ended).toEqual({ code: 0, signal: null });
    expect(existsSync(join(data, 'printraft.pid'))).toBe(false);
  });

  it.each([
    ['an exception', 'throw new TypeError("boom")'],
    ['a rejection', 'void Promise.reject(new TypeError("boom"))'],
  ])('prints one line and writes a crash report if %s is unhandled', async (_name, fault) => {
    const data = await createTempDir();
    const { args } = await freeAddresses();
    const trap = `data:text/javascript,process.on('SIGUSR2',()=>{${fault}})`;
    const node = startEntry('headless', ['--data', data, '--create', 'A', ...args], {
      nodeArgs: ['--import', trap],
    });
    await node.waitForOutput(/A · /);
    node.signal('SIGUSR2');
    expect((await node.ended).code).toBe(1);
    const file = join(data, 'crash.txt');
    expect(node.stderr).toBe(`printraft: stopped after an internal error (boom). Details are in ${file}.\n`);
    expect(await readFile(file, 'utf8')).toContain('TypeError: boom');
    expect(existsSync(join(data, 'printraft.pid'))).toBe(false);
  });
});

it('stops a headless workstation without waiting for a file that another program has open', async () => {
  const directory = await createTempDir();
  const preload = join(directory, 'locked.cjs');
  await writeFile(
    preload,
    `const fs = require('node:fs/promises');
    const { readFile } = fs;
    fs.readFile = (path, ...rest) => {
      if (!String(path).endsWith('shop.json')) return readFile(path, ...rest);
      Object.defineProperty(process, 'platform', { value: 'win32' });
      return Promise.reject(Object.assign(new Error('EBUSY: ' + path), { code: 'EBUSY' }));
    };`,
  );
  const node = startEntry('headless', ['--data', join(directory, 'data')], {
    env: { NODE_OPTIONS: `-r ${preload}` },
  });
  await node.waitForOutput(/Waiting for another program to close a file .*shop\.json/);
  const stoppedAt = performance.now();
  expect(await node.kill('SIGTERM')).toEqual({ code: 0, signal: null });
  expect(performance.now() - stoppedAt).toBeLessThan(4_000);
  expect(node.stderr).toContain('Exiting without waiting for another program');
});
