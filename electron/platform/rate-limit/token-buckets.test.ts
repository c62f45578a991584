import { expect, it } from 'vitest';
import { TokenBuckets } from './token-buckets.ts';

it('allows each address its burst and then its refill rate', () => {
  const buckets = new TokenBuckets({ burst: 3, perSecond: 2 });
  const countAdmitted = (address: string, now: number) =>
    Array.from({ length: 5 }, () => buckets.tryTake(address, now)).filter(Boolean).length;
  expect(countAdmitted('a', 0)).toBe(3);
  expect(countAdmitted('a', 400)).toBe(0);
  expect(countAdmitted('b', 400)).toBe(3);
  expect(countAdmitted('a', 1_000)).toBe(2);
  expect(countAdmitted('a', 60_000)).toBe(3);
});

it('evicts the least recently used address to bound memory', () => {
  const buckets = new TokenBuckets({ burst: 1, perSecond: 0 });
  expect([buckets.tryTake('first', 0), buckets.tryTake('first', 0)]).toEqual([true, false]);
  for (let n = 0; n < 255; n++) buckets.tryTake(`other ${n}`, 0);
  expect(buckets.tryTake('first', 0)).toBe(false);
  for (let n = 0; n < 256; n++) buckets.tryTake(`another ${n}`, 0);
  expect(buckets.tryTake('first', 0)).toBe(true);
});

it('throttles only the address that overdrew its bucket', () => {
  const buckets = new TokenBuckets({ burst: 100, perSecond: 50 });
  buckets.charge('a', 100, 0);
  expect(buckets.delayFor('a', 0)).toBe(0);
  buckets.charge('a', 100, 0);
  expect([0, 1_500, 2_000].map((now) => buckets.delayFor('a', now))).toEqual([2_000, 500, 0]);
  expect(buckets.delayFor('b', 0)).toBe(0);
});
