/**
 * Suggests answers to questions about options and values. A suggestion that is not `certain` must be
 * confirmed by a person.
 */
import { getOrAdd } from '../../lib/maps.ts';
import { colourHex, colourName, materialFamily, materialWords } from '../filaments/matching.ts';
import { POLYMERS } from '../filaments/vocabulary.ts';
import type { Library } from '../parts/plates.ts';
import type { Id } from '../text.ts';
import { type OptionContext, optionsOf } from './configure.ts';
import { isColourName, isMaterialName, isSpelt, mayBeText, nameKey, valueKey } from './option-names.ts';
import { type OptionKind, type OptionValue, type ProductOption, WITHHELD } from './option-schema.ts';
import type { Product } from './schema.ts';

export type Suggestion<T> = Readonly<{ suggestion: T | null; certain: boolean }>;
/** This and `ValueSuggestion` are in the form that `product.answer` takes. */
export type OptionSuggestion = Readonly<{ sameAs: string } | { kind: OptionKind; filament?: number }>;
export type ValueSuggestion = Readonly<
  { sameAs: string } | Partial<Pick<OptionValue, 'colour' | 'material' | 'quantity'>>
>;

const uncertain = <T>(suggestion: T | null): Suggestion<T> => ({ suggestion, certain: false });

const PACK =
  /^(?:(?:pack|set|box|bag) of (\d{1,4})|(\d{1,4})[ -]?(?:x|pack|pk|pcs\.?|pieces?|stück|stk\.?|er[ -]?(?:pack|set)))$/;
const PAIR = /^(?:pair|paar)$/i;
export const SIZES = new Map(Object.entries({ s: 'small', m: 'medium', l: 'large', xl: 'extra large' }));

const isMaterial = (value: string) => materialWords(value).some((word) => POLYMERS.has(word));
const looseKey = (value: string) => SIZES.get(valueKey(value)) ?? valueKey(value).replace(/[ -]/g, '');

const wordsOf = (text: string): string[] =>
  valueKey(text)
    .split(/[\s_()[\],;:/–-]+/)
    .filter(Boolean);

