/**
 * An order's lines, or a product's parts, as form values, which are flat text. A stored line's key is its id. `added`
 * lists the keys of new lines and `removed` those of stored ones, so that a draft still fits after someone else has
 * edited the order.
 */
import { isSameValue } from '#shared/domain/canonical.ts';
import { formatPlateRef, missingFromPlate, parsePlateRef } from '#shared/domain/jobs/files.ts';
import type { LibraryFile, Shop } from '#shared/domain/model.ts';
import type { OrderLine } from '#shared/domain/orders/schema.ts';
import type { Product } from '#shared/domain/catalogue/schema.ts';
import { defaultPlate, findPart, latestVersion } from '#shared/domain/parts/plates.ts';
import { colourText, type PartChoice } from '#shared/domain/parts/schema.ts';
import { isModel } from '#shared/domain/files/schema.ts';
import { hasModel, usualMaterial } from '#shared/domain/slicing/tasks.ts';
import { formatPriceInput } from '../../../components/forms/format-input.ts';
import type { DecimalSeparator } from '../../../components/forms/parse-input.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { partOfPlate, partsOfFile } from '../../files/parts.ts';
import { type Catalogue, requiredBy } from '../colours.ts';
import { formatValues } from './values-text.ts';

export type Library = Pick<Shop, 'parts' | 'files'>;

/** The field that adds lines. It also shows what is wrong with their number. */
export const ADD_FIELD = 'add';

/** `weightMg` is for a plate that does not state it. */
export const LINE_INPUTS = [
  'quantity',
  'priceCents',
  'discountCents',
  'colour',
  'material',
  'weightMg',
  'values',
] as const;
/** A line has a `sku`, or else a `part`, a `plate` or both. */
const LINE_FIELDS = [...LINE_INPUTS, 'sku', 'part', 'plate'] as const;
type LineField = (typeof LINE_FIELDS)[number];

export const lineField = (key: string, field: LineField) => `line${key}-${field}`;

export const splitKeys = (list = '') => list.split(',').filter(Boolean);

export const removedKeys = (values: Partial<Values>) => splitKeys(values.removed);

/** The keys of the lines that the form shows, in order. */
export function lineKeys(values: Partial<Values>): string[] {
  const removed = removedKeys(values);
  return [...splitKeys(values.stored).filter((key) => !removed.includes(key)), ...splitKeys(values.added)];
}

/** The id of a stored line, from its key. Undefined for a new line. */
export const storedIdOf = (key: string) => (/^\d+$/.test(key) ? Number(key) : undefined);

export type LineTexts = Readonly<Record<LineField, string>>;
/** The fields that are left out are blank. */
export type NewLine = Partial<LineTexts>;

export const lineTexts = (values: Partial<Values>, key: string) =>
  Object.fromEntries(LINE_FIELDS.map((field) => [field, values[lineField(key, field)] ?? ''])) as LineTexts;

const valuesOf = (key: string, texts: NewLine) =>
  LINE_FIELDS.map((field) => [lineField(key, field), texts[field] ?? ''] as const);

type StoredLine = Omit<OrderLine, 'name' | 'product' | 'values' | 'discountCents' | 'cancelled'> &
  Partial<Pick<OrderLine, 'values' | 'discountCents'>>;

export function storedLineValues(lines: readonly StoredLine[], decimal: DecimalSeparator): Values {
  const fields = lines.flatMap((line) =>
    valuesOf(String(line.id), {
      sku: line.sku ?? '',
      part: line.part ?? '',
      plate: line.fileId === null ? '' : formatPlateRef(line),
      quantity: String(line.quantity),
      priceCents: formatPriceInput(line.priceCents, decimal),
      discountCents: formatPriceInput(line.discountCents || null, decimal),
      colour: colourText(line),
      material: line.material ?? '',
      values: formatValues(line.values),
    }),
  );
  const stored = lines.map(({ id }) => id).join();
  return { ...Object.fromEntries(fields), ...addLines({}, []), stored, removed: '' };
}

const NO_PLATE = { fileId: null, plateIndex: null };

/** What a line without a SKU asks for. Its part is empty until a dropped file has reached this computer's records. */
export function choiceIn(library: Library, texts: LineTexts): PartChoice {
  const plate = parsePlateRef(texts.plate) ?? NO_PLATE;
  const owner = partOfPlate(library.parts, plate, texts.part);
  const part = latestVersion(library, owner?.id ?? texts.part);
  return {
    part: part?.id ?? texts.part,
    // A part outlives the plate by which it was named.
    ...((owner ? owner === part : texts.part === '') ? plate : NO_PLATE),
    material: texts.material.trim() || null,
    colour: texts.colour.trim() || null,
  };
}

/** What the person has to supply, because the choice's file does not state it. */
export function missingFor(library: Library, choice: PartChoice) {
  const plate = defaultPlate(library, choice);
  return plate === undefined ? [] : missingFromPlate(plate);
}

/** A line for each plate, which names it so as to get its material and colour. Its quantity is one full plate. */
export const linesForFile = (library: Library, file: LibraryFile): NewLine[] =>
  isModel(file)
    ? partsOfFile(library.parts, file.id)
        .slice(0, 1)
        .map(({ id }) => lineForPart(library, id))
    : file.plates.map(({ index, partCount = 1 }) => ({
        plate: formatPlateRef({ fileId: file.id, plateIndex: index }),
        quantity: String(partCount),
      }));

