import { describe, expect, it } from 'vitest';
import { RECENT_JOBS } from '../state/archive-append.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';

const G = 1_000;
const CLIPS = { weightMg: 60 * G, parts: 50, partsPerPlate: 12 };
const shopWith = (fields: object) =>
  new ShopFixture().do(printer('P'), spool('S'), job('J', { printer: 'P', spool: 'S', ...fields }));
const start = { type: 'job.start', id: 'J', cleared: true } as const;
const finish = { type: 'job.finish', id: 'J' } as const;
const reject = { type: 'job.reject', id: 'J', reason: 'Warped' } as const;
const undoLast = (shop: ShopFixture) =>
  ({ type: 'activity.undo', id: String(shop.archive.activity.length) }) as const;

describe('parts wanted', () => {
  it('plans whole plates and counts good parts', () => {
    const shop = shopWith(CLIPS);
    expect([shop.job('J').copies, shop.spool('S').reservedMg]).toEqual([5, 300 * G]);
    shop.do(start, { ...finish, badParts: 3 });
    expect(shop.job('J')).toMatchObject({ goodParts: 9, rejectedParts: 3, parts: 50, copies: 5, done: 1 });
  });

  it('adds a plate only when the spare parts are used up', () => {
    const shop = shopWith(CLIPS).do(start, { ...finish, badParts: 10 });
    expect(shop.job('J').copies).toBe(5);
    shop.do({ ...reject, parts: 1 });
    expect([shop.job('J').copies, shop.spool('S').reservedMg]).toEqual([6, 300 * G]);
  });

  it('replans when the parts are edited, and when that is undone', () => {
    const shop = shopWith(CLIPS).do(start, finish, { type: 'job.edit', id: 'J', parts: 10 });
    expect(shop.job('J')).toMatchObject({ status: 'Done', copies: 1 });
    expect(shop.do(undoLast(shop)).job('J')).toMatchObject({ status: 'Queued', copies: 5, parts: 50 });
  });

  it('refuses plates that contradict the parts, and too many plates', () => {
    const shop = shopWith(CLIPS);
    expect(shop.refusal({ type: 'job.edit', id: 'J', copies: 2 })).toEqual({
      code: 'partsConflict',
      params: { copies: 5 },
    });
    expect(shop.refusal(job('K', { parts: 10_001 }))).toMatchObject({ code: 'tooManyPlates' });
  });

  it('wants fewer parts after a failure that is not retried', () => {
    const shop = shopWith(CLIPS).do(start, { type: 'job.fail', id: 'J', retry: false });
    expect(shop.job('J')).toMatchObject({ copies: 4, parts: 48 });
  });

  it('repeats the order without its replacement plates', () => {
    const shop = shopWith(CLIPS).do(
      start,
      { ...finish, badParts: 11 },
      { type: 'job.repeat', job: 'J', id: 'K' },
    );
    expect(shop.job('K')).toMatchObject({ parts: 50, copies: 5, goodParts: 0 });
  });
});

