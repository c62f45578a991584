/** Behaviour common to all CSV imports. Each sheet also has its own tests. */
import { describe, expect, it } from 'vitest';
import { SHEET_NAMES } from '../contract/import-export.ts';
import { Tables } from '../domain/state/tables.ts';
import { parseCsv } from './csv.ts';
import { planSteps } from './plan.ts';
import { SHEETS } from './sheets/index.ts';
import { drain } from '../domain/steps.ts';
import { csvOf, planCsv } from './testing/import-csv.ts';
import { commands, error, errors, shop } from './testing/small-shop.ts';

describe('CSV import', () => {
  it('reports every error by line and produces no commands', () => {
    const csv = 'ID,Material,Colour\nF7,PLA,Green\nF8,PLA,green\nF9,,x\n';
    expect(errors('filament', csv)).toEqual([
      error(3, 'Colour', 'filament already appears on line 2'),
      error(4, 'Material', 'is missing'),
    ]);
  });

  it.each<[string, string, ReturnType<typeof error>]>([
    ['only an unknown header', 'Foo\n1\n', error(1, null, 'ID, or Material and Colour')],
    ['a duplicate header', 'ID,Note,id\n', error(1, 'id', '“ID” and “id”')],
    ['a column under two names', 'ID,Note,Comment\n', error(1, 'Comment', '“Note” and “Comment”')],
    ['a duplicate unknown header', 'ID,x,X\n', error(1, 'X', '“x” and “X”')],
    ['too many cells', 'ID,Note\nF1,a,b\n', error(2, null, '3 cells, but the header has 2')],
    ['a duplicate id', 'ID,Note\nF1,a\n\nF1,b\n', error(4, 'ID', 'F1 already appears on line 2')],
    ['no content', '\n\n', error(1, null, 'the file is empty')],
    ['an unclosed quote', 'ID,Note\nF1,"a\n', error(2, '4', 'Missing closing quote')],
    ['a NUL', 'ID,Note\nF1,\0\n', error(2, '4', 'NUL')],
  ])('rejects a file with %s', (_name, csv, expected) => expect(errors('filament', csv)).toEqual([expected]));

  it('treats a header-only file, blank rows and missing cells as no change', () => {
    expect(commands('filament', 'ID,Note')).toEqual([]);
    expect(planCsv('filament', 'ID,Note,Price\n,,\nF1\n', shop()).same).toEqual([{ line: 3, id: 'F1' }]);
  });

  it('plans incrementally without modifying the shop', () => {
    const state = shop();
    const before = csvOf('filament', state) + String(state.archive.activity.length);
    const rows = Array.from({ length: 1_000 }, (_, i) => `PLA,C${i}\n`).join('');
    const steps = planSteps(SHEETS.filament, parseCsv(`Material,Colour\n${rows}`), state);
    expect(steps.next().done).toBe(false);
    expect(drain(steps).commands).toHaveLength(1_000);
    expect(csvOf('filament', state) + String(state.archive.activity.length)).toBe(before);
  });
});

it('an empty shop exports only headers, which import cleanly', () => {
  for (const name of SHEET_NAMES) {
    const csv = csvOf(name, new Tables());
    expect(csv.split('\r\n')).toHaveLength(2);
    const plan = planCsv(name, csv, new Tables());
    expect(plan).toMatchObject({ errors: [], commands: [] });
    expect(plan.columns.filter(({ field }) => field === null)).toEqual([]);
  }
});
