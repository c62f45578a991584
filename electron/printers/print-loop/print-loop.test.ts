import { describe, expect, it } from 'vitest';
import { type Tray, unknownTray } from '#shared/contract/printer-status.ts';
import type { PrinterProblemCode } from '#shared/domain/printers/connection-schema.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import { lacks } from '#shared/drivers/manifest.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { DriverError } from '../drivers/driver.ts';
import { IMITATED_KINDS, MEMORY_LIBRARY, reportOf } from '../testing/memory-driver.ts';
import { LoopFixture } from '../testing/loop-fixture.ts';

const STARTING = { job: 'Running', attempt: 'starting', reason: null, grams: 0, starts: 1 };
const PRINTING = { ...STARTING, attempt: 'printing' };
const UNKNOWN = { ...STARTING, attempt: 'unknown' };
const DONE = { job: 'Done', attempt: null, reason: null, printer: 'plate', grams: 100, starts: 1 };
const RELEASED = { job: 'Queued', attempt: null, grams: 0, starts: 0 };
/** How the Buddy firmware reports a result. */
const NAMELESS = { file: null, runId: null, progress: null };

const METERING = [
  'print.meter',
  'listRuns',
  'describeFile',
  'download',
  'printer.markHistory',
  'printer.pastRun',
];

const failWith = (code: PrinterProblemCode) => () => Promise.reject(new DriverError(code));
const tray = (slot: number, material: string): Tray => ({
  ...unknownTray(slot, `A${slot}`),
  material,
  colourHex: '#000000',
  profileId: null,
});

it.each([
  ['switchedOff', { state: 'off' }],
  ['storageMissing', { storage: { state: 'missing', freeBytes: null } }],
] as const)('keeps the job queued at once, without an upload: %s', async (reason, reported) => {
  const farm = new LoopFixture();
  farm.reported = reported;
  await farm.start();
  expect(farm.summary).toMatchObject({ ...RELEASED, reason });
  expect(farm.calls).not.toContain('upload');
});

it('uploads again when the stored file differs, and never starts one that keeps differing', async () => {
  const once = new LoopFixture();
  const always = new LoopFixture();
  const differ = () => {
    always.intercept('upload', differ);
    return failWith('fileDiffers')();
  };
  once.intercept('upload', failWith('fileDiffers'));
  always.intercept('upload', differ);
  for (const farm of [once, always]) await farm.start().then(() => farm.wait(20));
  expect(once.summary).toMatchObject({ attempt: 'printing', starts: 1 });
  expect(always.summary).toMatchObject({ ...RELEASED, reason: 'fileDiffers', starts: 0 });
});

it('keeps an upload in reserve for the end of a short outage', async () => {
  const farm = new LoopFixture();
  const failFor8Seconds = (perform: () => unknown) => {
    farm.intercept('upload', failFor8Seconds);
    return farm.machine.now < 8_000 ? failWith('unreachable')() : perform();
  };
  farm.intercept('upload', failFor8Seconds);
  await farm.start();
  await farm.wait(20);
  expect(farm.summary).toMatchObject(PRINTING);
});

it.each(IMITATED_KINDS)('prints on %s with nothing but checkpoints from telemetry', async (kind) => {
  const farm = new LoopFixture(kind);
  await farm.start();
  await farm.wait(200);
  expect(farm.summary).toEqual(DONE);
  const removal = lacks(MANIFESTS[kind], 'deletion') ? '' : 'remove ';
  expect(farm.calls.filter((call) => !METERING.includes(call)).join(' ')).toBe(
    `status printer.run status printer.consent upload status starting status start printing print.end status printer.consent ${removal}printer.fileRemoved`,
  );
});

