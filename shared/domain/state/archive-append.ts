/** Moves old finished jobs and closed orders from the live tables to the archive. */
import { distinct } from '../../lib/arrays.ts';
import type { FinishingTable } from '../model.ts';
import type { Id } from '../text.ts';
import type { Draft } from './draft.ts';
import { completionOf, inCompletionOrder } from './indexes.ts';
import { ON_PRINTERS } from './keys.ts';

/** Numbers of finished jobs and closed orders kept in the live tables, which every client holds. */
export const RECENT_JOBS = 200;
export const RECENT_ORDERS = 100;
/** Bounds the work per command. A large backlog is archived gradually. */
const MAX_ARCHIVED_PER_COMMAND = 4;

/**
 * Archives the oldest finished jobs along with their prints, then the oldest closed orders, and yields after
 * each.
 * @param commands how many commands the draft holds
 */
export function* archiveFinished(draft: Draft, commands: number): Generator<undefined, void> {
  const limit = commands * MAX_ARCHIVED_PER_COMMAND;
  // A batch archives the backlog of earlier batches, or jobs would pile up. The jobs that it finishes itself stay live,
  // so that it can be undone.
  const backlog = Math.max(MAX_ARCHIVED_PER_COMMAND, draft.finishedCount('jobs') - RECENT_JOBS);
  for (const id of oldestJobs(draft, Math.min(backlog, limit))) {
    for (const print of [...draft.printsOf(id)]) draft.archive('prints', print.id);
    draft.archive('jobs', id);
    yield;
  }
  // Commands on an archived order can still be undone, so the orders that the draft has closed may be
  // archived at once.
  const written = draft.written('orders').map(({ id }) => id);
  for (const id of oldest(draft, 'orders', RECENT_ORDERS, limit, written)) {
    draft.archive('orders', id);
    yield;
  }
}

/**
 * The finished jobs to archive. A job stays live while one of its plates waits to be cleared, since those
 * parts have yet to be counted.
 */
function oldestJobs(draft: Draft, limit: number): Id[] {
  if (oldest(draft, 'jobs', RECENT_JOBS, 1).length === 0) return [];
  const waiting = new Set(draft.find('prints', ON_PRINTERS).map(({ job }) => job));
  const ids = oldest(draft, 'jobs', RECENT_JOBS, limit + waiting.size);
  return ids.filter((id) => !waiting.has(id)).slice(0, limit);
}

/**
 * Up to `limit` finished records, beyond the `kept` most recent.
 * @param others records to consider besides those that had finished before the draft
 */
function oldest(draft: Draft, table: FinishingTable, kept: number, limit: number, others: Id[] = []): Id[] {
  let excess = draft.finishedCount(table) - kept;
  let reopened = 0;
  for (const record of draft.written(table)) {
    const wasFinished = draft.wasFinished(table, record.id);
    if (completionOf(record) && !wasFinished) excess += 1;
    if (!completionOf(record) && wasFinished) reopened += 1;
  }
  const count = Math.min(excess - reopened, limit);
  if (count <= 0) return [];
  const ids = distinct([...draft.oldestFinished(table, count + reopened), ...others]);
  return inCompletionOrder(ids.map((id) => draft.get(table, id))).slice(0, count);
}
