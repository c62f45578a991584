import { describe, expect, it } from 'vitest';
import type { ImportPreview } from '#shared/contract/import-export.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import {
  formatImportResult,
  formatImportFailure,
  formatImportIssue,
  formatFilePosition,
  formatImportPlan,
  toPreviewRows,
} from './format-import.ts';

const planned = (
  fields: Partial<ImportPreview> = {},
  counts: Partial<ImportPreview['counts']> = {},
): ImportPreview => ({
  kind: 'printers',
  sure: true,
  creates: [],
  changes: [],
  errors: [],
  warnings: [],
  ignored: [],
  counts: { creates: 0, changes: 0, same: 0, errors: 0, warnings: 0, ...counts },
  commands: [{ type: 'printer.clear', id: 'P1' }],
  ...fields,
});

describe('import summary', () => {
  it('describes the planned changes', () => {
    const translator = formatImportPlan(ENGLISH, planned({}, { creates: 2, changes: 1, same: 1 }));
    expect(translator).toBe('2 printers will be added, 1 printer will be updated, 1 printer is unchanged.');
  });
  it('says when there is nothing to import', () => {
    expect(formatImportPlan(ENGLISH, planned({ commands: [] }, { same: 3 }))).toMatch(
      /Already up to date: 3 printers/,
    );
    expect(formatImportPlan(ENGLISH, planned({ commands: [] }))).toBe('The file contains nothing to import.');
  });
  it('reports a file-level error', () => {
    const errors = [{ message: 'The file is empty.' }];
    expect(formatImportPlan(ENGLISH, planned({ kind: null, errors }, { errors: 1 }))).toBe(
      'The file is empty.',
    );
  });
  it('explains a failed import', () => {
    const held = { code: 'held', params: { job: 'J1' } } as const;
    const refusal = { code: 'inBatch', params: { at: 2, refusal: held } } as const;
    expect(formatImportFailure(ENGLISH, { kind: 'refused', refusal })).toMatch(
      /changed since the preview\. Nothing was changed because item 3/,
    );
    expect(formatImportFailure(ENGLISH, { kind: 'unavailable' })).toMatch(
      /^Nothing was imported: .* Try again/,
    );
  });
  it('counts validation errors', () => {
    expect(formatImportPlan(ENGLISH, planned({}, { errors: 1 }))).toMatch(/^1 error found/);
    expect(formatImportPlan(ENGLISH, planned({}, { errors: 12 }))).toMatch(/^12 errors found/);
  });
  it('describes a completed import', () => {
    const translator = formatImportResult(ENGLISH, planned({ kind: 'spoolman' }, { creates: 1, changes: 2 }));
    expect(translator).toBe('Imported: 1 record added, 2 records updated.');
  });
});

it('formats positions in a file', () => {
  expect(formatFilePosition(ENGLISH, { line: 3, column: 'Hex' })).toBe('Line 3, Hex');
  expect(formatFilePosition(ENGLISH, { line: 3, column: '17' })).toBe('Line 3, character 17');
  expect(formatFilePosition(ENGLISH, { line: 3, column: null })).toBe('Line 3');
  expect(formatFilePosition(ENGLISH, { path: 'spools[2].price' })).toBe('spools[2].price');
  expect(formatFilePosition(ENGLISH, {})).toBe('');
});

it('lists each record with its name or changed values, in file order', () => {
  const rows = toPreviewRows(
    ENGLISH,
    planned({
      creates: [
        { line: 4, id: 'P9' },
        { line: 2, id: 'PR-0001' },
      ],
      changes: [
        {
          line: 3,
          id: 'P1',
          values: [
            { field: 'nozzlesUm', column: 'Nozzles (mm)', before: [], after: [400], cells: ['', '0.4'] },
            { field: 'retired', column: 'Retired', before: false, after: true, cells: ['no', 'yes'] },
          ],
        },
      ],
      commands: [
        { type: 'printer.create', id: 'P9', maker: 'Voron', model: '2.4' },
        { type: 'printer.edit', id: 'P1', nozzlesUm: [400] },
        { type: 'printer.retire', id: 'P1' },
        { type: 'printer.create', maker: 'Prusa', model: 'MK4S' },
      ],
    }),
  );
  expect(
    rows.map(({ position, id, isNew, description: translator }) => [position, id, isNew, translator]),
  ).toEqual([
    ['Line 2', 'PR-0001', true, 'Prusa MK4S'],
    ['Line 3', 'P1', false, 'Nozzles: none → 0.4 mm · Retired: no → yes'],
    ['Line 4', 'P9', true, 'Voron 2.4'],
  ]);
});

describe('in German', () => {
  const german = createTranslator({ language: 'de', locale: 'de' });
  it('matches verbs to their counts', () => {
    expect(formatImportPlan(german, planned({}, { creates: 2, changes: 1, same: 1 }))).toBe(
      '2 Drucker werden hinzugefügt, 1 Drucker wird geändert, 1 Drucker bleibt unverändert.',
    );
    expect(formatImportResult(german, planned({ kind: 'spools' }, { creates: 40 }))).toBe(
      'Importiert: 40 Spulen hinzugefügt.',
    );
  });
  it('translates an issue by code and falls back to its message', () => {
    const reason = { code: 'notNumber', params: { cell: 'viele' } } as const;
    expect(formatImportIssue(german, { line: 2, message: '“viele” is not a number', reason })).toBe(
      '„viele“ ist keine Zahl',
    );
    expect(formatImportIssue(german, { line: 2, message: 'must be text' })).toBe('must be text');
  });
});
