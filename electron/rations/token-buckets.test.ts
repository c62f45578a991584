import { expect, it } from 'vitest';
import { TokenBuckets } from './token-buckets.ts';

it("allows each address its burst and then its refill rate", () => {
  const limit = new TokenBuckets({ burst: 3, perSecond: 2 });
  const tries = (address: string, now: number) =>
    Array.from({ length: 5 }, () => limit.admits(address, now)).filter(Boolean).length;
  expect(tries('a', 0)).toBe(3);
  expect(tries('a', 400)).toBe(0);
  expect(tries('b', 400)).toBe(3);
  expect(tries('a', 1_000)).toBe(2);
  expect(tries('a', 60_000)).toBe(3);
});

it("evicts the least recently used address to bound memory", () => {
  const limit = new TokenBuckets({ burst: 1, perSecond: 0 });
  expect([limit.admits('first', 0), limit.admits('first', 0)]).toEqual([true, false]);
  for (let n = 0; n < 255; n++) limit.admits(`other ${n}`, 0);
  expect(limit.admits('first', 0)).toBe(false);
  for (let n = 0; n < 256; n++) limit.admits(`another ${n}`, 0);
  expect(limit.admits('first', 0)).toBe(true);
});

it("throttles only the address that overdrew its bucket", () => {
  const buckets = new TokenBuckets({ burst: 100, perSecond: 50 });
  buckets.charge('a', 100, 0);
  expect(buckets.waitOf('a', 0)).toBe(0);
  buckets.charge('a', 100, 0);
  expect([0, 1_500, 2_000].map((now) => buckets.waitOf('a', now))).toEqual([2_000, 500, 0]);
  expect(buckets.waitOf('b', 0)).toBe(0);
});
