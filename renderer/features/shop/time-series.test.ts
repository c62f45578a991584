import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { axisTop, seriesPath } from './time-series.ts';

describe('seriesPath', () => {
  const plot = { width: 23, height: 13, points: 3, max: 50 };

  it('spans the plot from corner to corner', () => {
    expect(seriesPath([0, 25, 50], plot)).toBe('M1.5 11.5h0L11.5 6.5L21.5 1.5');
  });

  it('right-aligns a short series', () => {
    expect(seriesPath([0], plot)).toBe('M21.5 11.5h0');
  });
});

describe('axisTop', () => {
  it('returns a round number', () => {
    expect([10, 11, 20, 21, 50, 51, 1_000].map(axisTop)).toEqual([10, 20, 20, 50, 50, 100, 1_000]);
  });

  it('is between 1 and 2.5 times the value', async () => {
    await fc.assert(
      fc.property(fc.double({ min: 1, max: 1e9, noNaN: true }), (value) => {
        expect(axisTop(value)).toBeGreaterThanOrEqual(value);
        expect(axisTop(value)).toBeLessThanOrEqual(2.5 * value);
      }),
    );
  });
});
