import { expect, it } from 'vitest';
import { printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { bestSpool, rankSpools, type Preferences, withFilaments } from './spool-ranking.ts';

const shop = new ShopFixture().do(
  printer('P'),
  spool('petg', {}, { material: 'PETG' }),
  spool('red', {}, { colour: 'Red' }),
  spool('loaded', { remainingMg: 300_000 }),
  spool('otherMaker', {}, { maker: 'eSun' }),
  spool('empty', { remainingMg: 0 }),
  spool('scrap', { remainingMg: 50_000 }),
  spool('full'),
  spool('half', { remainingMg: 500_000 }),
  { type: 'spool.move', id: 'loaded', printer: 'P' },
);
const like = shop.filaments.get(shop.spool('full').filament);
const rank = (wish: Preferences, only?: readonly string[]) =>
  rankSpools(
    withFilaments(shop).filter(({ spool }) => only?.includes(spool.id) ?? true),
    wish,
  );

it('continues on the same filament from a shelf, with the emptiest spool that is enough', () => {
  const ids = rank({ like, neededMg: 100_000 }).map(({ spool }) => spool.id);
  expect(ids).toEqual(['half', 'full', 'scrap', 'otherMaker', 'loaded', 'red', 'petg', 'empty']);
});

it('preselects a suggestion, but never another colour or a spool from a printer', () => {
  const suggested = { like, first: ['red'] };
  expect(bestSpool(rank(suggested), suggested)).toBe('red');
  for (const only of ['red', 'petg', 'loaded', 'empty'])
    expect(bestSpool(rank({ like }, [only]), { like })).toBe('');
});
