/** Moves old finished jobs from the live tables to the archive. */
import type { Draft } from './draft.ts';
import { isFinished } from './indexes.ts';

/** Number of finished jobs kept in the live tables, which every client holds. */
export const RECENT_JOBS = 200;
/** Bounds the work per command. A large backlog is archived gradually. */
const MAX_ARCHIVED_PER_COMMAND = 4;

/**
 * Archives the oldest finished jobs along with their prints, and yields after each.
 * @param commands how many the draft holds
 */
export function* archiveFinishedJobs(draft: Draft, commands: number): Generator<undefined, void> {
  const backlog = draft.finishedCount() - RECENT_JOBS;
  // A batch archives the backlog of earlier ones, or jobs would pile up. The jobs that it finishes stay, so it can be
  // undone.
  const limit = Math.max(MAX_ARCHIVED_PER_COMMAND, Math.min(backlog, commands * MAX_ARCHIVED_PER_COMMAND));
  let excess = backlog;
  let reopened = 0;
  for (const job of draft.jobs()) {
    const before = draft.original('jobs', job.id);
    const wasFinished = before !== undefined && isFinished(before);
    if (isFinished(job) && !wasFinished) excess += 1;
    if (!isFinished(job) && wasFinished) reopened += 1;
  }
  const count = Math.min(excess - reopened, limit);
  if (count <= 0) return;
  const oldest = draft.oldestFinished(count + reopened).filter((id) => {
    const job = draft.get('jobs', id);
    return job !== undefined && isFinished(job);
  });
  for (const id of oldest.slice(0, count)) {
    for (const print of [...draft.printsOf(id)]) draft.archive('prints', print.id);
    draft.archive('jobs', id);
    yield;
  }
}
