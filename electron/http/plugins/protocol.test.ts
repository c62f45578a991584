/** HTTP pipelining and upgrades. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { call, rawRequest } from '../../test/support/http.ts';
import { shareServer } from '../../test/support/shared-server.ts';
import { allowSlowBody, handleClientError, MAX_PIPELINED } from './protocol.ts';

const served = await shareServer();

function request(line: string, headers: Readonly<Record<string, string>> = {}, body = ''): string {
  const all = { host: `localhost:${served.port}`, 'content-length': body.length, ...headers };
  const head = Object.entries(all).map(([name, value]) => `${name}: ${value}\r\n`);
  return `${line} HTTP/1.1\r\n${head.join('')}\r\n${body}`;
}

function send(...requests: readonly string[]): Socket {
  const socket = connect({ port: served.port, host: '127.0.0.1', allowHalfOpen: true });
  onTestFinished(() => void socket.destroy());
  socket.on('error', () => undefined).write(requests.join(''));
  return socket;
}

/** Resolves when the server ends or resets the connection. */
const ended = (socket: Socket) =>
  new Promise((resolve) => socket.resume().on('end', resolve).on('close', resolve));

const JSON_TYPE = { 'content-type': 'application/json' };
const printer = (id: string) => JSON.stringify({ id, company: 'Prusa', model: 'MK4' });
const ids = (count: number) => Array.from({ length: count }, (_, n) => `P${n}`);
const addPrinterRequest = (id: string) => request('POST /api/v1/printers', JSON_TYPE, printer(id));

describe('pipelining', () => {
  it('executes and responds in order', async () => {
    const all = ids(MAX_PIPELINED);
    const responses = await text(
      send(...all.map(addPrinterRequest), request('GET /api/v1/printers', { connection: 'close' })),
    );
    const [last = '', ...others] = responses.split('HTTP/1.1 ').slice(1).reverse();
    expect(others.map((response) => response.slice(0, 3))).toEqual(all.map(() => '201'));
    expect(all.filter((id) => !last.includes(`"${id}"`))).toEqual([]);
  });

  it('closes the connection over the limit without executing queued requests', async () => {
    await ended(send(request('GET /api/v2/events'), ...ids(MAX_PIPELINED + 1).map(addPrinterRequest)));
    expect(served.solo.shop.printers.size).toBe(0);
  });

  it.each([
    ['a malformed path', () => request('GET /%zz')],
    ['an unknown expectation', () => request('GET /peers', { expect: 'much' })],
  ])('also counts and orders requests with %s', async (_label, badRequest) => {
    const few = await text(send(badRequest(), badRequest(), request('GET /peers', { connection: 'close' })));
    expect(few.match(/HTTP\/1.1 \d/g)).toEqual(['HTTP/1.1 4', 'HTTP/1.1 4', 'HTTP/1.1 2']);
    await ended(send(request('GET /api/v2/events'), ...ids(MAX_PIPELINED + 1).map(badRequest)));
  });

  it('stops parsing over the limit and releases the active request', async () => {
    const read = vi.fn();
    subscribe('http.server.request.start', read);
    onTestFinished(() => void unsubscribe('http.server.request.start', read));
    const events = request('GET /api/v2/events');
    await ended(send(events.repeat(500)));
    expect(read).toHaveBeenCalledTimes(1 + MAX_PIPELINED + 1);
    for (let n = 0; n < 40; n += 1) await ended(send(events.repeat(500)));
    expect(String(await once(send(events), 'data'))).toMatch(/^HTTP\/1.1 200/);
  });

  it('holds no import or stream slots after the connection closes', async () => {
    const path = '/api/v2/import/printers?dryRun=true';
    const type = { 'content-type': 'text/csv' };
    const file = 'ID\n';
    const events = request('GET /api/v2/events');
    const imports = ids(3).map(() => request(`POST ${path}`, type, file));
    const socket = send(events, ...imports, ...ids(40).map(() => events));
    await once(socket, 'data');
    socket.destroy();
    expect((await call(served, 'POST', path, file, type)).status).toBe(200);
    expect(String(await once(send(events), 'data'))).toMatch(/^HTTP\/1.1 200/);
  });
});

describe('upgrades', () => {
  it('ignores protocols other than WebSocket', async () => {
    const offer = { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c', 'http2-settings': 'AAMAAABk' };
    const added = await rawRequest(
      served,
      'POST',
      '/api/v1/printers',
      { ...offer, ...JSON_TYPE },
      printer('P1'),
    );
    expect(added.status).toBe(201);
    expect((await rawRequest(served, 'GET', '/api/v1/printers', offer)).text).toContain('"P1"');
  });

  it('closes the connection after an ignored upgrade to prevent request smuggling', async () => {
    const smuggled = addPrinterRequest('P1');
    const carrier = request('POST /elsewhere', { 'content-type': 'text/plain' }, smuggled);
    const socket = send(
      request('GET /peers', { connection: 'Upgrade', upgrade: 'h2c' }),
      carrier.slice(0, -smuggled.length),
    );
    expect(String(await once(socket, 'data'))).toMatch(/^connection: close/im);
    socket.write(smuggled);
    await ended(socket);
    expect(served.solo.shop.printers.size).toBe(0);
  });

  it('fully closes the connection after a rejected upgrade', async () => {
    const socket = send(request('GET /elsewhere', { connection: 'Upgrade', upgrade: 'websocket' }));
    expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1.1 404/);
    // Only a write reveals whether the server has closed the socket.
    await vi.waitFor(() => {
      socket.write('more');
      expect(socket.destroyed).toBe(true);
    }, 5_000);
  });
});

describe('allowSlowBody', () => {
  /** Sends half of a body to a server with a short request timeout. */
  async function sendHalf(stallMs: number | null) {
    const server = createServer(
      { requestTimeout: 200, connectionsCheckingInterval: 20 },
      (incoming, response) => {
        if (stallMs !== null) allowSlowBody(incoming, stallMs);
        incoming.resume().on('end', () => response.end());
      },
    );
    server.on('clientError', (error, socket: Socket) => handleClientError(error, socket));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
    socket.write(request('POST /', { connection: 'close' }, 'ab').slice(0, -1));
    return { server, socket };
  }

  it('lifts the request timeout for that request only', async () => {
    const { server, socket } = await sendHalf(60_000);
    await once(server, 'clientError');
    socket.write('b');
    expect(await text(socket)).toMatch(/^HTTP\/1.1 200/);
    expect(await text((await sendHalf(null)).socket)).toMatch(/^HTTP\/1.1 408/);
  });

  it('closes the connection if the body stalls', async () => {
    expect(await text((await sendHalf(10)).socket)).toBe('');
  });
});
