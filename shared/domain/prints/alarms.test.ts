import { beforeEach, describe, expect, it } from 'vitest';
import { countOf } from '../parts/stock.ts';
import { clearPlate, connect, fileJob, reportsOf } from '../testing/connected.ts';
import { automaticShop, dispatch } from '../testing/dispatch.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { MixedShop } from '../testing/mixed.ts';
import { order } from '../testing/orders.ts';
import type { ShopFixture } from '../testing/shop-fixture.ts';

const ID = 'P-0001';
const ALARM = { type: 'print.alarm', print: ID, seenBy: 'detector', photoAt: 5 } as const;
const PAUSED = { type: 'print.notePause', print: ID, pause: 'done' } as const;
const DISMISS = { type: 'print.dismissAlarm', id: ID } as const;
const FAIL = { type: 'print.fail', id: ID, reason: 'Spaghetti' } as const;

let shop: ShopFixture;
const report = () => reportsOf(shop, 'P1');
const alarm = () => shop.print(ID).alarm;
const run = () => shop.do(report().advance('starting')).do(report().advance('printing'));
const undo = () => shop.do({ type: 'activity.undo', id: String(shop.archive.activity.length) });

describe('a running print', () => {
  beforeEach(() => {
    shop = automaticShop('P1').do(fileJob('A', { copies: 2 }));
    shop.do(dispatch(shop, 'A'));
    run();
  });

  it('is noted as watched without any activity', () => {
    const { length } = shop.archive.activity;
    shop.do({ type: 'print.watch', print: ID });
    expect([shop.print(ID).watched, shop.archive.activity.length]).toEqual([true, length]);
  });

  it('has one alarm, to which a later report only adds a missing picture', () => {
    const { length } = shop.archive.activity;
    shop.do({ ...ALARM, seenBy: 'printer', photoAt: null }, ALARM, { ...ALARM, photoAt: 9 });
    expect(alarm()).toMatchObject({ seenBy: 'printer', photoAt: 5, verdict: null });
    expect(shop.archive.activity.length).toBe(length + 1);
  });

  it('stays quiet once a person has said that all is well, even if it fails for another reason', () => {
    shop.do(ALARM, DISMISS, ALARM);
    expect(shop.try(DISMISS)).toMatchObject({ refusal: { code: 'alreadyDone' } });
    shop.do(report().end('failed', { fault: 'Heater' }));
    expect(alarm()?.verdict).toBe('fine');
  });

  it('is not paused unless its printer is set to', () => {
    shop.do(ALARM);
    expect([alarm()?.pause, shop.try(PAUSED).ok]).toEqual([null, false]);
  });

  it('is not paused again when the next owner reports the same alarm', () => {
    shop.do({ type: 'printer.edit', id: 'P1', pauseOnAlarm: true }, ALARM, PAUSED);
    shop.do(report().assign('node-2'), ALARM).try({ ...PAUSED, pause: 'failed' });
    expect(alarm()?.pause).toBe('done');
  });

  it('is stopped and queued again by the usual answer, which proves the alarm right', () => {
    shop.do(ALARM, FAIL);
    expect(shop.try(DISMISS).ok).toBe(false);
    shop.do(report().end('cancelled'));
    expect(shop.print(ID)).toMatchObject({ outcome: 'failed', alarm: { verdict: 'failed' } });
    expect(shop.job('A')).toMatchObject({ status: 'Queued', done: 0, failed: 1 });
    expect(shop.printer('P1').state).toBe('plate');
  });

  it('is asked about again if it finishes before the stop arrives', () => {
    shop.do(ALARM, FAIL).do(report().end('done'));
    expect(alarm()?.verdict).toBeNull();
  });

  it('has no verdict if it is stopped for another reason, until its parts are called good', () => {
    shop.do(ALARM, { type: 'print.cancel', id: ID }).do(report().end('cancelled'));
    expect(alarm()?.verdict).toBeNull();
    shop.do({ type: 'print.correct', id: ID, outcome: 'done' });
    expect(alarm()?.verdict).toBe('fine');
  });

  it('gets no alarm once it has ended', () => {
    expect(shop.do(report().end('done')).try(ALARM).ok).toBe(false);
  });
});

