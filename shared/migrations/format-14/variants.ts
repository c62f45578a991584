/**
 * Format 12 answered `MUG (Size:Large)` with another product, and format 13 gave MUG an option with that product's parts.
 * The value now gets that product's terms as a variant.
 */
import type { OldShop } from '../old-shop.ts';

type Value = Readonly<{ value: string; parts: readonly number[]; skus: readonly string[] }>;
type Option = Readonly<{ name: string; kind: string; parts: readonly number[]; values: readonly Value[] }>;
type Product = Readonly<{
  sku: string;
  aliases: readonly string[];
  priceCents: number | null;
  parts: readonly Readonly<{ part: string; quantity: number }>[];
  boughtParts: readonly object[];
  options: readonly Option[];
  retired: boolean;
}>;

const contentsOf = (parts: Product['parts']) =>
  JSON.stringify(parts.map(({ part, quantity }) => `${part} ${quantity}`).sort());

const partsWith = ({ parts }: Product, option: Option, value: Value) =>
  parts.filter((_, position) => !option.parts.includes(position) || value.parts.includes(position));

/** Such an option kept the product as it was for the lines without a value. */
function answersIn(product: Product, byContents: ReadonlyMap<string, readonly Product[]>) {
  return product.options.flatMap((option) => {
    const plain = option.kind === 'parts' ? option.values.find(({ value }) => value === '') : undefined;
    if (plain === undefined) return [];
    return option.values.flatMap((entry) => {
      const contents = contentsOf(partsWith(product, option, entry));
      const [meant, rival] = (byContents.get(contents) ?? []).filter((other) => other !== product);
      const isOwn = contents === contentsOf(partsWith(product, option, plain));
      return meant && !rival && !isOwn ? { option: option.name, value: entry.value, meant } : [];
    });
  });
}

export function addVariants(shop: OldShop): void {
  const products = shop.rows('products') as Product[];
  const live = products.filter(({ retired }) => !retired);
  const byContents = Map.groupBy(live, ({ parts }) => contentsOf(parts));
  const answers = new Map(live.map((product) => [product, answersIn(product, byContents)]));
  const taken = new Set(
    live
      .flatMap(({ sku, aliases, options }) => [
        sku,
        ...aliases,
        ...options.flatMap(({ values }) => values.flatMap(({ skus }) => skus)),
      ])
      .map((sku) => sku.toLowerCase()),
  );
  const oldSkus = Map.groupBy(
    [...answers]
      .flatMap(([{ sku }, found]) =>
        found.map(({ option, value, meant }) => ({ meant, sku: `${sku} (${option}:${value})` })),
      )
      .filter(({ sku }) => sku.length <= 255 && !taken.has(sku.toLowerCase())),
    ({ meant }) => meant,
  );
  shop.tables.set(
    'products',
    products.map((product) => ({
      ...product,
      aliases: [...product.aliases, ...(oldSkus.get(product) ?? []).map(({ sku }) => sku)],
      variants: (answers.get(product) ?? []).map(({ option, value, meant }) => ({
        values: [{ option, value }],
        sku: null,
        priceCents: meant.priceCents,
        boughtParts: meant.boughtParts.length > 0 ? meant.boughtParts : null,
        // The other product goes on keeping its own minimum of these parts.
        minimumStock: 0,
      })),
    })),
  );
}
