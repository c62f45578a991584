/**
 * The material and colours that a line or a product asks for. An order's item keeps those that it had when it
 * was ordered.
 */
import { distinct, lowestBy } from '../../lib/arrays.ts';
import {
  colourHex,
  colourMatches,
  colourName,
  isHex,
  isHyphenatedList,
  normalizeColour,
  sharedColour,
} from '../filaments/matching.ts';
import { materialsOf } from '../jobs/plates.ts';
import { defaultPlate, type Library } from '../parts/plates.ts';
import { type Colours, colourFields, coloursOf, type PartChoice } from '../parts/schema.ts';
import { type Filter, suiting, visibleFilaments, type Wanted } from '../parts/stock.ts';
import type { Id } from '../text.ts';
import type { OrderItem } from '../orders/schema.ts';
import { isSpelt } from './option-names.ts';
import type { Product } from './schema.ts';

type Choice = PartChoice | OrderItem;

/** How many colours a template prints in, for the template or a part made from it. 1 for any other part. */
function templateColourCount({ parts }: Library, choice: Choice): number {
  const part = parts.get(choice.part);
  return (parts.get(part?.personal?.of) ?? part)?.templateColours?.values.length ?? 1;
}

/**
 * The filaments that a choice asks for, the main one first and without supports. If an item takes any colour and has 3
 * red parts already, it asks for red.
 * @param anyColour whether the plate's colours are only preferences
 */
export function wantedBy(library: Library, choice: Choice, anyColour: boolean): readonly Wanted[] {
  const stated = visibleFilaments(materialsOf(defaultPlate(library, choice)?.filaments ?? [], { anyColour }));
  const colours = coloursOf(choice);
  const item = 'allocated' in choice && choice.colours ? choice : undefined;
  const coloursOfParts = (item?.allocated[0] ?? item?.shipped[0])?.colours ?? [];
  const count = stated.length || Math.max(templateColourCount(library, choice), colours.length);
  return Array.from({ length: count }, (_, position) => {
    const {
      material = null,
      colour = null,
      colourRequired = false,
      weightMg = null,
    } = stated[position] ?? {};
    const decided = coloursOfParts.length === count ? coloursOfParts[position] : undefined;
    const chosen = colours[position] ?? (decided ? sharedColour(decided) : null);
    const takesAnyColour = item !== undefined && position < colours.length;
    return {
      material: choice.material ?? material,
      colour: chosen ?? colour,
      colourRequired: chosen !== null || (colourRequired && !takesAnyColour),
      weightMg,
    };
  });
}

/**
 * The item as it was ordered, before any parts were set aside or shipped, since those can decide its colours.
 */
export const withoutParts = (item: OrderItem): OrderItem => ({ ...item, allocated: [], shipped: [] });

export const requiredColour = ({ colour, colourRequired }: Wanted) => (colourRequired ? colour : null);

/**
 * The material and colours that an item copies from its plate and then keeps, even if the plate changes.
 * Empty until its part has a plate.
 */
export function fixedColoursOf(library: Library, choice: Choice, anyColour: boolean) {
  if (defaultPlate(library, choice) === undefined) return {};
  const wanted = wantedBy(library, choice, anyColour);
  const colours = wanted.map(requiredColour);
  return { material: wanted[0]?.material ?? null, colour: colours[0] ?? null, colours };
}

/**
 * Stores the plate's colours on an item that has none yet, because it was ordered before its part had a
 * plate, or in an earlier release.
 */
export const withFixedColours = (library: Library, item: OrderItem, anyColour: boolean): OrderItem => ({
  ...item,
  ...fixedColoursOf(library, withoutParts(item), anyColour),
});

/**
 * Gives a choice's visible filaments these colours, the main one first. A null leaves that filament's colour
 * as it is.
 */
export function withColours<T extends PartChoice>(choice: T, colours: Colours): T {
  const current = coloursOf(choice);
  const length = Math.max(current.length, colours.length);
  return { ...choice, ...colourFields(Array.from({ length }, (_, n) => colours[n] ?? current[n] ?? null)) };
}

/**
 * Splits a text into colours: `Blue/Red`, or `/Red` for the second filament only. Other separators count only
 * between known colours, since "Salt & Pepper" is one colour.
 */
export function parseColours(text: string): Colours {
  const listed = text.split(isHyphenatedList(text) ? '-' : /[&+,]| [au]nd /i);
  const isList = !text.includes('/') && listed.every((name) => colourHex(name.trim()) !== null);
  return (isList ? listed : text.split('/')).map((name) => name.trim() || null);
}

const filamentCount = (library: Library, choice: PartChoice) => wantedBy(library, choice, false).length;

