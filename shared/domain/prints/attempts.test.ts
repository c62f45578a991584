import { beforeEach, describe, expect, it } from 'vitest';
import { V1_CLIENT } from '../access/permissions.ts';
import { connect, CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { file, fileId } from '../testing/files.ts';
import { job, OPEN_V1, ShopFixture, spool } from '../testing/shop-fixture.ts';
import type { Attempt } from './schema.ts';

let shop: ShopFixture;
beforeEach(() => void (shop = new ShopFixture().do(...CONNECTED_SETUP, fileJob('J'))));

const START = { type: 'job.start', id: 'J', printer: 'P1' } as const;
const owner = (id = 'P1') => reportsOf(shop, id);
const usedGrams = (id = 'S1') => 1_000 - shop.spool(id).remainingMg / 1_000;
const undoLast = () => ({ type: 'activity.undo', id: String(shop.archive.activity.length) }) as const;
const codeOf = (command: Parameters<ShopFixture['try']>[0]) => {
  const result = shop.try(command);
  return result.ok ? 'accepted' : result.refusal.code;
};
function start(...states: Attempt['state'][]): void {
  shop.do(START);
  for (const state of states) shop.do(owner().advance(state));
}

describe('starting', () => {
  it('names the upload in ASCII, and differently when a restored backup reuses the print id', () => {
    const restored = new ShopFixture().do(...CONNECTED_SETUP, fileJob('J')).advance(5_000);
    const [name, other] = [shop, restored].map(
      (fixture) => fixture.do(START).print('P-0001').attempt?.fileName,
    );
    expect(name).toMatch(/^W-rfel-2-P-0001-\w+\.gcode$/);
    expect(other).not.toBe(name);
  });

  it('commits `starting` once, and only for the current owner', () => {
    start();
    const former = owner().advance('starting');
    shop.do(owner().assign('node-2'));
    const current = owner().advance('starting');
    expect([former, current, current].map(codeOf)).toEqual(['staleReport', 'accepted', 'staleReport']);
    shop.do(owner().advance('unknown'));
    expect([owner().advance('starting'), owner().release()].map(codeOf)).toEqual([
      'staleReport',
      'staleReport',
    ]);
  });

  it.each([
    ['a print at the printer', () => shop.do(owner().run(true), owner().run(false)), 'doesNotFit'],
    ['maintenance', () => shop.do({ type: 'printer.maintain', id: 'P1', on: true }), 'doesNotFit'],
    [
      'the end of maintenance',
      () => [true, false].map((on) => shop.do({ type: 'printer.maintain', id: 'P1', on })),
      'doesNotFit',
    ],
    ['turning control off', () => shop.do({ type: 'settings.edit', printerControl: false }), 'controlOff'],
  ])('is blocked by %s, even after the upload or with `anyway`', (_, block, code) => {
    start();
    block();
    expect(codeOf(owner().advance('starting'))).toBe(code);
    shop.do(owner().release());
    expect(codeOf({ ...START, anyway: true })).toBe(code);
  });

  it.each([
    [{ printerModel: 'XL' }, 'doesNotFit'],
    [{ format: 'bgcode' }, 'doesNotFit'],
  ] as const)('refuses a file with %o', (metadata, code) => {
    shop.do(file('other', metadata), fileJob('K', { fileId: fileId('other'), printerModel: null }));
    expect(codeOf({ ...START, id: 'K', anyway: true })).toBe(code);
  });

  it('releases an attempt with its reason, and deducts nothing', () => {
    start('starting');
    shop.do(owner().release());
    expect(shop.job('J')).toMatchObject({ status: 'Queued', failed: 0, held: false, print: null });
    expect(shop.printer('P1')).toMatchObject({
      state: 'ready',
      connection: { failure: { job: 'J', code: 'storageFull' } },
    });
    expect(usedGrams()).toBe(0);
    expect(shop.do(START).printer('P1').connection?.failure).toBeNull();
  });
});

describe('ending', () => {
  it.each([
    ['done', {}, 100],
    ['done', { filamentUsedMm: 36_850 }, 110],
    ['cancelled', { progress: 0.25 }, 25],
    ['failed', { progress: 0.25, filamentUsedMm: 3_350 }, 10],
    ['failed', {}, 0],
    ['cancelled', { progress: 0.2, filamentUsedMm: 0 }, 0],
  ] as const)('%s with %o deducts %d g once', (outcome, reported, grams) => {
    start('starting', 'printing');
    const end = owner().end(outcome, reported);
    expect([end, end].map(codeOf)).toEqual(['accepted', 'staleReport']);
    expect(usedGrams()).toBe(grams);
    expect(shop.printer('P1')).toMatchObject({ state: 'plate', print: null });
    expect(shop.job('J')).toMatchObject(
      outcome === 'done' ? { status: 'Done' } : { status: 'Queued', held: false },
    );
  });

  it('does not deduct again for a print that was settled while its printer was disconnected', () => {
    start('starting', 'printing');
    const run = { file: shop.print('P-0001').attempt?.fileName, filamentUsedMm: 33_500 };
    shop.do({ type: 'printer.disconnect', id: 'P1' }, { type: 'job.finish', id: 'J' }, connect('P1'));
    shop.do(owner().run(true, run), owner().run(false, run));
    expect(usedGrams()).toBeCloseTo(100, 0);
  });

  it('allows for spool changes and weighings', () => {
    start('starting', 'printing');
    shop.do(spool('S3'), { type: 'job.changeSpool', id: 'J', spool: 'S3', usedMg: 30_000 });
    shop.advance(1_800_000).do({ type: 'spool.weigh', id: 'S3', remainingMg: 980_000 }, owner().end('done'));
    expect([usedGrams(), usedGrams('S3')]).toEqual([30, 70]);
  });

  it('follows the meter to another spool, although the first was weighed meanwhile', () => {
    start('starting', 'printing');
    shop.advance(1_800_000).do(spool('S3'), { type: 'spool.weigh', id: 'S1', remainingMg: 970_000 });
    const fed = (id: string, usedMg: number) => ({ tool: 0, slot: 1, spool: id, usedMg, source: 'computed' });
    const usage = [fed('S1', 29_000), fed('S3', 71_000)];
    shop.do(owner().end('done', { reading: { usage, duration: null, skippedParts: 0 } }));
    expect([usedGrams(), usedGrams('S3')]).toEqual([30, 71]);
  });

  it('deducts from the spool in the chosen tray', () => {
    shop.do(spool('S3'), {
      type: 'spool.move',
      id: 'S3',
      printer: 'P1',
      slot: 2,
    });
    shop.do(owner().machine({ toolMapping: 'mapped' }), { ...START, spool: 'S3' });
    shop.do(owner().advance('starting'), owner().end('done', { filamentUsedMm: 10_000 }));
    expect(usedGrams()).toBe(0);
    expect(usedGrams('S3')).toBeCloseTo(29.9, 0);
  });

  it('owes the deletion until it is reported', () => {
    start('starting');
    const name = shop.print('P-0001').attempt!.fileName;
    expect(shop.do(owner().end('done')).printer('P1').connection?.owedFiles).toEqual([name]);
    expect(shop.do(owner().removed(name)).printer('P1').connection?.owedFiles).toEqual([]);
  });

  it.each([
    ['job.finish', 'Done', 100],
    ['job.fail', 'Queued', 0],
    ['job.requeue', 'Queued', 0],
  ] as const)('accepts %s only once the outcome is unknown', (type, status, grams) => {
    start('starting');
    expect(codeOf({ type, id: 'J' })).toBe('printerReports');
    shop.do({ type: 'printer.disconnect', id: 'P1' }, { type, id: 'J' });
    expect([shop.job('J').status, usedGrams(), shop.printer('P1').state]).toEqual([status, grams, 'plate']);
  });
});

describe('stopping', () => {
  it.each(['job.stop', 'job.cancel'] as const)('%s ends an upload at once', (type) => {
    start();
    const late = owner().advance('starting');
    expect(shop.do({ type, id: 'J' }).printer('P1')).toMatchObject({ print: null, state: 'ready' });
    expect(codeOf(late)).toBe('staleReport');
  });

  it('cancels a job once all its printers have stopped', () => {
    shop.do({ type: 'job.edit', id: 'J', copies: 3 }, { ...START, printer: 'P2' });
    start('starting', 'printing');
    shop.do(owner('P2').advance('starting'), { type: 'job.cancel', id: 'J' });
    expect(shop.print('P-0002').attempt?.cancelRequested).toBe(true);
    expect(shop.do(owner().end('failed', { progress: 0.5 })).job('J').status).toBe('Running');
    shop.do({ type: 'job.hold', id: 'J', held: false });
    expect(codeOf({ ...START, cleared: true })).toBe('jobEnded');
    expect(shop.do(owner('P2').release()).job('J')).toMatchObject({ status: 'Cancelled', failed: 0 });
    expect(usedGrams()).toBe(50);
  });
});

describe('prints started at the printer', () => {
  it('ignores what was printed before the connection', () => {
    expect(shop.do(owner().run(false, { filamentUsedMm: 500 })).printer('P1').state).toBe('ready');
  });

  it('blocks the printer, is logged, and deducts a measured length once', () => {
    shop.do(owner().run(true));
    expect(shop.archive.activity.get(undoLast().id)).toMatchObject({
      action: 'printer.runStart',
      note: 'own.gcode',
    });
    expect(codeOf({ type: 'printer.clear', id: 'P1' })).toBe('printing');
    expect(codeOf({ ...START, cleared: true, anyway: true })).toBe('doesNotFit');
    const end = owner().run(false, { filamentUsedMm: 10_000 });
    expect(shop.do(end, end).printer('P1').state).toBe('plate');
    expect(usedGrams()).toBeCloseTo(29.9, 0);
  });

  it('is the print of a job without a file, whose plan its measurement replaces', () => {
    shop.do(job('K'), { ...START, id: 'K' }, owner().run(true), { type: 'job.finish', id: 'K' });
    shop.do(owner().run(false, { filamentUsedMm: 10_000 }));
    expect([shop.prints.size, Math.round(usedGrams())]).toEqual([1, 30]);
  });
});

it('undo refuses starts and endings, and never clears a plate', () => {
  start();
  expect(codeOf(undoLast())).toBe('notUndoable');
  shop.do(owner().advance('starting'), owner().end('done'));
  expect(codeOf(undoLast())).toBe('notUndoable');
  shop.do({ type: 'printer.clear', id: 'P1' }).do(undoLast());
  expect(codeOf(undoLast())).toBe('undoClearsPlate');
});

it('/api/v1 cannot start or end a print, even one that began before the connection', () => {
  shop
    .do(job('K'), job('L'), { type: 'printer.disconnect', id: 'P1' }, { ...START, id: 'K' }, connect('P1'))
    .do(OPEN_V1)
    .as(V1_CLIENT);
  expect(codeOf({ ...START, id: 'L', printer: 'P2' })).toBe('connectedToV1');
  expect(codeOf({ type: 'job.finish', id: 'K' })).toBe('connectedToV1');
  expect(codeOf({ type: 'job.cancel', id: 'K' })).toBe('connectedToV1');
});
