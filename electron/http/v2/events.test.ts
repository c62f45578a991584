/** `GET /api/v2/events` over HTTP. */
import * as fc from 'fast-check';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { call, rawRequest, SERVER_WATCHERS, serveSolo, type TestServer } from '../../test/support/http.ts';
import type { ChangeBatch } from '../../api/workstation-interface.ts';
import { MAX_STREAMS } from './events.ts';
import { EventClient } from './testing/event-client.ts';
import { eventually } from './testing/eventually.ts';

let served: TestServer;
beforeEach(async () => {
  served = await serveSolo();
  onTestFinished(() => served.http.close());
});

function open(query = '', lastId = ''): EventClient {
  const client = new EventClient(served.port, `/api/v2/events${query}`, lastId);
  onTestFinished(() => client.close());
  return client;
}
/** Opens a stream and waits for its first event ID. */
async function openAndWait(query = '', lastId = ''): Promise<EventClient> {
  const client = open(query, lastId);
  await eventually(() => client.status).toBe(200);
  await eventually(() => client.lastId).not.toBe('');
  return client;
}
let created = 0;
const add = (note = '') => {
  created += 1;
  return served.solo.execute({ type: 'printer.create', id: `P${created}`, maker: 'a', model: 'b', note });
};
const changes = (client: EventClient) => client.data<ChangeBatch>('change');
const resets = (client: EventClient) => client.data<{ index: number; shop: string }>('reset');

describe('event stream', () => {
  it('starts with a reset, then sends changes with complete records', async () => {
    await add();
    const client = await openAndWait();
    await add();
    await eventually(() => client.events.length).toBe(2);
    expect(resets(client)).toEqual([{ index: 1, shop: 'solo' }]);
    const archived = [{ archive: 'activity' }];
    expect(changes(client)).toMatchObject([{ from: 1, to: 2, archived }]);
    const entity = served.solo.shop.printers.get(`P${created}`);
    expect(changes(client)[0]?.changes).toEqual([{ table: 'printers', id: entity?.id, entity }]);
    expect(client.lastId).toBe('2');
    expect(client.headers).toMatchObject({
      'content-type': 'text/event-stream; charset=utf-8',
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
    });
  });

  it.each([
    ['?after=1', ''],
    ['', '1'],
    ['?after=0', '1'],
  ])('resumes for query %s and Last-Event-ID %j', async (query, lastId) => {
    for (let n = 0; n < 3; n += 1) await add();
    const client = await openAndWait(query, lastId);
    await eventually(() => changes(client).map(({ to }) => to)).toEqual([2, 3]);
    expect(resets(client)).toEqual([]);
  });

  it('sends only the event ID to a caught-up client', async () => {
    await add();
    const client = await openAndWait('?after=1');
    expect([client.lastId, client.events]).toEqual(['1', []]);
  });

  it.each([
    ['?after=7', '', 'is in the future'],
    ['', 'seven', 'is malformed'],
    ['?after=1&shop=other', '', 'is from another shop'],
  ])('resets if the position %s %j %s', async (query, lastId) => {
    for (let n = 0; n < 2; n += 1) await add();
    const client = await openAndWait(query, lastId);
    await eventually(() => resets(client)).toEqual([{ index: 2, shop: 'solo' }]);
    await add();
    await eventually(() => changes(client).map(({ to }) => to)).toEqual([3]);
  });

  it('resumes if the shop ID matches', async () => {
    await add();
    const client = await openAndWait('?after=0&shop=solo');
    await eventually(() => changes(client).map(({ to }) => to)).toEqual([1]);
  });

  it('resets connected and resuming clients after the state is replaced', async () => {
    await add();
    const client = await openAndWait('?after=0');
    served.solo.replaceState();
    await eventually(() => resets(client)).toEqual([{ index: 1, shop: 'solo' }]);
    expect(resets(await openAndWait('', '1'))).toEqual([{ index: 1, shop: 'solo' }]);
    await add();
    for (const stream of [client, await openAndWait('', '2')])
      await eventually(() => stream.lastId).toBe('2');
  });

  it('resets if the missed changes have been evicted', async () => {
    for (let n = 0; n < 5; n += 1) await add('x'.repeat(500));
    for (let n = 0; n < 10_000; n += 1) await served.solo.execute({ type: 'printer.clear', id: 'none' });
    const client = await openAndWait('?after=3');
    expect(resets(client)).toMatchObject([{ index: 10_005 }]);
  });

  it.each(['after=x', 'after=-1', 'after=1.5', 'since=1', 'consistency=x'])(
    'returns 400 for ?%s',
    async (query) => {
      expect(await call(served, 'GET', `/api/v2/events?${query}`)).toMatchObject({ status: 400 });
    },
  );

  it('returns 405 for other methods', async () => {
    for (const method of ['HEAD', 'POST', 'DELETE'])
      expect((await fetch(`${served.url}/api/v2/events`, { method })).status).toBe(405);
  });

  it('rejects cross-site requests', async () => {
    const request = (headers: Record<string, string>) => rawRequest(served, 'GET', '/api/v2/events', headers);
    expect((await request({ host: 'evil.example' })).status).toBe(403);
    const host = `127.0.0.1:${served.port}`;
    expect((await request({ host, origin: 'https://evil.example' })).status).toBe(403);
    expect((await request({ host, 'sec-fetch-site': 'cross-site' })).status).toBe(403);
  });

  it('returns 503 without a quorum unless consistency is local', async () => {
    const before = await openAndWait();
    served.solo.setMode('readOnly');
    const rejected = await call(served, 'GET', '/api/v2/events');
    expect([rejected.status, rejected.headers.get('retry-after')]).toEqual([503, '1']);
    await openAndWait('?consistency=local');
    expect(before.ended).toBeNull();
  });
});

