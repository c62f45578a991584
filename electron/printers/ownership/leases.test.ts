import { beforeEach, describe, expect, it } from 'vitest';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { connect, reportsOf } from '#shared/domain/testing/connected.ts';
import { printer } from '#shared/domain/testing/shop-fixture.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { createFakePrinters } from '../../test/support/fake-printers.ts';
import { Observer } from './observer.ts';
import { LoopFixture } from '../testing/loop-fixture.ts';

const printers = createFakePrinters();
let farm: LoopFixture;
let observer: Observer;
let submitted: InternalCommand[];
/** How far the clock and the computer's uptime are from the true time. */
let offsets: { clock: number; uptime: number };
let isClockPlausible: boolean;
let finishUpload: () => void;

/** Starts the process that leads and owns the printer. */
function boot(self = 'a', leader = () => self) {
  observer = new Observer({
    shop: () => farm.shop,
    submit: (command) => Promise.resolve(submitted.push(command)).then(() => farm.shop.try(command)),
    self,
    leader,
    statuses: printers.statuses(),
    now: () => farm.machine.now + offsets.clock,
    isClockPlausible: () => isClockPlausible,
    uptime: () => farm.machine.now + offsets.uptime,
  });
  farm.boot(self, { unobservedMs: () => observer.unobservedMs('P') });
}

/** Passes time in which no workstation runs. */
function skip(seconds: number) {
  farm.machine.advance(seconds * 1_000);
  farm.shop.advance(seconds * 1_000);
}

function setClock(seconds: number) {
  offsets.clock += seconds * 1_000;
  farm.shop.advance(seconds * 1_000);
}

function restartAfter(seconds: number, clockError = 0) {
  skip(seconds);
  setClock(clockError);
  boot();
}

async function wait(seconds: number) {
  for (let second = 0; second < seconds; second++) {
    farm.shop.advance(1_000);
    await farm.wait(1);
    printers.set('P', { state: farm.isReachable ? 'idle' : 'offline' });
    await observer.tick();
  }
}

async function setUp(kind?: DriverKind) {
  farm = new LoopFixture(kind);
  submitted = [];
  offsets = { clock: 0, uptime: 3_600_000 };
  isClockPlausible = true;
  boot();
  await wait(3);
}

async function beginUpload(kind?: DriverKind) {
  await setUp(kind);
  finishUpload = farm.hold('upload', 'after');
  await farm.start();
  await wait(2);
}

async function outcome() {
  finishUpload();
  await wait(4);
  return farm.summary;
}

const STARTED = { attempt: 'printing', starts: 1 };
const lapsed = (reason: string) => ({ job: 'Queued', attempt: null, reason, starts: 0 });

describe('a person’s Start', () => {
  beforeEach(() => beginUpload());

  it.each<[string, () => unknown]>([
    ['a slow upload', () => wait(300)],
    ['a quick restart of the only workstation', () => restartAfter(30)],
    [
      'a change of owner and leader',
      () => {
        farm.failOver();
        boot('b');
      },
    ],
  ])('outlasts %s', async (_, happen) => {
    await happen();
    expect(await outcome()).toMatchObject(STARTED);
  });

  it.each<[string, () => unknown]>([
    ['a night without a workstation', () => restartAfter(50_000)],
    ['a night that the clock missed', () => restartAfter(50_000, -50_000)],
    [
      'a restart of a computer whose clock goes on where it stopped',
      () => {
        offsets.uptime = -600_000;
        restartAfter(600, -600);
      },
    ],
    [
      'the same, if another such computer then leads',
      () => {
        skip(600);
        setClock(-600);
        offsets.uptime = -600_000;
        farm.failOver();
        boot('b');
      },
    ],
    ['sleep', () => skip(61)],
    [
      'sleep that the clock missed',
      () => {
        skip(61);
        setClock(-61);
      },
    ],
  ])('lapses after %s', async (_, happen) => {
    await happen();
    expect(await outcome()).toMatchObject(lapsed('unobserved'));
  });

  it('lapses if the printer restarts during a change of owner', async () => {
    farm.failOver();
    skip(5);
    farm.machine.reboot();
    skip(20);
    boot('b');
    expect(await outcome()).toMatchObject(lapsed('restarted'));
  });

  it('lapses if the printer was switched off for a moment', async () => {
    farm.reported = { state: 'off' };
    await wait(1);
    farm.reported = {};
    expect(await outcome()).toMatchObject(lapsed('restarted'));
  });

  it('is not sent if the printer restarts just after it was committed', async () => {
    farm.intercept('starting', (commit) => {
      farm.machine.reboot();
      return commit();
    });
    expect(await outcome()).toMatchObject(lapsed('restarted'));
  });
});

