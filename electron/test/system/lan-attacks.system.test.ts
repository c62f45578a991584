/** Attacks on the LAN server. */
import { once } from 'node:events';
import { connect as connectTcp, type Socket } from 'node:net';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { MAX_UNAUTHENTICATED_BYTES } from '../../platform/rate-limit/throttled-stream.ts';
import { SERVER_WATCHERS } from '../support/http.ts';
import { callLan, pair, serveLan, type LanTestServer, tlsOptionsFor } from '../support/lan-server.ts';
import { until } from '../support/until.ts';
import { LIMITS } from '../../http/lan/tls-listener.ts';
import { addToken } from '../../http/auth/testing/sessions.ts';

let served: LanTestServer;
let token: string;
let bearer: { authorization: string };
let cookie: string;
let revoke: () => Promise<unknown>;
/** No credentials, then each way of sending a valid token. */
const credentialVariants = (): Record<string, string>[] => [{}, bearer, { cookie }];

async function serve(options: Parameters<typeof serveLan>[0] = {}): Promise<void> {
  served = await serveLan(options);
  ({ token, bearer, revoke } = await addToken(served.auth, 'operator'));
  cookie = await pair(served, token);
}
beforeEach(() => serve());
afterEach(() => served.close());

const PRINTER = JSON.stringify({ id: 'P1', company: 'a', model: 'b' });
const JSON_TYPE = { 'content-type': 'application/json' };
const PATHS = [
  '/api/v1/jobs',
  '/NodeStatus',
  '/proxy/peers',
  '/api/v1/openapi.json',
  '/nothing',
  '/assets/x.js',
];
const wrongToken = 'A'.repeat(43);

/** Resolves with the status of a WebSocket handshake. */
function upgrade(headers: Record<string, string>, path = '/console'): Promise<number> {
  const socket = new WebSocket(`wss://${served.own}${path}`, { ...tlsOptionsFor(served.cert), headers });
  onTestFinished(() => socket.terminate());
  return new Promise((resolve) => {
    socket.on('unexpected-response', (_request, response) => resolve(response.statusCode ?? 0));
    socket.on('open', () => resolve(101));
    socket.on('error', () => undefined);
  });
}

async function expectUnaffected(): Promise<void> {
  expect(served.solo.shop.printers.size).toBe(0);
  expect(served.solo.watchers).toBe(SERVER_WATCHERS);
  // Authorised clients are still served.
  const headers = { ...bearer, ...JSON_TYPE };
  expect((await callLan(served, 'POST', '/api/v1/printers', headers, PRINTER)).status).toBe(201);
}

async function openTls(options: object = {}): Promise<TLSSocket> {
  const socket = connectTls({ host: '127.0.0.1', port: served.port, ca: served.cert, ...options });
  onTestFinished(() => void socket.destroy());
  await once(socket, 'secureConnect');
  return socket;
}

async function readUntilClosed(socket: Socket): Promise<string> {
  let received = '';
  socket.setEncoding('utf8').on('data', (chunk: string) => (received += chunk));
  socket.on('error', () => undefined);
  await once(socket, 'close');
  return received;
}

