/**
 * The command that answers one product's open questions about order lines. `orders/questions.ts` asks them.
 */
import { z } from 'zod';
import { distinct, distinctBy } from '../../lib/arrays.ts';
import { omitUndefined } from '../fields.ts';
import { ById, command, notFound, refuse, retired } from '../handler.ts';
import type { Refusal } from '../results.ts';
import { bySku } from '../state/keys.ts';
import { resolveChoice } from './choices.ts';
import { MAIN_COLOUR, optionsOf, PERSONALISATION } from './configure.ts';
import { OptionInput, OptionName, OptionValueInput, toOption, toValue } from './option-input.ts';
import { isCalled, isSpelt } from './option-names.ts';
import { MAX_OPTION_VALUES, MAX_OPTIONS, type OptionValue, type ProductOption } from './option-schema.ts';
import { type Answered, withValueParts } from './option-parts.ts';
import { ProductPart, saveProduct } from './handlers.ts';
import { MAX_PRODUCT_PARTS, type Product, Sku, skusOf } from './schema.ts';
import { keepsStock } from './stocked.ts';
import { PLAIN_VARIANT, type Variant } from './variant-schema.ts';

const ValueAnswer = OptionValueInput.omit({ aliases: true }).extend({
  sameAs: OptionValueInput.shape.value
    .optional()
    .meta({ description: 'An existing value of which this one is another spelling.' }),
  parts: z.array(ProductPart).max(MAX_PRODUCT_PARTS).optional().meta({
    description:
      'The parts of one product with this value, except those that other options choose. By default, the parts that no option chooses.',
  }),
});
export type ValueAnswer = z.output<typeof ValueAnswer>;

const OptionAnswer = OptionInput.omit({ aliases: true }).extend({
  sameAs: OptionName.optional().meta({ description: 'An existing option for which this is another name.' }),
  kind: OptionInput.shape.kind.optional().meta({ description: 'Required for a new option.' }),
  values: z.array(ValueAnswer).max(MAX_OPTION_VALUES).default([]),
});
export type OptionAnswer = z.output<typeof OptionAnswer>;

type Parts = Product['parts'];
type ResolvePart = (part: z.output<typeof ProductPart>) => Parts[number] | Refusal;

const noSuchOption = (name: string): Refusal => ({ code: 'noSuchOption', params: { name } });
const replaceOrAppend = <T>(items: readonly T[], old: T | undefined, item: T) =>
  old !== undefined && items.includes(old)
    ? items.map((existing) => (existing === old ? item : existing))
    : [...items, item];

function answerValue(
  resolve: ResolvePart,
  state: Answered,
  answer: ValueAnswer,
  chosenElsewhere: readonly number[],
): Answered | Refusal {
  const { sameAs, parts, ...fields } = answer;
  const { option } = state;
  const old = option.values.find((candidate) => isSpelt(candidate, sameAs ?? fields.value));
  if (old === undefined && sameAs !== undefined) return noSuchOption(sameAs);
  const value: OptionValue = old
    ? {
        ...old,
        ...omitUndefined(fields),
        value: old.value,
        aliases: isSpelt(old, fields.value) ? old.aliases : [...old.aliases, fields.value],
        skus: distinct([...old.skus, ...(fields.skus ?? [])]),
      }
    : toValue(option.kind, fields);
  const next = { ...state, option: { ...option, values: replaceOrAppend(option.values, old, value) } };
  if (parts === undefined || option.kind !== 'parts') return next;
  const wanted: Parts[number][] = [];
  for (const part of parts) {
    const resolved = resolve(part);
    if ('code' in resolved) return resolved;
    wanted.push(resolved);
  }
  return withValueParts(next, value, wanted, chosenElsewhere);
}

