import { describe, expect, it } from 'vitest';
import { planAgenda } from '#shared/dispatch/simulation.ts';
import { drain } from '#shared/domain/steps.ts';
import type { Job, Printer, Shop, Spool } from '#shared/domain/model.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import * as commands from '#shared/domain/testing/shop-fixture.ts';
import { aFilament, aJob, aPrint, aPrinter, aSpool, table } from '../../test/support/records.ts';
import * as queue from './queue-selectors.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';

/** Builds a shop from these records, with defaults for the rest. */
function shopOf(
  jobs: readonly Job[],
  printers: readonly Printer[],
  spools: readonly Spool[] = [aSpool()],
): Shop {
  return Object.assign(new ShopTables(), {
    jobs: table(...jobs),
    printers: table(...printers),
    spools: table(
      ...spools.map((spool) => {
        const printer = printers.find((candidate) => candidate.loaded.includes(spool.id));
        return printer ? { ...spool, printer: printer.id, slot: 1 } : spool;
      }),
    ),
    filaments: table(aFilament()),
  });
}
const loaded = { loaded: ['S-0001'] };
const any = { printer: null, spool: null, material: 'PLA' };

const nextJobs = (shop: Shop) => drain(planAgenda({ shop, statuses: new Map(), now: 0 })).next;
const nextOn = (shop: Shop, printer: string) =>
  queue.nextOn(ENGLISH, shop, printer, nextJobs(shop).get(printer));

describe('nextOn', () => {
  it.each([
    ['Red', false],
    ['Black', true],
  ])('checks the colours of a black and red job with Black and %s loaded', (loadedColour, needsReview) => {
    const materials = ['#000000', '#ff0000'].map((colour) => ({
      material: 'PLA',
      colour,
      colourRequired: false,
      weightMg: 1_000,
    }));
    const shop = new commands.ShopFixture().do(
      commands.printer('XL', { slots: 2 }),
      commands.spool('A', {}, { material: 'PLA', colour: 'Black' }),
      commands.spool('B', {}, { material: 'PLA', colour: loadedColour }),
      { type: 'spool.move', id: 'A', printer: 'XL', slot: 1 },
      { type: 'spool.move', id: 'B', printer: 'XL', slot: 2 },
      { type: 'job.create', file: 'sign.gcode', materials },
    );
    expect(nextOn(shop, 'XL')).toMatchObject({
      spools: [{ spool: 'A' }, { spool: 'B' }],
      needsReview,
    });
  });

  it('asks before a connected printer starts with a spool that is not loaded', () => {
    const shop = () =>
      new commands.ShopFixture().do(commands.printer('XL'), commands.spool('A', {}, { material: 'PLA' }), {
        type: 'job.create',
        file: 'sign.gcode',
        material: 'PLA',
        weightMg: 1_000,
      });
    const shops = [
      shop(),
      shop().do(connect('XL')),
      shop().do(connect('XL'), { type: 'spool.move', id: 'A', printer: 'XL' }),
    ];
    expect(shops.map((tables) => nextOn(tables, 'XL')?.needsReview)).toEqual([false, true, false]);
  });

  it('returns the first job that could start on the printer, named or not', () => {
    const jobs = [aJob({ id: 'J-1', ...any, rank: 1 }), aJob({ id: 'J-2', rank: 2 })];
    const shop = shopOf(jobs, [aPrinter(loaded), aPrinter({ id: 'XL-1' })]);
    expect(nextOn(shop, 'MK4S-1')).toMatchObject({
      job: 'J-1',
      printer: 'MK4S-1',
      spools: [{ spool: 'S-0001', slot: 1 }],
      needsReview: false,
      clearPlate: false,
      blocked: '',
    });
    expect(nextOn(shop, 'XL-1')).toMatchObject({ job: 'J-1', spools: [{ slot: null }] });
    expect([queue.jobsFor(shop, 'MK4S-1').length, queue.jobsFor(shop, 'XL-1').length]).toEqual([2, 1]);
    expect(nextOn(shop, 'other')).toBeNull();
  });

  it('falls back to the first job if there are more printers than jobs', () => {
    const printers = [aPrinter(loaded), aPrinter({ id: 'XL-1', loaded: ['S-0002'] })];
    const spools = [aSpool(), aSpool({ id: 'S-0002' })];
    const shop = shopOf([aJob({ id: 'J-1', ...any })], printers, spools);
    expect(printers.map(({ id }) => nextOn(shop, id)?.job)).toEqual(['J-1', 'J-1']);
  });

  it('falls back to a blocked job that names the printer, with the reason', () => {
    const heavy = aJob({ id: 'J-1', weightMg: 900_000, rank: 1 });
    const light = aJob({ id: 'J-2', weightMg: 1_000, rank: 2 });
    const printers = [aPrinter(loaded)];
    expect(nextOn(shopOf([heavy], printers), 'MK4S-1')).toMatchObject({
      job: 'J-1',
      blocked: 'needs 900 g, 800 g left after reservations on S-0001',
    });
    expect(nextOn(shopOf([heavy, light], printers), 'MK4S-1')).toMatchObject({ job: 'J-2' });
    const wideNozzleJob = aJob({ nozzleUm: 600 });
    const narrow = aPrinter({ ...loaded, nozzlesUm: [400] });
    expect(nextOn(shopOf([wideNozzleJob], [narrow]), 'MK4S-1')?.blocked).toContain('needs a 0.6 mm nozzle');
  });

  it('gives cards, rows and printer pages the same answer as the planner', () => {
    const printers = [aPrinter(loaded), aPrinter({ id: 'XL-1', loaded: ['S-0002'] })];
    const jobs = [aJob({ id: 'J-1', ...any, rank: 1 }), aJob({ id: 'J-2', ...any, rank: 2 })];
    const shop = shopOf(jobs, printers, [aSpool(), aSpool({ id: 'S-0002' })]);
    for (const { id } of printers) {
      const job = nextJobs(shop).get(id)?.job ?? '';
      expect([nextOn(shop, id)?.job, queue.jobsFor(shop, id, job)[0]]).toEqual([job, job]);
      expect(queue.bestStart(ENGLISH, shop, job, [{ printer: id, chosen: [] }])?.printer).toBe(id);
    }
    expect(printers.map(({ id }) => nextOn(shop, id)?.job).sort()).toEqual(['J-1', 'J-2']);
  });

  it('skips held jobs', () => {
    const shop = shopOf([aJob({ held: true })], [aPrinter(loaded)]);
    expect(nextOn(shop, 'MK4S-1')).toBeNull();
    expect(queue.bestStart(ENGLISH, shop, 'J-0001')).toBeNull();
  });
});

