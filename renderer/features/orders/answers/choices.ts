/** What a person can answer about an option or a value, and which of those answers is suggested. */
import type { Shop } from '#shared/domain/model.ts';
import type { OptionAnswer, ValueAnswer } from '#shared/domain/catalogue/answers.ts';
import { MAIN_COLOUR, optionsOf, PERSONALISATION } from '#shared/domain/catalogue/configure.ts';
import { isCalled } from '#shared/domain/catalogue/option-names.ts';
import type { ProductOption } from '#shared/domain/catalogue/option-schema.ts';
import type { Question } from '#shared/domain/orders/questions.ts';
import { Colour, type Product } from '#shared/domain/catalogue/schema.ts';
import { suggestPart } from '#shared/domain/catalogue/suggestions.ts';
import { findPart, type Library, mainMaterial, platesOf } from '#shared/domain/parts/plates.ts';
import { sameText } from '#shared/domain/text.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinctBy } from '#shared/lib/arrays.ts';
import { partFinder } from '#shared/transfer/listings/part-names.ts';
import { formatPurpose } from '../../products/options/option-values.ts';
import { purposesFor } from '../../products/options/purposes.ts';
import { printableParts } from '../../today/record-pickers.tsx';

export type QuestionOf<T extends Question['type']> = Extract<Question, { type: T }>;

type Choice<Answer = unknown> = Readonly<{ id: string; label: string; answer: Answer }>;
export type Choices<Answer = unknown> = Readonly<{
  choices: readonly Choice<Answer>[];
  suggested?: string | undefined;
}>;

/** `ignore` is for every product. */
type AboutOption = Pick<OptionAnswer, 'sameAs' | 'kind' | 'filament'> | 'ignore';

export function optionChoices(
  translator: Translator,
  library: Library,
  product: Product,
  { suggestion, option }: QuestionOf<'option'>,
): Choices<AboutOption> {
  const { t } = translator;
  const choices: Choice<AboutOption>[] = [
    ...optionsOf(product).map(({ name }) => ({
      id: `same/${name}`,
      label: t('optionScreens.answers.sameAs', { name }),
      answer: { sameAs: name },
    })),
    ...purposesFor(translator, library, product.parts).map(({ id, label, ...answer }) => ({
      id,
      label,
      answer,
    })),
  ];
  // A store that gives only values has other options in the same place.
  if (!/^Option \d+$/.test(option))
    choices.push({ id: 'ignore', label: t('optionScreens.answers.ignore'), answer: 'ignore' });
  if (suggestion === null) return { choices };
  if ('sameAs' in suggestion) return { choices, suggested: `same/${suggestion.sameAs}` };
  // The name says that it is a colour, but not which of several.
  const isOpen = suggestion.kind === 'colour' && choices.some(({ id }) => id === 'colour/1');
  return isOpen ? { choices } : { choices, suggested: formatPurpose({ filament: 0, ...suggestion }) };
}

export const optionCalled = (product: Product, name: string): ProductOption =>
  [...optionsOf(product), PERSONALISATION].find((option) => isCalled(option, name)) ?? MAIN_COLOUR;

/** `own` is to be followed by the value's parts or quantity. */
type AboutValue = Omit<ValueAnswer, 'value'> | 'own';

/** The positions that a value can choose between, and those that it gets anyway. */
export function partsToChoose({ parts, options }: Product, option: ProductOption) {
  const chosen = options.flatMap((sibling) => (sibling.kind === 'parts' ? sibling.parts : []));
  const common = [...parts.keys()].filter((position) => !chosen.includes(position));
  return option.parts.length > 0 ? { open: option.parts, fixed: common } : { open: common, fixed: [] };
}

/** The part that is named after a value, and how it is chosen: by its position, or else as one to add. */
export function partNamedAfter(
  shop: Pick<Shop, 'parts' | 'files'>,
  product: Product,
  question: QuestionOf<'value'>,
) {
  const part = suggestPart(shop, product, printableParts(shop), question.value);
  const position = product.parts.findIndex((candidate) => candidate.part === part);
  const { open } = partsToChoose(product, optionCalled(product, question.option));
  return part === undefined || (position >= 0 && !open.includes(position)) ? undefined : { part, position };
}