describe('a print for an order on a self-clearing printer', () => {
  const allocated = () => countOf(shop.orders.get('O')?.items[0]?.allocated ?? []);
  const job = () => shop.orders.get('O')?.items[0]?.jobs[0] ?? '';
  const starts = () => shop.try(dispatch(shop, job())).ok;

  beforeEach(() => {
    const plates = [plate({ objectCount: 1, scan: { heightMm: 10, repeats: 1 } })];
    shop = automaticShop('P1').do(
      { type: 'printer.edit', id: 'P1', selfClearing: true, clears: 'plate', ejectSnippet: 'G1 Z50' },
      file('clip', { plates }),
      order('O', [{ fileId: fileId('clip'), quantity: 3 }]),
    );
    shop.do(dispatch(shop, job()));
    run().do(ALARM);
  });

  it('counts, and lets the next one start, if the alarm was dismissed in time', () => {
    shop.do(DISMISS).do(report().end('done'));
    expect([allocated(), starts()]).toEqual([1, true]);
  });

  it('holds the printer and the parts until a person has looked', () => {
    shop.do(report().end('done'));
    expect(shop.print(ID).attempt?.ejection).toMatchObject({ obstacle: 'alarm', cleared: false });
    expect([allocated(), starts()]).toEqual([0, false]);
    shop.do(DISMISS);
    expect([allocated(), starts()]).toEqual([0, false]);
    shop.do(clearPlate(shop, 'P1'));
    expect([allocated(), starts()]).toEqual([1, true]);
  });

  it.each([
    ['its empty plate is confirmed', () => clearPlate(shop, 'P1')],
    ['another print is started at the machine', () => report().run(true)],
  ])('does not count the ejected parts merely because %s', (_, next) => {
    shop.do(report().end('done')).do(next());
    expect(allocated()).toBe(0);
    shop.do(DISMISS);
    expect(allocated()).toBe(1);
  });

  it('is printed again if a person finds that it failed, and asks again if that is undone', () => {
    shop.do(report().end('done')).do({ type: 'print.correct', id: ID, outcome: 'failed' });
    expect([alarm()?.verdict, shop.job(job()).done]).toEqual(['failed', 0]);
    undo();
    expect([alarm()?.verdict, shop.job(job()).done, allocated()]).toEqual([null, 1, 0]);
  });

  it('does not count the parts if that answer is undone after the plate was cleared', () => {
    shop.do(report().end('done')).do(clearPlate(shop, 'P1'));
    shop.do({ type: 'print.correct', id: ID, outcome: 'failed' });
    undo();
    expect(allocated()).toBe(0);
    shop.do(DISMISS);
    expect(allocated()).toBe(1);
  });
});

it('holds back every order on a mixed plate, until a person has said which parts are bad', () => {
  const mixed = new MixedShop().orderModels(['a', 'b']).returnPlate(['a', 'b']);
  shop = mixed;
  mixed.do(connect('P1')).clear();
  mixed.do({ type: 'job.start', id: mixed.jobOf('a'), printer: 'P1', spool: 'S1', anyway: true });
  run().do(ALARM).do(report().end('done'));
  expect(mixed.clear().states(['a', 'b'])).not.toContain('ready');
  const objects = [mixed.nameOf('a')];
  mixed.do({ type: 'job.reject', id: mixed.jobOf('a'), print: ID, objects, reason: 'Spaghetti' });
  expect(mixed.states(['a', 'b']).map((state) => state === 'ready')).toEqual([false, true]);
  expect(alarm()?.verdict).toBe('failed');
});

it('raises the alarm of a print that was started at the machine', () => {
  shop = automaticShop('P1');
  shop.do(report().run(true), ALARM, FAIL).do(report().run(false, { outcome: 'cancelled' }));
  expect(shop.print(ID)).toMatchObject({ outcome: 'failed', alarm: { verdict: 'failed' } });
});
