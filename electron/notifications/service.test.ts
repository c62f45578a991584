import { expect, it, onTestFinished } from 'vitest';
import { ChannelInput, viewChannel } from '../../shared/contract/channels.ts';
import type { SingleInput } from '../../shared/domain/commands.ts';
import { CONNECTED_SETUP, fileJob, reportsOf } from '../../shared/domain/testing/connected.ts';
import { job, printer, ShopFixture } from '../../shared/domain/testing/shop-fixture.ts';
import { Unavailable } from '../api/workstation-interface.ts';
import { createFakePrinters } from '../test/support/fake-printers.ts';
import { until } from '../test/support/until.ts';
import { AlertMonitor } from './alerts.ts';
import { signatureHeaders } from './http-sender.ts';
import { SIGNING_SECRET, startReceiver } from './testing/receiver.ts';
import { createTestService } from './testing/service.ts';

const HOUR_MS = 3_600_000;

function setUp() {
  const shop = new ShopFixture();
  const node = { now: 0, entries: 0, isLeader: true, hasMajority: true };
  const printers = createFakePrinters();
  const service = createTestService(
    shop,
    (command) => {
      if (!node.hasMajority) throw new Unavailable();
      node.entries += 1;
      return shop.try(command);
    },
    { now: () => node.now, isLeader: () => node.isLeader, statuses: () => printers.statuses() },
  );
  onTestFinished(() => service.stop());
  const add = (id: string, url: string, more: object = {}, settings: object = {}) => {
    const destination = { kind: 'webhook', url, secret: SIGNING_SECRET, ...more };
    const channel = ChannelInput.parse({ name: id, events: ['job.created'], destination, ...settings });
    return service.manage({ action: 'save', id, channel });
  };
  const tick = async (ms = 0, times = 1) => {
    for (let n = 0; n < times; n++) {
      node.now += ms;
      await service.tick();
    }
  };
  return {
    shop,
    node,
    printers,
    service,
    add,
    tick,
    view: (id: string) => viewChannel(shop.channels.get(id)!),
  };
}

it('signs the example of Standard Webhooks', () => {
  expect(
    signatureHeaders(
      'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw',
      'msg_p5jXN8AQM9LWM0D4loKWxJek',
      '{"test": 2432232314}',
      1_614_265_330_900,
    ),
  ).toHaveProperty('webhook-signature', 'v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=');
});

it('retries in order with backoff, and writes nothing while nothing changes', async () => {
  const { shop, node, add, tick, view } = setUp();
  const target = await startReceiver(500);
  await add('a', `${target.url}/hook/?key=1`);
  shop.do(job('Würfel'), job('B'));
  node.entries = 0;
  await tick(1_000, 8);
  expect(target.requests).toHaveLength(4);
  expect(node.entries).toBe(1);
  expect(view('a')).toMatchObject({ backlog: 2, error: { code: 'badResponse', detail: 'HTTP 500' } });
  target.status = 200;
  await tick(HOUR_MS, 5);
  expect(node.entries).toBe(3);
  expect(view('a')).toMatchObject({ backlog: 0, error: null });
  const [first, , , , retried, second] = target.requests;
  expect(retried).toMatchObject({ path: '/hook/?key=1', body: first!.body });
  const { headers, json, body } = retried!;
  expect(headers).toMatchObject(
    signatureHeaders(SIGNING_SECRET, json.id, body, 1_000 * Number(headers['webhook-timestamp'])),
  );
  expect(second!.json.text).toBe('New job: B.gcode (B).');
});

it('delivers to one target while another hangs, and keeps the backlog for a corrected address', async () => {
  const { shop, add, tick, view } = setUp();
  const [dead, live] = await Promise.all([startReceiver(null), startReceiver()]);
  await add('dead', dead.url);
  await add('live', live.url);
  shop.do(job('A'));
  const hanging = tick();
  await until('both requests', () => view('live').backlog === 0 && dead.requests.length === 1);
  shop.do(job('B'));
  await tick();
  expect([view('dead').backlog, view('live').backlog]).toEqual([2, 0]);
  await add('dead', live.url);
  await Promise.all([tick(), hanging]);
  expect(live.requests).toHaveLength(4);
});

