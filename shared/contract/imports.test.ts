import { describe, expect, it } from 'vitest';
import type { FilePlace } from './files.ts';
import { errorCount, problemErrors } from './imports.ts';

type Told = ReturnType<typeof problemErrors>[number];

describe("import errors", () => {
  it.each<[string, FilePlace, Omit<Told, 'message'>]>([
    [
      'in a cell',
      { line: 3, column: 'Hex', character: 12 },
      { path: 'line 3, Hex', line: 3, column: 'Hex', character: 12 },
    ],
    [
      'outside any column',
      { line: 4, column: '7', character: 7 },
      { path: 'line 4, 7', line: 4, character: 7 },
    ],
    ['in a row', { line: 5, column: null, character: 1 }, { path: 'line 5', line: 5, character: 1 }],
    ['in a record', { path: '[3].density' }, { path: '[3].density' }],
    ['in the whole file', {}, { path: '' }],
  ])("reports the position of an error %s", (_what, place, told) => {
    expect(problemErrors([{ ...place, message: 'x' }])).toEqual([{ message: 'x', ...told }]);
  });

  it("pluralises the error count", () => {
    expect([errorCount(1), errorCount(2)]).toEqual(['the file has one error', 'the file has 2 errors']);
  });
});
