import { describe, expect, it } from 'vitest';
import { aFilament, aJob, aPrinter, aSpool } from '../test/support/records.ts';
import { findRecords, WEAK_MATCH_RANK } from './record-search.ts';
import { file } from '#shared/domain/testing/files.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';

const tableOf = <E extends Readonly<{ id: string }>>(...all: readonly E[]) =>
  new Map(all.map((record) => [record.id, record]));

const library = new ShopFixture().do({ ...file('cable_clip_0.4n_0.2mm_PLA_MK4S_48m.gcode'), tags: ['Etsy'] });

const tables = {
  orders: new ShopFixture().do({
    type: 'order.create',
    customer: 'Zed Ltd',
    externalId: '#1042',
    lines: [{ sku: 'MUG', quantity: 1 }],
  }).orders,
  printers: tableOf(
    aPrinter({ id: 'MK4S-10', maker: 'Prusa', model: 'MK4S', note: 'by the door' }),
    aPrinter({ id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' }),
    aPrinter({ id: 'XL-1', maker: 'Prusa', model: 'XL', note: 'beside MK4S-1' }),
    aPrinter({ id: 'OLD-1', maker: 'Prusa', model: 'MK2', retired: true }),
  ),
  filaments: tableOf(aFilament({ id: 'F-1', maker: 'Prusament', material: 'PLA', colour: 'Galaxy Black' })),
  spools: tableOf(
    aSpool({ id: 'S-1', filament: 'F-1', note: 'damp' }),
    aSpool({ id: 'S-2', filament: 'F-9' }),
  ),
  files: library.files,
  parts: library.parts,
  jobs: tableOf(
    aJob({ id: 'J-1', file: 'bracket.gcode', note: 'for Ada' }),
    aJob({ id: 'J-2', file: 'bracket.gcode', status: 'Done', completedAt: 5 }),
  ),
};

const ids = (...[kind, text, limit = 9]: [Parameters<typeof findRecords>[1], string, number?]) =>
  findRecords(tables, kind, text, limit).found.map(({ id }) => id);

describe('findRecords', () => {
  it('ranks an exact id above a prefix, and a prefix above a mention', () => {
    expect(ids('printer', 'mk4s-1')).toEqual(['MK4S-1', 'MK4S-10', 'XL-1']);
    expect(findRecords(tables, 'printer', 'mk4s-1', 9).rank).toBe(0);
  });

  it('requires every term, in any field', () => {
    expect(ids('printer', 'door prusa')).toEqual(['MK4S-10']);
    expect(ids('spool', 'galaxy')).toEqual(['S-1']);
    expect(ids('spool', 'damp black')).toEqual(['S-1']);
    expect(ids('filament', 'pla black')).toEqual(['F-1']);
    expect(findRecords(tables, 'spool', 'galaxy', 9).rank).toBeGreaterThanOrEqual(WEAK_MATCH_RANK);
  });

  it("finds a part by its name, or by a file's name or tag, but not by its id", () => {
    expect(findRecords(tables, 'part', 'clip', 9).found).toMatchObject([{ description: 'cable clip' }]);
    expect(ids('part', 'etsy mk4s')).toEqual(['PT-0001']);
    expect(ids('part', 'pt-')).toEqual([]);
  });

  it('excludes retired records, and lists open jobs before closed ones', () => {
    expect(ids('printer', 'mk2')).toEqual([]);
    expect(ids('job', 'bracket')).toEqual(['J-1', 'J-2']);
    expect(ids('job', 'ada')).toEqual(['J-1']);
  });

  it('respects the limit', () => {
    expect(ids('printer', 'prusa', 2)).toEqual(['MK4S-1', 'MK4S-10']);
    expect(ids('printer', '', 2)).toEqual(['MK4S-1', 'MK4S-10']);
  });
});

it('finds an order by its number, customer, reference or SKU', () => {
  for (const text of ['o-0001', 'zed', '1042', 'mug']) expect(ids('order', text)).toEqual(['O-0001']);
  expect(ids('order', 'ada')).toEqual([]);
});
