/** Works out what a product prints with the values of a line, or what a person must say first. */
import { distinct } from '../../lib/arrays.ts';
import { isPlainColour, materialFamily, normalizeColour } from '../filaments/matching.ts';
import type { Filament } from '../filaments/schema.ts';
import type { Shop } from '../model.ts';
import { type Library, libraryOf } from '../parts/plates.ts';
import { type Colours, coloursOf } from '../parts/schema.ts';
import { settingsOf } from '../settings/schema.ts';
import type { Draft } from '../state/draft.ts';
import { sameText } from '../text.ts';
import { wantedBy } from './colours.ts';
import { textThatMayBeList } from './listed-texts.ts';
import { haveClashingColours, inChosenColours, isAlreadyInColour } from './option-colours.ts';
import {
  isCalled,
  isColourName,
  isDeclined,
  isMaterialName,
  isPersonalisation,
  isSpelt,
  nameAt,
  nameKey,
  valueKey,
} from './option-names.ts';
import {
  type Choice,
  isWithheld,
  LEFT_BLANK,
  type LineValue,
  type OptionValue,
  type OrderedValue,
  PLAIN_OPTION,
  PLAIN_VALUE,
  type ProductOption,
} from './option-schema.ts';
import type { Product } from './schema.ts';
import { MAX_VARIANTS } from './variant-schema.ts';
import { factorOf, variantWithSku } from './variants.ts';

/** What the shop knows beyond the product. */
export type OptionContext = Library &
  Readonly<{
    /** The colour that a value names, as the shop spells it. */
    colourNamed: (value: string) => string | undefined;
    ignoredOptions: readonly string[];
  }>;

function contextFor(
  library: Library,
  filaments: () => Iterable<Filament>,
  ignoredOptions: readonly string[],
) {
  let colours: ReadonlySet<string> | undefined;
  const colourNamed = (value: string) => {
    const name = value.replace(/\s+/g, ' ').trim();
    if (name === '' || name.length > 80) return undefined;
    if (isPlainColour(name)) return name;
    colours ??= new Set(Array.from(filaments(), ({ colour }) => normalizeColour(colour)));
    return colours.has(normalizeColour(name)) ? name : undefined;
  };
  return { parts: library.parts, files: library.files, colourNamed, ignoredOptions };
}

export const optionContext = (
  shop: Pick<Shop, 'parts' | 'files' | 'filaments' | 'settings'>,
): OptionContext => contextFor(shop, () => shop.filaments.values(), settingsOf(shop).ignoredOptions);

export const optionContextIn = (draft: Draft): OptionContext =>
  contextFor(libraryOf(draft), () => draft.all('filaments'), draft.settings.ignoredOptions);

export type Configurable = Pick<Product, 'parts' | 'colours' | 'options'> &
  Partial<Pick<Product, 'variants'>>;

/** What a line says. Its `colours` override its values, and its `sku` may imply some values. */
export type Ordered = Readonly<{
  values: readonly OrderedValue[];
  quantity?: number;
  sku?: string | null;
  colour?: string | null;
  colours?: Colours;
  /** Whether a person has said that the line's texts are to be printed just as they are, on every unit. */
  sameOnAll?: true | undefined;
}>;

/**
 * Something on a line that a person has to explain. An empty `value` means that the line lacks a value that
 * it needs.
 */
export type Unknown =
  | Readonly<{ type: 'option'; option: string; value: string }>
  | Readonly<{ type: 'value'; option: ProductOption; value: string }>
  | Readonly<{ type: 'combination' }>
  /** The text may be a list of these entries. */
  | Readonly<{ type: 'texts'; value: string; entries: readonly string[] }>
  /** The text, such as "No thanks", may mean that the buyer wants no text. */
  | Readonly<{ type: 'declined'; option: ProductOption; value: string }>;

export type ChosenPart = Product['parts'][number] &
  Readonly<{
    /** The part's position in the product's `parts`. */
    position: number;
    /** The buyer's texts that go on the part, each under the product's name for its option. */
    texts: readonly OrderedValue[];
    /** The values for the part's template: the texts and choices whose option has a `parameter`. */
    parameters: readonly Readonly<{ name: string; value: string }>[];
  }>;

export type Configuration = Readonly<{
  /** What the line's values mean. Empty while anything is unknown. */
  choices: readonly Choice[];
  /** Empty once the line can be made. */
  unknown: readonly Unknown[];
  /** The parts for one unit of the line. Empty while anything is unknown. */
  parts: readonly ChosenPart[];
  /** The line's values, with the buyer's text marked. */
  values: readonly LineValue[];
  /** The colours of the whole product, main one first. */
  colours: Colours;
}>;

