/** A product's options, and the values that a line was ordered with. */
import { z } from 'zod';
import { Count } from '../quantities.ts';
import { line, sameText } from '../text.ts';

export const MAX_OPTIONS = 20;
export const MAX_OPTION_VALUES = 100;
export const MAX_OPTION_NAME = 255;
/** The longest value. It is well above the 1,024 characters that Etsy allows a buyer. */
export const MAX_VALUE = 2_000;

/** A field that the buyer left blank. */
export const LEFT_BLANK = ' ';
/** A value that PrintRaft does not have: it was not kept, or a store's file lacks it. */
export const WITHHELD = '';

export const isWithheld = ({ value }: Readonly<{ value: string }>): boolean => value === WITHHELD;

/** All control characters but tabs and line breaks, and the bidirectional overrides. */
export const NOT_IN_VALUE =
  /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/u;

/** A value as it was ordered. It is not trimmed, since it may be the buyer's text. */
const ValueText = z
  .string()
  .max(MAX_VALUE, `must be at most ${MAX_VALUE} characters`)
  .refine((text) => !NOT_IN_VALUE.test(text), {
    error: 'must not contain control characters',
    params: { reason: 'controls' },
  })
  .refine((text) => text.isWellFormed(), {
    error: 'must be well-formed Unicode',
    params: { reason: 'illFormed' },
  });

export const ValueInput = z.object({
  option: line(MAX_OPTION_NAME).meta({ description: 'Empty if the store gives only the value.' }),
  value: ValueText,
});
export type OrderedValue = Readonly<z.output<typeof ValueInput>>;

export const ValuesInput = z
  .array(ValueInput)
  .max(MAX_OPTIONS, `must be at most ${MAX_OPTIONS}`)
  .meta({ description: "What the buyer chose or typed for the product's options." });

export const LineValue = z.strictObject({
  option: z
    .string()
    .meta({ description: "The option's name in the store. Empty if the store gives only the value." }),
  value: z.string(),
  isText: z.literal(true).optional().meta({
    description:
      "Present once the value is known to be the buyer's text. If PrintRaft does not have the text, `value` is empty and the line waits.",
  }),
});
export type LineValue = Readonly<z.output<typeof LineValue>>;

type WithValues = Readonly<{ values: readonly LineValue[] }>;

/** The texts that the buyer typed, unchanged. They must never reach a notification or a log file. */
export const buyersTexts = ({ values }: WithValues): LineValue[] => values.filter(({ isText }) => isText);

/** Adds values to a line's values. Each replaces a withheld value of the same option. */
export const withAddedValues = (
  values: readonly OrderedValue[],
  added: readonly OrderedValue[],
): OrderedValue[] => [
  ...values.filter(
    (existing) => !isWithheld(existing) || !added.some(({ option }) => sameText(option, existing.option)),
  ),
  ...added,
];

export const OPTION_KINDS = ['colour', 'material', 'parts', 'quantity', 'text', 'nothing'] as const;
export type OptionKind = (typeof OPTION_KINDS)[number];

const Texts = z.array(z.string()).readonly();
const Positions = z.array(Count).readonly();

/** What one value of an option means. Only the field for the option's kind counts. */
export const OptionValue = z.strictObject({
  value: z.string().meta({ description: 'An empty value applies to order lines that give none.' }),
  aliases: Texts.meta({ description: 'Other spellings.' }),
  skus: Texts.meta({ description: 'The SKUs that mean the product with this value.' }),
  colour: z.string().nullable().meta({ description: "Null keeps each part's own colour." }),
  material: z.string().nullable().meta({ description: "Null keeps each part's own material." }),
  parts: Positions.meta({ description: "Which of the option's `parts` are made with this value." }),
  quantity: Count.meta({ description: 'Multiplies the quantity of every part.' }),
  argument: z
    .string()
    .nullable()
    .meta({ description: "What is passed to the option's `parameter`. Null passes `value`." }),
});
export type OptionValue = Readonly<z.output<typeof OptionValue>>;

export const ProductOption = z.strictObject({
  name: z.string(),
  aliases: Texts.meta({ description: "The option's other names in stores and files." }),
  kind: z.enum(OPTION_KINDS),
  parts: Positions.meta({
    description:
      "Positions in the product's `parts`, from 0: the parts that the option chooses between, or that get its colour, material or text. If empty, a material or text applies to all parts, and a colour to those that take an order line's colour.",
  }),
  filament: Count.meta({ description: 'The filament that a colour is for. 0 is the main one.' }),
  parameter: z.string().nullable().meta({ description: 'The template parameter that the option fills.' }),
  values: z.array(OptionValue).readonly(),
});
export type ProductOption = Readonly<z.output<typeof ProductOption>>;

export const PLAIN_VALUE: Omit<OptionValue, 'value'> = {
  aliases: [],
  skus: [],
  colour: null,
  material: null,
  parts: [],
  quantity: 1,
  argument: null,
};

export const PLAIN_OPTION: Omit<ProductOption, 'name' | 'kind'> = {
  aliases: [],
  parts: [],
  filament: 0,
  parameter: null,
  values: [],
};

/** An option with the value that a line has for it. */
export type Choice = Readonly<{ option: ProductOption; entry: OptionValue }>;
