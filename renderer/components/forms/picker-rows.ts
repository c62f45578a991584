import type { ReactNode } from 'react';

export type PickerOption = Readonly<{
  /** The field's value. Empty means "none". */
  value: string;
  title: string;
  /** A second line, such as a location. */
  detail?: string;
  /** Shown at the end of the row. */
  amount?: string;
  icon?: ReactNode;
  /** Further words by which a search finds the option. */
  terms?: string;
  /** Options with the same key are interchangeable, and share a row. */
  group?: string;
}>;

export type PickerRow = Readonly<{ key: string; option: PickerOption; count: number }>;

const fold = (text: string) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

/** The options that contain every word, in their order, after one whose value was typed. `chosen` stands for its group. */
export function pickerRows(options: readonly PickerOption[], search: string, chosen: string): PickerRow[] {
  const typed = fold(search.trim());
  const words = typed.split(/\s+/);
  const isTyped = ({ value }: PickerOption) => fold(value) === typed;
  const matches = (option: PickerOption) => {
    const text = fold([option.title, option.detail, option.terms].join(' '));
    return !isTyped(option) && words.every((word) => text.includes(word));
  };
  const rows = new Map<string, PickerRow>();
  for (const option of typed === '' ? options : [...options.filter(isTyped), ...options.filter(matches)]) {
    const key = option.group === undefined || isTyped(option) ? `=${option.value}` : option.group;
    const row = rows.get(key);
    const isShown = row === undefined || option.value === chosen;
    rows.set(key, { key, option: isShown ? option : row.option, count: (row?.count ?? 0) + 1 });
  }
  return [...rows.values()];
}
