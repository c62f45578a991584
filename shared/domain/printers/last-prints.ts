import type { Print, Shop } from '../model.ts';
import { isUndoneStart } from '../prints/lookup.ts';
import { byId, type Id } from '../text.ts';

/**
 * Each printer's last ended print, unless it is archived. Compares ids, which follow start order, because the clock may
 * have been set back. An outside print may be recorded after later ones, so it goes by its end.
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
