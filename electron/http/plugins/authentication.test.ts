import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { join } from 'node:path';
import type { FastifyInstance } from 'fastify';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { type BrowserSignIn, SESSION_PATH, SignInLink } from '#shared/contract/access.ts';
import { PROTOCOL_VERSION } from '#shared/contract/protocol.ts';
import { addPerson, addToken, OWNER_TOKEN, PASSWORD, PIN } from '../auth/testing/sessions.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { call, rawRequest, serveSolo, type TestServer, write } from '../../test/support/http.ts';
import { callLan, serveLan } from '../../test/support/lan-server.ts';
import { LIMITS } from '../lan/tls-listener.ts';
import { PASSWORDS_PER_MINUTE } from '../v2/session.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';

type Headers = Record<string, string>;

const OWNER = { authorization: `Bearer ${OWNER_TOKEN}` };
const BOB = { method: 'password', name: 'Bob', password: PASSWORD } as const;
const V1_PRINTER = { id: 'P1', company: 'Prusa', model: 'MK4S' };

async function createUi(): Promise<string> {
  const directory = await createTempDir();
  await writeFile(join(directory, 'index.html'), '<!doctype html>');
  return directory;
}

async function serve() {
  const served = await serveSolo(await createUi(), undefined, false);
  onTestFinished(() => served.http.close());
  const ada = await addPerson(served.auth, 'Ada', 'admin');
  return { ...served, ada, bob: await addPerson(served.auth, 'Bob', 'operator') };
}

/** Returns the headers that the signed-in browser sends. */
async function signIn(served: TestServer, body: BrowserSignIn): Promise<Headers> {
  const { status, headers } = await call(served, 'POST', SESSION_PATH, body);
  expect(status).toBe(200);
  return { cookie: headers.get('set-cookie')!.split(';')[0]!, origin: served.url };
}

const readStatus = async (served: TestServer, headers: Headers) =>
  (await call(served, 'GET', '/api/v2/jobs?consistency=local', undefined, headers)).status;

async function connect(origin: string, headers: Headers, ca?: string) {
  const socket = new WebSocket(`${origin}/console`, { headers, ca });
  onTestFinished(() => socket.terminate());
  await once(socket, 'open');
  const ask = async (name: string, params: object): Promise<unknown> => {
    socket.send(JSON.stringify({ id: 1, request: name, params }));
    return JSON.parse(String((await once(socket, 'message'))[0]));
  };
  await ask('hello', { protocol: PROTOCOL_VERSION });
  return { socket, ask };
}

