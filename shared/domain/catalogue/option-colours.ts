/** Gives a product's parts the colours that its options choose. */
import { colourMatches, normalizeColour } from '../filaments/matching.ts';
import type { Library } from '../parts/plates.ts';
import { type Colours, coloursOf, type PartChoice } from '../parts/schema.ts';
import { inColours, splitColoursFor, withColours } from './colours.ts';
import type { Choice, ProductOption } from './option-schema.ts';

const onFilament = (filament: number, colour: string): Colours => [
  ...Array<null>(filament).fill(null),
  colour,
];

const overlay = (below: Colours, above: Colours): Colours =>
  Array.from({ length: Math.max(below.length, above.length) }, (_, n) => above[n] ?? below[n] ?? null);

type Target = Pick<ProductOption, 'kind' | 'filament' | 'parts'>;

/**
 * Whether two options would both set the colour of the same filament. An option for the whole product and one
 * for a single part do not clash, since the part's option wins.
 */
export const setSameColour = (a: Target, b: Target): boolean =>
  a.kind === 'colour' &&
  b.kind === 'colour' &&
  a.filament === b.filament &&
  (a.parts.length + b.parts.length === 0 || a.parts.some((position) => b.parts.includes(position)));

/** Whether two choices give the same filament of a part different colours. */
export const haveClashingColours = (a: Choice, b: Choice): boolean =>
  setSameColour(a.option, b.option) &&
  a.entry.colour !== null &&
  b.entry.colour !== null &&
  normalizeColour(a.entry.colour) !== normalizeColour(b.entry.colour);

/**
 * Whether every part has its own colour already, and `wanted` is one of those. For a red pot with a white
 * saucer, "Red" just describes the product, and must not turn the saucer red.
 */
export const isAlreadyInColour = (parts: readonly PartChoice[], wanted: string): boolean =>
  parts.every(({ colour }) => colour !== null) &&
  parts.flatMap(coloursOf).some((colour) => colour !== null && colourMatches(wanted, { colour, hex: null }));

/**
 * Colours a product's parts as a line and its options ask.
 * @param lineColours these override the options for the whole product
 * @returns the parts, and the colours of the whole product
 */
export function inChosenColours<T extends PartChoice & Readonly<{ position: number }>>(
  library: Library,
  parts: readonly T[],
  choices: readonly Choice[],
  lineColours: Colours,
): Readonly<{ parts: T[]; colours: Colours }> {
  const chosen = choices.flatMap(({ option, entry: { colour } }) =>
    option.kind === 'colour' && colour !== null
      ? { positions: option.parts, colours: onFilament(option.filament, colour) }
      : [],
  );
  const forWholeProduct = chosen
    .filter(({ positions }) => positions.length === 0)
    .map((choice) => choice.colours);
  const colours = [...forWholeProduct, lineColours]
    .map((layer) => splitColoursFor(library, parts, layer))
    .reduce(overlay);
  return {
    colours,
    parts: inColours(library, parts, colours).map((part) =>
      chosen
        .filter(({ positions }) => positions.includes(part.position))
        .reduce(
          (coloured, choice) => withColours(coloured, splitColoursFor(library, [coloured], choice.colours)),
          part,
        ),
    ),
  };
}
