import { describe, expect, it } from 'vitest';
import { aFilament, aSpool, table } from '../../test/support/records.ts';
import { selectedIds, sortKey, spoolList, unusedColumns } from './spool-list-selectors.ts';
import type { SpoolColumn, SpoolFilter } from './spool-list-selectors.ts';

const filaments = table(
  aFilament({ id: 'F-1', material: 'PLA', colour: 'Galaxy Black', hex: '#2a2a2e' }),
  aFilament({ id: 'F-2', material: 'PETG', maker: 'eSun', colour: 'Teal' }),
);
const spools = table(
  aSpool({ id: 'S-10', filament: 'F-1', remainingMg: 500_000, reservedMg: 400_000, location: 'Shelf B2' }),
  aSpool({ id: 'S-9', filament: 'F-1', remainingMg: 50_000, lot: 'L2', driedAt: 2 }),
  aSpool({ id: 'S-2', filament: 'F-2', remainingMg: 700_000, printer: 'XL-1', slot: 3, driedAt: 1 }),
  aSpool({ id: 'S-3', filament: 'F-2', remainingMg: 600_000, retired: true, note: 'Sold' }),
  aSpool({ id: 'S-4', filament: 'F-2', remainingMg: 800_000, printer: 'XL-1', slot: 1, lot: 'L10' }),
);

const everything: SpoolFilter = { search: '', material: '', place: '', lowStock: false, retired: false };
const list = (filter: Partial<SpoolFilter>, column: SpoolColumn = 'product', descending = false) =>
  spoolList({ spools, filaments }, { ...everything, ...filter }, { column, descending }).map(
    ({ spool }) => spool.id,
  );

describe('spoolList', () => {
  it('sorts by material, product and id, and hides retired spools', () => {
    expect(list({})).toEqual(['S-2', 'S-4', 'S-9', 'S-10']);
    expect(list({ retired: true })).toEqual(['S-2', 'S-3', 'S-4', 'S-9', 'S-10']);
  });

  it('searches spool, product, location, colour name and hex value', () => {
    expect(list({ search: 'black pla' })).toEqual(['S-9', 'S-10']);
    expect(list({ search: '#2A2A' })).toEqual(['S-9', 'S-10']);
    expect(list({ search: 'TEAL xl' })).toEqual(['S-2', 'S-4']);
    expect(list({ search: 'shelf b2' })).toEqual(['S-10']);
    expect(list({ search: 'no such' })).toEqual([]);
  });

  it('filters by material, location type and low stock', () => {
    expect(list({ material: 'PETG' })).toEqual(['S-2', 'S-4']);
    expect(list({ place: 'printer' })).toEqual(['S-2', 'S-4']);
    expect(list({ place: 'shelf' })).toEqual(['S-9', 'S-10']);
    expect(list({ lowStock: true, retired: true })).toEqual(['S-9']);
  });

  it.each([
    ['id', ['S-2', 'S-4', 'S-9', 'S-10']],
    ['remaining', ['S-9', 'S-10', 'S-2', 'S-4']],
    ['free', ['S-9', 'S-10', 'S-2', 'S-4']],
    ['place', ['S-10', 'S-4', 'S-2', 'S-9']],
    ['lot', ['S-9', 'S-4', 'S-2', 'S-10']],
    ['dried', ['S-2', 'S-9', 'S-4', 'S-10']],
  ] as const)('sorts by %s', (column, ids) => {
    expect(list({}, column)).toEqual(ids);
  });

  it('hides columns that are empty for every spool', () => {
    expect(unusedColumns(spools)).toEqual(['opened']);
    expect(unusedColumns(table(aSpool()))).toEqual(['lot', 'opened', 'dried']);
  });

  it('keeps empty values last in descending order', () => {
    expect(list({}, 'dried', true)).toEqual(['S-9', 'S-2', 'S-4', 'S-10']);
    expect(list({}, 'remaining', true)).toEqual(['S-4', 'S-2', 'S-10', 'S-9']);
  });

  it('reflects changes to the filament of a spool', () => {
    const later = table(aFilament({ id: 'F-1', colour: 'Night' }), ...[...filaments.values()].slice(1));
    const night = { ...everything, search: 'night' };
    const order = { column: 'id', descending: false } as const;
    expect(spoolList({ spools, filaments }, night, order)).toEqual([]);
    expect(spoolList({ spools, filaments: later }, night, order).map(({ spool }) => spool.id)).toEqual([
      'S-9',
      'S-10',
    ]);
  });
});

it('sorts text in natural order, ignoring diacritics', () => {
  const sorted = ['S-10', 'Öl', 'S-9', 'ozean', 's-1'].sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
  expect(sorted).toEqual(['Öl', 'ozean', 's-1', 'S-9', 'S-10']);
});

it('returns selected ids in list order, with hidden ones last and missing ones dropped', () => {
  const ids = new Set(['S-10', 'S-3', 'S-2', 'S-GONE']);
  expect(selectedIds(ids, spools, ['S-2', 'S-4', 'S-9', 'S-10'])).toEqual({
    all: ['S-2', 'S-10', 'S-3'],
    usable: ['S-2', 'S-10'],
    retired: ['S-3'],
    hidden: 1,
  });
});
