/**
 * Removes the surcharges that store plugins append to a line's field names and values, so that they are not
 * printed on a part.
 */
import type { OrderedValue } from '../catalogue/option-schema.ts';

const SYMBOL = String.raw`[A-Z]{0,3}\p{Sc}`;
/** Only real currency codes, and not any three capitals, since "Sword (+5 STR)" is a text. */
const CODE = `(?:${Intl.supportedValuesOf('currency').join('|')})`;
const ABBREVIATION = String.raw`(?:${CODE}|[Ee]uro?|R[Mps]?|Ft|lei|[kK]r|zł|Kč|kn|S?Fr|TL|KM|din|лв|руб|грн|дин|ден|S/|円|元|원|đ|บาท|[دجر]\.\p{L})\.?`;
const CURRENCY = `(?:${SYMBOL}|${ABBREVIATION})`;
const AMOUNT = String.raw`\.?\d(?:[\d.,'’]|\s\d){0,12}[-–]?`;
const moneyIn = (currency: string) => String.raw`(?:${currency}\s?${AMOUNT}|${AMOUNT}\s?${currency})`;
const SIGN = String.raw`[+−-]\s?`;

/** Such as `+490 Ft`, `+10%`, `+ $2.00 each`, `+3 × $2.00` or `+2.00`. "+1" and "+5 cm" do not match. */
const SURCHARGE = new RegExp(
  String.raw`^${SIGN}(?:\d{1,3} ?[x×] ?)?(?:(?:${moneyIn(CURRENCY)}|${AMOUNT}\s?%)(?:[\s/].*)?|\d{1,6}[.,]\d\d)$`,
  'u',
);
const MONEY = new RegExp(`^${moneyIn(CURRENCY)}$`, 'u');
const CENTS = /[.,]\d\d(?!\d)/;

/**
 * Brackets at the end of a text, or at the end of one entry in a list of ticked boxes. They may end in nested
 * brackets, such as `(incl. VAT)`.
 */
const BRACKETS =
  /[^\S\n]?[([（]([^()（）[\]\n]{1,60})(?:\([^()\n]{1,30}\))?[)\]）](?:[^\S\n]{1,4}$|(?=[^\S\n]?(?:$|[,;|\r\n])))/g;
const UNBRACKETED = new RegExp(String.raw`\s(?:\|\s)?\+\s?${moneyIn(`(?:${SYMBOL}|${CODE})`)}$`, 'u');
const MARKUP = /<\/?(?:span|bdi|small)\b[^<>]{0,200}>/g;
const DIRECTION_MARKS = /[\u200e\u200f]/g;

function without(text: string, isPrice: (inside: string) => boolean): string {
  const plain = text.replace(MARKUP, '');
  const rest = plain
    .replace(BRACKETS, (all, inside: string) =>
      isPrice(inside.replace(DIRECTION_MARKS, '').trim()) ? '' : all,
    )
    .replace(UNBRACKETED, '');
  return rest === plain ? text : rest;
}

/**
 * Turns `Alex (+ $2.00)` into `Alex`. An amount without a sign counts as a price only if it has cents, since
 * "Class (DEC 2031)" and "Tips ($5)" are texts.
 */
export const withoutPrice = (value: string): string =>
  without(value, (inside) => SURCHARGE.test(inside) || (MONEY.test(inside) && CENTS.test(inside)));

/**
 * Like `withoutPrice`, for a field's name. Buyers do not type names, so any amount is a price, as in `Name
 * (490 Ft)`.
 */
export const nameWithoutPrice = (name: string): string =>
  without(name, (inside) => SURCHARGE.test(inside) || MONEY.test(inside));

export const withoutPrices = ({ option, value }: OrderedValue): OrderedValue => ({
  option: nameWithoutPrice(option),
  value: withoutPrice(value),
});
