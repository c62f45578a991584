import { describe, expect, it } from 'vitest';
import type { ImportResponse } from '#shared/contract/imports.ts';
import { formatFileErrors, formatImport } from './import-export.ts';

const EMPTY: ImportResponse = {
  kind: 'spools',
  applied: false,
  counts: { creates: 0, changes: 0, same: 0, errors: 0, warnings: 0 },
  creates: [],
  changes: [],
  errors: [],
  warnings: [],
  ignored: [],
};

describe('formatImport', () => {
  it('lists the rows of a dry run in file order', () => {
    const result: ImportResponse = {
      ...EMPTY,
      counts: { creates: 2, changes: 1, same: 4, errors: 0, warnings: 0 },
      creates: [
        { line: 5, id: 'X1', generated: false },
        { line: 2, id: 'S-0007', generated: true },
      ],
      changes: [{ line: 3, id: 'S2' }],
      ignored: ['Shelf height'],
    };
    expect(formatImport('s.csv', result)).toBe(
      [
        's.csv contains spools: 2 to add, 1 to update, 4 unchanged.',
        '',
        'LINE  ACTION  ID',
        '2     add     S-0007 (or next free ID)',
        '3     update  S2',
        '5     add     X1',
        '',
        'Ignored unknown columns: Shelf height',
        '',
        'Dry run: nothing was changed.',
        '',
      ].join('\n'),
    );
  });

  it('marks the orders that are saved as cancelled', () => {
    const creates = ['7', '8'].map((number, n) => ({ line: n + 2, id: `O-${number}`, number }));
    const result = { ...EMPTY, applied: true, counts: { ...EMPTY.counts, creates: 2 }, creates };
    expect(formatImport('o.csv', result, ['8'])).toMatch(/2 +added +O-7\n3 +added as cancelled +O-8\n/);
  });

  it('shows warnings and counts omitted rows', () => {
    const result: ImportResponse = {
      ...EMPTY,
      kind: 'spoolman',
      applied: true,
      counts: { creates: 900, changes: 0, same: 1, errors: 0, warnings: 3 },
      creates: [{ path: '[0].filament', id: 'F-SM-1' }],
      warnings: [{ path: '[0].comment', message: 'only the first 500 characters are kept' }],
    };
    expect(formatImport('a\u001b.json', result)).toBe(
      [
        'Imported a\\u{1b}.json: 900 added, 0 updated, 1 unchanged.',
        '',
        'PATH          ACTION  ID',
        '[0].filament  added   F-SM-1',
        '… and 899 more',
        '',
        'a\\u{1b}.json: [0].comment: only the first 500 characters are kept',
        '… and 2 more',
        '',
      ].join('\n'),
    );
  });
});

it('formats errors as file:line:column', () => {
  const errors = [
    { line: 3, character: 12, column: 'Hex', path: 'line 3, Hex', message: 'must be a colour' },
    { line: 4, character: 7, path: 'line 4, 7', message: 'Missing closing quote.' },
    { line: 5, path: 'line 5', message: 'still has spools' },
    { path: '[3].density', message: 'must be a number' },
    { path: '', message: 'Split it.' },
  ];
  expect(formatFileErrors('f.csv', errors).split('\n')).toEqual([
    'f.csv:3:12: Hex: must be a colour',
    'f.csv:4:7: Missing closing quote.',
    'f.csv:5: still has spools',
    'f.csv: [3].density: must be a number',
    'f.csv: Split it.',
    '',
  ]);
});