/**
 * Splits "Blue/Red" into two colours if one of the parts has at least two visible filaments. Otherwise it
 * stays whole, as the name of a two-tone filament.
 */
export function splitColoursFor(library: Library, parts: readonly PartChoice[], colours: Colours): Colours {
  const split = colours.length === 1 ? parseColours(colours[0] ?? '') : [];
  const isKnown = (choice: PartChoice) =>
    defaultPlate(library, choice) !== undefined || templateColourCount(library, choice) >= split.length;
  const fits = (choice: PartChoice) => filamentCount(library, withColours(choice, split)) >= split.length;
  return split.length > 1 && parts.some((part) => isKnown(part) && fits(part)) ? split : colours;
}

/**
 * Gives a product's parts the colours of a line. Only the parts without a colour of their own change, unless
 * every part has one: then they all change.
 */
export function inColours<T extends PartChoice>(library: Library, parts: readonly T[], given: Colours): T[] {
  const uncoloured = given.length === 0 ? [] : lowestBy(parts, ({ colour }) => Number(colour !== null));
  const colours = splitColoursFor(library, uncoloured, given);
  const replace =
    colours.length === 1 ? colourMapping(library, uncoloured, parseColours(colours[0] ?? '')) : undefined;
  return parts.map((choice) =>
    uncoloured.includes(choice) ? withColours(choice, replace?.(choice) ?? colours) : choice,
  );
}

/**
 * Maps a product's colours to a line's across its parts: with Blue/Red, a black base with a white lid becomes
 * a blue base with a red lid. Undefined unless the product and the line have the same number of colours.
 */
function colourMapping(library: Library, parts: readonly PartChoice[], colours: Colours) {
  if (colours.length < 2 || parts.length < 2) return undefined;
  const namesOf = (choice: PartChoice) =>
    wantedBy(library, choice, false).map(
      ({ colour }) => colour && normalizeColour(isHex(colour) ? colourName(colour) : colour),
    );
  const names = distinct(parts.flatMap(namesOf)).filter((name) => name !== null);
  if (names.length !== colours.length) return undefined;
  return (choice: PartChoice) =>
    namesOf(choice).map((name) => colours[name === null ? 0 : names.indexOf(name)] ?? null);
}

/** A product's parts, once for each colour in which it is sold. */
export function inEachColour(library: Library, { parts, colours, options }: Product): Product['parts'][] {
  const entries = options.flatMap(({ kind, values }) => (kind === 'colour' ? values : []));
  const printedIn = (colour: string) => entries.find((entry) => isSpelt(entry, colour))?.colour ?? colour;
  return colours.length > 0
    ? colours.map((colour) => inColours(library, parts, [printedIn(colour)]))
    : [parts];
}

/**
 * Returns a function that sets a filament's `otherColours`: the shades that would pass for its colour, but in
 * which the part is sold separately. Galaxy Black will do for Black, unless the part is sold in both.
 * @param products must include every product that has the part
 */
export function otherColoursMarker(part: Id, products: Iterable<Product>) {
  const sold = [...products].flatMap(({ retired, parts, colours, options }) =>
    parts.flatMap((entry) =>
      retired || entry.part !== part
        ? []
        : [
            ...colours.flatMap(parseColours),
            ...options.flatMap(({ values }) => values.map(({ colour }) => colour)),
            ...coloursOf(entry),
          ],
    ),
  );
  const names = distinct(sold.flatMap((colour) => (colour === null ? [] : normalizeColour(colour)))).sort();
  return <T extends Wanted>({ otherColours: _, ...entry }: T) => {
    const { colour } = entry;
    if (colour === null || !names.includes(normalizeColour(colour))) return entry;
    const otherColours = names.filter(
      (name) =>
        name !== normalizeColour(colour) && colourMatches(colour, { colour: name, hex: colourHex(name) }),
    );
    return otherColours.length > 0 ? { ...entry, otherColours } : entry;
  };
}

/** Returns a filter for the finished parts whose material and colours suit a choice. */
export const usableBy = (
  library: Library,
  choice: Choice,
  anyColour: boolean,
  products: Iterable<Product>,
): Filter => suiting(wantedBy(library, choice, anyColour).map(otherColoursMarker(choice.part, products)));

/**
 * Whether an item takes any colour and has no parts yet. It must then get all its parts from one stock entry or plate,
 * so that they match.
 */
export const isColourUndecided = (library: Library, item: OrderItem, anyColour: boolean): boolean =>
  item.allocated.length + item.shipped.length === 0 &&
  !(item.colours?.length && item.colours.every(Boolean)) &&
  wantedBy(library, item, anyColour).some(({ colourRequired }) => !colourRequired);
