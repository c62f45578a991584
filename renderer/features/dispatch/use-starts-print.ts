import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { usePlan } from './plan-store.ts';
import { isReadyAfter } from './selectors.ts';

/** Whether clearing the printer's plate, or releasing it, starts a print at once. */
export function useStartsPrint(printer: string, step: 'clear' | 'release'): boolean {
  const isReady = useLivePrinter(printer, (live, tables) => isReadyAfter(step, live, tables));
  const hasJob = usePlan(({ previews, delay }) => previews.has(printer) && delay === null);
  // Until the plan has been computed, a start must be expected.
  return isReady === true && hasJob !== false;
}
