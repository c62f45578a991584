import { distinct } from '../../lib/arrays.ts';
import type { Filament, State } from '../model.ts';
import { productKey, type ProductName } from '../state/keys.ts';

/** What tells products of the same name apart. A trait that is null or empty is unknown. */
const TRAITS = ['hex', 'diameterUm', 'densityMgPerCm3', 'netMg', 'article'] as const;
type Trait = (typeof TRAITS)[number];

export type ProductDescription = ProductName & Pick<Filament, Trait | 'moreHexes'>;

function traitOf(product: ProductDescription, trait: Trait): string | number {
  return trait === 'hex' ? (product.hex ?? '') + product.moreHexes.join('') : (product[trait] ?? '');
}

/** The active filaments with the product's `productKey`. */
export function activeFilamentsNamed({ filaments, index }: State, product: ProductName): readonly Filament[] {
  return distinct(index.filamentsByProduct(productKey(product)))
    .flatMap((id) => filaments.get(id) ?? [])
    .filter(({ retired }) => !retired);
}

/** Finds the filament with the same name and traits. A shop never has two such filaments that are active. */
export function findIdentical(
  sameName: readonly Filament[],
  product: ProductDescription,
): Filament | undefined {
  return sameName.find((other) => TRAITS.every((trait) => traitOf(other, trait) === traitOf(product, trait)));
}

/** Among filaments with the same name, finds the exact match, or else the only compatible one. */
export function findProduct(
  sameName: readonly Filament[],
  product: ProductDescription,
): Filament | undefined {
  const compatible = sameName.filter((other) =>
    TRAITS.every((trait) => {
      const a = traitOf(other, trait);
      const b = traitOf(product, trait);
      return a === b || a === '' || b === '';
    }),
  );
  return compatible.length === 1 ? compatible[0] : findIdentical(compatible, product);
}

/**
 * The traits that the description has and the filament lacks. They are saved when the filament is reused.
 * Otherwise a filament without a hex value would match both black and white spools.
 */
export function missingTraits(filament: Filament, product: ProductDescription): Partial<Filament> {
  const missing = TRAITS.filter((trait) => traitOf(filament, trait) === '' && traitOf(product, trait) !== '');
  return {
    ...Object.fromEntries(missing.map((trait) => [trait, product[trait]])),
    ...(missing.includes('hex') && { moreHexes: product.moreHexes }),
  };
}
