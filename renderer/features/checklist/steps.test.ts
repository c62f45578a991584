import { expect, it } from 'vitest';
import type { Purpose } from '#shared/domain/settings/schema.ts';
import { connect, reportsOf, tray } from '#shared/domain/testing/connected.ts';
import { user } from '#shared/domain/testing/people.ts';
import { job, printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { reportedSpools } from '../filament/reported-spools.ts';
import { isAddingCatalogue, setupSteps, startedByHand } from './steps.ts';

const shopFor = (purpose: Purpose) => new ShopFixture().do({ type: 'settings.edit', purpose });
const left = (shop: ShopFixture) => setupSteps(shop).flatMap(({ step, isDone }) => (isDone ? [] : step));

/** Adds printers that each report a white and a black spool. */
function withPrinters(shop: ShopFixture, ...ids: string[]): ShopFixture {
  const trays = ['#ffffff', '#000000'].map((colourHex, n) =>
    tray(n + 1, { loaded: true, material: 'PLA', colourHex }),
  );
  for (const id of ids) {
    shop.do(printer(id, { slots: 2 }), connect(id));
    shop.do(reportsOf(shop, id).machine({ toolMapping: 'mapped', trays }));
  }
  return shop;
}

it('leaves nothing to do in a shop that has printed and was never asked', () => {
  const shop = new ShopFixture();
  expect(left(shop)).toEqual(['printer', 'file', 'print']);
  shop.do(printer('P'), spool('S'), job('J', { printer: 'P', spool: 'S' }));
  expect(left(shop.do({ type: 'job.start', id: 'J' }, { type: 'job.finish', id: 'J' }))).toEqual([]);
});

it('leads a teacher through sign-in to the class', () => {
  const shop = shopFor('class').do(user('Ada', 'admin'));
  expect(left(shop)).toEqual(['printer', 'pupils', 'print']);
  expect(left(shop.do(user('Sam', 'submitter')))).toEqual(['printer', 'print']);
});

it('offers auto-start only for printers that can do it', () => {
  const shop = shopFor('selling').do(printer('ByHand'));
  expect(left(shop)).not.toContain('autoStart');
  withPrinters(shop, 'P', 'Q');
  expect([left(shop).includes('autoStart'), startedByHand(shop)]).toEqual([true, ['P', 'Q']]);
});

it('asks for spools until every printer’s are on record', () => {
  const shop = withPrinters(shopFor('service'), 'P', 'Q', 'R');
  shop.do({ type: 'printer.addSpool', id: 'P', slot: 1 });
  const rest = reportedSpools(shop);
  expect(rest.map(({ printer: id, slot }) => `${id}${slot}`)).toEqual(['P2', 'Q1', 'Q2', 'R1', 'R2']);
  const done = withPrinters(shopFor('service'), 'P');
  done.do(...[1, 2].map((slot) => ({ type: 'printer.addSpool', id: 'P', slot }) as const));
  expect([left(shop).includes('spools'), left(done).includes('spools')]).toEqual([true, false]);
});

it('does not offer to add a spool that may be one from the shelf', () => {
  const shop = withPrinters(new ShopFixture().do(spool('W', {}, { colour: 'White', hex: '#ffffff' })), 'P');
  expect(reportedSpools(shop)).toMatchObject([{ slot: 2, hex: '#000000' }]);
});

it("takes only a new seller's files for a catalogue", () => {
  const shops = [
    shopFor('selling'),
    shopFor('personal'),
    shopFor('selling').do(job('J')),
    shopFor('selling').do({ type: 'product.create', sku: 'OWL', name: 'Owl', parts: [] }),
  ];
  expect(shops.map(isAddingCatalogue)).toEqual([true, false, false, false]);
});
