import { expect, it } from 'vitest';
import { migrated } from '../testing/migrated.ts';
import { TO_FORMAT_13 } from './migration.ts';

it("renames a store's lists of orders, also while they are null", () => {
  const stores = [
    { id: 'A', settings: {}, earlier: ['1', '2'], chosen: ['3'] },
    { id: 'B', settings: {}, earlier: null, chosen: null },
  ];
  const rows = migrated(TO_FORMAT_13, { stores }).rows('stores');
  expect(rows).toMatchObject([
    { preexistingOrderRefs: ['1', '2'], orderRefsToImport: ['3'] },
    { preexistingOrderRefs: null, orderRefsToImport: null },
  ]);
  expect(rows.filter((store) => 'earlier' in store || 'chosen' in store)).toEqual([]);
});
