/** Collapses the activities of one batch, such as a large import, into a single row. */
import type { Activity } from '../../shared/domain/model.ts';
import type { Words } from '../../shared/words/words.ts';

/** Batches up to this size are quicker to read than to expand. */
const FEW = 3;

/** A single activity, or a batch in list order. */
export type ActivityLine =
  | Readonly<{ kind: 'one'; activity: Activity }>
  | Readonly<{ kind: 'together'; activities: readonly Activity[] }>;

/** Groups activities into rows. Those of one command are adjacent and share a timestamp. */
export function inLines(activities: readonly Activity[]): readonly ActivityLine[] {
  const runs: Activity[][] = [];
  for (const activity of activities) {
    const last = runs.at(-1);
    if (last?.[0] !== undefined && isSame(last[0], activity)) last.push(activity);
    else runs.push([activity]);
  }
  return runs.flatMap((run): readonly ActivityLine[] =>
    run.length > FEW
      ? [{ kind: 'together', activities: run }]
      : run.map((activity) => ({ kind: 'one', activity })),
  );
}

/** Whether the oldest activities may belong to a batch that continues on the next page. */
export function endsTogether(newestFirst: readonly Activity[]): boolean {
  const [last, oldest] = newestFirst.slice(-2);
  return last !== undefined && oldest !== undefined && isSame(last, oldest);
}

/** An operator cannot send two commands in the same millisecond. */
const isSame = (one: Activity, other: Activity) =>
  one.at === other.at && one.operator === other.operator && one.workstation === other.workstation;

const MADE = {
  'filament.create': 'filaments',
  'spool.create': 'spools',
  'printer.create': 'printers',
  'job.create': 'jobs',
} as const;

const isMaking = (action: string): action is keyof typeof MADE => Object.hasOwn(MADE, action);

const CHANGED = {
  'spool.edit': 'edited',
  'spool.move': 'moved',
  'spool.retire': 'retired',
  'spool.restore': 'broughtBack',
  'activity.undo': 'undone',
} as const;

/** `action` is null if the batch mixes different actions. */
export type Many = Readonly<{ action: string | null; count: number }>;

/** Returns a phrase that follows a name: `moved 40 spools at once`. */
export function manyWords({ t, number }: Words, { action, count }: Many): string {
  if (action !== null && isMaking(action))
    return t(`activity.together.${MADE[action]}`, { number: number(count) });
  const known = Object.hasOwn(CHANGED, action ?? '') ? CHANGED[action as keyof typeof CHANGED] : 'changes';
  return t(`activity.together.${known}`, { number: number(count), count });
}

export function manyOf(activities: readonly Activity[]): Many {
  const [action = null, ...others] = new Set(activities.map((activity) => activity.action));
  if (others.length > 0 || action === null) return { action: null, count: activities.length };
  if (!isMaking(action)) return { action, count: activities.length };
  const table = MADE[action];
  // One command can create several identical spools.
  const made = activities.flatMap(({ changes }) =>
    changes.filter((change) => change.table === table && change.before === null),
  );
  return { action, count: made.length };
}
