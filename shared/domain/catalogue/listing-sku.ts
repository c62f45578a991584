/** Many stores give each colour of a listing a SKU of its own, such as BOOK-WHI and BOOK-BLK. */
import { isPlainColour } from '../filaments/matching.ts';
import type { OrderedValue } from './option-schema.ts';

/** BLK and BLA are short for Black. */
const isShortFor = (letters: string, word: string) =>
  new RegExp(`^${Array.from(letters).join('.*')}`, 'iu').test(word);

/**
 * BOOK for a line with the SKU BOOK-BLK and the value Black. Undefined unless the SKU ends in the line's colour, since
 * BOOK-XL may be another product.
 */
export function skuWithoutColour(sku: string, values: readonly OrderedValue[]): string | undefined {
  const [, stem, ending = ''] = /^(.+)[-_. /](\p{L}{2,12})$/u.exec(sku) ?? [];
  return values.some(({ value }) => isPlainColour(value) && isShortFor(ending, value)) ? stem : undefined;
}
