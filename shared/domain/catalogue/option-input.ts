/** Validates the options in a command, and converts them to the form that a product stores. */
import { z } from 'zod';
import { distinct } from '../../lib/arrays.ts';
import { MaterialName } from '../filaments/schema.ts';
import { MAX_TOOLS } from '../files/schema.ts';
import { Count } from '../quantities.ts';
import { line, requiredLine } from '../text.ts';
import { nameKey, valueKey } from './option-names.ts';
import {
  MAX_OPTION_NAME,
  MAX_OPTION_VALUES,
  MAX_OPTIONS,
  OPTION_KINDS,
  type OptionKind,
  OptionValue,
  PLAIN_OPTION,
  PLAIN_VALUE,
  ProductOption,
} from './option-schema.ts';
import { Colour, MAX_PRODUCT_PARTS, PartsPerProduct, Sku } from './schema.ts';
import { omitUndefined } from '../fields.ts';

export const OptionName = requiredLine(MAX_OPTION_NAME);
const upTo = <S extends z.ZodType>(item: S, max: number) => z.array(item).max(max, `must be at most ${max}`);
const Positions = upTo(Count, MAX_PRODUCT_PARTS);

/** An optional input with the description of the stored field. */
const describedLike = <S extends z.ZodType>({ description }: z.ZodType, schema: S) =>
  schema.optional().meta({ description });

const value = OptionValue.shape;
export const OptionValueInput = z.object({
  value: line(MAX_OPTION_NAME).meta({ description: value.value.description }),
  aliases: describedLike(value.aliases, upTo(line(MAX_OPTION_NAME), MAX_OPTION_VALUES)),
  skus: describedLike(value.skus, upTo(Sku, MAX_OPTION_VALUES)),
  colour: Colour.nullish().meta({
    description: "By default, the value itself. Null keeps each part's own colour.",
  }),
  material: MaterialName.nullish().meta({
    description: "By default, the value itself. Null keeps each part's own material.",
  }),
  parts: describedLike(value.parts, Positions),
  quantity: describedLike(value.quantity, PartsPerProduct),
  argument: describedLike(value.argument, line(MAX_OPTION_NAME).nullable()),
});
export type OptionValueInput = z.output<typeof OptionValueInput>;

const isUnique = (keys: readonly (readonly string[])[]) => {
  const all = keys.flatMap((spellings) => distinct(spellings));
  return distinct(all).length === all.length;
};

const option = ProductOption.shape;
export const OptionInput = z.object({
  name: OptionName,
  aliases: describedLike(option.aliases, upTo(OptionName, MAX_OPTION_VALUES)),
  kind: z.enum(OPTION_KINDS),
  parts: describedLike(option.parts, Positions),
  filament: describedLike(option.filament, Count.max(MAX_TOOLS - 1, `must be at most ${MAX_TOOLS - 1}`)),
  parameter: describedLike(option.parameter, requiredLine(80).nullable()),
  values: upTo(OptionValueInput, MAX_OPTION_VALUES)
    .refine(
      (values) => isUnique(values.map((entry) => [entry.value, ...(entry.aliases ?? [])].map(valueKey))),
      'must not repeat a value',
    )
    .optional(),
});
export type OptionInput = z.output<typeof OptionInput>;

export const OptionsInput = upTo(OptionInput, MAX_OPTIONS).refine(
  (options) => isUnique(options.map(({ name, aliases = [] }) => [name, ...aliases].map(nameKey))),
  'must not repeat a name',
);

export function toValue(kind: OptionKind, given: OptionValueInput): OptionValue {
  const schema = kind === 'colour' ? Colour : MaterialName;
  const implied = (kind === 'colour' || kind === 'material') && {
    [kind]: schema.safeParse(given.value).data ?? null,
  };
  return { ...PLAIN_VALUE, ...implied, ...omitUndefined(given), value: given.value };
}

/**
 * Converts an option's input. An option of the kind `parts` always includes every part that its values name.
 */
export function toOption({ values: given = [], ...fields }: OptionInput): ProductOption {
  const { name, kind, parts = [] } = fields;
  const values = given.map((input) => toValue(kind, input));
  const chosen = kind === 'parts' ? values.flatMap((entry) => entry.parts) : [];
  return {
    ...PLAIN_OPTION,
    ...omitUndefined(fields),
    name,
    kind,
    values,
    parts: distinct([...parts, ...chosen]),
  };
}