/** For each unknown SKU, the part that is named like its listing, if there is just one. */
export function partsNamedLike(
  shop: Pick<Shop, 'parts' | 'files'>,
  questions: readonly QuestionOf<'product'>[],
): (string | undefined)[] {
  if (questions.length === 0) return [];
  const listings = questions.map(({ name, sku }) => ({ title: name, skus: [sku] }));
  const finderFor = partFinder(shop, listings);
  return listings.map((listing) => {
    const { parts, isOneThing } = finderFor(listing)([]);
    return isOneThing ? parts[0]?.id : undefined;
  });
}

export function valueChoices(
  { t }: Translator,
  shop: Library & Pick<Shop, 'filaments'>,
  product: Product,
  { option: name, value, suggestion }: QuestionOf<'value'>,
): Choices<AboutValue> {
  const option = optionCalled(product, name);
  const { kind } = option;
  if (kind === 'text')
    return { choices: [{ id: 'plain', label: t('optionScreens.answers.plain'), answer: {} }] };
  const choices: Choice<AboutValue>[] = option.values
    .filter((entry) => entry.value !== '')
    .map((entry) => ({
      id: `same/${entry.value}`,
      label: value === '' ? entry.value : t('optionScreens.answers.sameAs', { name: entry.value }),
      answer: { sameAs: entry.value },
    }));
  const likely = suggestion && 'sameAs' in suggestion ? `same/${suggestion.sameAs}` : undefined;
  if (kind === 'colour' || kind === 'material') {
    const stocked = [...shop.filaments.values()]
      .filter(({ retired }) => !retired)
      .map((filament) => filament[kind]);
    const sliced = product.parts.flatMap(({ part }) =>
      platesOf(shop, findPart(shop, part)).flatMap(({ filaments }) => mainMaterial(filaments) ?? []),
    );
    const near = suggestion && !('sameAs' in suggestion) ? suggestion[kind] : undefined;
    // A similar colour is of use only if the shop has it.
    const suggested =
      kind === 'material' ? near : stocked.find((candidate) => sameText(candidate, near ?? ''));
    const more = kind === 'colour' ? [Colour.safeParse(value).data] : sliced;
    const names = [suggested, ...stocked.sort(), ...more].flatMap((candidate) => candidate || []);
    // A line without a value gets one of the option's own, if it has any.
    const offered =
      value === '' && choices.length > 0 ? [] : distinctBy(names, (spelling) => spelling.toLowerCase());
    choices.push(
      ...offered.map((choice) => ({
        id: `in/${choice}`,
        label: t('optionScreens.answers.printIn', { name: choice }),
        answer: { [kind]: choice },
      })),
    );
    if (value !== '')
      choices.push({ id: 'sliced', label: t('optionScreens.asSliced'), answer: { [kind]: null } });
    return { choices, suggested: likely ?? (suggested ? `in/${suggested}` : undefined) };
  }
  if (value === '' && choices.length > 0) return { choices };
  if (kind === 'quantity') {
    const quantity = suggestion && 'quantity' in suggestion ? suggestion.quantity : undefined;
    const times = (count: number) => ({
      id: `times/${count}`,
      label: t('optionScreens.answers.times', { count }),
      answer: { quantity: count },
    });
    choices.push(times(1), ...(quantity && quantity > 1 ? [times(quantity)] : []));
    choices.push({ id: 'own', label: t('optionScreens.answers.otherQuantity'), answer: 'own' });
    return { choices, suggested: likely ?? (quantity ? `times/${quantity}` : undefined) };
  }
  const { open, fixed } = partsToChoose(product, option);
  if (open.length + fixed.length === 0 || choices.length > 0 || fixed.length > 0)
    choices.push({ id: 'own', label: t('optionScreens.answers.otherParts'), answer: 'own' });
  if (fixed.length > 0)
    choices.push({ id: 'common', label: t('optionScreens.answers.commonParts'), answer: {} });
  return { choices, suggested: likely };
}
