import { createServer } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { once } from 'node:events';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { CHUNK_BYTES } from './sliced-reader.ts';
import { PROTOCOL_VERSION } from '#shared/contract/protocol.ts';
import { SERVER_WATCHERS, serveSolo, type TestServer } from '../../test/support/http.ts';
import { createSolo } from '../../test/support/solo.ts';
import { serveWebSockets } from './websocket.ts';
import { ownerSession } from '../auth/testing/sessions.ts';

type Json = Record<string, unknown> & {
  id?: number;
  error?: unknown;
  push?: string;
  body?: Record<string, unknown>;
};

let served: TestServer;
const sockets: WebSocket[] = [];
beforeEach(async () => {
  served = await serveSolo();
});
afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.terminate();
  await served.http.close();
});

/** Connects a client that records messages and can wait for more. */
async function connect(port = served.port) {
  const socket = new WebSocket(`ws://127.0.0.1:${port}/console`, { origin: `http://127.0.0.1:${port}` });
  sockets.push(socket);
  const received: Json[] = [];
  socket.on('message', (data: Buffer) => received.push(JSON.parse(data.toString()) as Json));
  await once(socket, 'open');
  return {
    socket,
    received,
    say: (message: unknown) => socket.send(JSON.stringify(message)),
    hello: () =>
      socket.send(JSON.stringify({ id: 0, request: 'hello', params: { protocol: PROTOCOL_VERSION } })),
    until: async (test: (message: Json) => boolean): Promise<Json> => {
      for (;;) {
        const found = received.find(test);
        if (found) return found;
        await once(socket, 'message');
      }
    },
    closed: async (): Promise<number> => {
      if (socket.readyState === socket.CLOSED) throw new Error('the socket was already closed');
      const [code] = (await once(socket, 'close')) as [number];
      return code;
    },
  };
}