describe('without a token', () => {
  it('returns 401 without side effects for every path and method', async () => {
    for (const path of PATHS) {
      const response = await callLan(served, 'GET', path);
      expect(response.status, path).toBe(401);
      expect(response.headers['www-authenticate'], path).toBe('Bearer realm="PrintRaft"');
      expect(JSON.parse(response.text), path).toMatchObject({ success: false });
      expect(response.text, path).not.toContain('node-1');
    }
    for (const method of ['POST', 'PATCH', 'PUT', 'DELETE', 'OPTIONS'])
      expect(
        (
          await callLan(
            served,
            method,
            '/api/v1/printers',
            { ...JSON_TYPE, 'content-length': String(PRINTER.length) },
            PRINTER,
          )
        ).status,
      ).toBe(401);
    await expectUnaffected();
  });

  it.each([
    [{}],
    [{ authorization: 'Basic dXNlcjpwYXNz' }],
    [{ authorization: `Bearer ${wrongToken}` }],
    [{ cookie: `__Host-printraft-1=${wrongToken}` }],
  ])('rejects a WebSocket with %j', async (headers) => {
    expect(await upgrade(headers)).toBe(401);
    expect(await upgrade(headers, '/api/v2/session')).toBe(401);
    await expectUnaffected();
  });

  it('rejects invalid and malformed credentials', async () => {
    const other = token.startsWith('A') ? `B${token.slice(1)}` : `A${token.slice(1)}`;
    const forms: Record<string, string>[] = [
      { authorization: `Bearer ${other}` },
      { authorization: `Bearer ${token}${token}` },
      { authorization: `Bearer ${token.slice(0, 42)}` },
      { authorization: `Basic ${token}` },
      { authorization: token },
      { authorization: 'Bearer ' },
      { cookie: `__Host-printraft-${served.port}=${other}` },
      // A cookie for another port, and one that another path or plain HTTP could have set.
      { cookie: cookie.replace(/\d+=/, '1=') },
      { cookie: cookie.replace('__Host-', '') },
      // A valid cookie does not excuse an invalid Authorization header.
      { authorization: `Bearer ${other}`, cookie },
      { authorization: 'Basic x', cookie },
    ];
    for (const headers of forms) {
      const response = await callLan(
        served,
        'POST',
        '/api/v1/printers',
        { ...headers, ...JSON_TYPE, origin: `https://${served.own}` },
        PRINTER,
      );
      expect(response.status, JSON.stringify(headers)).toBe(401);
      expect(response.text).not.toContain(token);
    }
    await expectUnaffected();
  });
});

it.each(['token', 'access_token'])('ignores a token in the query parameter %s', async (name) => {
  expect((await callLan(served, 'GET', `/api/v1/jobs?${name}=${token}`)).status).toBe(401);
  expect(await upgrade({}, `/console?${name}=${token}`)).toBe(401);
  expect(served.logged.join()).not.toContain(token);
});

describe('revocation', () => {
  it('immediately closes the connections of that token only', async () => {
    const phone = await addToken(served.auth, 'operator', 'Phone');
    const open = (headers: Record<string, string>) =>
      new WebSocket(`wss://${served.own}/console`, { ca: served.cert, headers });
    const sockets = [open(bearer), open({ cookie, origin: `https://${served.own}` })];
    const other = open({ authorization: `Bearer ${phone.token}` });
    await Promise.all([...sockets, other].map((socket) => once(socket, 'open')));

    const closed = sockets.map((socket) => once(socket, 'close'));
    await revoke();
    await Promise.all(closed);
    expect(await upgrade(bearer)).toBe(401);
    expect((await callLan(served, 'GET', '/peers', bearer)).status).toBe(401);
    other.ping();
    await once(other, 'pong');
    other.terminate();
  });
});

describe('cross-site requests with a valid cookie', () => {
  it.each([
    ['from another site', { origin: 'https://evil.example', 'sec-fetch-site': 'cross-site' }],
    // Cookies are not port-specific, so another local server counts as same-site.
    ['from another local port', { origin: 'https://127.0.0.1:1', 'sec-fetch-site': 'same-site' }],
    ['over plain HTTP', { origin: 'HTTP' }],
    ['from an opaque origin', { origin: 'null' }],
    ['without an Origin header', {}],
  ])('rejects writes and WebSockets %s', async (_label, sent) => {
    const headers: Record<string, string> = { ...sent, cookie };
    if (headers.origin === 'HTTP') headers.origin = `http://${served.own}`;
    const post = await callLan(served, 'POST', '/api/v1/printers', { ...headers, ...JSON_TYPE }, PRINTER);
    expect(post.status).toBe(403);
    expect(await upgrade(headers)).toBe(403);
    expect(Object.keys(post.headers).filter((name) => name.startsWith('access-control'))).toEqual([]);
    await expectUnaffected();
  });

  it('rejects reads as a script, image, frame or fetch', async () => {
    for (const destination of ['script', 'image', 'iframe', 'empty']) {
      const headers = { cookie, 'sec-fetch-site': 'cross-site', 'sec-fetch-dest': destination };
      for (const path of ['/', '/api/v1/jobs', '/api/v2/session'])
        expect((await callLan(served, 'GET', path, headers)).status).toBe(403);
    }
  });

  it('prevents login CSRF', async () => {
    const body = JSON.stringify({ method: 'token', token });
    const from = { origin: 'https://evil.example', 'sec-fetch-site': 'cross-site' };
    const asJson = await callLan(served, 'POST', '/api/v2/session', { ...from, ...JSON_TYPE }, body);
    const asForm = await callLan(served, 'POST', '/api/v2/session', { 'content-type': 'text/plain' }, body);
    expect([asJson.status, asForm.status]).toEqual([403, 415]);
    for (const { headers } of [asJson, asForm]) expect(headers['set-cookie']).toBeUndefined();
  });
});

