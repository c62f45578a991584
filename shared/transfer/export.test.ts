import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { FORMAT } from '../contract/format.ts';
import { fuzzRuns } from '../testing/depth.ts';
import { Tables } from '../domain/state/tables.ts';
import { jobViews } from '../domain/testing/records.ts';
import { exportShop } from './export.ts';
import { shopOf, shops } from './testing/shops.ts';

const parseExport = (shop: Tables) => JSON.parse([...exportShop(shop)].join('')) as Record<string, unknown>;

it('exports an empty shop', () => {
  expect(parseExport(new Tables())).toEqual({
    format: 'printraft-export',
    version: FORMAT,
    settings: [],
    filaments: [],
    spools: [],
    printers: [],
    tasks: [],
    jobs: [],
    prints: [],
    files: [],
    activity: [],
    parts: [],
    products: [],
    orders: [],
  });
});

it('includes every record in full', async () => {
  await fc.assert(
    fc.property(shops, (shop) => {
      const { filaments, spools, printers, jobs, prints, activity } = parseExport(shop);
      expect(filaments).toEqual([...shop.filaments.values()]);
      expect(spools).toEqual([...shop.spools.values()]);
      expect(printers).toEqual([...shop.printers.values()]);
      expect(jobs).toEqual(jobViews(shop));
      expect(prints).toEqual([...shop.prints.values()]);
      expect(activity).toHaveLength(shop.archive.activity.length);
    }),
    { numRuns: fuzzRuns(50) },
  );
});

it('includes the latest version of each archived record once, in bounded chunks', () => {
  const shop = shopOf([
    { type: 'printer.create', id: 'P', maker: 'a', model: 'b' },
    {
      type: 'spool.create',
      id: 'S',
      filament: { product: { material: 'PLA', colour: 'Red' } },
      totalMg: 999,
      remainingMg: 999,
    },
    ...Array.from({ length: 205 }, (_, i) => `J${i}`).flatMap((id) => [
      { type: 'job.create', id, printer: 'P', spool: 'S', file: 'a.gcode', weightMg: 1 } as const,
      { type: 'job.start', id, cleared: true } as const,
      { type: 'job.finish', id } as const,
    ]),
    { type: 'job.edit', id: 'J0', note: 'found again' },
  ]);
  const { jobs, prints, activity } = parseExport(shop) as Record<string, { id: string; note?: string }[]>;
  expect(new Set(jobs?.map(({ id }) => id)).size).toBe(205);
  expect(jobs).toHaveLength(205);
  expect(prints).toHaveLength(205);
  expect(activity).toHaveLength(3 + 3 * 205);
  expect(jobs?.find(({ id }) => id === 'J0')?.note).toBe('found again');
  const chunks = [...exportShop(shop)];
  expect(chunks.length).toBeGreaterThan(3);
  expect(Math.max(...chunks.map(({ length }) => length))).toBeLessThan(40_000);
});
