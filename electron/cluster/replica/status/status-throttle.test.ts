import { describe, expect, it } from 'vitest';
import { StatusThrottle } from './status-throttle.ts';

const at = (applied: number) => ({ applied, damaged: false });

describe('StatusThrottle', () => {
  it('is due after every change', () => {
    const throttle = new StatusThrottle();
    expect([1, 2, 3, 1].map((applied) => throttle.isDue(at(applied)))).toEqual([true, true, true, true]);
    expect(throttle.isDue({ applied: 1, damaged: true })).toBe(true);
  });

  it('is due every 120th call while nothing changes', () => {
    const throttle = new StatusThrottle();
    const results = Array.from({ length: 241 }, () => throttle.isDue(at(1)));
    expect(results.flatMap((isDue, time) => (isDue ? [time] : []))).toEqual([0, 120, 240]);
  });

  it('is due again after a reset', () => {
    const throttle = new StatusThrottle();
    throttle.isDue(at(1));
    throttle.reset();
    expect([throttle.isDue(at(1)), throttle.isDue(at(1))]).toEqual([true, false]);
  });
});
