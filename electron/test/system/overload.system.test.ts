/**
 * Floods the leader beyond its queue limits while both followers are frozen, so that nothing can commit. They
 * resume once every request has a response.
 */
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { WINDOW } from '../../cluster/replica/state-machine/sessions.ts';
import {
  type PostResult,
  postPrinter,
  retryUntilCreated,
  sendPrinterBatch,
} from '../support/load/printer-requests.ts';
import { SocketClient } from '../support/load/socket-client.ts';
import { fetchMetrics } from '../support/metrics.ts';
import { type ShopProcesses, startShop } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';
import { fetchAsOwner, ownerHeaders } from '../support/owner.ts';

/** The maximum number of UI connections per workstation. */
const UI_CONNECTIONS = 64;
/** The per-connection limit. In total this is six times the in-flight window. */
const CHANGES = 100;
/** Printers per command, about 9 KB. */
const PRINTERS = 15;
/** REST calls sent before and after the UI commands. Together they nearly reach the connection limit. */
const EARLY = 200;
const LATE = 700;
/**
 * Allowed memory growth in bytes. In-flight commands take 9 MB as text and 27 MB as objects, the uncommitted
 * log 16 MiB, and garbage from rejected requests about 50 MB. Retaining every command would take 170 MB.
 */
const MAX_GROWTH = 120e6;
/** Normally about 8 s; this allows for a busy machine. */
const TIMEOUT_MS = 180_000;

const WHOLE_SECONDS = /^[1-9]\d*$/;
const models = (name: string, count: number) => Array.from({ length: count }, (_, n) => `${name}-${n}`);

let shop: ShopProcesses;
let url: string;
const connections: SocketClient[] = [];
/** The first response to each REST call and UI command, by printer model. */
const responses = new Map<string, PostResult>();
const uiErrors = new Map<string, string>();
/** Read statuses and peak values sampled during the overload. */
const during = { reads: new Set<number>(), changes: 0, memory: 0 };
let memoryBefore: number;
let oneTooMany: IncomingMessage;
let linearizableRead: PostResult;

async function load(): Promise<{ changes: number; memory: number }> {
  const valueOf = await fetchMetrics(url);
  return {
    changes: valueOf('printraft_queue_depth{queue="answer"}'),
    memory: valueOf('process_resident_memory_bytes'),
  };
}

async function read(consistency: 'linearizable' | 'local'): Promise<PostResult> {
  const response = await fetchAsOwner(`${url}/api/v2/printers?limit=1&consistency=${consistency}`);
  await response.arrayBuffer();
  return { status: response.status, retryAfter: response.headers.get('retry-after') };
}

async function openRejectedConnection(): Promise<IncomingMessage> {
  const socket = new WebSocket(`${url.replace('http', 'ws')}/console`, {
    origin: url,
    headers: ownerHeaders(url),
  });
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const [, response] = (await once(socket, 'unexpected-response', { signal })) as [unknown, IncomingMessage];
  // ws emits an error if terminated before it opens.
  socket.on('error', () => undefined).terminate();
  return response;
}

const call = async (model: string) => {
  responses.set(model, await postPrinter(url, model));
};
const change = async (connection: SocketClient, model: string) => {
  uiErrors.set(model, await sendPrinterBatch(connection, model, PRINTERS));
};

async function sample(): Promise<void> {
  during.reads.add((await read('local')).status);
  const { changes, memory } = await load();
  during.changes = Math.max(during.changes, changes);
  during.memory = Math.max(during.memory, memory);
}

