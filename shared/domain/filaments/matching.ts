/** Decides whether a filament has the material and colour that a job asks for. */
import { distinct } from '../../lib/arrays.ts';
import { lowerCase, upperCase } from '../letter-case.ts';
import { memoize } from '../memoize.ts';
import { difference, toOklab, type Oklab } from './colour-space.ts';
import type { Filament } from './schema.ts';
import {
  BASIC_COLOURS,
  BLENDS,
  GRADES,
  HUES,
  IMPLIED_POLYMERS,
  OTHER_COLOURS,
  PALETTE,
  POLYMERS,
  PRODUCT_COLOURS,
  SCREEN_COLOURS,
  SHADES,
  VARIANTS,
} from './vocabulary.ts';

/** Runs of letters or of digits. Explicit ranges, because `\p{L}` depends on the Unicode version. */
const wordsOf = (text: string): string[] => text.match(/[0-9]+|[a-zA-Z\u00c0-\u1fff\u3001-\uffff]+/g) ?? [];

/** Splits an unknown word in two, such as `PLACF` or `hellblau`, at the first place that `accepts` allows. */
function splitCompound(word: string, accepts: (head: string, tail: string) => boolean): string[] {
  for (let i = 2; i <= word.length - 2; i++)
    if (accepts(word.slice(0, i), word.slice(i))) return [word.slice(0, i), word.slice(i)];
  return [word];
}

const isMaterialWord = (word: string) => POLYMERS.has(word) || VARIANTS.has(word) || GRADES.has(word);

/** The upper-case words and numbers of a material's name: `PA`, `6` and `CF` for `pa6cf`. */
export const materialWords = (name: string): string[] =>
  wordsOf(upperCase(name).replace(/['’]S\b/g, ''))
    .join(' ')
    .replace(/PET G\b/g, 'PETG')
    .replace(/LIGHT WEIGHT|\bL W\b/, 'LW')
    .replace(/\b(METAL|STEEL|BRONZE|COPPER|BRASS)L? FILL(?:ED)?\b/, '$1FILL')
    // These are Bambu Lab's earlier names for its support materials.
    .replace(/\bSUPPORT W\b/, 'SUPPORT FOR PLA')
    .replace(/\bSUPPORT G\b/, 'SUPPORT FOR PA')
    .split(' ')
    .flatMap((word) =>
      isMaterialWord(word) ? word : splitCompound(word, (a, b) => isMaterialWord(a) && isMaterialWord(b)),
    );

/**
 * The family of a support material. Slicers file one under a single polymer even if it serves two, so support
 * for PLA and PETG is `PLA-SUPPORT`. A soluble one is just its own polymer, such as `PVA`.
 */
function supportFamily(polymers: readonly string[]): string {
  const soluble = ['PVA', 'BVOH', 'HIPS'].find((polymer) => polymers.includes(polymer));
  return soluble ?? `${['PLA', 'PA'].find((polymer) => polymers.includes(polymer)) ?? polymers[0]}-SUPPORT`;
}

/**
 * Returns the name shared by materials that can replace each other: the polymers, then any fillers. Brands,
 * grades and finishes are dropped, so `Silk PLA+` is `PLA` and `Carbon Fiber PLA` is `PLA-CF`. An unknown
 * material is its own family, ignoring case and punctuation. Applying this to its own result changes nothing.
 */
export const materialFamily = memoize((name): string => {
  const words = materialWords(name);
  // Carbon black is a colour, not a fibre.
  const fillers = words.filter(
    (word, i) => !(word === 'CARBON' && /^(BLACK|SCHWARZ)$/.test(words[i + 1] ?? '')),
  );
  const variants = distinct(fillers.flatMap((word) => VARIANTS.get(word) ?? [])).sort();
  const named = words.flatMap((word) => POLYMERS.get(word) ?? []);
  const implied = [...variants, ...words].flatMap((word) => IMPLIED_POLYMERS.get(word) ?? []).slice(0, 1);
  // The polymers are in reverse alphabetical order, which gives the usual PC-ABS. PLA/PHA is sold and sliced
  // as PLA.
  const polymers = distinct(named.length > 0 ? named : implied)
    .filter((polymer) => !(polymer === 'PHA' && named.includes('PLA')))
    .sort()
    .reverse();
  if (polymers.length === 0) return words.join('-') || upperCase(name);
  if (variants.includes('SUPPORT')) return supportFamily(polymers);
  const isElastomer = polymers.includes('TPU') || polymers.includes('TPE');
  return [...polymers, ...variants.filter((variant) => !(isElastomer && variant === 'FLEX'))].join('-');
});

/** Whether `colour` is `#rrggbb` rather than a name. */
export const isHex = (colour: string): boolean => /^#[0-9a-fA-F]{6}$/.test(colour);

/** Whether `RRGGBBAA` is transparent black or white, which stands for clear filament or for none. `#` is optional. */
export const isColourless = (rgba: string): boolean => /^#?(000000|ffffff)00$/i.test(rgba);

const isColourWord = (word: string) => BASIC_COLOURS.has(word) || SHADES.has(word);
const UMLAUTS: Readonly<Record<string, string>> = { ä: 'ae', ö: 'oe', ü: 'ue', ß: 'ss' };

/**
 * Whether a word ends in a colour, as "hellblau" does. Short colours also end unrelated words ("carrot",
 * "coloured"), so they count only after a known word.
 */
const isCompoundColour = (head: string, tail: string) =>
  BASIC_COLOURS.has(tail) &&
  (tail.length > 3 || isColourWord(head) || /^(signal|feuer|verkehrs)$/.test(head));

function colourWords(name: string): string[] {
  return wordsOf(lowerCase(name).replace(/[äöüß]/g, (letter) => UMLAUTS[letter] ?? letter))
    .flatMap((word) => (isColourWord(word) ? word : splitCompound(word, isCompoundColour)))
    .map((word) => BASIC_COLOURS.get(word) ?? SHADES.get(word) ?? (word === 'matt' ? 'matte' : word));
}

/** Names in which one word adds nothing: "Navy Blue" is the same as "Navy". */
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
  const product = products.get(lowerCase(hex));
  // If a maker publishes this hex value under a name of another hue, the maker's name is used.
  const nearest = product && hueOf(product.name) !== hueOf(closest.name) ? product : closest;
  return { value, nearest, product };
});

/**
 * Whether a hyphen separates several colours. Blau-Rot is two colours, whereas Blue-Green and Navy-Blue are
 * one each.
 */
export function isHyphenatedList(name: string): boolean {
  const words = name.split('-').map((segment) => colourWords(segment).join(' '));
  const isDistinctColour = (word: string) =>
    BASIC_COLOURS.has(word) && !['grey', 'clear', 'natural'].includes(word);
  return distinct(words).length > 1 && words.every(isDistinctColour) && !BLENDS.has(keyOf(words));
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
    key: keyOf(words) || lowerCase(name),
    /** A key that is equal for names that differ only in spacing. */
    joined: words.join('') || lowerCase(name),
    /** The key without a maker's words: `black` for Galaxy Black. */
    plainKey,
    isBasic: known.some((word) => BASIC_COLOURS.has(word)),
    isTwoTone: namesTwoTones(name, known),
    named: byKey.get(plainKey) ?? byKey.get(known.findLast((word) => byKey.has(word)) ?? ''),
  };
});

