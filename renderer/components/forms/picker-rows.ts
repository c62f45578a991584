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
}>;

const fold = (text: string) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

/** The options that contain every word, in their order, after one whose value was typed. */
export function pickerRows(options: readonly PickerOption[], search: string): readonly PickerOption[] {
  const typed = fold(search.trim());
  const words = typed.split(/\s+/);
  const isTyped = ({ value }: PickerOption) => fold(value) === typed;
  const matches = (option: PickerOption) => {
    const text = fold([option.title, option.detail, option.terms].join(' '));
    return !isTyped(option) && words.every((word) => text.includes(word));
  };
  return typed === '' ? options : [...options.filter(isTyped), ...options.filter(matches)];
}
