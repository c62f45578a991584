/** Compares colours, as format 13 did. */
import { distinct } from '../../lib/arrays.ts';
import {
  BASIC_COLOURS,
  BLENDS,
  HUES,
  OTHER_COLOURS,
  PALETTE,
  PRODUCT_COLOURS,
  SCREEN_COLOURS,
  SHADES,
} from './colour-names.ts';
import { difference, type Oklab, toOklab } from './colour-space.ts';
import { memoize, splitCompound, wordsOf } from './words.ts';

/** Whether `colour` is `#rrggbb` rather than a name. */
const isHex = (colour: string): boolean => /^#[0-9a-fA-F]{6}$/.test(colour);

const isColourWord = (word: string) => BASIC_COLOURS.has(word) || SHADES.has(word);

const UMLAUTS: Readonly<Record<string, string>> = { ä: 'ae', ö: 'oe', ü: 'ue', ß: 'ss' };

/** Short endings turn up in unrelated words ("carrot", "coloured"), so they need a known start. */
const isCompoundColour = (head: string, tail: string) =>
  BASIC_COLOURS.has(tail) &&
  (tail.length > 3 || isColourWord(head) || /^(signal|feuer|verkehrs)$/.test(head));

function colourWords(name: string): string[] {
  return wordsOf(name.toLowerCase().replace(/[äöüß]/g, (letter) => UMLAUTS[letter] ?? letter))
    .flatMap((word) => (isColourWord(word) ? word : splitCompound(word, isCompoundColour)))
    .map((word) => BASIC_COLOURS.get(word) ?? SHADES.get(word) ?? (word === 'matt' ? 'matte' : word));
}

/** "Navy Blue" is equivalent to "Navy". */
const REDUNDANT =
  /\b(?:(navy|sky|teal) blue|(olive|lime|mint) green|(anthracite|charcoal) grey|(burgundy|maroon|wine) red|(cream) white|red (wine)|blue (teal))\b/;

const keyOf = (words: readonly string[]) =>
  distinct(words.join(' ').replace(REDUNDANT, '$1$2$3$4$5$6$7').split(' ')).sort().join(' ');

type NamedColour = Readonly<{ name: string; hex: string; samples: readonly Oklab[] }>;

const namedColours = (table: Readonly<Record<string, string>>): NamedColour[] =>
  Object.entries(table).map(([name, hexes]) => ({
    name,
    hex: hexes.slice(0, 7),
    samples: hexes.split(' ').map(toOklab),
  }));

const palette = namedColours(PALETTE);

const byKey = new Map(
  [...palette, ...namedColours(OTHER_COLOURS)].map((named) => [keyOf(colourWords(named.name)), named]),
);

const distanceTo = ({ samples }: NamedColour, value: Oklab) =>
  Math.min(...samples.map((sample) => difference(sample, value)));

const hueOf = (name: string) => HUES[name] ?? name.split(' ').at(-1);

const products = new Map(
  Object.entries(PRODUCT_COLOURS).flatMap(([name, hexes]) =>
    hexes.split(' ').map((hex) => [hex, byKey.get(keyOf(colourWords(name)))] as const),
  ),
);

const parseHex = memoize((hex) => {
  const value = toOklab(hex);
  const closest = palette.reduce((a, b) => (distanceTo(b, value) < distanceTo(a, value) ? b : a));
  const product = products.get(hex.toLowerCase());
  // A product's value is what its maker calls it.
  const nearest = product && hueOf(product.name) !== hueOf(closest.name) ? product : closest;
  return { value, nearest, product };
});

/** Blau-Rot is a list of colours, whereas Blue-Green and Navy-Blue are one each. */
function isHyphenatedList(name: string): boolean {
  const words = name.split('-').map((segment) => colourWords(segment).join(' '));
  const isOwn = (word: string) => BASIC_COLOURS.has(word) && !['grey', 'clear', 'natural'].includes(word);
  return distinct(words).length > 1 && words.every(isOwn) && !BLENDS.has(keyOf(words));
}

