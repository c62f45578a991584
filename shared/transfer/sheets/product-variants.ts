/** The cell with a product's variants. Each item is `SKU | price | minimum stock | bought parts | Size = Large | …`. */
import type { Variant } from '../../domain/catalogue/variant-schema.ts';
import { ok } from './cell-format.ts';
import { amount, type Codec, joinParts, list, splitParts } from './codecs.ts';
import { NONE } from './product-options.ts';

/** A variant whose bought parts go by their names. */
export type VariantCell = Omit<Variant, 'boughtParts'> &
  Readonly<{ boughtParts: readonly Readonly<{ name: string; quantity: number }>[] | null }>;

const cents = amount('cents');
const whole = amount('whole');

const writeBought = (parts: VariantCell['boughtParts']) =>
  parts && (parts.map(({ name, quantity }) => `${quantity} x ${name}`).join(' + ') || NONE);

/** Reads `4 x Magnet + 2 x Screw`, or just `Magnet`. */
function readBought(text: string): VariantCell['boughtParts'] {
  if (text === '') return null;
  return (text === NONE ? [] : text.split(/ \+ (?=\d+ ?[x×] )/)).map((entry) => {
    const [, quantity = '1', name = entry] = /^(\d+) ?[x×] (.+)$/.exec(entry) ?? [];
    return { name, quantity: Number(quantity) };
  });
}

function readValue(text: string): Variant['values'][number] {
  const [option = '', ...rest] = text.split('=');
  return { option: option.trim(), value: rest.join('=').trim() };
}

const variants = list<VariantCell>({
  write: ({ sku, priceCents, minimumStock, boughtParts, values }) =>
    joinParts([
      sku,
      priceCents === null ? null : cents.write(priceCents),
      minimumStock === null ? null : whole.write(minimumStock),
      writeBought(boughtParts),
      ...values.map(({ option, value }) => `${option} = ${value}`),
    ]),
  read(cell, format) {
    const [sku, priceText, minimumText, bought = '', ...values] = splitParts(cell);
    const price = priceText ? cents.read(priceText, format) : ok<number>(undefined);
    if (!price.ok) return price;
    const minimum = minimumText ? whole.read(minimumText, format) : ok<number>(undefined);
    if (!minimum.ok) return minimum;
    return ok({
      values: values.map(readValue),
      sku: sku || null,
      priceCents: price.value ?? null,
      boughtParts: readBought(bought),
      minimumStock: minimum.value ?? null,
    });
  },
});

/** An empty cell keeps a product's variants. */
export const variantsCodec: Codec<readonly VariantCell[]> = {
  write: variants.write,
  read: (cell, format) =>
    cell === '' ? ok<readonly VariantCell[]>(undefined) : variants.read(cell === NONE ? '' : cell, format),
};
