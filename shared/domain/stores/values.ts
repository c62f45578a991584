/**
 * Reads what a buyer chose or typed for a line. The log is never erased, so contact details and messages stay out, unless
 * the line's product asks for them.
 */
import { isDeclined, isPersonalisation, mayBeText, nameKey } from '../catalogue/option-names.ts';
import {
  LEFT_BLANK,
  MAX_OPTION_NAME,
  NOT_IN_VALUE,
  type OptionKind,
  type OrderedValue,
  WITHHELD,
} from '../catalogue/option-schema.ts';

const MESSAGE =
  /^(?:your |add an? )?(?:gift (?:card )?(?:message|note|text)|(?:order|delivery|shipping) (?:note|comment|instruction)|(?:note|message) (?:to|for) (?:the )?recipient|geschenk(?:nachricht|botschaft|text)|gru(?:ß|ss)(?:text|karte|botschaft)|bestell(?:notiz|hinweis))/;
/** The name of a field for notes. A note may say what to make, but also where to leave the parcel. */
const NOTE =
  /\b(?:notes?|comments?|instructions|requests?|seller|notiz|anmerkung(?:en)?|kommentar|hinweise?)\b/;
const ADDRESS =
  /add?ress|anschrift|street|straße|strasse|post ?code|postal|\bzip code|\bplz\b|(?:ship|deliver) to/;
const PHONE = /phone|telefon|mobile?\b|handy|whatsapp|\btel\b|contact/;

/**
 * Guesses from its name and value whether a field has contact details or a note. "Phone: iPhone 15" is only a choice.
 */
function isPrivate({ option, value }: OrderedValue): boolean {
  const name = nameKey(option);
  if (ADDRESS.test(name) || (NOTE.test(name) && !/personn?ali[sz]|engrav|gravur/.test(name))) return true;
  if (PHONE.test(name) && /\d(?:[ ()/.-]{0,2}\d){5}/.test(value)) return true;
  return /\S@[^\s@]+\.\S/.test(value) && (name.includes('mail') || !mayBeText(option));
}

/**
 * Whether a field is hidden from the buyer. Store apps keep their own data under names that start with `_`,
 * and some keep the buyer's text there too.
 */
export const isHidden = (name: string): boolean => name.startsWith('_');

const isMessage = ({ option }: OrderedValue) => MESSAGE.test(nameKey(option));

const isSensitive = (given: OrderedValue) => isPrivate(given) || isMessage(given);

/**
 * Whether the buyer left a field out. The store's own personalisation field is kept even if it is blank, since nothing
 * else may show that the product takes a text.
 */
const isUnused = ({ option, value }: OrderedValue) =>
  (value.trim() === '' && !isPersonalisation(option)) || /^not requested on this item\.?$/i.test(value);

const printable = (text: string) =>
  text.replace(/\r\n?/g, '\n').replace(new RegExp(NOT_IN_VALUE, 'gu'), '').toWellFormed();

const tidy = ({ option, value }: OrderedValue): OrderedValue => ({
  option: printable(option).replace(/\s+/g, ' ').slice(0, MAX_OPTION_NAME).toWellFormed().trim(),
  value: printable(value).trim() === '' ? LEFT_BLANK : printable(value),
});

/** The kind of option that a product has for each of a line's values, if it asks for that value. */
export type AskedFor = (values: readonly OrderedValue[]) => ReadonlyMap<OrderedValue, OptionKind>;

/**
 * The values that may enter the log. For a contact detail, a note or a message, only the field's name is
 * kept, so the line waits for a person. A value that the product asks for is always kept, such as the phone
 * number on a pet's tag.
 */
export function keptValues(given: readonly OrderedValue[], askedFor?: AskedFor): OrderedValue[] {
  const values = given.filter((field) => !isUnused(field)).map(tidy);
  if (!values.some((field) => isSensitive(field) || isDeclined(field))) return values;
  const kinds = askedFor?.(values);
  return values
    .filter((field) => !isDeclined(field) || kinds?.get(field) === 'text')
    .map((field) => (isSensitive(field) && !kinds?.has(field) ? { ...field, value: WITHHELD } : field));
}

/**
 * The values without those that `keptValues` keeps only for some products. Editing a product then does not
 * make a store's line look changed.
 */
export const commonValues = (values: readonly OrderedValue[]): OrderedValue[] =>
  values
    .filter((field) => !isHidden(field.option) && !isMessage(field) && !isDeclined(field))
    .map((field) => (isPrivate(field) ? { ...field, value: WITHHELD } : field));

const ENTITIES = new Map(
  Object.entries({
    amp: '&',
    lt: '<',
    gt: '>',
    quot: '"',
    apos: "'",
    nbsp: ' ',
    ndash: '-',
    euro: '€',
    pound: '£',
    yen: '¥',
  }),
);

/** WordPress and Etsy store `Clip & hook` as `Clip &amp; hook`. */
export const decodeEntities = (text: string): string =>
  text.replace(/&(?:#(\d{1,6}|x[\da-f]{1,5})|(\w+));/gi, (all, code?: string, name = '') =>
    code === undefined ? (ENTITIES.get(String(name)) ?? all) : String.fromCodePoint(Number(`0${code}`)),
  );

/** Reads `Large / Red` or `Large, Red`. */
export const parseValues = (text: string): OrderedValue[] =>
  text === '' ? [] : text.split(/ [/|] |,(?!\d)/).map((value) => ({ option: '', value: value.trim() }));

/**
 * Reads `Size:Large,Colour:Red` as Etsy writes it, `Size: Large | Colour: Red`, or only values. A text may have commas and
 * colons of its own, so only the file's separator ends it, and nothing ends Etsy's personalisation, which comes last.
 */
export function parseOptions(text: string, isDeclaredText?: (option: string) => boolean): OrderedValue[] {
  if (!text.includes(':')) return parseValues(text);
  const isSpaced = text[text.indexOf(':') + 1] === ' ';
  const separator = isSpaced ? (text.includes(' | ') ? /^ \| / : /^[,;]| \/ /) : /^[,;|][^\s:][^:]*:\S/;
  const values: { option: string; value: string }[] = [];
  for (const piece of text.split(/(?=(?: [|/] |[,;]|(?<! )\|)[^,;|:\n]{1,100}:)/)) {
    const last = values.at(-1);
    const isText =
      last !== undefined && (isDeclaredText?.(last.option) || mayBeText(last.option) || isSensitive(last));
    if (last && isText && ((!isSpaced && isPersonalisation(last.option)) || !separator.test(piece))) {
      last.value += piece;
      continue;
    }
    const colon = piece.indexOf(':');
    const option = piece.slice(0, Math.max(0, colon)).replace(/^ ?[,;|/]/, '');
    values.push({ option: option.trim(), value: piece.slice(colon + 1) });
  }
  return values.map(({ option, value }) => ({ option, value: value.trim() }));
}

/** Splits `Vase - Large / Red`, as Shopify and WooCommerce name a variant. The variant is empty if there is none. */
export function splitName(name: string): Readonly<{ title: string; variant: string }> {
  const dash = name.lastIndexOf(' - ');
  return dash < 0
    ? { title: name, variant: '' }
    : { title: name.slice(0, dash), variant: name.slice(dash + 3) };
}

/** Turns a store's text into a single line of at most `max` characters, which the `line` schema accepts. */
export const toLineOfText = (text: string, max: number): string =>
  text
    .replace(/[\s\p{Cc}\u202a-\u202e\u2066-\u2069]+/gu, ' ')
    .slice(0, max)
    .toWellFormed()
    .trim();
