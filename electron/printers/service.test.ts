/** Three services on one state, with an in-memory network, fake drivers and a fake clock. */
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { OFFLINE_REPORT, type PrinterReport, unknownTray } from '#shared/contract/printer-status.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import type { Manifest } from '#shared/drivers/manifest.ts';
import { type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import { Unavailable } from '../api/workstation-interface.ts';
import type { Channel } from '../cluster/transport/channel.ts';
import { ChannelNetwork } from '../cluster/transport/testing/channels.ts';
import { type Connect, type ConnectOptions, type Driver, DriverError } from './drivers/driver.ts';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import { createSolo } from '../test/support/solo.ts';
import { ControlOutbox } from './outbox/control-outbox.ts';
import { Outbox } from './outbox/outbox.ts';
import { Dispatcher } from './dispatch/dispatcher.ts';
import { PrintLoop } from './print-loop/print-loop.ts';
import { PrinterService } from './service.ts';
import { MEMORY_LIBRARY } from './testing/memory-driver.ts';

const NODES = ['a', 'b', 'c'];
const ID = 'P';
const ADDRESS = { kind: 'prusalink', url: 'http://mk4.local' } as const;
const INFO = {
  identity: 'SN1',
  fingerprint: null,
  name: null,
  maker: null,
  model: null,
  version: null,
  nozzleUm: null,
  slots: null,
};
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/**
 * `a` owns the printer and `c` leads.
 * @param extra the manifests that a workstation has besides, or instead of, this build's
 */
async function setUp(extra: Readonly<Record<string, Readonly<Record<string, Manifest>>>> = {}) {
  const solo = createSolo();
  const world = {
    leader: 'c' as string | null,
    muted: '',
    keyless: '',
    blocked: [] as string[],
    /** The workstations that the printer's packets do not reach. */
    deaf: [] as string[],
    messages: 0,
    channels: [] as Channel[],
    isSuperseded: false,
  };
  const dials: (ConnectOptions & { node: string })[] = [];
  const open = () => dials.filter(({ signal }) => !signal.aborted);
  const pause = vi.fn(() => Promise.resolve().then(() => push({ state: 'paused' })));
  const upload = vi.fn<Driver['upload']>();
  const unused = () => Promise.reject(new Error('unexpected call'));
  const barrier = () => (world.leader === null ? Promise.reject(new Unavailable()) : Promise.resolve());
  let report: PrinterReport = {
    ...OFFLINE_REPORT,
    state: 'printing',
    file: 'lid.gcode',
    progress: 0.1,
    temperatures: [{ heater: 'bed', actual: 60, target: 60 }],
  };

  const network = new ChannelNetwork();
  network.intercept = (frame, from) => {
    world.messages += 1;
    return world.muted === from ? null : frame;
  };

  const services = NODES.map((self): PrinterService => {
    const connect: Connect = (options) => {
      dials.push({ ...options, node: self });
      if (world.blocked.includes(self)) return Promise.reject(new DriverError('unreachable'));
      if (world.deaf.includes(self))
        return new Promise((_, reject) => setTimeout(reject, 10_000, new DriverError('timeout')));
      const timer = setInterval(() => world.deaf.includes(self) || options.onAlive(), 2_000);
      options.signal.addEventListener('abort', () => clearInterval(timer));
      options.onReport(report);
      const status = () => Promise.resolve(report);
      return Promise.resolve({
        info: INFO,
        camera: null,
        status,
        controls: { pause, cancel: unused },
        upload,
        start: () => Promise.resolve(),
        remove: unused,
        findRun: unused,
      });
    };
    const channel = network.open(self);
    world.channels.push(channel);
    const service = new PrinterService({
      self,
      shop: () => solo.shop,
      submit: (command, context) => barrier().then(() => solo.execute(command, context)),
      barrier,
      library: { ...MEMORY_LIBRARY, openContent: unused, add: unused, openThumbnail: unused },
      photos: { read: unused, write: unused },
      findPrint: (id) => solo.shop.prints.get(id),
      outbox: new Outbox([], () => Promise.resolve()),
      controls: new ControlOutbox([], () => Promise.resolve()),
      clock: { now: () => Date.now(), isPlausible: true },
      isSuperseded: () => world.isSuperseded,
      drivers: new Map(
        Object.entries({ ...MANIFESTS, ...extra[self] }).map(([kind, manifest]) => [
          kind,
          { manifest, connect },
        ]),
      ),
      discover: () => Promise.resolve([]),
      loopbackOnly: false,
      readSecret: () => (world.keyless === self ? Promise.reject(new Unavailable()) : Promise.resolve('key')),
      savePlug: () => Promise.reject(new Error('There are no plugs here.')),
      saveConnection: ({ secret, ...settings }) =>
        solo.execute({
          ...settings,
          type: 'printer.connect',
          ...(secret && { secret: { id: 'printer.1', keyId: '0'.repeat(64), ciphertext: 'AAAA' } }),
        }),
      leader: () => world.leader,
      isHealthy: () => true,
      channel,
      log: testLogger([]),
    });
    solo.watch({ changes: (batch) => service.changed(batch), reset: () => service.reset() });
    service.start();
    return service;
  });
  const [a, b, c] = services as [PrinterService, PrinterService, PrinterService];
  await solo.execute({ type: 'printer.create', id: ID, maker: 'Prusa', model: 'MK4S' });
  await c.handlers.setConnection({ printer: ID, connection: { ...ADDRESS, secret: 'key' } }, {});
  await pass(500);
  const status = () => c.statuses().get(ID);
  expect(status()).toMatchObject({ owner: 'a', state: 'printing', stale: false });

  const push = (fields: Partial<PrinterReport>) => {
    report = { ...report, ...fields };
    for (const { onReport } of open()) onReport(report);
  };
  /** Breaks the open connections, and lets only the other workstations connect again. */
  const block = (...nodes: string[]) => {
    world.blocked = nodes;
    for (const { onLost } of open()) onLost(new DriverError('unreachable'));
  };
  return {
    solo,
    world,
    a,
    b,
    c,
    dials,
    pause,
    upload,
    status,
    push,
    block,
    holders: () => open().map(({ node }) => node),
  };
}

describe('readings', () => {
  it('reach clients in batches, and events at once', async () => {
    const { a, push, status } = await setUp();
    const listener = vi.fn();
    a.watch(listener);
    for (const progress of [0.2, 0.3, 0.4]) {
      push({ progress });
      await pass(100);
    }
    expect(listener).not.toHaveBeenCalled();
    await pass(2_750);
    expect(listener.mock.calls).toEqual([[[ID]]]);
    expect(status()?.progress).toBe(0.4);

    push({ temperatures: [{ heater: 'bed', actual: 60, target: 0 }] });
    await pass(0);
    expect(listener).toHaveBeenCalledTimes(2);
    await pass(100);
    expect(status()?.temperatures[0]?.target).toBe(0);
  });

  type World = Awaited<ReturnType<typeof setUp>>;
  it.each<[string, (world: World) => unknown]>([
    ['a hand-over', ({ a }) => a.suspend()],
    ['a lost connection', ({ block }) => block(...NODES)],
  ])('reach the other workstations before %s', async (_, interrupt) => {
    const world = await setUp();
    world.world.blocked = NODES;
    world.push({ progress: 0.15 });
    interrupt(world);
    await pass(100);
    expect(world.status()).toMatchObject({ stale: true, progress: 0.15 });
  });

  it('are passed on before a reset, and when the records change', async () => {
    const { a, solo, push } = await setUp();
    const seen = vi.spyOn(PrintLoop.prototype, 'report');
    onTestFinished(() => seen.mockRestore());
    for (const progress of [0.11, 0.12, 0, 0.01]) push({ progress });
    expect(seen.mock.calls.map(([{ progress }]) => progress)).toEqual([0.12, 0]);
    await solo.execute(spool('S'));
    await solo.execute({ type: 'spool.move', id: 'S', printer: ID, slot: 1 });
    expect(a.statuses().get(ID)?.progress).toBe(0.01);
  });

  it('spare a calm print loop its other wakes, which go on without them', async () => {
    const { push } = await setUp();
    await pass(40_000);
    const wake = vi.spyOn(PrintLoop.prototype, 'wake');
    onTestFinished(() => wake.mockRestore());
    for (let n = 1; n <= 10; n++) {
      push({ progress: 0.1 + n / 1_000 });
      await pass(2_000);
    }
    expect(wake).toHaveBeenCalledTimes(10);
    await pass(4_000);
    expect(wake).toHaveBeenCalledTimes(11);
  });

  it('end the connection if they are invalid', async () => {
    const { dials, push } = await setUp();
    push({ progress: 7 });
    await pass(2_000);
    expect(dials[0]?.signal.aborted).toBe(true);
  });
});

it('connects ten printers at a time after a start, but takes over at once', async () => {
  const { solo, world, a, b, c, dials } = await setUp();
  const count = (node: string) => dials.filter((dial) => dial.node === node).length;
  for (const service of [b, c]) service.suspend();
  world.leader = 'a';
  world.deaf = NODES;
  await pass(100);
  const traits = MANIFESTS.prusalink.traits;
  for (let n = 1; n < 25; n++) {
    await solo.execute(printer(`P${n}`));
    await solo.execute({
      type: 'printer.connect',
      id: `P${n}`,
      kind: 'prusalink',
      url: `http://p${n}.local`,
      traits,
    });
  }
  await pass(500);
  a.suspend();
  dials.length = 0;
  a.start();
  await pass(0);
  expect(count('a')).toBe(10);
  await pass(400);
  expect(count('a')).toBe(25);

  b.start();
  a.suspend();
  world.leader = 'b';
  await vi.waitFor(() => expect(count('b')).not.toBe(0), { interval: 10 });
  expect(count('b')).toBe(25);
});

it('dispatches soon after news, although it ticks slowly when alone', async () => {
  const { solo, world, b, c, push } = await setUp();
  world.leader = 'a';
  for (const service of [b, c]) await service.stop();
  vi.spyOn(world.channels[0] ?? expect.unreachable(), 'connected').mockReturnValue(new Set());
  const tick = vi.spyOn(Dispatcher.prototype, 'tick');
  onTestFinished(() => tick.mockRestore());
  for (const news of [() => Promise.resolve({ light: true }).then(push), () => solo.execute(spool('S'))]) {
    await pass(5_000);
    tick.mockClear();
    await vi.waitFor(() => expect(tick).toHaveBeenCalled(), { interval: 10, timeout: 2_000 });
    tick.mockClear();
    await pass(300);
    expect(tick).not.toHaveBeenCalled();
    await news();
    await pass(250);
    expect(tick).toHaveBeenCalled();
  }
});

it('keeps time when news keeps interrupting its slow ticks', async () => {
  const { solo, world, a, b, c } = await setUp();
  world.leader = 'a';
  for (const service of [b, c]) await service.stop();
  vi.spyOn(world.channels[0] ?? expect.unreachable(), 'connected').mockReturnValue(new Set());
  world.deaf = NODES;
  for (let n = 0; n < 5; n++) {
    await solo.execute(spool(`S${n}`));
    await pass(1_200);
  }
  expect(a.statuses().get(ID)?.stale).toBe(true);
});

it('connects and controls a printer promptly after a time without any', async () => {
  const { solo, c, status } = await setUp();
  await solo.execute({ type: 'printer.disconnect', id: ID });
  await pass(61_000);
  await c.handlers.setConnection({ printer: ID, connection: { ...ADDRESS, secret: 'key' } }, {});
  await pass(500);
  expect(status()).toMatchObject({ state: 'printing', stale: false });
  const result = c.handlers.control({ printer: ID, action: 'pause' }, {});
  await pass(500);
  expect(await result).toEqual({ ok: true });
});

it('adds slots to the record when the printer reports more', async () => {
  const { solo, push } = await setUp();
  push({ trays: [1, 2, 3].map((slot) => unknownTray(slot, `Gate ${slot}`)) });
  await pass(1_500);
  expect(solo.shop.printers.get(ID)?.slots).toBe(3);
});

describe('ownership', () => {
  it('moves to the one workstation that has the key and can reach the printer', async () => {
    const { world, block, status, holders } = await setUp();
    world.keyless = 'a';
    block('b');
    await pass(3_000);
    expect(status()).toMatchObject({ owner: 'c', state: 'printing', stale: false });
    expect(holders()).toEqual(['c']);
  });

  it.each([[['a']], [['a', 'b']]])(
    'is stale within 5 s and moves within 10 s when %j no longer hear the printer',
    async (deaf) => {
      const { world, status, holders } = await setUp();
      await pass(1_750);
      world.deaf = deaf;
      await pass(3_500);
      expect(status()).toMatchObject({ owner: 'a', stale: false });
      await pass(1_000);
      expect(status()).toMatchObject({ owner: 'a', state: 'printing', progress: 0.1, stale: true });
      await pass(4_000);
      expect(deaf).not.toContain(status()?.owner);
      expect(status()?.stale).toBe(false);
      await pass(10_000);
      expect(holders()).toEqual([status()?.owner]);
    },
  );

  it('keeps the owner and its connection when a printer is silent for everyone', async () => {
    const { solo, world, dials, status } = await setUp();
    const index = solo.appliedIndex;
    world.deaf = NODES;
    await pass(8_000);
    expect(status()?.stale).toBe(true);
    world.deaf = [];
    await pass(15_000);
    expect([status()?.owner, status()?.stale, solo.appliedIndex]).toEqual(['a', false, index]);
    expect(dials[0]?.signal.aborted).toBe(false);
  });

  it('backs off and writes nothing while the printer is off, or when it returns', async () => {
    const { solo, world, dials, block, status } = await setUp();
    const index = solo.appliedIndex;
    for (const offMs of [5_000, 21_000, 33_000, 60_000]) {
      const before = dials.length;
      block(...NODES);
      await pass(offMs);
      expect(dials.length - before).toBeLessThan(30);
      expect(status()).toMatchObject({
        state: 'offline',
        stale: true,
        progress: 0.1,
        problem: { code: 'unreachable' },
      });
      world.blocked = [];
      await pass(10_100);
      expect(status()).toMatchObject({ owner: 'a', state: 'printing', stale: false });
    }
    expect(solo.appliedIndex).toBe(index);
  });

  it('moves an unreliable printer less and less often', async () => {
    const { solo, block, status } = await setUp();
    const generations = new Set<number>();
    for (let second = 0; second < 120; second++) {
      block(status()!.owner!);
      await pass(1_000);
      generations.add(solo.shop.printers.get(ID)!.connection!.generation);
    }
    expect(generations.size).toBeGreaterThan(3);
    expect(generations.size).toBeLessThan(10);
  });

  it('moves at once when the owner sleeps, within 4 s when it falls silent, and does not move back', async () => {
    const { world, a, status, holders } = await setUp();
    a.suspend();
    await pass(400);
    expect(status()).toMatchObject({ owner: 'b', stale: false });
    a.start();
    await pass(5_000);
    expect(holders()).toEqual(['b']);
    world.muted = 'b';
    await pass(4_000);
    expect([status()?.owner, holders()]).toEqual(['a', ['a']]);
  });

  it('has one monitor without a leader, until the owner returns', async () => {
    const { world, a, c, status, holders } = await setUp();
    world.leader = null;
    a.suspend();
    await pass(100);
    expect(status()).toMatchObject({ state: 'printing', stale: true });
    const pausing = c.handlers.control({ printer: ID, action: 'pause' }, {});
    await pass(5_000);
    expect([await pausing, status()?.stale, holders()]).toEqual([{ ok: true }, false, ['b']]);
    a.start();
    await pass(500);
    expect(holders()).toEqual(['a']);
  });
});

describe('telemetry', () => {
  it('batches a flood of events outside the log', async () => {
    const { solo, world, c, push, status } = await setUp();
    const index = solo.appliedIndex;
    const listener = vi.fn();
    c.watch(listener);
    world.messages = 0;
    for (let speedPercent = 1; speedPercent <= 100; speedPercent++) push({ speedPercent });
    await pass(100);
    expect([status()?.speedPercent, world.messages, solo.appliedIndex]).toEqual([100, 2, index]);
    await pass(150);
    expect(listener.mock.calls).toEqual([[[ID]]]);
  });

  it('recovers a lost report although the printer sends no other', async () => {
    const { world, push, status } = await setUp();
    world.muted = 'a';
    push({ state: 'paused' });
    await pass(100);
    world.muted = '';
    await pass(1_000);
    expect(status()?.state).toBe('paused');
  });

  it('passes on neither ill-formed text nor an invalid report', async () => {
    const { push, status } = await setUp();
    push({ file: 'lid\ud83d' });
    await pass(100);
    push({ progress: NaN });
    await pass(100);
    expect(status()).toMatchObject({ file: 'lid\ufffd', progress: 0.1, problem: { code: 'badResponse' } });
  });

  it('keeps temperatures only while they are live and recent', async () => {
    const { c, block } = await setUp();
    await pass(10_000);
    block(...NODES);
    await pass(10_000);
    expect(c.handlers.temperatures({ printer: ID }).samples).toHaveLength(3);
    vi.setSystemTime(Date.now() + 20 * 60_000);
    expect(c.handlers.temperatures({ printer: ID }).samples).toEqual([]);
  });
});

describe('controls', () => {
  it('fails a command that the printer accepts and ignores, with the reason that it gives', async () => {
    const { c, pause, push } = await setUp();
    pause.mockResolvedValue();
    const pausing = c.handlers.control({ printer: ID, action: 'pause' }, {});
    await pass(1_000);
    push({ progress: 0.2, faults: [{ kind: 'other', code: '', text: 'Must home first' }] });
    await pass(8_000);
    expect(await pausing).toEqual({ ok: false, problem: { code: 'noEffect', detail: 'Must home first' } });
    expect(pause).toHaveBeenCalledOnce();
  });

  it.each([
    { busyWith: { kind: 'heating', text: '' }, file: null },
    { busyWith: { kind: 'other', text: '' }, outcome: 'done' },
  ] as const)('sends no pause to a printer that is busy without a print: %j', async (fields) => {
    const { c, pause, push } = await setUp();
    push({ state: 'busy', ...fields });
    await pass(1_000);
    const pausing = c.handlers.control({ printer: ID, action: 'pause' }, {});
    await pass(9_000);
    expect(await pausing).toMatchObject({ ok: false, problem: { code: 'notPrinting' } });
    expect(pause).not.toHaveBeenCalled();
  });

  it('does not take the end of a print for a pause', async () => {
    const { c, pause, push } = await setUp();
    pause.mockResolvedValue();
    const pausing = c.handlers.control({ printer: ID, action: 'pause' }, {});
    await pass(1_000);
    push({
      state: 'error',
      outcome: 'failed',
      faults: [{ kind: 'firmware', code: '', text: 'Timer too close' }],
    });
    await pass(100);
    expect(await pausing).toEqual({ ok: false, problem: { code: 'notPrinting', detail: 'Timer too close' } });
  });

  it.each(['paused', 'busy'] as const)(
    'succeeds once the printer is %s, even without an answer',
    async (state) => {
      const { c, pause, push } = await setUp();
      pause.mockReturnValue(new Promise(() => undefined));
      const pausing = c.handlers.control({ printer: ID, action: 'pause' }, {});
      await pass(3_000);
      push({ state });
      await pass(100);
      expect(await pausing).toEqual({ ok: true });
    },
  );
});

it('uploads to one host at a time, across workstations', async () => {
  const { solo, c, upload, push } = await setUp();
  push({ state: 'idle', file: null, temperatures: [] });
  const urls = { A: 'pi.local:7125', B: 'pi.local:7126', C: 'other.local:7125' };
  await solo.execute(file('part'));
  for (const [id, url] of Object.entries(urls)) {
    await solo.execute(printer(id));
    await solo.execute(spool(id));
    await solo.execute({ type: 'job.create', id, fileId: fileId('part') });
    await c.handlers.setConnection({ printer: id, connection: { kind: 'moonraker', url } }, {});
    await pass(500);
    await solo.execute({ type: 'printer.clear', id });
  }
  expect(c.statuses().get('A')?.owner).not.toBe(c.statuses().get('B')?.owner);
  upload.mockImplementation(() => new Promise((resolve) => setTimeout(resolve, 5_000)));
  const uploaded = () => upload.mock.calls.map(([{ name }]) => name).sort();
  const names = [];
  for (const id of Object.keys(urls)) {
    await solo.execute({ type: 'job.start', id, printer: id, spool: id });
    names.push(solo.shop.prints.get(solo.shop.printers.get(id)!.print)!.attempt!.fileName);
  }
  await pass(4_900);
  expect(uploaded()).toEqual([names[0], names[2]].sort());
  await pass(1_200);
  expect(uploaded()).toEqual(names.sort());
});

describe('connections', () => {
  it('asks for a memory card in the status and in the connection test', async () => {
    const { c, push, status } = await setUp();
    push({ state: 'idle', storage: { state: 'missing', freeBytes: null } });
    await pass(100);
    const asking = { state: 'idle', problem: { code: 'storageMissing' } };
    expect([status(), await c.handlers.testConnection({ connection: ADDRESS, printer: ID })]).toMatchObject([
      asking,
      { report: asking },
    ]);
  });

  it('uses the stored key and identity only at the stored address', async () => {
    const { c, dials, block, status } = await setUp();
    const stored = { secret: 'key', identity: 'SN1' };
    const none = { secret: '', identity: null };
    block();
    await pass(300);
    await c.handlers.testConnection({ connection: { ...ADDRESS, url: 'MK4.local/' }, printer: ID });
    await c.handlers.testConnection({ connection: { ...ADDRESS, url: 'evil.local' }, printer: ID });
    await c.handlers.testConnection({ connection: { ...ADDRESS, kind: 'octoprint' }, printer: ID });
    await c.handlers.setConnection({ printer: ID, connection: { ...ADDRESS, url: 'evil.local' } }, {});
    expect(status()).toMatchObject({ state: 'offline', file: null });
    await pass(100);
    expect(dials.slice(1)).toMatchObject([stored, stored, none, none, none]);
  });

  it('refuses a second address of a connected printer, until that is disconnected', async () => {
    const { c, status, holders } = await setUp();
    const test = () => c.handlers.testConnection({ connection: { ...ADDRESS, url: '10.0.0.5' } });
    expect(await test()).toMatchObject({ problem: { code: 'duplicate' } });
    await c.handlers.setConnection({ printer: ID, connection: null }, {});
    expect([(await test()).ok, status(), holders()]).toEqual([true, undefined, []]);
  });
});

describe('manifests', () => {
  const { prusalink } = MANIFESTS;
  const newer = { kind: 'newer' as DriverKind, url: 'newer.local' };

  it("stores the manifest's traits and address, and only the fields that it has", async () => {
    const { solo, b } = await setUp({ b: { newer: { ...prusalink, fields: {} } } });
    const forged = {
      ...newer,
      url: 'NEWER.local:80/',
      serial: 'X',
      secret: 'key',
      traits: MANIFESTS.bambu.traits,
    };
    await b.handlers.setConnection({ printer: ID, connection: forged }, {});
    expect(solo.shop.printers.get(ID)?.connection).toMatchObject({
      url: 'http://newer.local',
      traits: prusalink.traits,
      identity: null,
      secretName: null,
    });
  });

  it('keeps an unknown kind and an address with a password out of the log', async () => {
    const { solo, c } = await setUp();
    const index = solo.appliedIndex;
    await expect(c.handlers.setConnection({ printer: ID, connection: newer }, {})).rejects.toMatchObject({
      code: 'noDriver',
    });
    for (const [field, url] of Object.entries({ url: 'http://ada:pw@mk4', cameraUrl: 'ftp://cam/?pwd=x' }))
      expect(
        await c.handlers.setConnection({ printer: ID, connection: { ...ADDRESS, [field]: url } }, {}),
      ).toMatchObject({
        refusal: { code: 'badAddress', params: { field } },
      });
    expect(solo.appliedIndex).toBe(index);
  });

  it("adopts the owner's traits, once, when its manifest differs", async () => {
    const traits = { ...prusalink.traits, uniqueIdentity: false };
    const { solo, a, status } = await setUp({ b: { prusalink: { ...prusalink, traits } } });
    const stored = () => solo.shop.printers.get(ID)?.connection?.traits;
    expect(stored()).toEqual(prusalink.traits);
    a.suspend();
    await pass(1_000);
    expect([status()?.owner, stored()]).toEqual(['b', traits]);
    const index = solo.appliedIndex;
    await pass(10_000);
    expect(solo.appliedIndex).toBe(index);
  });

  it('moves a printer to the workstation that has its driver, and says why the others cannot connect', async () => {
    const { b, c, status, holders } = await setUp({ b: { newer: prusalink } });
    const problem = { code: 'noDriver', detail: 'newer' };
    expect(await b.handlers.setConnection({ printer: ID, connection: newer }, {})).toMatchObject({
      ok: true,
    });
    await pass(100);
    expect(status()).toMatchObject({ owner: 'a', state: 'offline', problem });
    await pass(3_000);
    expect([status(), holders()]).toMatchObject([{ owner: 'b', state: 'printing', stale: false }, ['b']]);
    expect(
      (await Promise.all([c.handlers.control({ printer: ID, action: 'pause' }, {}), pass(100)]))[0],
    ).toEqual({ ok: true });
    b.suspend();
    await pass(1_000);
    expect(status()).toMatchObject({ state: 'offline', problem });
  });
});

it('sends a command only for the print that it names, and only while printer control is on', async () => {
  const { solo, c, pause, push } = await setUp();
  const ask = async () =>
    (await Promise.all([c.handlers.control({ printer: ID, action: 'pause' }, {}), pass(100)]))[0];
  push({ file: 'next.gcode' });
  expect(await ask()).toMatchObject({ problem: { code: 'notPrinting' } });
  pause.mockRejectedValueOnce(new DriverError('refused', 'Homing'));
  expect(await ask()).toEqual({ ok: false, problem: { code: 'refused', detail: 'Homing' } });
  await solo.execute({ type: 'settings.edit', printerControl: false });
  expect(await ask()).toMatchObject({ problem: { code: 'controlOff' } });
  expect(pause).toHaveBeenCalledOnce();
});

it.each([
  ['with a majority', { leader: 'c' }],
  ['without a majority', { leader: null }],
  ['in a superseded shop', { isSuperseded: true }],
])('sends a pause %s, and logs it once', async (_, situation) => {
  const { solo, world, b, pause } = await setUp();
  Object.assign(world, situation);
  const { activity } = solo.shop.archive;
  const count = activity.length;
  const at = Date.now();
  await Promise.all([
    b.handlers.control({ printer: ID, action: 'pause' }, { operator: 'Ada' }),
    pass(10_000),
  ]);
  expect([pause.mock.calls.length, activity.length - count]).toEqual([1, world.leader === null ? 0 : 1]);
  world.leader = 'c';
  await pass(5_000);
  expect(activity.length).toBe(count + 1);
  expect(activity.at(count)).toMatchObject({
    action: 'printer.pause',
    note: 'lid.gcode',
    operator: 'Ada',
    at,
  });
});

it('records from any workstation, and keeps the recording when the printer gets another owner', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
  const { b, c, dials, block, status } = await setUp();
  const answer = async <T>(request: Promise<T>) => {
    let isDone = false;
    void request.finally(() => (isDone = true));
    await vi.waitUntil(() => isDone, { timeout: 20_000, interval: 10 });
    return request;
  };
  expect(await answer(c.handlers.record({ printer: ID, action: 'status' }))).toEqual({
    ok: true,
    recording: null,
  });
  await answer(c.handlers.record({ printer: ID, action: 'start', seconds: 180 }));
  await pass(10_000);
  const again = await answer(b.handlers.record({ printer: ID, action: 'start', seconds: 180 }));
  expect(again.ok && again.recording?.state === 'recording' && again.recording.remainingSeconds).toBeLessThan(
    171,
  );
  expect([dials.length, await answer(c.handlers.readRecording({ printer: ID }))]).toEqual([1, null]);

  // More than one frame's worth.
  const message = JSON.stringify({ logs: Array<string>(30_000).fill('ok') });
  dials[0]?.onTraffic?.({ ws: 'received', message });
  block('a');
  await pass(3_000);
  expect(status()?.owner).not.toBe('a');
  expect(await answer(b.handlers.record({ printer: ID, action: 'stop' }))).toMatchObject({
    recording: { state: 'finished' },
  });
  expect(await answer(c.handlers.readRecording({ printer: ID }))).toContain(message);
  expect(await answer(c.handlers.record({ printer: 'other', action: 'start', seconds: 1 }))).toMatchObject({
    problem: { code: 'notConnected' },
  });
});
