/** A product's variants as form values. A row names its values by their keys in the form, so it follows a renamed one. */
import type { z } from 'zod';
import type { OptionKind, ProductOption } from '#shared/domain/catalogue/option-schema.ts';
import { PartsPerProduct, Sku } from '#shared/domain/catalogue/schema.ts';
import type { VariantInput } from '#shared/domain/catalogue/variant-input.ts';
import { MAX_VARIANTS, type Variant } from '#shared/domain/catalogue/variant-schema.ts';
import type { BoughtQuantity } from '#shared/domain/parts/bought-schema.ts';
import { Count, Price, StockCount } from '#shared/domain/quantities.ts';
import { bySku } from '#shared/domain/state/keys.ts';
import { formatPriceInput } from '../../../components/forms/format-input.ts';
import {
  amount,
  blankAsNull,
  type DecimalSeparator,
  MONEY,
  WHOLE,
} from '../../../components/forms/parse-input.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { boughtField } from '../../buying/bought-field.ts';
import { splitKeys } from '../../orders/form/lines.ts';
import {
  customIssue,
  hasValues,
  optionField,
  OPTIONS_FIELD,
  parsePurpose,
  valueField,
} from '../options/option-values.ts';

/** Lists the keys of the rows that have had any input, such as `0v1_2v0`. */
export const VARIANTS_FIELD = 'variantKeys';

/** @param field `sku`, `priceCents`, `minimumStock` or a `boughtField` */
export const variantField = (row: string, field: string) => `variant${row}-${field}`;

export type FormOption = Readonly<{
  key: string;
  name: string;
  kind: OptionKind;
  /** `factor` is by how much the value multiplies the parts. */
  values: readonly Readonly<{ key: string; value: string; factor: number }>[];
}>;

/** The options that have values, as far as they are typed. */
export const formOptions = (values: Partial<Values>): FormOption[] =>
  splitKeys(values[OPTIONS_FIELD]).flatMap((key) => {
    const { kind } = parsePurpose(values[optionField(key, 'kind')]);
    const listed = splitKeys(values[optionField(key, 'values')]).flatMap((own) => {
      const value = values[valueField(key, own, 'value')]?.trim() ?? '';
      const factor = (kind === 'quantity' && Number(values[valueField(key, own, 'meaning')])) || 1;
      return value || values[valueField(key, own, 'isDefault')]
        ? { key: `${key}v${own}`, value, factor }
        : [];
    });
    const name = values[optionField(key, 'name')]?.trim() ?? '';
    return hasValues(kind) && listed.length > 0 ? { key, name, kind, values: listed } : [];
  });

export type Row = Readonly<{ key: string; values: Variant['values']; factor: number }>;

/** Undefined once one of its values has been removed. */
export function rowOf(options: readonly FormOption[], key: string): Row | undefined {
  const keys = key.split('_');
  const chosen = options.flatMap(({ name, values }) =>
    values.flatMap((entry) => (keys.includes(entry.key) ? { ...entry, option: name } : [])),
  );
  if (chosen.length < keys.length) return undefined;
  return {
    key,
    values: chosen.map(({ option, value }) => ({ option, value })),
    factor: chosen.reduce((product, { factor }) => product * factor, 1),
  };
}

/** The keys of the rows for each combination of these options' values. */
export const combinationKeys = (options: readonly FormOption[]): string[] =>
  options
    .reduce<string[][]>(
      (earlier, { values }) =>
        earlier.flatMap((keys) => values.map(({ key }) => [...keys, key])).slice(0, MAX_VARIANTS),
      [[]],
    )
    .flatMap((keys) => keys.join('_') || []);

/**
 * @param options as the form shows them, so that their keys are their positions
 * @param bought the product's own bought parts
 */
export function storedVariantValues(
  options: readonly ProductOption[],
  variants: readonly Variant[],
  bought: readonly BoughtQuantity[],
  decimal: DecimalSeparator,
): Values {
  const rows = variants.map(({ values, sku, priceCents, minimumStock, boughtParts }) => {
    const key = options
      .flatMap((option, position) => {
        const value = values.find((given) => given.option === option.name)?.value;
        return value === undefined
          ? []
          : `${position}v${option.values.findIndex((entry) => entry.value === value)}`;
      })
      .join('_');
    const quantities = boughtParts
      ? [...bought.map(({ part }) => ({ part, quantity: 0 })), ...boughtParts]
      : [];
    const texts = {
      sku: sku ?? '',
      priceCents: formatPriceInput(priceCents, decimal),
      minimumStock: String(minimumStock ?? ''),
      ...Object.fromEntries(quantities.map(({ part, quantity }) => [boughtField(part), String(quantity)])),
    };
    return {
      key,
      fields: Object.entries(texts).map(([field, text]) => [variantField(key, field), text] as const),
    };
  });
  return {
    [VARIANTS_FIELD]: rows.map(({ key }) => key).join(),
    ...Object.fromEntries(rows.flatMap(({ fields }) => fields)),
  };
}

/** @param boughtIds all bought parts that the form knows */
export function parseVariants(
  values: Partial<Values>,
  boughtIds: readonly string[],
  decimal: DecimalSeparator,
) {
  const issues: z.core.$ZodIssue[] = [];
  const options = formOptions(values);
  const skus = new Set<string>();
  const fields = {
    sku: blankAsNull(Sku),
    price: blankAsNull(amount(Price, MONEY, decimal)),
    minimum: blankAsNull(amount(StockCount, WHOLE, decimal)),
    quantity: blankAsNull(amount(Count.max(PartsPerProduct.maxValue ?? 0), WHOLE, decimal)),
  };
  const variants = splitKeys(values[VARIANTS_FIELD]).flatMap((key): VariantInput[] => {
    const row = rowOf(options, key);
    if (row === undefined) return [];
    function parse<T>(schema: z.ZodType<T>, name: string): T | null {
      const field = variantField(key, name);
      const { data, error } = schema.safeParse(values[field] ?? '');
      for (const issue of error?.issues ?? []) issues.push({ ...issue, path: [field] });
      return data ?? null;
    }
    const own = boughtIds.map((part) => parse(fields.quantity, boughtField(part)));
    const quantities = boughtIds.map((part, position) => ({
      part,
      quantity: own[position] ?? row.factor * (Number(values[boughtField(part)]) || 0),
    }));
    const terms = {
      sku: parse(fields.sku, 'sku'),
      priceCents: parse(fields.price, 'priceCents'),
      minimumStock: parse(fields.minimum, 'minimumStock'),
      boughtParts: own.some((quantity) => quantity !== null)
        ? quantities.filter(({ quantity }) => quantity > 0)
        : null,
    };
    if (terms.sku !== null && skus.has(bySku(terms.sku)))
      issues.push(customIssue(variantField(key, 'sku'), 'repeated'));
    if (terms.sku !== null) skus.add(bySku(terms.sku));
    return Object.values(terms).every((term) => term === null) ? [] : [{ values: [...row.values], ...terms }];
  });
  return { variants, issues };
}