export const isMainColour = ({ kind, parts, filament }: ProductOption): boolean =>
  kind === 'colour' && parts.length === 0 && filament === 0;

const colourValue = (colour: string): OptionValue => ({ ...PLAIN_VALUE, value: colour, colour });

/** A product's options, including the colour option that its `colours` are short for. */
export function optionsOf({
  options,
  colours,
}: Pick<Product, 'options' | 'colours'>): readonly ProductOption[] {
  if (colours.length === 0) return options;
  const main = options.find(isMainColour) ?? MAIN_COLOUR;
  const added = colours.filter((colour) => !main.values.some((entry) => isSpelt(entry, colour)));
  const merged = { ...main, values: [...main.values, ...added.map(colourValue)] };
  return main === MAIN_COLOUR
    ? [merged, ...options]
    : options.map((option) => (option === main ? merged : option));
}

/** The options that every product has, unless it has its own of that kind. */
export const MAIN_COLOUR: ProductOption = { ...PLAIN_OPTION, name: 'Colour', kind: 'colour' };
export const PERSONALISATION: ProductOption = { ...PLAIN_OPTION, name: 'Personalisation', kind: 'text' };
const IGNORED_OPTION: ProductOption = { ...PLAIN_OPTION, name: '', kind: 'nothing' };

function listedValue({ kind, values }: ProductOption, value: string): OptionValue | undefined {
  const isSameColour = (entry: OptionValue) =>
    kind === 'colour' && value !== '' && normalizeColour(entry.value) === normalizeColour(value);
  return values.find((entry) => isSpelt(entry, value)) ?? values.find(isSameColour);
}

const only = <T>(items: readonly T[]): T | undefined => (items.length === 1 ? items[0] : undefined);

/**
 * Finds the option that each value is for. A value without an option name is matched by its position only if
 * a person has given an option a name such as `Option 1`.
 */
export function assignOptions(
  context: OptionContext,
  product: Configurable,
  values: readonly OrderedValue[],
) {
  const options = optionsOf(product);
  const found = new Map<OrderedValue, ProductOption>();
  const isFree = (option: ProductOption) => ![...found.values()].includes(option);
  const ofKind = (kind: ProductOption['kind'], fallback: ProductOption) =>
    options.some((option) => option.kind === kind)
      ? options.filter((option) => option.kind === kind)
      : [fallback];
  const isColour = (value: OrderedValue) =>
    value.option === '' ? context.colourNamed(value.value) !== undefined : isColourName(value.option);
  const rules: ((ordered: OrderedValue, position: number) => ProductOption | undefined | false)[] = [
    ({ option }) => option !== '' && options.find((candidate) => isCalled(candidate, option)),
    ({ option }) => context.ignoredOptions.map(nameKey).includes(nameKey(option)) && IGNORED_OPTION,
    ({ option, value }) =>
      option === '' && only(options.filter((candidate) => listedValue(candidate, value) !== undefined)),
    ({ option }, position) =>
      option === '' && options.find((candidate) => isCalled(candidate, nameAt(position))),
    ({ option }) => isPersonalisation(option) && (only(ofKind('text', PERSONALISATION)) ?? PERSONALISATION),
    // A colour is matched only if the line has just one. With two, a person has to say which goes where.
    (ordered) =>
      ordered === only(values.filter((other) => !found.has(other) && isColour(other))) &&
      only(ofKind('colour', MAIN_COLOUR)),
    ({ option, value }) =>
      isMaterialName(option) &&
      (only(options.filter(({ kind }) => kind === 'material')) ??
        (isMadeOf(context, product, value) && IGNORED_OPTION)),
  ];
  for (const rule of rules)
    for (const [position, ordered] of values.entries()) {
      const option = found.has(ordered) ? undefined : rule(ordered, position);
      // An option can get several values, because a store lists each ticked box of a field separately, under
      // the same name.
      if (option && (isFree(option) || option.kind === 'nothing' || isCalled(option, ordered.option)))
        found.set(ordered, option);
    }
  return { options, found };
}

/** Whether a value names the material that all the product's parts are made of anyway. */
const isMadeOf = (library: Library, { parts }: Configurable, value: string) =>
  parts.every((part) => {
    const material = wantedBy(library, part, false)[0]?.material ?? null;
    return material !== null && [material, materialFamily(material)].some((name) => sameText(name, value));
  });

