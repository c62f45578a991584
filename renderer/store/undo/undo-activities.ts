import type { Refusal } from '#shared/domain/results.ts';
import { MAX_UNDO } from '#shared/domain/undo/undo.ts';
import type { CommandClient, Outcome } from '../commands/command-client.ts';

/** The result of undoing several activities. */
export type UndoSummary = Readonly<{
  /** The activities that were undone. */
  undone: readonly string[];
  /** One refusal for each activity that cannot be undone. */
  refused: readonly Refusal[];
  /** Activities with an unknown outcome; retry with the same key. Nothing was sent after them. */
  unknown: readonly string[];
  /** The failure that stopped the undo early. The remaining activities are still undoable. */
  stopped: Exclude<Outcome, { kind: 'accepted' | 'refused' | 'unknown' }> | null;
}>;

/** What the outcome of one `activity.undo` command means for the activities it named. `settled`: undone or refused. */
export function undoResult(
  activities: readonly string[],
  outcome: Outcome,
): Pick<UndoSummary, 'undone' | 'refused'> & Readonly<{ settled: readonly string[] }> {
  if (outcome.kind === 'refused')
    return { undone: [], refused: activities.map(() => outcome.refusal), settled: activities };
  if (outcome.kind !== 'accepted') return { undone: [], refused: [], settled: [] };
  const { ids: undone = activities, conflicts = [] } = outcome;
  return {
    undone,
    refused: conflicts.map(({ refusal }) => refusal),
    settled: [...undone, ...conflicts.map(({ activity }) => activity)],
  };
}

/**
 * Undoes activities in the given order, with as many commands as that takes. Stops at the first unanswered command.
 * @param keyOf the idempotency key for a list of activities, the same until they are settled
 * @param onSettled called for each activity that was undone or refused
 */
export async function undoActivities(
  commandClient: CommandClient,
  activities: readonly string[],
  keyOf: (...activities: readonly string[]) => string,
  onSettled: (activity: string) => void,
): Promise<UndoSummary> {
  const undone: string[] = [];
  const refused: Refusal[] = [];
  for (let offset = 0; offset < activities.length;) {
    const ids = activities.slice(offset, offset + MAX_UNDO);
    // A lone activity shares its key with its own Undo button, so the command has to be the same too.
    const [first = ''] = ids;
    const outcome = await commandClient.send(
      { type: 'activity.undo', id: ids.length === 1 ? first : ids },
      keyOf(...ids),
    );
    if (outcome.kind === 'unknown') return { undone, refused, unknown: ids, stopped: null };
    if (outcome.kind !== 'accepted' && outcome.kind !== 'refused')
      return { undone, refused, unknown: [], stopped: outcome };
    const result = undoResult(ids, outcome);
    undone.push(...result.undone);
    refused.push(...result.refused);
    for (const id of result.settled) onSettled(id);
    offset += result.settled.length;
  }
  return { undone, refused, unknown: [], stopped: null };
}
