import { expect, it } from 'vitest';
import type { Spool } from '#shared/domain/model.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';
import { type SpoolLine, spoolLines } from './selectors.ts';

const spool = (id: string, changes: Partial<Spool> = {}) =>
  makeRecord('spools', {
    id,
    filament: 'F-1',
    totalMg: 1_000_000,
    remainingMg: 1_000_000,
    createdAt: 0,
    ...changes,
  });
const ids = (lines: readonly SpoolLine[]) =>
  lines.map((line) => ('spool' in line ? line.id : line.spools.map(({ id }) => id)));

it('folds full spools into one line after those in use, and lists them once it is open', () => {
  const spools = [spool('A'), spool('used', { remainingMg: 900_000 }), spool('B', { location: 'Cellar' })];
  const closed = spoolLines(spools, new Set());
  expect(ids(closed)).toEqual(['used', ['A', 'B']]);
  expect(ids(spoolLines(spools, new Set([closed[1]!.id])))).toEqual(['used', ['A', 'B'], 'A', 'B']);
});

it.each<Partial<Spool>>([
  { printer: 'XL-1', slot: 1 },
  { reservedMg: 1 },
  { openedAt: 1 },
  { retired: true },
  { note: 'For Acme' },
  { totalMg: 750_000, remainingMg: 750_000 },
])('keeps a spool with %j apart', (changes) => {
  expect(ids(spoolLines([spool('A'), spool('B'), spool('C', changes)], new Set()))).toContain('C');
});

it('folds many loaded spools, but not one that is running low', () => {
  const loaded = ['A', 'B', 'C', 'D'].map((id) => spool(id, { printer: id, slot: 1, remainingMg: 500_000 }));
  const low = spool('low', { printer: 'E', slot: 1, remainingMg: 5_000 });
  expect(ids(spoolLines([...loaded, low], new Set()))).toEqual(['low', ['A', 'B', 'C', 'D']]);
  expect(ids(spoolLines(loaded.slice(1), new Set()))).toEqual(['B', 'C', 'D']);
});

it('folds all spools of a long page, except those that are running low', () => {
  const spools = [
    spool('A'),
    spool('B', { printer: 'P', slot: 1 }),
    spool('C', { remainingMg: 500_000 }),
    spool('low', { remainingMg: 5_000 }),
  ];
  expect(ids(spoolLines(spools, new Set(), true))).toEqual(['low', ['A', 'B', 'C']]);
});
