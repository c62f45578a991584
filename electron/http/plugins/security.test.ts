import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import {
  rawRequest,
  SERVER_WATCHERS,
  dumpRecords,
  serveSolo,
  type TestServer,
} from '../../test/support/http.ts';
import { loopbackSite, checkRequestOrigin } from './security.ts';

describe('checkRequestOrigin', () => {
  const check = (headers: Record<string, string>, path = '/api/v1/jobs', method = 'GET') =>
    checkRequestOrigin({ method, path, headers }, loopbackSite(5100));
  const own = { host: '127.0.0.1:5100' };

  it.each(['127.0.0.1:5100', 'localhost:5100', 'LOCALHOST:5100', '[::1]:5100'])('accepts %s', (host) => {
    expect(check({ host })).toBeNull();
    expect(check({ ...own, origin: `http://${host}` })).toBeNull();
  });

  it.each([
    'evil.example:5100',
    '127.0.0.1',
    '127.0.0.1:5101',
    '127.0.0.1:5100.evil.example',
    'localhost:5100@evil.example',
    '127.1:5100',
    '0.0.0.0:5100',
    '',
  ])('rejects the host %j', (host) => {
    expect(check({ host })).toMatch(/^Host must be one of/);
  });

  it('rejects a missing Host header', () => {
    expect(check({})).toMatch(/^Host/);
  });

  it.each([
    'null',
    '',
    'http://evil.example',
    'https://127.0.0.1:5100',
    'http://127.0.0.1:5101',
    'http://127.0.0.1:5100.evil.example',
    'http://127.0.0.1:5100, http://evil.example',
    'file://',
  ])('rejects the origin %j', (origin) => {
    expect(check({ ...own, origin })).toMatch(/^Origin/);
  });

  it('rejects cross-site requests except navigation to the web UI', () => {
    for (const site of ['cross-site', 'same-site', 'new-kind']) {
      const from = { ...own, 'sec-fetch-site': site };
      const navigation = { ...from, 'sec-fetch-mode': 'navigate', 'sec-fetch-dest': 'document' };
      expect(check(from)).toMatch(/^Sec-Fetch-Site/);
      expect(check(navigation, '/')).toBeNull();
      expect(check(navigation, '/api/v1/jobs')).toMatch(/^Sec-Fetch-Site/);
      expect(check(navigation, '/', 'POST')).toMatch(/^Sec-Fetch-Site/);
      expect(check({ ...navigation, 'sec-fetch-dest': 'iframe' }, '/')).toMatch(/^Sec-Fetch-Site/);
      expect(
        check({ ...from, 'sec-fetch-mode': 'no-cors', 'sec-fetch-dest': 'document' }, '/'),
      ).not.toBeNull();
    }
    for (const site of ['same-origin', 'none']) expect(check({ ...own, 'sec-fetch-site': site })).toBeNull();
  });
});

describe('a malicious web page', () => {
  let served: TestServer;
  let own: string;
  beforeEach(async () => {
    served = await serveSolo();
    own = `127.0.0.1:${served.port}`;
  });
  afterEach(() => served.http.close());
  const printer = JSON.stringify({ id: 'P1', company: 'a', model: 'b' });

  it('cannot read by DNS rebinding', async () => {
    for (const path of ['/', '/api/v1/jobs', '/NodeStatus', '/proxy/peers', '/nothing', '/assets/x.js']) {
      const response = await rawRequest(served, 'GET', path, { host: `rebound.example:${served.port}` });
      expect(response.status).toBe(403);
      expect(JSON.parse(response.text)).toMatchObject({ success: false });
    }
  });

  it.each([
    ['text/plain', 'http://evil.example'],
    ['application/json', 'http://evil.example'],
    ['text/plain', 'null'],
    ['application/x-www-form-urlencoded', 'null'],
  ])('cannot post %s from %s', async (type, origin) => {
    const before = dumpRecords(served);
    for (const path of ['/api/v1/printers', '/proxy/api/v1/printers']) {
      const headers = { host: own, origin, 'content-type': type };
      expect((await rawRequest(served, 'POST', path, headers, printer)).status).toBe(403);
    }
    expect(dumpRecords(served)).toBe(before);
  });

  it('cannot post text/plain even without an Origin header', async () => {
    const headers = { host: own, 'content-type': 'text/plain' };
    expect((await rawRequest(served, 'POST', '/api/v1/printers', headers, printer)).status).toBe(415);
  });

  it('gets no CORS headers, with or without a preflight', async () => {
    const origin = 'http://evil.example';
    const preflight = { host: own, origin, 'access-control-request-method': 'POST' };
    const responses = [
      await rawRequest(served, 'OPTIONS', '/api/v1/printers', preflight),
      await rawRequest(served, 'GET', '/api/v1/printers', { host: own, origin }),
      await rawRequest(served, 'GET', '/api/v1/printers', { host: own }),
    ];
    expect(responses.map(({ status }) => status)).toEqual([403, 403, 200]);
    for (const { headers } of responses) {
      expect(Object.keys(headers).filter((name) => name.startsWith('access-control'))).toEqual([]);
    }
  });

  it.each([
    ['a foreign origin', (port: number) => ({ host: `127.0.0.1:${port}`, origin: 'http://evil.example' })],
    ['the null origin', (port: number) => ({ host: `127.0.0.1:${port}`, origin: 'null' })],
    ['a rebound name', (port: number) => ({ host: `evil.example:${port}` })],
    ['another site', (port: number) => ({ host: `127.0.0.1:${port}`, 'sec-fetch-site': 'cross-site' })],
  ])('cannot open a WebSocket from %s', async (_name, headersFor) => {
    const socket = new WebSocket(`ws://${own}/console`, { headers: headersFor(served.port) });
    const status = await new Promise((resolve, reject) => {
      socket.on('unexpected-response', (_request, response) => resolve(response.statusCode));
      socket.on('open', () => reject(new Error('the connection was accepted')));
      socket.on('error', () => undefined);
    });
    expect(status).toBe(403);
    expect(served.solo.watchers).toBe(SERVER_WATCHERS);
  });

  it('gets security headers on every response', async () => {
    for (const path of ['/', '/api/v1/jobs', '/nothing', '/%zz']) {
      const { headers } = await rawRequest(served, 'GET', path, { host: own });
      expect(headers).toMatchObject({
        'content-security-policy': expect.stringContaining(
          "default-src 'self'; script-src 'self';",
        ) as string,
        'x-content-type-options': 'nosniff',
        'x-frame-options': 'DENY',
        'referrer-policy': 'no-referrer',
        'cross-origin-resource-policy': 'same-origin',
      });
    }
  });
});
