import { expect, it } from 'vitest';
import { FORMAT } from '../contract/format.ts';
import { drain } from '../domain/steps.ts';
import { migrate, MIGRATIONS, migrationsAfter } from './migrations.ts';
import { type Fields, OldShop } from './old-shop.ts';

it("lists one migration for each format since 12, up to today's", () => {
  expect(MIGRATIONS.map(({ format }) => format)).toEqual(
    Array.from({ length: FORMAT - 11 }, (_, n) => 12 + n),
  );
  expect([migrationsAfter(8), migrationsAfter(FORMAT)]).toEqual([MIGRATIONS, []]);
});

it('shows each migration the whole form of the release before it', () => {
  const shop = new OldShop();
  shop.rows('spools').push({ id: 'S', lot: 'A7' });
  const seen: Fields[] = [];
  const to = (format: number, spools: Fields) => ({
    format,
    previousDefaults: { stored: { spools }, logged: {} },
    steps: [(old: OldShop) => seen.push(...old.rows('spools'))],
  });
  const migrations = [to(2, { lot: '' }), to(3, { lot: '', isDry: false })];
  drain(migrate(shop, migrations, { at: 0, isExport: false, seal: null }));
  expect(seen).toEqual([
    { id: 'S', lot: 'A7' },
    { id: 'S', lot: 'A7', isDry: false },
  ]);
});
