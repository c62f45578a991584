import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '../../testing/depth.ts';
import type { CellFormat } from './cell-format.ts';
import { amount, list, text } from './codecs.ts';
import { formatTimestamp, parseDate } from './dates.ts';
import { formatDecimal, type Quantity } from './decimals.ts';

const UNKNOWN: CellFormat = { decimal: undefined, dateOrder: undefined, unit: '', timeZone: 'UTC' };

it('round-trips integers through fixed-point decimals', async () => {
  await fc.assert(
    fc.property(
      fc.integer(),
      fc.constantFrom<Quantity>('mg', 'um', 'cents', 'whole'),
      fc.constantFrom(['.', 'point'] as const, [',', 'comma'] as const),
      (value, quantity, [mark, decimal]) => {
        const { write, read } = amount(quantity);
        expect(read(write(value).replace('.', mark), { ...UNKNOWN, decimal })).toEqual({ ok: true, value });
      },
    ),
  );
  expect([
    formatDecimal(12_500, 3),
    formatDecimal(5, 3),
    formatDecimal(-50, 2),
    formatDecimal(100, 0),
  ]).toEqual(['12.5', '0.005', '-0.5', '100']);
});

it.each<[Quantity, number, string[]]>([
  [
    'cents',
    2_450,
    [
      '$24.50',
      '24,50 €',
      '€ 24,5',
      'CHF 24.50',
      'Fr. 24.50',
      'US$24.50',
      '$24.50 USD',
      '24,50\u00a0zł',
      '24.49999',
    ],
  ],
  ['cents', 123_456, ['1.234,56', '1,234.56', "1'234.56", '1\u202f234,56 kr.']],
  ['cents', 298_000, ['¥2,980', '2.980,- Kč']],
  ['mg', 1_234_000, ['1.234E+03', '1,234E+03', '1234e+00']],
  ['mg', 0, ['1.1368683772161603e-13']],
  ['whole', 1_000, ['1.00E+03']],
  ['cents', 99, ['$.99']],
  ['mg', 1_250_000, ['1250g', '1.25 kg', '1,250 KG', '1 250 g', '+01250.000', '1249.99999999']],
  ['mg', 750_000, ['750.000', '.75kg']],
  ['mg', 997_903, ['2.2 lbs']],
  ['um', 2_850, ['2,850', '2.85mm']],
  ['seconds', 9_000, ['9000', '2:30', '02:30:00', '2h 30m', '2,5 h', '150 min']],
])('reads %s of %i from %j', (quantity, value, cells) => {
  for (const cell of cells) expect(amount(quantity).read(cell, UNKNOWN), cell).toEqual({ ok: true, value });
});

it.each(['1e3', '0x10', '١', 'NaN', '--1', '1,23,4', '330 m', '50%', '$5', '5-10', '1,234'])(
  '%j is not a weight',
  (cell) => expect(amount('mg').read(cell, UNKNOWN)).toMatchObject({ ok: false }),
);

it('round-trips list items that contain semicolons or backslashes', async () => {
  const item = fc
    .string({ unit: fc.constantFrom(';', '\\', 'a', 'b', ' '), minLength: 1 })
    .map((value) => value.trim())
    .filter((value) => value !== '');
  await fc.assert(
    fc.property(fc.array(item), (items) => {
      expect(list(text).read(list(text).write(items), UNKNOWN)).toEqual({ ok: true, value: items });
    }),
    { numRuns: fuzzRuns(500) },
  );
  expect(list(text).read(' a;b ; ;C:\\dir', UNKNOWN)).toEqual({ ok: true, value: ['a', 'b', 'C:\\dir'] });
});

describe('timestamps', () => {
  it('round-trip exactly', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 7_258_118_400_000 }), (at) => {
        expect(parseDate(formatTimestamp(at), 'end', UNKNOWN)).toEqual({ ok: true, value: at });
      }),
    );
    expect(formatTimestamp(0)).toBe('1970-01-01T00:00:00Z');
    expect(formatTimestamp(1)).toBe('1970-01-01T00:00:00.001Z');
  });

  it.each([
    ['2027-03-21', ['21.03.2027', '21. 3. 27', '21/3/27', '3/21/2027', '21-03-2027', '2027/3/21']],
    [
      '2027-03-21',
      ['Mar 21, 2027', 'Sunday, March 21st, 2027', '21-Mar-27', '21. März 2027', '21 mars 2027'],
    ],
    ['2027-05-04', ['04.05.2027']],
    ['2026-03-04', ['46085', '46085.00']],
    ['2026-03-04T18:00Z', ['46085.75', '46085,75']],
    ['2027-05-05', ['5/5/27']],
    ['2027-03-21T00:05Z', ['3/21/27 12:05 AM', '21.03.2027, 0:05', '2027-03-21t01:05:00+01:00']],
    ['2027-03-21T15:05Z', ['Mar 21, 2027 at 3:05 pm', '2027-03-21T10:35:00.0009-0430']],
  ])('read %s from %j', (iso, cells) => {
    for (const cell of cells)
      expect(parseDate(cell, 'start', UNKNOWN), cell).toEqual({ ok: true, value: Date.parse(iso) });
  });

  it.each([
    '2026-02-29',
    '31/31/2026',
    '2026-01-01T12:60',
    '2026-01-01T00:00+24:00',
    '4/3/26',
    '26-03-18',
    'March 2026',
    '3 jui 2026',
    '2026',
    '20260318',
  ])('reject %j', (cell) => expect(parseDate(cell, 'start', UNKNOWN)).toMatchObject({ ok: false }));
});