describe('without a credential', () => {
  /** Starts a server and returns those of its routes that do not answer 401. */
  async function openRoutes<S>(
    start: () => Promise<S>,
    send: (served: S, method: string, path: string) => Promise<{ status: number }>,
  ) {
    const routes: [string, string][] = [];
    const collect = (message: unknown) =>
      (message as { fastify: FastifyInstance }).fastify.addHook('onRoute', ({ method, url }) => {
        for (const verb of [method].flat()) routes.push([verb, url]);
      });
    subscribe('fastify.initialization', collect);
    const served = await start().finally(() => unsubscribe('fastify.initialization', collect));
    expect(routes.length).toBeGreaterThan(100);
    const open = new Set<string>();
    for (const [method, url] of routes) if ((await send(served, method, url)).status !== 401) open.add(url);
    return [...open].sort();
  }

  it('opens only the UI, sign-in and the original API on loopback', async () => {
    const open = await openRoutes(serve, call);
    expect(open.filter((url) => !/^(\/proxy)?\/(api\/v1\/|NodeStatus|peers|leader)/.test(url))).toEqual([
      '/',
      '/*',
      '/api/v2/docs',
      '/api/v2/openapi.json',
      SESSION_PATH,
      '/index.html',
    ]);
  });

  it('opens only the UI and sign-in on the LAN', async () => {
    const start = async () => {
      const served = await serveLan({
        uiDirectory: await createUi(),
        metrics: () => Promise.resolve(''),
        limits: { ...LIMITS, newConnections: 1e6, unauthenticated: { burst: 1e6, perSecond: 1e6 } },
      });
      onTestFinished(served.close);
      return served;
    };
    expect(await openRoutes(start, callLan)).toEqual(['/', '/*', SESSION_PATH, '/index.html']);
  });

  it('is not fooled by the spelling of a path', async () => {
    const served = await serve();
    const statusOf = async (path: string, headers = {}) =>
      (await rawRequest(served, 'GET', path, headers)).status;
    for (const path of ['/%61pi/v2/users', '/api/v%32/users', `${served.url}/api/v2/users`])
      expect([await statusOf(path), await statusOf(path, OWNER)], path).toEqual([401, 200]);
    for (const path of [
      '//api/v2/users',
      '/API/V2/users',
      '/api%2fv2/users',
      '/api/v1/../v2/users',
      '/api/v1/%2e%2e/v2/users',
      '/api/v2/session/../users',
      '/proxy/api/v2/users',
      '/api/v2/users?/api/v1/',
      '/api/v2/users;/index.html',
      `/api/v2/users?token=${OWNER_TOKEN}`,
    ])
      expect([400, 401, 403, 404], path).toContain(await statusOf(path));
  });

  it('refuses requests and WebSockets with a missing or wrong credential', async () => {
    const served = await serve();
    const variants: Headers[] = [
      {},
      { authorization: 'Bearer wrong' },
      { authorization: OWNER_TOKEN },
      { cookie: `printraft-${served.port}=%zz` },
    ];
    for (const headers of variants) {
      const response = await call(served, 'GET', '/api/v2/membership', undefined, headers);
      expect([response.status, response.headers.get('www-authenticate')]).toEqual([
        401,
        'Bearer realm="PrintRaft"',
      ]);
      await expect(connect(served.url, headers)).rejects.toThrow('401');
    }
    expect((await call(served, 'GET', SESSION_PATH)).body).toEqual({
      identity: null,
      hasPeople: true,
      noAuth: false,
    });
  });

  it('acts as the owner with --no-auth, but still checks Host and Origin', async () => {
    const served = await serveSolo();
    onTestFinished(() => served.http.close());
    expect((await call(served, 'GET', SESSION_PATH)).body).toMatchObject({
      identity: { kind: 'owner' },
      noAuth: true,
    });
    for (const name of ['host', 'origin'])
      expect((await rawRequest(served, 'GET', '/api/v2/jobs', { [name]: 'evil.example' })).status).toBe(403);
  });
});

describe('the original API', () => {
  it('needs a token in a new shop, and names the switch that opens it', async () => {
    const served = await serveSolo(null, undefined, false);
    onTestFinished(() => served.http.close());
    for (const path of ['/api/v1/printers', '/proxy/api/v1/jobs', '/NodeStatus']) {
      const { status, body } = await call(served, 'GET', path);
      expect([status, body]).toMatchObject([401, { success: false }]);
      expect(JSON.stringify(body)).toContain('--v1 on');
      expect(JSON.stringify(body)).toContain(ENGLISH.t('account.v1.name'));
    }
    expect((await call(served, 'POST', '/api/v1/printers', V1_PRINTER, OWNER)).status).toBe(201);
    await write(served, 'PATCH', '/settings', { v1Enabled: true }, OWNER);
    expect((await call(served, 'GET', '/api/v1/printers')).body).toMatchObject([V1_PRINTER]);
  });

  it('asks for a retry, not a token, until the workstation knows the setting', async () => {
    const served = await serveSolo(null, undefined, false);
    onTestFinished(() => served.http.close());
    served.solo.setMode('starting');
    expect((await call(served, 'GET', '/api/v1/printers')).status).toBe(503);
  });

  it('is closed once sign-in is on, until an admin opens it', async () => {
    const served = await serve();
    expect((await call(served, 'POST', '/api/v1/printers', V1_PRINTER)).status).toBe(401);
    for (const path of ['/api/v1/printers', '/proxy/api/v1/jobs', '/NodeStatus']) {
      expect((await call(served, 'GET', path)).status).toBe(401);
      expect((await call(served, 'GET', path, undefined, OWNER)).status).toBe(200);
    }
    await write(served, 'PATCH', '/settings', { v1Enabled: true }, OWNER);
    expect((await call(served, 'POST', '/api/v1/printers', V1_PRINTER)).status).toBe(201);
  });

  it('waits for the review after a restore, since an admin may have closed it after the backup', async () => {
    const served = await serve();
    await served.solo.execute({ type: 'settings.edit', v1Enabled: true, accessHeld: true });
    expect((await call(served, 'GET', '/api/v1/printers')).status).toBe(403);
    expect((await call(served, 'POST', '/api/v1/printers', V1_PRINTER)).status).toBe(403);
    await served.solo.execute({ type: 'settings.edit', accessHeld: false });
    expect((await call(served, 'GET', '/api/v1/printers')).status).toBe(200);
  });

  it("checks a token's role on the LAN, and marks its writes", async () => {
    const served = await serveLan();
    onTestFinished(served.close);
    const execute = vi.spyOn(served.solo, 'execute');
    for (const [scope, status] of [
      ['viewer', 403],
      ['operator', 201],
    ] as const) {
      const headers = { ...(await addToken(served.auth, scope)).bearer, 'content-type': 'application/json' };
      expect(
        (await callLan(served, 'POST', '/api/v1/printers', headers, JSON.stringify(V1_PRINTER))).status,
      ).toBe(status);
    }
    expect(execute.mock.lastCall?.[1]?.principal).toMatchObject({ kind: 'token', via: 'v1' });
  });
});

