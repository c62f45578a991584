/** A buyer who orders two of a thing often types both names into its one field. */
import type { LineValue, OrderedValue } from './option-schema.ts';

/** The strongest first, so that `Emma & Tom, Liam & Jo` can be two. */
const SEPARATORS = [/\n/, /[\n;|/]/, /[\n;|/,]/, /[\n;|/,&+]| [au]nd /i];

/** The entries of a text that lists exactly `count`. */
const entriesOf = ({ value, isText }: LineValue, count: number): string[] | undefined =>
  (isText && count > 1 ? SEPARATORS : [])
    .map((separator) => value.split(separator).flatMap((one) => one.trim() || []))
    .find(({ length }) => length === count);

type Line = Readonly<{ values: readonly LineValue[]; quantity: number }>;

/** The line's first text that may be one for each unit. */
export const listingText = ({ values, quantity }: Line): LineValue | undefined =>
  values.find((one) => entriesOf(one, quantity));

export const TEXT_SHARES = ['oneEach', 'sameOnAll'] as const;
export type TextShare = (typeof TEXT_SHARES)[number];

/** The values of each of the line's units. */
export const valuesByUnit = ({ values, quantity }: Line, share: TextShare): OrderedValue[][] =>
  Array.from({ length: quantity }, (_, unit) =>
    values.map((one) => ({
      option: one.option,
      value: (share === 'oneEach' ? entriesOf(one, quantity)?.[unit] : undefined) ?? one.value,
    })),
  );
