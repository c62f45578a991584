/** Recognises a list in a buyer's text. Someone who orders 2 name tags often types both names into the one field. */
import { distinct, sumBy } from '../../lib/arrays.ts';
import { lowerCase } from '../letter-case.ts';
import type { LineValue, OrderedValue } from './option-schema.ts';

/** The separators, from the most certain to the least. The slashes of `12/05/2031` separate nothing. */
const SEPARATOR_RANKS = [
  String.raw`\n`,
  String.raw`[\t;；|]|/(?!\d{1,2}/\d{4}|\d{4})`,
  String.raw`[、，]|,(?: (?:[au]nd|&) )?`,
  String.raw`[&+]| (?:[au]nd|et|y) `,
  String.raw`(?<=\p{L}) [-–—•·] (?=\p{L})`,
];
/**
 * A pattern for each rank that includes the more certain ranks, so that `Emma & Tom, Liam & Jo` can be read
 * as 2 entries or as 4.
 */
const SEPARATORS = SEPARATOR_RANKS.map(
  (_, rank) => new RegExp(SEPARATOR_RANKS.slice(0, rank + 1).join('|'), 'iu'),
);
/**
 * These separators suggest a list whatever the quantity. The slashes of a date and the comma of "Acme, Inc."
 * are excluded.
 */
const PLAIN_SEPARATOR = /[\n;；|、，]|\/(?!\d)|,(?! ?(?:inc|ltd|llc|jr|sr)\b)/i;
/** "Emma & Liam" on 4 tags may mean 2 tags each. On 50 wedding favours, it is one text. */
const JOINER = /[&+]| [au]nd /i;
const MAX_UNITS_PER_JOINED_ENTRY = 2;

/**
 * A bullet at the start of an entry. Word's bullet is pasted as U+F0B7. The stars of `*Ida*` are an ornament,
 * not a bullet.
 */
