import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { PlugKind } from '#shared/domain/power/schema.ts';
import { readRecording } from '../../drivers/testing/recordings.ts';
import { createHttpServer, type HttpReply } from '../../simulator/server.ts';
import { type PlugFirmware, servePlug } from '../testing/plug-servers.ts';
import { SimulatedRelay } from '../testing/simulated-plug.ts';
import { openPlug } from './plugs.ts';
import { needsExternalFixtures } from '../../../test/support/external-fixtures.ts';

const MAC = 'A8032AB12345';
const PASSWORD = 'p&ss:w örd';

function open(kind: PlugKind, url: string, login = '', identity: string | null = null) {
  const closing = new AbortController();
  onTestFinished(() => closing.abort());
  const ports = {
    shop: () => ({ printers: new Map() }),
    drivers: new Map(),
    readSecret: () => Promise.resolve(null),
  };
  const target = { kind, url, identity, login, secretName: null };
  return openPlug({ ...ports, loopbackOnly: true }, { url: '', secretName: null }, target, closing.signal);
}

async function answer(reply: (path: string) => HttpReply) {
  const server = createHttpServer(({ url }) => reply(url.pathname));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

describe.each<[PlugFirmware, PlugKind]>([
  ['shelly1', 'shelly'],
  ['shelly2', 'shelly'],
  ['shellySecure', 'shelly'],
  ['tasmota', 'tasmota'],
])('%s', (firmware, kind) => {
  async function serve(count = 1) {
    const relays = Array.from({ length: count }, () => new SimulatedRelay());
    const server = await servePlug(firmware, { mac: MAC, relays }, PASSWORD);
    onTestFinished(() => server.close());
    return { ...server, relays };
  }

  it('reads the state, and the counter in Wh', async () => {
    const client = await open(kind, (await serve()).url, `:${PASSWORD}`);
    const counterWh: unknown = expect.closeTo(1_234.2, 0);
    expect(await client.read()).toEqual({
      identity: MAC,
      relays: [{ channel: '1', on: true, watts: 0, counterWh }],
    });
  });

  it('switches only the chosen relay, and only if it may still be sent', async () => {
    const { url, relays } = await serve(2);
    const client = await open(kind, url, `:${PASSWORD}`, MAC);
    await client.read();
    await expect(client.set('1', false, () => false)).rejects.toThrow('plugUnreachable');
    await client.set('2', false, () => true);
    expect((await client.read()).relays.map(({ on }) => on)).toEqual([true, false]);
    await client.set('2', true, () => true);
    await expect(client.set('3', false, () => true)).rejects.toThrow('plugAnswer');
    expect(relays.map(({ switches }) => switches)).toEqual([[], [false, true]]);
  });

  it.each(['', ':wrong'])('reports the login %j without quoting it', async (login) => {
    await expect((await open(kind, (await serve()).url, login)).read()).rejects.toThrow(/^plugLogin$/);
  });

  it('refuses another device', async () => {
    const { url, calls } = await serve();
    await expect((await open(kind, url, `:${PASSWORD}`, 'A8032A000000')).read()).rejects.toThrow(
      'plugChanged',
    );
    expect(calls.map(({ headers }) => headers.authorization)).toEqual([undefined]);
  });

  it('tells a missing plug from something else at its address', async () => {
    const server = await serve();
    server.close();
    await expect((await open(kind, server.url)).read()).rejects.toThrow('plugUnreachable');
    const other = await answer(() => ({ status: 200, body: { mac: 7 } }));
    await expect((await open(kind, other)).read()).rejects.toThrow('plugAnswer');
    await expect((await open(kind, 'http://192.0.2.1')).read()).rejects.toThrow('loopbackOnly');
  });
});

it.each([
  [0, { on: false, watts: 0, counterWh: 2_632 / 60 }],
  [2, { on: true, watts: 2.7, counterWh: 7_258.589 }],
])(
  'reads a real Shelly’s answers from line %i',
  needsExternalFixtures('printers/shelly'),
  async (first, relay) => {
    const lines = readRecording('shelly', 'plugs').slice(first, first + 2);
    const url = await answer((path) => ({
      status: 200,
      body: lines.find(({ request }) => request?.path === path)?.body,
    }));
    expect(await (await open('shelly', url)).read()).toEqual({
      identity: 'AABBCCDDEEFF',
      relays: [{ channel: '1', ...relay }],
    });
  },
);

it.each([
  ['one meter for two relays', [{ ison: true }, { ison: true }], [{ power: 9, total: 60 }]],
  ['a typed-in power', [{ ison: true }], [{ power: 60, is_valid: true }]],
  ['a broken meter', [{ ison: true }], [{ power: 9, total: 60, is_valid: false }]],
])('measures nothing on a Shelly with %s', async (_, relays, meters) => {
  const url = await answer((path) => ({
    status: 200,
    body: path === '/shelly' ? { mac: MAC } : { relays, meters },
  }));
  expect((await (await open('shelly', url)).read()).relays[0]).toMatchObject({
    watts: null,
    counterWh: null,
  });
});

it.each([
  [{ POWER1: '1' }, undefined, [[true, null]]],
  [{ POWER: 'AN' }, { Total: 1.5, Power: 3 }, [[null, 1_500]]],
  [
    { POWER1: 'ON', POWER2: 'OFF' },
    { Total: 3, Power: [1, 0] },
    [
      [true, null],
      [false, null],
    ],
  ],
  [
    { POWER1: 'ON', POWER2: 'OFF' },
    { Total: [1, 2], Power: [1, 0] },
    [
      [true, 1_000],
      [false, 2_000],
    ],
  ],
])('reads Tasmota’s %j with %j', async (StatusSTS, ENERGY, expected) => {
  const body = { StatusNET: { Mac: 'a8:03:2a:b1:23:45' }, StatusSTS, StatusSNS: { ENERGY } };
  const { relays } = await (
    await open('tasmota', await answer(() => ({ status: 200, body })), '', MAC)
  ).read();
  expect(relays.map(({ on, counterWh }) => [on, counterWh])).toEqual(expected);
});

it('reads and switches a Tasmota plug under a name that it does not know', async () => {
  const relay = new SimulatedRelay();
  const server = await servePlug('tasmota', { mac: MAC, relays: [relay] }, '');
  onTestFinished(() => server.close());
  const client = await open('tasmota', server.url.replace('127.0.0.1', 'localhost'));
  expect((await client.read()).identity).toBe(MAC);
  await client.set('1', false, () => true);
  expect(relay.on).toBe(false);
});

describe('a Shelly with HTTPS', () => {
  async function serve() {
    const server = await servePlug('shellySecure', { mac: MAC, relays: [new SimulatedRelay()] }, PASSWORD);
    onTestFinished(() => server.close());
    return server;
  }

  it('is read under its https address, also once its nonce is old', async () => {
    const client = await open('shelly', (await serve()).secureUrl, `:${PASSWORD}`);
    for (let reads = 0; reads < 4; reads++) expect((await client.read()).identity).toBe(MAC);
  });

  it('is not followed to another host', async () => {
    const { secureUrl, calls } = await serve();
    const location = `${secureUrl.replace('127.0.0.1', 'localhost')}/shelly`;
    const url = await answer(() => ({ status: 307, headers: { location } }));
    await expect((await open('shelly', url)).read()).rejects.toThrow('plugAnswer');
    expect(calls).toEqual([]);
  });
});
