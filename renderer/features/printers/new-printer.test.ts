import { describe, expect, it } from 'vitest';
import { newRecord } from '#shared/domain/fields.ts';
import { type Printer, printerFields } from '#shared/domain/printers/schema.ts';
import { describePrinter } from './new-printer.ts';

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