describe('how dispatching has gone wrong in other farms', () => {
  it('1. a slow start taken for a lost one', async () => {
    const farm = new LoopFixture('bambu');
    farm.intercept('start', () => undefined);
    const name = await farm.start();
    await farm.wait(100);
    farm.reported = { file: name, outcome: 'done', progress: 1 };
    farm.failOver();
    await farm.wait(110);
    expect(farm.summary).toMatchObject(STARTING);
    farm.reported = {};
    farm.machine.settings.prepareMs = 5_000;
    expect(farm.machine.start(name)).toBe('started');
    await farm.wait(3);
    expect(farm.summary).toMatchObject(PRINTING);
    await farm.wait(110);
    expect(farm.summary).toEqual(DONE);
  });

  describe.each(['upload', 'starting'] as const)(
    '2. a start lands on a live print, begun during %s',
    (call) => {
      it.each(['preparing', 'printing', 'paused'])('and %s', async (state) => {
        const farm = new LoopFixture();
        farm.intercept(call, (perform) => {
          if (state === 'preparing') farm.machine.settings.prepareMs = 60_000;
          farm.startAtPanel('other.gcode');
          if (state === 'paused') farm.machine.pause();
          return perform();
        });
        await farm.start();
        await farm.wait(65);
        expect(farm.summary).toEqual({ ...RELEASED, reason: 'busy', printer: 'plate' });
      });
    },
  );

  it('3. sent, never started', async () => {
    const farm = new LoopFixture();
    farm.machine.settings.ignoreStarts = true;
    await farm.start();
    farm.reported = { state: 'busy' };
    await farm.wait(30);
    expect(farm.summary).toMatchObject(STARTING);
    farm.reported = {};
    await farm.wait(30);
    expect(farm.calls.slice(-5)).toEqual(['findRun', 'remove', 'status', 'findRun', 'unknown']);
    await farm.wait(1_000);
    expect(farm.summary).toMatchObject({ ...UNKNOWN, reason: 'notStarted' });
  });

  it.each(['cancel', 'fail', 'halt'] as const)('4. onto a full plate after a %s', async (ending) => {
    const farm = new LoopFixture();
    await farm.start();
    await farm.wait(2);
    farm.machine[ending]();
    await farm.wait(1);
    farm.shop.do({ type: 'job.hold', id: 'J', held: false }, { type: 'printer.release', id: 'P' });
    expect(farm.shop.refusal({ type: 'job.start', id: 'J', printer: 'P', anyway: true })).toMatchObject({
      params: { reasons: [{ code: 'plate' }] },
    });
  });

  it.each([
    ['moonraker', DONE],
    ['octoprint', DONE],
    ['prusalink', { ...UNKNOWN, reason: 'endUnseen' }],
    ['bambu', { ...UNKNOWN, reason: 'endUnseen' }],
  ] as const)('5. idle taken for cleared (%s)', async (kind, expected) => {
    const farm = new LoopFixture(kind);
    await farm.start();
    farm.kill('a');
    await farm.wait(100);
    farm.machine.reboot();
    farm.boot('a');
    await farm.wait(5);
    expect(farm.summary).toMatchObject(expected);
  });

  it('6. an old FINISH counted again', async () => {
    const farm = new LoopFixture('bambu');
    farm.shop.do({ type: 'job.edit', id: 'J', copies: 2 });
    await farm.start();
    await farm.wait(100);
    farm.shop.do({ type: 'printer.clear', id: 'P' });
    farm.boot('a');
    await farm.wait(5);
    farm.machine.settings.ignoreStarts = true;
    await farm.start();
    farm.failOver();
    await farm.wait(30);
    expect(farm.summary).toEqual({ ...STARTING, printer: 'ready', grams: 100, starts: 2 });
    expect(farm.shop.job('J').done).toBe(1);
  });

  it.each(['restart', 'failover'])('7. %s in mid-print', async (event) => {
    const farm = new LoopFixture();
    await farm.start();
    if (event === 'restart') farm.boot('a');
    else farm.failOver();
    farm.isReachable = false;
    await farm.wait(80);
    expect(farm.summary).toMatchObject(PRINTING);
    farm.isReachable = true;
    await farm.wait(20);
    expect(farm.summary).toEqual(DONE);
  });

  it('8. grams booked twice', async () => {
    const farm = new LoopFixture();
    farm.boot('b');
    await farm.start();
    farm.machine.setFlow(1.1);
    await farm.wait(110);
    expect(farm.calls.filter((call) => call === 'print.end')).toHaveLength(2);
    expect(farm.summary).toEqual({ ...DONE, grams: 110 });
  });

  it('9. ghost prints', async () => {
    const farm = new LoopFixture('bambu');
    farm.machine.store('theirs.3mf');
    const name = await farm.start();
    farm.isReachable = false;
    await farm.wait(120);
    farm.isReachable = true;
    farm.intercept('remove', failWith('timeout'));
    await farm.wait(2);
    expect(farm.connection.owedFiles).toEqual([name]);
    farm.failOver();
    farm.intercept('remove', failWith('timeout'));
    await farm.wait(12);
    expect([...farm.machine.files.keys()]).toEqual(['theirs.3mf']);
    expect(farm.connection.owedFiles).toEqual([]);
  });

  it('10. wrong AMS slot', async () => {
    const farm = new LoopFixture('bambu');
    farm.reported = { toolMapping: 'mapped', trays: [tray(1, 'PETG')] };
    await farm.start();
    expect(farm.summary).toMatchObject({ ...RELEASED, reason: 'preflight' });
    expect(farm.connection.failure?.blockers).toContainEqual(
      expect.objectContaining({ code: 'material', wants: 'PLA', has: 'PETG' }),
    );

    farm.reported = { toolMapping: 'mapped', trays: [tray(1, 'PETG'), tray(3, 'PLA')] };
    farm.shop.do({ type: 'spool.move', id: 'S', printer: 'P', slot: 3 });
    await farm.wait(5);
    await farm.start();
    expect(farm.startRequests).toMatchObject([{ trays: [{ tool: 0, slot: 3 }] }]);
  });

  it.each(['upload', 'starting'] as const)(
    '10a. a spool or nozzle that is changed during %s',
    async (call) => {
      const changes = [
        { trays: [tray(1, 'PETG')] },
        { nozzles: [{ diameterUm: 600, type: null, side: null }] },
      ];
      for (const change of changes) {
        const farm = new LoopFixture();
        farm.intercept(call, (perform) => {
          farm.reported = change;
          return perform();
        });
        await farm.start();
        await farm.wait(2);
        expect(farm.summary).toMatchObject({ ...RELEASED, reason: 'preflight' });
      }
    },
  );

  it('11. one cancel, several endings', async () => {
    const farm = new LoopFixture('bambu');
    await farm.start();
    await farm.wait(40);
    farm.machine.cancel();
    farm.hasMajority = false;
    for (const outcome of ['cancelled', 'cancelled', 'failed'] as const) {
      farm.reported = { outcome, progress: 0 };
      await farm.wait(1);
    }
    farm.hasMajority = true;
    await farm.wait(60);
    expect(farm.summary).toEqual({ ...DONE, job: 'Queued', grams: 40 });
    expect(farm.shop.job('J')).toMatchObject({ held: false, failed: 0 });
  });

  it('12. the wrong file', async () => {
    const farm = new LoopFixture();
    farm.intercept('start', () => farm.startAtPanel('earlier.gcode'));
    const name = await farm.start();
    expect(farm.startRequests).toMatchObject([{ name }]);
    await farm.wait(5);
    expect(farm.attempt?.reason).toEqual({ code: 'wrongFile', detail: 'earlier.gcode' });
    await farm.wait(120);
    expect(farm.summary).toEqual({ ...UNKNOWN, reason: 'wrongFile', printer: 'plate' });
  });
});

