/** Three services on one state and one simulated printer, with an in-memory network and a fake clock. */
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { CONTROLS } from '#shared/contract/controls.ts';
import type { ControlRequest } from '#shared/contract/printer-control.ts';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { statusBlockers } from '#shared/domain/preflight/availability.ts';
import { PREHEAT_MS } from '#shared/domain/printers/preheat.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { ChannelNetwork } from '../../cluster/transport/testing/channels.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createSolo } from '../../test/support/solo.ts';
import { ControlOutbox } from '../outbox/control-outbox.ts';
import type { Connect, Controls } from '../drivers/driver.ts';
import { Outbox } from '../outbox/outbox.ts';
import { PrinterService } from '../service.ts';
import { SimulatedPrinter } from '../simulator/printer.ts';
import { MEMORY_LIBRARY, memoryDriver, reportOf } from '../testing/memory-driver.ts';

const ID = 'P';
const PREHEAT = { action: 'preheat', nozzleC: 215, bedC: 60 } as const;
const HOME = { action: 'home', plateClear: undefined } as const;
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const unused = () => Promise.reject(new Error('unexpected call'));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** `a` owns the printer, whose plate is clear. People use `c`, which leads. */
async function setUp() {
  const solo = createSolo();
  const machine = new SimulatedPrinter();
  const world = {
    leader: 'c' as string | null,
    /** A workstation that does not hear the leader. */
    lagging: '',
    /** Settles when a workstation has caught up with the leader. */
    caughtUp: Promise.resolve(),
    isSuperseded: false,
    dead: [] as string[],
    obeys: true,
    skipped: [] as string[],
  };
  const network = new ChannelNetwork();
  network.intercept = (frame, from) => (world.dead.includes(from) ? null : frame);

  const report = (): PrinterReport => ({
    ...reportOf(machine, 'moonraker'),
    temperatures: (['nozzle', 'bed'] as const).map((heater) => ({ heater, ...machine[heater] })),
    skipped: world.skipped,
    limits: { nozzleC: 260, bedC: 80, speeds: [50, 100] },
    units: [
      {
        id: 0,
        label: 'AMS A',
        slots: [1],
        humidityPercent: 30,
        humidityLevel: 2,
        maxDryingC: 65,
        dryingSeconds: (machine.dryingUntil.get(0) ?? 0) / 1000,
      },
    ],
  });
  const act = (action: () => void) => {
    if (world.obeys) action();
    return Promise.resolve();
  };
  const preheat: Controls['preheat'] = ({ nozzleC = machine.nozzle.target, bedC = machine.bed.target }) =>
    act(() => {
      machine.heat('nozzle', nozzleC);
      machine.heat('bed', bedC);
    });
  const controls: Controls = {
    cancel: unused,
    preheat,
    'cool-down': () => preheat({ nozzleC: 0, bedC: 0 }),
    home: () => act(() => (machine.homings += 1)),
    'set-speed': ({ percent }) => act(() => machine.setSpeed(percent / 100)),
    dry: ({ unit, hours }) => act(() => machine.dry(unit, hours * 3_600_000)),
    'skip-objects': ({ objects }) =>
      act(() => {
        world.skipped = [...world.skipped, ...objects];
        machine.advance(0);
      }),
    // Like OctoPrint 2.0, it does not say why it has stopped.
    'emergency-stop': () => act(() => machine.resetFirmware()),
    'restart-firmware': () => act(() => machine.reboot()),
  };
  const connect: Connect = ({ onReport, onAlive, signal }) => {
    const timer = setInterval(onAlive, 2_000);
    signal.addEventListener('abort', () => clearInterval(timer));
    machine.subscribe(() => onReport(report()));
    onReport(report());
    const objects = ['1', '2', '3'].map((id) => ({ id, name: `Clip ${id}`, outline: [] }));
    return Promise.resolve({
      ...memoryDriver(machine, 'moonraker', (_, perform) => Promise.resolve().then(perform)),
      status: () => Promise.resolve(report()),
      layout: () => Promise.resolve({ bed: null, objects }),
      controls,
    });
  };

  function launch(self: string) {
    const barrier = () =>
      world.leader === null || world.lagging === self ? Promise.reject(new Unavailable()) : world.caughtUp;
    const service = new PrinterService({
      self,
      shop: () => solo.shop,
      submit: (command, context) => barrier().then(() => solo.execute(command, context)),
      barrier,
      library: { ...MEMORY_LIBRARY, add: unused, openThumbnail: unused },
      photos: { read: unused, write: unused },
      findPrint: () => undefined,
      outbox: new Outbox([], () => Promise.resolve()),
      controls: new ControlOutbox([], () => Promise.resolve()),
      clock: { now: () => Date.now(), isPlausible: true },
      drivers: new Map([['moonraker', { manifest: MANIFESTS.moonraker, connect }]]),
      discover: () => Promise.resolve([]),
      loopbackOnly: false,
      readSecret: () => Promise.resolve(null),
      savePlug: () => Promise.reject(new Error('There are no plugs here.')),
      saveConnection: ({ secret, ...settings }) => solo.execute({ ...settings, type: 'printer.connect' }),
      leader: () => world.leader,
      isHealthy: () => true,
      isSuperseded: () => world.isSuperseded,
      channel: network.open(self),
      log: testLogger([]),
    });
    solo.watch({ changes: (batch) => service.changed(batch), reset: () => service.reset() });
    service.start();
    onTestFinished(() => service.stop());
    return service;
  }
  const a = launch('a');
  const b = launch('b');
  const c = launch('c');
  await solo.execute({ type: 'printer.create', id: ID, maker: 'Voron', model: '2.4' });
  await c.handlers.setConnection(
    { printer: ID, connection: { kind: 'moonraker', url: 'voron.local:7125' } },
    {},
  );
  await pass(1_500);
  await solo.execute({ type: 'printer.clear', id: ID });
  expect(c.statuses().get(ID)).toMatchObject({ owner: 'a', state: 'idle', webUrl: 'http://voron.local' });

  const printer = () => solo.shop.printers.get(ID)!;
  return {
    solo,
    machine,
    world,
    printer,
    a,
    b,
    c,
    targets: () => [machine.nozzle.target, machine.bed.target],
    blockers: () => statusBlockers(printer(), c.statuses().get(ID)).map(({ code }) => code),
    logged: () => {
      const { activity } = solo.shop.archive;
      const all = Array.from({ length: activity.length }, (_, n) => activity.at(n)!);
      return all.filter(({ action }) => action === 'printer.control').map(({ note }) => note);
    },
    /** Resolves with `ok` or the problem's code, or `late` if there is no answer in time. */
    send: async (request: ControlRequest, waitMs = 100) => {
      let answer = 'late';
      void c.handlers
        .control({ printer: ID, ...request }, {})
        .then((result) => (answer = result.ok ? 'ok' : result.problem.code));
      await pass(waitMs);
      return answer;
    },
    print: async (name = 'a.gcode') => {
      machine.store(name);
      machine.start(name);
      await pass(1_000);
    },
    /** Leaves only `c`, without telling it. */
    killOthers: () => {
      Object.assign(world, { leader: null, dead: ['a', 'b'] });
      for (const service of [a, b]) service.suspend();
    },
    /** Moves the shop's clock to just before the deadline of a preheat that has just begun. */
    nearDeadline: async () => {
      vi.setSystemTime(Date.now() + PREHEAT_MS - 20_000);
      await pass(5_000);
    },
  };
}

