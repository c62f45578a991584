/** A driver, a start option and a control that exist only in the registries, from the service to the buttons, REST and the CLI. */
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { controlTargetOf, livePrinter } from '#renderer/store/live/live-state.ts';
import type { Control } from '#shared/contract/controls.ts';
import { Requests } from '#shared/contract/protocol.ts';
import type { Manifest } from '#shared/drivers/manifest.ts';
import { runCli } from '../cli/testing/run-cli.ts';
import { ChannelNetwork } from '../cluster/transport/testing/channels.ts';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import type { Connect } from '../printers/drivers/driver.ts';
import { ControlOutbox } from '../printers/outbox/control-outbox.ts';
import { Outbox } from '../printers/outbox/outbox.ts';
import { PrinterService } from '../printers/service.ts';
import { SimulatedPrinter } from '../printers/simulator/printer.ts';
import { MEMORY_LIBRARY, memoryDriver, reportOf } from '../printers/testing/memory-driver.ts';
import { call, serveSolo, type TestServer } from './support/http.ts';

const manifest = vi.hoisted((): Manifest => ({
  name: 'Example',
  address: { schemes: { ws: 3030 }, example: 'example.local' },
  fields: {},
  startOptions: {
    purge: {
      label: { en: 'Purge', de: 'Spülen' },
      choices: { short: { en: 'Short', de: 'Kurz' }, long: { en: 'Long', de: 'Lang' } },
      default: 'long',
      byModel: [{ models: ['One'], default: 'short' }],
    },
  },
  traits: { formats: ['gcode'], uniqueIdentity: false },
}));

vi.mock('#shared/drivers/manifests.ts', async (original) => {
  const actual = await original<{ MANIFESTS: object }>();
  const MANIFESTS = { ...actual.MANIFESTS, example: manifest };
  return { ...actual, MANIFESTS, DRIVER_KINDS: Object.keys(MANIFESTS) };
});

vi.mock('#shared/contract/controls.ts', async (original) => {
  const { z } = await import('zod');
  const fan: Control = {
    summary: 'Set the fan.',
    states: ['printing'],
    forPrint: false,
    confirm: true,
    params: { percent: z.int().min(0).max(100) },
  };
  return { CONTROLS: { ...(await original<{ CONTROLS: object }>()).CONTROLS, 'set-fan': fan } };
});

let server: TestServer;
let machine: SimulatedPrinter;
let fanSpeeds: number[];
let connections: number;

const rest = (method: string, path: string, body?: object) =>
  call(server, method, `/api/v2/printers/P/${path}`, body);
const cli = (...argv: string[]) => runCli(`127.0.0.1:${server.port}`, ['printers', ...argv]);
const reported = (state: string) =>
  expect.poll(async () => (await rest('GET', 'status')).body).toMatchObject({ state });

/** Has a fan, and cannot pause. */
const connect: Connect = ({ onReport }) => {
  connections += 1;
  const driver = memoryDriver(machine, 'moonraker', (_, perform) => Promise.resolve(perform()));
  const report = () => onReport(reportOf(machine, 'moonraker'));
  machine.subscribe(report);
  report();
  const setFan = ({ percent }: { percent: number }) => Promise.resolve(void fanSpeeds.push(percent));
  return Promise.resolve({ ...driver, controls: { cancel: driver.controls.cancel, 'set-fan': setFan } });
};

const unused = () => Promise.reject(new Error('unused'));