describe('starting', () => {
  it.each([
    ['the owner keeps restarting', (farm: LoopFixture) => farm.boot('a')],
    ['the printer keeps being reassigned', (farm: LoopFixture) => farm.failOver()],
  ])('asks about a start that never showed, although %s', async (_, interrupt) => {
    const farm = new LoopFixture();
    farm.hasClock = true;
    farm.machine.settings.ignoreStarts = true;
    await farm.start();
    for (const expected of [STARTING, STARTING, { ...UNKNOWN, reason: 'notStarted' }]) {
      interrupt(farm);
      await farm.wait(45);
      expect(farm.summary).toMatchObject(expected);
    }
  });

  it('watches the printer before it asks about a start from before a long outage', async () => {
    const farm = new LoopFixture();
    farm.hasClock = true;
    farm.machine.settings.ignoreStarts = true;
    await farm.start();
    farm.kill('a');
    await farm.wait(600);
    farm.isReachable = false;
    farm.boot('a');
    await farm.wait(15);
    expect(farm.summary).toMatchObject(STARTING);
  });

  it.each([
    [true, { ...RELEASED, reason: 'notStarted' }],
    [false, PRINTING],
  ])('sends nothing for a commit whose outcome is unknown (applied: %s)', async (isApplied, expected) => {
    const farm = new LoopFixture();
    farm.intercept('starting', (perform) => {
      if (isApplied) perform();
      throw new Error('unknown outcome');
    });
    await farm.start();
    await farm.wait(5);
    expect(farm.summary).toMatchObject(expected);
  });

  it('sends nothing after a freeze between the commit and the start', async () => {
    const farm = new LoopFixture();
    const resume = farm.hold('starting', 'after');
    await farm.start();
    await farm.wait(11);
    resume();
    await farm.wait(1);
    expect(farm.summary).toMatchObject(RELEASED);
  });

  it('leaves no file for a late start from a former owner', async () => {
    const farm = new LoopFixture();
    const resume = farm.hold('start', 'before');
    await farm.start();
    farm.failOver();
    farm.intercept('remove', failWith('timeout'));
    await farm.wait(62);
    expect(farm.summary).toMatchObject(STARTING);
    await farm.wait(10);
    farm.shop.do({ type: 'job.requeue', id: 'J' });
    resume();
    await farm.wait(1);
    expect(farm.machine.starts).toMatchObject([{ result: 'fileMissing' }]);
  });

  it('keeps the file while Klipper holds the start back behind a long command', async () => {
    const farm = new LoopFixture();
    const resume = farm.hold('start', 'before');
    await farm.start();
    farm.failOver();
    farm.reported = { state: 'busy', busyWith: { kind: 'heating', text: '' } };
    await farm.wait(900);
    expect(farm.calls).not.toContain('remove');
    farm.reported = {};
    resume();
    await farm.wait(2);
    expect(farm.summary).toMatchObject(PRINTING);
  });

  it('follows a start that arrives just before the deletion', async () => {
    const farm = new LoopFixture();
    farm.intercept('start', failWith('refused'));
    farm.intercept('remove', () => farm.machine.start(farm.attempt!.fileName));
    await farm.start();
    expect(farm.summary).toMatchObject(PRINTING);
  });

  it('releases a refused start only after deleting the file', async () => {
    const farm = new LoopFixture();
    farm.intercept('start', failWith('notReady'));
    farm.intercept('remove', failWith('timeout'));
    await farm.start();
    await farm.wait(5);
    expect(farm.summary).toMatchObject(STARTING);
    await farm.wait(6);
    expect(farm.summary).toEqual({ ...RELEASED, reason: 'notReady', printer: 'ready', starts: 1 });
  });

  it('records a print whose answer was lost and that ended between two reports', async () => {
    const farm = new LoopFixture('prusalink');
    farm.intercept('start', (perform) => {
      perform();
      farm.machine.finish();
      throw new DriverError('timeout');
    });
    await farm.start();
    await farm.wait(1);
    expect(farm.summary).toEqual(DONE);
  });

  it("starts no file that a former owner's upload can still overwrite", async () => {
    const farm = new LoopFixture('prusalink');
    farm.hold('upload', 'before');
    const first = await farm.start();
    farm.failOver();
    await farm.wait(5);
    expect(farm.startRequests).toHaveLength(1);
    expect(farm.startRequests[0]?.name).not.toBe(first);
  });

  it('uploads again after a failover or a broken upload', async () => {
    const farm = new LoopFixture();
    farm.hold('upload', 'before');
    await farm.start();
    farm.intercept('upload', failWith('timeout'));
    farm.failOver();
    await farm.wait(3);
    expect(farm.summary).toMatchObject(PRINTING);
  });

  const library = {
    ...MEMORY_LIBRARY,
    openContent: () => Promise.reject(new LibraryError('fileUnavailable')),
  };
  it.each<[string, (farm: LoopFixture) => unknown]>([
    ['storageFull', (farm) => (farm.machine.settings.capacityBytes = 0)],
    ['unreachable', (farm) => (farm.isReachable = false)],
    ['notReady', (farm) => farm.machine.halt()],
    ['fileUnavailable', (farm) => farm.boot('a', { library })],
  ])('returns the job to the queue with the reason %s', async (reason, arrange) => {
    const farm = new LoopFixture();
    arrange(farm);
    await farm.start();
    await farm.wait(31);
    expect(farm.summary).toEqual({ ...RELEASED, reason, printer: 'ready' });
  });

  it('sends no command once printer control is off', async () => {
    const farm = new LoopFixture();
    const resume = farm.hold('starting', 'after');
    await farm.start();
    farm.shop.do({ type: 'settings.edit', printerControl: false });
    resume();
    await farm.wait(100);
    expect(farm.summary).toMatchObject({ attempt: 'unknown', starts: 0 });
    expect(farm.calls).not.toContain('remove');
  });
});

