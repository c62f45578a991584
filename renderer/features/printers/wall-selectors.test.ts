import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ShopTables } from '../../../shared/domain/state/tables.ts';
import { aJob, aPrint, aPrinter, table } from '../../test/support/records.ts';
import { wallLayout, wallOrder, wallPages, wallStateOf } from './wall-selectors.ts';
import { livePrinter } from '../../store/live/live-state.ts';

const TELEVISION = { width: 1880, height: 990 };

const shop = Object.assign(new ShopTables(), {
  printers: table(
    aPrinter({ id: 'A-mends', state: 'maintenance', group: 'Hall' }),
    aPrinter({ id: 'B-free' }),
    aPrinter({ id: 'C-prints', print: 'P-1', group: 'Hall' }),
    aPrinter({ id: 'D-is-over', print: 'P-2' }),
    aPrinter({ id: 'E-plate', state: 'plate' }),
    aPrinter({ id: 'F-failed', state: 'plate' }),
    aPrinter({ id: 'G-gone', retired: true }),
  ),
  jobs: table(aJob({ id: 'J-1', estimateSeconds: 100 }), aJob({ id: 'J-2', estimateSeconds: 10 })),
  prints: table(
    aPrint({ id: 'P-1', job: 'J-1', printer: 'C-prints', startedAt: 0 }),
    aPrint({ id: 'P-2', job: 'J-2', printer: 'D-is-over', startedAt: 0 }),
    aPrint({ id: 'P-3', printer: 'F-failed', endedAt: 5, outcome: 'failed' }),
  ),
});

const live = { tables: shop, statuses: new Map<string, never>() };

describe('wallOrder', () => {
  it('puts printers that need attention first and omits retired ones', () => {
    expect(wallOrder(live, null, 20_000)).toEqual([
      'F-failed',
      'E-plate',
      'D-is-over',
      'C-prints',
      'B-free',
      'A-mends',
    ]);
  });

  it('filters by group and ignores an unknown group', () => {
    expect(wallOrder(live, 'Hall', 0)).toEqual(['C-prints', 'A-mends']);
    expect(wallOrder(live, 'Cellar', 0)).toHaveLength(6);
  });

  it('detects a failed print on the plate', () => {
    expect(wallStateOf(livePrinter(live, shop.printers.get('F-failed')!), shop)).toBe('failed');
    expect(wallStateOf(livePrinter(live, shop.printers.get('E-plate')!), shop)).toBe('plate');
  });
});

describe('wallLayout', () => {
  it('shows up to 24 tiles on a television and enlarges fewer', () => {
    expect(wallLayout(24, TELEVISION)).toMatchObject({ columns: 6, rows: 4 });
    expect(wallLayout(60, TELEVISION)).toEqual(wallLayout(24, TELEVISION));
    const [six, full] = [wallLayout(6, TELEVISION), wallLayout(24, TELEVISION)];
    expect(six).toMatchObject({ columns: 3, rows: 2 });
    expect(six.scale).toBeGreaterThan(1.9 * full.scale);
  });

  it('shows as many tiles as fit a small window, and at least one', () => {
    expect(wallLayout(24, { width: 1232, height: 700 })).toMatchObject({ columns: 4, rows: 3 });
    expect(wallLayout(24, { width: 368, height: 700 })).toMatchObject({ columns: 1, rows: 3 });
    expect(wallLayout(24, { width: 100, height: 50 })).toEqual({ columns: 1, rows: 1, scale: 1 });
  });

  it('paginates so that every page fits and each printer appears once', () => {
    const side = fc.integer({ min: 1, max: 4_000 });
    fc.assert(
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
