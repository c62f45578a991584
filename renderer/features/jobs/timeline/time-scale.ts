/** Maps times, in epoch milliseconds, to positions on the timeline. */
import { type Period } from '#shared/dispatch/hours.ts';
import { DAY_MS } from '#shared/lib/time.ts';

/** A period's CSS position, cut off at the edges of the view. Null if it is out of view. */
export function placeIn(view: Period, { startAt, endAt }: Period) {
  if (endAt < view.startAt || startAt >= view.endAt) return null;
  const percent = (ms: number) => `${(100 * ms) / (view.endAt - view.startAt)}%`;
  const from = Math.max(startAt, view.startAt);
  return { left: percent(from - view.startAt), width: percent(Math.min(endAt, view.endAt) - from) };
}

/** The parts of the view between `periods`, which must be in order and not overlap. */
export function gapsIn(view: Period, periods: readonly Period[]): Period[] {
  return [view.startAt, ...periods.map(({ endAt }) => endAt)]
    .map((startAt, n) => ({ startAt, endAt: Math.min(view.endAt, periods[n]?.startAt ?? Infinity) }))
    .filter(({ startAt, endAt }) => startAt < endAt);
}

/** Up to seven intervals that begin at round local times. */
export function ticksIn({ startAt, endAt }: Period): Period[] {
  const days = (endAt - startAt) / DAY_MS;
  const hours = days <= 1 ? 4 * days : 24 * Math.ceil(days / 7);
  const at = (n: number) => new Date(startAt).setHours(n * hours, 0, 0, 0);
  const ticks = [];
  for (let n = 1; at(n) < endAt; n++) if (at(n) > startAt) ticks.push({ startAt: at(n), endAt: at(n + 1) });
  return ticks;
}
