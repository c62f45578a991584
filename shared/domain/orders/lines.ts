/** Turns the lines of a command into an order's lines and items. */
import { z } from 'zod';
import { isSameValue } from '../canonical.ts';
import { omitUndefined } from '../fields.ts';
import { Count, Parts, Price } from '../quantities.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Steps } from '../steps.ts';
import { type Id, sameText } from '../text.ts';
import { findPart, isVersionOf, libraryOf, lookUpPart } from '../parts/plates.ts';
import {
  awaitsFile,
  choiceOf,
  colourFields,
  type Colours,
  coloursOf,
  colourText,
  type FilePlate,
  Name,
  type PartChoice,
  refOf,
} from '../parts/schema.ts';
import { madeOf, stockKey } from '../parts/stock.ts';
import { ChoiceInput, fillInWeight, resolveChoice } from '../catalogue/choices.ts';
import { fixedColoursOf, parseColours, wantedBy } from '../catalogue/colours.ts';
import { configure, optionContextIn, optionsOf } from '../catalogue/configure.ts';
import { isSpelt } from '../catalogue/option-names.ts';
import { factorOf, termsOf } from '../catalogue/variants.ts';
import { buyersTexts, type Choice, ValuesInput, withAddedValues } from '../catalogue/option-schema.ts';
import { textThatMayBeList, TEXT_SHARES, valuesByUnit } from '../catalogue/listed-texts.ts';
import { isIgnoredSku } from './lookup.ts';
import { shareOf } from './price.ts';
import { personalise, withOwnPart } from './own-parts.ts';
import { bySku } from '../state/keys.ts';
import {
  hasUnknownSku,
  MAX_ORDER_LINES,
  Discount,
  type Order,
  type OrderItem,
  type OrderLine,
} from './schema.ts';
import { Sku } from '../catalogue/schema.ts';

const Line = ChoiceInput.extend({
  sku: Sku.nullish().meta({ description: 'Instead of `part`. An unknown SKU waits for its product.' }),
  quantity: Parts.meta({ description: 'The number of products or parts, not of plates.' }),
  priceCents: Price.nullish().meta({
    description: 'For one unit. By default, the price of its variant or product.',
  }),
  discountCents: Discount.optional().meta({
    description: 'The discount on the whole line, not on each unit.',
  }),
  name: Name.optional(),
  values: ValuesInput.optional(),
});
const EditedLine = Line.extend({
  id: Count.optional().meta({ description: 'The line to change. Its omitted fields keep their value.' }),
  texts: z.enum(TEXT_SHARES).optional().meta({
    description:
      'For a line that waits because its text may be a list. `oneEach` makes a line for each unit, and needs one entry for each.',
  }),
});
export type LineInput = z.output<typeof EditedLine> & Pick<OrderLine, 'storeKey' | 'contains'>;

const isGiven = (value: unknown) => value !== undefined && value !== null;

function checkLine(line: LineInput, context: z.RefinementCtx): void {
  const sources = [line.part ?? line.fileId, line.sku].filter(isGiven).length;
  if (sources > 1 || (sources === 0 && line.id === undefined))
    context.addIssue({ code: 'custom', message: 'must have either part, fileId or sku' });
  for (const field of ['plateIndex', 'material'] as const)
    if (isGiven(line.sku) && isGiven(line[field]))
      context.addIssue({ code: 'custom', path: [field], message: 'is not for a line with sku' });
}

const listOf = <S extends z.ZodType>(line: S) =>
  z.array(line).min(1, 'must not be empty').max(MAX_ORDER_LINES, `must be at most ${MAX_ORDER_LINES} lines`);

export const NewLines = listOf(Line.superRefine(checkLine));
export const EditedLines = listOf(EditedLine.superRefine(checkLine)).meta({
  description: "All of the order's lines. A line that is left out is removed, and one without `id` is added.",
});

type Contents = Pick<Order, 'lines' | 'items'>;
type Expanded = Readonly<{ line: OrderLine; items: readonly OrderItem[] }>;

