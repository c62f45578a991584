/** Maps times, in epoch milliseconds, to positions on the timeline. */
import { type Period } from '#shared/dispatch/hours.ts';
import { HOUR_MS } from '#shared/lib/time.ts';

export const RANGES_IN_HOURS = [6, 12, 24, 72, 168, 336];
/** The hours between two ticks. */
const STEPS = [1, 2, 3, 4, 6, 12, 24, 48, 96];

/** A period's start and length as shares of the view, cut off at its edges. Null if it is out of view. */
export function placeIn(view: Period, { startAt, endAt }: Period) {
  if (endAt < view.startAt || startAt >= view.endAt) return null;
  const share = (ms: number) => ms / (view.endAt - view.startAt);
  const from = Math.max(startAt, view.startAt);
  return { left: share(from - view.startAt), width: share(Math.min(endAt, view.endAt) - from) };
}

export type Place = NonNullable<ReturnType<typeof placeIn>>;

export const styleOf = ({ left, width }: Place) => ({ left: `${100 * left}%`, width: `${100 * width}%` });

/** The parts of the view between `periods`, which must be in order and not overlap. */
export function gapsIn(view: Period, periods: readonly Period[]): Period[] {
  return [view.startAt, ...periods.map(({ endAt }) => endAt)]
    .map((startAt, n) => ({ startAt, endAt: Math.min(view.endAt, periods[n]?.startAt ?? Infinity) }))
    .filter(({ startAt, endAt }) => startAt < endAt);
}

/** Round local times within the view, as close together as leaves room for `labels` of them. */
export function ticksIn({ startAt, endAt }: Period, labels: number): number[] {
  const hours = STEPS.find((step) => step * HOUR_MS * labels >= endAt - startAt) ?? 168;
  const at = (n: number) => new Date(startAt).setHours(n * hours, 0, 0, 0);
  const ticks = new Set<number>();
  for (let n = 1; at(n) < endAt; n++) if (at(n) > startAt) ticks.add(at(n));
  return [...ticks];
}

/** The range of this many hours, `page` ranges from now. Later pages begin on the hour. */
export function viewOf(now: number, hours: number, page: number): Period {
  const startAt = page === 0 ? now : new Date(now).setMinutes(0, 0, 0) + page * hours * HOUR_MS;
  return { startAt, endAt: startAt + hours * HOUR_MS };
}

/**
 * The longest range, up to a day, in which a usual print has room for its label. It is never so short as to be empty.
 * @param labels how many labels fit side by side
 */
export function legibleHours(prints: readonly Period[], now: number, labels: number): number {
  const lengths = prints.map(({ startAt, endAt }) => endAt - startAt).sort((a, b) => a - b);
  const usual = lengths[lengths.length >> 1] ?? Infinity;
  const ranges = RANGES_IN_HOURS.filter(
    (hours) => hours <= 24 && prints.some(({ startAt }) => startAt < now + hours * HOUR_MS),
  );
  return ranges.findLast((hours) => hours * HOUR_MS <= usual * labels) ?? ranges[0] ?? 24;
}
