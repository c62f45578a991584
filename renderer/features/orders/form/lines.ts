/**
 * An order's lines as form values, which are flat text. A stored line's key is its id. `added` lists the keys of new
 * lines and `removed` those of stored ones, so that a draft still fits after someone else has edited the order.
 */
import { formatPlateRef, parsePlateRef } from '#shared/domain/jobs/files.ts';
import { findPlate } from '#shared/domain/parts/plates.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import type { OrderLine, Product } from '#shared/domain/orders/schema.ts';
import { formatNumberInput, formatPriceInput } from '../../../components/forms/format-input.ts';
import { type DecimalSeparator, GRAMS } from '../../../components/forms/parse-input.ts';
import type { Values } from '../../../components/forms/resolver.ts';

export const LINE_INPUTS = ['quantity', 'priceCents', 'colour', 'material', 'weightMg'] as const;
type LineField = (typeof LINE_INPUTS)[number] | 'source';

export const lineField = (key: string, field: LineField) => `line${key}-${field}`;

/** What a line orders. */
export type Source = Readonly<{ sku: string } | { fileId: string; plateIndex?: number }>;

const SKU_PREFIX = 'sku:';

export const formatSource = (source: Source) =>
  'sku' in source ? SKU_PREFIX + source.sku : formatPlateRef(source);

export const parseSource = (text: string): Source =>
  text.startsWith(SKU_PREFIX)
    ? { sku: text.slice(SKU_PREFIX.length) }
    : (parsePlateRef(text) ?? { fileId: text });

const splitKeys = (list = '') => list.split(',').filter(Boolean);

export const removedKeys = (values: Partial<Values>) => splitKeys(values.removed);

/** The keys of the lines that the form shows, in order. */
export function lineKeys(values: Partial<Values>): string[] {
  const removed = removedKeys(values);
  return [...splitKeys(values.stored).filter((key) => !removed.includes(key)), ...splitKeys(values.added)];
}

/** The id of a stored line, from its key. Undefined for a new line. */
export const storedIdOf = (key: string) => (/^\d+$/.test(key) ? Number(key) : undefined);

/** The text of a line's fields. Those that are left out are blank. */
export type LineTexts = Readonly<Partial<Record<LineField, string>>>;

const valuesOf = (key: string, texts: LineTexts) =>
  [...LINE_INPUTS, 'source' as const].map((field) => [lineField(key, field), texts[field] ?? ''] as const);

export function storedLineValues(lines: readonly OrderLine[], decimal: DecimalSeparator): Values {
  const fields = lines.flatMap(({ id, sku, fileId, plateIndex, ...line }) =>
    valuesOf(String(id), {
      source: formatSource(
        sku === null ? { fileId: fileId ?? '', plateIndex: plateIndex ?? undefined } : { sku },
      ),
      quantity: String(line.quantity),
      priceCents: formatPriceInput(line.priceCents, decimal),
      colour: line.colour ?? '',
      material: line.material ?? '',
      weightMg: formatNumberInput(line.weightMg, decimal, GRAMS.factor),
    }),
  );
  return { ...Object.fromEntries(fields), stored: lines.map(({ id }) => id).join(), added: '', removed: '' };
}

/** A line for each plate, or for the one given. Its quantity is one full plate. */
export function linesForFile(file: LibraryFile, plateIndex?: number): LineTexts[] {
  const plates = plateIndex === undefined ? file.plates : [findPlate(file, plateIndex) ?? []].flat();
  return plates.map(({ index, objectCount }) => ({
    source: formatSource({ fileId: file.id, plateIndex: index }),
    quantity: String(objectCount ?? 1),
  }));
}

export const lineForProduct = ({ sku, priceCents }: Product, decimal: DecimalSeparator): LineTexts => ({
  source: formatSource({ sku }),
  quantity: '1',
  priceCents: formatPriceInput(priceCents, decimal),
});

/** Returns the form values that add these lines. */
export function addLines(values: Partial<Values>, lines: readonly LineTexts[]): Values {
  const added = splitKeys(values.added);
  const next = Math.max(0, ...added.map((key) => Number(key.slice(1)))) + 1;
  const keyed = lines.map((texts, n) => [`n${next + n}`, texts] as const);
  return {
    ...Object.fromEntries(keyed.flatMap(([key, texts]) => valuesOf(key, texts))),
    added: [...added, ...keyed.map(([key]) => key)].join(),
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