it('tells a token why it waits after a restore', async () => {
  const served = await serve();
  const { bearer } = await addToken(served.auth, 'admin');
  await served.solo.execute({ type: 'settings.edit', accessHeld: true });
  expect(await call(served, 'GET', '/api/v2/jobs', undefined, bearer)).toMatchObject({
    status: 403,
    body: { code: 'accessHeld' },
  });
});

describe('roles', () => {
  it('names the missing permission', async () => {
    const served = await serve();
    const { bearer } = await addToken(served.auth, 'viewer');
    for (const [method, path, permission, body] of [
      ['POST', '/printers', 'printers.manage', { maker: 'a', model: 'b' }],
      ['POST', '/membership', 'workstations.manage'],
      ['GET', '/export', 'data.export'],
      ['GET', '/export/jobs', 'data.export'],
      ['POST', '/import/auto?dryRun=true', 'data.import'],
      ['POST', '/files?name=a.gcode', 'files.upload'],
      ['GET', '/files/abc/content', 'files.download'],
      ['POST', '/tokens', 'access.manage'],
      ['PUT', `/users/${served.ada}/password`, 'access.manage', { password: PASSWORD }],
      ['POST', '/sign-in-links', 'access.disable'],
    ] as const)
      expect((await write(served, method, path, body, bearer)).body, path).toMatchObject({
        status: 403,
        params: { permission },
      });
  });

  it('refuses PINs, and membership changes even by an admin, over the LAN', async () => {
    const served = await serveLan();
    onTestFinished(served.close);
    const id = await addPerson(served.auth, 'Ada', 'admin');
    const { ask } = await connect(
      `wss://${served.own}`,
      (await addToken(served.auth, 'admin')).bearer,
      served.cert,
    );
    expect(await ask('session', { action: 'signIn', id, method: 'pin', secret: PIN })).toMatchObject({
      error: { code: 'badRequest' },
    });
    expect(await ask('manage', { action: { action: 'approve', id: 'request' } })).toMatchObject({
      result: { code: 'notFromDevices' },
    });
    expect(served.solo.managed).toEqual([]);
  });

  it('manages people and tokens without revealing hashes', async () => {
    const served = await serve();
    const send = (method: string, path: string, body?: object) =>
      call(served, method, `/api/v2${path}`, body, OWNER);
    expect((await send('POST', '/users', { name: 'Cy', role: 'viewer', password: 'short' })).status).toBe(
      400,
    );
    expect((await send('POST', '/users', { name: 'Cy', role: 'viewer', pin: PIN })).status).toBe(201);
    expect((await send('PATCH', `/users/${served.bob}`, { role: 'viewer' })).body).toMatchObject({
      entity: { role: 'viewer' },
    });
    expect((await send('PUT', `/users/${served.bob}/pin`, { pin: null })).body).toMatchObject({
      entity: { hasPin: false },
    });
    expect((await send('DELETE', `/users/${served.ada}`)).body).toMatchObject({
      status: 409,
      code: 'lastAdmin',
    });
    const { token } = (await send('POST', '/tokens', { name: 'CI', scope: 'viewer' })).body as {
      token: string;
    };
    expect(await readStatus(served, { authorization: `Bearer ${token}` })).toBe(200);
    const lists = [(await send('GET', '/users')).body, (await send('GET', '/tokens')).body];
    expect(lists).toMatchObject([{ items: { length: 3 } }, { items: [{ name: 'CI' }] }]);
    expect(JSON.stringify(lists)).not.toMatch(/scrypt|hash|prt_/i);
    await send('DELETE', '/users');
    expect(served.solo.shop.users.size).toBe(0);
  });
});

