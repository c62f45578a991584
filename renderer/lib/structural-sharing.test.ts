import { expect, it } from 'vitest';
import { shareStructure } from './structural-sharing.ts';

const before = { id: 'a', loaded: ['S-1', null], of: { deep: [1, 2] }, note: '' };

it('returns the previous value if the new one is deeply equal', () => {
  expect(shareStructure(before, structuredClone(before))).toBe(before);
});

it('reuses equal parts and replaces changed ones', () => {
  const result = shareStructure(before, { ...structuredClone(before), loaded: ['S-1', 'S-2'], note: 'hot' });
  expect(result).toEqual({ ...before, loaded: ['S-1', 'S-2'], note: 'hot' });
  expect(result.of).toBe(before.of);
  expect(result.loaded).not.toBe(before.loaded);
});

it.each([
  ['an added key', { a: 1 }, { a: 1, b: undefined }],
  ['a removed key', { a: 1, b: undefined }, { a: 1 }],
  ['a replaced key', { a: undefined }, { b: undefined }],
  ['a shorter list', [1, 2], [1]],
  ['an array replacing an object', { 0: 'a' }, ['a']],
  ['null replacing an object', { a: 1 }, null],
  ['an object replacing null', null, { a: 1 }],
])('detects %s', (_, previous, next) => {
  const result: unknown = shareStructure<unknown>(previous, next);
  expect(result).toEqual(next);
  expect(result).not.toBe(previous);
});

it('treats Object.prototype names as ordinary keys', () => {
  const next = JSON.parse('{"__proto__": {"a": 1}}') as object;
  expect(Object.keys(shareStructure({}, next))).toEqual(['__proto__']);
  expect(shareStructure({ toString: 1 }, { valueOf: 1 })).toEqual({ valueOf: 1 });
});
