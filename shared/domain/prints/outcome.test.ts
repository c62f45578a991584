/** Correcting a print's outcome, and what a stop or a failure holds. */
import { beforeEach, describe, expect, it } from 'vitest';
import { needsTrialPrint } from '../machines/confirmation.ts';
import { RECENT_JOBS } from '../state/archive-append.ts';
import { clearPlate, connect, CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { fileId } from '../testing/files.ts';
import { plateFile } from '../testing/parts.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { isUnresolved } from './resolution.ts';

type Outcome = 'done' | 'failed' | 'cancelled';

let shop: ShopFixture;
beforeEach(() => void (shop = new ShopFixture().do(...CONNECTED_SETUP)));

function upload(on: string): string {
  shop.do({ type: 'job.start', id: 'J', printer: on, cleared: true });
  return shop.printer(on).print ?? '';
}
function start(on: string): string {
  const id = upload(on);
  for (const state of ['starting', 'printing'] as const) shop.do(reportsOf(shop, on).advance(state));
  return id;
}
const end = (on: string, outcome: Outcome, more: object = {}) =>
  shop.do(reportsOf(shop, on).end(outcome, { progress: 0.4, ...more }));
function print(on: string, outcome: Outcome, more: object = {}): string {
  const id = start(on);
  end(on, outcome, more);
  return id;
}
const correct = (id: string, outcome: Outcome) => shop.do({ type: 'print.correct', id, outcome });
const undo = () => shop.do({ type: 'activity.undo', id: String(shop.archive.activity.length) });
const failures = (on: string) => shop.printer(on).connection?.failures;
const openJobs = () => shop.liveJobs().filter(({ completedAt }) => completedAt === null);
const isHeld = () => shop.job('J').held;

describe('a corrected outcome', () => {
  it.each(['failed', 'cancelled'] as const)(
    'counts the parts of a %s print, but leaves its plate',
    (outcome) => {
      shop.do(plateFile('pair', { quantity: 2 }), fileJob('J', { fileId: fileId('pair') }));
      const id = print('P1', outcome);
      const before = [shop.job('J'), shop.print(id), shop.spool('S1'), failures('P1')];
      correct(id, 'done');
      expect(shop.job('J')).toMatchObject({ status: 'Done', done: 1, failed: 0, goodParts: 2 });
      expect(shop.printer('P1')).toMatchObject({
        state: 'plate',
        connection: { failures: 0, failure: null },
      });
      expect(shop.spool('S1').remainingMg).toBe(900_000);
      undo();
      expect([shop.job('J'), shop.print(id), shop.spool('S1'), failures('P1')]).toEqual(before);
    },
  );

  it('keeps grams that were measured or entered', () => {
    shop.do(fileJob('J', { copies: 2 }));
    const measured = print('P1', 'failed', { filamentUsedMm: 30_150 });
    const entered = print('P2', 'cancelled');
    correct(measured, 'done').do({
      type: 'print.correct',
      id: entered,
      outcome: 'done',
      usage: [{ usedMg: 70_000 }],
    });
    expect([shop.print(measured).usedMg, shop.print(entered).usedMg]).toEqual([90_000, 70_000]);
  });

  it('queues a copy that is needed again, and asks nobody why it failed', () => {
    shop.do(fileJob('J'));
    const id = print('P1', 'done');
    correct(id, 'failed');
    expect(shop.job('J')).toMatchObject({ status: 'Queued', done: 0, failed: 1, held: false });
    expect([isUnresolved(shop.print(id)), shop.print(id).usedMg, failures('P1')]).toEqual([
      false,
      100_000,
      1,
    ]);
    expect([undo().job('J').status, failures('P1')]).toEqual(['Done', 0]);
  });

  it('calls off a replacement that has not been started', () => {
    shop.do(fileJob('J'));
    const id = print('P1', 'failed');
    upload('P2');
    correct(id, 'done');
    expect([shop.job('J').status, shop.printer('P2').print]).toEqual(['Done', null]);
    expect(undo().job('J')).toMatchObject({ status: 'Queued', copies: 1, done: 0 });
  });

  it('lets a running replacement go on, but does not replace that in turn', () => {
    shop.do(fileJob('J'));
    const id = print('P1', 'failed');
    start('P2');
    expect(correct(id, 'done').job('J').status).toBe('Running');
    expect(end('P2', 'cancelled').job('J')).toMatchObject({ status: 'Done', copies: 1 });
  });

  it('prints nothing more when a spare copy turns out to be bad', () => {
    shop.do(fileJob('J'));
    const id = print('P1', 'failed');
    print('P2', 'done');
    expect(correct(id, 'done').job('J')).toMatchObject({ status: 'Done', goodParts: 2 });
    expect(correct(id, 'failed').job('J')).toMatchObject({ status: 'Done', goodParts: 1 });
  });

  it('counts for a cancelled job, and never reopens it', () => {
    shop.do(fileJob('J', { copies: 2 }));
    const id = start('P1');
    shop.do({ type: 'job.cancel', id: 'J' });
    end('P1', 'cancelled');
    expect(correct(id, 'done').job('J')).toMatchObject({ status: 'Cancelled', done: 1, goodParts: 1 });
    expect(correct(id, 'failed').job('J')).toMatchObject({ status: 'Cancelled', done: 0, failed: 1 });
  });

  it('books the plan of a print that was recorded by hand', () => {
    shop.do(printer('M'), spool('S'), job('K'), { type: 'job.start', id: 'K', printer: 'M', spool: 'S' });
    shop.do({ type: 'job.fail', id: 'K' });
    expect(correct('P-0001', 'done').job('K').status).toBe('Done');
    expect(shop.spool('S').remainingMg).toBe(900_000);
  });

  it('replaces the parts of an archived job with a new job, which undo cancels', () => {
    shop.do(fileJob('J'));
    const id = print('P1', 'done');
    for (let n = 0; n <= RECENT_JOBS; n++) shop.do(job(`J${n}`), { type: 'job.cancel', id: `J${n}` });
    const before = shop.archive.jobs.get('J');
    correct(id, 'failed');
    expect(shop.archive.jobs.get('J')).toMatchObject({ done: 0, failed: 1, goodParts: 0 });
    expect(openJobs()).toMatchObject([{ fileId: before?.figures.fileId, parts: 1 }]);
    expect([undo().archive.jobs.get('J'), openJobs()]).toEqual([before, []]);
    undo();
    expect(openJobs()).toHaveLength(1);
  });

  it("ends a printer's run of failures", () => {
    shop.do(fileJob('J', { copies: 3 }));
    print('P1', 'failed');
    const id = print('P1', 'failed');
    shop.do(clearPlate(shop, 'P1'));
    correct(id, 'done');
    expect(failures('P1')).toBe(0);
    undo();
    expect(failures('P1')).toBe(2);
  });

  it('passes the trial of an experimental driver', () => {
    const { traits } = shop.printer('P1').connection!;
    shop.do(connect('P1', { url: 'other.local', traits: { ...traits, experimental: true } }), fileJob('J'));
    const id = print('P1', 'failed');
    expect(needsTrialPrint(correct(id, 'done').printer('P1'))).toBe(false);
    expect(needsTrialPrint(undo().printer('P1'))).toBe(true);
  });
});

describe('a job', () => {
  beforeEach(() => void shop.do(fileJob('J', { copies: 6 })));

  it('is not held by stops, wherever they come from', () => {
    print('P1', 'cancelled');
    start('P2');
    shop.do({ type: 'job.stop', id: 'J' });
    end('P2', 'failed');
    upload('P1');
    shop.do({ type: 'job.stop', id: 'J' });
    expect(shop.job('J')).toMatchObject({ held: false, copies: 6, done: 0, running: 0 });
  });

  it.each([1, 2])("is not held by one printer's failures, with a limit of %d", (failureLimit) => {
    shop.do({ type: 'settings.edit', failureLimit });
    print('P1', 'failed');
    print('P1', 'failed');
    expect([isHeld(), failures('P1')]).toEqual([false, 2]);
  });

  it('is held by failures on two printers, and starts afresh once it is released', () => {
    print('P1', 'failed');
    print('P2', 'failed');
    const held = shop.job('J');
    expect(held.held).toBe(true);
    shop.do({ type: 'job.hold', id: 'J', held: false });
    expect(undo().job('J')).toEqual(held);
    undo();
    print('P1', 'failed');
    expect(isHeld()).toBe(false);
  });

  it.each(['failed', 'cancelled', 'running'] as const)(
    'prints again if a person says so of a %s print',
    (state) => {
      shop.do({ type: 'print.fail', id: print('P1', 'failed') });
      shop.do({ type: 'print.fail', id: state === 'running' ? start('P2') : print('P2', state) });
      if (state === 'running') end('P2', 'cancelled');
      expect(shop.job('J')).toMatchObject({ held: false, failed: 2 });
    },
  );

  it('is held again by failures that nobody has answered', () => {
    shop.do({ type: 'print.fail', id: print('P1', 'failed') });
    print('P2', 'failed');
    expect(isHeld()).toBe(true);
  });

  it('is not held if a copy has finished in between', () => {
    print('P1', 'failed');
    print('P1', 'done');
    print('P2', 'failed');
    expect(isHeld()).toBe(false);
  });

  it('is not held by rejected plates', () => {
    print('P1', 'done');
    print('P2', 'done');
    shop.do({ type: 'job.reject', id: 'J', parts: 2, reason: 'Warped' });
    expect(isHeld()).toBe(false);
  });

  it.each(['done', 'cancelled'] as const)('is released when one of the failures was really %s', (outcome) => {
    const id = print('P1', 'failed');
    print('P2', 'failed');
    expect([correct(id, outcome).job('J').held, undo().job('J').held]).toEqual([false, true]);
  });

  it('is held at once by a person who wants no retry, until that print turns out to be good', () => {
    const other = start('P2');
    const id = start('P1');
    shop.do({ type: 'print.fail', id, retry: false });
    expect(isHeld()).toBe(true);
    end('P1', 'cancelled');
    end('P2', 'failed');
    expect([correct(other, 'done').job('J').held, correct(id, 'done').job('J').held]).toEqual([true, false]);
    expect(undo().job('J')).toMatchObject({ held: true, heldBy: id });
  });

  it("keeps a person's own hold through a correction", () => {
    start('P2');
    const id = print('P1', 'failed');
    shop.do({ type: 'job.hold', id: 'J', held: true });
    end('P2', 'failed');
    expect(correct(id, 'done').job('J').held).toBe(true);
  });
});
