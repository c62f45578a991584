/** What a scale tells of prints under way: how much of what is gone from a spool the one that takes from it took. */
import type { Draft } from './draft.ts';
import type { Print } from './model.ts';
import { hold } from './promises.ts';
import type { Id } from './text.ts';

/** What the scale told of a running print's spool, and so is booked already (`bookWeighed`). */
export const weighedMg = ({ usedMg, earlier }: Pick<Print, 'usedMg' | 'earlier'>) =>
  earlier.reduce((left, one) => left - one.usedMg, usedMg);

/**
 * The scale says that a spool has lost so much while one print takes from it. What the print should have taken by now is
 * its part of that, and its end does not book it again; the rest was gone before. Negative: some of what was booked so is
 * there after all.
 */
export function bookWeighed(draft: Draft, spool: Id, lostMg: number, at: number): void {
  const [print, other] = draft.runningFrom(spool);
  // Of two nobody knows which of them took it.
  if (print === undefined || other !== undefined) return;
  const dueMg = Math.min(plannedNow(draft, print), Math.max(0, expectedMg(draft, print, at) - print.usedMg));
  rebook(draft, print, print.usedMg + Math.max(-weighedMg(print), Math.min(lostMg, dueMg)));
}

/** What a print should have taken by then, from all its spools; nothing where nobody said how long it takes. */
function expectedMg(draft: Draft, { job: id, startedAt }: Print, at: number): number {
  const job = draft.get('jobs', id);
  if (job === undefined || job.estimateSeconds === null) return 0;
  return Math.round(partBy(at, startedAt, job.estimateSeconds) * job.weightMg);
}

/** How much of a print should be done by then, from 0 to 1. */
export const partBy = (at: number, startedAt: number, estimateSeconds: number) =>
  Math.min(1, Math.max(0, (at - startedAt) / (estimateSeconds * 1_000)));

/** Changes what is booked of a running print; it is promised so much less, or more. */
export function rebook(draft: Draft, print: Print, usedMg: number): void {
  const moreMg = usedMg - print.usedMg;
  if (moreMg === 0) return;
  hold(draft, print.spool, -moreMg);
  draft.put('prints', { ...print, usedMg, plannedMg: plannedNow(draft, print) - moreMg });
}

/** What a running print is still promised from its spool. */
export const plannedNow = (draft: Draft, { plannedMg, job }: Print) =>
  plannedMg ?? draft.get('jobs', job)?.weightMg ?? 0;