/** Drops a trailing detail: `Large (15 cm)` and `Large - 15cm` both become `Large`. */
export const withoutDetail = (value: string) => value.replace(/(?<=\S) ?(?:[([]|[-–,:] ?\d).*$/s, '');

/** Words that change a value's meaning: Extra Large is not a kind of Large. */
const QUALIFIERS = new Set(['extra', 'x', 'xx', 'super', 'no', 'non', 'not', 'without', 'ohne']);

/** Whether a name has all these words, and no other that changes their meaning. */
function hasWords(name: string, words: readonly string[]): boolean {
  const nameWords = wordsOf(name);
  return (
    words.length > 0 &&
    words.every((word) => nameWords.includes(word)) &&
    nameWords.every((word) => words.includes(word) || !QUALIFIERS.has(word))
  );
}

/**
 * The listed value to which `value` only adds a detail, as Silk Gold does to Gold. Undefined unless there is
 * exactly one.
 */
function nearValue(kind: OptionKind, values: readonly OptionValue[], value: string): OptionValue | undefined {
  const isNear = (entry: OptionValue) =>
    kind === 'colour'
      ? hasWords(value, wordsOf(entry.value))
      : kind === 'parts' && looseKey(entry.value) === looseKey(withoutDetail(value));
  const [near, second] = values.filter(isNear);
  return second ? undefined : near;
}

/**
 * The part in `among` that is named after the product and a value, as `Planter large` is. Undefined unless
 * there is exactly one.
 */
export function suggestPart(
  { parts }: Pick<Library, 'parts'>,
  product: Product,
  among: readonly Id[],
  value: string,
): Id | undefined {
  const nameOf = (id: Id) => parts.get(id)?.name ?? '';
  const words = wordsOf(withoutDetail(value));
  const productParts = product.parts.map(({ part }) => part);
  const known = [product.name, ...productParts.map(nameOf)]
    .flatMap(wordsOf)
    .filter((word) => !words.includes(word));
  const named = among.filter((id) => hasWords(nameOf(id), words));
  const listed = named.filter((id) => productParts.includes(id));
  const [part, second] =
    listed.length > 0
      ? listed
      : named.filter((id) => wordsOf(nameOf(id)).some((word) => known.includes(word)));
  return second ? undefined : part;
}

/** Suggests what a value means for an option. The option may be one that a person is about to add. */
export function suggestValue(
  context: OptionContext,
  { kind, values = [] }: Pick<ProductOption, 'kind'> & Partial<ProductOption>,
  value: string,
): Suggestion<ValueSuggestion> {
  if (value === '') return uncertain(null);
  const similar = values.find((entry) => looseKey(entry.value) === looseKey(value));
  if (similar !== undefined) return uncertain({ sameAs: similar.value });
  const colour = kind === 'colour' ? context.colourNamed(value) : undefined;
  if (colour !== undefined) return { suggestion: { colour }, certain: true };
  const near = nearValue(kind, values, value);
  if (near !== undefined) return uncertain({ sameAs: near.value });
  if (kind === 'colour') {
    const hex = colourHex(value);
    return uncertain(hex === null ? null : { colour: colourName(hex) });
  }
  if (kind === 'material' && isMaterial(value)) {
    const material = materialFamily(value);
    return { suggestion: { material }, certain: valueKey(material) === valueKey(value) };
  }
  if (kind !== 'quantity') return uncertain(null);
  const [, after, before] = PACK.exec(valueKey(value)) ?? [];
  const pack = PAIR.test(value) ? 2 : Number(after ?? before);
  const quantity =
    pack || Number(/\d{1,4}/.exec(value)?.[0]) || (/^(?:single|one|einzeln)$/i.test(value) ? 1 : 0);
  // A quantity is never certain, since the product may be a pack already.
  return uncertain(quantity > 0 ? { quantity } : null);
}

export function likelyKind(context: OptionContext, name: string, values: readonly string[]): OptionKind {
  const key = nameKey(name);
  if (/color|farbe/.test(key) || isColourName(name)) return 'colour';
  if (mayBeText(name) || values.some((value) => value.includes('\n'))) return 'text';
  if (/deliver|shipping|dispatch|wrap|liefer|versand|verpack/.test(key)) return 'nothing';
  if (isMaterialName(name) || values.every(isMaterial)) return 'material';
  if (
    /quantity|pack|anzahl|menge/.test(key) ||
    values.some((value) => PACK.test(valueKey(value)) || PAIR.test(value))
  )
    return 'quantity';
  return values.every((value) => context.colourNamed(value) !== undefined) ? 'colour' : 'parts';
}

/**
 * Returns a function that suggests what an unknown option means. The best hint is what its name means for the shop's
 * other products.
 */
export function optionSuggester(context: OptionContext, products: readonly Product[]) {
  const known = new Map<string, ProductOption>();
  for (const option of products.flatMap(({ options }) => options))
    for (const name of [option.name, ...option.aliases]) getOrAdd(known, nameKey(name), () => option);
  return (product: Product, name: string, values: readonly string[]): Suggestion<OptionSuggestion> => {
    const options = optionsOf(product);
    const withTheseValues = options.filter((option) =>
      values.every((value) => option.values.some((entry) => isSpelt(entry, value))),
    );
    const ofOtherProduct = /^option \d+$/.test(nameKey(name)) ? undefined : known.get(nameKey(name));
    // A withheld value could be an e-mail address, which would be stored from then on if it counted as the
    // buyer's text. So nothing is suggested.
    if (ofOtherProduct === undefined && values.includes(WITHHELD)) return uncertain(null);
    const kind = ofOtherProduct?.kind ?? likelyKind(context, name, values);
    const [same, other] =
      withTheseValues.length > 0
        ? withTheseValues
        : options.filter((option) => option.kind === kind && kind === 'text');
    if (same !== undefined && other === undefined) return uncertain({ sameAs: same.name });
    return uncertain({ kind, ...(kind === 'colour' && { filament: ofOtherProduct?.filament ?? 0 }) });
  };
}
