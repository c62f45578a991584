/**
 * The cell with a product's options. Each item is `option | kind | value | meaning | parts | filament | parameter | SKUs`,
 * and one without a value describes the option itself. Parts and filaments are counted from 1.
 */
import { fileMessage } from '../../contract/file-issues.ts';
import type { OptionInput, OptionValueInput } from '../../domain/catalogue/option-input.ts';
import { nameKey } from '../../domain/catalogue/option-names.ts';
import { OPTION_KINDS, type OptionValue, type ProductOption } from '../../domain/catalogue/option-schema.ts';
import { type CellFormat, type CellResult, fail, ok } from './cell-format.ts';
import { joinParts, list, splitParts, text } from './codecs.ts';

/** As a value, it stands for the lines without one. As a meaning, it leaves the parts as they are. */
export const NONE = '(none)';
const items = list(text);

const writePositions = (positions: readonly number[]) => positions.map((position) => position + 1).join(' ');
const readPositions = (cell: string) =>
  cell.split(/[ ,+]+/).flatMap((number) => (number === '' ? [] : Number(number) - 1));

function meaningOf({ kind }: ProductOption, entry: OptionValue): string | null {
  if (kind === 'quantity') return String(entry.quantity);
  if (kind !== 'colour' && kind !== 'material') return entry.argument;
  return entry[kind] === entry.value ? null : (entry[kind] ?? NONE);
}

function itemsOf(option: ProductOption): string[] {
  const { name, kind, filament, parameter, values } = option;
  const parts = option.parts.filter((position) => !values.some((entry) => entry.parts.includes(position)));
  const own = [writePositions(parts), filament > 0 ? String(filament + 1) : null, parameter];
  const rows = values.map((entry) => [
    entry.value || NONE,
    meaningOf(option, entry),
    writePositions(entry.parts),
    null,
    null,
    entry.skus.join(', '),
  ]);
  return [...(values.length === 0 || own.some(Boolean) ? [[null, null, ...own]] : []), ...rows].map((cells) =>
    joinParts([name, kind, ...cells]),
  );
}

export const writeOptions = (options: readonly ProductOption[]): string =>
  items.write(options.flatMap(itemsOf));

function readMeaning(kind: ProductOption['kind'], cell: string): Partial<OptionValueInput> {
  if (kind === 'quantity') return { quantity: Number(cell) };
  if (cell === '') return {};
  return kind === 'colour' || kind === 'material'
    ? { [kind]: cell === NONE ? null : cell }
    : { argument: cell };
}

/** Numbers are left for the command's schema to check. An empty cell keeps a product's options. */
export function readOptions(cell: string, format: CellFormat): CellResult<readonly OptionInput[]> {
  if (cell === '') return ok<readonly OptionInput[]>(undefined);
  const read = items.read(cell === NONE ? '' : cell, format);
  if (!read.ok) return read;
  const options = new Map<string, OptionInput>();
  for (const item of read.value ?? []) {
    const [name = '', given = '', value = '', meaning = '', parts = '', filament, parameter, skus = ''] =
      splitParts(item);
    const known = options.get(nameKey(name));
    const kind = OPTION_KINDS.find(
      (candidate) => nameKey(candidate) === nameKey(given || (known?.kind ?? '')),
    );
    if (kind === undefined || (known && known.kind !== kind))
      return fail(fileMessage('oneOf', { values: known ? [known.kind] : OPTION_KINDS }));
    const option = known ?? { name, kind };
    options.set(nameKey(name), option);
    if (filament) option.filament = Number(filament) - 1;
    if (parameter) option.parameter = parameter;
    if (value === '' || kind !== 'parts') option.parts = [...(option.parts ?? []), ...readPositions(parts)];
    if (value === '') continue;
    (option.values ??= []).push({
      value: value === NONE ? '' : value,
      ...readMeaning(kind, meaning),
      ...(kind === 'parts' && { parts: readPositions(parts) }),
      skus: skus.split(/ *, */).filter(Boolean),
    });
  }
  return ok<readonly OptionInput[]>([...options.values()]);
}

/** A cell has no room for the spellings that the stores use, so they are taken over from the product. */
export const withAliases = (
  options: readonly OptionInput[],
  stored: readonly ProductOption[],
): OptionInput[] =>
  options.map((option) => {
    const old = stored.find((candidate) => nameKey(candidate.name) === nameKey(option.name));
    const isFree = (alias: string) => !options.some(({ name }) => nameKey(name) === nameKey(alias));
    const values = option.values?.map((entry) => ({
      ...entry,
      aliases: old?.values
        .find((value) => value.value === entry.value)
        ?.aliases.filter((alias) => !option.values?.some(({ value }) => value === alias)),
    }));
    return { ...option, aliases: old?.aliases.filter(isFree), values };
  });