/** Red/Blue and Schwarz-Weiß are two colours, but Blue Grey is one. */
function namesTwoTones(name: string, words: readonly string[]): boolean {
  const isList = /[/&+]| [au]nd /i.test(name) && distinct(words.filter((word) => byKey.has(word))).length > 1;
  return isList || isHyphenatedList(name) || (words.includes('black') && words.includes('white'));
}

const parseName = memoize((name) => {
  const words = isHex(name) ? [] : colourWords(name);
  const known = words.filter(isColourWord);
  const plainKey = keyOf(known);
  return {
    /** A key that is equal for names that differ only in spelling or word order. */
    key: keyOf(words) || name.toLowerCase(),
    /** The key without a maker's words: `black` for Galaxy Black. */
    plainKey,
    isTwoTone: namesTwoTones(name, known),
    named: byKey.get(plainKey) ?? byKey.get(known.findLast((word) => byKey.has(word)) ?? ''),
  };
});

/** Returns one lower-case spelling for equal colours, such as `grey light` for Light-Gray and Hellgrau. */
export const normalizeColour = (colour: string): string => parseName(colour).key;

/** Colours closer than this match: two makers' reds do, but red and orange do not. */
const TOLERANCE = 10;

/** Whether a value goes by this name: its nearest one, its maker's, a shade of the same hue, or one that fits better still. */
function describes(named: NamedColour | undefined, hex: string): boolean {
  const { value, nearest, product } = parseHex(hex);
  if (named === undefined) return false;
  if (named === nearest || named === product) return true;
  const distance = distanceTo(named, value);
  const isSameHue = hueOf(named.name) === hueOf(nearest.name);
  return distance <= TOLERANCE / 2 && (isSameHue || (!product && distance <= distanceTo(nearest, value)));
}

/** Whether a `#rrggbb` is a shade of this colour. */
const mayBeCalled = (hex: string, named: NamedColour): boolean =>
  hueOf(parseHex(hex).nearest.name) === hueOf(named.name) || describes(named, hex);

/** Whether a value is one of a colour picker's presets, which stands for "blue", say, and not for that very shade. */
const isPreset = (hex: string) => /^#(00|80|ff){3}$/.test(hex) || SCREEN_COLOURS.includes(hex);

/** Compares a `#rrggbb` in lower case with a filament's name and value. */
function hasValue(wanted: string, name: string, hex: string | null): boolean {
  const { key, plainKey, named, isTwoTone } = parseName(name);
  const { value, nearest } = parseHex(wanted);
  // Makers give clear filament the value of white.
  if (plainKey === 'clear' && nearest.name === 'White') return false;
  if (hex === null) return !isTwoTone && describes(named, wanted);
  const distance = difference(value, parseHex(hex).value);
  const isBlackOrWhite = nearest.name === 'Black' || nearest.name === 'White';
  // Red is as close to some oranges and browns as two makers' reds are to each other.
  const called = named ?? parseHex(hex).nearest;
  // Any tint shows against white or beige.
  const isTint = [called, nearest].some((colour) => colour.name === 'White' || colour.name === 'Beige');
  if (!mayBeCalled(wanted, called) && distance > TOLERANCE / (isTint ? 5 : 2)) return false;
  if (named === nearest)
    return (
      distance <= (nearest.name === 'Black' || (isPreset(wanted) && key === plainKey) ? 2 : 1) * TOLERANCE
    );
  // Navy is as close to black, and beige to white, as two makers' blacks are to each other.
  const isOtherColour = isBlackOrWhite && named !== undefined && !/^#(000000|ffffff)$/.test(hex);
  return distance <= (isOtherColour ? TOLERANCE / 5 : TOLERANCE);
}

export type Colour = Readonly<{ colour: string; hex: string | null }>;

/** A colour whose name may be its `#rrggbb`. */
export const colourOf = (colour: string): Colour => ({
  colour,
  hex: isHex(colour) ? colour.toLowerCase() : null,
});

/** Whether a colour passes for a plate's `#rrggbb`. */
export const hasHex = (wanted: string, { colour, hex }: Colour): boolean =>
  normalizeColour(wanted) === normalizeColour(colour) ||
  hasValue(wanted.toLowerCase(), colour, hex ?? colourOf(colour).hex);
