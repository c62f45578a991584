/** Real watches and real shop rules, with given statuses and a virtual clock. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { NO_CONNECTION_STATUS, OFFLINE_REPORT, type PrinterStatus } from '#shared/contract/printer-status.ts';
import { plugOf } from '#shared/domain/machines/power.ts';
import type { PowerEvent } from '#shared/domain/power/handlers.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import { printer, ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import { ChannelNetwork } from '../../cluster/transport/testing/channels.ts';
import { DRIVERS } from '../drivers/drivers.ts';
import { type Contact, GapWatch } from './gap-watch.ts';

const STEP_MS = 5_000;
const IDLE: PrinterStatus = {
  ...OFFLINE_REPORT,
  ...NO_CONNECTION_STATUS,
  printer: 'P',
  owner: null,
  state: 'idle',
  updatedAt: 0,
  stale: false,
  stalled: false,
};

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** The workstations have watched printer `P` for two minutes. The first is its owner. */
async function setUp(kind: DriverKind, nodes = ['a'], status: Partial<PrinterStatus> = {}) {
  const shop = new ShopFixture().do(printer('P'), connect('P', { kind, url: '127.0.0.1' }));
  const world = { hasMajority: true, isPlausible: true, uptime: 0, commands: 0, saves: 0 };
  const statuses = new Map([['P', { ...IDLE, ...status }]]);
  const network = new ChannelNetwork();
  const disks = new Map<string, readonly Contact[]>();
  const watches = new Map<string, GapWatch>();
  const barrier = () => (world.hasMajority ? Promise.resolve() : Promise.reject(new Error('no majority')));
  const boot = (self: string) => {
    const save = (contacts: readonly Contact[]) => {
      world.saves += 1;
      disks.set(self, structuredClone(contacts));
    };
    const watch = new GapWatch({
      self,
      shop: () => shop,
      barrier,
      submit: async (command) => {
        await barrier();
        world.commands += 1;
        return shop.try(command);
      },
      channel: network.open(self),
      contacts: { stored: structuredClone(disks.get(self) ?? []), save, saved: () => Promise.resolve() },
      drivers: DRIVERS,
      statuses,
      available: () => [...watches.keys()],
      clock: {
        now: () => shop.now,
        get isPlausible() {
          return world.isPlausible;
        },
      },
      uptime: () => world.uptime,
    });
    watches.set(self, watch);
  };
  const generation = () => shop.printer('P').connection?.generation ?? 0;
  const assign = (owner: string) =>
    shop.do({ type: 'printer.assign', assignments: [{ printer: 'P', generation: generation(), owner }] });
  /** Lets time pass without a tick. */
  const sleep = (ms: number) => {
    shop.advance(ms);
    world.uptime += ms;
  };
  const run = async (ms = MINUTE_MS) => {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      sleep(STEP_MS);
      for (const watch of watches.values()) watch.tick();
      await vi.advanceTimersByTimeAsync(STEP_MS);
    }
  };
  /** Stops every workstation, and starts these later. */
  const restart = (ms: number, started = nodes) => {
    watches.clear();
    sleep(ms);
    for (const node of started) boot(node);
  };
  const show = (fields: Partial<PrinterStatus>) => statuses.set('P', { ...IDLE, ...fields });
  /** In hours. */
  const gaps = () =>
    (shop.journals.get('P')?.rows ?? []).flatMap((row) =>
      row.kind === 'gap' ? Math.round(row.seconds / 360) / 10 : [],
    );
  assign('a');
  restart(0);
  await run(2 * MINUTE_MS);
  const kill = (node: string) => watches.delete(node);
  const mayOweGap = (node: string) => watches.get(node)?.mayOweGap('P');
  return { shop, mayOweGap, world, boot, kill, assign, generation, sleep, run, restart, show, gaps };
}

it.each([
  ['prusalink', [62]],
  ['bambu', [62]],
  ['octoprint', [62]],
  ['moonraker', []],
] as const)('after a weekend without a workstation, %s has the gaps %j', async (kind, expected) => {
  const { world, restart, run, gaps } = await setUp(kind);
  restart(62 * HOUR_MS);
  await run();
  expect(gaps()).toEqual(expected);
  expect(world.commands).toBe(expected.length);
});

it('submits nothing and saves once a minute while it watches, or after a short outage', async () => {
  const { world, restart, run } = await setUp('prusalink');
  world.saves = 0;
  await run(HOUR_MS);
  expect(world.saves).toBe(60);
  restart(8 * MINUTE_MS);
  await run();
  expect(world.commands).toBe(0);
});

it('records the time in which the printer was out of reach, once it is back', async () => {
  const { run, show, gaps } = await setUp('prusalink', ['a', 'b']);
  show({ stale: true });
  await run(HOUR_MS);
  expect(gaps()).toEqual([]);
  show({});
  await run();
  expect(gaps()).toEqual([1]);
});

it('does not believe the status from before a sleep', async () => {
  const { sleep, run, show, gaps } = await setUp('prusalink', ['a'], { state: 'printing', runId: '1' });
  sleep(14 * HOUR_MS);
  await run(STEP_MS);
  show({});
  await run();
  expect(gaps()).toEqual([14]);
});

