import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { wallLayout, wallPages } from './wall-selectors.ts';

const TELEVISION = { width: 1880, height: 990 };

describe('wallLayout', () => {
  it('shows up to 24 tiles on a television and enlarges fewer', () => {
    expect(wallLayout(24, TELEVISION)).toMatchObject({ columns: 6, rows: 4 });
    expect(wallLayout(60, TELEVISION)).toEqual(wallLayout(24, TELEVISION));
    const six = wallLayout(6, TELEVISION);
    const full = wallLayout(24, TELEVISION);
    expect(six).toMatchObject({ columns: 3, rows: 2 });
    expect(six.scale).toBeGreaterThan(1.9 * full.scale);
  });

  it('shows as many tiles as fit a small window, and at least one', () => {
    expect(wallLayout(24, { width: 1232, height: 700 })).toMatchObject({ columns: 4, rows: 3 });
    expect(wallLayout(24, { width: 368, height: 700 })).toMatchObject({ columns: 1, rows: 3 });
    expect(wallLayout(24, { width: 100, height: 50 })).toEqual({ columns: 1, rows: 1, scale: 1 });
  });

  it('paginates so that every page fits and each printer appears once', async () => {
    const side = fc.integer({ min: 1, max: 4_000 });
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 200 }), side, side, (count, width, height) => {
        const layout = wallLayout(count, { width, height });
        const ids = Array.from({ length: count }, (_, n) => `P-${n}`);
        const pages = wallPages(ids, layout);
        expect(pages.flat()).toEqual(ids);
        expect(pages.length).toBeGreaterThan(0);
        for (const page of pages) expect(page.length).toBeLessThanOrEqual(layout.columns * layout.rows);
      }),
    );
  });
});
