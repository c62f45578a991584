/** What fits within the limits, and what a client is told past them. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { MAX_ORDER_LINES } from '#shared/domain/orders/schema.ts';
import { gcode } from '../../files/library/testing/gcode.ts';
import { rawRequest, serveSolo, type TestServer, write } from '../../test/support/http.ts';
import { addToken, OWNER_TOKEN } from '../auth/testing/sessions.ts';
import { UPLOADS } from './files.ts';

const OWNER = { authorization: `Bearer ${OWNER_TOKEN}` };

let served: TestServer;
beforeEach(async () => {
  served = await serveSolo(null, undefined, false);
  onTestFinished(() => served.http.close());
});

/** Sends only the head of a request. */
function begin(path: string, headers: Record<string, string | number>) {
  const socket = connect(served.port, '127.0.0.1');
  onTestFinished(() => void socket.destroy());
  const lines = Object.entries({ host: `127.0.0.1:${served.port}`, ...headers }).map((pair) =>
    pair.join(': '),
  );
  socket.write([`POST /api/v2/${path} HTTP/1.1`, ...lines, '', ''].join('\r\n'));
  return socket;
}

const skus = (count: number) => Array.from({ length: count }, (_, n) => `SKU-${String(n).padStart(60, '0')}`);

it('takes an order of the most lines as JSON, and names the limit for one more', async () => {
  const post = (count: number) =>
    write(
      served,
      'POST',
      '/orders',
      { customer: 'Ada', lines: skus(count).map((sku) => ({ sku, quantity: 1 })) },
      OWNER,
    );
  expect((await post(MAX_ORDER_LINES)).status).toBe(201);
  expect(served.solo.shop.orders.get('O-0001')?.lines).toHaveLength(MAX_ORDER_LINES);
  expect(JSON.stringify((await post(MAX_ORDER_LINES + 1)).body)).toContain('at most 1000 lines');
});

it('takes an order of the most lines as CSV, restores its export, and names the limit for more', async () => {
  const send = (what: string, body: string) =>
    rawRequest(
      served,
      'POST',
      `/api/v2/import/${what}`,
      { ...OWNER, 'content-type': 'application/octet-stream', 'idempotency-key': randomUUID() },
      Buffer.from(body),
    );
  const csv = (count: number) =>
    ['Order,Customer,SKU,Quantity', ...skus(count).map((sku) => `7,Ada,${sku},1`)].join('\n');
  expect((await send('orders', csv(5_000))).text).toContain('at most 1000 lines in one order');
  expect(await send('orders', csv(MAX_ORDER_LINES))).toMatchObject({ status: 200 });
  const exported = await (await fetch(`${served.url}/api/v2/export`, { headers: OWNER })).text();
  await served.http.close();
  served = await serveSolo(null, undefined, false);
  expect(await send('auto', exported)).toMatchObject({ status: 200 });
  expect(served.solo.shop.orders.get('O-0001')?.lines).toHaveLength(MAX_ORDER_LINES);
});

it.each([
  ['import/orders', 'text/csv', 'larger than 24 MB'],
  ['orders', 'application/json', 'at most 600 KiB'],
  ['printers', 'application/json', 'at most 64 KiB'],
])('names the limit of %s to a client that reads only once it has sent 30 MB', async (path, type, words) => {
  const body = Buffer.alloc(30_000_000, ' ');
  const socket = begin(path, {
    ...OWNER,
    'content-type': type,
    'content-length': body.length,
    connection: 'close',
  });
  socket.write(body);
  await once(socket, 'drain');
  expect(await text(socket)).toMatch(new RegExp(`^HTTP/1.1 413[^]*${words}`));
});

it("takes the owner's upload while a submitter's slow ones hold every slot", async () => {
  const { token } = await addToken(served.auth, 'submitter');
  const slow = Array.from({ length: UPLOADS.max + 1 }, () =>
    begin('files?name=slow.gcode', { authorization: `Bearer ${token}`, 'content-length': 1_000 }),
  );
  const [refusal] = (await Promise.race(slow.map((socket) => once(socket, 'data')))) as [Buffer];
  expect(String(refusal)).toContain('The limit of 64 uploads at a time');
  const upload = await rawRequest(served, 'POST', '/api/v2/files?name=lid.gcode', OWNER, gcode('lid', 1_000));
  expect(upload.status).toBe(201);
  for (const socket of slow) socket.destroy();
});