it('does not take a jump of the clock for a gap', async () => {
  const { shop, world, run } = await setUp('prusalink');
  shop.advance(DAY_MS);
  await run();
  expect(world.commands).toBe(0);
});

it('waits for a clock that is set after the start', async () => {
  const { shop, world, restart, run, gaps } = await setUp('prusalink');
  world.isPlausible = false;
  restart(MINUTE_MS);
  await run(STEP_MS);
  shop.advance(14 * HOUR_MS);
  world.isPlausible = true;
  await run();
  expect(gaps()).toEqual([14]);
});

it.each([
  ['the same id', { runId: '1' }, { runId: '1' }, []],
  ['another id', { runId: '1' }, { runId: '2' }, [5]],
  ['no id, and not due to end yet', { remainingSeconds: 6 * 3_600 }, {}, []],
  ['no id, and long overdue', { remainingSeconds: 3_600 }, {}, [5]],
  ['another file', { remainingSeconds: 6 * 3_600 }, { file: 'box' }, [5]],
])('judges a run before and after an outage with %s', async (_, before, after, expected) => {
  const printing = { state: 'printing', file: 'lid' } as const;
  const { restart, run, show, gaps } = await setUp('bambu', ['a'], { ...printing, ...before });
  restart(5 * HOUR_MS);
  show({ ...printing, ...after });
  await run();
  expect(gaps()).toEqual(expected);
});

it.each([
  ['is still off', false, []],
  ['has been switched on by hand', true, [62]],
])("judges a weekend after which the printer's plug %s", async (_, on, expected) => {
  const { shop, generation, restart, run, show, gaps } = await setUp('prusalink');
  const plug = { kind: 'shelly', url: 'http://plug', channel: '1', identity: 'mac', autoOff: null } as const;
  shop.do({ type: 'printer.setPlug', id: 'P', plug });
  const power = (event: PowerEvent) => {
    const { revision = 0, shutdown } = plugOf(shop.printer('P')) ?? {};
    const subject = { printer: 'P', generation: generation(), revision, after: shutdown?.step ?? null };
    shop.do({ type: 'printer.power', ...subject, event });
  };
  power('askedOff');
  power('off');
  show({ stale: true, plug: { on: false, watts: null, problem: null } });
  await run(HOUR_MS);
  restart(62 * HOUR_MS);
  if (on) power('foundOn');
  show({ stale: true, plug: { on, watts: null, problem: null } });
  await run();
  show({});
  await run();
  expect(gaps()).toEqual(expected);
});

it('may owe a gap from losing contact until that is committed', async () => {
  const { world, mayOweGap, run, show } = await setUp('prusalink');
  const owed = [mayOweGap('a')];
  show({ stale: true });
  await run(15 * MINUTE_MS);
  owed.push(mayOweGap('a'));
  show({});
  for (const hasMajority of [false, true]) {
    world.hasMajority = hasMajority;
    await run();
    owed.push(mayOweGap('a'));
  }
  expect(owed).toEqual([false, true, true, false]);
});

it('has a gap if the clock has gone back during a restart', async () => {
  const { shop, world, restart, run } = await setUp('prusalink');
  shop.advance(DAY_MS);
  await run(2 * MINUTE_MS);
  restart(14 * HOUR_MS);
  shop.advance(-DAY_MS);
  await run();
  expect(world.commands).toBe(1);
});

it('has no gap after a failover', async () => {
  const { world, kill, assign, run } = await setUp('prusalink', ['a', 'b']);
  await run(HOUR_MS);
  kill('a');
  assign('b');
  await run();
  expect(world.commands).toBe(0);
});

it('has no gap if another workstation watched while the owner was off', async () => {
  const { world, kill, boot, run } = await setUp('prusalink', ['a', 'b']);
  kill('a');
  await run(HOUR_MS);
  boot('a');
  await run();
  expect(world.commands).toBe(0);
});

it('has no gap if a workstation that was off takes over from one that watched', async () => {
  const { world, kill, boot, assign, run } = await setUp('prusalink', ['a', 'b']);
  kill('b');
  await run(HOUR_MS);
  boot('b');
  await run();
  kill('a');
  assign('b');
  await run();
  expect(world.commands).toBe(0);
});

it('records only the time that every workstation missed', async () => {
  const { kill, boot, restart, run, gaps } = await setUp('prusalink', ['a', 'b']);
  kill('a');
  await run(HOUR_MS);
  restart(5 * HOUR_MS, ['b']);
  await run(HOUR_MS);
  boot('a');
  await run();
  expect(gaps()).toEqual([5]);
});

it('keeps a gap through a restart, until there is a majority and an owner', async () => {
  const { world, assign, restart, run, gaps } = await setUp('prusalink', ['a', 'b']);
  world.hasMajority = false;
  restart(14 * HOUR_MS, ['b']);
  await run();
  restart(MINUTE_MS, ['b']);
  world.hasMajority = true;
  await run();
  assign('b');
  await run();
  expect(gaps()).toEqual([14]);
});