describe('job.reject', () => {
  it('fails the first copy while the second prints, and keeps its filament deducted', () => {
    const shop = shopWith({ weightMg: 50 * G, copies: 3 }).do(start, finish, start, reject);
    expect(shop.job('J')).toMatchObject({ done: 0, failed: 1, running: 1, copies: 3, status: 'Running' });
    expect(shop.spool('S')).toMatchObject({ remainingMg: 950 * G, reservedMg: 150 * G });
    expect(shop.print('P-0001')).toMatchObject({
      outcome: 'failed',
      rejects: [{ parts: 1, reason: 'Warped' }],
    });
  });

  it('reopens a finished job, and undo closes it again', () => {
    const shop = shopWith({ partsPerPlate: 4 }).do(start, finish);
    const records = () => [shop.job('J'), shop.print('P-0001'), shop.spool('S'), shop.printer('P')];
    const before = records();
    shop.do({ ...reject, parts: 1 });
    expect(shop.job('J')).toMatchObject({
      status: 'Queued',
      completedAt: null,
      parts: 4,
      goodParts: 3,
      copies: 2,
    });
    shop.do(undoLast(shop));
    expect(records()).toEqual(before);
  });

  it('leaves a job done if enough good parts remain', () => {
    const shop = shopWith({ ...CLIPS, parts: 10 }).do(start, finish, { ...reject, parts: 2 });
    expect(shop.job('J')).toMatchObject({ status: 'Done', goodParts: 10 });
  });

  it('takes parts from the latest prints unless one is named', () => {
    const shop = shopWith(CLIPS).do(start, finish, start, finish);
    expect(shop.refusal({ ...reject, print: 'P-0001', parts: 15 })).toMatchObject({
      params: { goodParts: 12 },
    });
    shop.do({ ...reject, parts: 15 });
    expect(shop.print('P-0001').rejects).toMatchObject([{ parts: 3 }]);
    expect(shop.job('J')).toMatchObject({ goodParts: 9, done: 1, failed: 1 });
  });

  it('does not finish a print with more bad parts than it has', () => {
    const shop = shopWith(CLIPS).do(start);
    expect(shop.refusal({ ...finish, badParts: 13 })).toMatchObject({ code: 'tooManyRejects' });
    expect(shop.job('J').running).toBe(1);
  });

  it('keeps a job on hold if its last plate is bad', () => {
    const shop = shopWith({}).do(
      start,
      { type: 'job.hold', id: 'J', held: true },
      { ...finish, badParts: 1 },
    );
    expect(shop.job('J')).toMatchObject({ status: 'Queued', held: true });
  });

  it('gives up a retired printer and a spool that is reserved for other jobs', () => {
    const shop = shopWith({}).do(start, finish, job('K', { spool: 'S', weightMg: 850 * G }));
    shop.do({ type: 'printer.retire', id: 'P' }, reject);
    expect(shop.job('J')).toMatchObject({ status: 'Queued', printer: null, spool: null, colour: 'Black' });
    expect(shop.spool('S').reservedMg).toBe(850 * G);
  });

  it('asks for the filler that only the name of the spool it gave up states', () => {
    const shop = new ShopFixture().do(printer('P'), spool('S', {}, { colour: 'Carbon Fiber Black' }));
    shop.do(job('J', { printer: 'P', spool: 'S', material: undefined }), start, finish);
    shop.do({ type: 'spool.retire', id: 'S' }, reject);
    expect(shop.job('J')).toMatchObject({ spool: null, material: 'PLA-CF' });
  });

  it('blocks undoing the finish of a print whose parts were rejected since', () => {
    const shop = shopWith(CLIPS).do(start, finish);
    const undoFinish = undoLast(shop);
    expect(shop.do({ ...reject, parts: 1 }).refusal(undoFinish)).toMatchObject({ code: 'changedSince' });
  });
});

describe('job.reject on an archived job', () => {
  function archived(fields: object) {
    const shop = shopWith(fields).do(start, finish);
    for (let n = 0; n < RECENT_JOBS; n++) shop.do(job(`K${n}`), { type: 'job.cancel', id: `K${n}` });
    expect(shop.jobs.has('J')).toBe(false);
    return shop;
  }
  const queuedParts = (shop: ShopFixture) => [...shop.index.openJobs()].map((id) => shop.job(id).parts);

  it('queues a new job for the parts that spares do not cover', () => {
    const shop = archived({ ...CLIPS, parts: 10 });
    expect(queuedParts(shop.do({ ...reject, parts: 1 }))).toEqual([]);
    expect(queuedParts(shop.do({ ...reject, parts: 4 }))).toEqual([3]);
    expect(queuedParts(shop.do({ ...reject, parts: 2 }))).toEqual([3, 2]);
    expect(shop.job('J')).toMatchObject({ status: 'Done', goodParts: 5, rejectedParts: 7 });
    expect(shop.spool('S')).toMatchObject({ remainingMg: 940 * G, reservedMg: 120 * G });
    expect(shop.refusal({ ...reject, parts: 6 })).toMatchObject({ code: 'tooManyRejects' });
    expect(shop.refusal({ ...reject, print: 'P-0001' })).toMatchObject({ code: 'archived' });
  });

  it('rejects one plate by default, and undo cancels the replacement', () => {
    const shop = archived({ partsPerPlate: 4 });
    const before = [shop.job('J'), shop.spool('S')];
    expect(queuedParts(shop.do(reject))).toEqual([4]);
    expect(shop.refusal(reject)).toMatchObject({ code: 'tooManyRejects' });
    expect(queuedParts(shop.do(undoLast(shop)))).toEqual([]);
    expect([shop.job('J'), shop.spool('S')]).toEqual(before);
  });

  it('gives up a spool that waiting jobs need', () => {
    const shop = archived({}).do(job('W', { material: 'PLA', weightMg: 850 * G }), reject);
    expect(shop.job('J-0001')).toMatchObject({ status: 'Queued', spool: null });
  });
});