const NO_PART = { part: null, fileId: null, plateIndex: null, material: null };
export const NO_PROGRESS = { wanted: 0, allocated: [], shipped: [], replacements: 0, jobs: [] };

/**
 * Sets each item's `wanted` from its line. The items of a removed line stay and want 0, because their jobs
 * may still be printing and add to the order's cost.
 */
export function withLines(items: readonly OrderItem[], lines: readonly OrderLine[]): Contents {
  const quantities = new Map(lines.map(({ id, quantity, cancelled }) => [id, quantity - cancelled]));
  return {
    lines,
    items: items.map((item) => ({ ...item, wanted: item.perUnit * (quantities.get(item.line) ?? 0) })),
  };
}

const newItem = (draft: Draft, choice: PartChoice, fields: Pick<OrderItem, 'line' | 'name' | 'perUnit'>) => ({
  ...NO_PROGRESS,
  ...choiceOf(choice),
  ...fixedColoursOf(libraryOf(draft), choice, draft.settings.anyColour),
  ...fields,
});

/** The parts of a bundle that the order also lists on lines of their own. Null while one of those SKUs is unknown. */
function bundledParts(draft: Draft, { contains = [] }: OrderLine): ReadonlySet<Id> | null {
  const products = contains
    .filter((sku) => !isIgnoredSku(draft, sku))
    .map((sku) => draft.find('products', bySku(sku))[0]);
  const parts = products.flatMap((product) =>
    product ? [...product.parts, ...product.boughtParts].map(({ part }) => part) : [],
  );
  return products.includes(undefined) ? null : new Set(parts);
}

/** The item of a product without parts. It waits for the file that a person makes. */
function handMadeItem(
  draft: Draft,
  line: number,
  name: string,
  colours: Colours,
  choices: readonly Choice[],
) {
  const material = choices.findLast(({ option }) => option.kind === 'material')?.entry.material ?? null;
  const choice = choiceOf({ ...NO_PART, part: '', material, ...colourFields(colours) });
  const item = { ...NO_PROGRESS, ...choice, line, name, perUnit: factorOf(choices) };
  return withOwnPart(draft, item, { of: null, position: 0 });
}

/** Gives a waiting line its product and its items, once its SKU and all its values are known. */
export function expandSku(draft: Draft, line: OrderLine): Expanded {
  const [product] = hasUnknownSku(line) ? draft.find('products', bySku(line.sku)) : [];
  if (product === undefined) return { line, items: [] };
  const library = libraryOf(draft);
  const { unknown, parts, values, colours, choices } = configure(optionContextIn(draft), product, line);
  const onOtherLines = bundledParts(draft, line);
  if (unknown.length > 0 || onOtherLines === null) return { line: { ...line, values }, items: [] };
  const name = line.name === line.sku ? product.name : line.name;
  const terms = termsOf(product, choices);
  const priceCents = line.priceCents ?? terms.priceCents;
  const boughtParts = terms.boughtParts.filter(({ part }) => !onOtherLines.has(part));
  // A product that has only bought parts needs no file, unless the line has a buyer's text.
  const isByHand =
    product.parts.length === 0 && (terms.boughtParts.length === 0 || buyersTexts({ values }).length > 0);
  return {
    line: {
      ...line,
      ...colourFields(colours),
      values,
      product: product.id,
      name,
      priceCents,
      ...(boughtParts.length > 0 && { boughtParts }),
    },
    items: isByHand
      ? [handMadeItem(draft, line.id, product.name, colours, choices)]
      : parts
          .filter(({ part }) => !onOtherLines.has(part))
          .map((choice) => {
            const name = findPart(library, choice.part)?.name ?? product.name;
            const item = newItem(draft, choice, { line: line.id, name, perUnit: choice.quantity });
            return personalise(draft, item, product, choice);
          }),
  };
}

/**
 * Refuses two colours, such as Blue/Red, for a part with one visible filament. It is allowed if the product offers
 * Blue/Red or the shop has a two-tone filament of that name.
 */