function meaningOf(context: OptionContext, product: Configurable, option: ProductOption, value: string) {
  const entry = listedValue(option, value);
  if (entry !== undefined || option.kind !== 'colour') return entry;
  const partColour = product.parts
    .flatMap((part) => wantedBy(context, part, false).flatMap(({ colour }) => colour ?? []))
    .find((colour) => normalizeColour(colour) === normalizeColour(value));
  const colour = context.colourNamed(value) ?? partColour;
  if (colour && option === MAIN_COLOUR && isAlreadyInColour(product.parts, colour))
    return { ...PLAIN_VALUE, value };
  return colour === undefined ? undefined : colourValue(colour);
}

/**
 * The option's entries that a value means. Plugins write several ticked boxes as one value, such as "Hook,
 * Lid". It is read that way only if the option lists each of them.
 */
function meaningsOf(context: OptionContext, product: Configurable, option: ProductOption, value: string) {
  const entry = meaningOf(context, product, option, value);
  if (entry !== undefined || option.kind !== 'parts') return entry && [entry];
  const ticked = value
    .split(/[,;|\n]/)
    .map((piece) => (piece.trim() ? listedValue(option, piece) : undefined));
  return ticked.every((box) => box !== undefined) ? ticked : undefined;
}

/** Whether a line must give a value for the option, because PrintRaft would otherwise have to guess. */
function needsValue(option: ProductOption, colours: Colours): boolean {
  const { kind, parts, values, parameter, filament } = option;
  if (kind === 'text' || kind === 'nothing') return false;
  if (kind === 'parts') return parts.length > 0 || parameter !== null;
  if (kind === 'quantity') return values.some(({ quantity }) => quantity > 1);
  if (kind === 'colour' && (colours[filament] ?? null) !== null) return false;
  return distinct(values.map((entry) => entry[kind])).length > 1;
}

/** Whether a person has said that the product is also sold without this text. */
export const mayBeLeftOut = (option: ProductOption): boolean => listedValue(option, '') !== undefined;

/**
 * The text option that a part needs and the line has left out. Without a text, the part's own file would be printed,
 * which may be a sample with someone else's name. Templates are checked later, when they are filled.
 */
function missingTextOption(
  library: Library,
  options: readonly ProductOption[],
  parts: readonly ChosenPart[],
) {
  const isTemplate = ({ part }: ChosenPart) => Boolean(library.parts.get(part)?.template);
  const lacks = (part: ChosenPart, { parts: named }: ProductOption) =>
    part.texts.length === 0 &&
    (named.length === 0 ? !parts.some(isTemplate) : named.includes(part.position) && !isTemplate(part));
  return options.find(
    (option) => option.kind === 'text' && !mayBeLeftOut(option) && parts.some((part) => lacks(part, option)),
  );
}

/**
 * Treats a line's own `colour` as a value of the colour option, so that the variant for that colour is found.
 */
function lineColourChoice(
  options: readonly ProductOption[],
  [colour]: Colours,
  choices: readonly Choice[],
): Choice[] {
  const option = options.find(isMainColour);
  const entry = option && colour ? listedValue(option, colour) : undefined;
  return option && entry && !choices.some((choice) => choice.option === option) ? [{ option, entry }] : [];
}

export function configure(context: OptionContext, product: Configurable, ordered: Ordered): Configuration {
  const { options, found } = assignOptions(context, product, ordered.values);
  const lineColours = coloursOf(ordered);
  const unknown: Unknown[] = [];
  const choices: Choice[] = [];
  const values = ordered.values.map((orderedValue, position): LineValue => {
    const { value } = orderedValue;
    const option = found.get(orderedValue);
    if (option === undefined)
      unknown.push({ type: 'option', option: orderedValue.option || nameAt(position), value });
    else if (option.kind === 'text') {
      const isDoubtful = isDeclined(orderedValue) && !ordered.sameOnAll;
      if (isDoubtful && mayBeLeftOut(option)) return { option: orderedValue.option, value };
      if (isDoubtful) unknown.push({ type: 'declined', option, value });
      else if (value !== LEFT_BLANK) choices.push({ option, entry: { ...PLAIN_VALUE, value } });
    } else if (option.kind !== 'nothing') {
      // A withheld value is stored as empty, but must not match the entry for lines that have no value.
      const entries = isWithheld(orderedValue) ? undefined : meaningsOf(context, product, option, value);
      if (entries === undefined) unknown.push({ type: 'value', option, value });
      else choices.push(...entries.map((entry) => ({ option, entry })));
    }
    return { option: orderedValue.option, value, ...(option?.kind === 'text' && { isText: true }) };
  });
  // While the line has an unknown option, no option is reported as missing, since the unknown one may be the
  // same option under another name.
  const given = new Set(unknown.some(({ type }) => type === 'option') ? options : found.values());
  const sku = valueKey(ordered.sku ?? '');
  const variant = product.variants && variantWithSku(product.variants, sku);
  for (const option of options.filter((candidate) => !given.has(candidate) && candidate.kind !== 'text')) {
    const implied = variant?.values.find((value) => value.option === option.name)?.value ?? '';
    const entry =
      option.values.find(({ skus }) => skus.map(valueKey).includes(sku)) ?? listedValue(option, implied);
    if (entry !== undefined) choices.push({ option, entry });
    else if (needsValue(option, lineColours)) unknown.push({ type: 'value', option, value: '' });
  }
  if (unknown.length === 0 && !isPossible(product, choices)) unknown.push({ type: 'combination' });
  const parts = unknown.length === 0 ? partsFor(product, choices) : [];
  const missingText = missingTextOption(context, [...options, ...found.values()], parts);
  if (missingText) unknown.push({ type: 'value', option: missingText, value: '' });
  const listing = !ordered.sameOnAll && textThatMayBeList({ values, quantity: ordered.quantity ?? 1 });
  if (listing) unknown.push({ type: 'texts', ...listing });
  if (unknown.length > 0) return { unknown, parts: [], values, colours: lineColours, choices: [] };
  return {
    unknown,
    values,
    choices: [...choices, ...lineColourChoice(options, lineColours, choices)],
    ...inChosenColours(context, parts, choices, lineColours),
  };
}

