import { expect, it } from 'vitest';
import { migrated } from '../testing/migrated.ts';
import { TO_FORMAT_14 } from './migration.ts';

it("takes a workstation's slicer for PrusaSlicer", () => {
  const shop = migrated(TO_FORMAT_14, { slicers: [{ id: 'node-1', version: '2.9.2' }] });
  expect(shop.rows('slicers')).toEqual([
    { id: 'node-1', programs: [{ name: 'PrusaSlicer', version: '2.9.2', build: '' }], tests: [] },
  ]);
});
