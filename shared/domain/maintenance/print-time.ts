/** Maintains `printer.printedSeconds`. */
import { edit } from '../handler.ts';
import type { Print } from '../model.ts';
import type { Draft } from '../state/draft.ts';

/** Accounts for a print that has ended, or whose duration or ending has changed. */
export function updatePrintTime(draft: Draft, before: Print | undefined, after: Print): void {
  const seconds = (after.duration?.seconds ?? 0) - (before?.duration?.seconds ?? 0);
  const total = draft.get('printers', after.printer)?.printedSeconds ?? 0;
  if (seconds !== 0) edit(draft, 'printers', after.printer, { printedSeconds: Math.max(0, total + seconds) });
}
