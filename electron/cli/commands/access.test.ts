/** Credentials and the access commands, against a one-node shop in this process. */
import { mkdir, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { createServer, type IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { isListening } from '../../test/support/real-server.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { runNode } from '../../node/run-node.ts';
import { ownerProof, readOwnerToken } from '../../platform/local-workstations.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { freePorts } from '../../test/support/free-ports.ts';
import { until } from '../../test/support/until.ts';
import { readNewPassword } from '../password.ts';
import { listen, runCli } from '../testing/run-cli.ts';
import { fetchAsOwner } from '../../test/support/owner.ts';

const host = '127.0.0.1';
let directory: string;
let url: string;

const cli = (line: string, env: Record<string, string> = {}, input = '') =>
  runCli(url, line.split(' '), input, env);
const OK = { code: 0, stderr: '' };
const failure = (code: number, text: string) => ({ code, stderr: expect.stringContaining(text) as string });

async function signIn(body: object): Promise<number> {
  const headers = { 'content-type': 'application/json', origin: url };
  return (await fetch(`${url}/api/v2/session`, { method: 'POST', headers, body: JSON.stringify(body) }))
    .status;
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'printraft-cli-'));
  const [http = 0, peerPort = 0] = await freePorts(2);
  const node = await runNode({
    directory,
    http: { host, port: http },
    peerAddress: { host, port: peerPort },
    startupMode: { kind: 'create', shop: 'Northside', name: 'Office' },
    uiDirectory: null,
    build: 'test',
    log: testLogger(),
    onFatal: (cause) => {
      throw cause;
    },
  });
  url = `http://${host}:${http}`;
  await until('a leader', async () => (await fetchAsOwner(`${url}/api/v1/printers`)).ok);
  return async () => {
    await node.stop();
    await rm(directory, { recursive: true, force: true });
  };
});

describe("the owner's token", () => {
  it('is found from the address or the data folder', async () => {
    expect(await cli('members')).toMatchObject(OK);
    expect(await cli(`members --http ${url.replace(host, 'localhost')}/`)).toMatchObject(OK);
    const empty = await createTempDir();
    expect(await cli('members', { PRINTRAFT_RUNTIME_DIR: empty })).toMatchObject(
      failure(1, 'Cannot find a token'),
    );
    const env = { PRINTRAFT_RUNTIME_DIR: empty, PRINTRAFT_HTTP: '' };
    expect(await cli(`members --data ${directory}`, env)).toMatchObject(OK);
    expect(await cli('members', { ...env, PRINTRAFT_DATA: directory })).toMatchObject(OK);
    expect(await cli(`members --data ${empty}`)).toMatchObject(failure(3, 'No workstation is running'));
  });

  it('works in a new shop, whose v1 needs a token', async () => {
    expect((await cli('settings')).stdout).toContain('API v1 without a token: off');
    expect((await fetch(`${url}/api/v1/jobs`)).status).toBe(401);
    for (const line of ['status', 'peers', 'jobs list']) expect(await cli(line)).toMatchObject(OK);
    expect(await cli('client', {}, '1\nFrom-menu\nPrusa\nMK4S\n')).toMatchObject(OK);
    expect((await cli('printers list')).stdout).toContain('From-menu');
  });

  async function impostor(
    answer: (request: IncomingMessage) => Promise<string> | string,
    connection: string,
  ) {
    const seen: string[] = [];
    const server = createServer((request, response) => {
      seen.push(`${request.method} ${request.headers.authorization ?? 'anonymous'}`);
      void Promise.resolve(answer(request)).then((body) =>
        response.setHeader('connection', connection).end(body),
      );
    });
    return { seen, flags: `--data ${directory} --http ${host}:${await listen(server)}` };
  }

  it('is not sent to a server that relays the proof, and nor is a password', async () => {
    const { seen, flags } = await impostor(
      async (request) => (await fetch(url + request.url!)).text(),
      'keep-alive',
    );
    await cli(`members ${flags}`);
    expect(await cli(`users add Eve --role admin ${flags}`, {}, 'long enough\n')).toMatchObject(
      failure(1, 'Cannot find a token'),
    );
    expect(new Set(seen)).toEqual(new Set(['GET anonymous']));
  });

  it('is sent only on the connection that gave the proof', async () => {
    const token = readOwnerToken(directory)!;
    const prove = ({ url = '', socket }: IncomingMessage) =>
      JSON.stringify({
        proof: ownerProof(token, url.split('=')[1] ?? '', { host, port: socket.localPort! }),
      });
    const staying = await impostor(prove, 'keep-alive');
    const closing = await impostor(prove, 'close');
    await cli(`members ${staying.flags}`);
    expect(staying.seen).toEqual(['GET anonymous', `GET Bearer ${token}`]);
    expect((await cli(`members ${closing.flags}`)).code).toBe(3);
    expect(closing.seen).toEqual(['GET anonymous']);
  });
});

