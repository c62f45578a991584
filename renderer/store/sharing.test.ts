import { expect, it } from 'vitest';
import { sharing } from './sharing.ts';

const before = { id: 'a', loaded: ['S-1', null], of: { deep: [1, 2] }, note: '' };

it("returns the previous value if the new one is deeply equal", () => {
  expect(sharing(before, structuredClone(before))).toBe(before);
});

it("reuses equal parts and replaces changed ones", () => {
  const now = sharing(before, { ...structuredClone(before), loaded: ['S-1', 'S-2'], note: 'hot' });
  expect(now).toEqual({ ...before, loaded: ['S-1', 'S-2'], note: 'hot' });
  expect(now.of).toBe(before.of);
  expect(now.loaded).not.toBe(before.loaded);
});

it.each([
  ['an added key', { a: 1 }, { a: 1, b: undefined }],
  ['a removed key', { a: 1, b: undefined }, { a: 1 }],
  ['a replaced key', { a: undefined }, { b: undefined }],
  ['a shorter list', [1, 2], [1]],
  ['an array replacing an object', { 0: 'a' }, ['a']],
  ['null replacing an object', { a: 1 }, null],
  ['an object replacing null', null, { a: 1 }],
])("detects %s", (_, known, told) => {
  const now: unknown = sharing<unknown>(known, told);
  expect(now).toEqual(told);
  expect(now).not.toBe(known);
});

it("treats Object.prototype names as ordinary keys", () => {
  const told = JSON.parse('{"__proto__": {"a": 1}}') as object;
  expect(Object.keys(sharing({}, told))).toEqual(['__proto__']);
  expect(sharing({ toString: 1 }, { valueOf: 1 })).toEqual({ valueOf: 1 });
});
