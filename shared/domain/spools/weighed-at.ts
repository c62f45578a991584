/** Keeps a spool's `weighedAt` in order with its prints, whatever the clocks said. It decides which ones it covers. */
import { edit } from '../handler.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';

/** When the prints ended that have been charged to one of these spools. Null stands for an unknown spool. */
const endsOn = (draft: Draft, spools: readonly (Id | null)[]): number[] =>
  [...draft.all('prints')].flatMap(({ endedAt, usage }) =>
    endedAt !== null && usage.some(({ spool }) => spools.includes(spool)) ? endedAt : [],
  );

/** A weighing comes after every print that has ended, even one that a wrong clock has dated. */
export function dateWeighing(draft: Draft, spool: Id, at: number): void {
  const latest = endsOn(draft, [spool, null]).reduce((one, other) => Math.max(one, other), at);
  edit(draft, 'spools', spool, { weighedAt: latest > at ? latest + 1 : at });
}

/** Call before a spool is used. A weighing in the future must not stop every charge until then. */
export function redateWeighing(draft: Draft, spool: Id): void {
  if ((draft.get('spools', spool)?.weighedAt ?? 0) <= draft.at) return;
  const ends = endsOn(draft, [spool]).filter((endedAt) => endedAt < draft.at);
  edit(draft, 'spools', spool, { weighedAt: ends.length === 0 ? null : Math.max(...ends) + 1 });
}
