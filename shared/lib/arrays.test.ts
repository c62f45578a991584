import { describe, expect, it } from 'vitest';
import { distinct, distinctBy, partitionPoint, sum, sumBy } from './arrays.ts';

describe('sum and sumBy', () => {
  it('are 0 for nothing', () => {
    expect(sum([])).toBe(0);
    expect(sumBy([], () => 1)).toBe(0);
  });

  it('add from first to last', () => {
    expect(sum(new Set([0.1, 0.2, 0.3]))).toBe(0.6000000000000001);
    expect(sumBy([0.1, 0.2, 0.3], (value) => value)).toBe(0.6000000000000001);
    expect(sum([0.3, 0.2, 0.1])).toBe(0.6);
  });

  it('add up a field only if it is always a number', () => {
    const spools = [
      { mg: 2, cents: null },
      { mg: 3, cents: 1 },
    ];
    expect(sumBy(spools, 'mg')).toBe(5);
    // @ts-expect-error The field can be null.
    sumBy(spools, 'cents');
  });
});

describe('distinct and distinctBy', () => {
  it('keep the first of each, in order', () => {
    expect(distinct(['b', 'a', 'b', 'c'])).toEqual(['b', 'a', 'c']);
    expect(distinctBy(['b1', 'a1', 'b2', 'c1'], (text) => text[0])).toEqual(['b1', 'a1', 'c1']);
  });
});

describe('partitionPoint', () => {
  const sorted = [1, 3, 3, 5];

  it('finds the first item that is not before the target', () => {
    const indexes = [0, 3, 4, 6].map((target) => partitionPoint(sorted, (item) => item < target));
    expect(indexes).toEqual([0, 1, 3, 4]);
  });

  it('ignores the items before the start', () => {
    expect(partitionPoint(sorted, (item) => item < 3, 2)).toBe(2);
  });
});