it('honours Retry-After until a test succeeds', async () => {
  const { shop, service, add, tick } = setUp();
  const target = await startReceiver(429);
  target.headers = { 'retry-after': '60' };
  await add('a', target.url);
  shop.do(job('A'));
  await tick(10_000, 5);
  target.status = 200;
  await service.manage({ action: 'test', id: 'a' });
  await tick();
  expect(target.requests.map(({ json }) => json.type)).toEqual(['job.created', 'test', 'job.created']);
});

it.each([
  [400, 1],
  [401, 0],
  [503, 0],
])('after a dozen answers of %i, drops %i events', async (status, dropped) => {
  const { shop, add, tick, view } = setUp();
  await add('a', (await startReceiver(status)).url);
  shop.do(job('A'), job('B'));
  await tick(HOUR_MS, 13);
  expect(view('a')).toMatchObject({ dropped, backlog: 2 - dropped });
});

it('sends only as the leader, and not again if only the commit fails', async () => {
  const { shop, node, add, tick, view } = setUp();
  const { url, requests } = await startReceiver();
  await add('a', url);
  shop.do(job('A'));
  node.isLeader = node.hasMajority = false;
  await tick();
  expect(requests).toEqual([]);
  node.isLeader = true;
  await tick(HOUR_MS, 3);
  node.hasMajority = true;
  await tick();
  expect([requests.length, view('a').backlog]).toEqual([1, 0]);
});

it.each([
  [
    'ntfy',
    {
      path: '/sub/',
      headers: { authorization: 'Bearer tk' },
      json: { topic: 'x', title: 'Berlin', message: 'Neuer Auftrag: <!here>_a (A).' },
    },
  ],
  [
    'discord',
    {
      path: '/sub/x',
      json: { content: 'Berlin: Neuer Auftrag: \\<!here\\>\\_a (A).', allowed_mentions: { parse: [] } },
    },
  ],
  ['slack', { path: '/sub/x', json: { text: 'Berlin: Neuer Auftrag: &lt;!here&gt;_a (A).' } }],
])('formats a message for %s', async (kind, expected) => {
  const { shop, add, tick } = setUp();
  const { url, requests } = await startReceiver();
  await add('a', `${url}/sub/x`, { kind, secret: 'tk' }, { language: 'de' });
  shop.do(job('A', { file: '<!here>_a' }));
  await tick();
  expect(requests).toMatchObject([expected]);
});

it('sends an import to a chat as one message, and to a webhook job by job', async () => {
  const { shop, add, tick } = setUp();
  const [chat, webhook] = await Promise.all([startReceiver(), startReceiver()]);
  await add('chat', chat.url, { kind: 'slack' });
  await add('webhook', webhook.url);
  shop.do({ type: 'batch', commands: Array.from({ length: 8 }, (_, n) => job(`J${n}`) as SingleInput) });
  await tick();
  expect(chat.requests.map(({ json }) => json.text)).toEqual([
    'Berlin: New job: J0.gcode (J0).\nAnd 7 more.',
  ]);
  expect(webhook.requests).toHaveLength(8);
});

it('explains why a test fails', async () => {
  const { shop, service, add } = setUp();
  const test = () => service.manage({ action: 'test', id: 'a' });
  await add('a', 'http://192.0.2.1/');
  expect(await test()).toHaveProperty('problem.code', 'loopbackOnly');
  await add('a', (await startReceiver(302)).url);
  expect(await test()).toHaveProperty('problem.code', 'redirected');
  shop.do({ type: 'secret.deleteAll' });
  expect(await test()).toHaveProperty('problem.code', 'secretMissing');
});

