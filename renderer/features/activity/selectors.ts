/** Selectors for the activity screen. */
import type { Activity, ActivityChange, Shop } from '#shared/domain/model.ts';
import { isUnchanged } from '#shared/domain/activity/activity.ts';
import { isCorrection } from '#shared/domain/undo/undo-correction.ts';
import { isUnchangedSince, isPrintAction } from '#shared/domain/undo/undo-print.ts';
import {
  changesRows,
  clearsConnectedPlate,
  isArchivedRejection,
  isUndoable,
} from '#shared/domain/undo/undo.ts';
import { isUnchangedApartFromStock, subjectOf } from '#shared/domain/activity/orders.ts';
import { withoutIsolates } from '#shared/i18n/bidi.ts';
import { viewRecord } from '#shared/domain/jobs/figures.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { accessActionKey, formatAction, formatActivity } from './format-activity.ts';
import type { ActivityLookup } from './action-formatter.ts';
import { jobName } from '../../store/replica/names.ts';
import { startOfDay } from '../../lib/dates.ts';
import { lastPrintOn } from '../../store/replica/printer-selectors.ts';

/** Command type prefixes. `activity` means undos, and `access` covers all access events. */
export const KINDS = [
  'job',
  'printer',
  'task',
  'spool',
  'filament',
  'file',
  'member',
  'access',
  'activity',
] as const;
type ActivityKind = (typeof KINDS)[number];
export const TIMES = ['today', 'week'] as const;
type ActivityTime = (typeof TIMES)[number];

/** An empty field matches everything. */
export type ActivityFilter = Readonly<{
  search: string;
  person: string;
  kind: ActivityKind | '';
  time: ActivityTime | '';
}>;

/** Returns the start of the current period in epoch ms. Weeks start on Monday. */
function startOfPeriod(time: ActivityTime | '', now: number): number {
  if (time === '') return 0;
  const day = new Date(startOfDay(now));
  // Use calendar arithmetic, because a day can have 23 hours.
  if (time === 'week') day.setDate(day.getDate() - ((day.getDay() + 6) % 7));
  return day.getTime();
}

/**
 * Returns a lookup by activity id.
 * @param newestFirst must have no gaps
 */
export function createActivityLookup(newestFirst: readonly Activity[]): ActivityLookup {
  const newest = Number(newestFirst[0]?.id);
  return (id) => newestFirst[newest - Number(id)];
}

/** Filters activities. The search matches their formatted sentences. */
export function findActivities(
  translator: Translator,
  activities: readonly Activity[],
  { search, person, kind, time }: ActivityFilter,
  now: number,
  original = createActivityLookup(activities),
): readonly Activity[] {
  const query = search.trim().toLocaleLowerCase(translator.locale);
  const begin = startOfPeriod(time, now);
  return activities.filter(
    (activity) =>
      activity.at >= begin &&
      (person === '' || activity.operator === person) &&
      (kind === '' || isOfKind(activity, kind)) &&
      (query === '' || getSearchText(translator, activity, original).includes(query)),
  );
}

const isOfKind = (activity: Activity, kind: ActivityKind) =>
  kind === 'access'
    ? accessActionKey(activity) !== null
    : activity.action.replace(/^print\./, 'job.').startsWith(`${kind}.`);

/** Cached because every keystroke searches every activity. */
const searchTextCache = new WeakMap<Translator, WeakMap<Activity, string>>();

/** Returns the activity's sentence in lower case. */
function getSearchText(translator: Translator, activity: Activity, original: ActivityLookup): string {
  const cache = searchTextCache.get(translator) ?? new WeakMap<Activity, string>();
  searchTextCache.set(translator, cache);
  const text =
    cache.get(activity) ??
    withoutIsolates(
      [formatActivity(translator, activity, original), ...recordsIn(activity)].join('\n'),
    ).toLocaleLowerCase(translator.locale);
  // Do not cache an undo whose original may be loaded later.
  if (activity.undoes === null || original(activity.undoes) !== undefined) cache.set(activity, text);
  return text;
}

/** The ids and names of its jobs, and its spools, which its text may leave out. */
const recordsIn = ({ changes }: Activity) =>
  changes.flatMap(({ table, id, after }) => {
    if (table === 'spools') return id;
    const job = table === 'jobs' ? id : after?.job;
    return typeof job === 'string' ? [job, jobName(job)] : [];
  });

/** Whether older activities could also match the filter. */
export function mayHaveOlder(
  newestFirst: readonly Activity[],
  { time }: ActivityFilter,
  now: number,
): boolean {
  const oldest = newestFirst.at(-1);
  return oldest === undefined || oldest.at >= startOfPeriod(time, now);
}

