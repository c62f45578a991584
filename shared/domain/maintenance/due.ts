/** Works out which maintenance tasks are due. That is computed from the caller's clock, and never stored. */
import { DAY_MS } from '../../lib/time.ts';
import type { Printer, Shop } from '../model.ts';
import { byId } from '../text.ts';
import type { Task } from './schema.ts';

/**
 * The printer's print time since the task's interval began. It is never negative, although undoing a print
 * can lower the printer's total.
 */
export const usedSecondsOf = (task: Task, printer: Pick<Printer, 'printedSeconds'> | undefined): number =>
  Math.max(0, (printer?.printedSeconds ?? 0) - task.sinceSeconds);

/**
 * The print hours and days since the interval began. `fraction` is how much of the interval has passed: 50 of
 * 100 hours and 27 of 30 days give 0.9.
 */
export function progressOf(task: Task, printer: Pick<Printer, 'printedSeconds'>, now: number) {
  const hours = usedSecondsOf(task, printer) / 3_600;
  const days = Math.max(0, now - task.sinceAt) / DAY_MS;
  const fraction = Math.max(hours / (task.everyHours ?? Infinity), days / (task.everyDays ?? Infinity));
  return { hours, days, fraction };
}

export function isDue(task: Task, printer: Printer | undefined, now: number): boolean {
  return !task.retired && printer?.retired === false && progressOf(task, printer, now).fraction >= 1;
}

/** The due tasks, by printer. A task's `id` and `sinceAt` together identify one occasion on which it is due. */
export function dueTasks({ tasks, printers }: Pick<Shop, 'tasks' | 'printers'>, now: number): Task[] {
  return [...tasks.values()]
    .filter((task) => isDue(task, printers.get(task.printer), now))
    .sort((a, b) => byId(a.printer, b.printer) || byId(a.id, b.id));
}
