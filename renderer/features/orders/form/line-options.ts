/** How a line of the order form stands to its product's options. */
import type { z } from 'zod';
import type { Shop } from '#shared/domain/model.ts';
import {
  configure,
  type OptionContext,
  optionContext,
  optionsOf,
} from '#shared/domain/catalogue/configure.ts';
import type { OrderLine } from '#shared/domain/orders/schema.ts';
import { type Product, skusOf } from '#shared/domain/catalogue/schema.ts';
import { bySku } from '#shared/domain/state/keys.ts';
import { weakMemo } from '#shared/lib/weak-memo.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { hasColourOption, lineField, lineKeys, lineTexts, type LineTexts, storedIdOf } from './lines.ts';
import { optionInput, parseValues } from './values-text.ts';

const productsBySku = weakMemo(
  (products: Shop['products']) =>
    new Map(
      [...products.values()].flatMap((product) =>
        product.retired ? [] : skusOf(product).map((sku) => [bySku(sku), product] as const),
      ),
    ),
);

export const productWith = (products: Shop['products'], sku: string) =>
  productsBySku(products).get(bySku(sku));

/** A product with options for its colours gets those instead, unless the line was given a colour of its own. */
export const hasColourField = (context: OptionContext, product: Product, stored?: OrderLine): boolean =>
  !hasColourOption(product) ||
  (stored !== undefined &&
    stored.colour !== null &&
    configure(context, product, { sku: stored.sku, values: stored.values }).colours.length === 0);

/** The options that get a field. Its list of colours is one of them, unless the colour field offers that. */
export const offeredBy = (product: Product) =>
  hasColourOption(product) ? optionsOf(product) : product.options;

export const configureLine = (context: OptionContext, product: Product, { sku, values, colour }: LineTexts) =>
  configure(context, product, {
    sku,
    values: parseValues(values),
    colours: colour.trim() ? [colour.trim()] : [],
  });

export type OptionShop = Pick<Shop, 'parts' | 'files' | 'products' | 'filaments' | 'settings'>;

/** A new line must not wait for an answer that the person could give now. */
export function optionIssues(shop: OptionShop, values: Partial<Values>): z.core.$ZodIssue[] {
  const context = optionContext(shop);
  return lineKeys(values).flatMap((key) => {
    const texts = lineTexts(values, key);
    const product = storedIdOf(key) === undefined ? productWith(shop.products, texts.sku) : undefined;
    if (product === undefined) return [];
    return configureLine(context, product, texts).unknown.flatMap((unknown): z.core.$ZodIssue[] => {
      // The form has no field in which to say what a text means.
      if (unknown.type === 'texts' || unknown.type === 'declined') return [];
      const offered = offeredBy(product);
      const { name } =
        (unknown.type === 'value' ? unknown.option : offered.findLast(({ kind }) => kind === 'parts')) ?? {};
      if (name === undefined) return [];
      const field = offered.some((parameter) => parameter.name === name)
        ? optionInput(lineField(key, 'values'), name)
        : lineField(key, 'colour');
      const reason = unknown.type === 'value' ? 'unchosen' : 'combination';
      return [{ code: 'custom', path: [field], message: '', params: { reason } }];
    });
  });
}
