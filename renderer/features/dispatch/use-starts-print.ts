import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { usePlan } from './plan-store.ts';
import { startsAfter } from './selectors.ts';

/** Whether clearing the printer's plate, or releasing it, starts a print at once. */
export function useStartsPrint(printer: string, step: 'clear' | 'release'): boolean {
  const hasJob = usePlan(({ previews, delay }) => previews.has(printer) && delay === null);
  return useLivePrinter(printer, (live, tables) => startsAfter(step, live, tables, hasJob)) === true;
}
