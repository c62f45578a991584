/** The variants of a product that are kept in stock, and the parts that they need. */
import { distinctBy } from '../../lib/arrays.ts';
import { weakMemo } from '../../lib/weak-memo.ts';
import type { Library } from '../parts/plates.ts';
import { colourText } from '../parts/schema.ts';
import {
  type ChosenPart,
  combinationsOf,
  isMainColour,
  mayBeLeftOut,
  optionsOf,
  partsFor,
} from './configure.ts';
import { inChosenColours } from './option-colours.ts';
import { isSpelt } from './option-names.ts';
import type { Choice, ProductOption } from './option-schema.ts';
import type { Product } from './schema.ts';
import type { Variant } from './variant-schema.ts';
import { variantSetting } from './variants.ts';

/** A combination of values that is kept in stock. `variant` sets its minimum, or is undefined if the product does. */
type Stocked = Readonly<{ choices: readonly Choice[]; minimum: number; variant: Variant | undefined }>;

export const keepsStock = ({ minimumStock, variants }: Product): boolean =>
  minimumStock > 0 || variants.some((variant) => (variant.minimumStock ?? 0) > 0);

/**
 * The values of an option that a minimum stock covers when it does not name one: every size, and each of the
 * product's `colours`.
 */
export function coveredValues({ colours }: Pick<Product, 'colours'>, option: ProductOption) {
  if (isMainColour(option))
    return option.values.filter((entry) => colours.some((colour) => isSpelt(entry, colour)));
  return option.kind === 'parts' && option.parts.length > 0 ? option.values : [];
}

function combinationsFor(product: Product, named: Variant['values']) {
  const offered = optionsOf(product).map((option) => {
    const value = named.find((given) => given.option === option.name)?.value;
    const entries =
      value === undefined
        ? coveredValues(product, option)
        : option.values.filter((entry) => entry.value === value);
    return { option, entries };
  });
  return combinationsOf(product, offered);
}

const stockedOf = weakMemo((product: Product): Stocked[] =>
  [undefined, ...product.variants].flatMap((variant) => {
    const minimum = (variant ?? product).minimumStock ?? 0;
    return (minimum === 0 || product.retired ? [] : combinationsFor(product, variant?.values ?? []))
      .filter((choices) => variantSetting('minimumStock', product.variants, choices) === variant)
      .map((choices) => ({ choices, minimum, variant }));
  }),
);

type Sold = Pick<Product, 'parts' | 'options'>;

/** Whether the part at this position is made anew for each buyer. Its own file is then only a sample. */
function isPersonalisedAt({ parts: library }: Library, { parts, options }: Sold, position: number): boolean {
  const templates = parts.map(({ part }) => Boolean(library.get(part)?.template));
  const carries = ({ parts: named }: ProductOption) =>
    named.length === 0 ? !templates.includes(true) : named.includes(position);
  return (
    templates[position] === true ||
    options.some((option) => option.kind === 'text' && !mayBeLeftOut(option) && carries(option))
  );
}

/** Whether nothing of the product can be printed before it is ordered. */
export const isMadeToOrder = (library: Library, product: Sold): boolean =>
  product.parts.every((_, position) => isPersonalisedAt(library, product, position));

/** Each combination of values that has a minimum, with the printed parts for one unit. */
export const stockedVariants = (library: Library, product: Product) =>
  stockedOf(product).map((stocked) => ({
    ...stocked,
    parts: inChosenColours(library, partsFor(product, stocked.choices), stocked.choices, []).parts.filter(
      ({ position }) => !isPersonalisedAt(library, product, position),
    ),
  }));

/**
 * The parts that a product's minimums keep in stock, each with its total quantity. With a minimum of 3 for a
 * box in two sizes that share a lid, 3 lids are kept, not 6. A variant's own minimum is added to that.
 */
export function minimumParts(library: Library, product: Product): ChosenPart[] {
  const needs = stockedVariants(library, product).flatMap(
    ({ parts, minimum, variant, choices }, position) => {
      const colour = choices.find(({ option }) => isMainColour(option))?.entry.value;
      return parts.map((part) => ({
        key: JSON.stringify([variant ? position : null, part.position, colour, colourText(part)]),
        part: { ...part, quantity: part.quantity * minimum },
      }));
    },
  );
  return distinctBy(needs, ({ key }) => key).map(({ part }) => part);
}
