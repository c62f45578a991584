/** Finds the parts that a listing is named after. */
import type { Listing } from '../../contract/listings.ts';
import { SIZES, withoutDetail } from '../../domain/catalogue/suggestions.ts';
import { titleOf } from '../../domain/catalogue/title.ts';
import { POLYMERS } from '../../domain/filaments/vocabulary.ts';
import { memoize } from '../../domain/memoize.ts';
import type { Part, Shop } from '../../domain/model.ts';
import { type Library, platesOf } from '../../domain/parts/plates.ts';
import { distinct } from '../../lib/arrays.ts';
import { getOrAdd } from '../../lib/maps.ts';

type Titled = Pick<Listing, 'title' | 'skus'>;

/** `NameTags_10cm` has the words name, tag, 10 and cm. */
const wordsOf = (text: string): string[] =>
  (
    text
      .replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')
      .normalize('NFD')
      .replace(/\p{M}|['’]/gu, '')
      .toLowerCase()
      .match(/\p{L}+|\d+(?:\.\d+)?/gu) ?? []
  ).flatMap((word) => SIZES.get(word)?.split(' ') ?? word.replace(/(?<=\p{L}{2}[^s])s$/u, ''));

const PERSONALISED = /\b(?:personn?ali[sz]\w*|custom(?:i[sz]\w+)?|mit (?:wunsch)?namen?)\b/gi;
const FILLER = /\b3d[ -]?(?:print(?:ed)?|druck|gedruckte?[rs]?)\b|\btemplate\b/gi;

/** "Custom" alone may mean no more than a choice of colours. */
export const saysPersonalised = ({ title }: Titled): boolean =>
  /personn?ali[sz]|custom (?:name|text)|mit (?:wunsch)?namen?/i.test(title);

const plainWords = (name: string) => wordsOf(name.replace(PERSONALISED, ' ').replace(FILLER, ' '));

/** Common printers' short names, a plate's quantity, and a version. */
const PLATE_WORD =
  /^(?:a1m?|a1mini|[ph][12][psdc]|x1[ce]?|mk[34](?:\.\d)?s?\+?|k[12]c?|x\d+|\d+x|v\d+(?:\.\d+)?|final)$/i;

/** A part's name without what only describes its plates, such as `P1S`, `A1 mini`, `PLA` or `x4`. */
function thingWords(library: Library, part: Part): string[] {
  const models = platesOf(library, part).flatMap(
    ({ file }) => file.printerModel?.toLowerCase().split(' ') ?? [],
  );
  // Mini and XL are sizes too, unless they follow the rest of a printer's name.
  const tokens = part.name
    .replace(/\b(a1|prusa)[ _-](?:mini|xl)\b|\bcore[ _-]?one\b/gi, '$1')
    .split(/[\s_()[\],-]+/);
  const isAboutPlate = (token: string) =>
    PLATE_WORD.test(token) ||
    POLYMERS.has(token.toUpperCase()) ||
    (models.includes(token.toLowerCase()) && !/^(?:mini|xl|max)$/i.test(token));
  return plainWords(tokens.filter((token) => !isAboutPlate(token)).join(' '));
}

/** Extra Large is no kind of Large. */
function withoutPhrase(words: readonly string[], phrase: readonly string[]): string[] | undefined {
  const start = words.findIndex(
    (_, from) => words[from - 1] !== 'extra' && phrase.every((word, n) => words[from + n] === word),
  );
  return start < 0 || phrase.length === 0 ? undefined : words.toSpliced(start, phrase.length);
}

/** `Large (15 cm)` is in `Vase large` and in `Vase 15cm`. */
const phrasesOf = memoize((value): string[][] => {
  const name = withoutDetail(value);
  return distinct([value, name, value.slice(name.length)]).map(wordsOf);
});

function withoutValue(words: readonly string[], value: string): string[] | undefined {
  for (const phrase of phrasesOf(value)) {
    const rest = withoutPhrase(words, phrase);
    if (rest) return rest;
  }
  return undefined;
}

/** Each word, and each run of up to four joined together, so that `Book mark` finds `Bookmark`. */
const runsOf = (words: readonly string[]) =>
  new Set(words.flatMap((_, from) => [1, 2, 3, 4].map((count) => words.slice(from, from + count).join(''))));

const EXACT = 1_000;

/** Returns how well some words name the listing: `EXACT`, less for a likeness, or 0. */
function scorer({ title, skus }: Titled) {
  const short = plainWords(titleOf(title));
  const whole = plainWords(title);
  const names = new Set([short, whole, ...skus.map(wordsOf)].map((words) => words.join('')));
  const shortRuns = runsOf(short);
  const wholeRuns = runsOf(whole);
  const shortName = short.join('');
  /** @param runs those of the part's whole name */
  const score = (words: readonly string[], runs: ReadonlySet<string>) => {
    const joined = words.join('');
    if (joined === '') return 0;
    if (names.has(joined)) return EXACT;
    if (shortRuns.has(joined) || words.every((word) => short.includes(word))) return 100 + words.length;
    // `Dice tower base` and `Dice tower top` may both be for the Dice tower.
    if (runs.has(shortName)) return 50;
    // The search terms after a title name other things too, so one word among them is not enough.
    return words.length > 1 && wholeRuns.has(joined) ? words.length : 0;
  };
  return { score, names, runs: [...wholeRuns, ...names] };
}

/** `Vase A1` and `Vase P1S` are one thing for two printers. A product with the first follows once a person merges them. */
function isOneThing(library: Library, parts: readonly Part[]): boolean {
  const models = parts.flatMap((part) =>
    distinct(platesOf(library, part).map(({ file }) => file.printerModel)),
  );
  const names = distinct(parts.map((part) => thingWords(library, part).join('')));
  return (
    names.length === 1 &&
    (parts.length === 1 || distinct(models).length >= Math.max(models.length, parts.length))
  );
}

/** The parts that fit best. `isExact` means that it is one, with the listing's very name and the values. */
export type NamedParts = Readonly<{ parts: readonly Part[]; isExact: boolean; isOneThing: boolean }>;

/** Returns, for a listing, a function that finds the parts whose names also have some values, such as its Large. */
export function partFinder(shop: Pick<Shop, 'parts' | 'files'>, listings: readonly Titled[]) {
  const named = [...shop.parts.values()]
    .filter((part) => part.personal === null && part.supersededBy === null && part.submittedBy === null)
    .filter((part) => part.model !== null || part.template !== null || platesOf(shop, part).length > 0)
    .map((part) => {
      const words = thingWords(shop, part);
      return { part, words, runs: runsOf(words) };
    });
  const byRun = new Map<string, typeof named>();
  for (const entry of named) for (const run of entry.runs) getOrAdd(byRun, run, () => []).push(entry);
  const scorers = new Map(listings.map((listing) => [listing, scorer(listing)]));
  const listed = new Set(scorers.values().flatMap(({ names }) => names));

  return (listing: Titled) => {
    const { score, names, runs } = scorers.get(listing) ?? scorer(listing);
    const having = (wanted: Iterable<string>) => distinct([...wanted].flatMap((run) => byRun.get(run) ?? []));
    function bestOf(entries: typeof named, values: readonly string[]) {
      const scored = entries.map(({ part, words, runs: own }) => {
        const rest = values.reduce<string[] | undefined>(
          (left, value) => left && withoutValue(left, value),
          words,
        );
        const points = rest ? score(rest, own) : 0;
        // The part Dragon is the listing Dragon's, and so not the Dragon egg's.
        const isTaken =
          points > 0 && points < EXACT && [words, rest].some((name) => listed.has(name?.join('') ?? ''));
        return { part, points: isTaken ? 0 : points };
      });
      const best = scored.reduce((most, { points }) => Math.max(most, points), 1);
      return { best, parts: scored.filter(({ points }) => points === best).map(({ part }) => part) };
    }
    return (values: readonly string[]): NamedParts => {
      // Hundreds of parts may share a word with the title, so those with all of it are tried first.
      const closest = bestOf(having(names), values);
      const { best, parts } = closest.best === EXACT ? closest : bestOf(having(runs), values);
      const templates = saysPersonalised(listing) ? parts.filter(({ template }) => template !== null) : [];
      const fitting = templates.length > 0 ? templates : parts;
      return {
        parts: fitting,
        isExact: best === EXACT && fitting.length === 1,
        isOneThing: isOneThing(shop, fitting),
      };
    };
  };
}