describe('DNS rebinding', () => {
  it.each([
    'evil.example',
    'cnc-pc.local.evil.example',
    '127.0.0.2',
    '192.168.1.5',
    'localhost@evil.example',
  ])('rejects the host %s regardless of credentials', async (name) => {
    for (const headers of credentialVariants()) {
      const host = `${name}:${served.port}`;
      expect((await callLan(served, 'GET', '/api/v2/session', { ...headers, host })).status).toBe(403);
      expect((await callLan(served, 'GET', '/api/v1/jobs', { ...headers, host })).status).toBe(403);
      expect(await upgrade({ ...headers, host })).toBe(403);
    }
    await expectUnaffected();
  });

  it('rejects a missing port, a wrong port and a duplicate Host header', async () => {
    for (const host of ['127.0.0.1', '127.0.0.1:443'])
      expect((await callLan(served, 'GET', '/peers', { ...bearer, host })).status).toBe(403);
    const socket = await openTls();
    socket.write(
      `GET /peers HTTP/1.1\r\nHost: ${served.own}\r\nHost: evil.example\r\nAuthorization: Bearer ${token}\r\nConnection: close\r\n\r\n`,
    );
    expect(await readUntilClosed(socket)).toMatch(/^HTTP\/1\.1 403 /);
  });
});

