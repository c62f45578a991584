/** Decides when a running print's track goes into the log. Pure. */
import { isSameValue } from '#shared/domain/canonical.ts';
import type { Track } from '#shared/domain/prints/usage-schema.ts';
import { isSameSetup, shareOf } from './track.ts';

/** The share of the file between two checkpoints. */
const INTERVAL = 0.075;
/**
 * The most checkpoints for a print. With its other commands, this keeps a print within 30 log entries. Each new
 * arrangement of slots allows one more.
 */
const BUDGET = 18;

/** Whether the next owner has to know something new to judge the ejection. A complaint may recur on every layer. */
function hasEjectionNews({ madeAt, complaints = [] }: Track, stored: Track | undefined): boolean {
  if (madeAt !== undefined)
    return !isSameValue([madeAt, complaints], [stored?.madeAt, stored?.complaints ?? []]);
  return complaints.filter(({ before }) => before !== null).length > (stored?.complaints?.length ?? 0);
}

function budgetLeft({ stretches, checkpoints }: Track): number {
  const arrangements = new Set(
    stretches.map(({ toolSlots, feeding, spools }) => JSON.stringify([toolSlots, feeding, spools])),
  );
  return BUDGET + arrangements.size - 1 - checkpoints;
}

/**
 * @param stored the last checkpoint
 * @param hasNews whether there is another reason for a checkpoint. It counts only if enough of the budget remains for
 * the rest of the file.
 */
export function isCheckpointDue(track: Track, stored: Track | undefined, hasNews: boolean): boolean {
  const last = track.stretches.at(-1);
  const lastStored = stored?.stretches.at(-1);
  if (last === undefined) return false;
  const share = shareOf(track.mark);
  if (lastStored === undefined || Math.abs(share - shareOf(stored?.mark ?? null)) >= INTERVAL)
    return budgetLeft(track) > 0;
  return (
    (hasNews || hasEjectionNews(track, stored) || !isSameSetup(last, lastStored)) &&
    budgetLeft(track) > Math.floor((1 - share) / INTERVAL)
  );
}
