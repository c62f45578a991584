import { expect, it } from 'vitest';
import { migrated } from '../testing/migrated.ts';
import { TO_FORMAT_13 } from './migration.ts';

it('assumes that a self-clearing printer clears its whole plate', () => {
  const printers = [true, false].map((selfClearing, n) => ({ id: `P${n}`, selfClearing }));
  const rows = migrated(TO_FORMAT_13, { printers }).rows('printers');
  expect(rows.map(({ clears }) => clears)).toEqual(['assumed', undefined]);
});
