/** The options of a product in format 13, and the positions by which they name its parts. */
import { distinct } from '../../lib/arrays.ts';
import { type Choice, isSamePlate } from '../library/plates.ts';

export type OptionValue = Readonly<{
  value: string;
  aliases: readonly string[];
  skus: readonly string[];
  colour: string | null;
  material: string | null;
  parts: readonly number[];
  quantity: number;
  argument: string | null;
}>;

export type ProductOption = Readonly<{
  name: string;
  aliases: readonly string[];
  kind: 'colour' | 'parts';
  parts: readonly number[];
  filament: number;
  parameter: string | null;
  values: readonly OptionValue[];
}>;

export const PLAIN_VALUE: Omit<OptionValue, 'value'> = {
  aliases: [],
  skus: [],
  colour: null,
  material: null,
  parts: [],
  quantity: 1,
  argument: null,
};

export const PLAIN_OPTION: Omit<ProductOption, 'name' | 'kind'> = {
  aliases: [],
  parts: [],
  filament: 0,
  parameter: null,
  values: [],
};

export const MAIN_COLOUR: ProductOption = { ...PLAIN_OPTION, name: 'Colour', kind: 'colour' };

export type Parts = readonly (Choice & Readonly<{ quantity: number }>)[];
type Answered = Readonly<{ parts: Parts; option: ProductOption }>;

const isSame = (a: Parts[number], b: Parts[number]) =>
  (a.fileId === null || b.fileId === null || isSamePlate(a, b)) &&
  (['part', 'material', 'colour', 'quantity'] as const).every((field) => a[field] === b[field]);

/**
 * Makes a value print exactly these parts. Those that every value had so far stay with the others.
 * @param elsewhere the positions that other options choose between
 */
export function withValueParts(
  { parts: before, option }: Answered,
  value: OptionValue,
  wanted: Parts,
  elsewhere: readonly number[],
): Answered {
  const parts = [...before];
  const positions = wanted.map((wantedPart) => {
    const position = parts.findIndex((part) => isSame(part, wantedPart));
    return position < 0 ? parts.push(wantedPart) - 1 : position;
  });
  const common = [...before.keys()].filter(
    (position) => !option.parts.includes(position) && !elsewhere.includes(position),
  );
  const dropped = common.filter((position) => !positions.includes(position));
  const own = positions.filter((position) => option.parts.includes(position) || position >= before.length);
  const values = option.values.map((sibling) => ({
    ...sibling,
    parts: sibling === value ? distinct(own) : [...sibling.parts, ...dropped],
  }));
  return { parts, option: { ...option, values, parts: distinct([...option.parts, ...dropped, ...own]) } };
}
