/** Reads what a buyer chose or typed for a line. The log is never erased, so contact details and messages stay out. */
import { isPersonalisation, mayBeText, nameKey } from '../catalogue/option-names.ts';
import { LEFT_BLANK, MAX_OPTION_NAME, NOT_IN_VALUE, type OrderedValue } from '../catalogue/option-schema.ts';

const MESSAGE =
  /^(?:your |add an? )?(?:gift (?:card )?(?:message|note|text)|(?:order|delivery|shipping) (?:note|comment|instruction)|(?:note|message) (?:to|for) (?:the )?recipient|geschenk(?:nachricht|botschaft|text)|gru(?:ß|ss)(?:text|karte|botschaft)|bestell(?:notiz|hinweis))/;
/** It may say what to make, or where to leave the parcel. */
const NOTE =
  /\b(?:notes?|comments?|instructions|requests?|seller|notiz|anmerkung(?:en)?|kommentar|hinweise?)\b/;
const ADDRESS =
  /add?ress|anschrift|street|straße|strasse|post ?code|postal|\bzip code|\bplz\b|(?:ship|deliver) to/;
const PHONE = /phone|telefon|mobile?\b|handy|whatsapp|\btel\b|contact/;
const DECLINED = /^(?:no(?:,? thanks)?|none|nein(?:,? danke)?|ohne)$/i;

/** "Phone: iPhone 15" is a choice, and a number that is engraved on a pet's tag is the buyer's text. */
function isPrivate({ option, value }: OrderedValue): boolean {
  const name = nameKey(option);
  if (ADDRESS.test(name) || (NOTE.test(name) && !/personn?ali[sz]|engrav|gravur/.test(name))) return true;
  if (PHONE.test(name) && /\d(?:[ ()/.-]{0,2}\d){5}/.test(value)) return true;
  return /\S@\S+\.\S/.test(value) && (name.includes('mail') || !mayBeText(option));
}

const isMessage = ({ option }: OrderedValue) => MESSAGE.test(nameKey(option));

/**
 * Declining a personalisation is no text, but "No" may be what a sign should say. A store's own field stays if it is blank,
 * since nothing else may show that the product takes a text.
 */
const isUnused = ({ option, value }: OrderedValue) =>
  (value.trim() === '' && !isPersonalisation(option)) ||
  /^not requested on this item\.?$/i.test(value) ||
  (/personn?ali[sz]|engrav|gravur|monogram/i.test(option) && DECLINED.test(value));

const printable = (text: string) =>
  text.replace(/\r\n?/g, '\n').replace(new RegExp(NOT_IN_VALUE, 'gu'), '').toWellFormed();

/** The values to keep. A contact detail or a note leaves an empty one, so that a line that should have it is not made plain. */
export const keptValues = (values: readonly OrderedValue[]): OrderedValue[] =>
  values
    .filter((one) => !isUnused(one) && !isMessage(one))
    .map((one) => ({
      option: printable(one.option).replace(/\s+/g, ' ').slice(0, MAX_OPTION_NAME).toWellFormed().trim(),
      value: isPrivate(one) ? '' : one.value.trim() === '' ? LEFT_BLANK : printable(one.value),
    }));

const CURRENCY = String.raw`(?:[A-Z]{0,2}[$€£¥]|[A-Z]{3}|kr\.?|zł|Kč)`;
const AMOUNT = String.raw`\d[\d.,']{0,12}`;
const MONEY = String.raw`(?:${CURRENCY}\s?${AMOUNT}|${AMOUNT}\s?${CURRENCY})`;
/** Without a sign it needs cents, since "Class of (DEC 2031)" and "Tips ($5)" are texts. */
const PRICE = new RegExp(String.raw`\s?[([]\s?(?:[+-]\s?|(?=[^)\]]{1,20}[.,]\d\d(?!\d)))${MONEY}\s?[)\]]$`);

/** Removes the surcharge that a plugin has appended to a field's name or value, as in `Alex (+ $2.00)`. */
export function withoutPrice(text: string): string {
  const plain = text.replace(/<\/?(?:span|bdi|small)\b[^<>]{0,200}>/g, '');
  return PRICE.test(plain) ? plain.replace(PRICE, '') : text;
}

export const withoutPrices = ({ option, value }: OrderedValue): OrderedValue => ({
  option: withoutPrice(option),
  value: withoutPrice(value),
});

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
export function parseOptions(text: string): OrderedValue[] {
  if (!text.includes(':')) return parseValues(text);
  const isSpaced = text[text.indexOf(':') + 1] === ' ';
  const separator = isSpaced ? (text.includes(' | ') ? /^ \| / : /^[,;]| \/ /) : /^[,;|][^\s:][^:]*:\S/;
  const values: { option: string; value: string }[] = [];
  for (const piece of text.split(/(?=(?: [|/] |[,;]|(?<! )\|)[^,;|:\n]{1,100}:)/)) {
    const last = values.at(-1);
    const isText = last !== undefined && (mayBeText(last.option) || isPrivate(last) || isMessage(last));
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
