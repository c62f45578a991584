/** `/api/v2` over the LAN requires a token and excludes the membership routes. */
import { request } from 'node:https';
import { expect, it, onTestFinished } from 'vitest';
import { callLan, pair, serveLan, tlsOptionsFor } from '../../test/support/lan-server.ts';
import { eventually } from './testing/eventually.ts';
import { addToken } from '../auth/testing/sessions.ts';

const PRINTER = JSON.stringify({ id: 'P1', maker: 'Prusa', model: 'MK4S' });
const WRITE = { 'content-type': 'application/json', 'idempotency-key': 'a-key-of-its-own' };

async function serve() {
  const served = await serveLan();
  onTestFinished(() => served.close());
  return { ...served, ...(await addToken(served.auth, 'admin')) };
}

it('allows reads and writes with a bearer token', async () => {
  const served = await serve();
  const headers = { ...served.bearer, ...WRITE, operator: 'Ada' };
  const created = await callLan(served, 'POST', '/api/v2/printers', headers, PRINTER);
  expect([created.status, created.headers.location]).toEqual([201, '/api/v2/printers/P1']);
  const cleared = await callLan(served, 'POST', '/api/v2/printers/P1/clear', { ...headers, ...WRITE }, '{}');
  expect([cleared.status, JSON.parse(cleared.text)]).toMatchObject([422, { code: 'keyReused' }]);
  const file = { ...headers, 'content-type': 'text/csv', 'idempotency-key': 'a-key-of-a-file' };
  const CSV = 'Maker,Model\nVoron,2.4\n';
  expect((await callLan(served, 'POST', '/api/v2/import/auto', file, CSV)).status).toBe(200);
  for (const path of ['/printers', '/printers/P1', '/activity', '/jobs', '/stock', '/openapi.json'])
    expect((await callLan(served, 'GET', `/api/v2${path}`, served.bearer)).status, path).toBe(200);
});

it('allows cookie-authenticated writes only from the same origin', async () => {
  const served = await serve();
  const cookie = await pair(served, served.token);
  const origin = `https://${served.own}`;
  const post = (headers: Record<string, string>) =>
    callLan(served, 'POST', '/api/v2/printers', { ...WRITE, ...headers }, PRINTER);
  expect((await post({ cookie })).status).toBe(403);
  expect((await post({ cookie, origin: 'https://evil.example' })).status).toBe(403);
  expect((await post({ cookie, origin })).status).toBe(201);
});

it('returns 401 without a token and changes nothing', async () => {
  const served = await serve();
  for (const path of ['/printers', '/jobs/J1', '/activity', '/events', '/openapi.json', '/docs'])
    expect((await callLan(served, 'GET', `/api/v2${path}`)).status, path).toBe(401);
  const { status, headers } = await callLan(served, 'POST', '/api/v2/printers', WRITE, PRINTER);
  expect([status, headers['content-type']]).toEqual([401, 'application/problem+json; charset=utf-8']);
  expect(served.solo.shop.printers.size).toBe(0);
});

it('returns 404 for membership, even with a token', async () => {
  const served = await serve();
  const path = '/api/v2/membership';
  for (const method of ['GET', 'POST', 'DELETE'])
    expect((await callLan(served, method, path, served.bearer)).status, path).toBe(404);
});

it('streams events until the token is revoked', async () => {
  const served = await serve();
  let received = '';
  const ended = new Promise<void>((resolve) => {
    const target = { host: '127.0.0.1', port: served.port, path: '/api/v2/events', agent: false } as const;
    const outgoing = request(
      { ...target, headers: served.bearer, ...tlsOptionsFor(served.cert) },
      (response) => {
        response.setEncoding('utf8').on('data', (chunk: string) => (received += chunk));
        response.on('error', () => undefined).on('close', resolve);
      },
    );
    outgoing.on('error', () => resolve()).end();
  });
  await eventually(() => received).toContain('event: reset');
  await served.solo.execute({ type: 'printer.create', id: 'P1', maker: 'a', model: 'b' });
  await eventually(() => received).toContain('event: change');
  await served.revoke();
  await ended;
});

it('keeps backups from operators, and their folder and restores from the LAN', async () => {
  const served = await serve();
  const operator = await addToken(served.auth, 'operator');
  for (const [{ bearer }, method, path, body, code] of [
    [operator, 'POST', '', {}, 'forbidden'],
    [served, 'PATCH', '', { folder: '/tmp' }, 'backupLocalOnly'],
    [served, 'POST', '/restore', { path: '/tmp/shop.zip' }, 'backupLocalOnly'],
    [served, 'POST', '/upload', {}, 'backupLocalOnly'],
  ] as const) {
    const { status, text } = await callLan(
      served,
      method,
      `/api/v2/backups${path}`,
      { ...bearer, ...WRITE },
      JSON.stringify(body),
    );
    expect([status, JSON.parse(text)]).toMatchObject([403, { code }]);
  }
});
