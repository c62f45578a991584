/** What can be told from an option's name alone, and when two spellings are the same. */
import { lowerCase } from '../letter-case.ts';
import { memoize } from '../memoize.ts';
import type { OptionValue, OrderedValue, ProductOption } from './option-schema.ts';

/** A key that is equal for `Base colour`, `base-color` and WooCommerce's `pa_base_color`. */
export const nameKey = memoize((name) =>
  lowerCase(name)
    .replace(/^(?:attribute_)?pa_/, '')
    .replace(/[\s_-]+/g, ' ')
    .replace(/colour/g, 'color')
    .replace(/^ | ?[:?*]* ?$/g, ''),
);

/**
 * A key that is equal for values that differ only in letter case and spacing. Punctuation counts, since 1.5
 * is not 15.
 */
export const valueKey = memoize((value) => lowerCase(value).replace(/\s+/g, ' ').trim());

export const isCalled = (option: ProductOption, name: string): boolean =>
  [option.name, ...option.aliases].map(nameKey).includes(nameKey(name));

export const isSpelt = (entry: OptionValue, value: string): boolean =>
  [entry.value, ...entry.aliases].map(valueKey).includes(valueKey(value));

/** The name for an option of which the store gives only the value: `Option 1`, as in Shopify's own files. */
export const nameAt = (position: number): string => `Option ${position + 1}`;

/**
 * Names for the colour of the whole product. "Text colour" and "Secondary colour" concern only some of it, and do not
 * match.
 */
const COLOUR =
  /^(?:(?:primary|primär|main|filament|print|haupt|druck|(?:choose|select|pick)(?: an?| your)?) ?)?(?:colors?|farb(?:en?)?|couleur|colore|kleur)(?: ?(?:options?|choice|name|wählen|(?:aus)?wahl|principale?))?$/;

/** Whether an option's name can only mean the colour of the whole product. */
export const isColourName = (name: string): boolean => COLOUR.test(nameKey(name));

export const isMaterialName = (name: string): boolean =>
  /^(?:material|filament|filament type|werkstoff|matière|matériau)$/.test(nameKey(name));

/** Whether an option's name is that of a store's own field for the buyer's text. */
export const isPersonalisation = (name: string): boolean =>
  /^(?:personn?ali[sz](?:ation|ierung|ación|atie)|personalizzazione)$/.test(nameKey(name));

/** Whether an option's name suggests that the buyer types its value. */
export const mayBeText = (name: string): boolean =>
  !isColourName(name) &&
  /personn?ali[sz]|engrav|gravur|monogram|initial|message|nachricht|(?:text|names?)(?:$| \d| (?:on|for|to|auf|für) )/.test(
    nameKey(name),
  );

/**
 * Whether a text may mean that the buyer wants none. "Engraving: No thanks" probably does, whereas "Text: No"
 * is what a sign should say.
 */
export const isDeclined = ({ option, value }: OrderedValue): boolean =>
  /personn?ali[sz]|engrav|gravur|monogram/i.test(option) &&
  /^(?:no(?:,? thanks)?|none|nein(?:,? danke)?|ohne)$/i.test(value);
