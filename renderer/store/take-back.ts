import type { Refusal } from '../../shared/domain/answers.ts';
import { MAX_UNDO } from '../../shared/domain/undo.ts';
import type { Commander, Outcome } from './commander.ts';

/** What became of taking several activities back. */
export type TakenBack = Readonly<{
  /** Those that were. */
  back: readonly string[];
  /** Why others never can be: a refusal for each. */
  refused: readonly Refusal[];
  /** Those that may have been: the same key tells. Nothing was asked for after them. */
  unknown: readonly string[];
  /** What ended it before all were asked for; those can be taken back another time. */
  stopped: Exclude<Outcome, { kind: 'accepted' | 'refused' | 'unknown' }> | null;
}>;

/** What the outcome of one `activity.undo` command means for the activities it named. `settled`: undone or refused. */
export function undoResult(
  activities: readonly string[],
  outcome: Outcome,
): Pick<TakenBack, 'back' | 'refused'> & Readonly<{ settled: readonly string[] }> {
  if (outcome.kind === 'refused')
    return { back: [], refused: activities.map(() => outcome.refusal), settled: activities };
  if (outcome.kind !== 'accepted') return { back: [], refused: [], settled: [] };
  const { ids: back = activities, conflicts = [] } = outcome;
  return {
    back,
    refused: conflicts.map(({ refusal }) => refusal),
    settled: [...back, ...conflicts.map(({ activity }) => activity)],
  };
}

/**
 * Undoes activities in the given order, with as many commands as that takes. Stops at the first unanswered command.
 * @param keyOf the idempotency key for a list of activities, the same until they are settled
 * @param onSettled called for each activity that was undone or refused
 */
export async function takeBackAll(
  commander: Commander,
  activities: readonly string[],
  keyOf: (...activities: readonly string[]) => string,
  onSettled: (activity: string) => void,
): Promise<TakenBack> {
  const back: string[] = [];
  const refused: Refusal[] = [];
  for (let at = 0; at < activities.length;) {
    const ids = activities.slice(at, at + MAX_UNDO);
    // A lone activity shares its key with its own Undo button, so the command has to be the same too.
    const [first = ''] = ids;
    const outcome = await commander.send(
      { type: 'activity.undo', id: ids.length === 1 ? first : ids },
      keyOf(...ids),
    );
    if (outcome.kind === 'unknown') return { back, refused, unknown: ids, stopped: null };
    if (outcome.kind !== 'accepted' && outcome.kind !== 'refused')
      return { back, refused, unknown: [], stopped: outcome };
    const result = undoResult(ids, outcome);
    back.push(...result.back);
    refused.push(...result.refused);
    for (const id of result.settled) onSettled(id);
    at += result.settled.length;
  }
  return { back, refused, unknown: [], stopped: null };
}