describe('signing in', () => {
  it('works while the shop is read-only', async () => {
    const served = await serve();
    served.solo.setMode('readOnly');
    expect(await readStatus(served, await signIn(served, BOB))).toBe(200);
  });

  it('limits passwords per address without locking the owner out', async () => {
    const served = await serve();
    for (let n = 0; n < PASSWORDS_PER_MINUTE; n += 1) {
      expect((await call(served, 'POST', SESSION_PATH, { ...BOB, name: `Name ${n}` })).status).toBe(401);
      await readStatus(served, { authorization: `Bearer guess${n}` });
    }
    const { status, headers } = await call(served, 'POST', SESSION_PATH, BOB);
    expect([status, headers.has('retry-after')]).toEqual([429, true]);
    const { url } = SignInLink.parse(
      (await call(served, 'POST', '/api/v2/sign-in-links', undefined, OWNER)).body,
    );
    const code = url.replace(`${served.url}/#code=`, '');
    expect(await readStatus(served, await signIn(served, { method: 'link', code }))).toBe(200);
  });

  it('needs the current password to change it, and keeps only that browser signed in', async () => {
    const served = await serve();
    const here = await signIn(served, BOB);
    const elsewhere = await signIn(served, BOB);
    const change = async (current?: string) =>
      (
        await write(
          served,
          'PUT',
          `/users/${served.bob}/password`,
          { password: 'a new password', current },
          here,
        )
      ).status;
    expect([await change(), await change(PIN), await change(PASSWORD)]).toEqual([422, 422, 200]);
    expect([await readStatus(served, here), await readStatus(served, elsewhere)]).toEqual([200, 401]);
  });
});

it.each(['revocation', 'removal', 'password reset', 'sign-out'] as const)(
  'closes WebSockets, event streams and uploads on %s',
  async (cause) => {
    const served = await serve();
    const token = await addToken(served.auth, 'admin');
    const headers = cause === 'revocation' ? token.bearer : await signIn(served, BOB);
    const bystander = await connect(served.url, OWNER);
    const { socket } = await connect(served.url, headers);
    const events = await fetch(`${served.url}/api/v2/events`, { headers });
    const add = vi.spyOn(served.solo.library, 'add');
    const upload = request(`${served.url}/api/v2/files?name=a.gcode`, { method: 'POST', headers });
    upload.write('G28\n');
    await expect.poll(() => add.mock.calls.length).toBe(1);
    const closed = Promise.all([
      once(socket, 'close'),
      once(upload, 'error'),
      Promise.allSettled([events.text()]),
    ]);

    const { status } = await {
      revocation: () => write(served, 'DELETE', `/tokens/${token.id}`, undefined, headers),
      removal: () => write(served, 'DELETE', `/users/${served.bob}`, undefined, OWNER),
      'password reset': () =>
        write(served, 'PUT', `/users/${served.bob}/password`, { password: PASSWORD }, OWNER),
      'sign-out': () => call(served, 'DELETE', SESSION_PATH, undefined, headers),
    }[cause]();
    expect(status).toBe(200);
    await closed;
    expect(await readStatus(served, headers)).toBe(401);
    expect(await bystander.ask('session', { action: 'get' })).toMatchObject({ result: { ok: true } });
  },
);
