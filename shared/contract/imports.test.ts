import { describe, expect, it } from 'vitest';
import type { FilePosition } from './import-export.ts';
import { formatErrorCount, problemErrors } from './imports.ts';

type ProblemError = ReturnType<typeof problemErrors>[number];

describe('import errors', () => {
  it.each<[string, FilePosition, Omit<ProblemError, 'message'>]>([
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
  ])('reports the position of an error %s', (_what, position, expected) => {
    expect(problemErrors([{ ...position, message: 'x' }])).toEqual([{ message: 'x', ...expected }]);
  });

  it('pluralises the error count', () => {
    expect([formatErrorCount(1), formatErrorCount(2)]).toEqual([
      'the file has one error',
      'the file has 2 errors',
    ]);
  });
});