function checkTwoTone(draft: Draft, given: LineInput, { line, items }: Expanded): Refusal | null {
  const [typed] = coloursOf(given);
  if (!typed || parseColours(typed).length < 2) return null;
  const product = draft.get('products', line.product);
  const isOffered =
    product && optionsOf(product).some(({ values }) => values.some((value) => isSpelt(value, typed)));
  if (isOffered || optionContextIn(draft).colourNamed(typed) !== undefined) return null;
  // A file that is yet to be made may have several filaments.
  const item = items.find(({ part, colour }) => colour === typed && !awaitsFile(draft.get('parts', part)));
  if (item === undefined) return null;
  const filaments = wantedBy(libraryOf(draft), item, false).length;
  return { code: 'tooManyColours', params: { name: item.name, filaments } };
}

function newLine(draft: Draft, id: number, given: LineInput): Expanded | Refusal {
  const expanded = expandLine(draft, id, given);
  return 'code' in expanded ? expanded : (checkTwoTone(draft, given, expanded) ?? expanded);
}

const sameOnAllField = ({ texts }: LineInput) => (texts === 'sameOnAll' ? { sameOnAll: true as const } : {});

function expandLine(draft: Draft, id: number, given: LineInput): Expanded | Refusal {
  const { sku = null, quantity, priceCents = null, discountCents = 0, values = [], contains } = given;
  const line = {
    id,
    quantity,
    priceCents,
    discountCents,
    cancelled: 0,
    sku,
    values,
    product: null,
    ...(contains && { contains }),
    ...sameOnAllField(given),
  };
  if (sku !== null)
    return expandSku(draft, {
      ...line,
      ...NO_PART,
      ...colourFields(coloursOf(given)),
      name: given.name ?? sku,
    });
  const resolved = resolveChoice(draft, given);
  if ('code' in resolved) return resolved;
  const named = { ...resolved.choice, name: given.name ?? resolved.name };
  return {
    line: { ...line, ...named },
    items: [personalise(draft, newItem(draft, named, { line: id, name: named.name, perUnit: 1 }))],
  };
}

const changesAny = (
  old: OrderLine,
  given: LineInput,
  fields: readonly (keyof LineInput & keyof OrderLine)[],
) =>
  fields.some(
    (field) =>
      given[field] !== undefined &&
      !sameText(JSON.stringify(given[field] ?? ''), JSON.stringify(old[field] ?? '')),
  );

/** Whether naming another plate of the part would ask for another material or colour. */
function changesFilament(draft: Draft, choice: PartChoice, plate: FilePlate | undefined): boolean {
  const keyOf = (partChoice: PartChoice) => stockKey(madeOf(wantedBy(libraryOf(draft), partChoice, false)));
  return plate !== undefined && keyOf({ ...choice, ...refOf(plate) }) !== keyOf(choice);
}

const plainValues = ({ values }: OrderLine) => values.map(({ option, value }) => ({ option, value }));

function hasColoursFromValues(draft: Draft, { product: id, sku, values }: OrderLine): boolean {
  const product = draft.get('products', id);
  return (
    product !== undefined && configure(optionContextIn(draft), product, { sku, values }).colours.length > 0
  );
}

/**
 * Applies an edit to a line. If it now asks for another part, colour or value, it is replaced by a new line,
 * so that the parts printed so far do not count for it.
 */
