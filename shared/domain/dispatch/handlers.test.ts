import { beforeEach, describe, expect, it } from 'vitest';
import { V1_CLIENT } from '../access/permissions.ts';
import type { InternalCommand } from '../commands.ts';
import { settingsOf } from '../settings/schema.ts';
import { clearPlate, connect, fileJob, reportsOf } from '../testing/connected.ts';
import { automaticShop, dispatch, endAs } from '../testing/dispatch.ts';
import { file, fileId } from '../testing/files.ts';
import { job, OPEN_V1, printer, type ShopFixture, spool } from '../testing/shop-fixture.ts';

let shop: ShopFixture;
const clear = () => clearPlate(shop, 'P1');
const starts = (id = 'A') => shop.try(dispatch(shop, id)).ok;
const report = () => reportsOf(shop, 'P1');
const observe = (at = Number.MAX_SAFE_INTEGER) =>
  ({
    type: 'printer.observe',
    seen: ['P1'],
    lost: [],
    at,
    observedBy: { workstation: 'a', uptimeMs: 0 },
  }) as const;

beforeEach(() => {
  shop = automaticShop('P1').do(fileJob('A', { copies: 6 }));
});

describe('a plate confirmation', () => {
  it.each([2, 0])('outlasts one failed start but not two, with a failure limit of %i', (failureLimit) => {
    shop.do({ type: 'settings.edit', failureLimit });
    expect(starts()).toBe(true);
    expect(shop.print('P-0001')).toMatchObject({ decision: 'next', attempt: { state: 'uploading' } });
    shop.do(report().release());
    expect(starts()).toBe(true);
    shop.do(report().release());
    expect(starts()).toBe(false);
    shop.do({ ...clear(), resume: true });
    expect(starts()).toBe(true);
  });

  it.each([
    ['dispatchStopped', true],
    ['refused', true],
    ['declined', false],
    ['plateOccupied', false],
  ])('after a start is released as %s, permits another: %s', (code, expected) => {
    shop.do(dispatch(shop, 'A')).do(report().advance('starting'));
    shop.do({ ...report().release(), reason: { code, detail: '' } } as InternalCommand);
    expect(starts()).toBe(expected);
  });

  it('is used up by a manual start', () => {
    shop.do({ type: 'job.start', id: 'A', printer: 'P1' }).do(report().release());
    expect(starts()).toBe(false);
  });

  it('names the print that it follows', () => {
    const first = dispatch(shop, 'A');
    endAs(shop.do(first), 'done').do({ ...clear(), after: 'P-0001' });
    expect(shop.try(first).ok).toBe(false);
    shop.do(report().run(true), report().run(false));
    expect(shop.refusal({ ...clear(), after: 'P-0001' })).toMatchObject({ code: 'plateUsedAgain' });
  });

  it('is refused if it names no print, since it may be meant for an earlier one', () => {
    const unnamed = { type: 'printer.clear', id: 'P1' } as const;
    endAs(shop.do(dispatch(shop, 'A')), 'done');
    expect(shop.refusal(unnamed)).toMatchObject({ code: 'printNotNamed' });
    shop.do({ type: 'printer.edit', id: 'P1', autoDispatch: false }, unnamed);
  });

  it.each([
    ['nothing else shows that it was the latest', {}, 'ready'],
    ['its witness had seen the last print end', { order: { after: 'P-0001', index: 0 } }, 'plate'],
    ['it is the newest in the history', { historyKey: '2', newest: true }, 'plate'],
  ])('after a run that is dated before the last print, if %s', (_, told, state) => {
    const startedAt = shop.now;
    endAs(shop.advance(30_000).do(dispatch(shop, 'A')), 'done').do(clear());
    const run = {
      file: 'own.gcode',
      seen: 'end',
      outcome: 'done',
      startedAt,
      endedAt: startedAt + 1_000,
    } as const;
    shop.do({ type: 'printer.pastRun', printer: 'P1', ...run, ...told });
    expect(shop.printer('P1').state).toBe(state);
  });

  it('lasts while the printer is observed', () => {
    for (let n = 0; n < 5; n++) shop.advance(59_000).do(observe());
    expect(starts()).toBe(true);
  });

  it('that a person’s Start gave outlasts opting out, and permits no other start', () => {
    shop.do({ type: 'job.start', id: 'A', printer: 'P1' });
    for (const autoDispatch of [false, true]) shop.do({ type: 'printer.edit', id: 'P1', autoDispatch });
    expect(shop.printer('P1').connection?.confirmation).toMatchObject({ usedBy: 'P-0001', voided: null });
    shop.do({ ...report().release(), reason: { code: 'preflight', detail: '' } } as InternalCommand);
    expect(starts()).toBe(false);
  });

  describe.each<[string, () => unknown]>([
    ['a print started at the printer', () => shop.do(report().run(true), report().run(false))],
    ['61 s without observation', () => shop.advance(61_000)],
    ['an outage, although the printer is back', () => shop.advance(61_000).do(observe())],
    [
      'a gap that a delayed observation would hide',
      () => shop.advance(50_000).do(observe(1_100)).advance(20_000),
    ],
    ['a restart', () => shop.do({ type: 'printer.restarted', printer: 'P1' })],
    ['a gap that only the leader measured', () => shop.do({ ...observe(), lost: ['P1'] })],
    ['a clock that was set back', () => shop.advance(-61_000)],
    ['maintenance', () => [true, false].map((on) => shop.do({ type: 'printer.maintain', id: 'P1', on }))],
    [
      'opting out',
      () => [false, true].map((autoDispatch) => shop.do({ type: 'printer.edit', id: 'P1', autoDispatch })),
    ],
    [
      'a restore',
      () => {
        shop.settings.set('shop', { ...settingsOf(shop), printerControl: false });
        shop.do({ type: 'settings.edit', printerControl: true });
      },
    ],
  ])('is voided by %s', (cause, happen) => {
    it('until it is given again', () => {
      happen();
      expect(starts()).toBe(false);
      shop.do(clear());
      expect(starts()).toBe(true);
    });

    if (cause !== 'opting out')
      it('during the upload for a person’s Start', () => {
        shop.do({ type: 'job.start', id: 'A', printer: 'P1' });
        happen();
        shop.try(clear());
        expect(shop.try(report().advance('starting')).ok).toBe(false);
      });

    it('during the upload', () => {
      expect(starts()).toBe(true);
      happen();
      shop.try(clear());
      expect(shop.try(report().advance('starting')).ok).toBe(false);
    });
  });
});