const BULLET = /^(?:[•·◦▪‣●→\uf0b7]|(?:[-–—*>]\s*(?=\p{L})|-\s+(?=[\d"“„]))(?!.*[-–—*<]$))\s*/u;
const INLINE_BULLET = /(?=[•◦▪‣●])/;

const HEADING = /^(?:names?|namen) ?:/gim;
const TRAILING_SEPARATOR = /(?: ?[,;|/&])?(?: [au]nd)?$/;

/** An entry's number, such as `1.`, `1)`, `(1)`, `#1`, `1 -`, `a)`, `①` or a keycap emoji. */
const MARK = String.raw`(?:[#(]?(\d{1,3})(?:\.\)|[.):]| ?[-–])(?!\d)|#(\d{1,3})(?!\d)|\(?([a-z])\)|([①-⑳])|(\d)\ufe0f?\u20e3)`;
const marksLike = (source: string) => new RegExp(String.raw`(?<=^|[\s,;|/])${source}`, 'giu');
const NUMBERING = marksLike(MARK);
/**
 * "Name 1:" and a bare "1" count as a list's numbers only if several units were ordered. On a single sign,
 * "Line 1:" says where a text goes.
 */
const LOOSE_NUMBERINGS = [
  marksLike(String.raw`\p{L}{2,12} ?#?(\d{1,3}) ?[:=–-](?!\d)`),
  marksLike(String.raw`(\d{1,3})(?:st|nd|rd|th) ?:`),
  marksLike(String.raw`(\d{1,3})(?= \p{L})`),
];
const LEADING_NUMBER = new RegExp(String.raw`^${MARK}\s?(?=\S)`, 'iu');
/**
 * Matches a text whose number is meant to be printed: a shirt's "#7 Ida", a trophy's "1. Platz", or a cake's
 * "1. Geburtstag".
 */
const OWN_NUMBER =
  /^(?:#(?!1(?!\d))\d|\d+\. ?(?:platz|preis|rang|advent|geburtstag|hochzeitstag|schultag|kommunion|weihnachten)\b)/i;
/**
 * A buyer who orders 1 tag may still number its name, as in "1. Ida". This must not match "1. FC Köln" or "1.
 * Mai 2031".
 */
const ONLY_ENTRY = /^\(?1[.)] ?(?!F[CS]V?\b)(\p{L}[\p{L}\p{M}'’ -]*)$/u;

/** Such as `2x Ida` or `Ida x2`. */
const COUNTED = /^(\d{1,3}) ?[x×] (.+)$|^(.+) \(?[x×] ?(\d{1,3})\)?$/i;

/**
 * A mark's number. For a letter or a circled number it is the code point, so that consecutive marks still
 * differ by 1.
 */
function numberOf([, ...groups]: RegExpMatchArray): number {
  const mark = groups.find(Boolean) ?? '';
  return /\d/.test(mark) ? Number(mark) : (lowerCase(mark).codePointAt(0) ?? 0);
}

const cut = (text: string, separator: RegExp) => text.split(separator).flatMap((piece) => piece.trim() || []);

/**
 * Splits "1. Ida 2. Tom" into its entries. A list needs two numbers in sequence, so "2. Bundesliga" is not
 * one.
 */
function numberedEntries(text: string, numbering: RegExp): string[] | undefined {
  const marks: RegExpExecArray[] = [];
  for (const mark of text.matchAll(numbering)) {
    const last = marks.at(-1);
    const isNext = last
      ? numberOf(mark) === numberOf(last) + 1
      : /(?:^|[:\n])$/.test(text.slice(0, mark.index).replace(/ $/, ''));
    if (isNext) marks.push(mark);
  }
  const keepsNumbers = OWN_NUMBER.test(text.slice(marks[0]?.index));
  const entries = marks.map((mark, position) =>
    text
      .slice(mark.index + (keepsNumbers ? 0 : mark[0].length), marks[position + 1]?.index)
      .trim()
      .replace(TRAILING_SEPARATOR, ''),
  );
  // With a loose numbering, the entries must differ. In "1 Main St, 2 Main St", the numbers belong to the
  // text.
  const isList = entries.length > 1 && !entries.includes('');
  return isList && (numbering === NUMBERING || distinct(entries).length > 1) ? entries : undefined;
}

/**
 * Removes the entries' bullets or numbers. "1. FC Köln" keeps its number, unless every entry has one and they
 * differ.
 */
function withoutMarks(entries: readonly string[]): string[] {
  const numbers = entries.map((entry) => LEADING_NUMBER.exec(entry)?.[0].trim());
  const isNumbered =
    !numbers.includes(undefined) && distinct(numbers).length > 1 && !OWN_NUMBER.test(entries[0] ?? '');
  return entries.map((entry) =>
    entry.replace(isNumbered ? LEADING_NUMBER : BULLET, '').replace(/(?<=.)[,;]$/, ''),
  );
}

function bulletedEntries(text: string): string[] | undefined {
  const entries = cut(text, /\n/).flatMap((row) => cut(row, INLINE_BULLET));
  const isList = entries.every((entry) => BULLET.test(entry) && entry.length > 1);
  return isList && entries.length > 0 ? withoutMarks(entries) : undefined;
}

const onlyEntry = (text: string) => (OWN_NUMBER.test(text) ? undefined : ONLY_ENTRY.exec(text)?.slice(1));

/** Expands "2x Ida, 1x Tom" to 3 entries, if 3 were ordered. */
function multiplied(entries: readonly string[], quantity: number): readonly string[] {
  const counted = entries.map((entry) => {
    const [, before, after, text = entry, times] = COUNTED.exec(entry) ?? [];
    return { text: after ?? text, count: Number(before ?? times ?? 1) };
  });
  return sumBy(counted, 'count') === quantity
    ? counted.flatMap(({ text, count }) => Array<string>(count).fill(text))
    : entries;
}

/**
 * Splits a text that may be a list into entries, without their numbers or bullets. A reading that gives
 * exactly `quantity` entries is preferred.
 */
function entriesOf({ value, isText }: LineValue, quantity: number): readonly string[] | undefined {
  if (!isText) return undefined;
  const text = (quantity > 1 ? value.replace(HEADING, '') : value).trim();
  const numberings = quantity > 1 ? [NUMBERING, ...LOOSE_NUMBERINGS] : [NUMBERING];
  const marked = [...numberings.map((numbering) => numberedEntries(text, numbering)), bulletedEntries(text)];
  if (quantity === 1) return marked.find(Boolean) ?? onlyEntry(text);
  const separated = SEPARATORS.map((separator) => withoutMarks(cut(text, separator)));
  const exact = [...marked, ...separated]
    .map((entries) => entries && multiplied(entries, quantity))
    .find((entries) => entries?.length === quantity);
  const plain = cut(text, PLAIN_SEPARATOR);
  const joined = cut(text, JOINER);
  const areFewUnits = quantity <= joined.length * MAX_UNITS_PER_JOINED_ENTRY;
  return exact ?? marked.find(Boolean) ?? [plain, areFewUnits ? joined : []].find(({ length }) => length > 1);
}

type Line = Readonly<{ values: readonly LineValue[]; quantity: number }>;

/** The line's text that may be a list. A text with an entry for each unit is preferred. */
export function textThatMayBeList({ values, quantity }: Line) {
  const lists = values.flatMap((given) => {
    const entries = entriesOf(given, quantity);
    return entries ? { value: given.value, entries } : [];
  });
  return lists.find(({ entries }) => entries.length === quantity) ?? lists.at(0);
}

export const TEXT_SHARES = ['oneEach', 'sameOnAll'] as const;
export type TextShare = (typeof TEXT_SHARES)[number];

/** The values of each of the line's units. A text without exactly one entry per unit goes on every unit as it is. */
export function valuesByUnit({ values, quantity }: Line): OrderedValue[][] {
  const lists = values.map((given) => entriesOf(given, quantity));
  return Array.from({ length: quantity }, (_, unit) =>
    values.map(({ option, value }, position) => {
      const entries = lists[position];
      return { option, value: (entries?.length === quantity ? entries[unit] : undefined) ?? value };
    }),
  );
}
