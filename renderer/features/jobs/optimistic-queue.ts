import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Job, Shop } from '#shared/domain/model.ts';
import { waitingCopies } from '#shared/domain/jobs/schema.ts';
import { inQueueOrder } from '#shared/domain/jobs/queue.ts';
import { type Move, applyMove, type Moves, availableMoves } from './queue-moves.ts';
import { type PendingCommands, usePendingCommands } from '../../store/commands/pending-store.ts';

/** Returns the pending moves, oldest first. */
export function selectPendingMoves({ byKey }: PendingCommands): readonly Move[] {
  return [...byKey.values()].flatMap((command) => (command.type === 'job.move' ? [command] : []));
}

export const withMoves = (queue: readonly Job[], moves: readonly Move[]): readonly Job[] =>
  moves.reduce(applyMove, queue);

/**
 * Returns the queue with pending moves applied optimistically. A refused move reverts by itself.
 * @param queue in committed order
 */
export function useQueueOrder(queue: readonly Job[]): readonly Job[] {
  const moves = usePendingCommands(useShallow(selectPendingMoves));
  return useMemo(() => withMoves(queue, moves), [queue, moves]);
}

/**
 * Returns a job's possible moves from its displayed position. Running jobs are skipped: they are listed
 * separately, so moving past one would have no visible effect.
 */
export function selectAvailableMoves({ jobs }: Shop, pending: PendingCommands, id: string): Moves {
  const isInQueue = (job: Job) =>
    job.status === 'Queued' || (job.id === id && job.status === 'Running' && waitingCopies(job) > 0);
  const queue = [...jobs.values()].filter(isInQueue).sort(inQueueOrder);
  return availableMoves(withMoves(queue, selectPendingMoves(pending)), id);
}
