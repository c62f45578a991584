/**
 * Far more is asked of a workstation than its queues hold (docs/performance.md), while two of three are silent and
 * nothing can be confirmed. The silence ends when everybody has had an answer.
 */
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { WINDOW } from './replica/sessions.ts';
import { type Answer, ask, askOn, askOver } from './testing/load/asker.ts';
import { ConsoleLine } from './testing/load/console-line.ts';
import { fetchMetrics } from './testing/metrics.ts';
import { type ShopProcesses, startShop } from './testing/shop-processes.ts';
import { until } from './testing/until.ts';

/** As many as there may be on one workstation. */
const CONSOLES = 64;
/** Of each console at once, which is what it may have; together six times what may be under way. */
const CHANGES = 100;
/** In each change of a console: some 9 KB. */
const PRINTERS = 15;
/** REST calls that come before the consoles' changes, and after. With the consoles, nearly all connections there may be. */
const EARLY = 200;
const LATE = 700;
/**
 * Bytes that a workstation may take on top of what it had. The changes that may be under way are 9 MB as text and three
 * times that as objects, the leader's log takes 16 MiB without a majority, and what was read and refused is garbage
 * until it is collected: some 50 MB. All changes of the consoles as objects would be 170 MB.
 */
const MAX_GROWTH = 120e6;
/** Everybody has an answer after some 8 s; this is for a machine that has much else to do. */
const PATIENCE_MS = 60_000;

const WHOLE_SECONDS = /^[1-9]\d*$/;
const models = (name: string, count: number) => Array.from({ length: count }, (_, n) => `${name}-${n}`);

let shop: ShopProcesses;
let url: string;
const lines: ConsoleLine[] = [];
/** The first answer to each REST call, and to each change of a console, by the model that was asked for. */
const answers = new Map<string, Answer>();
const told = new Map<string, string>();
/** What was seen while they waited: answers to reads, and the most that there was of each. */
const during = { reads: new Set<number>(), changes: 0, memory: 0 };
let memoryBefore: number;
let oneTooMany: IncomingMessage;
let upToDate: Answer;

async function load(): Promise<{ changes: number; memory: number }> {
  const valueOf = await fetchMetrics(url);
  return {
    changes: valueOf('printraft_queue_depth{queue="answer"}'),
    memory: valueOf('process_resident_memory_bytes'),
  };
}

async function read(consistency: 'linearizable' | 'local'): Promise<Answer> {
  const response = await fetch(`${url}/api/v2/printers?limit=1&consistency=${consistency}`);
  await response.arrayBuffer();
  return { status: response.status, retryAfter: response.headers.get('retry-after') };
}

async function refusedConsole(): Promise<IncomingMessage> {
  const socket = new WebSocket(`${url.replace('http', 'ws')}/console`, { origin: url });
  const signal = AbortSignal.timeout(PATIENCE_MS);
  const [, response] = (await once(socket, 'unexpected-response', { signal })) as [unknown, IncomingMessage];
  // To ws, an end before it was open is an error.
  socket.on('error', () => undefined).terminate();
  return response;
}

const call = async (model: string) => {
  answers.set(model, await ask(url, model));
};
const change = async (line: ConsoleLine, model: string) => {
  told.set(model, await askOver(line, model, PRINTERS));
};

async function watch(): Promise<void> {
  during.reads.add((await read('local')).status);
  const { changes, memory } = await load();
  during.changes = Math.max(during.changes, changes);
  during.memory = Math.max(during.memory, memory);
}

beforeAll(async () => {
  shop = await startShop();
  const leader = await shop.untilLed();
  url = shop.url(leader);
  while (lines.length < CONSOLES) lines.push(await ConsoleLine.open(url));
  oneTooMany = await refusedConsole();
  memoryBefore = (await load()).memory;

  const others = shop.numbers.filter((number) => number !== leader);
  for (const number of others) shop.signal(number, 'SIGSTOP');
  const early = models('early', EARLY).map(call);
  // It still leads, and appends these: nobody can know what comes of them.
  await until('changes under way', async () => (await load()).changes > 0);
  let isOver = false;
  const all = Promise.all([
    ...early,
    ...lines.flatMap((line, n) => models(`console${n}`, CHANGES).map((model) => change(line, model))),
    ...models('late', LATE).map(call),
    read('linearizable').then((answer) => (upToDate = answer)),
  ]).finally(() => (isOver = true));
  const watching = until('an answer to everybody', () => watch().then(() => isOver), PATIENCE_MS);
  await Promise.all([all, watching]);
  for (const number of others) shop.signal(number, 'SIGCONT');
});
afterAll(async () => {
  for (const line of lines) line.close();
  await shop.stopAll();
});

describe('a workstation of which too much is asked', () => {
  it('answers every call, and says to whom it refuses when to come again', () => {
    const all = [...answers.values()];
    const refused = all.filter(({ status }) => status === 503);
    console.info(`${refused.length} of ${all.length} calls were refused`);
    expect(all).toHaveLength(EARLY + LATE);
    expect(all.filter(({ status }) => status !== 503 && status !== 504)).toEqual([]);
    expect(refused).not.toEqual([]);
    for (const { retryAfter } of refused) expect(retryAfter).toMatch(WHOLE_SECONDS);
  });

  it('answers every console', () => {
    expect(told.size).toBe(CONSOLES * CHANGES);
    const errors = [...new Set(told.values())];
    expect(errors).toContainEqual(expect.stringMatching(/^unavailable: too many changes are under way/));
    expect(errors.filter((error) => !/^(unavailable|unknownOutcome): /.test(error))).toEqual([]);
  });

  it('counts each change that it did not answer', async () => {
    const valueOf = await fetchMetrics(url);
    const inDoubt =
      [...answers.values()].filter(({ status }) => status === 504).length +
      [...told.values()].filter((error) => error.startsWith('unknownOutcome')).length;
    expect(valueOf('printraft_write_failures_total{outcome="unknown"}')).toBe(inDoubt);
    expect(valueOf('printraft_write_failures_total{outcome="unavailable"}')).toBe(
      answers.size + told.size - inDoubt,
    );
  });

  it('lets no more consoles in than it has room for, and says when to come again', () => {
    expect(oneTooMany.statusCode).toBe(503);
    expect(oneTooMany.headers['retry-after']).toMatch(WHOLE_SECONDS);
  });

  it('shows what it knows meanwhile, and says when to ask again for what the others may know', () => {
    expect(during.reads).toEqual(new Set([200]));
    expect(upToDate.status).toBe(503);
    expect(upToDate.retryAfter).toMatch(WHOLE_SECONDS);
  });

  it('has no more changes under way than it may, and takes no more memory than they need', () => {
    const growth = during.memory - memoryBefore;
    console.info(`${during.changes} changes, ${Math.round(growth / 1e6)} MB`);
    expect(during.changes).toBeLessThanOrEqual(WINDOW);
    expect(growth).toBeLessThan(MAX_GROWTH);
  });

  it('does once what comes again under the same key, and never what it refused', async () => {
    await Promise.all([...answers].map(([model, first]) => askOn(url, model, first)));
    const refused = new Set(
      [...told].filter(([, error]) => error.startsWith('unavailable')).map(([model]) => model),
    );
    for (const number of shop.numbers) {
      const response = await fetch(`${shop.url(number)}/api/v1/printers`);
      const there = ((await response.json()) as { model: string }[]).map(({ model }) => model);
      expect(there.filter((model) => answers.has(model)).sort()).toEqual([...answers.keys()].sort());
      expect(there.filter((model) => refused.has(model))).toEqual([]);
    }
  });
});