const ofKind = (choices: readonly Choice[], kind: ProductOption['kind']) =>
  choices.filter(({ option }) => option.kind === kind);

/** Whether the part at this position is made: each option that chooses it must have a value that asks for it. */
function isMade(choices: readonly Choice[], position: number): boolean {
  const deciding = ofKind(choices, 'parts').filter(({ option }) => option.parts.includes(position));
  const wanting = deciding.filter(({ entry }) => entry.parts.includes(position));
  return deciding.every(({ option }) => wanting.some((entry) => entry.option === option));
}

/**
 * Every combination of one entry from each option, up to `MAX_VARIANTS`: 2 sizes and 3 colours give 6. Options without
 * entries, and impossible combinations, are left out.
 */
export function combinationsOf(
  product: Configurable,
  offered: readonly Readonly<{ option: ProductOption; entries: readonly OptionValue[] }>[],
): Choice[][] {
  return offered
    .filter(({ entries }) => entries.length > 0)
    .reduce<Choice[][]>(
      (earlier, { option, entries }) =>
        earlier
          .flatMap((choices) => entries.map((entry) => [...choices, { option, entry }]))
          .slice(0, MAX_VARIANTS),
      [[]],
    )
    .filter((choices) => isPossible(product, choices));
}

/** The product's parts for each combination of the options that choose between parts. */
export function alternativesOf(product: Configurable): Product['parts'][] {
  const offered = product.options
    .filter(({ kind, parts }) => kind === 'parts' && parts.length > 0)
    .map((option) => ({ option, entries: option.values }));
  return combinationsOf(product, offered).map((choices) =>
    product.parts.filter((_, position) => isMade(choices, position)),
  );
}

/** False if the values contradict each other, or if other values rule out all the parts that one of them asks for. */
function isPossible({ parts }: Configurable, choices: readonly Choice[]): boolean {
  const single = choices.filter(({ option }) => !['parts', 'text'].includes(option.kind));
  const isConsistent = ({ option, entry }: Choice) =>
    single.every((other) =>
      other.option === option
        ? other.entry.value === entry.value
        : !haveClashingColours(other, { option, entry }),
    );
  const hasParts = ({ entry }: Choice) =>
    entry.parts.length === 0 ||
    entry.parts.some((position) => position < parts.length && isMade(choices, position));
  return single.every(isConsistent) && ofKind(choices, 'parts').every(hasParts);
}

/** The parts for one unit, before they get their colours. */
export function partsFor({ parts }: Configurable, choices: readonly Choice[]): ChosenPart[] {
  const factor = factorOf(choices);
  return parts.flatMap((part, position) => {
    if (!isMade(choices, position)) return [];
    const applying = choices.filter(
      ({ option }) => option.parts.length === 0 || option.parts.includes(position),
    );
    return {
      ...part,
      position,
      quantity: part.quantity * factor,
      material: ofKind(applying, 'material').at(-1)?.entry.material ?? part.material,
      texts: ofKind(applying, 'text').map(({ option, entry }) => ({
        option: option.name,
        value: entry.value,
      })),
      parameters: applying.flatMap(({ option: { parameter: name }, entry }) =>
        name === null ? [] : { name, value: entry.argument ?? entry.value },
      ),
    };
  });
}