it("refuses values outside the printer's limits, and logs only what was sent", async () => {
  const { send, targets, machine, print, logged } = await setUp();
  expect(await send({ ...PREHEAT, nozzleC: 261 })).toBe('outOfRange');
  expect(await send({ ...PREHEAT, bedC: 81 })).toBe('outOfRange');
  expect(await send({ action: 'dry', unit: 0, celsius: 66, hours: 1 })).toBe('outOfRange');
  expect(await send({ action: 'dry', unit: 1, celsius: 50, hours: 1 })).toBe('outOfRange');
  expect(targets()).toEqual([0, 0]);
  await print();
  expect(await send({ action: 'set-speed', percent: 75 })).toBe('outOfRange');
  expect(await send({ action: 'set-speed', percent: 50 })).toBe('ok');
  expect([machine.speed, logged()]).toEqual([0.5, ['set-speed 50%']]);
});

it('neither heats, cools, homes nor restarts during a print', async () => {
  const { send, print, machine } = await setUp();
  await print();
  machine.pause();
  for (const request of [
    PREHEAT,
    { ...HOME, plateClear: true },
    { action: 'cool-down' },
    { action: 'restart-firmware' },
  ] as const)
    expect(await send(request)).toBe('printing');
});

it('believes that drying has begun only once the printer reports it', async () => {
  const { send, world } = await setUp();
  const dry = { action: 'dry', unit: 0, celsius: 55, hours: 4 } as const;
  world.obeys = false;
  expect(await send(dry, 9_000)).toBe('noEffect');
  world.obeys = true;
  expect(await send(dry)).toBe('ok');
});

