import { beforeEach, describe, expect, it } from 'vitest';
import { CONNECTED_SETUP, reportsOf, tray } from '../testing/connected.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';

let shop: ShopFixture;
beforeEach(() => {
  shop = new ShopFixture().do(printer('M'), spool('OLD'), spool('NEW', { location: 'Shelf' }), spool('X'));
  shop.do({ type: 'spool.move', id: 'OLD', printer: 'M' });
});

const CHANGE = { type: 'printer.changeSpool', id: 'M', from: 'OLD', spool: 'NEW', retire: true } as const;
const undo = () => ({ type: 'activity.undo', id: String(shop.archive.activity.length) }) as const;
const start = (overrides: object = {}) =>
  shop.do(job('J', overrides), { type: 'job.start', id: 'J', printer: 'M' });

it('swaps an idle printer’s spool in one step, which can be undone', () => {
  expect(shop.do(CHANGE).printer('M').loaded).toEqual(['NEW']);
  expect(shop.spool('OLD')).toMatchObject({ retired: true, remainingMg: 0 });
  shop.do(undo());
  expect(shop.spool('OLD')).toMatchObject({ retired: false, printer: 'M', remainingMg: 1_000_000 });
  expect(shop.spool('NEW')).toMatchObject({ printer: null, location: 'Shelf' });
  expect(shop.do(undo()).spool('OLD')).toMatchObject({ retired: true, remainingMg: 0 });
});

it.each([true, false])('is done once, whichever spool the second person picks (retire: %s)', (retire) => {
  start().do({ ...CHANGE, retire, usedMg: 40_000 });
  for (const id of ['NEW', 'X'])
    expect(shop.refusal({ ...CHANGE, spool: id })).toMatchObject({ code: 'alreadyDone' });
  shop.do({ type: 'job.finish', id: 'J' });
  expect(shop.spool('OLD')).toMatchObject({
    retired: retire,
    remainingMg: retire ? 0 : 960_000,
    reservedMg: 0,
  });
  expect(shop.spool('NEW')).toMatchObject({ retired: false, remainingMg: 940_000, printer: 'M' });
});

it('retires a spool that waiting copies name, which then take any of its filament', () => {
  start({ spool: 'OLD', copies: 3 }).do({ ...CHANGE, usedMg: 40_000 });
  expect(shop.spool('OLD')).toMatchObject({ retired: true, reservedMg: 0 });
  expect(shop.job('J').materials).toMatchObject([{ spool: null, material: 'PLA', colour: 'Black' }]);
  expect(shop.refusal(undo())).toMatchObject({ code: 'notUndoable' });
});

it('takes a leftover that will run out in turn', () => {
  start().do(spool('REST', { remainingMg: 20_000 }), { ...CHANGE, spool: 'REST', usedMg: 40_000 });
  shop.do({ ...CHANGE, from: 'REST', usedMg: 20_000 }, { type: 'job.finish', id: 'J' });
  expect(shop.print('P-0001').usage.map(({ usedMg }) => usedMg)).toEqual([40_000, 20_000, 40_000]);
});

it('is refused once its print is over, and for a spool that is printing elsewhere', () => {
  start({ printer: 'M' }).do(printer('N'), job('K', { spool: 'X', printer: 'N' }), {
    type: 'job.start',
    id: 'K',
  });
  expect(shop.refusal({ ...CHANGE, spool: 'X' })).toMatchObject({ code: 'printing' });
  shop.do({ type: 'job.finish', id: 'J' });
  expect(shop.refusal({ ...CHANGE, print: 'P-0001' })).toMatchObject({ code: 'printFinished' });
});

it('adds a tray’s spool once', () => {
  shop.do(...CONNECTED_SETUP);
  shop.do(
    reportsOf(shop, 'P1').machine({ trays: [tray(1), tray(2, { material: 'PLA', colourHex: '#ff0000' })] }),
  );
  const add = { type: 'printer.addSpool', id: 'P1', slot: 2, from: null } as const;
  expect(shop.do(add).refusal(add)).toMatchObject({ code: 'alreadyDone' });
});

describe('another material', () => {
  const MISMATCH = { code: 'changesMaterial', params: { wants: 'PLA', has: 'PETG' } };
  beforeEach(() => {
    shop.do(spool('PETG', {}, { material: 'PETG' }), spool('PETG2', {}, { material: 'PETG' }));
  });

  it('goes into an idle printer without a question', () => {
    expect(shop.do({ ...CHANGE, spool: 'PETG' }).printer('M').loaded).toEqual(['PETG']);
  });

  it.each([
    ['printer.changeSpool', { ...CHANGE, spool: 'PETG', usedMg: 40_000 }],
    ['job.changeSpool', { type: 'job.changeSpool', id: 'J', spool: 'PETG', usedMg: 40_000 }],
  ] as const)('continues a print through %s only with `anyway`, which is not needed twice', (_, change) => {
    expect(start().refusal(change)).toEqual(MISMATCH);
    shop.do({ ...change, anyway: true }, { ...CHANGE, from: 'PETG', spool: 'PETG2', usedMg: 10_000 });
    expect(shop.printer('M').loaded).toEqual(['PETG2']);
  });
});
