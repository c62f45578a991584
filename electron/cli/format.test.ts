import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseGrams, formatTable, escapeText, toSafeJson, displayWidth } from './format.ts';

/** Characters that control the terminal or reorder text. */
const UNSAFE = /[\u0000-\u001f\u007f-\u009f\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff]/u;

const hostile = fc
  .array(
    fc.oneof(
      fc.string({ unit: 'binary', maxLength: 5 }),
      fc.constantFrom(
        '\u001b[2J',
        '\u001b]0;owned\u0007',
        '\u009b31m',
        '\r',
        '\n',
        '\u202e',
        '\u2028',
        '\ud800',
      ),
    ),
  )
  .map((parts) => parts.join(''));

describe('escaping', () => {
  it.each([
    ['\u001b[2Jgone', '\\u{1b}[2Jgone'],
    ['a\u202eb', 'a\\u{202e}b'],
    ['a\nb\tc', 'a\\u{a}b\\u{9}c'],
    ['印刷 – Müller 👩‍🔧', '印刷 – Müller 👩‍🔧'],
  ])('escapes %j as %s', (text, shown) => {
    expect(escapeText(text)).toBe(shown);
  });

  it('leaves no control characters in text', () => {
    fc.assert(
      fc.property(hostile, (text) => {
        expect(escapeText(text)).not.toMatch(UNSAFE);
      }),
    );
  });

  it('leaves no control characters in JSON, and preserves its value', () => {
    fc.assert(
      fc.property(fc.array(fc.record({ id: hostile }), { maxLength: 3 }), (value) => {
        const json = toSafeJson(value);
        expect(json.replaceAll('\n', '')).not.toMatch(UNSAFE);
        expect(JSON.parse(json)).toEqual(value);
      }),
    );
  });
});

describe('formatTable', () => {
  const columns = [
    { title: 'ID', cell: (row: readonly string[]) => row[0] ?? '' },
    { title: 'WEIGHT', cell: (row: readonly string[]) => row[1] ?? '', right: true },
    { title: 'FILE', cell: (row: readonly string[]) => row[2] ?? '' },
  ];

  it('aligns columns left or right', () => {
    expect(
      formatTable(columns, [
        ['J1', '5 g', 'a'],
        ['Job 印', '1200 g', 'b'],
      ]),
    ).toBe(['ID      WEIGHT  FILE', 'J1         5 g  a', 'Job 印  1200 g  b', ''].join('\n'));
  });

  it('keeps rows aligned for arbitrary text', () => {
    const row = fc.tuple(hostile, hostile, fc.constant('|'));
    fc.assert(
      fc.property(fc.array(row, { maxLength: 5 }), (rows) => {
        const lines = formatTable(columns, rows).split('\n');
        expect(lines).toHaveLength(rows.length + 2);
        const offsets = lines.slice(1, -1).map((line) => displayWidth(line.slice(0, line.lastIndexOf('|'))));
        expect(new Set(offsets).size).toBeLessThanOrEqual(1);
      }),
    );
  });

  it.each(['\u0300', '\u0600', 'a\u200d', '\u{1f3fb}', '\u{1f1e9}'])(
    'keeps rows aligned with the combining character %j',
    (cell) => {
      const rows = [[cell, cell, '|'] as const, ['', '', '|'] as const];
      const [, ...lines] = formatTable(columns, rows).trimEnd().split('\n');
      const offsets = lines.map((line) => displayWidth(line.slice(0, line.lastIndexOf('|'))));
      expect(new Set(offsets).size).toBe(1);
    },
  );

  it('handles more rows than the argument limit', () => {
    const rows = Array.from({ length: 200_000 }, (_, n) => [String(n), '1', 'x']);
    expect(formatTable(columns, rows).split('\n')).toHaveLength(200_002);
  });
});

describe('parseGrams', () => {
  it.each([
    ['12.5', 12.5],
    [' 12 ', 12],
    ['.5', 0.5],
    ['1e3', 1000],
    ['-5', -5],
    ['0', 0],
  ])('parses %j as %d', (text, grams) => {
    expect(parseGrams(text)).toBe(grams);
  });

  it.each(['', ' ', '12g', '12,5', '0x10', 'NaN', 'Infinity', '1e999', '--5', '1 2', '1_000'])(
    'rejects %j',
    (text) => {
      expect(parseGrams(text)).toBeNull();
    },
  );

  it('round-trips finite numbers and returns no others', () => {
    fc.assert(
      fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (number) => {
        expect(parseGrams(String(number))).toBe(Number(String(number)));
      }),
    );
    fc.assert(
      fc.property(fc.string(), (text) => {
        const grams = parseGrams(text);
        expect(grams === null || Number.isFinite(grams)).toBe(true);
      }),
    );
  });
});
