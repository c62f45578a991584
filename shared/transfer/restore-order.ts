/** Orders the records of an export for restoring, and puts manually moved jobs back in position. */
import type { Job, State } from '../domain/model.ts';
import type { UnvalidatedCommand, Fields, Sheet } from './sheets/sheet.ts';

/** `buildMove` gives the move that follows the record's creation, from the shop's state at that point. */
export type RestoreItem = Readonly<{ row: Fields; buildMove?: (shop: State) => UnvalidatedCommand }>;

/** @param file the result of `readExport` */
export function restoreOrder(
  { table, rows, isFirst = () => false }: Sheet,
  file: State,
): readonly RestoreItem[] {
  const all = [...rows(file, false)];
  // The jobs sheet lists jobs in queue order.
  if (table === 'jobs') return jobOrder(all as Job[]);
  return [...all.filter(isFirst), ...all.filter((row) => !isFirst(row))].map((row) => ({ row }));
}

/**
 * A new job sorts by its own due date. Moved jobs are therefore restored last, back to front, each placed
 * before its successor.
 */
function jobOrder(queue: readonly Job[]): readonly RestoreItem[] {
  const wasMoved = ({ dueAt, orderDueAt }: Job) => orderDueAt !== dueAt;
  const moved = queue.flatMap((row, index) => {
    const buildMove = ({ jobs }: State): UnvalidatedCommand => {
      const next = queue.slice(index + 1).find(({ id }) => jobs.get(id)?.completedAt === null);
      return { type: 'job.move', id: row.id, before: next?.priority === row.priority ? next.id : null };
    };
    return wasMoved(row) ? [{ row, buildMove }] : [];
  });
  return [...queue.filter((row) => !wasMoved(row)).map((row) => ({ row })), ...moved.reverse()];
}