function answerOption(resolve: ResolvePart, product: Product, answer: OptionAnswer): Product | Refusal {
  const { sameAs, values, name, ...fields } = answer;
  const isMeant = (candidate: ProductOption) => isCalled(candidate, sameAs ?? name);
  const stored = product.options.find(isMeant);
  const old =
    stored ?? [...optionsOf(product), ...(fields.kind ? [] : [MAIN_COLOUR, PERSONALISATION])].find(isMeant);
  const kind = fields.kind ?? old?.kind;
  if (kind === undefined || (old === undefined && sameAs !== undefined)) return noSuchOption(sameAs ?? name);
  // Values that come from the product's `colours` are not copied into the option, unless the answer names them.
  const isAnswered = (value: OptionValue) =>
    values.some((given) => isSpelt(value, given.sameAs ?? given.value));
  const implied = optionsOf(product).find(isMeant)?.values.filter(isAnswered) ?? [];
  const option = old
    ? {
        ...old,
        ...omitUndefined(fields),
        aliases: isCalled(old, name) ? old.aliases : [...old.aliases, name],
        values: distinct([...(stored?.values ?? []), ...implied]),
      }
    : toOption({ ...fields, name, kind });
  if (option.parts.some((position) => position >= product.parts.length))
    return { code: 'optionParts', params: { name } };
  const chosenElsewhere = product.options.flatMap((sibling) =>
    sibling !== stored && sibling.kind === 'parts' ? sibling.parts : [],
  );
  let state: Answered = { parts: product.parts, option };
  for (const value of values) {
    const next = answerValue(resolve, state, value, chosenElsewhere);
    if ('code' in next) return next;
    state = next;
  }
  // If a value adds a part, such as a large mug, the colour, material and text options of its alternatives
  // apply to it too.
  const added = [...state.parts.keys()].slice(product.parts.length);
  const options = product.options.map((sibling) =>
    sibling.kind !== 'parts' && sibling.parts.some((position) => state.option.parts.includes(position))
      ? { ...sibling, parts: [...sibling.parts, ...added] }
      : sibling,
  );
  const position = stored === undefined ? options.length : product.options.indexOf(stored);
  return { ...product, parts: state.parts, options: options.toSpliced(position, 1, state.option) };
}

/** The product with these answers applied. */
export function withAnswers(
  product: Product,
  answers: readonly OptionAnswer[],
  resolve: ResolvePart,
): Product | Refusal {
  return answers.reduce<Product | Refusal>(
    (answered, answer) => ('code' in answered ? answered : answerOption(resolve, answered, answer)),
    product,
  );
}

/**
 * Variants with a minimum of 0, for the values that the answers have given new parts. Saying what a Large mug is must
 * not queue 3 of them for stock, just because the mug has a minimum of 3.
 */
export function unstockedSizes(old: Product, product: Product): Variant[] {
  const isNewPart = (position: number) => position >= old.parts.length;
  return (keepsStock(old) ? product.options : []).flatMap(({ name, values }) => {
    const known = old.options.find((option) => option.name === name)?.values ?? [];
    return values
      .filter(({ value, parts }) => parts.some(isNewPart) && !known.some((entry) => entry.value === value))
      .map(({ value }) => ({ ...PLAIN_VARIANT, values: [{ option: name, value }], minimumStock: 0 }));
  });
}

export const answerProduct = command(
  {
    permission: 'jobs.manage',
    summary:
      'Say what SKUs, options and values in orders mean for a product. Order lines that waited for the answer are queued.',
  },
  ById.extend({
    skus: z.array(Sku).max(100).default([]).meta({ description: 'Further SKUs for this product.' }),
    options: z.array(OptionAnswer).max(MAX_OPTIONS).default([]),
  }),
  (draft, { id, skus, options }) => {
    const old = draft.get('products', id);
    if (old === undefined) return notFound('products', id);
    if (old.retired) return retired('products', id);
    const product = withAnswers(old, options, (part) => {
      const resolved = resolveChoice(draft, part);
      return 'code' in resolved ? resolved : { ...resolved.choice, quantity: part.quantity };
    });
    if ('code' in product) return refuse(product);
    const known = new Set(skusOf(product).map(bySku));
    const added = distinctBy(skus, bySku).filter((sku) => !known.has(bySku(sku)));
    const variants = [...product.variants, ...unstockedSizes(old, product)];
    return saveProduct(draft, { ...product, aliases: [...product.aliases, ...added], variants });
  },
);