/** Returns one lower-case spelling for equal colours, such as `grey light` for Light-Gray and Hellgrau. */
export const normalizeColour = (colour: string): string => parseName(colour).key;

/** Whether a text is a colour and nothing else, as Hellblau and Matte Black are, but Red Panda is not. */
export function isPlainColour(text: string): boolean {
  const words = colourWords(text).filter((word) => word !== 'matte');
  const isOne = words.filter((word) => BASIC_COLOURS.has(word)).length < 2;
  return isHex(text) || (isOne && words.every(isColourWord) && parseName(text).named !== undefined);
}

/** Describes `#rrggbb` with the nearest everyday English name, such as `Dark Blue`. */
export const colourName = (hex: string) =>
  parseHex(hex).nearest.name as
    keyof typeof PALETTE | 'Bronze' | 'Cream' | 'Gold' | 'Ivory' | 'Silver' | 'Turquoise';

/** Returns a typical `#rrggbb` for a name or hex value, or null if the name is unknown. */
export const colourHex = (colour: string): string | null =>
  isHex(colour) ? lowerCase(colour) : (parseName(colour).named?.hex ?? null);

type Coloured = Pick<Filament, 'colour' | 'hex'>;

/** Colours closer than this match: two makers' reds do, but red and orange do not. */
const TOLERANCE = 10;
/** Greater than any difference between known colours. */
const UNKNOWN_DISTANCE = 200;

/**
 * Whether a colour's name describes a hex value. It does if it is the value's nearest name, or the name that
 * a maker gives it. It also does if the colour is close, and either has the same hue or fits at least as well
 * as the nearest name.
 */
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