describe('WebSocket server', () => {
  it('rejects a request with too many values before parsing it', async () => {
    const client = await connect();
    for (const mark of '+.') client.socket.send(mark + '['.repeat(60_000));
    const { error } = await client.until(({ error }) => error !== undefined);
    expect(error).toEqual({ code: 'badRequest', message: 'The request is too long.' });
  });

  it('pushes changes made over REST', async () => {
    const client = await connect();
    client.hello();
    client.say({ id: 1, request: 'subscribe', params: {} });
    await client.until(({ push, body }) => push === 'state' && body?.done === true);
    await fetch(`${served.url}/api/v1/printers`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ id: 'P1', company: 'Prusa', model: 'MK4' }),
    });
    const { body } = await client.until(({ push }) => push === 'changes');
    expect(body).toMatchObject({ from: 0, to: served.solo.appliedIndex });
    expect(body?.changes).toContainEqual({
      table: 'printers',
      id: 'P1',
      entity: served.solo.shop.printers.get('P1'),
    });
  });

  it('reports invalid frames and keeps the connection open', async () => {
    const client = await connect();
    for (const frame of ['', '{', 'null', '[]', '{"id":1}']) client.socket.send(frame);
    client.hello();
    await client.until(({ id }) => id === 0);
    expect(client.received).toHaveLength(6);
    expect(client.received[0]).toEqual({
      id: -1,
      error: { code: 'badRequest', message: 'The frame must be JSON.' },
    });
    expect(client.received[4]).toMatchObject({ id: 1, error: { code: 'badRequest' } });
  });

  it('yields the event loop during a burst of messages', async () => {
    const client = await connect();
    client.hello();
    await client.until(({ id }) => id === 0);
    let thisTurn = 0;
    let maxPerTurn = 0;
    vi.spyOn(served.solo, 'execute').mockImplementation(() => {
      for (const end = performance.now() + 2; performance.now() < end;);
      thisTurn += 1;
      maxPerTurn = Math.max(maxPerTurn, thisTurn);
      setImmediate(() => (thisTurn = 0));
      return Promise.resolve({ ok: true, id: 'P1' });
    });
    const command = { type: 'job.start', id: 'J1' };
    // Send in one write, so that many arrive in one read.
    const { _socket: stream } = client.socket as unknown as { _socket: Socket };
    stream.cork();
    for (let id = 1; id <= 200; id += 1) {
      client.say({ id, request: 'execute', params: { key: `key-${id}-x`, command } });
    }
    stream.uncork();
    await client.until(({ id }) => id === 200);
    // Each message is over 100 bytes.
    expect(maxPerTurn).toBeLessThanOrEqual(Math.ceil(CHUNK_BYTES / 100));
  });

  it.each(['\ud800'.repeat(8), '\0'.repeat(8), 'ü'.repeat(8), 'short'])(
    'rejects the invalid idempotency key %j',
    async (key) => {
      const client = await connect();
      client.hello();
      client.say({ id: 1, request: 'execute', params: { key, command: { type: 'job.start', id: 'J1' } } });
      const { error } = await client.until(({ id }) => id === 1);
      expect(error).toEqual({
        code: 'badRequest',
        message: 'key: must be 8 to 64 printable ASCII characters',
      });
    },
  );

  it('closes the connection on a binary frame or one over 64 KiB', async () => {
    const binary = await connect();
    binary.socket.send(Buffer.from('{}'));
    expect(await binary.closed()).toBe(1003);
    const long = await connect();
    long.socket.send('x'.repeat(64 * 1024 + 1));
    expect(await long.closed()).toBe(1009);
    const next = await connect();
    next.hello();
    expect(await next.until(({ id }) => id === 0)).toMatchObject({ result: { build: 'test' } });
  });

  it('drops the subscription of a client that stops reading', async () => {
    const slow = await connect();
    slow.hello();
    slow.say({ id: 1, request: 'subscribe', params: {} });
    await slow.until(({ push, body }) => push === 'state' && body?.done === true);
    slow.socket.pause();
    const note = 'x'.repeat(500);
    for (let n = 0; n < 40_000 && served.solo.watchers > SERVER_WATCHERS; n += 1) {
      await served.solo.execute({ type: 'printer.create', id: `P${n}`, maker: 'm', model: 'x', note });
      if (n % 100 === 0) await new Promise((resolve) => setImmediate(resolve));
    }
    expect(served.solo.watchers).toBe(SERVER_WATCHERS);
    slow.socket.resume();
    expect((await slow.until(({ push }) => push === 'reset')).body).toEqual({ reason: 'behind' });
    slow.received.length = 0;
    slow.say({ id: 2, request: 'subscribe', params: {} });
    const { body } = await slow.until(({ push, body: state }) => push === 'state' && state?.done === true);
    expect(body?.index).toBe(served.solo.appliedIndex);
  });

  it('disconnects a client that sends but never reads, even if responses are small', async () => {
    const send = vi.spyOn(WebSocket.prototype, 'send');
    onTestFinished(() => send.mockRestore());
    const { socket, hello, until } = await connect();
    hello();
    await until(({ id }) => id === 0);
    // Cork the server side to simulate a blocked network.
    const serverSide = (send.mock.contexts as WebSocket[]).find((context) => context !== socket);
    (serverSide as unknown as { _socket: Socket })._socket.cork();
    socket.on('error', () => undefined);
    const closed = new Promise((resolve) => socket.once('close', resolve));
    for (let n = 0; n < 10_000; n += 1) hello();
    await closed;
    expect(send.mock.contexts.filter((context) => context === serverSide).length).toBeLessThan(9_000);
  });

  it('unsubscribes when the client disconnects', async () => {
    const client = await connect();
    client.hello();
    client.say({ id: 1, request: 'subscribe', params: {} });
    await client.until(({ push }) => push === 'health');
    expect(served.solo.watchers).toBe(SERVER_WATCHERS + 1);
    client.socket.close();
    await client.closed();
    await expect.poll(() => served.solo.watchers).toBe(SERVER_WATCHERS);
  });

  it('accepts connections only at /console', async () => {
    const socket = new WebSocket(`ws://127.0.0.1:${served.port}/api/v1/jobs`);
    socket.on('error', () => undefined);
    const [, response] = (await once(socket, 'unexpected-response')) as [unknown, { statusCode: number }];
    expect(response.statusCode).toBe(404);
  });

  it('limits the number of connections', async () => {
    for (let n = 0; n < 64; n += 1) await connect();
    const socket = new WebSocket(`ws://127.0.0.1:${served.port}/console`);
    socket.on('error', () => undefined);
    const [, response] = (await once(socket, 'unexpected-response')) as [unknown, { statusCode: number }];
    expect(response.statusCode).toBe(503);
  });

  it('disconnects a client that sends neither pongs nor messages', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const close = serveWebSockets(
      server,
      () => Promise.resolve(ownerSession(createSolo())),
      'test',
      testLogger(),
      // Long enough that CPU contention does not make a live client miss a ping.
      500,
    );
    const alive = await connect(port);
    // Simulates a client whose pong is queued behind other messages.
    const busy = new WebSocket(`ws://127.0.0.1:${port}/console`, { autoPong: false });
    busy.on('ping', () => busy.send('{}'));
    sockets.push(busy);
    await once(busy, 'open');
    const dead = new WebSocket(`ws://127.0.0.1:${port}/console`, { autoPong: false });
    sockets.push(dead);
    const [code] = (await once(dead, 'close')) as [number];
    expect(code).toBe(1006);
    expect(alive.socket.readyState).toBe(WebSocket.OPEN);
    expect(busy.readyState).toBe(WebSocket.OPEN);
    close();
    server.close();
  });
});
