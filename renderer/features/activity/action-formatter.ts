/** What every formatter of an action works with, and the formatters that suit any table. */
import type { LoggedTable } from '#shared/domain/activity/activity.ts';
import { ENTITIES } from '#shared/domain/entities.ts';
import type { Activity } from '#shared/domain/model.ts';
import { en } from '#shared/i18n/en/index.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { formatChanges, formatFieldChanges, withDetail } from './format-changes.ts';
import { filamentName, filamentOn, jobName, partName, printName } from '../../store/replica/names.ts';

/** Looks up an undone activity, if it is loaded. */
export type ActivityLookup = (id: string) => Activity | undefined;

export type FormatContext = Readonly<{
  translator: Translator;
  printer: (id: string) => string;
  original: ActivityLookup;
}>;
export type ActionFormatter = (context: FormatContext, activity: Activity) => string;

export const changeIn = ({ changes }: Activity, table: LoggedTable) =>
  changes.find((change) => change.table === table);
export const idOf = (activity: Activity, table: LoggedTable) => changeIn(activity, table)?.id ?? '';
export const valueAfter = (activity: Activity, table: LoggedTable, field: string) =>
  changeIn(activity, table)?.after?.[field];
export const asText = (value: unknown) => (typeof value === 'string' ? value : '');

function nameOf({ printer }: FormatContext, table: LoggedTable, id: string): string {
  if (table === 'printers') return printer(id);
  if (table === 'spools') return filamentOn(id);
  if (table === 'filaments') return filamentName(id);
  if (table === 'prints') return printName(id);
  if (table === 'parts') return partName(id);
  return table === 'jobs' ? jobName(id) : id;
}

/** Names the activity's first record in a table. */
export const nameIn = (context: FormatContext, activity: Activity, table: LoggedTable) =>
  nameOf(context, table, idOf(activity, table));

export const jobOf = (activity: Activity) => jobName(idOf(activity, 'jobs'));

export const listChanges = (context: FormatContext, activity: Activity) =>
  formatChanges(context.translator, activity.changes, ({ table, id }) =>
    table === 'files' || table === 'tasks' ? activity.note : nameOf(context, table, id),
  );

/** The catalogue key of each command type that a feature lists under `activityPhrases`. */
const PHRASE_KEYS = new Map(
  Object.entries(en).flatMap(([feature, texts]) =>
    Object.keys('activityPhrases' in texts ? texts.activityPhrases : {}).map((type) => [
      type,
      `${feature}.activityPhrases.${type}`,
    ]),
  ),
);

/**
 * Fills in the command's phrase with the `id` of its record and the `changes` to that record's fields. An action
 * without a phrase, such as one from a newer version, gets a list of all its changes.
 */
export const fromCatalogue: ActionFormatter = (context, activity) => {
  const { translator } = context;
  const key = PHRASE_KEYS.get(activity.action);
  const change = activity.changes.find(({ table }) => activity.action.startsWith(`${ENTITIES[table].kind}.`));
  if (key === undefined || change === undefined)
    return translator.t('activity.phrases.changed', { changes: listChanges(context, activity) });
  const params = {
    id: nameIn(context, activity, change.table),
    changes: formatFieldChanges(translator, change),
  };
  // The key comes from the catalogue, but its type is lost on the way.
  return (translator.t as (key: string, params: object) => string)(key, params);
};

export const edited =
  (table: 'filaments' | 'spools' | 'printers' | 'jobs'): ActionFormatter =>
  (context, activity) => {
    const { translator } = context;
    const change = changeIn(activity, table);
    const message = translator.t(`activity.phrases.edited.${table}`, {
      id: nameIn(context, activity, table),
    });
    return withDetail(translator, message, change ? formatFieldChanges(translator, change) : '');
  };

export const added =
  (table: 'filaments' | 'printers'): ActionFormatter =>
  (context, activity) =>
    context.translator.t(`activity.phrases.added.${table}`, { id: nameIn(context, activity, table) });