beforeEach(async () => {
  server = await serveSolo();
  machine = new SimulatedPrinter({});
  fanSpeeds = [];
  connections = 0;
  const { solo } = server;
  const service = new PrinterService({
    self: 'a',
    shop: () => solo.shop,
    submit: (command) => solo.execute(command),
    barrier: () => solo.barrier(),
    library: { ...MEMORY_LIBRARY, add: unused, openThumbnail: unused },
    photos: { read: unused, write: unused },
    findPrint: () => undefined,
    outbox: new Outbox([], () => Promise.resolve()),
    controls: new ControlOutbox([], () => Promise.resolve()),
    clock: { now: Date.now, isPlausible: true },
    drivers: new Map([['example', { manifest, connect }]]),
    discover: () => Promise.resolve([]),
    loopbackOnly: false,
    readSecret: () => Promise.resolve(null),
    savePlug: () => Promise.reject(new Error('There are no plugs here.')),
    saveConnection: ({ secret, ...settings }) => solo.execute({ ...settings, type: 'printer.connect' }),
    leader: () => 'a',
    isHealthy: () => true,
    channel: new ChannelNetwork().open('a'),
    log: testLogger([]),
  });
  Object.assign(solo, { printers: service });
  solo.watch({ changes: (batch) => service.changed(batch), reset: () => service.reset() });
  service.start();
  onTestFinished(() => service.stop());
  onTestFinished(() => server.http.close());

  await solo.execute({ type: 'printer.create', id: 'P', maker: 'Example', model: 'One' });
  expect(await cli('connect', 'P', 'example', 'One.local:3030')).toMatchObject({ code: 0 });
  machine.store('part.gcode', {});
  machine.start('part.gcode');
  await reported('printing');
});

it('stores the connection from the manifest, and offers only the controls that the printer has', async () => {
  const { shop, printers } = server.solo;
  const printer = shop.printers.get('P')!;
  expect(printer.connection).toMatchObject({
    kind: 'example',
    url: 'ws://one.local',
    traits: manifest.traits,
  });
  expect((await rest('GET', 'status')).body).toMatchObject({ controls: ['cancel', 'set-fan'] });
  const live = livePrinter({ tables: shop, statuses: printers.statuses() }, printer);
  expect(controlTargetOf(live).actions).toEqual(['cancel', 'set-fan']);
});

it('refuses a control that the printer lacks', async () => {
  expect(await rest('POST', 'pause')).toMatchObject({ status: 409, body: { code: 'unsupportedControl' } });
  const { code, stderr } = await cli('pause', 'P');
  expect([code, stderr]).toEqual([1, expect.stringContaining('does not support')]);
});

it('passes a valid number from REST, the CLI and the client protocol to the driver', async () => {
  expect((await rest('POST', 'set-fan', { percent: 40 })).status).toBe(204);
  expect((await cli('set-fan', 'P', '0')).stdout).toMatch(/^Told .* to set fan\.\n$/);
  const request = { printer: 'P', action: 'set-fan', percent: 100 };
  expect(await server.solo.request('control', Requests.control.params.parse(request))).toEqual({ ok: true });

  for (const body of [{}, { percent: 101 }, { percent: '40' }])
    expect((await rest('POST', 'set-fan', body)).status).toBe(400);
  for (const text of ['', 'fast']) expect((await cli('set-fan', 'P', text)).code).not.toBe(0);
  expect(() => Requests.control.params.parse({ ...request, percent: -1 })).toThrow(z.ZodError);
  expect(fanSpeeds).toEqual([40, 0, 100]);
});

it('refuses a control outside its states', async () => {
  expect((await rest('POST', 'cancel')).status).toBe(204);
  await reported('idle');
  expect(await rest('POST', 'set-fan', { percent: 40 })).toMatchObject({
    status: 409,
    body: { code: 'notReady' },
  });
  expect(fanSpeeds).toEqual([]);
});

it('changes a start option from REST and the CLI in mid-print, without connecting again', async () => {
  const stored = () => server.solo.shop.printers.get('P')?.connection?.startOptions;
  const save = (more: object) => rest('PUT', 'connection', { kind: 'example', url: 'one.local', ...more });
  expect((await cli('options', 'P')).stdout).toMatch(/purge +short +short +short, long/);
  expect((await cli('options', 'P', 'purge=long')).stdout).toMatch(/purge +long +short/);
  expect((await cli('options', 'P', 'purge=default')).stdout).toMatch(/purge +short +short/);
  expect(stored()).toBeUndefined();
  expect((await save({ startOptions: { purge: 'long' } })).status).toBe(200);
  expect(connections).toBe(1);
  expect((await save({})).status).toBe(200);
  expect(stored()).toEqual({ purge: 'long' });
});

it.each([
  ['purge=never', 'must be one of short, long'],
  ['constructor=on', 'must be a start option of example, which has purge'],
  ['purge', 'OPTION=CHOICE'],
])('refuses the start option %s', async (change, message) => {
  const { code, stderr } = await cli('options', 'P', change);
  expect(code).not.toBe(0);
  expect(stderr).toContain(message);
});
