/** Printers that change addresses, with the real service and drivers against simulated printers. */
import { describe, type TestContext, it } from 'vitest';
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { ChannelNetwork } from '../../cluster/transport/testing/channels.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createSolo } from '../support/solo.ts';
import { addressesOf } from '../../printers/connection/host-addresses.ts';
import { DRIVERS } from '../../printers/drivers/drivers.ts';
import { serveMoonraker } from '../../printers/drivers/moonraker/simulator/moonraker.ts';
import { ControlOutbox } from '../../printers/outbox/control-outbox.ts';
import { Outbox } from '../../printers/outbox/outbox.ts';
import { PrinterService } from '../../printers/service.ts';
import {
  type RunningPrinter,
  servePrinter,
  type SimulationOptions,
  startSimulatedPrinter,
} from '../../printers/simulator/simulated-printers.ts';
import { MEMORY_LIBRARY } from '../../printers/testing/memory-driver.ts';

const portOf = ({ url }: RunningPrinter) => Number(new URL(url).port);

function setUp({ expect, onTestFinished }: TestContext) {
  const solo = createSolo();
  const announced: DiscoveredPrinter[] = [];
  const keys = new Map<string, string>();
  const dials: { url: string; secret: string }[] = [];
  const unused = () => Promise.reject(new Error('unexpected call'));
  const service = new PrinterService({
    self: 'a',
    shop: () => solo.shop,
    submit: (command) => solo.execute(command),
    barrier: () => Promise.resolve(),
    library: { ...MEMORY_LIBRARY, openContent: unused, add: unused, openThumbnail: unused },
    photos: { read: unused, write: unused },
    findPrint: (id) => solo.shop.prints.get(id),
    outbox: new Outbox([], unused),
    controls: new ControlOutbox([], () => Promise.resolve()),
    clock: { now: () => Date.now(), isPlausible: true },
    drivers: new Map(
      [...DRIVERS].map(([kind, { manifest, connect }]) => [
        kind,
        {
          manifest,
          connect: (options) => {
            dials.push(options);
            return connect({ ...options, ...(kind === 'elegoo-mqtt' && { pollMs: 100 }) });
          },
        },
      ]),
    ),
    discover: () => Promise.resolve(announced),
    loopbackOnly: true,
    addressesOf,
    readSecret: (name) => Promise.resolve(keys.get(name) ?? null),
    savePlug: () => Promise.reject(new Error('There are no plugs here.')),
    saveConnection({ secret, ...settings }) {
      const id = `printer.${keys.size}`;
      if (secret) keys.set(id, secret);
      const stored = secret && { secret: { id, keyId: '0'.repeat(64), ciphertext: 'AAAA' } };
      return solo.execute({ ...settings, type: 'printer.connect', ...stored });
    },
    leader: () => 'a',
    isHealthy: () => true,
    channel: new ChannelNetwork().open('a'),
    log: testLogger([]),
  });
  solo.watch({ changes: (batch) => service.changed(batch), reset: () => service.reset() });
  service.start();
  onTestFinished(() => service.stop());

  const record = (id: string) => solo.shop.printers.get(id);
  // If the first two searches come too early, as on a busy computer, the next one is a minute later.
  const shows = (id: string, fields: object) =>
    expect.poll(() => service.statuses().get(id), { timeout: 90_000 }).toMatchObject(fields);
  async function simulate(kind: DriverKind, options: SimulationOptions = {}) {
    const running = await startSimulatedPrinter(kind, options);
    onTestFinished(() => running.close());
    return running;
  }
  async function add(id: string, kind: DriverKind, { url, secret }: RunningPrinter, connects = true) {
    await solo.execute({ type: 'printer.create', id, maker: 'Test', model: 'Box' });
    await service.handlers.setConnection({ printer: id, connection: { kind, url, secret } }, {});
    if (!connects) return;
    await expect.poll(() => record(id)?.connection?.identified, { timeout: 25_000 }).toBe(true);
    await solo.execute({ type: 'printer.clear', id });
  }
  /** Serves the same printer at another address. */
  async function move(kind: DriverKind, old: RunningPrinter, options: SimulationOptions = {}) {
    await old.close();
    return simulate(kind, { printer: old.printer, identity: old.identity, secret: old.secret, ...options });
  }
  const announce = (kind: DriverKind, { url }: RunningPrinter, more: Partial<DiscoveredPrinter> = {}) =>
    announced.push({ kind, url, name: '', serial: null, ...more });
  return { service, dials, record, shows, simulate, add, move, announce };
}

