/** Collapses the activities of one batch, such as a large import, into a single row. */
import type { Page } from '#shared/contract/protocol.ts';
import { ENTITIES } from '#shared/domain/entities.ts';
import type { Activity } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { formatTallies, type Step, type Tally, tally } from './batch-tallies.ts';
import { byId } from './collections.ts';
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

type Loaded = Pick<Page<'activity'>, 'records' | 'next'>;

/** The loaded activities without the oldest batch, if that may continue on the next page. A batch is undone as a whole. */
export function inWholeBatches({ records, next }: Loaded): readonly Activity[] {
  const oldest = records.at(-1);
  if (oldest === undefined || next === null) return records;
  const start = records.findLastIndex((activity) => !isSameBatch(activity, oldest)) + 1;
  return records.length - start > 1 ? records.slice(0, start) : records;
}

/**
 * Whether most of the loaded activities belong to a batch that is cut off, such as 96 of 100. A shorter one waits until
 * a person asks for more, or a log of nothing but batches would be loaded to its beginning.
 */
export const isMostlyCutOff = (loaded: Loaded): boolean =>
  2 * inWholeBatches(loaded).length < loaded.records.length;

/** An operator cannot send two commands in the same millisecond. */
const isSameBatch = (a: Activity, b: Activity) =>
  a.at === b.at && a.operator === b.operator && a.workstation === b.workstation;

/** Either one action and how often it happened, or several, with `count` changes in all. */
export type BatchSummary = Readonly<{
  action: string | null;
  count: number;
  tallies?: readonly Tally[];
  parts?: readonly PartEvent[];
}>;

/** Returns a phrase that follows a name: `moved 40 spools`. */
export function formatBatch(translator: Translator, summary: BatchSummary): string {
  const { action, count, parts = [], tallies = action === null ? [] : [{ action, count }] } = summary;
  return (
    formatPartEvents(translator, parts) ??
    (formatTallies(translator, tallies) ||
      translator.t(action === 'activity.undo' ? 'activity.batch.undone' : 'activity.batch.changes', {
        number: translator.number(count),
        count,
      }))
  );
}

/** @param count how many of the steps changed something */
export function summariseSteps(steps: readonly Step[], count: number): BatchSummary {
  const tallies = tally(steps);
  const [only, another] = tallies;
  if (only === undefined) return { action: steps[0]?.action ?? null, count };
  if (another !== undefined) return { action: null, count, tallies };
  // A create always has an effect, and may make several records.
  return only.action.endsWith('.create') ? only : { ...only, count: Math.min(only.count, count) };
}

export function summariseBatch(activities: readonly Activity[]): BatchSummary {
  const parts = partEventsOf(activities);
  if (parts.length > 0) return { action: null, count: activities.length, parts };
  const steps = activities.toSorted(byId).map(({ action, changes }): Step => {
    const kind = action === 'printer.addSpool' ? 'spool' : action.split('.')[0];
    const own = changes.filter(({ table }) => ENTITIES[table].kind === kind);
    const created = own.filter(({ before }) => before === null);
    return { action, id: own[0]?.id, fields: own[0]?.after ?? {}, count: created.length || 1 };
  });
  return summariseSteps(steps, activities.length);
}