it('announces a pause once, even if the printer is offline for a while', async () => {
  const { shop, printers, add, tick } = setUp();
  const { url, requests } = await startReceiver();
  shop.do(...CONNECTED_SETUP);
  await add('a', url, {}, { events: ['printer.attention'] });
  const counts = [];
  for (const state of ['paused', 'offline', 'paused', 'printing', 'paused'] as const) {
    printers.set('P1', { state });
    await tick(0, 2);
    counts.push(requests.length);
  }
  expect(counts).toEqual([1, 1, 1, 1, 2]);
  expect(requests[0]!.json.text).toBe('P1 is paused.');

  const monitor = new AlertMonitor();
  printers.set('P2', { state: 'offline', problem: { code: 'wrongKey', detail: '' } });
  expect(monitor.check(shop, printers.statuses(), 0)).toBeNull();
  expect(monitor.check(shop, printers.statuses(), 30_000)).toMatchObject({ raise: [{ id: 'offline/P2' }] });
});

it('announces a pause after a failed print was restarted at the printer', async () => {
  const { shop, printers, add } = setUp();
  await add('a', 'http://localhost', {}, { events: ['printer.attention'] });
  shop.do(...CONNECTED_SETUP, fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
  shop.do(reportsOf(shop, 'P1').advance('starting')).do(reportsOf(shop, 'P1').end('failed'));
  const check = () => new AlertMonitor().check(shop, printers.statuses(), 0);
  printers.set('P1', { state: 'error' });
  expect(check()).toBeNull();
  shop.do(reportsOf(shop, 'P1').run(true));
  printers.set('P1', { state: 'paused' });
  expect(check()).toMatchObject({ raise: [{ id: 'paused/P1' }] });
});

it('says why a print did not start, and still announces what happens to the printer afterwards', async () => {
  const { shop, printers, add, tick } = setUp();
  const { url, requests } = await startReceiver();
  await add('a', url, {}, { events: ['printer.attention'] });
  shop.do(...CONNECTED_SETUP, fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
  shop.do(reportsOf(shop, 'P1').release());
  const faults = [{ kind: 'temperature', code: '', text: 'Thermal runaway' } as const];
  for (const state of ['idle', 'paused', 'printing', 'error', 'idle'] as const) {
    printers.set('P1', { state, faults: state === 'error' ? faults : [] });
    await tick(0, 2);
  }
  expect(requests.map(({ json }) => json.text)).toEqual([
    expect.stringMatching(/^A print on P1 failed or did not start.\n.*full/),
    'P1 is paused.',
    'P1 reports an error.\nThermal runaway',
  ]);
});

it('announces an error that is not the one with which the last print failed', async () => {
  const { shop, printers, add } = setUp();
  await add('a', 'http://localhost', {}, { events: ['printer.attention'] });
  shop.do(...CONNECTED_SETUP, fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
  shop.do(reportsOf(shop, 'P1').advance('starting'));
  shop.do(reportsOf(shop, 'P1').end('failed', { fault: 'Out of range' }));
  const check = (text: string) => {
    printers.set('P1', { state: 'error', faults: [{ kind: 'other', code: '', text }] });
    return new AlertMonitor().check(shop, printers.statuses(), 0);
  };
  expect(check('Out of range')).toBeNull();
  expect(check('Thermal runaway')).toMatchObject({ raise: [{ id: 'error/P1' }] });
});

it('announces maintenance once each time it becomes due, on any leader', async () => {
  const { shop, add } = setUp();
  await add('a', 'http://localhost', {}, { events: ['maintenance.due'] });
  shop.do(printer('P'), { type: 'task.create', printer: 'P', name: 'Oil', everyDays: 2 });
  const { id, sinceAt } = [...shop.tasks.values()][0]!;
  const eventsOn = (day: number) => {
    const command = new AlertMonitor().check(shop, new Map(), sinceAt + day * 24 * HOUR_MS);
    if (command !== null) shop.do(command, command);
    return shop.outbox.size;
  };
  expect([1, 2, 3].map(eventsOn)).toEqual([0, 1, 1]);
  shop.advance(72 * HOUR_MS).do({ type: 'task.complete', id });
  expect([4, 6].map(eventsOn)).toEqual([1, 2]);
  expect(shop.alerts.size).toBe(1);
});
