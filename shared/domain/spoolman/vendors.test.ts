import { expect, it } from 'vitest';
import { ShopFixture, spool } from '../testing/shop-fixture.ts';
import { plainArticle } from './filaments.ts';
import { vendorOf } from '../filaments/spoolman-ids.ts';

/** Vendors 1 and 2 are both Acme, and 3 has no name. Each has the same filament. */
function setUp() {
  const shop = new ShopFixture();
  for (const [index, name] of ['Acme', 'ACME', ''].entries())
    shop.do(
      { type: 'spoolman.addVendor', name },
      { type: 'spoolman.addFilament', vendor: index + 1, material: 'PLA', colour: 'Red', article: 'R1' },
    );
  const filaments = () => [...shop.filaments.values()];
  const vendors = () =>
    filaments().map((filament) => vendorOf(filament, (key) => shop.vendors.get(key))?.spoolmanId);
  return { shop, filaments, vendors };
}

it('keeps vendors apart whose names are empty or repeated', () => {
  const { shop, filaments, vendors } = setUp();
  expect(vendors()).toEqual([1, 2, 3]);
  shop.do(
    { type: 'spoolman.updateVendor', vendor: 1, name: '' },
    { type: 'spoolman.updateVendor', vendor: 3, name: 'Acme' },
  );
  expect(vendors()).toEqual([1, 2, 3]);
  expect(filaments().map(({ maker }) => maker)).toEqual(['', 'ACME', 'Acme']);
});

it('gives a maker the oldest vendor that is left with its name', () => {
  const { shop, vendors } = setUp();
  shop.do({ type: 'spoolman.deleteVendor', vendor: 1 }, spool('S1', {}, { maker: 'acme', material: 'ABS' }));
  shop.do({ type: 'filament.edit', id: 'F-0003', maker: 'Zeta' });
  expect(vendors()).toEqual([undefined, 2, 4, 2]);
});

it('tells identical filaments apart by an article number that clients do not see', () => {
  const { shop, filaments } = setUp();
  const articles = () => filaments().map(({ article }) => article);
  expect(articles()).toEqual(['R1', 'R1 (F-0002)', 'R1']);
  shop.do(
    { type: 'spoolman.deleteVendor', vendor: 1 },
    { type: 'filament.edit', id: 'F-0001', priceCents: 1 },
  );
  shop.do({ type: 'spoolman.updateFilament', id: 'F-0002', colour: 'Blue' });
  expect(articles()).toEqual(['R1 (F-0001)', 'R1', 'R1']);
  expect(filaments().map(plainArticle)).toEqual(['R1', 'R1', 'R1']);
});
