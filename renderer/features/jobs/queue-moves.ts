/** Predicts the result of manually reordering the queue. */
import type { Job } from '#shared/domain/model.ts';
import { inQueueOrder } from '#shared/domain/jobs/queue.ts';

/** Moves job `id` in front of `before`; null moves it to the end of its priority. */
export type Move = Readonly<{ id: string; before: string | null }>;

/**
 * Returns the queue after a move, mirroring the `job.move` command.
 * @param queue in queue order
 */
export function applyMove(queue: readonly Job[], move: Move): readonly Job[] {
  const { id, before } = move;
  const job = queue.find((item) => item.id === id);
  if (job === undefined || before === id) return queue;
  const others = queue.filter((item) => item.id !== id);
  const at = before === null ? endOfPriority(others, job) : others.findIndex((item) => item.id === before);
  if (at < 0) return queue;
  const { priority, sortDate } = getMoveEffects(queue, move);
  const updated = {
    ...job,
    priority: priority ?? job.priority,
    orderDueAt: sortDate === null ? job.orderDueAt : sortDate.at,
  };
  return [...others.slice(0, at), updated, ...others.slice(at)];
}

/** Returns the index after the last job of the same priority, or -1. */
function endOfPriority(others: readonly Job[], { priority }: Job): number {
  const last = others.findLastIndex((item) => item.priority === priority);
  return last < 0 ? -1 : last + 1;
}

/**
 * Returns the move for a drop on `over`: before it when dragging up, after it when dragging down. Returns
 * null if nothing would change.
 * @param queue in queue order
 */
export function dropOn(queue: readonly Job[], id: string, over: string): Move | null {
  const [from, to] = [id, over].map((item) => queue.findIndex((job) => job.id === item));
  if (from === undefined || to === undefined || from < 0 || to < 0 || from === to) return null;
  const before = queue[to < from ? to : to + 1]?.id ?? null;
  const move = { id, before };
  return positionOf(applyMove(queue, move), id) === from ? null : move;
}

/** A job's position in the queue, counted from 0. */
export const positionOf = (queue: readonly Job[], id: string): number =>
  queue.findIndex((job) => job.id === id);

export type MoveEffects = Readonly<{
  /** The priority inherited from the next job; null if unchanged. */
  priority: number | null;
  /** The new sort date (`at`) and the job's real due date (`own`); null if the sort date is unchanged. */
  sortDate: Readonly<{ at: number | null; dueAt: number | null }> | null;
}>;

/** Returns a move's side effects on the job. */
export function getMoveEffects(queue: readonly Job[], { id, before }: Move): MoveEffects {
  const job = queue.find((item) => item.id === id);
  const others = queue.filter((item) => item.id !== id);
  const neighbour =
    before === null
      ? others.findLast(({ priority }) => priority === job?.priority)
      : others.find((item) => item.id === before);
  if (job === undefined || neighbour === undefined) return { priority: null, sortDate: null };
  // The job may already be last in its priority.
  const stays = before === null && inQueueOrder(neighbour, job) < 0;
  return {
    priority: neighbour.priority === job.priority ? null : neighbour.priority,
    sortDate:
      stays || neighbour.orderDueAt === job.orderDueAt
        ? null
        : { at: neighbour.orderDueAt, dueAt: job.dueAt },
  };
}

/** The `before` target of each available move (null: the end of its priority). */
export type Moves = Readonly<{ top?: string; up?: string; down?: string | null; bottom?: null }>;

/** @param queue in queue order */
export function availableMoves(queue: readonly Job[], id: string): Moves {
  const at = positionOf(queue, id);
  if (at < 0) return {};
  const first = queue[0];
  const previous = queue[at - 1];
  const job = queue[at];
  const next = queue[at + 1];
  const afterNext = queue[at + 2];
  const canEnd = next !== undefined && next.priority === job?.priority;
  const goesFurther = canEnd && afterNext !== undefined && afterNext.priority === job.priority;
  return {
    ...(first !== undefined && previous !== undefined && { top: first.id, up: previous.id }),
    ...(afterNext !== undefined ? { down: afterNext.id } : canEnd && { down: null }),
    ...(goesFurther && { bottom: null }),
  };
}