/** Returns the distinct operators, sorted by name. */
export function listOperators({ locale }: Translator, activities: readonly Activity[]): readonly string[] {
  const names = new Set(activities.map(({ operator }) => operator));
  names.delete('');
  return [...names].sort((a, b) => a.localeCompare(b, locale));
}

/** Returns the ids of undone activities, except those whose undo was itself undone. */
export function findUndoneIds(newestFirst: readonly Activity[]): ReadonlySet<string> {
  const undone = new Set<string>();
  for (const { id, undoes } of newestFirst) if (undoes !== null && !undone.has(id)) undone.add(undoes);
  return undone;
}

/** Whether an undo may be attempted. */
export function canUndo(activity: Activity, undone: ReadonlySet<string>): boolean {
  return isUndoable(activity) && !undone.has(activity.id);
}

const readerOf = (shop: Shop) => (table: ActivityChange['table'], id: string) =>
  viewRecord(shop, table, shop[table].get(id));

/** Whether every record is still as the activity left it. */
export function isCurrent(activity: Activity, shop: Shop): boolean {
  const { action, changes } = activity;
  const subject = subjectOf(activity, action);
  if (subject !== undefined) return isUnchangedApartFromStock(subject, shop[subject.table].get(subject.id));
  return changes.every((change) => isUnchanged(change, readerOf(shop)(change.table, change.id)));
}

/** Whether to show the Undo button. Only a hint: the state machine decides when the command is applied. */
export function shouldOfferUndo(activity: Activity, shop: Shop): boolean {
  const { action, at, changes } = activity;
  if (changes.some((change) => clearsConnectedPlate(change, shop.printers.get(change.id)))) return false;
  if (changesRows(action)) return true;
  // The page has no archived jobs, so only the replacement job, if any, can be checked.
  if (action === 'job.reject' && isArchivedRejection(activity))
    return isCurrent({ ...activity, changes: changes.filter(({ before }) => before === null) }, shop);
  if (isCorrection(action))
    return changes.every(
      (change) =>
        change.table !== 'prints' ||
        !shop.prints.has(change.id) ||
        isUnchanged(change, shop.prints.get(change.id)),
    );
  if (!isPrintAction(action)) {
    const isEdit = changes.every(({ before }) => before !== null && !('retired' in before));
    return isEdit || isCurrent(activity, shop);
  }
  if (!changes.every((change) => isUnchangedSince(change, readerOf(shop)))) return false;
  if (action !== 'printer.clear') return true;
  return changes.every(({ id }) => {
    const last = lastPrintOn(shop.prints, id);
    return shop.printers.get(id)?.print === null && (last?.endedAt ?? 0) <= at;
  });
}

export type Day = Readonly<{
  /** Unique, and stable as activities are added. */
  key: string;
  day: string;
  activities: readonly Activity[];
}>;

/** Groups by local day. A day can appear twice if a clock was set back across midnight. */
export function groupByDay(
  translator: Translator,
  activities: readonly Activity[],
  now: number,
): readonly Day[] {
  const formatDay = dayFormat(translator, now);
  const days: { key: string; day: string; activities: Activity[] }[] = [];
  const times = new Map<string, number>();
  for (const activity of activities) {
    const day = formatDay(activity.at);
    const last = days.at(-1);
    if (last?.day === day) {
      last.activities.push(activity);
      continue;
    }
    // Key by date, because the label "Today" changes overnight.
    const date = new Date(activity.at).toDateString();
    const nth = times.get(date) ?? 0;
    times.set(date, nth + 1);
    days.push({ key: `${date} ${nth}`, day, activities: [activity] });
  }
  return days;
}

function dayFormat({ t, locale }: Translator, now: number): (at: number) => string {
  const dates = (options: Intl.DateTimeFormatOptions) => new Intl.DateTimeFormat(locale, options);
  const thisYear = dates({ weekday: 'long', day: 'numeric', month: 'long' });
  const otherYear = dates({ day: 'numeric', month: 'long', year: 'numeric' });
  const today = new Date(now);
  return (at) => {
    const date = new Date(at);
    if (date.toDateString() === today.toDateString()) return t('activity.today');
    return (date.getFullYear() === today.getFullYear() ? thisYear : otherYear).format(date);
  };
}

/** The CSV export's header. */
export const ACTIVITY_HEADER: readonly string[] = [
  'number',
  'time',
  'operator',
  'workstation',
  'action',
  'detail',
];

/** Returns a CSV row: the raw fields and a formatted description. */
export function toCsvRow(
  translator: Translator,
  activity: Activity,
  original: ActivityLookup,
): readonly string[] {
  const { id, at, operator, workstation, action } = activity;
  return [
    id,
    new Date(at).toISOString(),
    operator,
    workstation,
    action,
    withoutIsolates(formatAction(translator, activity, original)),
  ];
}
