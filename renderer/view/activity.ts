/** Selectors for the activity screen. */
import { bookedSince } from '../../shared/domain/booked-since.ts';
import type { Activity, Shop } from '../../shared/domain/model.ts';
import { isAsLeft, isOfPrints } from '../../shared/domain/rewind.ts';
import { isUnchanged, isUndoable } from '../../shared/domain/undo.ts';
import { withoutIsolates } from '../../shared/words/isolate.ts';
import type { Words } from '../../shared/words/words.ts';
import { activityWords, deedWords, type Original } from './activity-words.ts';
import { startOfDay } from './days.ts';
import { lastPrintOn } from './printers.ts';

/** Command type prefixes. `activity` means undos. */
export const KINDS = ['job', 'printer', 'spool', 'filament', 'member', 'activity'] as const;
export type ActivityKind = (typeof KINDS)[number];
export const TIMES = ['today', 'week'] as const;
export type ActivityTime = (typeof TIMES)[number];

/** An empty field matches everything. */
export type ActivityFilter = Readonly<{
  search: string;
  person: string;
  kind: ActivityKind | '';
  time: ActivityTime | '';
}>;

/** Returns the start of the current period in epoch ms. Weeks start on Monday. */
export function beginOf(time: ActivityTime | '', now: number): number {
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
export function originalsIn(newestFirst: readonly Activity[]): Original {
  const newest = Number(newestFirst[0]?.id);
  return (id) => newestFirst[newest - Number(id)];
}

/** Filters activities. The search matches their formatted sentences. */
export function findActivities(
  words: Words,
  activities: readonly Activity[],
  { search, person, kind, time }: ActivityFilter,
  now: number,
  original = originalsIn(activities),
): readonly Activity[] {
  const wanted = search.trim().toLocaleLowerCase(words.locale);
  const begin = beginOf(time, now);
  return activities.filter(
    (activity) =>
      activity.at >= begin &&
      (person === '' || activity.operator === person) &&
      (kind === '' || activity.action.startsWith(`${kind}.`)) &&
      (wanted === '' || soughtIn(words, activity, original).includes(wanted)),
  );
}

/** Cached because every keystroke searches every activity. */
const sought = new WeakMap<Words, WeakMap<Activity, string>>();

/** Returns the activity's sentence in lower case. */
function soughtIn(words: Words, activity: Activity, original: Original): string {
  const known = sought.get(words) ?? new WeakMap<Activity, string>();
  sought.set(words, known);
  const text =
    known.get(activity) ??
    withoutIsolates(activityWords(words, activity, original)).toLocaleLowerCase(words.locale);
  // Do not cache an undo whose original may be loaded later.
  if (activity.undoes === null || original(activity.undoes) !== undefined) known.set(activity, text);
  return text;
}

/** Whether older activities could also match the filter. */
export function mayHaveOlder(
  newestFirst: readonly Activity[],
  { time }: ActivityFilter,
  now: number,
): boolean {
  const oldest = newestFirst.at(-1);
  return oldest === undefined || oldest.at >= beginOf(time, now);
}

/** Returns the distinct operators, sorted by name. */
export function peopleOf({ locale }: Words, activities: readonly Activity[]): readonly string[] {
  const names = new Set(activities.map(({ operator }) => operator));
  names.delete('');
  return [...names].sort((a, b) => a.localeCompare(b, locale));
}

/** Returns the ids of undone activities, except those whose undo was itself undone. */
export function takenBack(newestFirst: readonly Activity[]): ReadonlySet<string> {
  const gone = new Set<string>();
  for (const { id, undoes } of newestFirst) if (undoes !== null && !gone.has(id)) gone.add(undoes);
  return gone;
}

/** Whether an undo may be attempted. */
export function canUndo(activity: Activity, gone: ReadonlySet<string>): boolean {
  return isUndoable(activity) && !gone.has(activity.id);
}

/** Whether every record is still as the activity left it. */
export function isCurrent({ changes }: Activity, shop: Shop): boolean {
  return changes.every((change) => isUnchanged(change, shop[change.table].get(change.id)));
}

/** Whether to show the Undo button. Only a hint: the state machine decides when the command is applied. */
export function stillStands(activity: Activity, shop: Shop): boolean {
  const { action, at, changes } = activity;
  if (!isOfPrints(action)) {
    const isEdit = changes.every(({ before }) => before !== null && !('retired' in before));
    return isEdit || isCurrent(activity, shop);
  }
  if (!changes.every((change) => isAsLeft(change, (table, id) => shop[table].get(id)))) return false;
  if (action !== 'printer.clear') return bookedSince(changes, (id) => shop.prints.get(id)) === undefined;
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
export function byDays(words: Words, activities: readonly Activity[], now: number): readonly Day[] {
  const dayWords = dayFormat(words, now);
  const days: { key: string; day: string; activities: Activity[] }[] = [];
  const times = new Map<string, number>();
  for (const activity of activities) {
    const day = dayWords(activity.at);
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

function dayFormat({ t, locale }: Words, now: number): (at: number) => string {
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
  ...['number', 'time', 'operator', 'workstation', 'action', 'what'],
];

/** Returns a CSV row: the raw fields and a formatted description. */
export function activityRow(words: Words, activity: Activity, original: Original): readonly string[] {
  const { id, at, operator, workstation, action } = activity;
  return [
    id,
    new Date(at).toISOString(),
    operator,
    workstation,
    action,
    withoutIsolates(deedWords(words, activity, original)),
  ];
}
