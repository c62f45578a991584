/** `GET /api/v2/events` over HTTP. */
import fc from 'fast-check';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { fuzzRuns } from '../../../shared/testing/depth.ts';
import { call, forge, OWN_WATCHERS, serveSolo, type Served } from '../../testing/http.ts';
import type { ChangeBatch } from '../../workstation-interface.ts';
import { MAX_STREAMS } from './events.ts';
import { EventClient } from './testing/event-client.ts';
import { soon } from './testing/soon.ts';

let served: Served;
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
async function opened(query = '', lastId = ''): Promise<EventClient> {
  const client = open(query, lastId);
  await soon(() => client.status).toBe(200);
  await soon(() => client.lastId).not.toBe('');
  return client;
}
let made = 0;
const add = (note = '') => {
  made += 1;
  return served.solo.execute({ type: 'printer.create', id: `P${made}`, maker: 'a', model: 'b', note });
};
const changes = (client: EventClient) => client.data<ChangeBatch>('change');
const resets = (client: EventClient) => client.data<{ index: number; shop: string }>('reset');

describe("event stream", () => {
  it("starts with a reset, then sends changes with complete records", async () => {
    await add();
    const client = await opened();
    await add();
    await soon(() => client.events.length).toBe(2);
    expect(resets(client)).toEqual([{ index: 1, shop: 'solo' }]);
    expect(changes(client)).toMatchObject([{ from: 1, to: 2, filings: [{ archive: 'activity' }] }]);
    const entity = served.solo.shop.printers.get(`P${made}`);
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
  ])("resumes for query %s and Last-Event-ID %j", async (query, lastId) => {
    for (let n = 0; n < 3; n += 1) await add();
    const client = await opened(query, lastId);
    await soon(() => changes(client).map(({ to }) => to)).toEqual([2, 3]);
    expect(resets(client)).toEqual([]);
  });

  it("sends only the event ID to a caught-up client", async () => {
    await add();
    const client = await opened('?after=1');
    expect([client.lastId, client.events]).toEqual(['1', []]);
  });

  it.each([
    ['?after=7', '', 'is in the future'],
    ['', 'seven', 'is malformed'],
    ['?after=1&shop=other', '', 'is from another shop'],
  ])("resets if the position %s %j %s", async (query, lastId) => {
    for (let n = 0; n < 2; n += 1) await add();
    const client = await opened(query, lastId);
    await soon(() => resets(client)).toEqual([{ index: 2, shop: 'solo' }]);
    await add();
    await soon(() => changes(client).map(({ to }) => to)).toEqual([3]);
  });

  it("resumes if the shop ID matches", async () => {
    await add();
    const client = await opened('?after=0&shop=solo');
    await soon(() => changes(client).map(({ to }) => to)).toEqual([1]);
  });

  it("resets connected and resuming clients after the state is replaced", async () => {
    await add();
    const client = await opened('?after=0');
    served.solo.replaceState();
    await soon(() => resets(client)).toEqual([{ index: 1, shop: 'solo' }]);
    expect(resets(await opened('', '1'))).toEqual([{ index: 1, shop: 'solo' }]);
    await add();
    for (const one of [client, await opened('', '2')]) await soon(() => one.lastId).toBe('2');
  });

  it("resets if the missed changes have been evicted", async () => {
    for (let n = 0; n < 5; n += 1) await add('x'.repeat(500));
    for (let n = 0; n < 10_000; n += 1) await served.solo.execute({ type: 'printer.clear', id: 'none' });
    const client = await opened('?after=3');
    expect(resets(client)).toMatchObject([{ index: 10_005 }]);
  });

  it.each(['after=x', 'after=-1', 'after=1.5', 'since=1', 'consistency=x'])(
    "returns 400 for ?%s",
    async (query) => {
      expect(await call(served, 'GET', `/api/v2/events?${query}`)).toMatchObject({ status: 400 });
    },
  );

  it("returns 405 for other methods", async () => {
    for (const method of ['HEAD', 'POST', 'DELETE'])
      expect((await fetch(`${served.url}/api/v2/events`, { method })).status).toBe(405);
  });

  it("rejects cross-site requests", async () => {
    const ask = (headers: Record<string, string>) => forge(served, 'GET', '/api/v2/events', headers);
    expect((await ask({ host: 'evil.example' })).status).toBe(403);
    const host = `127.0.0.1:${served.port}`;
    expect((await ask({ host, origin: 'https://evil.example' })).status).toBe(403);
    expect((await ask({ host, 'sec-fetch-site': 'cross-site' })).status).toBe(403);
  });

  it("returns 503 without a quorum unless consistency is local", async () => {
    const before = await opened();
    served.solo.setMode('readingOnly');
    const refused = await call(served, 'GET', '/api/v2/events');
    expect([refused.status, refused.headers.get('retry-after')]).toEqual([503, '1']);
    await opened('?consistency=local');
    expect(before.ended).toBeNull();
  });
});

it("delivers every change once and in order across arbitrary reconnects", async () => {
  await fc.assert(
    fc.asyncProperty(
      fc.array(fc.record({ writes: fc.nat({ max: 6 }), cut: fc.boolean(), early: fc.boolean() }), {
        minLength: 1,
        maxLength: 8,
      }),
      async (day) => {
        const start = served.solo.appliedIndex;
        const told: ChangeBatch[] = [];
        let client = await opened(`?after=${start}`);
        for (const { writes, cut, early } of day) {
          for (let n = 0; n < writes; n += 1) await add();
          if (!cut) continue;
          if (!early) await soon(() => client.lastId).toBe(String(served.solo.appliedIndex));
          client.close();
          told.push(...changes(client));
          client = await opened('', client.lastId);
        }
        await soon(() => client.lastId).toBe(String(served.solo.appliedIndex));
        client.close();
        told.push(...changes(client));
        expect(told.map(({ from }) => from)).toEqual(told.map((_, n) => start + n));
        expect(told.map(({ to }) => to)).toEqual(told.map((_, n) => start + n + 1));
        expect(told).toHaveLength(served.solo.appliedIndex - start);
      },
    ),
    { numRuns: fuzzRuns(25) },
  );
});

describe("server", () => {
  it("limits concurrent streams and frees a slot on disconnect", async () => {
    const clients = await Promise.all(Array.from({ length: MAX_STREAMS }, () => opened()));
    const tooMany = await call(served, 'GET', '/api/v2/events');
    expect([tooMany.status, tooMany.headers.get('retry-after')]).toEqual([503, '10']);
    expect(served.solo.watchers).toBe(OWN_WATCHERS);
    clients[0]?.close();
    await soon(async () => {
      const one = open();
      await soon(() => one.status).not.toBe(0);
      return one.status;
    }).toBe(200);
  });

  it("ends streams cleanly and unsubscribes on shutdown", async () => {
    const clients = [await opened(), await opened()];
    const began = performance.now();
    await served.http.close();
    expect(performance.now() - began).toBeLessThan(1_900);
    for (const client of clients) await soon(() => client.ended).toBe(true);
    expect(served.solo.watchers).toBe(0);
  });
});
