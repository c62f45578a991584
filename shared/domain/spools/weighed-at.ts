/** Decides which prints a spool's last weighing covers, whatever the clocks said. */
import { edit } from '../handler.ts';
import type { Print, Spool } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import { byId, type Id } from '../text.ts';

/** Whether the spool has been weighed since the print ended, so that the print no longer changes its weight. */
export const isWeighedSince = (spool: Spool | undefined, { id, endedAt }: Print): boolean =>
  spool !== undefined &&
  ((spool.weighedAt ?? -Infinity) > (endedAt ?? Infinity) || spool.weighedPrints.includes(id));

/** The ended prints that were charged to the spool, or to an unknown one. */
const printsOn = (draft: Draft, spool: Id): Print[] =>
  [...draft.all('prints')].filter(
    ({ endedAt, usage }) => endedAt !== null && usage.some((one) => (one.spool ?? spool) === spool),
  );

/** Records the time of a weighing. It covers every print that has ended, even one whose timestamp is later. */
export function dateWeighing(draft: Draft, id: Id, at: number): void {
  const later = printsOn(draft, id).filter(({ endedAt }) => (endedAt ?? at) > at);
  edit(draft, 'spools', id, { weighedAt: at, weighedPrints: later.map((print) => print.id).sort(byId) });
}

/**
 * Moves a weighing dated in the future back, since it would stop every charge until then. Call before a spool is used.
 */
export function redateWeighing(draft: Draft, id: Id): void {
  const spool = draft.get('spools', id);
  if (spool === undefined || (spool.weighedAt ?? 0) <= draft.at) return;
  const covered = printsOn(draft, id).filter((print) => isWeighedSince(spool, print));
  const ends = covered.flatMap(({ endedAt }) => (endedAt !== null && endedAt < draft.at ? endedAt : []));
  const later = covered.filter(({ endedAt }) => (endedAt ?? 0) >= draft.at);
  edit(draft, 'spools', id, {
    weighedAt: ends.length === 0 ? null : Math.max(...ends) + 1,
    weighedPrints: later.map((print) => print.id).sort(byId),
  });
}
