import { expect, it } from 'vitest';
import { createCrashLimiter } from './crash-limiter.ts';

it('allows three reloads a minute', () => {
  let now = 0;
  const shouldReload = createCrashLimiter(() => now);
  const crashAt = (ms: number) => {
    now = ms;
    return shouldReload();
  };
  expect([0, 1_000, 2_000, 3_000].map(crashAt)).toEqual([true, true, true, false]);
  // The earliest crashes have expired by now.
  expect(crashAt(62_500)).toBe(true);
});

it('does not accumulate crashes that are a minute apart', () => {
  let now = 0;
  const shouldReload = createCrashLimiter(() => now);
  for (let n = 0; n < 50; n += 1) {
    now += 60_000;
    expect(shouldReload()).toBe(true);
  }
});
