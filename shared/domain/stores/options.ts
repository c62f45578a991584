/** Reads a line's options and a customer's name, and drops what the buyer typed: a pet's tag or a stamp has a phone number or an address on it. */
import type { Option, StoreLine } from './schema.ts';

/** "Text colour" and "Secondary colour" are not among them, since they concern only some of the product. */
const COLOUR_NAME =
  /^(?:(?:pa|primary|primär|main|filament|print|haupt|druck|(?:choose|select|pick)(?: an?| your)?)[ _-]?)?(?:colou?rs?|farb(?:en?)?|couleur|colore|kleur)(?: ?(?:options?|choice|name|wählen|(?:aus)?wahl|principale?))?$/i;
const PERSONAL_NAME =
  /personn?ali[sz]|engrav|gravur|monogram|initial|message|nachricht|add?ress|anschrift|phone|telefon|mail|(?:text|name)(?:$| (?:on|for|auf|für) )/i;
const NOT_REQUESTED = /^(?:not requested on this item\.?|no(?:,? thanks)?|none|nein(?:,? danke)?|ohne)?$/i;
/** An e-mail address, a long number that is no size, or several lines were typed by the buyer, whatever the seller has called the field. */
const FREE_TEXT = /@|\d(?:[ ()/-]?\d){4}(?!\d* ?[mc]m\b)|[\r\n]/;

export const isColourOption = ({ name }: Option): boolean => COLOUR_NAME.test(name);

const isUnused = ({ name, value }: Option) =>
  value === '' || (PERSONAL_NAME.test(name) && NOT_REQUESTED.test(value));
const isPersonal = (option: Option) =>
  (PERSONAL_NAME.test(option.name) && !isColourOption(option)) ||
  FREE_TEXT.test(`${option.name} ${option.value}`);

/**
 * Keeps the options up to the first that the buyer typed. In a file, what follows may be more of that text.
 * @param extras fields that are not known to be a choice from a list. Except for a colour, they personalise the line.
 */
export function withoutBuyersText(
  choices: readonly Option[],
  extras: readonly Option[] = [],
): Pick<StoreLine, 'options' | 'personalised'> {
  const given = [...choices, ...extras.filter(isColourOption)].filter((one) => !isUnused(one));
  const first = given.findIndex(isPersonal);
  return {
    options: first < 0 ? given : given.slice(0, first),
    personalised: first >= 0 || extras.some((one) => !isColourOption(one) && !isUnused(one)),
  };
}

/** Reads `Large / Red` or `Large, Red`. */
export const parseValues = (text: string): Option[] =>
  text === '' ? [] : text.split(/ [/|] |,(?!\d)/).map((value) => ({ name: '', value: value.trim() }));

/** Reads `Size:Large,Colour:Red` as Etsy writes it, `Size: Large | Colour: Red`, or only values. */
export function parseOptions(text: string): Option[] {
  if (!text.includes(':')) return parseValues(text);
  return text.split(/(?:[,;|]| \/ )(?=[^,;|:]+:)/).map((option) => {
    const colon = option.indexOf(':');
    return { name: option.slice(0, Math.max(0, colon)).trim(), value: option.slice(colon + 1).trim() };
  });
}

/** Splits `Vase - Large / Red`, as Shopify and WooCommerce name a variant. The variant is empty if there is none. */
export function splitName(name: string): Readonly<{ title: string; variant: string }> {
  const dash = name.lastIndexOf(' - ');
  return dash < 0
    ? { title: name, variant: '' }
    : { title: name.slice(0, dash), variant: name.slice(dash + 3) };
}

/** A guest may be known only by an e-mail address or a phone number. */
const isName = (text: string) => text !== '' && !/\S@\S|^(?:\+[\d ()/-]+|[0(][\d ()/-]{9,})$/.test(text);

/** A further line, or a comma before a house number or a postcode. A shop's own sheet may have it all in one cell. */
const ADDRESS = /[\r\n]|,(?= ?\d{1,5}[a-z]? \p{L}|.{0,80}\d{4})/iu;
const withoutAddress = (cell = '') => cell.split(ADDRESS, 1)[0]?.trim() ?? '';

/** The first of the texts that has a name or a reference, without any address. Empty if none has. */
export const customerName = (...texts: readonly (string | undefined)[]): string =>
  texts
    .map((text) => withoutAddress(text))
    .find(isName)
    ?.replace(/\s+/g, ' ') ?? '';
