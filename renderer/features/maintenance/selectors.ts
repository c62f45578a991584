import type { Task } from '#shared/domain/maintenance/schema.ts';
import type { Shop } from '#shared/domain/model.ts';
import { byId, weakMemo } from '../../lib/collections.ts';

const NONE: readonly Task[] = [];
const byPrinter = weakMemo((tasks: Shop['tasks']) =>
  Map.groupBy([...tasks.values()].sort(byId), ({ printer }) => printer),
);

/** A printer's tasks, including retired ones. */
export const tasksOf = (tasks: Shop['tasks'], printer: string) => byPrinter(tasks).get(printer) ?? NONE;
