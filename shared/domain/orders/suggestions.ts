/** Likely answers about options and values. One that is not `certain` must never be chosen for a person. */
import { getOrAdd } from '../../lib/maps.ts';
import { colourHex, colourName, materialFamily, materialWords } from '../filaments/matching.ts';
import { POLYMERS } from '../filaments/vocabulary.ts';
import { type OptionContext, optionsOf } from './configure.ts';
import { isColourName, isMaterialName, isSpelt, mayBeText, nameKey, valueKey } from './option-names.ts';
import type { OptionKind, OptionValue, ProductOption } from './option-schema.ts';
import type { Product } from './schema.ts';

export type Suggestion<T> = Readonly<{ suggestion: T | null; certain: boolean }>;
/** Both are in the form that `product.answer` takes. */
export type OptionSuggestion = Readonly<{ sameAs: string } | { kind: OptionKind; filament?: number }>;
export type ValueSuggestion = Readonly<
  { sameAs: string } | Partial<Pick<OptionValue, 'colour' | 'material' | 'quantity'>>
>;

const perhaps = <T>(suggestion: T | null): Suggestion<T> => ({ suggestion, certain: false });

const PACK =
  /^(?:(?:pack|set|box|bag) of (\d{1,4})|(\d{1,4})[ -]?(?:x|pack|pk|pcs\.?|pieces?|stück|stk\.?|er[ -]?(?:pack|set)))$/;
const SIZES = new Map(Object.entries({ s: 'small', m: 'medium', l: 'large', xl: 'extra large' }));

const isMaterial = (value: string) => materialWords(value).some((word) => POLYMERS.has(word));
const looseKey = (value: string) => SIZES.get(valueKey(value)) ?? valueKey(value).replace(/[ -]/g, '');

/** @param option may be one that a person is about to add */
export function suggestValue(
  context: OptionContext,
  { kind, values = [] }: Pick<ProductOption, 'kind'> & Partial<ProductOption>,
  value: string,
): Suggestion<ValueSuggestion> {
  if (value === '') return perhaps(null);
  const similar = values.find((entry) => looseKey(entry.value) === looseKey(value));
  if (similar !== undefined) return perhaps({ sameAs: similar.value });
  if (kind === 'colour') {
    const colour = context.colourNamed(value);
    if (colour !== undefined) return { suggestion: { colour }, certain: true };
    const hex = colourHex(value);
    return perhaps(hex === null ? null : { colour: colourName(hex) });
  }
  if (kind === 'material' && isMaterial(value)) {
    const material = materialFamily(value);
    return { suggestion: { material }, certain: valueKey(material) === valueKey(value) };
  }
  if (kind !== 'quantity') return perhaps(null);
  const [, after, before] = PACK.exec(valueKey(value)) ?? [];
  const pack = Number(after ?? before);
  const quantity =
    pack || Number(/\d{1,4}/.exec(value)?.[0]) || (/^(?:single|one|einzeln)$/i.test(value) ? 1 : 0);
  // The product may be a pack already.
  return perhaps(quantity > 0 ? { quantity } : null);
}

function likelyKind(context: OptionContext, name: string, values: readonly string[]): OptionKind {
  const key = nameKey(name);
  if (/color|farbe/.test(key) || isColourName(name)) return 'colour';
  if (mayBeText(name) || values.some((value) => /^$|\n/.test(value))) return 'text';
  if (/deliver|shipping|dispatch|wrap|liefer|versand|verpack/.test(key)) return 'nothing';
  if (isMaterialName(name) || values.every(isMaterial)) return 'material';
  if (/quantity|pack|anzahl|menge/.test(key) || values.some((value) => PACK.test(valueKey(value))))
    return 'quantity';
  return values.every((value) => context.colourNamed(value) !== undefined) ? 'colour' : 'parts';
}

/** What the same name means for the shop's other products is the best hint. */
export function optionSuggester(context: OptionContext, products: readonly Product[]) {
  const known = new Map<string, ProductOption>();
  for (const option of products.flatMap(({ options }) => options))
    for (const name of [option.name, ...option.aliases]) getOrAdd(known, nameKey(name), () => option);
  return (product: Product, name: string, values: readonly string[]): Suggestion<OptionSuggestion> => {
    const options = optionsOf(product);
    const listing = options.filter((one) =>
      values.every((value) => one.values.some((entry) => isSpelt(entry, value))),
    );
    const elsewhere = /^option \d+$/.test(nameKey(name)) ? undefined : known.get(nameKey(name));
    const kind = elsewhere?.kind ?? likelyKind(context, name, values);
    const [same, other] =
      listing.length > 0 ? listing : options.filter((one) => one.kind === kind && kind === 'text');
    if (same !== undefined && other === undefined) return perhaps({ sameAs: same.name });
    return perhaps({ kind, ...(kind === 'colour' && { filament: elsewhere?.filament ?? 0 }) });
  };
}
