/** Finds the line that a file was made for, from the order's number in its name. */
import { lowestBy } from '../../lib/arrays.ts';
import { lowerCase } from '../letter-case.ts';
import type { Library } from '../parts/plates.ts';
import { awaitsFile } from '../parts/schema.ts';
import { buyersTexts } from '../catalogue/option-schema.ts';
import { ownItems, withLikelyTexts } from './own-parts.ts';
import { hasUnknownSku, isActive, type Order, type OrderLine } from './schema.ts';

export type NamedLine = Readonly<{ order: Order; line: OrderLine }>;

/**
 * A text's words in lower case, between spaces. Punctuation is dropped, since a slicer may replace it. A decimal point
 * stays, so that `0.20mm` does not name order 20.
 */
const wordsOf = (text: string) =>
  ` ${lowerCase(text)
    .replace(/(?<=\d)[.,](?=\d)/g, '·')
    .replace(/[\0-"$-/:-@[-`{-~]+/g, ' ')
    .replaceAll('#', ' # ')} `.replace(/ +/g, ' ');

const hasWords = (name: string, text: string) => wordsOf(text).trim() !== '' && name.includes(wordsOf(text));

const numbersOf = ({ id, source, externalId }: Order) =>
  [id, source?.number ?? externalId?.split(':').at(-1) ?? ''].map((number) =>
    number.replace(/^#|@\d+$/g, ''),
  );

/**
 * Whether a file's name has the order's number. Names are full of short numbers, so one of up to 3 characters counts
 * only after `#`, `order` or `bestellung`, or if the name also has the buyer's text.
 */
function namesOrder(name: string, order: Order, hasText: boolean): boolean {
  return numbersOf(order).some((number) =>
    number.length > 3 || hasText
      ? hasWords(name, number)
      : number !== '' && ['#', 'order', 'bestellung'].some((word) => hasWords(name, `${word} ${number}`)),
  );
}

/**
 * The length of the buyer's texts that occur in a file's name. `Anna-Lena.stl` matches both Anna and
 * Anna-Lena, and the longer match wins.
 */
const matchedTextLength = (name: string, line: OrderLine) =>
  buyersTexts(withLikelyTexts(line)).reduce(
    (sum, { value }) => sum + (hasWords(name, value) ? value.length : 0),
    0,
  );

/**
 * The personalised lines that a file's name may refer to. The line whose text matches best wins, and then a
 * line that has no file yet. Several lines are returned if they are still tied.
 */
export function linesNamedIn(library: Library, orders: Iterable<Order>, fileName: string): NamedLine[] {
  const name = wordsOf(fileName);
  const named = [...orders].filter((order) => isActive(order) && namesOrder(name, order, true));
  const found = named.flatMap((order) =>
    order.lines.flatMap((line) => {
      const personalised = ownItems(library, order.items, line);
      const isWaiting =
        personalised.some(({ part }) => awaitsFile(part)) || (hasUnknownSku(line) && line.values.length > 0);
      const text = matchedTextLength(name, line);
      const isMeant = (isWaiting || personalised.length > 0) && namesOrder(name, order, text > 0);
      return isMeant ? { order, line, text, isWaiting } : [];
    }),
  );
  const best = lowestBy(
    lowestBy(found, ({ text }) => -text),
    ({ isWaiting }) => Number(!isWaiting),
  );
  return best.map(({ order, line }) => ({ order, line }));
}
