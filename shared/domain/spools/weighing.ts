/** Attributes the weight that a spool has lost to the print that is running from it. */
import type { Draft } from '../state/draft.ts';
import type { Print } from '../model.ts';
import { reserveForPrint } from '../jobs/reservations.ts';
import type { Id } from '../text.ts';

/** Usage of the print's current spool that weighings have already recorded. */
export const weighedMg = ({ usedMg, earlier }: Pick<Print, 'usedMg' | 'earlier'>) =>
  earlier.reduce((left, previous) => left - previous.usedMg, usedMg);

/**
 * Attributes a spool's weight loss to its running print, up to what the print should have used by now, so
 * that ending the print does not deduct it again. The rest is assumed to have been lost earlier. A negative
 * loss reduces the recorded usage.
 */
export function recordWeighedUsage(draft: Draft, spool: Id, lostMg: number, at: number): void {
  const [print, other] = draft.runningPrintsOf(spool);
  // With two prints, the loss cannot be attributed.
  if (print === undefined || other !== undefined) return;
  const dueMg = Math.min(
    currentPlannedMg(draft, print),
    Math.max(0, expectedMg(draft, print, at) - print.usedMg),
  );
  setUsage(draft, print, print.usedMg + Math.max(-weighedMg(print), Math.min(lostMg, dueMg)));
}

/** A print's expected usage by time `at`, across all its spools. Zero if the job has no estimate. */
function expectedMg(draft: Draft, { job: id, startedAt }: Print, at: number): number {
  const job = draft.get('jobs', id);
  if (job === undefined || job.estimateSeconds === null) return 0;
  return Math.round(estimatedProgress(at, startedAt, job.estimateSeconds) * job.weightMg);
}

/** A print's estimated progress at time `at`, from 0 to 1. */
export const estimatedProgress = (at: number, startedAt: number, estimateSeconds: number) =>
  Math.min(1, Math.max(0, (at - startedAt) / (estimateSeconds * 1_000)));

/** Sets a running print's recorded usage and adjusts its reservation by the difference. */
export function setUsage(draft: Draft, print: Print, usedMg: number): void {
  const deltaMg = usedMg - print.usedMg;
  if (deltaMg === 0) return;
  reserveForPrint(draft, print.spool, -deltaMg);
  draft.put('prints', { ...print, usedMg, plannedMg: currentPlannedMg(draft, print) - deltaMg });
}

/** The amount still reserved for a running print. */
export const currentPlannedMg = (draft: Draft, { plannedMg, job }: Print) =>
  plannedMg ?? draft.get('jobs', job)?.weightMg ?? 0;