it.each<[string, () => unknown]>([
  ['is unapproved', () => shop.do(fileJob('B')).jobs.set('B', { ...shop.job('B'), approval: 'pending' })],
  [
    'came from /api/v1',
    () => {
      const other = automaticShop().do(OPEN_V1).as(V1_CLIENT).do(job('B'));
      shop.jobs.set('B', other.job('B'));
    },
  ],
  ['has no library file', () => shop.do(job('B'))],
  [
    'names a model that its file does not',
    () =>
      shop.do(file('b', { printerModel: null }), fileJob('B', { fileId: fileId('b'), printerModel: 'MK4S' })),
  ],
  [
    'has a generic profile',
    () =>
      shop.do(file('b', { printerModel: 'Generic Klipper Printer' }), fileJob('B', { fileId: fileId('b') })),
  ],
  ['needs a spool from the shelf', () => shop.do(spool('S3'), fileJob('B', { spool: 'S3' }))],
  [
    'would print two colours from one spool',
    () =>
      shop.do(
        fileJob('B', {
          materials: ['Red', 'Blue'].map((colour, tool) => ({
            tool,
            colour,
            colourRequired: false,
            material: 'PLA',
            weightMg: 1_000,
          })),
        }),
      ),
  ],
])('never starts a job that %s', (_, create) => {
  create();
  expect([starts('B'), starts('A')]).toEqual([false, true]);
});

it('keeps the confirmation through a pause', () => {
  shop.do({ type: 'dispatch.pause', paused: true });
  expect(starts()).toBe(false);
  shop.do({ type: 'dispatch.pause', paused: false });
  expect(starts()).toBe(true);
});

it('holds a printer after two failures in a row, counting rejected plates', () => {
  for (const outcome of ['failed', 'done', 'failed'] as const)
    endAs(shop.do(dispatch(shop, 'A')), outcome).do(clear(), { type: 'job.hold', id: 'A', held: false });
  endAs(shop.do(dispatch(shop, 'A')), 'done').do({ type: 'job.reject', id: 'A', reason: 'Warped' }, clear());
  expect(starts()).toBe(false);
  shop.do({ ...clear(), resume: true });
  expect(starts()).toBe(true);
});

describe('a job that fails to start', () => {
  const failOn = (id: string) =>
    shop.do(clearPlate(shop, id), dispatch(shop, 'A', id)).do(reportsOf(shop, id).release());

  beforeEach(() => {
    shop.do(printer('P3'), spool('S3'), { type: 'spool.move', id: 'S3', printer: 'P3', slot: 1 });
    shop.do(connect('P3'), fileJob('B'));
    for (const id of ['P2', 'P3']) shop.do({ type: 'printer.edit', id, autoDispatch: true });
  });

  it('is held after failing to start on two printers', () => {
    failOn('P2');
    expect(failOn('P2').job('A').held).toBe(false);
    failOn('P3');
    expect([starts('A'), starts('B')]).toEqual([false, true]);
  });

  it('is not held if the printers were out of reach', () => {
    for (const id of ['P2', 'P3']) {
      shop.do(clearPlate(shop, id), dispatch(shop, 'A', id));
      shop.do({
        ...reportsOf(shop, id).release(),
        reason: { code: 'unreachable', detail: '' },
      } as InternalCommand);
    }
    expect(shop.try(dispatch(shop, 'A', 'P2')).ok).toBe(true);
  });

  it('is not held if a copy started in between', () => {
    failOn('P2').do(dispatch(shop, 'A')).do(report().advance('starting')).do(report().advance('printing'));
    expect(failOn('P3').job('A').held).toBe(false);
  });

  it('does not count against the printer of a further copy', () => {
    shop.do(dispatch(shop, 'A'));
    failOn('P2');
    failOn('P3').do(report().release());
    expect(shop.printer('P1').connection?.failures).toBe(0);
  });
});
