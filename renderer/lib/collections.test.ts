import { expect, it } from 'vitest';
import { byId, weakMemo } from './collections.ts';

it('computes once per argument identity', () => {
  let computed = 0;
  const size = weakMemo((set: ReadonlySet<number>) => {
    computed += 1;
    return set.size;
  });
  const single = new Set([1]);
  expect([size(single), size(single), size(new Set([1, 2]))]).toEqual([1, 1, 2]);
  expect(computed).toBe(2);
});

it('sorts ids in natural order', () => {
  const ids = ['P-10', 'P-2', 'P-1'].map((id) => ({ id }));
  expect(ids.sort(byId).map(({ id }) => id)).toEqual(['P-1', 'P-2', 'P-10']);
  expect(byId({ id: 'x' }, { id: 'x' })).toBe(0);
});
