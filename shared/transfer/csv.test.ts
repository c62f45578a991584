import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { startStopwatch } from '../testing/stopwatch.ts';
import {
  type CsvSyntaxError,
  type CsvRow,
  detectDelimiter,
  DELIMITERS,
  MAX_ROW,
  unescapeFormula,
  parseCsv,
  writeCsv,
} from './csv.ts';

const cells = (text: string) => [...parseCsv(text)].map((row) => (row.kind === 'row' ? row.cells : row));
const lines = (text: string) => [...parseCsv(text)].map(({ line }) => line);
const fault = (text: string): CsvRow | CsvSyntaxError | undefined => [...parseCsv(text)].at(-1);

describe('parseCsv', () => {
  it.each([
    ['plain', (length: number) => 'x'.repeat(length)],
    ['quoted', (length: number) => `"${'x'.repeat(length - 2)}"`],
    ['escaped quote', (length: number) => `"${'x'.repeat(length - 4)}"""`],
    ['empty cells', (length: number) => ','.repeat(length)],
  ])('accepts rows up to MAX_ROW and rejects longer ones: %s', (_what, row) => {
    expect(lines(`a,b\n${row(MAX_ROW)}\nc`)).toEqual([1, 2, 3]);
    for (const more of [1, 2, 3])
      expect(fault(`a,b\n${row(MAX_ROW + more)}\nc`)).toMatchObject({
        line: 2,
        reason: { code: 'rowTooLong' },
      });
  });

  it('accepts CRLF, LF and CR, with or without a final line break', () => {
    for (const end of ['\r\n', '\n', '\r']) {
      expect(cells(`a,b${end}1,2${end}`)).toEqual([
        ['a', 'b'],
        ['1', '2'],
      ]);
      expect(cells(`a,b${end}1,2`)).toEqual([
        ['a', 'b'],
        ['1', '2'],
      ]);
    }
  });

  it('preserves delimiters, quotes and line breaks in quoted cells', () => {
    expect(cells('a,b\n"1,""2""\r\n3","4"')).toEqual([
      ['a', 'b'],
      ['1,"2"\r\n3', '4'],
    ]);
  });

  it('keeps empty cells, including trailing ones', () => {
    expect(cells('a,b,\n,,\n"",x,')).toEqual([
      ['a', 'b', ''],
      ['', '', ''],
      ['', 'x', ''],
    ]);
  });

  it('reports the starting line of rows with multi-line cells', () => {
    expect(lines('a\n"1\r\n2\r3\n4"\n5\n\n7')).toEqual([1, 2, 6, 7, 8]);
  });

  it('drops a byte order mark', () => {
    expect(cells('\uFEFF"a",b')).toEqual([['a', 'b']]);
  });

  it.each([
    ['a,b;c,d', ','],
    ['a;b;c,d', ';'],
    ['a\tb\n1;2;3;4', '\t'],
    ['"a,b,c";d', ';'],
    ['a', ','],
    ['', ','],
  ])('detects the delimiter of %j as %j', (text, delimiter) => expect(detectDelimiter(text)).toBe(delimiter));

  it('reports an unclosed quote at the opening quote', () => {
    expect(fault('a,b\n1,"2\n3')).toMatchObject({ kind: 'fault', line: 2, column: 3 });
  });

  it('reports the position of a stray quote', () => {
    expect(fault('a,b\r\n1,2"3"')).toMatchObject({ kind: 'fault', line: 2, column: 4 });
    expect(fault('"a" ,b')).toMatchObject({ kind: 'fault', line: 1, column: 4 });
  });

  it('reports the position of a NUL, even inside quotes', () => {
    expect(fault('\uFEFFa\n"b\0"')).toMatchObject({ kind: 'fault', line: 2, column: 3 });
  });

  it('keeps cells and positions wherever a chunk boundary falls in a row', () => {
    const row = '"ä""\r\n😀",b\r\n';
    for (let padding = 1; padding <= row.length; padding++) {
      const [, ...rows] = parseCsv(`${'x'.repeat(3_000 + padding)}\n${row.repeat(200)}ä,"`);
      expect(rows.pop()).toMatchObject({ line: 402, column: 3, reason: { code: 'unclosedQuote' } });
      expect(rows.map((parsed) => parsed.kind === 'row' && [parsed.cells, parsed.positionOf(1)])).toEqual(
        Array.from({ length: 200 }, (_, n) => [['ä"\r\n😀', 'b'], { line: 2 * n + 3, column: 5 }]),
      );
    }
  });

  it('yields the rows before a syntax error', () => {
    expect(cells('a\n1\n2"')).toMatchObject([['a'], ['1'], { kind: 'fault', line: 3 }]);
  });
});

describe('writeCsv', () => {
  const csvCell = (text: string) => [...writeCsv([[text]])].join('').slice(0, -2);

  it('escapes formulas but not plain numbers', () => {
    const written = ['=1', '+1', '-x', '@a', '-5', '-0.25', 'a=b', "'=1", "'a"].map(csvCell);
    expect(written).toEqual(["'=1", "'+1", "'-x", "'@a", '-5', '-0.25', 'a=b', "''=1", "'a"]);
    expect(csvCell('\tx')).toBe('"\'\tx"');
    expect(csvCell('\rx')).toBe('"\'\rx"');
  });

  it('quotes cells with any delimiter, a quote or surrounding whitespace', () => {
    expect(['a', 'a b', ' a', 'a,', 'a;', 'a\t', 'a"'].map(csvCell)).toEqual([
      'a',
      'a b',
      '" a"',
      '"a,"',
      '"a;"',
      '"a\t"',
      '"a"""',
    ]);
  });
});

// Biased towards characters that are special in CSV or spreadsheets.
const text = fc.string({
  unit: fc.oneof(
    fc.constantFrom("'", '=', '+', '-', '@', '"', ',', ';', '\t', '\r', '\n', '5', '.', ' '),
    fc.string({ unit: 'grapheme', minLength: 1, maxLength: 1 }),
  ),
  maxLength: 8,
});
const table = fc
  .integer({ min: 1, max: 4 })
  .chain((width) =>
    fc.array(fc.array(text, { minLength: width, maxLength: width }), { minLength: 1, maxLength: 6 }),
  );

it('round-trips any table with any delimiter', async () => {
  await fc.assert(
    fc.property(table, fc.constantFrom(...DELIMITERS), (rows, delimiter) => {
      const csv = [...writeCsv(rows, delimiter)].join('');
      const explicit = delimiter === ',' || (rows[0]?.length ?? 0) > 1 ? undefined : delimiter;
      const read = [...parseCsv(csv, explicit)].map((row) =>
        row.kind === 'row' ? row.cells.map(unescapeFormula) : row,
      );
      expect(read).toEqual(rows);
    }),
    { numRuns: 500 },
  );
});

it('streams 100,000 rows and can stop early', () => {
  const csv = `a,b,c\n${'S-0001,"a ""quoted"" cell",12.5\n'.repeat(100_000)}`;
  const spentMs = startStopwatch();
  let rows = 0;
  for (const row of parseCsv(csv)) rows += row.kind === 'row' ? 1 : 0;
  expect(rows).toBe(100_001);
  expect(spentMs()).toBeLessThan(5_000);
  const stream = parseCsv(csv);
  expect(stream.next().value).toMatchObject({ line: 1 });
  stream.return(undefined);
});
