import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Heap } from './heap.ts';

it('gives up the least item, whatever was added and removed before', async () => {
  await fc.assert(
    fc.property(fc.array(fc.option(fc.integer({ min: 0, max: 20 })), { size: 'medium' }), (steps) => {
      const heap = new Heap<number>((a, b) => a < b);
      const items: number[] = [];
      for (const item of steps)
        if (item === null) expect(heap.pop()).toBe(items.sort((a, b) => a - b).shift());
        else {
          heap.push(item);
          items.push(item);
        }
      expect([...items, null].map(() => heap.pop())).toEqual([...items.sort((a, b) => a - b), undefined]);
    }),
  );
});
