/** Maintains `printer.printedSeconds`. */
import { edit } from '../handler.ts';
import type { Print } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import { inIdOrder } from '../text.ts';

const addedSeconds = (before: Print | undefined, after: Print) =>
  (after.duration?.seconds ?? 0) - (before?.duration?.seconds ?? 0);

/** Accounts for a print that has ended, or whose duration or ending has changed. */
export function updatePrintTime(draft: Draft, before: Print | undefined, after: Print): void {
  const seconds = addedSeconds(before, after);
  const total = draft.get('printers', after.printer)?.printedSeconds ?? 0;
  if (seconds !== 0) edit(draft, 'printers', after.printer, { printedSeconds: Math.max(0, total + seconds) });
}

/**
 * Keeps a print that is recorded late out of the maintenance intervals that began after it. If a nozzle was
 * cleaned on Tuesday, importing 5 hours from Monday does not make the next cleaning due sooner.
 */
export function skipLaterIntervals(draft: Draft, before: Print | undefined, after: Print): void {
  const seconds = addedSeconds(before, after);
  const endedAt = after.endedAt ?? draft.at;
  if (seconds === 0 || endedAt >= draft.at) return;
  const later = [...draft.all('tasks')].filter(({ printer, sinceAt, createdAt }) => {
    const countsFrom = Math.max(sinceAt, createdAt);
    // A time in the future comes from a wrong clock.
    return printer === after.printer && countsFrom > endedAt && countsFrom <= draft.at;
  });
  for (const { id, sinceSeconds } of later.sort(inIdOrder))
    edit(draft, 'tasks', id, { sinceSeconds: sinceSeconds + seconds });
}
