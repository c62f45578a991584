import { expect, it } from 'vitest';
import type { PrintSearch } from '../contract/print-search.ts';
import { job, printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { exportFile } from './export-file.ts';

const shop = new ShopFixture().do(printer('P'), spool('S'));
for (const [id, customer] of [
  ['lid', 'Northwind'],
  ['box', 'Northwind'],
  ['clip', 'Contoso'],
] as const)
  shop.do(
    job(id, { customer }),
    { type: 'job.start', id, printer: 'P', spool: 'S', cleared: true },
    { type: 'job.finish', id },
  );

it.each<[PrintSearch, string[]]>([
  [{}, ['P-0001', 'P-0002', 'P-0003']],
  [{ q: 'northwind' }, ['P-0001', 'P-0002']],
  [{ q: ' BOX northwind ' }, ['P-0002']],
  [{ view: 'noJob' }, []],
])('exports the prints that %j finds', (prints, ids) => {
  const text = [...exportFile({ prints }, shop).parts].join('');
  expect(text.match(/^P-\d+/gm) ?? []).toEqual(ids);
});
