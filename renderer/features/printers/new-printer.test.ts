import { describe, expect, it } from 'vitest';
import { newRecord } from '#shared/domain/fields.ts';
import { type Printer, printerFields } from '#shared/domain/printers/schema.ts';
import { describePrinter, learnModel } from './new-printer.ts';

const printer = (fields: Partial<Printer> = {}) =>
  newRecord(printerFields, { id: 'P', maker: 'Klipper', model: 'Unknown', createdAt: 0, ...fields });
const BLANK = { maker: '', model: '', name: '' };
const P1S = { maker: 'Bambu Lab', model: 'P1S' };

describe('describePrinter', () => {
  it.each([
    ['Bambu Lab', P1S, 'Bambu Lab|P1S|P1S'],
    ['Bambu Lab', { ...P1S, name: '3DP-01P-123' }, 'Bambu Lab|P1S|P1S'],
    ['Bambu Lab', { ...P1S, name: 'Attic' }, 'Bambu Lab|P1S|Attic'],
    ['Bambu Lab', {}, 'Bambu Lab|Unknown|Bambu Lab'],
    ['Voron (Klipper)', { name: 'trident' }, 'Voron|Unknown|trident'],
    ['Creality, rooted (Klipper)', {}, 'Creality|Unknown|Creality'],
    ['PrusaLink', {}, 'Prusa|Unknown|Prusa'],
    ['OctoPrint', { model: 'Creality Ender-3 V2' }, 'Creality|Ender-3 V2|Ender-3 V2'],
    ['OctoPrint', { model: 'Kossel' }, 'OctoPrint|Kossel|Kossel'],
  ])('describes a %s that reports %j', (brand, reported, expected) => {
    expect(Object.values(describePrinter(BLANK, brand, reported, [])).join('|')).toBe(expected);
  });

  it('numbers a name that an active printer has', () => {
    const others = [
      printer({ name: 'p1s' }),
      printer({ name: 'P1S 2' }),
      printer({ name: 'P1S 3', retired: true }),
    ];
    expect(describePrinter(BLANK, 'Bambu Lab', P1S, others).name).toBe('P1S 3');
  });

  it('keeps what was typed', () => {
    const typed = { maker: 'Bambu', model: 'P1P', name: 'Panda' };
    expect(describePrinter(typed, 'Bambu Lab', { ...P1S, name: 'Attic' }, [])).toEqual(typed);
  });
});

describe('learnModel', () => {
  it.each([
    ['Voron_v2_350', 'Voron', '2.4 350'],
    ['MK4S', 'Prusa', 'MK4S'],
    ['ENDER3V2', 'Creality', 'Ender-3 V2'],
    ['Sovol SV08', 'Sovol', 'SV08'],
    ['Kingroon KP3S', 'Klipper', 'Kingroon KP3S'],
  ])('reads %s', (slicedFor, maker, model) => {
    expect(learnModel([printer()], slicedFor)).toEqual({ type: 'printer.edit', id: 'P', maker, model });
  });

  it.each([
    ['a generic profile', [printer()], 'Generic Klipper Printer'],
    ['a file of another printer', [printer(), printer(P1S)], 'Bambu Lab P1S'],
    ['a file of another brand', [printer({ maker: 'Voron' })], 'MK4S'],
    ['a Bambu Lab file, which no other firmware runs', [printer()], 'Bambu Lab P1S'],
    ['a file for one of two', [printer(), printer()], 'MK4S'],
    ['a file that would start by itself', [printer({ autoDispatch: true })], 'MK4S'],
    ['a second model', [printer({ model: '2.4' })], 'MK4S'],
  ])('learns nothing from %s', (_, printers, slicedFor) => {
    expect(learnModel(printers, slicedFor)).toBeNull();
  });
});