it.skipIf(process.platform === 'win32')(
  'opens the browser with a private file instead of the link',
  async () => {
    const runtime = await createTempDir();
    const browser = join(runtime, 'browser');
    await writeFile(browser, '#!/bin/sh\nprintf %s "$*" > "$0.args"\n', { mode: 0o700 });
    const { stdout } = await cli(`open --data ${directory}`, {
      BROWSER: browser,
      PRINTRAFT_RUNTIME_DIR: runtime,
    });
    const page = join(runtime, 'sign-in.html');
    await expect.poll(() => readFile(`${browser}.args`, 'utf8')).toBe(page);
    expect((await stat(page)).mode & 0o777).toBe(0o600);
    for (const text of [stdout, await readFile(page, 'utf8')])
      expect(await signIn({ method: 'link', code: /#code=([\w-]+)/.exec(text)?.[1] })).toBe(200);
  },
);

it('limits a token to its scope until it is revoked', async () => {
  const { token } = JSON.parse((await cli('tokens add Wall --scope viewer --json')).stdout) as {
    token: string;
  };
  const env = { PRINTRAFT_TOKEN: token };
  expect((await cli('tokens list')).stdout).toMatch(/T-0001 +Wall +viewer/);
  expect(await cli('printers list', env)).toMatchObject(OK);
  expect(await cli('printers add --maker a --model b', env)).toMatchObject(failure(1, 'printers.manage'));
  expect(await cli('lan on', env)).toMatchObject(failure(1, 'access.manage'));
  expect(await cli('tokens revoke wall')).toMatchObject(OK);
  expect(await cli('printers list', env)).toMatchObject(failure(1, 'rejected PRINTRAFT_TOKEN'));
});

it("approves and declines a submitter's jobs", async () => {
  await cli('settings --approval on');
  const { token } = JSON.parse((await cli('tokens add Kiosk --scope submitter --json')).stdout) as {
    token: string;
  };
  for (const name of ['Hook', 'Sword'])
    await cli(`jobs add --name ${name} --material PLA --grams 10`, { PRINTRAFT_TOKEN: token });
  expect((await cli('jobs list')).stdout).toContain('awaiting approval');
  await cli('jobs approve J-0001');
  await cli('jobs decline J-0002 --reason Sharp');
  expect(JSON.parse((await cli('jobs list --json')).stdout)).toMatchObject([
    { approval: 'approved' },
    { approval: 'declined' },
  ]);
});

describe('users', () => {
  it('adds, changes and removes people', async () => {
    expect(await cli('users add Ada --role admin', {}, 'short\n')).toMatchObject(failure(2, '8 to 256'));
    expect(await cli('users add Ada --role admin', {}, 'forgotten\n')).toMatchObject(OK);
    expect(await cli('users reset-password ada', {}, ' correct horse \r\n')).toMatchObject(OK);
    expect(await signIn({ method: 'password', name: 'Ada', password: ' correct horse ' })).toBe(200);
    expect(await cli('users add Ben --role viewer', {}, 'long enough')).toMatchObject(OK);
    expect(await cli('users remove Ada')).toMatchObject(failure(1, 'admin'));
    expect(await cli('users role Ben admin')).toMatchObject(OK);
    expect(await cli('users remove Ada')).toMatchObject(OK);
    expect(await cli('users remove Ada')).toMatchObject(failure(1, 'There is no user Ada.'));
    expect((await cli('users list')).stdout).toMatch(/PIN\nU-0002 +Ben +admin +yes +no\n$/);
  });

  it('asks twice at a terminal, without echo', async () => {
    const screen = new PassThrough();
    const type = (keys: string) =>
      readNewPassword(
        Object.assign(new PassThrough().end(keys), { isTTY: true }),
        screen,
        new AbortController(),
      );
    expect(await type('long enough\rlong enough\r')).toBe('long enough');
    expect(String(screen.read(screen.readableLength))).toBe('New password: \nRepeat the password: \n');
    await expect(type('long enough\rlong enoguh\r')).rejects.toThrow('do not match');
  });
});

describe('lan', () => {
  it('changes nothing if the setting cannot be saved', async () => {
    const [port = 0] = await freePorts(1);
    await mkdir(join(directory, 'lan.json'));
    onTestFinished(() => rm(join(directory, 'lan.json'), { recursive: true }));
    expect(await cli(`lan on --port ${port}`)).toMatchObject(failure(1, 'could not be saved'));
    expect(await isListening(port)).toBe(false);
  });

  it('turns on, moves to a free port only, and turns off', async () => {
    const [first = 0, second = 0, busy = 0] = await freePorts(3);
    const listening = () => Promise.all([first, second].map(isListening));
    const turnOn = (port: number) => cli(`lan on --port ${port}`);
    expect(await Promise.all([turnOn(first), turnOn(first)])).toMatchObject([OK, OK]);
    // On all addresses: only Linux refuses a port that is taken on loopback alone.
    const other = createServer().listen(busy);
    onTestFinished(() => void other.close());
    expect(await turnOn(busy)).toMatchObject(failure(1, `Port ${busy} is used`));
    expect(await listening()).toEqual([true, false]);
    await turnOn(second);
    expect(await listening()).toEqual([false, true]);
    expect((await cli('tokens add Tablet --scope operator')).stdout).toContain(`:${second}/#token=`);
    expect((await cli('lan off')).stdout).toContain('LAN access is off.');
    expect(await listening()).toEqual([false, false]);
  });
});
