/** In which order the records of an export come in, and how a job that was moved by hand gets its place back. */
import type { Job, State } from '../domain/model.ts';
import type { Ask, Fields, Sheet } from './sheets/sheet.ts';

/** `placing`: what follows its creation, in the shop as it is by then. */
export type Turn = Readonly<{ row: Fields; placing?: (shop: State) => Ask }>;

/** @param file what `readExport` gave */
export function turnsOf({ table, rows, isFirst = () => false }: Sheet, file: State): readonly Turn[] {
  const all = [...rows(file, false)];
  // The rows of that sheet are the jobs, in the queue's order.
  if (table === 'jobs') return jobTurns(all as Job[]);
  return [...all.filter(isFirst), ...all.filter((row) => !isFirst(row))].map((row) => ({ row }));
}

/** A new job stands by its own due date. Those that did not come last, from the back, each in front of what followed it. */
function jobTurns(queue: readonly Job[]): readonly Turn[] {
  const wasMoved = ({ dueAt, orderDueAt }: Job) => orderDueAt !== dueAt;
  const moved = queue.flatMap((row, at) => {
    const placing = ({ jobs }: State): Ask => {
      const next = queue.slice(at + 1).find(({ id }) => jobs.get(id)?.completedAt === null);
      return { type: 'job.move', id: row.id, before: next?.priority === row.priority ? next.id : null };
    };
    return wasMoved(row) ? [{ row, placing }] : [];
  });
  return [...queue.filter((row) => !wasMoved(row)).map((row) => ({ row })), ...moved.reverse()];
}
