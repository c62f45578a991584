import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Groups } from '../state/groups.ts';
import type { Filament } from '../model.ts';
import { ProductIndex } from '../state/key-index.ts';
import { productKey } from '../state/keys.ts';

/** Has only the fields that `productKey` reads. */
const filament = (colour: number) => ({ maker: '', material: 'PLA', colour: `Colour ${colour}` }) as Filament;

it('finds exactly the filaments of a product after any additions, renames and removals', async () => {
  const COLOURS = 40;
  const steps = fc.array(fc.tuple(fc.nat(9).map(String), fc.option(fc.nat(COLOURS - 1))), { maxLength: 60 });
  await fc.assert(
    fc.property(steps, (changes) => {
      const products = new ProductIndex();
      const colours = new Map<string, number | null>();
      for (const [id, colour] of changes) {
        const before = colours.get(id) ?? null;
        products.update(
          id,
          before === null ? undefined : filament(before),
          colour === null ? null : filament(colour),
        );
        colours.set(id, colour);
      }
      for (let colour = 0; colour < COLOURS; colour++) {
        const ids = [...colours.keys()].filter((id) => colours.get(id) === colour);
        expect([...products.idsFor(productKey(filament(colour)))].sort()).toEqual(ids.sort());
      }
    }),
  );
});

it('puts less than a tenth of the products in any one shard', () => {
  const move = vi.spyOn(Groups.prototype, 'move');
  onTestFinished(() => move.mockRestore());
  const products = new ProductIndex();
  for (let n = 0; n < 2_000; n++) products.update(`F-${n}`, undefined, filament(n));
  const { contexts } = move.mock;
  const sizes = [...new Set(contexts)].map((shard) => contexts.filter((context) => context === shard).length);
  expect(contexts).toHaveLength(2_000);
  expect(Math.max(...sizes)).toBeLessThan(200);
});
