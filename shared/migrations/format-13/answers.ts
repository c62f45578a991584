/**
 * Converts what format 12 had in place of options. Values were then part of a SKU, as in
 * `VASE (Size:Large)`, and an answer made that an alias of a product, perhaps with a colour.
 */
import type { Fields } from '../old-shop.ts';
import { isCalled, isColourName, isSpelt, nameAt, type OrderedValue, parseOptions } from './option-names.ts';
import {
  MAIN_COLOUR,
  type OptionValue,
  type Parts,
  PLAIN_OPTION,
  PLAIN_VALUE,
  type ProductOption,
  withValueParts,
} from './option-parts.ts';

const MAX_PRODUCT_PARTS = 20;

/** SKUs are compared without regard to letter case. */
export const bySku = (sku: string) => sku.trim().toLowerCase();

const PERSONALISED = / \[personalised \w+\]$/;

/** A store's own SKU may end in brackets too. Without a colon, only a product with the rest as its SKU tells them apart. */
function splitSku(sku: string, isKnown: (sku: string) => boolean) {
  const [, item = '', text = ''] = /^(.+?) \(((?:[^()]|\([^()]*\))+)\)$/.exec(sku) ?? [];
  const isVariant = item !== '' && (text.includes(':') || isKnown(item));
  return isVariant ? { item, values: parseOptions(text) } : { item: sku, values: [] };
}

export type OldLine = Readonly<{ sku: string | null; product: string | null }>;

/** A line that still waits gets its values back. The buyer's text was never kept, so an empty one stands for it. */
export function withValues(line: OldLine, isKnown: (sku: string) => boolean): Fields {
  if (line.sku === null) return { ...line, values: [] };
  const sku = line.sku.replace(PERSONALISED, '');
  if (line.product !== null) return { ...line, sku, values: [] };
  const { item, values } = splitSku(sku, isKnown);
  const texts = sku === line.sku ? [] : [{ option: 'Personalisation', value: '', isText: true }];
  return { ...line, sku: item, values: [...values, ...texts] };
}

type Product = Readonly<{
  id: string;
  sku: string;
  aliases: readonly string[];
  colours: readonly string[];
  parts: Parts;
  retired: boolean;
}>;
export type OldProduct = Product &
  Readonly<{ aliasColours: readonly Readonly<{ sku: string; colour: string }>[] }>;
type Converted = Product & Readonly<{ options: readonly ProductOption[] }>;

/** Every SKU that means the product. */
export const skusOf = ({ sku, aliases, options }: Converted): string[] => [
  sku,
  ...aliases,
  ...options.flatMap(({ values }) => values.flatMap(({ skus }) => skus)),
];

const put = <T>(items: readonly T[], old: T | undefined, item: T) =>
  old === undefined ? [...items, item] : items.with(items.indexOf(old), item);

/** Returns the option with this value, which it gains if it is new. */
function withValue(
  option: ProductOption,
  value: string,
  fields: (old: OptionValue) => Partial<OptionValue> = () => ({}),
) {
  const old = option.values.find((candidate) => isSpelt(candidate, value));
  const base = old ?? { ...PLAIN_VALUE, value };
  const entry = { ...base, ...fields(base) };
  return { entry, option: { ...option, values: put(option.values, old, entry) } };
}

function withColour(
  product: Converted,
  name: string,
  value: string,
  colour: string,
  skus: string[] = [],
): Converted {
  const old = product.options.find(({ kind }) => kind === 'colour');
  const base = old ?? MAIN_COLOUR;
  const aliases = isCalled(base, name) || isColourName(name) ? base.aliases : [...base.aliases, name];
  const { option } = withValue({ ...base, aliases }, value, (entry) => ({
    colour,
    skus: [...entry.skus, ...skus],
  }));
  return { ...product, options: put(product.options, old, option) };
}

/** @param parts what the value prints, if that is not the product as it was */
function withChoice(product: Converted, { option: name, value }: OrderedValue, parts?: Parts): Converted {
  const old = product.options.find((candidate) => isCalled(candidate, name));
  if (old?.kind === 'colour') return withColour(product, name, value, value);
  // Lines without the option went on printing the product itself.
  const plain = withValue(old ?? { ...PLAIN_OPTION, name, kind: 'parts' }, '');
  const { option, entry } = withValue(plain.option, value, () => ({ parts: plain.entry.parts }));
  const elsewhere = product.options.flatMap((sibling) => (sibling === old ? [] : sibling.parts));
  const next = parts
    ? withValueParts({ parts: product.parts, option }, entry, parts, elsewhere)
    : { parts: product.parts, option };
  const isTooMuch = next.parts.length > MAX_PRODUCT_PARTS || (parts !== undefined && elsewhere.length > 0);
  return isTooMuch
    ? product
    : { ...product, parts: next.parts, options: put(product.options, old, next.option) };
}

