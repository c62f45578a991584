/** Finds the line that a file was made for, from the order's number in its name. */
import { lowestBy } from '../../lib/arrays.ts';
import { lowerCase } from '../letter-case.ts';
import type { Library } from '../parts/plates.ts';
import { awaitsFile } from '../parts/schema.ts';
import { buyersTexts } from '../catalogue/option-schema.ts';
import { ownItems, withLikelyTexts } from './own-parts.ts';
import { hasUnknownSku, isActive, type Order, type OrderLine } from './schema.ts';

export type NamedLine = Readonly<{ order: Order; line: OrderLine }>;

/** A slicer may replace punctuation. That between digits stays, so that `0.20mm` has no 20. */
const wordsOf = (text: string) =>
  ` ${lowerCase(text)
    .replace(/(?<=\d)[.,](?=\d)/g, '·')
    .replace(/[\0-"$-/:-@[-`{-~]+/g, ' ')
    .replaceAll('#', ' # ')} `.replace(/ +/g, ' ');

const has = (name: string, text: string) => wordsOf(text).trim() !== '' && name.includes(wordsOf(text));

const numbersOf = ({ id, source, externalId }: Order) =>
  [id, source?.number ?? externalId?.split(':').at(-1) ?? ''].map((number) =>
    number.replace(/^#|@\d+$/g, ''),
  );

/** Names are full of short numbers, so one counts only after a word for it, or with the buyer's text. */
function isNamed(name: string, order: Order, hasText: boolean): boolean {
  return numbersOf(order).some((number) =>
    number.length > 3 || hasText
      ? has(name, number)
      : number !== '' && ['#', 'order', 'bestellung'].some((word) => has(name, `${word} ${number}`)),
  );
}

/** How much of the buyer's text a name has. Anna-Lena's file also names Anna. */
const textIn = (name: string, line: OrderLine) =>
  buyersTexts(withLikelyTexts(line)).reduce(
    (sum, { value }) => sum + (has(name, value) ? value.length : 0),
    0,
  );

/**
 * The personalised lines that a file's name may mean. Among an order's lines, the buyer's text decides, and then which
 * has no file yet. Several are left if that does not settle it.
 */
export function linesNamedIn(library: Library, orders: Iterable<Order>, fileName: string): NamedLine[] {
  const name = wordsOf(fileName);
  const named = [...orders].filter((order) => isActive(order) && isNamed(name, order, true));
  const found = named.flatMap((order) =>
    order.lines.flatMap((line) => {
      const own = ownItems(library, order.items, line);
      const isWaiting =
        own.some(({ part }) => awaitsFile(part)) || (hasUnknownSku(line) && line.values.length > 0);
      const text = textIn(name, line);
      const isMeant = (isWaiting || own.length > 0) && isNamed(name, order, text > 0);
      return isMeant ? { order, line, text, isWaiting } : [];
    }),
  );
  const best = lowestBy(
    lowestBy(found, ({ text }) => -text),
    ({ isWaiting }) => Number(!isWaiting),
  );
  return best.map(({ order, line }) => ({ order, line }));
}
