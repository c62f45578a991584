import { describe, expect, it } from 'vitest';
import { LatencyWindow } from './latency-window.ts';

describe('LatencyWindow', () => {
  it('returns null without samples', () => {
    expect(new LatencyWindow().summary()).toBeNull();
  });

  it('reports the median and maximum, rounded to 0.1 ms', () => {
    let now = 0;
    const times = new LatencyWindow(() => now);
    for (const ms of [9, 1.26, 3]) times.add(ms);
    expect(times.summary()).toEqual({ medianMs: 3, worstMs: 9 });
    times.add(1.26);
    now = 1_000;
    expect(times.summary()).toEqual({ medianMs: 1.3, worstMs: 9 });
  });

  it('covers only the last minute', () => {
    let now = 0;
    const times = new LatencyWindow(() => now);
    times.add(500);
    now = 60_000;
    times.add(2);
    expect(times.summary()?.worstMs).toBe(500);
    now = 61_000;
    expect(times.summary()).toEqual({ medianMs: 2, worstMs: 2 });
    now = 200_000;
    expect(times.summary()).toBeNull();
  });

  it('keeps a bounded number of samples', () => {
    const times = new LatencyWindow(() => 0);
    times.add(1_000_000);
    for (let n = 0; n < 5_000; n += 1) times.add(n);
    // The maximum outlives its evicted sample.
    expect(times.summary()).toEqual({ medianMs: 4_743, worstMs: 1_000_000 });
  });
});
