import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '../../testing/depth.ts';
import { formatTimestamp, parseTimestamp } from '../timestamps.ts';
import { list, text } from './codecs.ts';
import { parseDecimal, formatDecimal } from './decimals.ts';

it('round-trips integers through fixed-point decimals', () => {
  fc.assert(
    fc.property(
      fc.integer(),
      fc.integer({ min: 0, max: 3 }),
      // In the other pairings, three decimal places are ambiguous and rejected.
      fc.constantFrom(['.', ','] as const, [',', ';'] as const),
      (value, places, [mark, delimiter]) => {
        const written = formatDecimal(value, places);
        expect(Number(written)).toBeCloseTo(value / 10 ** places, 6);
        expect(parseDecimal(written.replace('.', mark), places, delimiter)).toEqual({ ok: true, value });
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

it('accepts a plus sign and leading or trailing zeros', () => {
  expect(parseDecimal('+0012.500', 3, ',')).toEqual({ ok: true, value: 12_500 });
  expect(parseDecimal('12.000', 0, ',')).toEqual({ ok: true, value: 12 });
  expect(parseDecimal('-0', 3, ',')).toEqual({ ok: true, value: 0 });
});

it.each([
  '',
  '.5',
  '5.',
  '1e3',
  '0x10',
  '١',
  '1.234,5',
  "1'000",
  '1,234,567',
  'NaN',
  'Infinity',
  '--1',
  '5 g',
])('%j is not a number', (cell) => expect(parseDecimal(cell, 3, ';')).toMatchObject({ ok: false }));

it('round-trips list items that contain semicolons or backslashes', () => {
  const item = fc
    .string({ unit: fc.constantFrom(';', '\\', 'a', 'b', ' '), minLength: 1 })
    .map((value) => value.trim())
    .filter((value) => value !== '');
  fc.assert(
    fc.property(fc.array(item), (items) => {
      expect(list(text).read(list(text).write(items), ',')).toEqual({ ok: true, value: items });
    }),
    { numRuns: fuzzRuns(500) },
  );
  expect(list(text).read(' a;b ; ;C:\\dir', ',')).toEqual({ ok: true, value: ['a', 'b', 'C:\\dir'] });
});

describe('timestamps', () => {
  it('round-trip exactly', () => {
    fc.assert(
      fc.property(fc.integer({ min: 0, max: 7_258_118_400_000 }), (at) => {
        expect(parseTimestamp(formatTimestamp(at))).toBe(at);
      }),
    );
    expect(formatTimestamp(0)).toBe('1970-01-01T00:00:00Z');
    expect(formatTimestamp(1)).toBe('1970-01-01T00:00:00.001Z');
  });

  it('accept bare dates, a space separator, offsets and missing seconds, and default to UTC', () => {
    const noon = Date.UTC(2026, 1, 28, 12);
    const same = [
      '2026-02-28T12:00Z',
      '2026-02-28 12:00',
      '2026-02-28t13:00:00+01:00',
      '2026-02-28T07:30:00.0009-0430',
    ];
    expect(same.map(parseTimestamp)).toEqual([noon, noon, noon, noon]);
    expect(parseTimestamp('2026-02-28')).toBe(Date.UTC(2026, 1, 28));
    expect(parseTimestamp('0001-01-01')).toBeLessThan(0);
  });

  it.each([
    '',
    '2026-02-29',
    '2026-13-01',
    '2026-01-01T24:00',
    '2026-01-01T12:60',
    '28.02.2026',
    '2/28/26',
    '2026-1-1',
    '2026-01-01T00:00+24:00',
    '20260101',
  ])('reject %j', (text) => expect(parseTimestamp(text)).toBeNull());
});
