import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { get, type IncomingMessage, type ServerResponse } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import { call, rawRequest, serveSolo } from '../test/support/http.ts';
import { createSolo } from '../test/support/solo.ts';
import { STALL_TIMEOUT_MS } from './responses.ts';
import { ListenError, PortTakenError } from './listen-errors.ts';
import { startHttp } from './server.ts';
import { createConcurrencyLimit, IMPORTS } from './concurrency-limit.ts';
import { testAuthenticator } from './auth/testing/sessions.ts';
import { isPosix } from '#shared/testing/platform.ts';

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) await cleanup();
});

const start = (host: string, port: number) =>
  startHttp({
    workstation: createSolo(),
    auth: testAuthenticator(createSolo()),
    host,
    port,
    uiDirectory: null,
    build: 'test',
    imports: createConcurrencyLimit(IMPORTS),
    log: testLogger(),
  });
const serve = async (directory: string | null) => {
  const served = await serveSolo(directory);
  cleanups.push(() => served.http.close());
  return served;
};

/** Sends raw bytes and returns everything received until the connection closes. */
const sendRaw = (port: number, bytes: string) =>
  new Promise<string>((resolve, reject) => {
    let received = '';
    const socket = connect(port, '127.0.0.1', () => socket.write(bytes));
    socket.setEncoding('utf8');
    socket.on('data', (chunk: string) => (received += chunk));
    socket.on('close', () => resolve(received));
    socket.on('error', reject);
  });

describe('listening', () => {
  it('rejects with PortTakenError if the port is in use', async () => {
    const { port } = await serve(null);
    const second = start('127.0.0.1', port);
    await expect(second).rejects.toBeInstanceOf(PortTakenError);
    await expect(second).rejects.toThrow(`Port ${port} on 127.0.0.1 is in use by another program.`);
  });

  it.each(['0.0.0.0', '::', '192.168.1.5', 'printraft.local', 'constructor', ''])(
    'rejects the host %j',
    async (host) => {
      const listening = start(host, 0);
      await expect(listening).rejects.toBeInstanceOf(ListenError);
      await expect(listening).rejects.toThrow(/127\.0\.0\.1, localhost or ::1 only/);
    },
  );

  it('maps localhost to 127.0.0.1', async () => {
    const http = await start('localhost', 0);
    cleanups.push(() => http.close());
    expect(http.address.host).toBe('127.0.0.1');
    expect((await fetch(`http://localhost:${http.address.port}/peers`)).status).toBe(401);
  });

  it('frees the port when closed', async () => {
    const first = await start('127.0.0.1', 0);
    await fetch(`http://127.0.0.1:${first.address.port}/peers`);
    await first.close();
    const second = await start('127.0.0.1', first.address.port);
    await second.close();
  });

  it.each([
    ['malformed HTTP', '\x16\x03\x01 what\r\n\r\n', 400, /well-formed HTTP/],
    ['headers that are too long', `GET /peers HTTP/1.1\r\nX: ${'x'.repeat(20_000)}\r\n\r\n`, 431, /headers/],
    ['no Host', 'GET /peers HTTP/1.1\r\nConnection: close\r\n\r\n', 403, /Host/],
    [
      'two Hosts',
      'GET /peers HTTP/1.1\r\nHost: HERE\r\nHost: evil\r\nConnection: close\r\n\r\n',
      403,
      /Host/,
    ],
    [
      'an unknown Expect header',
      'GET /peers HTTP/1.1\r\nHost: HERE\r\nExpect: tea\r\nConnection: close\r\n\r\n',
      417,
      /Expect/,
    ],
  ])('rejects %s with a message and keeps serving', async (_label, request, status, message) => {
    const served = await serve(null);
    const text = await sendRaw(served.port, request.replace('HERE', `127.0.0.1:${served.port}`));
    const [head = '', body = ''] = text.split('\r\n\r\n');
    expect(head).toMatch(new RegExp(`^HTTP/1\\.1 ${status} `));
    expect(JSON.parse(body)).toEqual({ success: false, error: expect.stringMatching(message) as string });
    expect((await call(served, 'GET', '/peers')).status).toBe(200);
  });
});