function editLine(draft: Draft, old: OrderLine, nextId: number, given: LineInput): Expanded | Refusal {
  const { quantity, name = old.name, priceCents = old.priceCents, discountCents = old.discountCents } = given;
  const found = lookUpPart(
    draft,
    {
      ...given,
      fileId: given.fileId ?? (given.plateIndex ? old.fileId : null),
    },
    given.part ?? old.part,
  );
  const keepsPart =
    'code' in found
      ? !changesAny(old, given, ['part', 'fileId', 'plateIndex'])
      : isVersionOf(libraryOf(draft), found.part.id, old.part) &&
        old.part !== null &&
        !changesFilament(draft, { ...old, part: old.part }, found.entry);
  const isSameArticle = keepsPart && !changesAny(old, given, ['sku']);
  const keepsColours =
    (given.colours === undefined && given.colour === undefined) ||
    sameText(colourText(given).replace(/ *\/ */g, '/'), colourText(old));
  const keepsValues = given.values === undefined || isSameValue(given.values, plainValues(old));
  if (isSameArticle && keepsColours && keepsValues && !changesAny(old, given, ['material'])) {
    if (old.part !== null) fillInWeight(draft, { ...old, part: old.part }, given.weightMg);
    const cancelled = Math.min(old.cancelled, quantity);
    const line = { ...old, quantity, name, priceCents, discountCents, cancelled, ...sameOnAllField(given) };
    // A line that waits because its text may be a list is tried again, since the answer or the new quantity may settle
    // that.
    return given.texts || quantity !== old.quantity ? expandSku(draft, line) : { line, items: [] };
  }
  const base = isSameArticle ? old : { fileId: given.plateIndex ? old.fileId : null };
  const values = keepsValues ? [...old.values] : given.values;
  const colourSource = keepsValues || !hasColoursFromValues(draft, old) ? old : {};
  const colours = [...coloursOf(keepsColours ? colourSource : given)];
  return newLine(draft, nextId, {
    ...base,
    ...(keepsValues && old.sameOnAll && { texts: 'sameOnAll' }),
    ...omitUndefined(given),
    colour: null,
    colours,
    values,
    // The new line has no cancelled units.
    quantity: Math.max(1, quantity - old.cancelled),
  });
}

/** Splits a line whose text lists an entry for each unit: 3 tags with "Emma, Liam, Noah" become 3 lines of 1 tag. */
function splitByText(
  old: OrderLine | undefined,
  { texts, values: given }: LineInput,
): LineInput[] | Refusal | undefined {
  if (!old || texts !== 'oneEach' || !hasUnknownSku(old)) return undefined;
  const entries = textThatMayBeList(old)?.entries.length;
  if (entries === undefined) return undefined;
  if (entries !== old.quantity) return { code: 'textCount', params: { entries, quantity: old.quantity } };
  // The same edit may give the line a value that it lacked, which every new line then gets.
  const added =
    given?.filter(
      ({ option, value }) =>
        !old.values.some((existing) => existing.option === option && existing.value === value),
    ) ?? [];
  const { sku, name, priceCents, contains } = old;
  const colours = [...coloursOf(old)];
  const common = { sku, name, priceCents, colours, quantity: 1, ...(contains && { contains }) };
  return valuesByUnit(old).map((values, unit) => ({
    ...common,
    values: withAddedValues(values, added),
    discountCents: shareOf(old.discountCents, unit, unit + 1, old.quantity),
  }));
}

/** Returns the order's lines and items after a create or edit command. */
export function* resolveLines(
  draft: Draft,
  given: readonly LineInput[],
  order: Contents,
): Steps<Contents | Refusal> {
  const unclaimed = new Map(order.lines.map((line) => [line.id, line]));
  const lines: OrderLine[] = [];
  const items = [...order.items];
  let nextId = Math.max(0, ...unclaimed.keys(), ...items.map(({ line }) => line)) + 1;
  for (const input of given) {
    const old = unclaimed.get(input.id ?? -1);
    if (input.id !== undefined && !unclaimed.delete(input.id))
      return { code: 'noSuchLine', params: { line: input.id } };
    const units = splitByText(old, input);
    if (units && 'code' in units) return units;
    for (const unit of units ?? [input]) {
      const expanded = old && !units ? editLine(draft, old, nextId, unit) : newLine(draft, nextId, unit);
      if ('code' in expanded) return expanded;
      if (expanded.line.id === nextId) nextId += 1;
      // The replacement keeps the `storeKey`, so that it still follows the store's line.
      const storeKey = old?.storeKey ?? input.storeKey;
      lines.push(storeKey === undefined ? expanded.line : { ...expanded.line, storeKey });
      items.push(...expanded.items);
    }
    yield;
  }
  return withLines(items, lines);
}