describe('start options', () => {
  it('confirm the plate is clear if that is the only obstacle', () => {
    const start = queue.bestStart(
      ENGLISH,
      shopOf([aJob()], [aPrinter({ ...loaded, state: 'plate' })]),
      'J-0001',
    )!;
    expect(queue.startLabel(ENGLISH, start)).toBe('Plate is clear, start');
    expect(queue.startCommand(start)).toEqual({
      type: 'job.start',
      id: 'J-0001',
      printer: 'MK4S-1',
      spools: [{ tool: 0, spool: 'S-0001', slot: 1 }],
      cleared: true,
    });
    expect(queue.formatWaitReason(ENGLISH, start)).toBe('MK4S-1: plate not cleared');
  });

  it('list every suitable printer, best first', () => {
    const printers = [aPrinter(loaded), aPrinter({ id: 'A-1', print: 'P-1' }), aPrinter({ id: 'B-1' })];
    const shop = shopOf([aJob(any)], printers);
    expect(
      queue.startOptions(ENGLISH, shop, 'J-0001').map(({ printer, blocked }) => [printer, blocked]),
    ).toEqual([
      ['MK4S-1', ''],
      ['B-1', ''],
      ['A-1', 'printing'],
    ]);
    expect(queue.formatWaitReason(ENGLISH, queue.bestStart(ENGLISH, shop, 'J-0001')!)).toBe('');
  });

  it('are blocked if there is no printer', () => {
    const start = queue.bestStart(ENGLISH, shopOf([aJob(any)], []), 'J-0001')!;
    expect(start).toMatchObject({ printer: null, blocked: 'no printer available' });
    expect(queue.startCommand(start)).toEqual({ type: 'job.start', id: 'J-0001' });
    expect(queue.formatWaitReason(ENGLISH, start)).toBe('no printer available');
  });
});

it('finds the running prints of a job through the printers', () => {
  const job = aJob({ status: 'Running', running: 1 });
  const prints = table(aPrint(), aPrint({ id: 'P-0002', outcome: 'failed', endedAt: 5 }));
  const printers = table(aPrinter({ print: 'P-0001' }), aPrinter({ id: 'XL-1' }));
  expect(queue.runningPrints({ prints, printers }, job).map(({ id }) => id)).toEqual(['P-0001']);
  expect(queue.runningPrints({ prints, printers }, aJob())).toEqual([]);
});