it('skips only objects of the print that was seen, and never the last', async () => {
  const { send, print, machine, world, logged } = await setUp();
  const skip = (objects: string[], runId = '2') =>
    send({ action: 'skip-objects', objects, file: 'a.gcode', runId });
  await print();
  machine.cancel();
  await print();
  expect(await skip(['1'], '1')).toBe('notPrinting');
  expect(await skip(['1\nM104 S300'])).toBe('unknownObject');
  expect([await skip(['1', '2']), await skip(['2']), await skip(['3'])]).toEqual(['ok', 'ok', 'lastObject']);
  expect([world.skipped, logged()[0]]).toEqual([['1', '2'], 'skip-objects Clip 1, Clip 2']);
});

it('drops a control that has waited in a frozen workstation', async () => {
  const { send, machine } = await setUp();
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 60_000);
  onTestFinished(() => clock.mockRestore());
  expect([await send({ ...HOME, plateClear: true }), machine.homings]).toEqual(['unreachable', 0]);
});

describe('home', () => {
  it('is sent once for two clicks, and never onto a part', async () => {
    const { send, print, machine } = await setUp();
    expect([await send(HOME), await send(HOME)]).toEqual(['ok', 'busy']);
    await print();
    machine.finish();
    await pass(5_000);
    expect([await send({ ...HOME, plateClear: true }), machine.homings]).toEqual(['plateNotClear', 1]);
  });

  it('needs a look at the plate while the records may lag, and notices a print that they lack', async () => {
    const { send, print, machine, world } = await setUp();
    world.lagging = 'a';
    expect([await send(HOME), await send({ ...HOME, plateClear: true })]).toEqual(['plateUnknown', 'ok']);
    await print();
    machine.finish();
    await pass(5_000);
    expect(await send({ ...HOME, plateClear: true })).toBe('plateNotClear');
  });
});

describe('a preheat', () => {
  it('does not block a start, and ends on time although its owner and the majority are gone', async () => {
    const { send, targets, blockers, killOthers, nearDeadline, world, printer } = await setUp();
    expect([await send(PREHEAT), blockers()]).toEqual(['ok', []]);
    killOthers();
    await nearDeadline();
    await pass(5_000);
    expect(targets()).toEqual([215, 60]);
    await pass(12_000);
    expect(targets()).toEqual([0, 0]);
    world.leader = 'c';
    await pass(2_000);
    expect(printer().connection?.preheat).toBeUndefined();
  });

  it.each(['stop', 'sleep'] as const)('ends early at the %s of the last workstation', async (leave) => {
    const { send, targets, a, b, c } = await setUp();
    await send(PREHEAT);
    const seen = [];
    for (const service of [a, b, c]) {
      void service[leave]();
      await pass(5_000);
      seen.push(targets());
    }
    expect(seen).toEqual([
      [215, 60],
      [215, 60],
      [0, 0],
    ]);
  });

  it('leaves the heaters to a print when the last workstation quits', async () => {
    const { send, targets, print, a, b, c } = await setUp();
    await send(PREHEAT);
    await print();
    for (const service of [b, c, a]) {
      void service.stop();
      await pass(1_000);
    }
    expect(targets()).toEqual([215, 60]);
  });

  it('has a counterpart for what a print of ours leaves on', async () => {
    const { solo, machine, printer, targets, blockers, nearDeadline } = await setUp();
    await solo.execute({
      type: 'printer.consent',
      printer: ID,
      generation: printer().connection?.generation ?? 0,
      after: ['print'],
      targets: [0, 25],
      leftOn: [{ heater: 'bed', target: 25 }],
    });
    machine.heat('bed', 25);
    await nearDeadline();
    expect([targets(), blockers()]).toEqual([[0, 25], []]);
    await pass(20_000);
    expect(targets()).toEqual([0, 0]);
  });

  it('leaves a print alone', async () => {
    const { send, targets, print, nearDeadline, printer } = await setUp();
    await send(PREHEAT);
    await nearDeadline();
    await print();
    await pass(20_000);
    expect([targets(), printer().connection?.preheat]).toEqual([[215, 60], undefined]);
  });

  it('leaves a heater that someone has turned up', async () => {
    const { send, targets, machine, nearDeadline, blockers } = await setUp();
    await send(PREHEAT);
    machine.heat('nozzle', 250);
    await nearDeadline();
    expect(blockers()).toEqual(['heaters']);
    await pass(20_000);
    expect(targets()).toEqual([250, 0]);
  });

  it('is over once the heaters were off', async () => {
    const { send, machine, blockers } = await setUp();
    await send(PREHEAT);
    await send({ action: 'cool-down' });
    machine.heat('bed', 60);
    await pass(2_000);
    expect(blockers()).toEqual(['heaters']);
  });

  it('still ends if the printer reports an earlier cool-down late', async () => {
    const { send, machine, targets, nearDeadline } = await setUp();
    machine.heat('bed', 60);
    await send({ ...PREHEAT, nozzleC: undefined });
    for (const target of [0, 60]) machine.heat('bed', target);
    await nearDeadline();
    await pass(20_000);
    expect(targets()).toEqual([0, 0]);
  });

  it('is refused if nobody else could end it, or after a thermal runaway', async () => {
    const { send, targets, machine, world } = await setUp();
    world.leader = null;
    expect(await send(PREHEAT)).toBe('readOnly');
    machine.halt();
    machine.reboot();
    world.leader = 'c';
    expect([await send(PREHEAT), targets()]).toEqual(['held', [0, 0]]);
  });
});

