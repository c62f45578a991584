import { beforeEach, describe, expect, it } from 'vitest';
import { clearPlate, CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { job, printer, ShopFixture } from '../testing/shop-fixture.ts';
import { isUnresolved } from './resolution.ts';

let shop: ShopFixture;
beforeEach(() => void (shop = new ShopFixture().do(...CONNECTED_SETUP, fileJob('J'))));

const owner = () => reportsOf(shop, 'P1');
const FAIL = { type: 'print.fail', id: 'P-0001', reason: 'Spaghetti' } as const;
function start(): void {
  shop.do({ type: 'job.start', id: 'J', printer: 'P1', cleared: true });
  for (const state of ['starting', 'printing'] as const) shop.do(owner().advance(state));
}
const stop = () => shop.do(owner().end('cancelled', { progress: 0.4 }));

describe('a print that a person calls failed', () => {
  it.each(['before', 'after'])('counts once and is queued again, with the answer %s its end', (when) => {
    start();
    if (when === 'before') expect(shop.do(FAIL).print('P-0001').attempt?.cancelRequested).toBe(true);
    stop();
    expect(isUnresolved(shop.print('P-0001'))).toBe(when === 'after');
    if (when === 'after') shop.do(FAIL);
    expect(shop.refusal(FAIL)).toMatchObject({ code: 'alreadyDone' });
    expect(shop.print('P-0001')).toMatchObject({ outcome: 'failed', failureReason: 'Spaghetti' });
    expect(shop.job('J')).toMatchObject({ status: 'Queued', held: false, failed: 1, copies: 1 });
    expect(shop.printer('P1')).toMatchObject({ state: 'plate', connection: { failures: 1 } });
  });

  it('keeps the printer’s reason and its fault, and is not counted twice', () => {
    start();
    const fault = { kind: 'temperature', code: '', text: 'Runaway' } as const;
    shop.do(owner().end('failed', { fault: 'Runaway' }));
    shop.do({ type: 'printer.fault', printer: 'P1', fault, run: null, source: 'onset' }, FAIL);
    shop.do(clearPlate(shop, 'P1'));
    expect(shop.print('P-0001').failureReason).toBe('Spaghetti: Runaway');
    expect(shop.job('J')).toMatchObject({ held: false, failed: 1 });
    expect(shop.printer('P1')).toMatchObject({ fault, connection: { failures: 1, failure: null } });
  });

  it('does not release a job that someone has put on hold', () => {
    start();
    stop().do({ type: 'job.hold', id: 'J', held: true }, FAIL);
    expect(shop.job('J').held).toBe(true);
  });

  it('is done if the printer finishes it after all', () => {
    start();
    shop.do(FAIL).do(owner().end('done'));
    expect(shop.job('J')).toMatchObject({ status: 'Done', failed: 0 });
    expect(shop.refusal(FAIL)).toMatchObject({ code: 'printFinished' });
  });

  it('may have been started at the printer', () => {
    shop.do(owner().run(true), { type: 'print.assign', id: 'P-0001', job: 'J' }, FAIL);
    shop.do(owner().run(false, { outcome: 'cancelled', progress: 0.3 }));
    expect(shop.print('P-0001')).toMatchObject({ outcome: 'failed', failureReason: 'Spaghetti' });
    expect(shop.job('J')).toMatchObject({ held: false, failed: 1 });
    expect(shop.printer('P1').connection?.failures).toBe(1);
  });

  it('does not revive a job that is being cancelled', () => {
    start();
    shop.do({ type: 'job.cancel', id: 'J' }, FAIL);
    expect(stop().job('J')).toMatchObject({ status: 'Cancelled', held: false });
  });
});

it('a cancellation is no failure, and can hold the job', () => {
  start();
  shop.do({ type: 'print.cancel', id: 'P-0001', reason: 'Wrong file', retry: false });
  expect(stop().print('P-0001')).toMatchObject({ outcome: 'cancelled', failureReason: 'Wrong file' });
  expect(shop.job('J')).toMatchObject({ held: true, failed: 0 });
  expect(shop.printer('P1').connection?.failures).toBe(0);
});

it.each(['before', 'after'])('a print that is no longer needed ends its job, %s it has stopped', (when) => {
  start();
  if (when === 'after') stop();
  const commands = [
    { type: 'print.cancel', id: 'P-0001', reason: 'No longer needed', retry: false },
    { type: 'job.cancel', id: 'J' },
  ] as const;
  shop.do({ type: 'batch', commands: [...commands] });
  if (when === 'before') stop();
  expect(shop.job('J')).toMatchObject({ status: 'Cancelled', failed: 0 });
  expect(isUnresolved(shop.print('P-0001'))).toBe(false);
});

describe('a late second click', () => {
  it('does not clear the next plate of a printer that is not connected', () => {
    shop.do(printer('M'), job('K', { copies: 2 }));
    const print = () =>
      shop.do(
        { type: 'job.start', id: 'K', printer: 'M', spool: 'S1', anyway: true },
        { type: 'job.finish', id: 'K' },
      );
    const clear = { type: 'printer.clear', id: 'M', after: 'P-0001' } as const;
    print().do(clear);
    expect(print().refusal(clear)).toMatchObject({ code: 'plateUsedAgain' });
  });

  it('does not release the next fault', () => {
    const fault = (text: string) => ({ kind: 'firmware', code: '', text }) as const;
    const latch = (text: string) =>
      shop.do({ type: 'printer.fault', printer: 'P1', fault: fault(text), run: null, source: 'onset' });
    const release = { type: 'printer.release', id: 'P1', fault: fault('Lost MCU') } as const;
    latch('Lost MCU').do(release);
    expect(latch('Heater').refusal(release)).toMatchObject({ code: 'changedSince' });
  });

  it('does not log maintenance twice', () => {
    shop.do({ type: 'task.create', id: 'M', printer: 'P1', name: 'Oil' });
    const complete = { type: 'task.complete', id: 'M', sinceAt: shop.tasks.get('M')!.sinceAt } as const;
    expect(shop.advance(1_000).do(complete).refusal(complete)).toMatchObject({ code: 'alreadyDone' });
  });
});