describe('web UI', () => {
  it('shows build instructions if it has not been built', async () => {
    for (const directory of [null, '/nowhere/at/all']) {
      const { body } = await call(await serve(directory), 'GET', '/');
      expect(body).toMatch(/npm run build/);
    }
  });

  it('serves files, caching only hashed assets', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'console-'));
    cleanups.push(() => rmSync(directory, { recursive: true }));
    mkdirSync(join(directory, 'assets'));
    writeFileSync(join(directory, 'index.html'), '<!doctype html><title>Shop</title>');
    writeFileSync(join(directory, 'assets', 'index-abc.js'), 'export {};');
    writeFileSync(join(directory, '.secret'), 'x');
    const served = await serve(directory);

    const page = await call(served, 'GET', '/');
    expect(page.body).toContain('<title>Shop');
    expect(page.headers.get('cache-control')).toBe('no-cache');
    expect(page.headers.get('content-security-policy')).toContain(`ws://127.0.0.1:${served.port}`);
    const script = await call(served, 'GET', '/assets/index-abc.js');
    expect(script.headers.get('cache-control')).toContain('immutable');
    expect(script.headers.get('content-type')).toMatch(/javascript/);

    for (const path of [
      '/.secret',
      '/../package.json',
      '/%2e%2e/%2e%2e/etc/passwd',
      '/nothing.js',
      '/assets',
    ]) {
      const response = await rawRequest(served, 'GET', path, { host: `127.0.0.1:${served.port}` });
      expect(response.status, path).toBeGreaterThanOrEqual(400);
      expect(JSON.parse(response.text), path).toMatchObject({ success: false });
    }
    // The static route does not shadow the API.
    expect((await call(served, 'GET', '/api/v1/jobs')).body).toEqual([]);
    expect((await call(served, 'GET', '/peers')).status).toBe(200);
  });

  // Windows cannot replace a file while it is being read.
  it.runIf(isPosix).each(['/', '/index.html'])(
    'serves a complete page at %s while the file is being replaced',
    async (path) => {
      const directory = mkdtempSync(join(tmpdir(), 'console-'));
      cleanups.push(() => rmSync(directory, { recursive: true }));
      let length = 0;
      const replace = () => {
        writeFileSync(join(directory, 'next'), `<html>${' '.repeat(length++)}</html>`);
        renameSync(join(directory, 'next'), join(directory, 'index.html'));
      };
      replace();
      const served = await serve(directory);

      // Replace on every turn, so that it happens between any two file system calls.
      let turn = setImmediate(function again() {
        replace();
        turn = setImmediate(again);
      });
      cleanups.unshift(() => clearImmediate(turn));
      for (let n = 0; n < 20; n++) {
        const page = await call(served, 'GET', path);
        expect(page.body).toMatch(/^<html> *<\/html>$/);
        expect(page.headers.get('content-type')).toBe('text/html; charset=utf-8');
      }
    },
  );

  it('returns 404 while a build has removed the page', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'console-'));
    writeFileSync(join(directory, 'index.html'), '<!doctype html>');
    const served = await serve(directory);
    rmSync(directory, { recursive: true });
    expect((await call(served, 'GET', '/')).status).toBe(404);
  });

  it('aborts a response that the client stops reading', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'console-'));
    cleanups.push(() => rmSync(directory, { recursive: true }), vi.useRealTimers);
    // Larger than the socket buffers.
    writeFileSync(join(directory, 'index.html'), Buffer.alloc(30e6));
    const { url } = await serve(directory);
    const pendingResponse = new Promise<ServerResponse>((resolve) => {
      const started = (message: unknown) => resolve((message as { response: ServerResponse }).response);
      subscribe('http.server.request.start', started);
      cleanups.push(() => unsubscribe('http.server.request.start', started));
    });
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const [page] = (await once(get(url, { agent: false }), 'response')) as [IncomingMessage];
    const response = await pendingResponse;
    await vi.waitFor(() => {
      vi.advanceTimersByTime(STALL_TIMEOUT_MS);
      expect(response.destroyed).toBe(true);
    }, 5_000);
    await expect(once(page.resume(), 'end')).rejects.toThrow('aborted');
  });
});