/** A model is sliced for whatever is wanted, so it starts with one, in its usual material. */
export function lineForPart(library: Library, part: string): NewLine {
  const found = findPart(library, part);
  return hasModel(found)
    ? { part, quantity: '1', material: usualMaterial(library, found) ?? '' }
    : { part, quantity: String(defaultPlate(library, { part })?.quantity ?? 1) };
}

/** The lines for several copies of a file or a part. Four identical legs are one line of 4. */
export const times = (lines: readonly NewLine[], copies: number): NewLine[] =>
  lines.map((line) => ({ ...line, quantity: String(Number(line.quantity) * copies) }));

export const hasColourOption = ({ options }: Product) => options.some(({ kind }) => kind === 'colour');

export const lineForProduct = (product: Product, decimal: DecimalSeparator): NewLine => ({
  sku: product.sku,
  quantity: '1',
  // A blank price follows the variant that is chosen.
  priceCents: product.variants.some(({ priceCents }) => priceCents !== null)
    ? ''
    : formatPriceInput(product.priceCents, decimal),
  colour: hasColourOption(product) ? '' : (product.colours[0] ?? ''),
});

/** Returns the form values that add these lines. */
export function addLines(values: Partial<Values>, lines: readonly NewLine[]): Values {
  const added = splitKeys(values.added);
  const next = Math.max(0, ...added.map((key) => Number(key.slice(1)))) + 1;
  const keyed = lines.map((texts, n) => [`n${next + n}`, texts] as const);
  return {
    ...Object.fromEntries(keyed.flatMap(([key, texts]) => valuesOf(key, texts))),
    added: [...added, ...keyed.map(([key]) => key)].join(),
    // A removed line's key may be used again.
    uploaded: splitKeys(values.uploaded)
      .filter((key) => added.includes(key))
      .join(),
    [ADD_FIELD]: '',
  };
}

/** Like `addLines`, for an uploaded file. `uploaded` lists the lines whose part no other line had, for `removeNewVersions`. */
export function addUploadedLines(
  library: Library,
  values: Partial<Values>,
  lines: readonly NewLine[],
): Values {
  const added = addLines(values, lines);
  const before = lineKeys(values);
  const parts = before.map((key) => partOfLine(library, values, key));
  const fresh = splitKeys(added.added).filter(
    (key) => !before.includes(key) && !parts.includes(partOfLine(library, added, key)),
  );
  return { ...added, uploaded: [...splitKeys(added.uploaded), ...fresh].join() };
}

const partOfLine = (library: Library, values: Partial<Values>, key: string) =>
  choiceIn(library, lineTexts(values, key)).part;

/**
 * Returns the form values that drop an uploaded file's line once it has turned out to be a new version of an earlier
 * line's part. That line follows the version, and keeps its quantity and price.
 */
export function removeNewVersions(library: Library, values: Partial<Values>): Values {
  const keys = lineKeys(values);
  const parts = keys.map((key) => partOfLine(library, values, key));
  const isVersion = (part: string) =>
    [...library.parts.values()].some(({ supersededBy }) => supersededBy === part);
  const replacing = splitKeys(values.uploaded).filter((key) => {
    const part = parts[keys.indexOf(key)];
    return part !== undefined && parts.indexOf(part) < keys.indexOf(key) && isVersion(part);
  });
  if (replacing.length === 0) return {};
  return {
    added: splitKeys(values.added)
      .filter((key) => !replacing.includes(key))
      .join(),
  };
}

/** Returns the form values that remove a line. */
export function removeLine(values: Partial<Values>, key: string): Values {
  return storedIdOf(key) === undefined
    ? {
        added: splitKeys(values.added)
          .filter((other) => other !== key)
          .join(),
      }
    : { removed: [...removedKeys(values), key].join() };
}

/** Returns the form values that give a line another part. A stored line is replaced. */
export function withPart(values: Partial<Values>, key: string, part: string): Values {
  const texts = { ...lineTexts(values, key), part, plate: '' };
  if (storedIdOf(key) === undefined) return Object.fromEntries(valuesOf(key, texts));
  return { ...removeLine(values, key), ...addLines(values, [texts]) };
}

/**
 * Returns the form values that leave one line where several files turn out to be one part in one material and colour.
 * A line in which somebody has typed stays.
 */
export function removeRepeats(shop: Catalogue, values: Partial<Values>, inProduct = false): Values {
  const lines = splitKeys(values.added).map((key) => {
    const texts = lineTexts(values, key);
    const choice = choiceIn(shop, texts);
    const dropped = inProduct ? 1 : (defaultPlate(shop, choice)?.plate.partCount ?? 1);
    const isEdited = LINE_INPUTS.some((name) => texts[name] !== (name === 'quantity' ? String(dropped) : ''));
    const asked = [choice.part, requiredBy(shop, { ...choice, material: null, colour: null })];
    const model = findPart(shop, choice.part)?.model?.fileId ?? '';
    return { key, isEdited, asked, plate: choice.part && (texts.plate || model) };
  });
  const isRepeat = (line: (typeof lines)[number], position: number) =>
    lines.some(
      ({ plate, asked, isEdited }, n) =>
        plate !== '' && plate !== line.plate && isSameValue(asked, line.asked) && (isEdited || n < position),
    );
  const kept = lines.filter(
    (line, position) => line.isEdited || line.plate === '' || !isRepeat(line, position),
  );
  return kept.length === lines.length ? {} : { added: kept.map(({ key }) => key).join() };
}
