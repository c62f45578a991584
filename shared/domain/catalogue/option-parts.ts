/**
 * Options refer to their product's parts by position. This keeps those positions right when the parts change.
 */
import { distinct } from '../../lib/arrays.ts';
import { isSameValue } from '../canonical.ts';
import { isSamePlate } from '../parts/schema.ts';
import type { OptionValue, ProductOption } from './option-schema.ts';
import type { Product } from './schema.ts';

type Parts = Product['parts'];
export type Answered = Readonly<{ parts: Parts; option: ProductOption }>;

const NO_PLATE = { fileId: null, plateIndex: null };
const isSame = (a: Parts[number], b: Parts[number]) =>
  (a.fileId === null || b.fileId === null || isSamePlate(a, b)) &&
  isSameValue({ ...a, ...NO_PLATE }, { ...b, ...NO_PLATE });

/**
 * Makes an option's value print exactly the `wanted` parts. If a mug has one part and Large is given a
 * different one, the option now chooses between the two, and its other values keep the first.
 * @param chosenElsewhere the positions that other options choose between
 */
export function withValueParts(
  { parts: before, option }: Answered,
  value: OptionValue,
  wanted: Parts,
  chosenElsewhere: readonly number[],
): Answered {
  const parts = [...before];
  const positions = wanted.map((wantedPart) => {
    const position = parts.findIndex((part) => isSame(part, wantedPart));
    return position < 0 ? parts.push(wantedPart) - 1 : position;
  });
  const common = [...before.keys()].filter(
    (position) => !option.parts.includes(position) && !chosenElsewhere.includes(position),
  );
  const dropped = common.filter((position) => !positions.includes(position));
  const valueParts = positions.filter(
    (position) => option.parts.includes(position) || position >= before.length,
  );
  const values = option.values.map((sibling) => ({
    ...sibling,
    parts: sibling === value ? distinct(valueParts) : [...sibling.parts, ...dropped],
  }));
  return {
    parts,
    option: { ...option, values, parts: distinct([...option.parts, ...dropped, ...valueParts]) },
  };
}

/**
 * Updates the options after the product's parts have moved. An option or a value that has lost all its parts
 * is removed, so that the next order for it raises a question.
 * @param positions for each old position, the new one or -1
 */
export function withMovedParts(
  options: readonly ProductOption[],
  positions: readonly number[],
): ProductOption[] {
  const move = (parts: readonly number[]) =>
    distinct(parts.map((old) => positions[old] ?? -1)).filter((position) => position >= 0);
  const hasLostAll = ({ parts }: Pick<OptionValue, 'parts'>) => parts.length > 0 && move(parts).length === 0;
  return options
    .filter((option) => !hasLostAll(option))
    .map((option) => ({
      ...option,
      parts: move(option.parts),
      values: option.values.flatMap((entry) =>
        hasLostAll(entry) ? [] : { ...entry, parts: move(entry.parts) },
      ),
    }));
}

/**
 * Each part's position after an edit, or -1 if it was removed. A part that was replaced gets its replacement's
 * position.
 */
export function positionsAfter(before: Parts, after: Parts): number[] {
  const positions = before.map(() => -1);
  const matchers = [
    (old: Parts[number], next: Parts[number]) => isSame(old, next),
    (old: Parts[number], next: Parts[number]) => old.part === next.part,
    (old: Parts[number], next: Parts[number]) => before.indexOf(old) === after.indexOf(next),
  ];
  for (const isLike of matchers)
    for (const [position, old] of before.entries())
      if (positions[position] === -1)
        positions[position] = after.findIndex((next, n) => !positions.includes(n) && isLike(old, next));
  return positions;
}