beforeAll(async () => {
  // Without a heap limit, the memory in use depends mostly on when V8 collects garbage.
  shop = await startShop({ env: () => ({ NODE_OPTIONS: '--max-old-space-size=150' }) });
  const leader = await shop.waitForLeader();
  url = shop.url(leader);
  while (connections.length < UI_CONNECTIONS) connections.push(await SocketClient.open(url));
  oneTooMany = await openRejectedConnection();
  memoryBefore = (await load()).memory;

  const others = shop.numbers.filter((number) => number !== leader);
  for (const number of others) shop.signal(number, 'SIGSTOP');
  const early = models('early', EARLY).map(call);
  // The node is still leader and appends these, so their outcome is unknown.
  await until('writes in flight', async () => (await load()).changes > 0);
  let done = false;
  const all = Promise.all([
    ...early,
    ...connections.flatMap((connection, n) =>
      models(`console${n}`, CHANGES).map((model) => change(connection, model)),
    ),
    ...models('late', LATE).map(call),
    read('linearizable').then((answer) => (linearizableRead = answer)),
  ]).finally(() => (done = true));
  const watching = until('all responses', () => sample().then(() => done), TIMEOUT_MS);
  await Promise.all([all, watching]);
  for (const number of others) shop.signal(number, 'SIGCONT');
});
afterAll(async () => {
  for (const connection of connections) connection.close();
  await shop.stopAll();
});

describe('an overloaded workstation', () => {
  it('responds to every REST call, with Retry-After on 503', () => {
    const all = [...responses.values()];
    const refused = all.filter(({ status }) => status === 503);
    console.info(`${refused.length} of ${all.length} calls were refused`);
    expect(all).toHaveLength(EARLY + LATE);
    expect(all.filter(({ status }) => status !== 503 && status !== 504)).toEqual([]);
    expect(refused).not.toEqual([]);
    for (const { retryAfter } of refused) expect(retryAfter).toMatch(WHOLE_SECONDS);
  });

  it('responds to every UI command', () => {
    expect(uiErrors.size).toBe(UI_CONNECTIONS * CHANGES);
    const errors = [...new Set(uiErrors.values())];
    // On a busy machine, the first commands expire before the queue is full. `overload.test.ts` fills it.
    expect(errors).toContainEqual(expect.stringMatching(/^unavailable: /));
    expect(errors.filter((error) => !/^(unavailable|unknownOutcome): /.test(error))).toEqual([]);
  });

  it('counts every failed write', async () => {
    const valueOf = await fetchMetrics(url);
    const inDoubt =
      [...responses.values()].filter(({ status }) => status === 504).length +
      [...uiErrors.values()].filter((error) => error.startsWith('unknownOutcome')).length;
    expect(valueOf('printraft_write_failures_total{outcome="unknown"}')).toBe(inDoubt);
    expect(valueOf('printraft_write_failures_total{outcome="unavailable"}')).toBe(
      responses.size + uiErrors.size - inDoubt,
    );
  });

  it('rejects excess UI connections with Retry-After', () => {
    expect(oneTooMany.statusCode).toBe(503);
    expect(oneTooMany.headers['retry-after']).toMatch(WHOLE_SECONDS);
  });

  it('serves local reads and rejects linearizable reads with Retry-After', () => {
    expect(during.reads).toEqual(new Set([200]));
    expect(linearizableRead.status).toBe(503);
    expect(linearizableRead.retryAfter).toMatch(WHOLE_SECONDS);
  });

  it('bounds in-flight commands and memory', () => {
    const growth = during.memory - memoryBefore;
    console.info(`${during.changes} changes, ${Math.round(growth / 1e6)} MB`);
    expect(during.changes).toBeLessThanOrEqual(WINDOW);
    expect(growth).toBeLessThan(MAX_GROWTH);
  });

  it('applies retried keys exactly once and never applies rejected commands', async () => {
    await Promise.all([...responses].map(([model, first]) => retryUntilCreated(url, model, first)));
    const refused = new Set(
      [...uiErrors].filter(([, error]) => error.startsWith('unavailable')).map(([model]) => model),
    );
    for (const number of shop.numbers) {
      const response = await fetchAsOwner(`${shop.url(number)}/api/v1/printers`);
      const stored = ((await response.json()) as { model: string }[]).map(({ model }) => model);
      expect(stored.filter((model) => responses.has(model)).sort()).toEqual([...responses.keys()].sort());
      expect(stored.filter((model) => refused.has(model))).toEqual([]);
    }
  });
});