/**
 * Whether a hex value is one of a colour picker's presets. Whoever picks #0000ff means "blue", and not that very shade.
 */
const isPreset = (hex: string) => /^#(00|80|ff){3}$/.test(hex) || SCREEN_COLOURS.includes(hex);

/** Whether a filament with this name and hex value matches `wanted`, a `#rrggbb` in lower case. */
function matchesHex(wanted: string, name: string, hex: string | null): boolean {
  const { key, plainKey, named, isTwoTone } = parseName(name);
  const { value, nearest } = parseHex(wanted);
  // Makers give clear filament the hex value of white, but it does not match a request for white.
  if (plainKey === 'clear' && nearest.name === 'White') return false;
  if (hex === null) return !isTwoTone && describes(named, wanted);
  const distance = difference(value, parseHex(hex).value);
  const isBlackOrWhite = nearest.name === 'Black' || nearest.name === 'White';
  // The name is checked too, because red is as close to some oranges and browns as two makers' reds are to
  // each other.
  const called = named ?? parseHex(hex).nearest;
  // The tolerance is tighter for white and beige, where any tint shows.
  const isTint = [called, nearest].some((colour) => colour.name === 'White' || colour.name === 'Beige');
  if (!mayBeCalled(wanted, called) && distance > TOLERANCE / (isTint ? 5 : 2)) return false;
  if (named === nearest)
    return (
      distance <= (nearest.name === 'Black' || (isPreset(wanted) && key === plainKey) ? 2 : 1) * TOLERANCE
    );
  // The tolerance is tighter for a filament with another name: navy is as close to black, and beige to white,
  // as two makers' blacks are to each other.
  const isOtherColour = isBlackOrWhite && named !== undefined && !/^#(000000|ffffff)$/.test(hex);
  return distance <= (isOtherColour ? TOLERANCE / 5 : TOLERANCE);
}

function sameName(a: string, b: string): boolean {
  const x = parseName(a);
  const y = parseName(b);
  return x.key === y.key || x.joined === y.joined;
}

/**
 * Whether a filament has the `wanted` colour, a name or `#rrggbb`. The relation is neither symmetric nor
 * transitive: Black accepts Galaxy Black, but Galaxy Black accepts only itself.
 */
export function colourMatches(wanted: string, filament: Coloured): boolean {
  if (sameName(wanted, filament.colour)) return true;
  const actual = parseName(filament.colour);
  const hex = filament.hex ?? (isHex(filament.colour) ? filament.colour : null);
  if (isHex(wanted)) return matchesHex(lowerCase(wanted), filament.colour, hex);
  const { key } = parseName(wanted);
  if (key === actual.plainKey) return true;
  const named = byKey.get(key);
  // The filament's hex value decides only if its name suggests no other colour. Lava may pass for Red, but Ivory does
  // not pass for White.
  const isOther = actual.isBasic || (actual.named && hueOf(actual.named.name) !== hueOf(named?.name ?? ''));
  return !isOther && hex !== null && describes(named, hex);
}

/** The finishes that no hex value can express. */
const FINISHES = /\b(clear|natural|silver|gold|bronze|copper)\b/;

/**
 * Returns the colour to ask for to get more of this one from any maker: `Black` for Jet Black, and for most
 * other colours the hex value.
 */
export function sharedColour({ colour, hex }: Coloured): string {
  const { key, plainKey } = parseName(colour);
  const plain = byKey.get(plainKey);
  // Black and white are asked for by name, since makers' hex values for them differ more than their filaments
  // do.
  const isNeutral = plain?.name === 'Black' || plain?.name === 'White';
  if (hex !== null && !FINISHES.test(plainKey) && !(isNeutral && matchesHex(plain.hex, colour, hex)))
    return hex;
  return key === plainKey ? colour : (plain?.name ?? colour);
}

/**
 * Ranks filaments for `wanted`, lowest first: 0 for the same name or hex value, then other matches, then the
 * rest. The result is always finite.
 */
export function colourDistance(wanted: string, filament: Coloured): number {
  if (sameName(wanted, filament.colour) || lowerCase(wanted) === filament.hex) return 0;
  const from = colourHex(wanted);
  const to = filament.hex ?? colourHex(filament.colour);
  const distance = from && to ? difference(parseHex(from).value, parseHex(to).value) : UNKNOWN_DISTANCE;
  return distance + (colourMatches(wanted, filament) ? 1 : 2 * UNKNOWN_DISTANCE);
}