it('delivers every change once and in order across arbitrary reconnects', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.record({ writes: fc.nat({ max: 6 }), cut: fc.boolean(), early: fc.boolean() }), {
        minLength: 1,
        maxLength: 8,
      }),
      async (steps) => {
        const start = served.solo.appliedIndex;
        const received: ChangeBatch[] = [];
        let client = await openAndWait(`?after=${start}`);
        for (const { writes, cut, early } of steps) {
          for (let n = 0; n < writes; n += 1) await add();
          if (!cut) continue;
          if (!early) await eventually(() => client.lastId).toBe(String(served.solo.appliedIndex));
          client.close();
          received.push(...changes(client));
          client = await openAndWait('', client.lastId);
        }
        await eventually(() => client.lastId).toBe(String(served.solo.appliedIndex));
        client.close();
        received.push(...changes(client));
        expect(received.map(({ from }) => from)).toEqual(received.map((_, n) => start + n));
        expect(received.map(({ to }) => to)).toEqual(received.map((_, n) => start + n + 1));
        expect(received).toHaveLength(served.solo.appliedIndex - start);
      },
    ),
    { numRuns: fuzzRuns(25) },
  );
});

describe('server', () => {
  it('limits concurrent streams and frees a slot on disconnect', async () => {
    const clients = await Promise.all(Array.from({ length: MAX_STREAMS }, () => openAndWait()));
    const tooMany = await call(served, 'GET', '/api/v2/events');
    expect([tooMany.status, tooMany.headers.get('retry-after')]).toEqual([503, '2']);
    expect(served.solo.watchers).toBe(SERVER_WATCHERS);
    clients[0]?.close();
    await eventually(async () => {
      const stream = open();
      await eventually(() => stream.status).not.toBe(0);
      return stream.status;
    }).toBe(200);
  });

  it('ends streams cleanly and unsubscribes on shutdown', async () => {
    const clients = [await openAndWait(), await openAndWait()];
    const startedAt = performance.now();
    await served.http.close();
    expect(performance.now() - startedAt).toBeLessThan(1_900);
    for (const client of clients) await eventually(() => client.ended).toBe(true);
    expect(served.solo.watchers).toBe(0);
  });
});
