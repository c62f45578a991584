import { expect, it } from 'vitest';
import { job, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { matchesTerms } from './search.ts';

it('finds a job by any of its materials or their spools', () => {
  const materials = [
    { material: 'PLA', weightMg: 70_000 },
    { material: 'PETG', weightMg: 20_000 },
    { spool: 'S-1', weightMg: 10_000 },
  ];
  const shop = new ShopFixture().do(spool('S-1', {}, { material: 'PVA' }), job('J', { materials }));
  const { prints, spools, filaments } = shop;
  const finds = (term: string) =>
    matchesTerms(shop.job('J'), [term], { prints, spools, filaments, printerName: String });
  expect(['petg', 's-1', 'pva', 'asa'].filter(finds)).toEqual(['petg', 's-1', 'pva']);
});
