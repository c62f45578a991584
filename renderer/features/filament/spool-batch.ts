/** Helpers for bulk spool actions, which are sent as one atomic batch. */
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct } from '#shared/lib/arrays.ts';

/** Further names are only counted. */
const MAX_LISTED = 6;

/** Returns `PLA Red and PLA Blue (Shelf B)`, truncating a long list. */
export function formatSpoolNames(
  { t, andList: all, number, spoolName }: Translator,
  ids: readonly string[],
): string {
  const names = distinct(ids.map(spoolName));
  if (names.length <= MAX_LISTED + 1) return all(names);
  return t('filament.bulk.which', {
    first: names.slice(0, MAX_LISTED).join(', '),
    more: number(names.length - MAX_LISTED),
  });
}

/** Builds a batch with one command per id, in order. */
export function batchFor(ids: readonly string[], command: (id: string) => SingleInput): CommandInput {
  return { type: 'batch', commands: ids.map(command) };
}

/** Returns the value if all are equal, otherwise an empty string. */
export function commonText(texts: readonly string[]): string {
  const [first = ''] = texts;
  return texts.every((text) => text === first) ? first : '';
}
