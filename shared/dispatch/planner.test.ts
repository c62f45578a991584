import { beforeEach, describe, expect, it } from 'vitest';
import { drain } from '../domain/steps.ts';
import { clearPlate, fileJob, nozzle, reportsOf, tray } from '../domain/testing/connected.ts';
import { automaticShop, dispatch, endAs } from '../domain/testing/dispatch.ts';
import { file, fileId, plate } from '../domain/testing/files.ts';
import { plateFile } from '../domain/testing/parts.ts';
import { job, type ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { DAY_MS, HOUR_MS } from '../lib/time.ts';
import { planAgenda, simulate } from './simulation.ts';
import { formatLateness, formatObstacle, formatWait } from './messages.ts';
import { periodsOf } from './hours.ts';
import { OFFLINE_REPORT } from '../contract/printer-status.ts';
import type { LiveStatus } from './model.ts';

const MONDAY = Date.UTC(2030, 0, 7);
const WEEKDAYS = [{ days: [1, 2, 3, 4, 5], from: '08:00', to: '18:00' }];
const IDLE: LiveStatus = { ...OFFLINE_REPORT, state: 'idle', stale: false };
let shop: ShopFixture;
let now: number;
let statuses: Map<string, LiveStatus>;

const input = () => ({ shop, statuses, now });
const plan = () => drain(planAgenda(input()));
const starts = () => plan().starts.map(({ job, printer, decision }) => `${job} ${printer} ${decision}`);
const hours = (count: number) => ({ estimateSeconds: count * 3_600 });
const automateP2 = () =>
  shop.do({ type: 'printer.edit', id: 'P2', autoDispatch: true }, { type: 'printer.clear', id: 'P2' });

/** Also confirms the plate of P1. */
function wait(ms: number) {
  now += ms;
  shop.advance(ms).try(clearPlate(shop, 'P1'));
}

beforeEach(() => {
  shop = automaticShop('P1');
  statuses = new Map(['P1', 'P2'].map((id) => [id, IDLE]));
  now = 0;
  wait(MONDAY + 9 * HOUR_MS);
});

/** A job with a file that is sliced for this material. */
const jobIn = (id: string, material: string) => [
  plateFile(material, { material }),
  fileJob(id, { fileId: fileId(material) }),
];

describe('the first round', () => {
  it('starts a file that took its colour from the tray, whose spool describes it in another way', () => {
    const filaments = [{ tool: 0, material: 'PLA', colourHex: '#0d6284', weightMg: 50_000, lengthMm: null }];
    const trays = [tray(1, { loaded: true, material: 'PLA', colourHex: '#0d6284' })];
    statuses.set('P1', { ...IDLE, toolMapping: 'mapped', trays });
    shop.do(
      reportsOf(shop, 'P1').machine({ toolMapping: 'mapped', trays }),
      spool('X', {}, { colour: 'Deep Dream' }),
      { type: 'spool.move', id: 'X', printer: 'P1', slot: 1, replace: true },
      file('synced.gcode', { plates: [plate({ filaments })] }),
      fileJob('A', { fileId: fileId('synced.gcode'), copies: 2 }),
    );
    expect(starts()).toEqual(['A P1 next']);
    shop.do(dispatch(shop, 'A', 'P1'));
    expect(plan().jobs.get('A')).toEqual({ code: 'noFreePrinter' });
  });

  it('says why a job that failed to start is on hold', () => {
    automateP2().do(fileJob('A'));
    for (const id of ['P1', 'P2']) shop.do(dispatch(shop, 'A', id)).do(reportsOf(shop, id).release());
    expect(plan().jobs.get('A')).toMatchObject({
      code: 'failedStarts',
      count: 2,
      reason: { code: 'storageFull' },
    });
  });

  it('follows the queue, then due dates, then priority', () => {
    shop.do(fileJob('A'), fileJob('B'));
    expect(starts()).toEqual(['A P1 next']);
    shop.do(fileJob('C', { dueAt: now + DAY_MS }));
    expect(starts()).toEqual(['C P1 due']);
    shop.do(fileJob('D', { priority: 1 }));
    expect(starts()).toEqual(['D P1 priority']);
  });

  it('repeats a failed print before anything else once a person has asked for it, and only once', () => {
    shop.do(fileJob('A', { copies: 3, printer: 'P1' }), fileJob('Urgent', { priority: 1, printer: 'P1' }));
    shop.do({ type: 'job.start', id: 'A', printer: 'P1' });
    const id = shop.printer('P1').print ?? '';
    endAs(shop, 'failed').do(clearPlate(shop, 'P1'));
    expect(starts()).toEqual(['Urgent P1 priority']);
    shop.do({ type: 'print.fail', id, retry: true });
    expect(starts()).toEqual(['A P1 again']);
    const timeline = drain(simulate(input())).timelines.get('P1');
    expect(timeline?.map(({ job }) => job)).toEqual(['A', 'Urgent', 'A', 'A']);
  });

  it('prints short jobs by day and long ones overnight', () => {
    shop.do(
      { type: 'settings.edit', staffedHours: WEEKDAYS },
      fileJob('Medium', hours(10)),
      fileJob('Long', hours(14)),
      fileJob('Short', hours(2)),
    );
    expect(starts()).toEqual(['Short P1 staffed']);
    wait(8 * HOUR_MS);
    expect(starts()).toEqual(['Long P1 overnight']);
  });

  it('gives a job to the printer whose spool it uses up', () => {
    automateP2().do(fileJob('A'), { type: 'spool.weigh', id: 'S2', remainingMg: 110_000 });
    expect(plan().starts).toMatchObject([{ printer: 'P2' }]);
  });

  it('gives a job to the printer with its preferred colour', () => {
    automateP2().do(
      spool('Red', {}, { colour: 'Red' }),
      { type: 'spool.move', id: 'S2', printer: 'P2', slot: 2 },
      { type: 'spool.move', id: 'Red', printer: 'P2', slot: 1 },
      fileJob('A', {
        materials: [{ tool: 0, material: 'PLA', colour: 'Red', colourRequired: false, weightMg: 1_000 }],
      }),
    );
    expect(plan().starts).toMatchObject([{ printer: 'P2' }]);
  });

  it('spreads copies over printers', () => {
    automateP2().do(fileJob('A', { copies: 3 }), fileJob('B'));
    expect(starts()).toEqual(['A P1 next', 'A P2 next']);
  });

  it('plans all copies of a job in the colour of the first', () => {
    automateP2().do(
      spool('Red', {}, { colour: 'Red' }),
      { type: 'spool.move', id: 'S2' },
      { type: 'spool.move', id: 'Red', printer: 'P2', slot: 1 },
      fileJob('A', { copies: 3, anyColour: true }),
    );
    expect(starts()).toEqual(['A P1 next']);
    const black = [{ spool: 'S2' }];
    expect(drain(planAgenda(input())).spoolChanges).toMatchObject([{ printer: 'P2', loads: black }]);
    expect(drain(simulate(input())).timelines.get('P2')?.[0]?.loads).toMatchObject(black);
    expect(shop.do(dispatch(shop, 'A', 'P1')).try(dispatch(shop, 'A', 'P2')).ok).toBe(false);
    expect(starts()).toEqual([]);
  });

  it('gives every other print to a job that has waited for a week', () => {
    shop.do(fileJob('A'), fileJob('B'));
    wait(8 * DAY_MS);
    shop.do(fileJob('Rush', { priority: 9, copies: 5 }));
    const order = [1, 2, 3].map(() => {
      const { job: id, ...start } = plan().starts[0]!;
      endAs(shop.do({ type: 'job.dispatch', id, ...start }), 'done');
      wait(HOUR_MS);
      return id;
    });
    expect(order).toEqual(['A', 'Rush', 'B']);
  });

  it('staggers heating from the end of the upload', () => {
    automateP2().do({ type: 'settings.edit', staggerSeconds: 20 }, fileJob('A', { copies: 2 }));
    expect(starts()).toEqual(['A P1 next']);
    shop.do(dispatch(shop, 'A'));
    wait(25_000);
    expect(plan().printers.get('P2')?.code).toBe('stagger');
    shop.do(reportsOf(shop, 'P1').advance('starting'));
    wait(15_000);
    expect(starts()).toEqual([]);
    wait(10_000);
    expect(starts()).toEqual(['A P2 next']);
  });

  it('waits for quiet hours to end in the time zone of the shop', () => {
    shop.do(fileJob('A'), {
      type: 'settings.edit',
      timeZone: 'America/Chicago',
      quietHours: [{ days: [7], from: '22:00', to: '06:00' }],
    });
    expect(plan().jobs.get('A')).toEqual({ code: 'quietHours', until: MONDAY + 12 * HOUR_MS });
    wait(3 * HOUR_MS);
    expect(starts()).toEqual(['A P1 next']);
  });

  it.each([
    [{ state: 'paused' }, 'inUse'],
    [{ state: 'error' }, 'notReady'],
    [{ temperatures: [{ heater: 'bed', actual: 20, target: 60 }] }, 'heaters'],
    [{ state: 'off' }, 'switchedOff'],
    [{ state: 'busy' }, 'inUse'],
    [{ problem: { code: 'storageMissing', detail: '' } }, 'noStorage'],
    [{ stale: true }, 'offline'],
  ] as const)('starts nothing on a printer that reports %o', (status, code) => {
    shop.do(fileJob('A'), reportsOf(shop, 'P1').consent());
    statuses.set('P1', { ...IDLE, ...status });
    expect([starts(), plan().printers.get('P1')]).toMatchObject([[], { code }]);
  });

  it('says why each job waits', () => {
    shop.do(
      file('b', { printerModel: null }),
      spool('S3', {}, { material: 'PETG' }),
      job('noFile'),
      fileJob('held'),
      { type: 'job.hold', id: 'held', held: true },
      fileJob('noPrinter', { printer: 'P2' }),
      fileJob('unknownModel', { fileId: fileId('b') }),
      ...jobIn('shortfall', 'ASA'),
      ...jobIn('notLoaded', 'PETG'),
      fileJob('noFreePrinter', { copies: 2 }),
    );
    expect([...plan().jobs]).toMatchObject([...shop.jobs.keys()].map((code) => [code, { code }]));
  });

  it.each([
    ['noJob', { nozzles: [nozzle(600)] }, 'needs a 0.4 mm nozzle, has 0.6 mm'],
    ['needsSpool', { trays: [tray(1, { material: 'PETG' })] }, 'slot 1 reports PETG, but is recorded as PLA'],
  ])('names the blocker behind %s, for the printer and the job', (code, machine, text) => {
    shop.do(fileJob('A'), reportsOf(shop, 'P1').machine(machine));
    statuses.set('P1', { ...IDLE, ...shop.printer('P1').connection?.machine });
    const { printers, jobs } = plan();
    expect(printers.get('P1')?.code).toBe(code);
    for (const wait of [printers.get('P1'), jobs.get('A')])
      expect(formatWait(ENGLISH, wait!, now)).toContain(text);
  });

  it('gives a busy printer the next job that the idle ones leave', () => {
    shop.do(fileJob('A'), fileJob('B', hours(2)), fileJob('C'));
    shop.do(dispatch(shop, 'A'));
    const { next, byHand } = drain(planAgenda(input()));
    expect(byHand).toEqual([{ printer: 'P2', job: 'B' }]);
    expect([next.get('P2')?.job, next.get('P1')?.job]).toEqual(['B', 'C']);
  });
});

describe('forecast', () => {
  it('follows the live status, waits for staff and finds late jobs', () => {
    const dueAt = now + DAY_MS;
    shop.do(
      { type: 'settings.edit', staffedHours: WEEKDAYS },
      fileJob('A', { copies: 2, printer: 'P1', dueAt, ...hours(3) }),
      fileJob('Blocked', { material: 'ASA', dueAt }),
    );
    shop.do(dispatch(shop, 'A'));
    statuses.set('P1', { ...IDLE, state: 'printing', remainingSeconds: 10 * 3_600 });
    const { timelines, late } = drain(simulate(input()));
    expect(timelines.get('P1')).toMatchObject([
      { print: 'P-0001', endAt: MONDAY + 19 * HOUR_MS, late: false },
      { print: null, startAt: MONDAY + DAY_MS + 8 * HOUR_MS, late: true },
    ]);
    expect(late).toMatchObject([
      { job: 'A', dueAt, finishAt: dueAt + 2 * HOUR_MS },
      { job: 'Blocked', dueAt, finishAt: null },
    ]);
  });

  describe('of one job', () => {
    const outlook = (id: string) => drain(simulate(input())).jobs.get(id)!;
    const reason = (id: string) => formatObstacle(ENGLISH, outlook(id).obstacle!);
    const lateness = (id: string) => formatLateness(ENGLISH, outlook(id));

    it('covers a job that is started by hand', () => {
      shop.do(job('A', { printer: 'P2', dueAt: now + HOUR_MS, ...hours(3) }));
      expect(outlook('A')).toMatchObject({
        finishAt: now + 3 * HOUR_MS,
        next: { printer: 'P2', startAt: now },
      });
      expect(lateness('A')).toBe('2 h late');
    });

    it('gives no finish without a print time, and marks the job behind it as approximate', () => {
      shop.do(job('A', { printer: 'P2', priority: 1, dueAt: now + HOUR_MS }));
      shop.do(job('B', { printer: 'P2', ...hours(1) }));
      expect(outlook('A')).toMatchObject({ finishAt: null, late: false, obstacle: null });
      expect(outlook('B')).toMatchObject({ finishAt: expect.any(Number) as number, approximate: true });
      wait(DAY_MS + HOUR_MS);
      expect(lateness('A')).toBe('Late');
    });

    it('marks the end of a paused print as approximate', () => {
      shop.do(fileJob('A')).do(dispatch(shop, 'A'));
      statuses.set('P1', { ...IDLE, state: 'paused', remainingSeconds: 3_600 });
      expect(outlook('A')).toMatchObject({ finishAt: now + HOUR_MS, approximate: true });
    });

    it('names what is in the way', () => {
      shop.do(
        job('Held', { dueAt: now + DAY_MS }),
        { type: 'job.hold', id: 'Held', held: true },
        ...jobIn('Short', 'ASA'),
        fileJob('Sliced', { material: 'PETG' }),
        job('Tag', { tags: ['enclosed'] }),
        fileJob('Offline', { printer: 'P1' }),
      );
      statuses.set('P1', { ...IDLE, state: 'offline' });
      expect([reason('Held'), lateness('Held')]).toEqual(['On hold', 'At risk']);
      expect(reason('Short')).toMatch(/short of ASA/);
      expect(reason('Sliced')).toBe('Sliced for PLA, not PETG');
      expect(reason('Tag')).toBe('Needs tag "enclosed"');
      expect(reason('Offline')).toBe('P1: offline');
    });

    it('says where the only suitable spool is stuck', () => {
      shop.do(spool('Red', {}, { colour: 'Red' }), job('A', { printer: 'P2', colour: 'Red' }));
      shop.do({ type: 'spool.move', id: 'Red', printer: 'P1', slot: 1, replace: true });
      shop.do(fileJob('B', { printer: 'P1', colour: 'Red' }));
      statuses.set('P1', { ...IDLE, state: 'offline' });
      expect(reason('A')).toBe('Its spool is in use on P1');
    });

    it('tells a long queue from a blocked job', () => {
      shop.do(
        job('A', { printer: 'P2', copies: 20, weightMg: 1_000, dueAt: now + 7 * DAY_MS, ...hours(24) }),
      );
      expect(outlook('A')).toMatchObject({ finishAt: null, late: true, obstacle: { code: 'beyond' } });
    });
  });

  it('expects a spool change when one runs low, also on a manual printer', () => {
    shop.do(spool('S3'), job('A', { printer: 'P2', copies: 3, weightMg: 400_000 }));
    const loads = drain(simulate(input()))
      .timelines.get('P2')
      ?.map((entry) => entry.loads);
    expect(loads).toEqual([[], [], [{ spool: 'S3', slot: 2, replaces: null }]]);
  });
});

describe('spool changes and manual starts', () => {
  it('lists the jobs that will not start by themselves', () => {
    shop.do(fileJob('A', { copies: 2 }), { type: 'dispatch.pause', paused: true });
    expect(drain(planAgenda(input())).byHand).toEqual([{ printer: 'P2', job: 'A' }]);
  });

  it('warns when a spool differs from the preferred colour', () => {
    const materials = [
      { tool: 0, material: 'PLA-CF', colour: 'White', colourRequired: false, weightMg: 1_000 },
    ];
    shop.do(spool('CF', {}, { material: 'PLA-CF' }), fileJob('A', { materials }));
    expect(drain(planAgenda(input())).spoolChanges).toMatchObject([{ otherColour: true }]);
  });

  it('asks for the spool that unblocks the most work', () => {
    shop.do(
      { type: 'printer.retire', id: 'P2' },
      ...['PLA-CF', 'PLA-GF'].map((material) => spool(material, {}, { material })),
      fileJob('A', { material: 'PLA-CF' }),
      fileJob('B', { material: 'PLA-GF', copies: 5 }),
      fileJob('C', { material: 'PLA-GF' }),
    );
    expect(plan().printers.get('P1')).toMatchObject({ code: 'needsSpool' });
    expect(drain(planAgenda(input())).spoolChanges).toEqual([
      {
        printer: 'P1',
        job: 'B',
        loads: [{ spool: 'PLA-GF', slot: 1, replaces: 'S1' }],
        otherColour: false,
        jobs: 2,
        workMs: 6 * HOUR_MS,
      },
    ]);
    shop.do({ type: 'spool.move', id: 'S1' }, { type: 'spool.move', id: 'PLA-GF', printer: 'P1', slot: 1 });
    expect([starts(), drain(planAgenda(input())).spoolChanges]).toEqual([['B P1 next'], []]);
  });

  it('asks to move a spool to the slot of its tool', () => {
    shop.do(
      { type: 'printer.retire', id: 'P2' },
      { type: 'spool.move', id: 'S1', printer: 'P1', slot: 2 },
      fileJob('A'),
    );
    expect(starts()).toEqual([]);
    expect(drain(planAgenda(input())).spoolChanges).toMatchObject([
      { loads: [{ spool: 'S1', slot: 1, replaces: null }], jobs: 1 },
    ]);
  });

  it('offers to link a tray that reports only the material', () => {
    const trays = [tray(1, { material: 'PETG' }), tray(2, { material: 'PLA' })];
    shop.do({ type: 'printer.retire', id: 'P2' }, { type: 'spool.move', id: 'S1' }, fileJob('A'));
    shop.do(reportsOf(shop, 'P1').machine({ toolMapping: 'mapped', trays }));
    statuses.set('P1', { ...IDLE, toolMapping: 'mapped', trays });
    expect(starts()).toEqual([]);
    expect(drain(planAgenda(input())).spoolChanges).toMatchObject([{ loads: [{ slot: 2, link: true }] }]);
  });

  describe('with black PLA in an unlinked tray of P2', () => {
    const changes = () => drain(planAgenda(input())).spoolChanges;
    beforeEach(() => {
      const trays = [tray(1, { material: 'PLA', colourHex: '#000000' }), tray(2, { loaded: false })];
      automateP2().do({ type: 'spool.move', id: 'S2' });
      shop.do(reportsOf(shop, 'P2').machine({ toolMapping: 'mapped', trays }));
      statuses.set('P2', { ...IDLE, toolMapping: 'mapped', trays });
    });

    it('prints from it, and fetches no spool from another printer', () => {
      shop.do(
        { type: 'spool.retire', id: 'S2' },
        fileJob('A', { printer: 'P2' }),
        fileJob('B', { printer: 'P2' }),
      );
      expect([starts(), changes()]).toEqual([['A P2 next'], []]);
    });

    it('fetches no other colour from the shelf for a job that takes any', () => {
      shop.do({ type: 'spool.retire', id: 'S2' }, spool('Red', {}, { colour: 'Red' }));
      shop.do(fileJob('A', { printer: 'P2', anyColour: true }));
      expect([starts(), changes()]).toEqual([['A P2 next'], []]);
    });

    it('still fetches a filament that the tray does not report, or an assigned spool', () => {
      shop.do({ type: 'spool.retire', id: 'S2' }, spool('Red', {}, { colour: 'Red' }));
      shop.do(fileJob('A', { printer: 'P2', colour: 'Red' }));
      expect(changes()).toMatchObject([{ loads: [{ spool: 'Red', slot: 2 }] }]);
      shop.do({ type: 'job.cancel', id: 'A' }, fileJob('B', { printer: 'P2', spool: 'S1' }));
      expect(changes()).toMatchObject([{ loads: [{ spool: 'S1', slot: 2 }] }]);
    });

    it('does not send for the spool that is probably in that tray', () => {
      shop.do({ type: 'spool.move', id: 'S1' }, { type: 'spool.retire', id: 'S1' });
      shop.do(spool('Red', {}, { colour: 'Red' }));
      shop.do(fileJob('A', { printer: 'P1', anyColour: true }), fileJob('B', { printer: 'P2' }));
      expect([starts(), changes()]).toMatchObject([
        ['B P2 next'],
        [{ printer: 'P1', loads: [{ spool: 'Red' }] }],
      ]);
    });
  });

  it('plans nothing for a printer without a memory card', () => {
    automateP2().do({ type: 'spool.move', id: 'S2' }, fileJob('A'));
    statuses.set('P1', { ...IDLE, storage: { state: 'missing' } });
    expect(drain(planAgenda(input())).spoolChanges).toMatchObject([{ printer: 'P2', job: 'A' }]);
  });
});

it('merges whole days across a change to summer time', () => {
  const weekend = [{ days: [6, 7], from: '00:00', to: '00:00' }];
  expect(periodsOf(weekend, 'Europe/Berlin', Date.UTC(2030, 2, 28), 5)).toEqual([
    { startAt: Date.UTC(2030, 2, 29, 23), endAt: Date.UTC(2030, 2, 31, 22) },
  ]);
});

it('passes over a printer on trial, and still uses another of the same model', () => {
  const traits = { formats: ['gcode'], uniqueIdentity: false, experimental: true };
  automateP2().do(reportsOf(shop, 'P1').identify({ traits }), fileJob('J1', { copies: 2 }));
  expect(starts()).toEqual(['J1 P2 next']);
  expect(plan().printers.get('P1')).toEqual({ code: 'onTrial' });
});
