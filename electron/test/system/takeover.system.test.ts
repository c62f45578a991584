/** Another OS user on a workstation tries to take the shop over. Switching users needs Linux and root. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, chown, cp, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { runCli } from '../../cli/testing/run-cli.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { createTempDir, startEntry } from '../support/fixtures.ts';
import { freePorts } from '../support/free-ports.ts';
import { openV1 } from '../support/owner.ts';
import { DIST } from '../support/run-entry.ts';
import { RunningProcess } from '../support/running-process.ts';
import { until } from '../support/until.ts';

const NOBODY = 65_534;

/** Prints the status of each request, without the checks that the CLI makes. */
const PROBE = `
const [origin, requests] = process.argv.slice(1);
const status = ([method, path, headers, body]) => new Promise((resolve) => {
  const done = (response) => resolve(response.statusCode);
  require('node:http').request(origin + path, { method, headers }, done).on('upgrade', done).end(body);
});
Promise.all(JSON.parse(requests).map(status)).then((all) => (console.log(all.join(' ')), process.exit()));
`;

/** Listens on a port and prints the headers of each request. */
const SQUATTER = `
require('node:http').createServer((request, response) => {
  console.log(request.url, request.rawHeaders.join(' '));
  response.writeHead(401).end();
}).listen(process.argv[1], '127.0.0.1', () => console.log('listening'));
`;

async function freeAddresses() {
  const [port = 0, peerPort = 0] = await freePorts(2);
  const flags = ['--http', `127.0.0.1:${port}`, '--link', `127.0.0.1:${peerPort}`];
  return { port, url: `http://127.0.0.1:${port}`, flags };
}

/** Copies Node only if it has to, because a build that loads libnode from its own folder cannot be moved. */
async function findNodeForAttacker(root: string): Promise<string> {
  if (spawnSync(process.execPath, ['--version'], { uid: NOBODY, gid: NOBODY }).status === 0)
    return process.execPath;
  const copy = join(root, 'node');
  await cp(process.execPath, copy);
  return copy;
}

/** Starts a shop under a world-readable directory, and gives the attacker a copy of PrintRaft. */
async function setup(...extraFlags: string[]) {
  const root = await createTempDir();
  const data = join(root, 'data');
  const home = join(root, 'home');
  const app = join(root, 'app');
  await chmod(root, 0o755);
  await mkdir(home);
  await chown(home, NOBODY, NOBODY);
  // The checkout and Node may both be under /root.
  await cp(join(DIST, 'node'), app, { recursive: true, filter: (path) => !path.endsWith('.map') });
  const node = await findNodeForAttacker(root);

  const { port, url, flags } = await freeAddresses();
  const args = ['--data', data, '--create', 'Northside', '--name', 'Office', ...flags, ...extraFlags];
  const office = startEntry('headless', args, { shell: 'umask 022' });
  await addPrinterWithRetry(url, 'P1');

  const spawn = (file: string, ...args: string[]) => {
    const env = { HOME: home, PRINTRAFT_RUNTIME_DIR: undefined, NODE_EXTRA_CA_CERTS: undefined, LC_ALL: 'C' };
    const child = new RunningProcess(file, args, { user: NOBODY, cwd: home, env });
    onTestFinished(async () => {
      await child.kill();
    });
    return child;
  };
  const run = async (file: string, ...args: string[]) => {
    const child = spawn(file, ...args);
    return { ...(await child.ended), stdout: child.stdout, stderr: child.stderr };
  };
  const cli = (...args: string[]) => run(node, join(app, 'printraft.js'), '--json', ...args);
  const probe = async () => {
    const json = { 'content-type': 'application/json', origin: url };
    const invite = JSON.stringify({ action: 'invite', label: 'x', kind: 'invitation', uses: 1, hours: 1 });
    const upgrade = {
      origin: url,
      connection: 'Upgrade',
      upgrade: 'websocket',
      'sec-websocket-version': '13',
      'sec-websocket-key': `${'A'.repeat(22)}==`,
    };
    const requests = [
      ['POST', '/api/v2/membership', json, invite],
      ['POST', '/api/v2/tokens', json, '{"name":"x","scope":"admin"}'],
      ['POST', '/api/v2/sign-in-links', {}],
      ['GET', '/api/v2/export', {}],
      ['GET', '/console', upgrade],
    ];
    return (await run(node, '-e', PROBE, url, JSON.stringify(requests))).stdout.trim();
  };
  return { data, home, app, node, port, url, office, attacker: { spawn, run, cli, probe } };
}

describe.runIf(process.platform === 'linux' && process.getuid?.() === 0)('another OS user', () => {
  it('takes over a shop that runs with --no-auth, which shows that the attack works', async () => {
    const { home, app, node, url, attacker } = await setup('--no-auth');
    expect(await attacker.probe()).toBe('200 201 201 200 101');
    const { text } = JSON.parse((await attacker.cli('invite', '--http', url)).stdout) as { text: string };
    const rogue = await freeAddresses();
    const data = join(home, 'data');
    attacker.spawn(
      node,
      join(app, 'headless.js'),
      '--data',
      data,
      '--name',
      'Rogue',
      '--join',
      text,
      ...rogue.flags,
    );
    await openV1(url);
    await addPrinterWithRetry(rogue.url, 'P2');
    await until('the CA key', () => existsSync(join(data, 'identity', 'authority.json')));
    await until('the removal of the owner', async () => {
      await attacker.cli('members', 'remove', 'Office', '--http', rogue.url);
      const { code, stdout } = await attacker.cli('members', '--http', rogue.url);
      return code === 0 && !stdout.includes('Office');
    });
  });

  it("cannot invite, remove, read the data or capture the owner's token", async () => {
    const { data, node, port, url, office, attacker } = await setup();
    expect(await attacker.probe()).toBe('401 401 401 401 401');
    for (const command of [['invite'], ['members', 'remove', 'Office']]) {
      const { stdout } = await attacker.cli(...command, '--http', url, '--data', data);
      expect(JSON.parse(stdout)).toMatchObject({ success: false, code: 'unauthorized' });
    }
    for (const path of ['.', 'api-token', 'identity', 'records/log'].map((name) => join(data, name))) {
      expect(existsSync(path)).toBe(true);
      expect((await attacker.run('cat', path)).stderr).toContain('Permission denied');
    }
    expect(JSON.parse((await runCli(url, ['invitations', '--json'])).stdout)).toEqual([]);

    // A crash leaves the port registered, and free for anyone to take.
    await office.kill();
    const squatter = attacker.spawn(node, '-e', SQUATTER, String(port));
    await squatter.waitForOutput(/listening/);
    expect((await runCli(url, ['members'])).code).toBe(1);
    await squatter.waitForOutput(/\/proof.*\n.*\/membership.*\n/);
    expect(squatter.stdout).not.toMatch(/authorization/i);
  });
});
