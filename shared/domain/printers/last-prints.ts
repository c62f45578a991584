import type { Print, Shop } from '../model.ts';
import { isUndoneStart } from '../prints/lookup.ts';
import { byId, type Id } from '../text.ts';

/**
 * Each printer's last ended print, unless it is archived. Prints are compared by id, which follows the order
 * of starting, because the clock may have been set back. A print that was started outside PrintRaft may be
 * recorded after later ones, so it is compared by its end.
 */
export function lastPrintsByPrinter(prints: Shop['prints']): ReadonlyMap<Id, Print> {
  const last = new Map<Id, Print>();
  for (const print of prints.values()) {
    if (print.endedAt === null || isUndoneStart(print) || print.outside?.imported) continue;
    const known = last.get(print.printer);
    const laterMs = (known?.outside ?? print.outside) ? print.endedAt - (known?.endedAt ?? 0) : 0;
    if (known === undefined || (laterMs || byId(print.id, known.id)) > 0) last.set(print.printer, print);
  }
  return last;
}