describe('a superseded shop', () => {
  function setUp() {
    const farm = new LoopFixture();
    const shop = { isSuperseded: false };
    farm.boot('a', { isSuperseded: () => shop.isSuperseded });
    return { farm, supersede: () => (shop.isSuperseded = true) };
  }

  it.each(['upload', 'starting'] as const)('sends no start if it finds out after %s', async (call) => {
    const { farm, supersede } = setUp();
    const resume = farm.hold(call, 'after');
    await farm.start();
    supersede();
    resume();
    await farm.wait(30);
    expect(farm.summary).toMatchObject({ job: 'Queued', reason: 'superseded', starts: 0 });
    // The other shop may have taken over the upload.
    if (call === 'upload') expect(farm.calls).not.toContain('remove');
  });

  it('still cancels a print', async () => {
    const { farm, supersede } = setUp();
    await farm.start();
    supersede();
    const print = farm.shop.prints.get(farm.shop.printers.get('P')?.print);
    farm.shop.do({ type: 'job.stop', id: print?.job ?? '' });
    await farm.wait(5);
    expect(farm.calls).toContain('cancel');
  });
});

describe('cancelling', () => {
  it.each([
    ['upload', 'before', []],
    ['starting', 'after', []],
    ['start', 'before', ['cancelled']],
  ] as const)('during %s', async (call, when, runs) => {
    const farm = new LoopFixture();
    const resume = farm.hold(call, when);
    await farm.start();
    farm.shop.do({ type: 'job.stop', id: 'J' });
    await farm.wait(1);
    resume();
    await farm.wait(3);
    expect(farm.summary).toMatchObject({ job: 'Queued', attempt: null, reason: null });
    expect(farm.machine.history.map(({ state }) => state)).toEqual(runs);
    expect(farm.machine.files.size).toBe(0);
  });
});

