/** Helpers for bulk spool actions, which are sent as one atomic batch. */
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import type { Translator } from '#shared/i18n/translator.ts';

/** Further ids are only counted. */
const MAX_LISTED = 6;

/** Returns `S-1, S-2 and S-3`, truncating a long list. */
export function formatSpoolIds({ t, andList: all, number }: Translator, ids: readonly string[]): string {
  if (ids.length <= MAX_LISTED + 1) return all(ids);
  return t('filament.bulk.which', {
    first: ids.slice(0, MAX_LISTED).join(', '),
    more: number(ids.length - MAX_LISTED),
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
