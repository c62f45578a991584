/** Formats changes to records. */
import type { ActivityChange } from '../../shared/domain/activity.ts';
import type { Words } from '../../shared/words/words.ts';
import { fieldName, isTold, valueWords } from './field-words.ts';

/** Formats the user-visible fields of a change: `note none → for Ada`. */
export function fieldsWords(words: Words, { table, before, after: now }: ActivityChange): string {
  return Object.keys(now ?? {})
    .filter((field) => isTold(table, field))
    .map((field) =>
      words.t('activity.change', {
        field: fieldName(words, field),
        was: valueWords(words, field, before?.[field]),
        is: valueWords(words, field, now?.[field]),
      }),
    )
    .join(', ');
}

/**
 * Formats each changed record with its fields.
 * @param id formats a record's id
 */
export function changesWords(
  words: Words,
  changes: readonly ActivityChange[],
  id: (change: ActivityChange) => string = (change) => change.id,
): string {
  return changes
    .map((change) =>
      detailed(
        words,
        words.t(`activity.records.${change.table}`, { id: id(change) }),
        change.before === null ? '' : fieldsWords(words, change),
      ),
    )
    .join('; ');
}

/** The fields that sum up a reverted job or print. Weights, times and counts follow from them. */
const GIST = { jobs: ['status'], prints: ['outcome', 'spool'] } as const;

/** Drops the changes that follow from others. */
export function gistOf(changes: readonly ActivityChange[]): readonly ActivityChange[] {
  for (const table of ['jobs', 'prints'] as const) {
    const gist = changes.flatMap((change) => {
      const fields = GIST[table].filter((field) => change.table === table && field in (change.after ?? {}));
      const only = (side: ActivityChange['after']) =>
        side && Object.fromEntries(fields.map((field) => [field, side[field]]));
      return fields.length === 0
        ? []
        : [{ ...change, before: only(change.before), after: only(change.after) }];
    });
    if (gist.length > 0) return gist;
  }
  return changes;
}

/** Appends `detail` unless it is empty. */
export const detailed = ({ t }: Words, deed: string, detail: string): string =>
  detail === '' ? deed : t('activity.detailed', { deed, detail });