describe('endings', () => {
  it.each(['owner', 'monitor'])(
    'survive a restart of the %s that saw them without a majority',
    async (role) => {
      const farm = new LoopFixture('bambu');
      await farm.start();
      const witness = role === 'owner' ? 'a' : 'c';
      farm.hasMajority = false;
      farm.kill('a');
      farm.boot(witness);
      await farm.wait(101);
      farm.kill(witness);
      farm.machine.reboot();
      farm.hasMajority = true;
      farm.failOver();
      await farm.wait(10);
      expect(farm.summary).toMatchObject({ ...UNKNOWN, reason: 'endUnseen' });
      farm.boot(witness);
      await farm.wait(1);
      expect(farm.summary).toEqual(DONE);
    },
  );

  it.each([
    ['prusalink', 'finish', NAMELESS, DONE],
    ['prusalink', 'cancel', NAMELESS, { ...DONE, job: 'Queued', grams: 80 }],
    ['octoprint', 'cancel', { progress: null }, { ...DONE, job: 'Queued', grams: 80 }],
  ] as const)(
    "during a failover use the former owner's last report (%s, %s)",
    async (kind, end, reported, expected) => {
      const farm = new LoopFixture(kind);
      await farm.start();
      await farm.wait(80);
      farm.failOver();
      farm.boot('b', { lastReport: reportOf(farm.machine, kind) });
      farm.machine[end]();
      farm.reported = reported;
      await farm.wait(5);
      expect(farm.summary).toEqual(expected);
    },
  );

  it.each([
    ['moonraker', 'measured'],
    ['prusalink', 'computed'],
  ] as const)(
    "charge nothing twice if a checkpoint has overtaken the former owner's last report (%s)",
    async (kind, source) => {
      const farm = new LoopFixture(kind);
      await farm.start();
      await farm.wait(20);
      const lastReport = reportOf(farm.machine, kind);
      await farm.wait(15);
      farm.failOver();
      farm.boot('b', { lastReport });
      await farm.wait(110);
      expect(farm.summary).toEqual(DONE);
      expect([...farm.shop.prints.values()]).toMatchObject([{ reading: { usage: [{ source }] } }]);
    },
  );

  it('are not taken from a result without a name once the printer has been idle', async () => {
    const farm = new LoopFixture('prusalink');
    await farm.start();
    farm.machine.reboot();
    await farm.wait(5);
    farm.reported = { ...NAMELESS, outcome: 'done' };
    await farm.wait(5);
    expect(farm.summary).toMatchObject({ ...UNKNOWN, reason: 'endUnseen' });
  });

  it('are unknown while the printer stays away, until it returns', async () => {
    const farm = new LoopFixture();
    await farm.start();
    farm.machine.pause();
    farm.isReachable = false;
    await farm.wait(601);
    expect(farm.summary).toMatchObject({ ...UNKNOWN, reason: 'unreachable' });
    farm.isReachable = true;
    await farm.wait(1);
    expect(farm.summary).toMatchObject(PRINTING);
  });
});

