import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Columns, parseGrams, formatTable, escapeText, toSafeJson, displayWidth } from './format.ts';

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

  it('leaves no control characters in text', async () => {
    await fc.assert(
      fc.property(hostile, (text) => {
        expect(escapeText(text)).not.toMatch(UNSAFE);
      }),
    );
  });

  it('leaves no control characters in JSON, and preserves its value', async () => {
    await fc.assert(
      fc.property(fc.array(fc.record({ id: hostile }), { maxLength: 3 }), (value) => {
        const json = toSafeJson(value);
        expect(json.replaceAll('\n', '')).not.toMatch(UNSAFE);
        expect(JSON.parse(json)).toEqual(value);
      }),
    );
  });
});

describe('formatTable', () => {
  const columns: Columns<readonly string[]> = {
    ID: (row) => row[0],
    WEIGHT: { right: (row) => row[1] },
    FILE: (row) => row[2],
  };

  it('shows a field according to its type and the unit in its name', () => {
    const rows = [
      { netMg: 1_500, priceCents: null, sizeBytes: 2_000, count: 7, isOn: true, tags: ['a', 'b'] },
      { netMg: 1_000_000, priceCents: null, sizeBytes: 12_000, count: 10, isOn: false, tags: [] },
    ];
    expect(
      formatTable(rows, {
        NET: 'netMg',
        PRICE: 'priceCents',
        SIZE: 'sizeBytes',
        N: 'count',
        ON: 'isOn',
        TAGS: 'tags',
      }).split('\n'),
    ).toEqual([
      '   NET  PRICE   SIZE   N  ON   TAGS',
      ' 1.5 g      –   2 kB   7  yes  a, b',
      '1000 g      –  12 kB  10  no   –',
      '',
    ]);
  });

  it('aligns columns left or right', () => {
    expect(
      formatTable(
        [
          ['J1', '5 g', 'a'],
          ['Job 印', '1200 g', 'b'],
        ],
        columns,
      ),
    ).toBe(['ID      WEIGHT  FILE', 'J1         5 g  a', 'Job 印  1200 g  b', ''].join('\n'));
  });

  it('keeps rows aligned for arbitrary text', async () => {
    const row = fc.tuple(hostile, hostile, fc.constant('|'));
    await fc.assert(
      fc.property(fc.array(row, { maxLength: 5 }), (rows) => {
        const lines = formatTable(rows, columns).split('\n');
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
      const [, ...lines] = formatTable(rows, columns).trimEnd().split('\n');
      const offsets = lines.map((line) => displayWidth(line.slice(0, line.lastIndexOf('|'))));
      expect(new Set(offsets).size).toBe(1);
    },
  );

  it('handles more rows than the argument limit', () => {
    const rows = Array.from({ length: 200_000 }, (_, n) => [String(n), '1', 'x']);
    expect(formatTable(rows, columns).split('\n')).toHaveLength(200_002);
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

  it('round-trips finite numbers and returns no others', async () => {
    await fc.assert(
      fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (number) => {
        expect(parseGrams(String(number))).toBe(Number(String(number)));
      }),
    );
    await fc.assert(
      fc.property(fc.string(), (text) => {
        const grams = parseGrams(text);
        expect(grams === null || Number.isFinite(grams)).toBe(true);
      }),
    );
  });
});
