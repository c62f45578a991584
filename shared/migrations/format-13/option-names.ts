/** Reads a store's options, and compares their names and values, as format 13 did. */

export type OrderedValue = Readonly<{ option: string; value: string }>;

/** Equal for `Base colour`, `base-color` and WooCommerce's `pa_base_color`. */
const nameKey = (name: string): string =>
  name
    .toLowerCase()
    .replace(/^(?:attribute_)?pa_/, '')
    .replace(/[\s_-]+/g, ' ')
    .replace(/colour/g, 'color')
    .replace(/^ | ?[:?*]* ?$/g, '');

/** Punctuation counts, since 1.5 is not 15. */
const valueKey = (value: string): string => value.toLowerCase().replace(/\s+/g, ' ').trim();

export const isCalled = (option: Readonly<{ name: string; aliases: readonly string[] }>, name: string) =>
  [option.name, ...option.aliases].map(nameKey).includes(nameKey(name));

export const isSpelt = (entry: Readonly<{ value: string; aliases: readonly string[] }>, value: string) =>
  [entry.value, ...entry.aliases].map(valueKey).includes(valueKey(value));

/** What an option goes by if the store gives only values, as Shopify's own files call it. */
export const nameAt = (position: number): string => `Option ${position + 1}`;

/** "Text colour" and "Secondary colour" are not among them, since they concern only some of the product. */
const COLOUR =
  /^(?:(?:primary|primär|main|filament|print|haupt|druck|(?:choose|select|pick)(?: an?| your)?) ?)?(?:colors?|farb(?:en?)?|couleur|colore|kleur)(?: ?(?:options?|choice|name|wählen|(?:aus)?wahl|principale?))?$/;

/** Whether it can only mean the colour of the whole product. */
export const isColourName = (name: string): boolean => COLOUR.test(nameKey(name));

/** Whether it is a store's own field for the buyer's text. */
const isPersonalisation = (name: string): boolean =>
  /^(?:personn?ali[sz](?:ation|ierung|ación|atie)|personalizzazione)$/.test(nameKey(name));

/** Whether the buyer probably types its value. */
const mayBeText = (name: string): boolean =>
  !isColourName(name) &&
  /personn?ali[sz]|engrav|gravur|monogram|initial|message|nachricht|(?:text|names?)(?:$| \d| (?:on|for|to|auf|für) )/.test(
    nameKey(name),
  );

const MESSAGE =
  /^(?:your |add an? )?(?:gift (?:card )?(?:message|note|text)|(?:order|delivery|shipping) (?:note|comment|instruction)|(?:note|message) (?:to|for) (?:the )?recipient|geschenk(?:nachricht|botschaft|text)|gru(?:ß|ss)(?:text|karte|botschaft)|bestell(?:notiz|hinweis))/;

/** It may say what to make, or where to leave the parcel. */
const NOTE =
  /\b(?:notes?|comments?|instructions|requests?|seller|notiz|anmerkung(?:en)?|kommentar|hinweise?)\b/;

const ADDRESS =
  /add?ress|anschrift|street|straße|strasse|post ?code|postal|\bzip code|\bplz\b|(?:ship|deliver) to/;

const PHONE = /phone|telefon|mobile?\b|handy|whatsapp|\btel\b|contact/;

/** "Phone: iPhone 15" is a choice, and a number that is engraved on a pet's tag is the buyer's text. */
function isPrivate({ option, value }: OrderedValue): boolean {
  const name = nameKey(option);
  if (ADDRESS.test(name) || (NOTE.test(name) && !/personn?ali[sz]|engrav|gravur/.test(name))) return true;
  if (PHONE.test(name) && /\d(?:[ ()/.-]{0,2}\d){5}/.test(value)) return true;
  return /\S@\S+\.\S/.test(value) && (name.includes('mail') || !mayBeText(option));
}

const isMessage = ({ option }: OrderedValue) => MESSAGE.test(nameKey(option));

/** Reads `Large / Red` or `Large, Red`. */
const parseValues = (text: string): OrderedValue[] =>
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
