import { describe, expect, it } from 'vitest';
import { aFilament, aSpool, table } from '../../test/support/records.ts';
import {
  coloursOf,
  filamentGroups,
  filamentsInOrder,
  formatSpoolLocation,
  formatStock,
  freeMg,
  getSpoolWarning,
  materialsOf,
  spoolsOf,
  stock,
} from './selectors.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';

const german = createTranslator({ language: 'de', locale: 'de' });

describe('a spool', () => {
  it('has its unreserved weight free, which is negative if over-reserved', () => {
    expect(freeMg(aSpool({ remainingMg: 500, reservedMg: 200 }))).toBe(300);
    expect(freeMg(aSpool({ remainingMg: 100, reservedMg: 200 }))).toBe(-100);
  });

  it('is located in a slot, on a shelf or nowhere', () => {
    expect(formatSpoolLocation(ENGLISH, aSpool())).toBe('');
    expect(formatSpoolLocation(ENGLISH, aSpool({ location: 'Shelf B2' }))).toBe('Shelf B2');
    expect(formatSpoolLocation(ENGLISH, aSpool({ printer: 'MK4S-1', slot: 1 }))).toBe('In MK4S-1');
    expect(formatSpoolLocation(ENGLISH, aSpool({ printer: 'XL-1', slot: 3 }))).toBe('In XL-1, slot 3');
    expect(formatSpoolLocation(german, aSpool({ printer: 'XL-1', slot: 3 }))).toBe('In XL-1, Platz 3');
  });

  it('gets its most severe warning', () => {
    const spool = (remainingMg: number, reservedMg = 0) =>
      aSpool({ totalMg: 1_000, remainingMg, reservedMg });
    expect(getSpoolWarning(spool(100))).toBeNull();
    expect(getSpoolWarning(spool(99))).toBe('low');
    expect(getSpoolWarning(spool(0))).toBe('empty');
    expect(getSpoolWarning(spool(0, 1))).toBe('short');
    expect(getSpoolWarning(spool(50, 50))).toBe('low');
  });
});

describe('the filament list', () => {
  const black = aFilament({ id: 'F-1' });
  const red = aFilament({ id: 'F-2', maker: 'eSun', material: 'ABS', colour: 'Fire Red' });
  const old = aFilament({ id: 'F-3', maker: 'eSun', material: 'ABS', colour: 'Beige', retired: true });
  const filaments = table(old, black, red);
  const spools = table(
    aSpool({ id: 'S-10', filament: 'F-1' }),
    aSpool({ id: 'S-9', filament: 'F-1', note: 'Wet, dry first' }),
    aSpool({ id: 'S-1', filament: 'F-1', retired: true }),
    aSpool({ id: 'S-2', filament: 'F-3', retired: true }),
  );
  const shown = (search: string, retired = false) =>
    filamentGroups({ filaments, spools }, { search, retired }).map(
      (group) => [group.filament.id, ...group.spools.map(({ id }) => id)] as const,
    );

  it('sorts by material and name, with retired filament last', () => {
    expect(filamentsInOrder(filaments).map(({ id }) => id)).toEqual(['F-2', 'F-1', 'F-3']);
  });

  it('groups spools by filament in natural order', () => {
    expect(
      spoolsOf(spools, 'F-1')
        .map(({ id }) => id)
        .filter((id) => id !== 'S-1'),
    ).toEqual(['S-9', 'S-10']);
    expect(spoolsOf(spools, 'F-9')).toEqual([]);
  });

  it('hides retired records by default', () => {
    expect(shown('')).toEqual([['F-2'], ['F-1', 'S-9', 'S-10']]);
    expect(shown('', true).flat()).toEqual(expect.arrayContaining(['F-3', 'S-1', 'S-2']));
  });

  it('shows all spools of a matching product, or only the matching spools', () => {
    expect(shown('galaxy')).toEqual([['F-1', 'S-9', 'S-10']]);
    expect(shown(' f-2 ')).toEqual([['F-2']]);
    expect(shown('s-10')).toEqual([['F-1', 'S-10']]);
    expect(shown('WET')).toEqual([['F-1', 'S-9']]);
    expect(shown('beige')).toEqual([]);
    expect(shown('nothing like it')).toEqual([]);
  });

  it('excludes retired spools from the totals', () => {
    const counted = stock([
      aSpool({ remainingMg: 400_000, reservedMg: 100_000 }),
      aSpool({ remainingMg: 50_000 }),
      aSpool({ remainingMg: 999_000, retired: true }),
    ]);
    expect(counted).toEqual({ spools: 2, remainingMg: 450_000, reservedMg: 100_000, lowStock: 1 });
    expect(formatStock(ENGLISH, counted)).toBe('2 spools, 450 g left, 1 running low');
    expect(formatStock(german, counted)).toBe('2 Spulen, Rest 450 g, 1 knapp');
    expect(formatStock(ENGLISH, stock([aSpool({ remainingMg: 12_345_000, totalMg: 12_345_000 })]))).toBe(
      '1 spool, 12.3 kg left',
    );
    expect(formatStock(ENGLISH, stock([]))).toBe('No spools');
  });
});

describe('material and colour options', () => {
  const filaments = table(
    aFilament({ id: 'F-1', material: 'PLA', colour: 'Red' }),
    aFilament({ id: 'F-2', material: 'PLA', colour: 'red', maker: 'eSun' }),
    aFilament({ id: 'F-3', material: 'PLA', colour: 'Black' }),
    aFilament({ id: 'F-4', material: 'PETG', colour: 'Teal' }),
    aFilament({ id: 'F-5', material: 'ABS', colour: 'Grey', retired: true }),
  );

  it('lists each active value once', () => {
    expect(materialsOf(filaments)).toEqual(['PETG', 'PLA']);
    expect(coloursOf(filaments, 'PLA').map((colour) => colour.toLowerCase())).toEqual(['black', 'red']);
    expect(coloursOf(filaments, 'ABS')).toEqual([]);
  });
});