it.each([
  ['moonraker', false],
  ['moonraker', true],
  ['bambu', false],
  ['bambu', true],
] as const)('on %s, tells a reconnect from a restart (%s)', async (kind, restarts) => {
  await beginUpload(kind);
  farm.isReachable = false;
  await wait(5);
  if (restarts) farm.machine.reboot();
  await wait(10);
  farm.isReachable = true;
  await wait(1);
  expect(await outcome()).toMatchObject(restarts ? lapsed('restarted') : STARTED);
});

it('lets no Start outlast a restart before its first renewal, since the clock may hide an outage', async () => {
  await setUp();
  finishUpload = farm.hold('upload', 'after');
  await farm.start();
  restartAfter(600, -600);
  expect(await outcome()).toMatchObject(lapsed('unobserved'));
});

it.each([
  [true, 0, STARTED],
  [false, 0, lapsed('unobserved')],
  [true, -240, lapsed('unobserved')],
])(
  'dates another leader’s renewal only by a plausible clock (%s, %i s)',
  async (isPlausible, error, expected) => {
    await setUp();
    boot('b');
    await wait(3);
    finishUpload = farm.hold('upload', 'after');
    await farm.start();
    await wait(2);
    farm.kill('b');
    isClockPlausible = isPlausible;
    restartAfter(20, error);
    expect(await outcome()).toMatchObject(expected);
  },
);

it('reports each gap once for a printer without a confirmation, and otherwise logs nothing', async () => {
  await setUp();
  expect(submitted).toMatchObject([{ lost: ['P'] }]);
  await wait(100);
  farm.isReachable = false;
  await wait(59);
  expect(submitted).toHaveLength(1);
  await wait(200);
  expect(submitted).toMatchObject([{ lost: ['P'] }, { lost: ['P'] }]);
});

it('reports a gap that it noticed as a follower, if it becomes the leader before the gap ends', async () => {
  await setUp();
  submitted.length = 0;
  let leader = 'b';
  boot('a', () => leader);
  await wait(1);
  farm.isReachable = false;
  await wait(70);
  expect(submitted).toEqual([]);
  leader = 'a';
  await wait(5);
  expect(submitted).toMatchObject([{ lost: ['P'] }]);
});

it('doubts lookalikes whose restart the last owner saw, but could not commit', async () => {
  await setUp();
  farm.shop.do(printer('Clone'), connect('Clone'));
  for (const id of ['P', 'Clone']) farm.shop.do(reportsOf(farm.shop, id).identify({ identity: 'same' }));
  await wait(3);
  farm.hasMajority = false;
  farm.isReachable = false;
  await wait(2);
  farm.machine.reboot();
  farm.isReachable = true;
  await wait(45);
  expect(farm.connection.identityInDoubt).toBe(false);
  farm.kill('a');
  farm.hasMajority = true;
  farm.assign('b');
  farm.boot('b', { unobservedMs: () => observer.unobservedMs('P') });
  await wait(4);
  expect(farm.connection.identityInDoubt).toBe(true);

  farm.shop.do({ type: 'printer.recognise', id: 'P', all: true });
  farm.assign('a');
  farm.boot('a');
  await wait(4);
  expect(farm.connection.identityInDoubt).toBe(false);
});

it('doubts lookalikes after an outage of the shop, although its first leader fails', async () => {
  await setUp();
  farm.shop.do(printer('Clone'), connect('Clone'));
  for (const id of ['P', 'Clone']) farm.shop.do(reportsOf(farm.shop, id).identify({ identity: 'same' }));
  skip(90);
  let leader = 'b';
  boot('a', () => leader);
  await wait(5);
  expect(farm.connection.identityInDoubt).toBe(false);
  leader = 'a';
  await wait(2);
  expect(farm.connection.identityInDoubt).toBe(true);
});

it.each([
  [5, lapsed('unobserved')],
  [40, STARTED],
])(
  'after booting, doubts a Start if the first leader lasts only briefly (%i s)',
  async (seconds, expected) => {
    await beginUpload();
    offsets.uptime = -farm.machine.now;
    let leader = 'b';
    const renew = () => {
      const observedBy = { workstation: 'b', uptimeMs: 0 };
      farm.shop.do({ type: 'printer.observe', seen: ['P'], lost: [], at: farm.machine.now, observedBy });
    };
    farm.hasMajority = false;
    boot('a', () => leader);
    for (let second = 0; second < seconds; second++) await wait(1).then(renew);
    finishUpload = farm.hold('upload', 'after');
    farm.hasMajority = true;
    leader = 'a';
    await wait(2);
    expect(await outcome()).toMatchObject(expected);
  },
);