describe('floods and malformed input', () => {
  it('rejects oversized headers, paths and bodies', async () => {
    const long = 'x'.repeat(20_000);
    const longHeaders: Record<string, string>[] = [
      { x: long },
      { cookie: `${cookie}; ${long}` },
      { authorization: `Bearer ${long}` },
    ];
    for (const headers of longHeaders)
      expect((await callLan(served, 'GET', '/peers', headers)).status).toBe(431);
    expect((await callLan(served, 'GET', `/${long}`)).status).toBe(431);
    const headers = { ...bearer, ...JSON_TYPE };
    expect(
      (await callLan(served, 'POST', '/api/v1/printers', headers, `"${'x'.repeat(70_000)}"`)).status,
    ).toBe(413);
    // The limit is much lower for unauthenticated clients.
    expect(
      (await callLan(served, 'POST', '/api/v2/session', JSON_TYPE, `"${'x'.repeat(5000)}"`)).status,
    ).toBe(413);
    await expectUnaffected();
  });

  it('responds to plain HTTP only with a hint to use HTTPS', async () => {
    const socket = connectTcp(served.port, '127.0.0.1');
    socket.write(`GET /peers HTTP/1.1\r\nHost: ${served.own}\r\nAuthorization: Bearer ${token}\r\n\r\n`);
    const text = await readUntilClosed(socket);
    expect(text).toMatch(/^HTTP\/1\.1 400 /);
    expect(text).toContain('https://');
    expect(text).not.toContain('node-1');
    await expectUnaffected();
  });

  it('closes the connection on malformed TLS', async () => {
    for (const bytes of ['\x16', '\x16\x03\x01\xff\xff', `\x16\x03\x01${'\0'.repeat(500)}`]) {
      const socket = connectTcp(served.port, '127.0.0.1');
      socket.end(Buffer.from(bytes, 'latin1'));
      expect(await readUntilClosed(socket)).not.toContain('HTTP');
    }
    await expectUnaffected();
  });

  it('caps open connections and frees slots when they close', async () => {
    await served.close();
    served = await serveLan({ limits: { ...LIMITS, open: 4 } });
    ({ bearer } = await addToken(served.auth, 'operator'));
    const held = await Promise.all([1, 2, 3, 4].map(() => openTls()));
    await expect(openTls()).rejects.toThrow(/disconnected|ECONNRESET/);
    for (const socket of held) socket.destroy();
    // The server notices the close later than the client.
    await until('a free connection slot', () =>
      openTls().then(
        (socket) => socket.destroy(),
        () => null,
      ),
    );
    await expectUnaffected();
  });

  it('rate-limits new connections before the handshake', async () => {
    await served.close();
    served = await serveLan({ limits: { ...LIMITS, newConnections: 5, windowMs: 60_000 } });
    const outcomes: boolean[] = [];
    for (let n = 0; n < 7; n += 1) {
      const socket = connectTls({ host: '127.0.0.1', port: served.port, ca: served.cert });
      onTestFinished(() => void socket.destroy());
      outcomes.push(
        await once(socket, 'secureConnect').then(
          () => true,
          () => false,
        ),
      );
    }
    expect(outcomes).toEqual([true, true, true, true, true, false, false]);
  });

  it('caps the bytes read from unauthenticated clients but not from devices', async () => {
    const socket = (await openTls()).on('error', () => undefined);
    socket.write(
      `POST /api/v1/printers HTTP/1.1\r\nHost: ${served.own}\r\nTransfer-Encoding: chunked\r\n\r\n`,
    );
    socket.write(`400\r\n${'x'.repeat(0x400)}\r\n`.repeat(MAX_UNAUTHENTICATED_BYTES / 0x400));
    await new Promise((resolve) => socket.resume().on('close', resolve));
    const path = '/api/v2/import/printers?dryRun=true';
    const file = `ID${'\n'.repeat(2 * MAX_UNAUTHENTICATED_BYTES)}`;
    const headers = { ...bearer, 'content-type': 'text/csv' };
    expect((await callLan(served, 'POST', path, headers, file)).status).toBe(200);
  });

  it.each([
    ['no token', '/peers', ''],
    ['a malformed path', '/%zz', ''],
    ['an unknown expectation', '/peers', 'Expect: much\r\n'],
  ])('limits CPU time for requests with %s but not for devices', async (_what, ...badRequest) => {
    await served.close();
    // Enough for a handshake on any machine, but for at most 2,000 responses.
    await serve({ limits: { ...LIMITS, unauthenticated: { burst: 1_000, perSecond: 1 } } });
    const device = await openTls();
    const anonymous = await openTls();
    const sendHead = (socket: TLSSocket, path: string, headers: string) => {
      socket.write(`HEAD ${path} HTTP/1.1\r\nHost: ${served.own}\r\n${headers}\r\n`);
      return once(socket, 'data');
    };
    let rejections = 0;
    const spam = async () => {
      for (; ; rejections += 1) await sendHead(anonymous, ...badRequest);
    };
    for (let n = 0; n < 2_500; n++) {
      await sendHead(device, '/peers', `Authorization: ${bearer.authorization}\r\n`);
      if (n === 0) spam().catch(() => undefined);
    }
    expect(rejections).toBeGreaterThan(0);
    expect(rejections).toBeLessThan(2_100);
  });

  it('closes connections that send nothing', async () => {
    await served.close();
    // Long enough that CPU contention does not time out a real client.
    await serve({ limits: { ...LIMITS, firstByteTimeoutMs: 1_000 } });
    const socket = connectTcp(served.port, '127.0.0.1');
    expect(await readUntilClosed(socket)).toBe('');
    await expectUnaffected();
  });
});