describe.concurrent('addresses', () => {
  it.for(['moonraker', 'octoprint'] as const)(
    'refuses %s clones that have swapped addresses, and offers each its own',
    async (kind, context) => {
      const { service, record, shows, simulate, add, move } = setUp(context);
      const clone = { identity: 'clone', secret: '' };
      const a = await simulate(kind, { ...clone, name: 'a' });
      const b = await simulate(kind, { ...clone, name: 'b' });
      await add('A', kind, a);
      await add('B', kind, b);
      await b.close();
      await move(kind, a, { name: 'a', port: portOf(b) });
      await move(kind, b, { name: 'b', port: portOf(a) });
      const problem = { code: 'identityChanged', detail: 'b' };
      await shows('A', { state: 'offline', problem, newAddress: { url: b.url, needsKey: false } });
      await service.handlers.setConnection(
        {
          printer: 'A',
          connection: { kind, url: b.url, samePrinter: true },
        },
        {},
      );
      await service.handlers.setConnection(
        {
          printer: 'B',
          connection: { kind, url: a.url, samePrinter: true },
        },
        {},
      );
      for (const id of ['A', 'B']) await shows(id, { state: 'idle', stale: false, newAddress: null });
      context.expect(record('A')).toMatchObject({ state: 'ready', connection: { marks: { name: 'a' } } });
    },
  );

  it('checks the host name once Klipper has started, and lets a person trust a new one', async (context) => {
    const { service, shows, simulate, add } = setUp(context);
    const a = await simulate('moonraker', { name: 'a' });
    await add('A', 'moonraker', a);
    await a.close();
    const { identity, secret, url } = a;
    const b = await servePrinter(serveMoonraker, { identity, secret, name: 'b', port: portOf(a) });
    context.onTestFinished(() => b.close());
    b.server.stopKlipper();
    await shows('A', { stale: false, problem: { code: 'notReady' } });
    b.server.startKlipper();
    await shows('A', { problem: { code: 'identityChanged' } });
    await service.handlers.setConnection(
      {
        printer: 'A',
        connection: { kind: 'moonraker', url, retrust: true },
      },
      {},
    );
    await shows('A', { state: 'idle', stale: false });
  });

  it('doubts both OctoPrints without an identity after a short break in one connection', async (context) => {
    const { record, shows, simulate, add, move } = setUp(context);
    const a = await simulate('octoprint', { identity: '' });
    const b = await simulate('octoprint', { identity: '' });
    await add('A', 'octoprint', a);
    await add('B', 'octoprint', b);
    context.expect(record('A')?.connection).toMatchObject({ lookalikes: ['B'], identityInDoubt: false });
    await b.close();
    await shows('B', { state: 'offline' });
    await move('octoprint', b, { port: portOf(b) });
    await context.expect.poll(() => record('A')?.connection?.identityInDoubt, { timeout: 25_000 }).toBe(true);
  });

  it.for(['moonraker', 'octoprint', 'prusalink'] as const)(
    'knows a %s printer again under its host name, and connects only the first record',
    async (kind, context) => {
      const { service, record, shows, simulate, add } = setUp(context);
      const printer = await simulate(kind);
      await add('Lefty', kind, printer);
      const connection = { kind, url: printer.url.replace('127.0.0.1', 'localhost'), secret: printer.secret };
      const problem = { code: 'duplicate', detail: 'Lefty' };
      context.expect(await service.handlers.testConnection({ connection })).toEqual({ ok: false, problem });
      await add('Again', kind, { ...printer, url: connection.url }, false);
      await shows('Again', { state: 'offline', problem });
      await shows('Lefty', { state: 'idle' });
      context.expect(record('Lefty')?.connection?.lookalikes).toEqual([]);
    },
  );

  it('follows a new host name on the same board', async (context) => {
    const { record, simulate, add, move } = setUp(context);
    const a = await simulate('moonraker', { name: 'old', cpuSerial: '1' });
    await add('A', 'moonraker', a);
    await move('moonraker', a, { name: 'new', cpuSerial: '1', port: portOf(a) });
    await context.expect.poll(() => record('A')?.connection?.marks.name, { timeout: 25_000 }).toBe('new');
  });

  it('keeps the key for the pinned certificate, and not for its serial number', async (context) => {
    const { expect } = context;
    const { service, record, shows, simulate, add, move, announce } = setUp(context);
    const real = await simulate('bambu');
    await add('A', 'bambu', real);
    const { secretName, fingerprint } = record('A')!.connection!;
    const impostor = await simulate('bambu', { identity: real.identity, secret: real.secret });
    announce('bambu', impostor, { serial: real.identity });
    const moved = await move('bambu', real);
    announce('bambu', moved, { serial: real.identity });
    await shows('A', { newAddress: { url: moved.url, needsKey: false } });
    expect(
      await service.handlers.setConnection(
        {
          printer: 'A',
          connection: { kind: 'bambu', url: impostor.url, samePrinter: true },
        },
        {},
      ),
    ).toMatchObject({ refusal: { code: 'notSamePrinter' } });

    await service.handlers.setConnection({ printer: 'A', connection: { kind: 'bambu', url: moved.url } }, {});
    await shows('A', { state: 'idle', stale: false });
    expect(record('A')).toMatchObject({ state: 'ready', connection: { secretName, fingerprint } });
    await service.handlers.setConnection(
      { printer: 'A', connection: { kind: 'bambu', url: impostor.url } },
      {},
    );
    expect(record('A')).toMatchObject({ state: 'plate', connection: { secretName: null } });
  });

  it.for(['moonraker', 'octoprint', 'prusalink'] as const)(
    'offers the address of a %s printer with a key, but sends nothing there until the key is entered',
    async (kind, context) => {
      const { expect } = context;
      const { service, dials, record, shows, simulate, add, move, announce } = setUp(context);
      const old = await simulate(kind);
      await add('A', kind, old);
      const other = await simulate(kind);
      const moved = await move(kind, old);
      const name = `PrusaLink at ${record('A')?.connection?.marks.name}`;
      announce(kind, other, kind === 'prusalink' ? { name: 'another' } : { id: other.identity });
      announce(kind, moved, kind === 'prusalink' ? { name } : { id: old.identity });
      await shows('A', { newAddress: { url: moved.url, needsKey: true } });
      const accept = ({ url }: RunningPrinter, secret?: string) =>
        service.handlers.setConnection(
          {
            printer: 'A',
            connection: { kind, url, secret, samePrinter: true },
          },
          {},
        );
      expect((await accept(moved)).ok).toBe(false);
      expect(dials.filter(({ url }) => url !== old.url)).toEqual([]);

      expect((await accept(other, other.secret)).ok).toBe(false);
      await accept(moved, moved.secret);
      await shows('A', { state: 'idle', stale: false });
      expect(record('A')?.state).toBe('ready');
    },
  );

  it.for([
    ['elegoo-sdcp', false],
    ['elegoo-mqtt', true],
    ['creality', false],
    ['flashforge', true],
  ] as const)('finds a moved %s printer among others of its kind', async ([kind, needsKey], context) => {
    const { service, record, shows, simulate, add, move, announce } = setUp(context);
    const old = await simulate(kind);
    await add('A', kind, old);
    const other = await simulate(kind, { name: 'other' });
    const moved = await move(kind, old);
    // Creality's answer to a search has no serial number.
    for (const simulator of [other, moved])
      announce(kind, simulator, { serial: kind === 'creality' ? null : simulator.identity });
    await shows('A', { newAddress: { url: moved.url, needsKey } });
    const accept = ({ url, secret }: RunningPrinter) =>
      service.handlers.setConnection(
        { printer: 'A', connection: { kind, url, secret, samePrinter: true } },
        {},
      );
    context.expect((await accept(other)).ok).toBe(false);
    await accept(moved);
    await shows('A', { state: 'idle', stale: false });
    context.expect(record('A')?.state).toBe('ready');
  });
});
