/** Many stores give each colour of a listing a SKU of its own, such as BOOK-WHI and BOOK-BLK. */
import { isPlainColour } from '../filaments/matching.ts';
import { mayBeText } from './option-names.ts';
import type { OrderedValue } from './option-schema.ts';

/** BLK and BLA are short for Black. */
const isShortFor = (letters: string, word: string) =>
  new RegExp(`^${Array.from(letters).join('.*')}`, 'iu').test(word);

/** Sizes that read like colours: LG is Large or Light Grey, and GR is Groß or Grün. */
const SIZE = /^(?:lg|lrg|gr|bg|md|sm|kl)$/i;

/**
 * BOOK for a line with the SKU BOOK-BLK and the value Black. Undefined unless the SKU's ending can mean only the line's
 * colour, since BOOK-XL may be another product, and so may a red "Lid, round" with the SKU LID-RD.
 */
export function skuWithoutColour(
  sku: string,
  title: string,
  values: readonly OrderedValue[],
): string | undefined {
  const [, stem, ending = ''] = /^(.+)[-_. /](\p{L}{2,12})$/u.exec(sku) ?? [];
  const isColour = ({ option, value }: OrderedValue) =>
    !mayBeText(option) && isPlainColour(value) && isShortFor(ending, value);
  if (!values.some(isColour) || SIZE.test(ending)) return undefined;
  const words = title.match(/\p{L}+/gu) ?? [];
  return words.some((word) => isShortFor(ending, word) && !isPlainColour(word)) ? undefined : stem;
}