describe('a workstation that may have been removed', () => {
  it('can only stop things', () => {
    const stopping = Object.entries(CONTROLS).flatMap(([action, { stops }]) => (stops ? action : []));
    expect(stopping).toEqual(['pause', 'cancel', 'cool-down', 'stop-drying', 'emergency-stop']);
  });

  it.each([
    ['cut off', { lagging: 'c' }, 'readOnly'],
    ['waiting for an answer', { caughtUp: new Promise(() => undefined) }, 'readOnly'],
    ['superseded', { isSuperseded: true }, 'superseded'],
  ])('moves and heats nothing while it is %s', async (_, situation, code) => {
    const { send, machine, world, targets } = await setUp();
    machine.heat('bed', 60);
    Object.assign(world, situation);
    const requests: ControlRequest[] = [
      { ...HOME, plateClear: true },
      { action: 'dry', unit: 0, celsius: 50, hours: 1 },
      { action: 'restart-firmware' },
    ];
    for (const request of requests) expect(await send(request, 2_100)).toBe(code);
    expect([machine.homings, machine.dryingUntil.size, targets()]).toEqual([0, 0, [0, 60]]);
    expect([await send({ action: 'cool-down' }), targets()]).toEqual(['ok', [0, 0]]);
  });

  it('does not obey a token that turns out to be revoked', async () => {
    const { c, machine } = await setUp();
    const principal = { kind: 'token', id: 'revoked' } as const;
    const homing = c.handlers.control({ printer: ID, ...HOME }, { principal });
    await pass(100);
    expect([(await homing).ok, machine.homings]).toEqual([false, 0]);
  });
});

describe('an owner that has just died with the majority', () => {
  it('delays cooling down by less than a second', async () => {
    const { send, machine, targets, killOthers } = await setUp();
    machine.heat('bed', 60);
    killOthers();
    expect([await send({ action: 'cool-down' }, 900), targets()]).toEqual(['ok', [0, 0]]);
  });

  it('does the same to an emergency stop, whose hold outlasts a restart of the firmware', async () => {
    const { send, machine, print, killOthers, world, printer, logged } = await setUp();
    await print();
    killOthers();
    expect([await send({ action: 'emergency-stop' }, 900), machine.active]).toEqual(['ok', null]);
    world.leader = 'c';
    await pass(8_000);
    expect(await send({ action: 'restart-firmware' }, 2_000)).toBe('ok');
    expect([printer().fault?.kind, logged()]).toEqual([
      'emergencyStop',
      ['emergency-stop', 'restart-firmware'],
    ]);
  });
});
