import { describe, expect, it } from 'vitest';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { runsIn } from '#shared/domain/journal/align.ts';
import { MAX_ROWS } from '#shared/domain/journal/schema.ts';
import { clearPlate, connect, reportsOf } from '#shared/domain/testing/connected.ts';
import { printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { DriverError } from '../drivers/driver.ts';
import { newSpool } from '../simulator/printer.ts';
import { FILE_MM, IMITATED_KINDS, memoryDriver, reportOf, SERVING_KINDS } from '../testing/memory-driver.ts';
import { UsageFixture } from '../testing/usage-fixture.ts';

const WHOLE = [100, 0, 0, 0];
/** 90 g of black, then 10 g of white. */
const SIGN = (layer: number) => Number(layer >= 90);
const near = (...grams: number[]) =>
  grams.map((weight): unknown => (weight ? expect.closeTo(weight, -0.7) : 0));
const sourcesOf = ({ prints }: UsageFixture) => [
  ...new Set(prints.flatMap(({ usage }) => usage.map((figure) => figure.source))),
];
const entriesOf = ({ calls }: UsageFixture) => calls.filter((call) => /\.|ing$/.test(call)).length;

async function begin(farm: UsageFixture, origin: 'job' | 'outside' = 'outside') {
  if (origin === 'job') await farm.start();
  else await farm.wait(3).then(() => farm.startAtPanel());
  return farm;
}

describe.each(['job', 'outside'] as const)('a print (%s)', (origin) => {
  const kinds = origin === 'job' ? IMITATED_KINDS : SERVING_KINDS;

  it.each(kinds)('books exactly its weight and its time on %s, within 30 entries', async (kind) => {
    const farm = await begin(new UsageFixture(kind), origin);
    await farm.wait(110);
    expect(farm.prints).toMatchObject([
      { outcome: 'done', usedMg: 100_000, duration: { source: 'measured' } },
    ]);
    expect(farm.prints[0]?.duration?.seconds).toBeCloseTo(100, -0.5);
    expect([farm.grams, farm.questions]).toEqual([WHOLE, []]);
    expect(sourcesOf(farm)).toEqual([
      reportOf(farm.machine, kind).filamentUsedMm === null ? 'computed' : 'measured',
    ]);
    expect(entriesOf(farm)).toBeLessThanOrEqual(28);
  });

  it.each(kinds)('charges no colour that has not fed on %s', async (kind) => {
    const farm = await begin(new UsageFixture(kind, SIGN), origin);
    await farm.wait(50);
    farm.machine.cancel();
    await farm.wait(10);
    expect([farm.grams, farm.questions]).toEqual([near(50, 0, 0, 0), []]);
  });

  it.each(kinds)('asks nothing after an outage in which it finished on %s', async (kind) => {
    const farm = await begin(new UsageFixture(kind), origin);
    await farm.wait(20);
    await farm.outage(() => farm.wait(85).then(() => farm.shop.advance(62 * HOUR_MS)));
    expect([farm.prints.length, farm.grams, farm.questions]).toEqual([1, WHOLE, []]);
    expect(farm.shop.printer('P').printedSeconds).toBeCloseTo(100, -1);
  });

  it.each(kinds)(
    'takes about its rest from a spool that is weighed in mid-print, and marks it, on %s',
    async (kind) => {
      for (const [seconds, foundGrams] of [
        [60, 980],
        [66, 500],
      ] as const) {
        const farm = await begin(new UsageFixture(kind), origin);
        await farm.wait(seconds);
        const restGrams = 100 - (100 * (farm.machine.run?.filamentUsedMm ?? NaN)) / FILE_MM;
        farm.shop.do({ type: 'spool.weigh', id: 'S', remainingMg: foundGrams * 1_000 });
        await farm.wait(60);
        const { remainingMg, weightDoubts } = farm.shop.spool('S');
        // The guess may be a checkpoint behind. Without the file, there are no grams to go by until the end.
        const slackGrams = kind === 'elegoo-sdcp' && origin === 'outside' ? 100 : 15;
        expect(Math.abs(remainingMg / 1_000 - (foundGrams - restGrams))).toBeLessThan(slackGrams);
        expect(weightDoubts).toContain('order');
        expect([farm.prints[0]?.usedMg, farm.questions]).toEqual([100_000, []]);
      }
    },
  );

  it('leaves out a skipped object, and remembers that through a failover', async () => {
    const farm = await begin(new UsageFixture('moonraker'), origin);
    await farm.wait(20);
    farm.machine.skipObject('A');
    await farm.wait(3);
    farm.failOver();
    await farm.wait(90);
    expect([farm.grams, farm.questions]).toEqual([near(60, 0, 0, 0), []]);
    const reading = farm.prints[0]?.reading;
    expect([reading?.skippedParts, reading?.track?.skipped ?? reading?.skipped]).toEqual([1, ['A']]);
    if (origin === 'job') expect(farm.shop.job('J')).toMatchObject({ goodParts: 1, rejectedParts: 1 });
  });

  it('counts both passes of a restarted file', async () => {
    const farm = await begin(new UsageFixture('octoprint'), origin);
    await farm.wait(63);
    farm.machine.pause();
    await farm.wait(2);
    farm.machine.restartPrint();
    await farm.wait(110);
    expect([farm.prints.length, farm.grams, farm.questions]).toEqual([1, near(163, 0, 0, 0), []]);
    expect(farm.prints[0]?.duration?.seconds).toBeCloseTo(163, -1);
  });

  describe('whose owner wakes after its successor has made checkpoints', () => {
    /** Freezes `a` after `seconds`, and lets `b` meter the print until 60 s. Returns the reports that `a` has yet to read. */
    async function freezeOwner(farm: UsageFixture, seconds: number) {
      const owner = farm.boot('a');
      await (await begin(farm, origin)).wait(seconds);
      farm.freeze('a');
      farm.assign('b');
      farm.boot('b');
      const backlog: PrinterReport[] = [];
      for (let second = seconds; second < 60; second++) {
        await farm.wait(1);
        backlog.push(farm.report());
      }
      return { owner, backlog };
    }

    async function takeBack(farm: UsageFixture, seconds: number) {
      farm.thaw('a');
      farm.kill('b');
      farm.assign('a');
      await farm.wait(seconds);
    }

    it.each(kinds)('does not take its last report for a restart on %s, however late', async (kind) => {
      const farm = new UsageFixture(kind);
      const { owner } = await freezeOwner(farm, 10);
      for (let second = 0; second < 20; second++) await farm.wait(1).then(() => owner.wake());
      await takeBack(farm, 30);
      expect([farm.prints.length, farm.grams, farm.questions]).toEqual([1, WHOLE, []]);
    });

    it.each([0, 10])('does not take the reports since second %d for a restart', async (seconds) => {
      const farm = new UsageFixture('bambu');
      const { owner, backlog } = await freezeOwner(farm, seconds);
      for (const report of backlog) owner.report(report);
      await takeBack(farm, 50);
      expect([farm.prints.length, farm.grams, farm.questions]).toEqual([1, WHOLE, []]);
    });

    it('still counts both passes if the file was really restarted', async () => {
      const farm = new UsageFixture('octoprint');
      await freezeOwner(farm, 10);
      farm.kill('b');
      farm.machine.pause();
      farm.machine.restartPrint();
      await takeBack(farm, 110);
      expect(farm.grams[0]).toBeCloseTo(160, -1.2);
    });
  });

  it.each([
    ['is seen', []],
    ['is not seen', ['amount']],
  ])('follows a change of flow that %s', async (how, questions) => {
    const farm = await begin(new UsageFixture('prusalink'), origin);
    await farm.wait(30);
    if (how !== 'is seen') farm.kill('a');
    await farm.wait(20);
    farm.machine.setFlow(1.2);
    await farm.wait(20);
    farm.boot('a');
    await farm.wait(40);
    expect([farm.grams, farm.questions]).toEqual([near(110, 0, 0, 0), questions]);
  });

  it.each([
    ['is seen', []],
    ['is not seen', ['amount']],
  ])('follows a switch to a backup spool that %s', async (how, questions) => {
    const farm = new UsageFixture('bambu');
    farm.hasChanger = farm.machine.usesBackups = true;
    farm.machine.slots[0]!.remainingMm = 0.4 * FILE_MM;
    await (await begin(farm, origin)).wait(27);
    if (how !== 'is seen') farm.kill('a');
    await farm.wait(28);
    farm.boot('a');
    await farm.wait(55);
    expect([farm.grams, farm.questions]).toEqual([near(40, 0, 0, 60), questions]);
  });

  it.each([
    ['stops', () => 0.21 * FILE_MM],
    ['resets', () => 0],
    ['jumps', () => 1e9],
    ['jumps a little', () => 1.15 * FILE_MM],
    ['runs backwards', () => 0.15 * FILE_MM],
  ])('does not believe a counter that %s', async (_, mm) => {
    const farm = await begin(new UsageFixture('moonraker'), origin);
    await farm.wait(21);
    farm.reported = { filamentUsedMm: mm() };
    await farm.wait(90);
    expect([farm.grams, farm.questions, sourcesOf(farm)]).toEqual([WHOLE, [], ['computed']]);
  });

  it.each([
    ['moonraker', []],
    ['octoprint', ['amount']],
  ] as const)('estimates a cancellation that nobody saw from what %s remembers', async (kind, questions) => {
    const farm = await begin(new UsageFixture(kind), origin);
    await farm.wait(10);
    await farm.outage(() =>
      farm
        .wait(80)
        .then(() => farm.machine.cancel())
        .then(() => farm.wait(500)),
    );
    expect([farm.prints.length, farm.questions]).toEqual([1, questions]);
    expect(farm.grams[0]).toBeCloseTo(90, -1.3);
  });

  it('stays within its log entries while a sensor flaps', async () => {
    const farm = await begin(new UsageFixture('moonraker'), origin);
    for (let second = 0; second < 110; second++) {
      farm.reported = { flow: 1 + (second % 2) / 1_000, toolSlots: [second % 3 === 0 ? 4 : 1] };
      await farm.wait(1);
    }
    expect(entriesOf(farm)).toBeLessThanOrEqual(31);
    expect(farm.prints[0]?.usedMg).toBeCloseTo(100_000, -3);
  });
});

describe("a job's print", () => {
  it.each([
    ['prusalink', 5_000, 'estimated'],
    ['prusalink', 300, 'computed'],
    ['moonraker', 5_000, 'measured'],
  ] as const)('on %s, with %i mg of flushing by the firmware, is %s', async (kind, flushMg, source) => {
    const farm = await begin(new UsageFixture(kind, SIGN, flushMg), 'job');
    await farm.wait(110);
    expect([farm.grams, sourcesOf(farm)]).toEqual([[90, 10, 0, 0], [source]]);
  });

  it.each([
    ['job.fail', 60],
    ['job.finish', 100],
  ] as const)('uses its checkpoint after a power cut and %s, and asks', async (type, grams) => {
    const farm = await begin(new UsageFixture('bambu'), 'job');
    await farm.wait(60);
    await farm.outage(() => farm.machine.reboot());
    farm.shop.do({ type, id: 'J' });
    expect(farm.grams[0]).toBeCloseTo(grams, -1.2);
    expect(farm.questions).toEqual(['amount']);
  });

  describe('whose end nobody saw', () => {
    async function cutPower(kind: (typeof IMITATED_KINDS)[number] = 'bambu') {
      const farm = await begin(new UsageFixture(kind), 'job');
      await farm.wait(60);
      await farm.outage(() => farm.machine.reboot());
      return farm;
    }

    it.each(IMITATED_KINDS)('is deducted before anyone answers, on %s', async (kind) => {
      const farm = await cutPower(kind);
      expect(farm.grams[0]).toBeCloseTo(60, -1.2);
      const { remainingMg, reservedMg } = farm.shop.spool('S');
      expect(remainingMg - reservedMg).toBe(900_000);
    });

    it('is deducted while its printer stays off', async () => {
      const farm = await begin(new UsageFixture('bambu'), 'job');
      await farm.wait(60);
      farm.isReachable = false;
      await farm.wait(610);
      expect(farm.grams[0]).toBeCloseTo(60, -1.2);
    });

    it.each<[CommandInput, number]>([
      [{ type: 'job.fail', id: 'J', usedMg: 20_000 }, 20],
      [{ type: 'job.cancel', id: 'J', used: [{ print: 'P-0001', usedMg: 80_000 }] }, 80],
      [{ type: 'job.requeue', id: 'J' }, 0],
    ])('gives way to the answer %j', async (answer, grams) => {
      const farm = await cutPower();
      farm.shop.do(answer);
      expect(farm.grams[0]).toBe(grams);
    });

    it.each([30, 70])('gives way to a weighing that finds %i g used', async (grams) => {
      const farm = await cutPower();
      await farm.wait(5);
      farm.shop.advance(HOUR_MS).do({ type: 'spool.weigh', id: 'S', remainingMg: 1_000 * (1_000 - grams) });
      farm.shop.do({ type: 'job.fail', id: 'J' });
      expect(farm.grams[0]).toBe(grams);
    });

    it('is not deducted again by a late Spoolman report', async () => {
      const farm = await cutPower('moonraker');
      const [grams] = farm.grams;
      farm.shop.do({ type: 'spoolman.use', id: 'S', mg: 62_000, isLength: true });
      expect(farm.grams[0]).toBe(grams);
      farm.shop.do({ type: 'job.fail', id: 'J' });
      expect(farm.shop.spool('S').weightDoubts).toEqual(['unwatched']);
    });
  });

  it('asks about a switch to a backup spool before the print was first seen', async () => {
    const farm = new UsageFixture('bambu');
    farm.hasChanger = farm.machine.usesBackups = true;
    farm.machine.slots[0]!.remainingMm = 0.2 * FILE_MM;
    farm.intercept('start', (perform) => {
      farm.kill('a');
      return perform();
    });
    await farm.start();
    await farm.wait(40);
    farm.boot('a');
    await farm.wait(70);
    expect(farm.questions).toContain('amount');
  });

  it('asks if its tool returns to a spool that it had left for a backup', async () => {
    const farm = await begin(new UsageFixture('bambu'), 'job');
    for (const slot of [1, 4, 1]) {
      farm.reported = { toolSlots: [slot] };
      await farm.wait(36);
    }
    expect(farm.questions).toEqual(['amount']);
  });

  it('ends although a checkpoint hangs', async () => {
    const farm = await begin(new UsageFixture('bambu'), 'job');
    farm.hold('print.meter', 'before');
    await farm.wait(102);
    expect(farm.summary).toMatchObject({ job: 'Done', grams: 100 });
  });

  it("weighs a measured length, with a macro's purges, at the spool's density", async () => {
    const farm = new UsageFixture('moonraker');
    farm.shop.do({ type: 'filament.edit', id: farm.shop.spool('S').filament, densityMgPerCm3: 2_000 });
    await farm.start();
    await farm.wait(99);
    farm.reported = { filamentUsedMm: FILE_MM + 500 };
    await farm.wait(5);
    expect(farm.grams).toEqual([164, 0, 0, 0]);
  });
});

describe('outside prints', () => {
  it('learn their slots from what feeds, where the printer gives no map', async () => {
    const farm = new UsageFixture('bambu', SIGN);
    farm.hasChanger = true;
    farm.reported = { toolSlots: [] };
    farm.machine.toolMap = [3, 1];
    await (await begin(farm)).wait(110);
    expect([farm.grams, farm.questions]).toEqual([[10, 0, 90, 0], []]);
    expect(farm.prints[0]).toMatchObject({
      parts: 2,
      estimateSeconds: 100,
      materials: [{ weightMg: 90_000 }, {}],
    });
  });

  it('charge a spool that is linked to their slot later, and none if there never is one', async () => {
    for (const isLinked of [true, false]) {
      const farm = new UsageFixture('bambu');
      farm.shop.do({ type: 'spool.move', id: 'S', printer: null });
      await (await begin(farm)).wait(50);
      if (isLinked) farm.shop.do({ type: 'spool.move', id: 'S', printer: 'P', slot: 1 });
      await farm.wait(60);
      expect([farm.grams, farm.questions]).toEqual(isLinked ? [WHOLE, []] : [[0, 0, 0, 0], ['spool']]);
    }
  });

  describe.each(SERVING_KINDS)('on %s', (kind) => {
    it.each([true, false])('count two runs of one file in a row (majority: %s)', async (hasMajority) => {
      const farm = await begin(new UsageFixture(kind));
      farm.hasMajority = hasMajority;
      farm.boot('c');
      await farm.wait(101);
      farm.startAtPanel();
      await farm.wait(101);
      farm.hasMajority = true;
      farm.failOver();
      farm.boot('a');
      await farm.wait(45);
      expect([farm.prints.map(({ outcome }) => outcome), farm.grams[0]]).toEqual([['done', 'done'], 200]);
      expect(farm.questions).toEqual([]);
    });

    it('are not doubled by a witness that was cut off and has the wrong time', async () => {
      const farm = new UsageFixture(kind);
      await farm.wait(3);
      const { shop } = new UsageFixture(kind);
      const link = { isUp: false };
      farm.boot('c', {
        shop: () => (link.isUp ? farm.shop : shop),
        shopTime: () => farm.shop.now + HOUR_MS,
        barrier: () => (link.isUp ? Promise.resolve() : Promise.reject(new Error('no majority'))),
      });
      await farm.start();
      for (let run = 0; run < 2; run++) await farm.wait(105).then(() => farm.startAtPanel());
      await farm.wait(105);
      link.isUp = true;
      await farm.wait(3);
      expect([farm.prints.length, farm.grams[0]]).toEqual([3, 300]);
    });

    it('count a run that was over before anyone looked, once', async () => {
      const farm = new UsageFixture(kind);
      await farm.wait(3);
      await farm.outage(() => {
        farm.startAtPanel();
        return farm.wait(200);
      });
      await farm.outage(() => undefined);
      expect([farm.prints.length, farm.grams, farm.questions]).toEqual([1, WHOLE, []]);
      expect(farm.shop.printer('P').printedSeconds).toBe(100);
    });

    it('count a reprint of an upload, but not the upload', async () => {
      const farm = new UsageFixture(kind);
      const name = await farm.start();
      await farm.wait(105);
      farm.startAtPanel(name);
      await farm.wait(110);
      expect([farm.prints.map(({ job }) => job), farm.grams[0]]).toEqual([['J', null], 200]);
    });

    it('count a run that is under way at the first contact', async () => {
      const farm = new UsageFixture(kind);
      await farm.outage(() => {
        farm.startAtPanel();
        return farm.wait(40);
      });
      await farm.wait(60);
      expect([farm.prints.length, farm.grams, farm.questions]).toEqual([1, WHOLE, []]);
    });
  });

  it('have their file fetched once, although the plate is named late', async () => {
    const farm = await begin(new UsageFixture('bambu'));
    const resume = farm.hold('download', 'before');
    await farm.wait(2);
    farm.reported = { plateIndex: 1 };
    await farm.wait(2);
    resume();
    await farm.wait(100);
    expect([farm.calls.filter((call) => call === 'download').length, farm.grams]).toEqual([1, WHOLE]);
  });

  it('are two if the same file is further back after an outage', async () => {
    const farm = await begin(new UsageFixture('octoprint'));
    await farm.wait(60);
    await farm.outage(() =>
      farm.wait(50).then(() => {
        farm.startAtPanel();
        return farm.wait(10);
      }),
    );
    await farm.wait(90);
    expect([farm.prints.map(({ outcome }) => outcome), farm.grams[0]]).toEqual([['done', 'done'], 200]);
  });

  it('keep what they had used at a power cut, and ask', async () => {
    const farm = await begin(new UsageFixture('bambu'));
    await farm.wait(60);
    await farm.outage(() => farm.machine.reboot());
    expect(farm.questions).toEqual(['amount', 'outcome']);
    expect(farm.grams[0]).toBeCloseTo(60, -1.2);
  });

  it('get their weight after the end from a printer that is busy until then', async () => {
    const farm = await begin(new UsageFixture('prusalink'));
    const refuse = () => {
      farm.intercept('download', refuse);
      throw new DriverError('busy');
    };
    farm.intercept('download', refuse);
    await farm.wait(99);
    expect(farm.calls.filter((call) => call === 'download')).toHaveLength(5);
    farm.hold('download', 'before');
    await farm.wait(5);
    expect(farm.questions).toEqual(['amount']);
    farm.failOver();
    await farm.wait(5);
    expect([farm.grams, farm.questions]).toEqual([WHOLE, []]);
  });

  it.each([
    ['part.gcode.3mf', 100],
    ['other.3mf', 0.3],
  ])('are estimated if %s cannot be read', async (name, grams) => {
    const farm = new UsageFixture('bambu');
    farm.library = { ...farm.library, inspect: () => Promise.reject(new LibraryError('damagedFile')) };
    await farm.outage(() => undefined);
    farm.startAtPanel(name);
    await farm.wait(110);
    expect(farm.prints).toMatchObject([{ job: null, fileId: null }]);
    expect([farm.prints[0]!.usedMg / 1_000, farm.questions]).toEqual([expect.closeTo(grams, 1), ['amount']]);
  });
});

describe.each(['moonraker', 'octoprint'] as const)('the history of %s', (kind) => {
  async function print(farm: UsageFixture, ...names: string[]) {
    for (const name of names) {
      farm.startAtPanel(name);
      await farm.wait(200);
    }
  }

  it('occupies the plate with a run that the status no longer shows', async () => {
    const farm = new UsageFixture(kind);
    await farm.wait(10);
    expect(farm.summary.printer).not.toBe('plate');
    await farm.outage(() => print(farm, 'a.gcode').then(() => farm.machine.reboot()));
    expect([farm.prints.length, farm.summary.printer]).toEqual([1, 'plate']);
  });

  it('adds the runs of an outage at their real times', async () => {
    const farm = await begin(new UsageFixture(kind));
    await farm.wait(50);
    await farm.outage(() => farm.wait(150).then(() => print(farm, 'b.gcode', 'c.gcode', 'd.gcode')));
    await farm.outage(() => undefined);
    const prints = farm.prints.toSorted((a, b) => a.startedAt - b.startedAt);
    expect(prints.map(({ outside }) => outside?.file?.[0]).join('')).toBe('tbcd');
    for (const [index, { startedAt, endedAt }] of prints.entries()) {
      expect((startedAt - prints[0]!.startedAt) / 1_000).toBeCloseTo(200 * index, -1.7);
      expect(((endedAt ?? 0) - startedAt) / 1_000).toBeCloseTo(100, -1.7);
    }
    expect([farm.grams[0], farm.questions]).toEqual([400, []]);
  });

  it('lists a missed run before one that was watched, also by a clock that has been set forward', async () => {
    const farm = new UsageFixture(kind);
    let isReadable = true;
    const driver = memoryDriver(farm.machine, kind, async (_operation, perform) => {
      if (!isReadable) throw new DriverError('badResponse');
      return await perform();
    });
    farm.driver = { ...(driver.listRuns && { listRuns: driver.listRuns.bind(driver) }) };
    await farm.outage(() => undefined);
    isReadable = false;
    await farm.outage(() => print(farm, 'a.gcode', 'b.gcode').then(() => farm.machine.reboot()));
    await print(farm, 'c.gcode');
    farm.shop.advance(24 * HOUR_MS);
    isReadable = true;
    await farm.wait(30);
    const files = runsIn(farm.shop, 'P').map(({ outside }) => outside?.file?.[0]);
    expect([files.join(''), farm.grams[0]]).toEqual(['abc', 300]);
  });

  it('is left alone while another machine may be answering', async () => {
    const farm = new UsageFixture(kind);
    await farm.wait(3);
    const traits = farm.connection.traits;
    farm.shop.do(printer('Q'), connect('Q', { kind }));
    for (const id of ['P', 'Q'])
      farm.shop.do(reportsOf(farm.shop, id).identify({ identity: 'clone', traits }));
    await farm.outage(() =>
      print(farm, 'a.gcode', 'b.gcode').then(() => farm.shop.do({ type: 'printer.restarted', printer: 'P' })),
    );
    expect([farm.prints.length, farm.grams[0]]).toEqual([1, 0]);
    farm.shop.do({ type: 'printer.recognise', id: 'P', all: true });
    await farm.wait(5);
    expect(farm.prints).toHaveLength(2);

    for (const name of ['a.gcode', 'b.gcode']) farm.machine.remove(name);
    await farm.outage(() => print(farm, 'c.gcode', 'd.gcode'));
    expect(farm.prints).toHaveLength(4);
  });

  it('charges the spool that was in the slot, and not one that was loaded after the runs', async () => {
    const farm = new UsageFixture(kind);
    await farm.wait(3);
    farm.isReachable = false;
    await print(farm, 'a.gcode', 'b.gcode');
    farm.shop.do(spool('N'), { type: 'spool.link', id: 'N', printer: 'P', slot: 1 });
    farm.isReachable = true;
    await farm.wait(10);
    expect([farm.shop.spool('N').remainingMg, farm.grams[0], farm.questions]).toEqual([1_000_000, 200, []]);
  });

  it('charges neither spool if the clock has been set back since the load', async () => {
    const farm = new UsageFixture(kind);
    await farm.wait(3);
    farm.isReachable = false;
    await farm.wait(300);
    farm.shop.do(spool('N'), { type: 'spool.link', id: 'N', printer: 'P', slot: 1 });
    await print(farm, 'a.gcode');
    farm.shop.advance(-200_000);
    farm.isReachable = true;
    await farm.wait(10);
    expect([farm.shop.spool('N').remainingMg, farm.grams[0], farm.questions]).toEqual([
      1_000_000,
      0,
      ['spool'],
    ]);
  });

  it('does not charge a spool again for the runs before its weighing', async () => {
    const farm = new UsageFixture(kind);
    await farm.wait(3);
    farm.isReachable = false;
    await print(farm, 'a.gcode');
    farm.shop.do({ type: 'spool.weigh', id: 'S', remainingMg: 880_000 });
    await print(farm, 'b.gcode');
    farm.isReachable = true;
    await farm.wait(10);
    expect([farm.prints.length, farm.grams[0], farm.questions]).toEqual([2, 220, []]);
  });

  it('marks the spool of a run that a stopped clock dates before a weighing', async () => {
    const farm = new UsageFixture(kind);
    await farm.wait(3);
    farm.isReachable = false;
    await farm.wait(600);
    farm.shop.do({ type: 'spool.weigh', id: 'S', remainingMg: 1_000_000 });
    await farm.outage(async () => {
      await print(farm, 'a.gcode').then(() => farm.machine.reboot());
      await farm.wait(100);
      farm.shop.advance(-300_000);
      farm.isReachable = true;
    });
    expect(farm.prints).toHaveLength(1);
    expect(farm.shop.spool('S').weightDoubts).toContain('order');
  });

  it('asks about a spool that was loaded in the same gap, since its clock may be behind', async () => {
    const farm = new UsageFixture(kind);
    await farm.wait(3);
    await farm.outage(async () => {
      await print(farm, 'a.gcode');
      farm.shop.advance(-HOUR_MS).do(spool('N'), { type: 'spool.link', id: 'N', printer: 'P', slot: 1 });
      farm.shop.advance(HOUR_MS);
    });
    expect(farm.questions).toEqual(['amount']);
  });

  it('asks nothing about a spool that was loaded just before the gap', async () => {
    const farm = new UsageFixture(kind);
    await farm.wait(3);
    farm.shop.do(spool('N'), { type: 'spool.link', id: 'N', printer: 'P', slot: 1 });
    await farm.wait(3);
    await farm.outage(() => print(farm, 'a.gcode'));
    expect([farm.shop.spool('N').remainingMg, farm.questions]).toEqual([900_000, []]);
  });

  it('from before the connection is imported only on request, once, and changes no spool', async () => {
    const farm = new UsageFixture(kind);
    await farm.outage(async () => {
      farm.machine.slots = [];
      for (let n = 0; n < 30; n++) {
        farm.startAtPanel(`${n}.gcode`);
        farm.machine.advance(HOUR_MS);
        farm.machine.advance(23 * HOUR_MS);
      }
      farm.shop.do({ type: 'printer.disconnect', id: 'P' }, connect('P', { kind, url: '127.0.0.1' }));
      farm.assign('a');
      await farm.wait(1);
    });
    expect(farm.prints).toEqual([]);
    for (const days of [7, 14, 14]) {
      farm.shop.do({ type: 'printer.importHistory', id: 'P', days });
      await farm.wait(3);
      expect(farm.prints).toHaveLength(days);
    }
    expect([farm.grams[0], farm.questions, farm.prints[0]?.usedMg]).toEqual([
      0,
      [],
      expect.closeTo(100_000, -3),
    ]);
  });
});

it("charges a job's own spool if its end is seen by a workstation that has yet to catch up", async () => {
  const farm = new UsageFixture('prusalink');
  let { shop } = new UsageFixture('prusalink');
  shop.do(spool('N'), { type: 'spool.link', id: 'N', printer: 'P', slot: 1 });
  await (await begin(farm, 'job')).wait(50);
  farm.kill('a');
  farm.boot('c', { shop: () => shop, barrier: () => Promise.reject(new Error('no majority')) });
  await farm.wait(60);
  shop = farm.shop;
  await farm.wait(2);
  farm.boot('c');
  await farm.wait(5);
  expect(farm.grams).toEqual(WHOLE);
});

it.each([
  ['prusalink', '1', 'next.gcode'],
  ['bambu', null, 'next.gcode'],
  ['bambu', null, 'theirs.gcode'],
  ['octoprint', null, 'next.gcode'],
] as const)(
  'keeps a result on %s (id %s) that %s replaces before there is a majority',
  async (kind, runId, next) => {
    const farm = new UsageFixture(kind);
    await farm.wait(3);
    farm.hasMajority = false;
    farm.kill('a');
    farm.startAtPanel();
    await farm.wait(110);
    farm.boot('a').report({ ...reportOf(farm.machine, kind), file: 'theirs.gcode', runId });
    farm.startAtPanel(next);
    await farm.wait(5);
    farm.hasMajority = true;
    await farm.wait(110);
    expect(farm.prints).toHaveLength(2);
  },
);

it('does not charge the recorded spool when an unrecorded one runs out', async () => {
  const farm = new UsageFixture('bambu');
  farm.hasChanger = farm.machine.usesBackups = true;
  await farm.wait(10);
  farm.hasMajority = false;
  farm.machine.load(1, { ...newSpool('PLA', '#ffffff'), remainingMm: 0.4 * FILE_MM });
  farm.startAtPanel();
  await farm.wait(105);
  farm.hasMajority = true;
  await farm.wait(20);
  expect([farm.grams, farm.questions]).toEqual([near(0, 60, 0, 0), ['spool']]);
});

describe.each(['bambu', 'octoprint'] as const)('a print that is settled while %s is disconnected', (kind) => {
  async function reconnectAfter(seconds: number) {
    const farm = new UsageFixture(kind);
    const name = await farm.start();
    await farm.wait(20);
    await farm.outage(async () => {
      farm.shop.do({ type: 'printer.disconnect', id: 'P' }, { type: 'job.finish', id: 'J' });
      await farm.wait(seconds);
      farm.shop.do(connect('P', { kind, url: '127.0.0.1' }));
      farm.assign('a');
    });
    return { farm, name };
  }

  it('goes on if it is still running', async () => {
    const { farm } = await reconnectAfter(10);
    await farm.wait(100);
    expect([farm.prints.length, farm.grams[0]]).toEqual([1, 100]);
  });

  it('is not taken for its reprint', async () => {
    const { farm, name } = await reconnectAfter(200);
    farm.startAtPanel(name);
    await farm.wait(110);
    expect([farm.prints.length, farm.grams[0]]).toEqual([2, 200]);
  });
});

describe('a start on a printer that shows no result', () => {
  it.each(['at once', 'at the second try'])(
    'is called off by a run in a history that is read %s',
    async (when) => {
      const farm = new UsageFixture('elegoo-mqtt');
      await farm.wait(3);
      farm.shop.do({ type: 'job.start', id: 'J', printer: 'P', spool: 'S', anyway: true });
      await farm.outage(() => {
        farm.startAtPanel();
        farm.machine.advance(200_000);
        if (when !== 'at once') farm.intercept('listRuns', () => Promise.reject(new DriverError('timeout')));
      });
      await farm.wait(30);
      expect(farm.summary).toMatchObject({ starts: 0, printer: 'plate', reason: 'plateOccupied' });
    },
  );

  it('needs a new confirmation after a run that is dated before the last, by a clock that was set back', async () => {
    const farm = new UsageFixture('elegoo-mqtt');
    const printUnseen = async () => {
      await farm.outage(() => {
        farm.startAtPanel();
        farm.machine.advance(200_000);
      });
      await farm.wait(10);
    };
    await farm.wait(3);
    farm.shop.advance(HOUR_MS);
    await printUnseen();
    farm.shop.do(clearPlate(farm.shop, 'P')).advance(-HOUR_MS / 2);
    await printUnseen();
    expect([farm.prints.length, farm.summary.printer]).toEqual([2, 'plate']);
  });

  it('starts nothing on an unseen reprint whose entry is read together with that of the run before', async () => {
    const farm = new UsageFixture('elegoo-mqtt');
    await farm.wait(3);
    farm.startAtPanel();
    await farm.wait(101);
    farm.shop.do(clearPlate(farm.shop, 'P'));
    farm.shop.do({ type: 'job.start', id: 'J', printer: 'P', spool: 'S', anyway: true });
    await farm.outage(() => {
      farm.startAtPanel();
      farm.machine.advance(200_000);
    });
    await farm.wait(30);
    expect(farm.summary).toMatchObject({ starts: 0, printer: 'plate' });
  });

  it('is called off if the history is unreadable after a gap, until a person has looked again', async () => {
    const farm = new UsageFixture('elegoo-mqtt');
    farm.driver = { listRuns: () => Promise.reject(new DriverError('badResponse')) };
    await farm.wait(3);
    farm.shop.do({ type: 'job.start', id: 'J', printer: 'P', spool: 'S', anyway: true });
    await farm.outage(() => undefined);
    await farm.wait(35);
    expect(farm.summary).toMatchObject({ starts: 0, job: 'Queued', reason: 'historyUnread' });
    await farm.start();
    await farm.wait(35);
    expect(farm.summary).toMatchObject({ starts: 1, attempt: 'printing' });
  });
});

it.each(['job', 'outside'] as const)(
  'asks about a print (%s) that was stopped in a gap, if its last count is from before',
  async (origin) => {
    const farm = await begin(new UsageFixture('elegoo-mqtt'), origin);
    await farm.wait(50);
    await farm.outage(() => farm.wait(10).then(() => farm.machine.cancel()));
    expect([farm.prints.map(({ outcome }) => outcome), farm.questions]).toEqual([['cancelled'], ['amount']]);
  },
);

describe('a run is booked once', () => {
  it('and so is its reprint beside a start that nobody has settled, after a restart', async () => {
    const farm = new UsageFixture('bambu');
    farm.intercept('start', () => undefined);
    await (await begin(farm, 'job')).wait(3);
    farm.startAtPanel();
    await farm.wait(110);
    farm.boot('a');
    farm.hasMajority = false;
    farm.startAtPanel();
    await farm.wait(110);
    farm.hasMajority = true;
    await farm.wait(10);
    expect(farm.grams[0]).toBe(200);
  });

  it.each(['bambu', 'prusalink'] as const)(
    'if a frozen monitor reads the reports of %s late',
    async (kind) => {
      const farm = new UsageFixture(kind);
      await farm.wait(3);
      const backlog: PrinterReport[] = [];
      farm.startAtPanel();
      for (let step = 0; step < 11; step++) {
        backlog.push(reportOf(farm.machine, kind));
        await farm.wait(10);
      }
      await farm.wait(100);
      let { shop } = new UsageFixture(kind);
      const monitor = farm.boot('c', { shop: () => shop });
      for (const report of backlog) monitor.report(report);
      shop = farm.shop;
      await farm.wait(5);
      expect([farm.prints.length, farm.grams]).toEqual([1, WHOLE]);
    },
  );

  it('and so is its reprint, if the owner reads the reports of both late', async () => {
    const farm = new UsageFixture('bambu');
    await farm.wait(3);
    const backlog: PrinterReport[] = [];
    farm.kill('a');
    for (let step = 0; step < 6; step++) {
      if (step % 3 === 0) farm.startAtPanel();
      backlog.push(reportOf(farm.machine, 'bambu'));
      await farm.wait(50);
    }
    const owner = farm.boot('a');
    for (const report of backlog) owner.report(report);
    await farm.wait(10);
    expect([farm.prints.length, farm.grams[0]]).toEqual([2, 200]);
  });

  it('if the next owner reads the history by a clock that is ahead', async () => {
    const farm = await begin(new UsageFixture('octoprint'));
    await farm.wait(101);
    farm.kill('a');
    await farm.wait(30);
    farm.boot('a', { shopTime: () => farm.shop.now + 20_000 });
    await farm.wait(10);
    expect([farm.prints.length, farm.grams]).toEqual([1, WHOLE]);
  });
});

it('asks about a run whose only witness was cut off while the spool was changed', async () => {
  const farm = new UsageFixture('bambu');
  await farm.wait(3);
  farm.hasMajority = false;
  farm.startAtPanel();
  await farm.wait(110);
  farm.shop.do(spool('N'), { type: 'spool.link', id: 'N', printer: 'P', slot: 1 });
  farm.hasMajority = true;
  await farm.wait(10);
  expect(farm.questions).toEqual(['amount']);
});

it('counts a restart although the next report is back at the same place', async () => {
  const farm = await begin(new UsageFixture('octoprint'));
  await farm.wait(20);
  farm.machine.pause();
  farm.machine.restartPrint();
  await farm.wait(1);
  farm.machine.advance(19_000);
  await farm.wait(90);
  expect(farm.grams).toEqual(near(120, 0, 0, 0));
});

it('charges nothing more to a spool that ran out once another is feeding from its tray', async () => {
  const farm = new UsageFixture('bambu');
  farm.hasChanger = true;
  await (await begin(farm)).wait(90);
  farm.machine.runOut(1);
  await farm.wait(5);
  farm.machine.load(1, newSpool('PETG', '#000000'));
  farm.machine.resume();
  farm.hold('printer.report', 'before');
  await farm.wait(20);
  expect([farm.grams, farm.questions]).toEqual([near(90, 0, 0, 0), ['spool']]);
});

it('reads no file from a machine that may be another, and reads it once that is recognised', async () => {
  const farm = new UsageFixture('prusalink');
  await farm.wait(3);
  const record = farm.shop.printer('P');
  farm.shop.printers.set('P', { ...record, connection: { ...farm.connection, identityInDoubt: true } });
  farm.startAtPanel();
  await farm.wait(110);
  expect(farm.prints).toMatchObject([{ outcome: 'done', reading: { provisional: true } }]);
  farm.shop.do({ type: 'printer.recognise', id: 'P' });
  await farm.wait(40);
  expect(farm.prints).toMatchObject([{ usedMg: 100_000 }]);
});

it("divides a person's total between the spools that the last checkpoint saw feeding", () => {
  const { shop } = new UsageFixture('moonraker');
  shop.do({ type: 'job.start', id: 'J', printer: 'P', anyway: true });
  for (const to of ['starting', 'printing'] as const) shop.do(reportsOf(shop, 'P').advance(to));
  const usage = ['S', 'S4'].map((id) => ({
    tool: 0,
    slot: 1,
    spool: id,
    usedMg: 20_000,
    source: 'estimated' as const,
  }));
  const reading = { usage, duration: null, skippedParts: 0, ifDone: { usage, duration: null } };
  const { print, connection } = shop.printer('P');
  shop.do({ type: 'print.meter', print: print ?? '', generation: connection?.generation ?? 0, reading });
  shop.do(reportsOf(shop, 'P').advance('unknown'), { type: 'job.fail', id: 'J', usedMg: 70_000 });
  expect(['S', 'S4'].map((id) => shop.spool(id).remainingMg)).toEqual([980_000, 950_000]);
});

it('records a reprint of the print before an upload whose end nobody saw', async () => {
  const farm = new UsageFixture('flashforge');
  const first = await farm.start();
  await farm.wait(110);
  farm.shop.do({ type: 'job.create', id: 'K', fileId: farm.shop.job('J').fileId ?? '' });
  await farm.start({ id: 'K', cleared: true });
  await farm.wait(20);
  await farm.outage(() => {
    farm.machine.finish();
    farm.startAtPanel(first);
    farm.machine.finish();
  });
  expect(farm.prints.map(({ outside }) => outside?.file)).toEqual([undefined, undefined, first]);
});

it('records an entry that had to wait for a person, although a later one was recorded before a restart', async () => {
  const farm = new UsageFixture('elegoo-mqtt');
  const name = await farm.start();
  await farm.wait(20);
  farm.driver = { findRun: () => Promise.resolve(null) };
  await farm.outage(() => {
    for (const next of [name, 'other.gcode']) {
      farm.machine.finish();
      farm.startAtPanel(next);
    }
    farm.machine.finish();
  });
  await farm.outage(() => farm.shop.do({ type: 'job.finish', id: 'J' }));
  await farm.wait(30);
  expect(farm.prints).toHaveLength(3);
});

describe('a history of 3,000 entries', () => {
  const entryOf = (n: number, endedAt: number) => ({
    file: `${n}.gcode`,
    runId: String(n),
    key: String(n),
    outcome: 'done' as const,
    durationSeconds: 60,
    filamentUsedMm: FILE_MM / 100,
    endedAt,
  });

  /** A printer with 3,000 runs from before it was connected, and `count` runs of 1 g since. */
  async function withHistory(count: number) {
    const farm = new UsageFixture('moonraker');
    const older = Array.from({ length: 3_000 }, (_, n) => entryOf(-n, farm.shop.now - (n + 30) * HOUR_MS));
    const list = (entries: typeof older) => {
      const withAge = (entry: (typeof older)[number]) => ({
        ...entry,
        endedAgoMs: farm.shop.now - entry.endedAt,
      });
      farm.driver = { listRuns: (limit) => Promise.resolve(entries.slice(0, limit).map(withAge)) };
      return farm.outage(() => undefined).then(() => farm.wait(count));
    };
    await list(older);
    farm.shop.advance((count + 1) * HOUR_MS);
    const newer = Array.from({ length: count }, (_, n) => entryOf(count - n, farm.shop.now - n * HOUR_MS));
    const entries = [...newer, ...older];
    await list(entries);
    return { farm, entries, list };
  }

  it('charges only the runs since the connection, in a bounded journal, and none again if an older copy is restored', async () => {
    const { farm, entries, list } = await withHistory(300);
    expect([farm.grams[0], farm.shop.journals.get('P')?.rows.length]).toEqual([300, MAX_ROWS]);
    await list(entries.slice(150));
    expect(farm.grams[0]).toBe(300);
    farm.shop.advance(HOUR_MS);
    await list([{ ...entryOf(151, farm.shop.now), file: 'new.gcode', key: 'new' }, ...entries.slice(150)]);
    expect(farm.grams[0]).toBe(301);
  });

  it('charges nothing again if it is reordered', async () => {
    const { farm, entries, list } = await withHistory(30);
    await list([...entries.slice(0, 30).reverse(), ...entries.slice(30)]);
    expect(farm.grams[0]).toBe(30);
  });
});

describe.each(['flashforge', 'octoprint', 'prusalink'] as const)('a stopped print on %s', (kind) => {
  async function unreachable(farm: UsageFixture, events: () => unknown) {
    farm.isReachable = false;
    await farm.wait(5);
    await events();
    farm.isReachable = true;
    await farm.wait(45);
  }

  it.each([
    ['PrintRaft is off', (farm: UsageFixture, events: () => unknown) => farm.outage(events)],
    ['the printer is unreachable', unreachable],
  ])(
    'that is repeated to its end while %s occupies the plate, and is a print of its own',
    async (_, unwatched) => {
      const farm = new UsageFixture(kind);
      const name = await farm.start();
      await farm.wait(20);
      farm.machine.cancel();
      await farm.wait(10);
      farm.shop.do(clearPlate(farm.shop, 'P'));
      await unwatched(farm, () => {
        farm.startAtPanel(name);
        return farm.wait(110);
      });
      const summary = () => [farm.summary.printer, ...farm.prints.map(({ outcome }) => outcome)];
      expect(summary()).toEqual(['plate', 'cancelled', 'done']);
      await farm.outage(() => undefined);
      expect(summary()).toEqual(['plate', 'cancelled', 'done']);
    },
  );
});

describe("OctoPrint's count of a file's prints", () => {
  async function counting(earlierRuns: number) {
    const farm = new UsageFixture('octoprint');
    const { history } = farm.machine;
    const listRuns = async (limit: number) => {
      const entries =
        (await memoryDriver(farm.machine, 'octoprint', (_, perform) => Promise.resolve(perform())).listRuns?.(
          limit,
        )) ?? [];
      const successesOf = (name: string) =>
        history.filter(({ file, state }) => file.name === name && state === 'done').length;
      return entries.map((entry) => ({ ...entry, successes: successesOf(entry.file) }));
    };
    const print = async (times: number) => {
      for (let n = 0; n < times; n++) {
        farm.startAtPanel();
        await farm.wait(200);
      }
    };
    farm.driver = { listRuns };
    await farm.outage(async () => {
      await print(earlierRuns);
      farm.shop.do({ type: 'printer.disconnect', id: 'P' }, connect('P', { kind: 'octoprint' }));
      farm.assign('a');
    });
    return { farm, print };
  }

  it.each([0, 2])(
    'adds the reprints of an outage, after %i from before the connection',
    async (earlierRuns) => {
      const { farm, print } = await counting(earlierRuns);
      await farm.outage(() => print(3));
      expect([farm.prints.length, farm.grams[0], farm.questions]).toEqual([3, 300, []]);
      await print(1);
      await farm.outage(() => print(2));
      expect([farm.prints.length, farm.grams[0], farm.questions]).toEqual([6, 600, []]);
    },
  );

  it('adds none for a run that was seen to begin', async () => {
    const { farm, print } = await counting(0);
    farm.startAtPanel();
    await farm.wait(50);
    await farm.outage(() => farm.wait(150).then(() => print(2)));
    expect([farm.prints.length, farm.grams[0]]).toEqual([3, 300]);
  });

  it('adds none for runs that were seen without a majority', async () => {
    const { farm, print } = await counting(0);
    farm.hasMajority = false;
    await print(3);
    farm.hasMajority = true;
    await farm.wait(60);
    expect([farm.prints.length, farm.grams[0]]).toEqual([3, 300]);
  });

  it('adds only the reprint of an upload that could not be deleted', async () => {
    const { farm } = await counting(0);
    farm.driver = { ...farm.driver, remove: () => Promise.reject(new DriverError('busy')) };
    await farm.outage(() => undefined);
    const name = await farm.start({ cleared: true });
    await farm.wait(400);
    farm.startAtPanel(name);
    await farm.wait(200);
    expect([farm.prints.length, farm.grams[0]]).toEqual([2, 200]);
  });

  it('adds a reprint of an upload that ended unseen', async () => {
    const { farm } = await counting(0);
    const name = await farm.start({ cleared: true });
    await farm.wait(50);
    await farm.outage(async () => {
      await farm.wait(150);
      farm.startAtPanel(name);
      await farm.wait(200);
    });
    await farm.wait(30);
    expect([farm.prints.length, farm.grams[0]]).toEqual([2, 200]);
  });
});
