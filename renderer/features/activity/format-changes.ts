/** Formats changes to records. */
import type { ActivityChange } from '#shared/domain/model.ts';
import { countOf, type Stock } from '#shared/domain/parts/stock.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { fieldName, isVisibleField, formatFieldValue, formatMeaning } from '../../lib/format-field.ts';

/** The fields of jobs and prints that repeat part of `materials`. */
const SUMMARY_FIELDS = ['weightMg', 'material', 'colour', 'spool'];

/** A change of materials is shown once: by the summary if there is one material, or else by the list. */
function redundantFields(
  translator: Translator,
  { table, before, after }: ActivityChange,
): readonly string[] {
  if (after?.usage !== undefined) return ['materials', 'spool', 'usedMg'];
  const was = before?.materials;
  const is = after?.materials;
  if (table === 'printers' || !Array.isArray(was) || !Array.isArray(is)) return [];
  const isSummarised =
    was.length === 1 && is.length === 1 && SUMMARY_FIELDS.some((field) => after?.[field] !== undefined);
  const readsTheSame =
    formatFieldValue(translator, 'materials', was) === formatFieldValue(translator, 'materials', is);
  return isSummarised || readsTheSame ? ['materials'] : SUMMARY_FIELDS;
}

/** What has changed within a part's `bought`. */
function boughtChange(change: ActivityChange): ActivityChange {
  const [before = {}, after = {}] = [change.before, change.after].map(
    (side) => (side?.bought ?? {}) as NonNullable<ActivityChange['after']>,
  );
  const changed = Object.entries(after).filter(([field, value]) => before[field] !== value);
  return { ...change, before, after: Object.fromEntries(changed) };
}

/** A part's `missing` adds up all its counts, so a count that takes it from 3 to 4 has missed 1. */
function newlyMissing({ before, after }: ActivityChange): number {
  const [was = 0, is = 0] = [before, after].map((side) => countOf((side?.missing ?? []) as Stock));
  return is - was;
}

/** Formats the user-visible fields of a change: `note set to dry`. */
export function formatFieldChanges(translator: Translator, change: ActivityChange): string {
  const { table, before, after } = change;
  const redundant = redundantFields(translator, change);
  return Object.keys(after ?? {})
    .filter((field) => isVisibleField(table, field) && !redundant.includes(field))
    .map((field) => {
      if (field === 'bought') return formatFieldChanges(translator, boughtChange(change));
      if (field === 'missing' && newlyMissing(change) > 0)
        return translator.t('orderActivity.missing', { count: newlyMissing(change) });
      const meaning = formatMeaning(translator, field, after?.[field]);
      if (meaning !== null) return meaning;
      const [was = '', is = ''] = [before, after].map((side) =>
        formatFieldValue(translator, field, side?.[field]),
      );
      const nothing = translator.t('fields.nothing');
      const isSet = was === nothing || was === is || typeof after?.[field] === 'boolean';
      const key = is === nothing ? 'cleared' : isSet ? 'set' : 'change';
      // A printed part's `stock` leaves out what is set aside, and a bought part's does not.
      const name = field === 'stock' && Array.isArray(after?.stock) ? 'freeStock' : field;
      return translator.t(`activity.${key}`, { field: fieldName(translator, name), was, is });
    })
    .join(', ');
}

/**
 * Formats each changed record with its fields.
 * @param id formats a record's id
 */
export function formatChanges(
  translator: Translator,
  changes: readonly ActivityChange[],
  id: (change: ActivityChange) => string = (change) => change.id,
): string {
  return changes
    .map((change) =>
      withDetail(
        translator,
        translator.t(`activity.records.${change.table}`, { id: id(change) }),
        change.before === null ? '' : formatFieldChanges(translator, change),
      ),
    )
    .join('; ');
}

/** The fields that sum up a reverted job or print. Weights, times and counts follow from them. */
const PRIMARY_FIELDS = { jobs: ['status'], prints: ['outcome', 'spool', 'job'] } as const;

/** Drops the changes that follow from others. */
export function primaryChanges(changes: readonly ActivityChange[]): readonly ActivityChange[] {
  for (const table of ['jobs', 'prints'] as const) {
    const primary = changes.flatMap((change) => {
      const fields = PRIMARY_FIELDS[table].filter(
        (field) => change.table === table && field in (change.after ?? {}),
      );
      const only = (side: ActivityChange['after']) =>
        side && Object.fromEntries(fields.map((field) => [field, side[field]]));
      return fields.length === 0
        ? []
        : [{ ...change, before: only(change.before), after: only(change.after) }];
    });
    if (primary.length > 0) return primary;
  }
  return changes;
}

/** Appends `detail` unless it is empty. */
export const withDetail = ({ t }: Translator, phrase: string, detail: string): string =>
  detail === '' ? phrase : t('activity.detailed', { phrase, detail });
