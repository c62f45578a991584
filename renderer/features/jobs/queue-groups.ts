/** Divides the queue into groups of neighbouring jobs, so that it keeps its order. */
import type { Job } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { dayOf } from '#shared/i18n/zoned-time.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { getOrAdd } from '#shared/lib/maps.ts';
import { DAY_MS, MINUTE_MS } from '#shared/lib/time.ts';
import { isInSubset, type JobColumn, type ListContext, printTimeOf, troubleOf } from './list-selectors.ts';

/** A queue with more jobs has a group for each of the next days. A shorter one would be mostly headings. */
const LONG_QUEUE = 40;
const SEPARATE_DAYS = 28;
/** In every time zone, a day begins on a quarter of an hour. */
const QUARTER_MS = 15 * MINUTE_MS;

/** `late` counts the late jobs. It is empty if there are none, or if the groups are the kinds of trouble. */
export type QueueGroup = Readonly<{ first: string; title: string; totals: string; late: string }>;

type Calendar = Readonly<{ now: number; timeZone: string }>;

/** Names what gives a job its place: its priority, or else the day by which it is sorted. */
function placeTitles({ t, locale }: Translator, { now, timeZone }: Calendar, isLong: boolean) {
  const date = new Intl.DateTimeFormat(locale, {
    weekday: 'long',
    day: 'numeric',
    month: 'short',
    timeZone: 'UTC',
  });
  const today = Date.parse(dayOf(now, timeZone));
  const days = new Map<number, number>();
  const titles = new Map<number, string>();
  // Translated once, since a queue can have thousands of jobs.
  const high = t('jobs.groups.high');
  const low = t('jobs.groups.low');
  const undated = t('jobs.groups.undated');
  const overdue = t('jobs.groups.overdue');
  const later = t('jobs.groups.later');
  const titleOf = (day: number) => {
    const ahead = (day - today) / DAY_MS;
    if (ahead <= 1) return t(ahead === 0 ? 'jobs.groups.today' : 'jobs.groups.tomorrow');
    return isLong ? t('jobs.groups.day', { day: date.format(day) }) : later;
  };
  return ({ priority, orderDueAt: at }: Job): string => {
    if (priority !== 0) return priority > 0 ? high : low;
    if (at === null) return undated;
    if (at < now) return overdue;
    if (at > today + SEPARATE_DAYS * DAY_MS) return later;
    const day = getOrAdd(days, Math.floor(at / QUARTER_MS), () => Date.parse(dayOf(at, timeZone)));
    return getOrAdd(titles, day, () => titleOf(day));
  };
}

function troubleTitles({ t }: Translator, context: ListContext) {
  const others = t('jobs.groups.others');
  return (job: Job): string => {
    const trouble = troubleOf(job, context);
    return trouble === undefined ? others : t(`jobs.subsets.${trouble}.name`);
  };
}

/**
 * Empty if the order has no groups, or if all jobs would be in one.
 * @param jobs sorted by `column`
 */
export function groupQueue(
  translator: Translator,
  jobs: readonly Job[],
  column: JobColumn,
  context: ListContext,
  calendar: Calendar,
): readonly QueueGroup[] {
  if (column !== 'place' && column !== 'status') return [];
  const { t, number, printTime } = translator;
  const groups = Map.groupBy(
    jobs,
    column === 'place'
      ? placeTitles(translator, calendar, jobs.length > LONG_QUEUE)
      : troubleTitles(translator, context),
  );
  if (groups.size === 1) return [];
  return [...groups].map(([title, members]) => {
    const times = members.map((job) => printTimeOf(job, context));
    const ms = sumBy(times, (time) => time ?? 0);
    const late = column === 'place' ? members.filter((job) => isInSubset(job, 'late', context)).length : 0;
    return {
      first: members[0]?.id ?? '',
      title,
      totals: joinFacts(
        t('jobs.groups.jobs', { count: members.length }),
        ms > 0 && `${times.includes(null) ? '≥\u00a0' : ''}${printTime(ms)}`,
      ),
      late: late > 0 ? t('jobs.groups.late', { jobs: number(late) }) : '',
    };
  });
}