/** With one answer for each combination, nobody has said which of its values led to another product or colour. */
function withAnswer(
  host: Converted,
  meant: Product,
  values: readonly OrderedValue[],
  colour?: string,
): Converted {
  const named = values.map((value, position) => ({ ...value, option: value.option || nameAt(position) }));
  const isOwn = host.id === meant.id;
  const [first, second] = named;
  if (first !== undefined && second === undefined) {
    const isColour = colour !== undefined && (isColourName(first.option) || values[0]?.option === '');
    if (isOwn && isColour) return withColour(host, first.option, first.value, colour);
    if (isOwn && colour === undefined && !isColourName(first.option)) return withChoice(host, first);
    if (isOwn && colour === undefined) {
      const old = host.options.find(({ kind }) => kind === 'colour');
      return { ...host, options: put(host.options, old, withValue(old ?? MAIN_COLOUR, first.value).option) };
    }
    return withChoice(
      host,
      first,
      meant.parts.map((part) => ({ ...part, colour: part.colour ?? colour ?? null })),
    );
  }
  // A combination of colours was printed in the product's own, which is not what its buyer chose.
  const hasColours = named.some(({ option }) => /colou?r|farbe/i.test(option));
  const isPlain = isOwn && colour === undefined && !hasColours && values.every(({ option }) => option !== '');
  return isPlain ? named.reduce<Converted>((product, choice) => withChoice(product, choice), host) : host;
}

/** Turns the answers into options of the product that has the plain SKU. If none has it, the first that was meant gets it. */
export function withOptions(released: readonly OldProduct[]): Converted[] {
  const products = new Map<string, Converted>(
    released.map(({ aliasColours: _, ...product }) => [product.id, { ...product, options: [] }]),
  );
  const live = released.filter(({ retired }) => !retired);
  const owners = new Map(
    live.flatMap(({ id, sku, aliases }) => [sku, ...aliases].map((spelling) => [bySku(spelling), id])),
  );
  for (const meant of live)
    for (const alias of meant.aliases) {
      const colour = meant.aliasColours.find(({ sku }) => bySku(sku) === bySku(alias))?.colour;
      const { item, values } = splitSku(alias, (sku) => owners.has(bySku(sku)));
      const own = products.get(meant.id) as Converted;
      if (values.length === 0) {
        if (colour !== undefined) products.set(own.id, withSkuColour(own, alias, colour));
        continue;
      }
      const isNew = !owners.has(bySku(item));
      if (isNew) owners.set(bySku(item), own.id);
      products.set(own.id, {
        ...own,
        aliases: [...own.aliases.filter((ownAlias) => ownAlias !== alias), ...(isNew ? [item] : [])],
      });
      const host = products.get(owners.get(bySku(item)) ?? own.id) as Converted;
      products.set(host.id, withAnswer(host, meant, values, colour));
    }
  return [...products.values()].map(withPlainColour);
}

const withSkuColour = (product: Converted, sku: string, colour: string): Converted => ({
  ...withColour(product, MAIN_COLOUR.name, colour, colour, [sku]),
  aliases: product.aliases.filter((alias) => alias !== sku),
});

/** A line without a colour still prints the product as it is, unless that was sold in several. */
function withPlainColour(product: Converted): Converted {
  const old = product.options.find(({ kind }) => kind === 'colour');
  if (old === undefined || old.values.length === 0 || product.colours.length > 1) return product;
  const unlisted = product.colours.filter((colour) => !old.values.some((entry) => isSpelt(entry, colour)));
  const isChoice = old.values.length + unlisted.length > 1;
  return isChoice ? { ...product, options: put(product.options, old, withValue(old, '').option) } : product;
}

/** What the stores were told to leave out, without the values. An item that is also a product cannot be left out whole. */
export function ignoredItems(skus: readonly string[], isKnown: (sku: string) => boolean): string[] {
  const items = skus.map((sku) => splitSku(sku, isKnown).item);
  return [...new Set(items)].filter((item) => !isKnown(item));
}