describe('prints started at the printer', () => {
  it('are tracked, and leave the plate occupied', async () => {
    const farm = new LoopFixture();
    farm.startAtPanel('other.gcode');
    await farm.wait(50);
    expect(farm.connection.external).toMatchObject({ file: 'other.gcode' });
    farm.failOver();
    await farm.wait(60);
    expect(farm.shop.printer('P')).toMatchObject({ state: 'plate', connection: { external: null } });
    expect([...farm.shop.prints.values()]).toMatchObject([
      { outcome: 'done', outside: { file: 'other.gcode' } },
    ]);
  });

  it('prevent a start even if they began and ended unseen', async () => {
    const farm = new LoopFixture();
    farm.intercept('upload', (perform) => {
      farm.startAtPanel('other.gcode');
      farm.machine.finish();
      return perform();
    });
    await farm.start();
    await farm.wait(2);
    expect(farm.summary).toEqual({ ...RELEASED, reason: 'plateOccupied', printer: 'plate' });
  });

  it.each(['a restart', 'an outage'])('are noticed by a result without a name after %s', async (gap) => {
    const farm = new LoopFixture('prusalink');
    await farm.start();
    await farm.wait(101);
    farm.reported = NAMELESS;
    farm.shop.do({ type: 'printer.clear', id: 'P' });
    farm.boot('a');
    await farm.wait(2);
    farm.machine.reboot();
    await farm.wait(2);
    expect(farm.summary.printer).toBe('ready');
    if (gap === 'a restart') farm.boot('a');
    farm.startAtPanel('other.gcode');
    farm.machine.finish();
    await farm.wait(2);
    expect(farm.summary.printer).toBe('plate');
  });

  it('are noticed during an upload by a different result without a name', async () => {
    const farm = new LoopFixture('prusalink');
    farm.reported = { ...NAMELESS, outcome: 'done' };
    farm.intercept('upload', () => (farm.reported = { ...NAMELESS, outcome: 'cancelled' }));
    await farm.start();
    await farm.wait(2);
    expect(farm.summary).toEqual({ ...RELEASED, reason: 'plateOccupied', printer: 'plate' });
  });

  it('include a reprint of the same file, which is kept until it ends', async () => {
    const farm = new LoopFixture('bambu');
    const name = await farm.start();
    farm.hasMajority = false;
    await farm.wait(100);
    farm.startAtPanel(name);
    farm.hasMajority = true;
    await farm.wait(50);
    expect(farm.connection.external).toMatchObject({ file: name });
    expect(farm.calls).not.toContain('remove');
    await farm.wait(50);
    expect(farm.summary).toEqual({ ...DONE, grams: 200 });
    expect(farm.machine.files.size).toBe(0);
  });

  it("do not lend their outcome to a job's print of the same file", async () => {
    const farm = new LoopFixture();
    const name = await farm.start();
    farm.machine.cancel();
    farm.startAtPanel(name);
    await farm.wait(130);
    // The reprint's own filament is deducted.
    expect(farm.summary).toMatchObject({ ...UNKNOWN, reason: 'endUnseen', grams: 100 });
  });
});

it.each([
  ['', 'Move out of range', 'Move out of range'],
  ['0500-C010', '', '0500-C010'],
  ['0300-4006', 'Clogged', '0300-4006: Clogged'],
  ['1', 'x'.repeat(300), `1: ${'x'.repeat(297)}`],
])("records the printer's code and message as the reason for a failure (%#)", async (code, text, reason) => {
  const farm = new LoopFixture();
  await farm.start();
  await farm.wait(2);
  farm.reported = { faults: [{ kind: 'other', code, text }] };
  farm.machine.fail();
  await farm.wait(2);
  expect(farm.shop.print('P-0001').failureReason).toBe(reason);
});

it('starts with the options that were chosen during the upload, without uploading again', async () => {
  const farm = new LoopFixture('bambu');
  const resume = farm.hold('upload', 'after');
  await farm.start();
  farm.shop.do(connect('P', { kind: 'bambu', url: '127.0.0.1', startOptions: { timelapse: 'on' } }));
  await farm.wait(2);
  resume();
  await farm.wait(2);
  expect(farm.startRequests).toMatchObject([{ options: { timelapse: 'on' } }]);
  expect(farm.calls.filter((call) => call === 'upload')).toHaveLength(1);
});
