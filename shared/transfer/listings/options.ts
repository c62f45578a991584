/** Works out what a listing's options mean. Whatever is left out here is asked with its first order. */
import type { Listing } from '../../contract/listings.ts';
import type { OptionContext } from '../../domain/catalogue/configure.ts';
import type { OptionInput, OptionValueInput } from '../../domain/catalogue/option-input.ts';
import { isColourName, nameKey } from '../../domain/catalogue/option-names.ts';
import { Colour } from '../../domain/catalogue/schema.ts';
import { likelyKind, suggestValue } from '../../domain/catalogue/suggestions.ts';
import { colourHex } from '../../domain/filaments/matching.ts';
import { parametersOf, valueFor } from '../../domain/templates/parameters.ts';
import { distinctBy } from '../../lib/arrays.ts';

export type ListedOption = Omit<OptionInput, 'values'> & Readonly<{ values: OptionValueInput[] }>;

const SECOND_COLOUR = /second|accent|text|letter|name|font|schrift|zweit|akzent|2/;

/** @param isExact whether to leave out every guess */
export function meaningsOf(context: OptionContext, { options }: Listing, isExact: boolean): ListedOption[] {
  const kinds = new Map(options.map((option) => [option, likelyKind(context, option.name, option.values)]));
  const colours = options.filter((option) => kinds.get(option) === 'colour');
  const main =
    colours.find(({ name }) => isColourName(name)) ??
    colours.find(({ name }) => !isExact && !SECOND_COLOUR.test(nameKey(name)));
  const second = isExact ? undefined : colours.find((option) => option !== main);

  return options.flatMap((option): ListedOption[] => {
    const { name, values } = option;
    const kind = kinds.get(option);
    if (kind === 'colour') {
      const known = values.filter(
        (value) =>
          Colour.safeParse(value).success && (context.colourNamed(value) ?? colourHex(value)) !== null,
      );
      const filament = option === main ? 0 : 1;
      const isPlaced = option === main || option === second;
      return isPlaced ? [{ name, kind, filament, values: known.map((value) => ({ value })) }] : [];
    }
    if (kind === 'material' || kind === 'quantity') {
      const meant = values.flatMap((value) => {
        const { suggestion, certain } = suggestValue(context, { kind }, value);
        return suggestion && (certain || !isExact) ? { ...suggestion, value } : [];
      });
      return meant.length > 0 ? [{ name, kind, values: meant }] : [];
    }
    // Even gift wrap lists its values, since a price may depend on them.
    return [{ name, kind: 'parts', values: values.map((value) => ({ value })) }];
  });
}

/** Whether its values may each need other parts. */
export const mayChooseParts = (context: OptionContext, { name, kind, values }: ListedOption): boolean =>
  kind === 'parts' &&
  values.length > 1 &&
  likelyKind(
    context,
    name,
    values.map(({ value }) => value),
  ) !== 'nothing';

/** The template's parameter that has the option's name, and takes each of its values. */
export function parameterFor(template: string, { name, values }: ListedOption): string | undefined {
  const parameter = parametersOf(template).find((own) => nameKey(own.name) === nameKey(name));
  const takesAll = parameter && values.every(({ value }) => !('fault' in valueFor(parameter, value)));
  return takesAll ? parameter.name : undefined;
}

/** What stores usually call the field for the buyer's text. No export or connector tells. */
const TEXT_FIELDS = [
  'Personalization',
  'Name',
  'Your name',
  'Text',
  'Your text',
  'Custom text',
  'Wunschtext',
];

const isSetting = (name: string) => /font|colou?r|align|style|shape|file/i.test(name);
const isWording = (name: string) => /name|text|line|label|word|phone|number|date|message|initial/i.test(name);

/**
 * An option for each text of a template, or just one without a template. Only the first is required.
 * @param taken the names of the product's other options
 */
export function textOptions(template: string | null, taken: readonly string[]): ListedOption[] {
  const free = (template === null ? [] : parametersOf(template))
    .filter(({ name, value, choices }) => typeof value === 'string' && !choices && !isSetting(name))
    .map(({ name }) => name);
  const isFree = (name: string, others = taken) => !others.some((other) => nameKey(other) === nameKey(name));
  const wordings = free.filter((name) => isWording(name) && isFree(name));
  const [first = free[0], ...further] = wordings;
  if (template !== null && first === undefined) return [];
  const [name, ...aliases] = distinctBy(
    ['Personalisation', ...(first ? [first] : []), ...TEXT_FIELDS],
    nameKey,
  ).filter((field) => isFree(field, [...taken, ...further]));
  if (name === undefined) return [];
  return [
    { name, aliases, kind: 'text', parameter: first ?? null, values: [] },
    ...further.map((parameter): ListedOption => {
      const words = parameter.replaceAll('_', ' ');
      return {
        name: words.charAt(0).toUpperCase() + words.slice(1),
        kind: 'text',
        parameter,
        values: [{ value: '' }],
      };
    }),
  ];
}
