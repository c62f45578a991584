/** Collapses the activities of one batch, such as a large import, into a single row. */
import type { Activity } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { formatPartEvents, type PartEvent, partEventsOf } from './part-events.ts';

/** Batches up to this size are quicker to read than to expand. */
const MAX_UNGROUPED = 3;

/** A single activity, or a batch in list order. */
export type ActivityLine =
  | Readonly<{ kind: 'one'; activity: Activity }>
  | Readonly<{ kind: 'together'; activities: readonly Activity[] }>;

/** Groups activities into rows. Those of one command are adjacent and share a timestamp. */
export function groupBatches(activities: readonly Activity[]): readonly ActivityLine[] {
  const runs: Activity[][] = [];
  for (const activity of activities) {
    const last = runs.at(-1);
    if (last?.[0] !== undefined && isSameBatch(last[0], activity)) last.push(activity);
    else runs.push([activity]);
  }
  return runs.flatMap((run): readonly ActivityLine[] =>
    run.length > MAX_UNGROUPED
      ? [{ kind: 'together', activities: run }]
      : run.map((activity) => ({ kind: 'one', activity })),
  );
}

/** Whether the oldest activities may belong to a batch that continues on the next page. */
export function mayEndMidBatch(newestFirst: readonly Activity[]): boolean {
  const [last, oldest] = newestFirst.slice(-2);
  return last !== undefined && oldest !== undefined && isSameBatch(last, oldest);
}

/** An operator cannot send two commands in the same millisecond. */
const isSameBatch = (a: Activity, b: Activity) =>
  a.at === b.at && a.operator === b.operator && a.workstation === b.workstation;

const CREATED_TABLES = {
  'filament.create': 'filaments',
  'spool.create': 'spools',
  'printer.create': 'printers',
  'job.create': 'jobs',
  'order.create': 'orders',
} as const;

const isCreate = (action: string): action is keyof typeof CREATED_TABLES =>
  Object.hasOwn(CREATED_TABLES, action);

const CHANGE_KEYS = {
  'spool.edit': 'edited',
  'spool.move': 'moved',
  'spool.retire': 'retired',
  'spool.restore': 'restored',
  'order.deliver': 'delivered',
  'activity.undo': 'undone',
} as const;

/** `action` is null if the batch mixes different actions. */
export type BatchSummary = Readonly<{ action: string | null; count: number; parts?: readonly PartEvent[] }>;

/** Returns a phrase that follows a name: `moved 40 spools at once`. */
export function formatBatch(translator: Translator, { action, count, parts = [] }: BatchSummary): string {
  const { t, number } = translator;
  const aboutParts = formatPartEvents(translator, parts);
  if (aboutParts !== null) return aboutParts;
  if (action !== null && isCreate(action))
    return t(`activity.batch.${CREATED_TABLES[action]}`, { number: number(count) });
  const key = Object.hasOwn(CHANGE_KEYS, action ?? '')
    ? CHANGE_KEYS[action as keyof typeof CHANGE_KEYS]
    : 'changes';
  return t(`activity.batch.${key}`, { number: number(count), count });
}

export function summariseBatch(activities: readonly Activity[]): BatchSummary {
  const [action = null, ...others] = new Set(activities.map((activity) => activity.action));
  const parts = partEventsOf(activities);
  if (parts.length > 0) return { action: null, count: activities.length, parts };
  if (others.length > 0 || action === null) return { action: null, count: activities.length };
  if (!isCreate(action)) return { action, count: activities.length };
  const table = CREATED_TABLES[action];
  // One command can create several identical spools.
  const created = activities.flatMap(({ changes }) =>
    changes.filter((change) => change.table === table && change.before === null),
  );
  return { action, count: created.length };
}
