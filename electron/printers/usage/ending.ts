/** Works out where in its file a run ended, and how long it took. Pure. */
import type { Duration, Mark, Source, Track } from '#shared/domain/prints/usage-schema.ts';
import { sum } from '#shared/lib/arrays.ts';
import { flowAt, locate } from '../../files/usage/profile.ts';
import { extruded, type Plan } from './plan.ts';
import { shareOf } from './track.ts';

/** A share of the file that is too small to ask about. */
const NEGLIGIBLE = 0.02;
/** Macros purge and prime filament that the file does not show. The next three constants bound that surplus. */
const MAX_SURPLUS = 1.25;
const PRIME_MM = 300;
const PURGE_MM = 400;
/** The least filament that a print can plausibly have used, as a share of what its progress or time suggests. */
const SLOWEST = 0.6;

const lengthOf = (plan: Plan, from: number, to: number) => sum(extruded(plan, from, to).values());

export const placeOf = ({ profile }: Plan, mark: Mark): number | null =>
  profile ? locate(profile, mark) : (mark.fileShare ?? mark.progress);

/**
 * The seconds that the whole file takes: the slicer's estimate, unless the run's pace is far from it. Null if unknown.
 */
function secondsPerFile(
  { mark, markSeconds, untimedShare }: Track,
  { estimateSeconds }: Plan,
): number | null {
  const timedShare = shareOf(mark) - untimedShare;
  const pace = timedShare >= 0.05 && markSeconds > 0 ? markSeconds / timedShare : null;
  if (pace === null || !estimateSeconds) return pace ?? (estimateSeconds || null);
  // Heating and levelling make the beginning look slow.
  const isFarOut = timedShare >= 0.25 && (pace <= estimateSeconds / 2 || pace >= estimateSeconds * 2);
  return isFarOut ? pace : estimateSeconds;
}

export type Stop = Readonly<{ place: number; source: Source }>;

/** Estimates where in the file a run ended (0 to 1), from everything except the filament counter. */
export function stopOf(track: Track, plan: Plan): Stop {
  const { end, mark, seconds, markSeconds } = track;
  const last = (mark && placeOf(plan, mark)) ?? 0;
  if (end?.kind === 'done') return { place: 1, source: 'computed' };
  if (end === null || end.isPlaced)
    return { place: last, source: end?.kind === 'stopped' ? 'computed' : 'estimated' };
  const between = (place: number) => Math.max(last, Math.min(place, 0.99));
  const byLayer = end.layer && placeOf(plan, { fileShare: null, layer: end.layer, progress: null });
  if (byLayer) return { place: between(byLayer), source: 'estimated' };
  const pace = secondsPerFile(track, plan);
  const further = end.isClocked ? seconds - markSeconds : end.isLimit ? null : end.unseenSeconds;
  if (pace !== null && further !== null)
    return { place: between(last + further / pace), source: 'estimated' };
  // A lost run usually means a power cut, which stopped the print when the reports stopped.
  if (end.kind === 'lost' && mark !== null) return { place: last, source: 'estimated' };
  const most = Math.min(1 - last, pace === null ? 1 : (end.unseenSeconds ?? Infinity) / pace);
  if (mark !== null && 1 - last <= NEGLIGIBLE) return { place: last, source: 'computed' };
  // A gap may only seem short: a computer without a clock battery goes on from the time at which it stopped.
  if (mark !== null && most <= NEGLIGIBLE) return { place: last, source: 'estimated' };
  return { place: last + most / 2, source: 'unknown' };
}

/** The printer's count of the filament used. Null if it has none, or if the count leapt ahead of the file. */
export function countedMm({ counter }: Track, plan: Plan): number | null {
  if (counter === null) return null;
  const { mm, earlierMm, leap } = counter;
  const expectedMm = leap ? lengthOf(plan, placeOf(plan, leap.from) ?? 0, placeOf(plan, leap.to) ?? 1) : 0;
  if (leap && leap.mm > 3 * expectedMm + PRIME_MM + PURGE_MM) return null;
  return (mm + earlierMm) * (plan.profile ? flowAt(plan.profile, 0.5) : 1);
}

/**
 * Compares the printer's count with the file. Returns null if it is not plausible, and otherwise where the run ended
 * and by what factor it used more than the file shows.
 */
export function measure(track: Track, plan: Plan, stop: Stop): (Stop & Readonly<{ factor: number }>) | null {
  const mm = countedMm(track, plan);
  const { end, mark, stretches, hasGap } = track;
  if (mm === null || stretches.some(({ restart }) => restart)) return null;
  const { profile } = plan;
  const isExact = end?.kind === 'done' || (profile !== null && (end?.isPlaced ?? true));
  const expectedMm = lengthOf(plan, 0, stop.place);
  const changes = profile?.toolChanges.places.filter((place) => place > 0 && place <= stop.place).length ?? 0;
  const mostMm = (isExact ? expectedMm : lengthOf(plan, 0, 1)) * MAX_SURPLUS + PRIME_MM + changes * PURGE_MM;
  const seenMm = profile && mark ? lengthOf(plan, 0, placeOf(plan, mark) ?? 0) : 0;
  // A file's first bytes are often pictures and heating.
  const isVague = stop.source === 'unknown' || (!hasGap && stop.place <= 0.25);
  const leastMm = isExact ? expectedMm * 0.99 : Math.max(seenMm * 0.99, isVague ? 0 : expectedMm * SLOWEST);
  if (mm < leastMm || mm > mostMm || (mm === 0 && stop.source === 'unknown')) return null;
  const place = isExact ? stop.place : placeWhere(plan, mm);
  const fileMm = lengthOf(plan, 0, place);
  if (mm > 0 && fileMm === 0) return null;
  const isComplete = end !== null && end.kind !== 'lost' && (stop.source !== 'unknown' || !end.isLimit);
  return { place, factor: fileMm > 0 ? mm / fileMm : 1, source: isComplete ? 'measured' : 'estimated' };
}

function placeWhere(plan: Plan, mm: number): number {
  let low = 0;
  let high = 1;
  for (let step = 0; step < 30; step++) {
    const middle = (low + high) / 2;
    if (lengthOf(plan, 0, middle) < mm) low = middle;
    else high = middle;
  }
  return mm > 0 ? high : 0;
}

/** The run's duration. Time that nobody measured is estimated from the file, since a clock may have been changed. */
export function durationOf(track: Track, plan: Plan, stop: Stop): Duration {
  const { end, mark, seconds, untimedShare } = track;
  const isOpen = end !== null && !end.isPlaced && !end.isClocked;
  const missing = untimedShare + (isOpen ? Math.max(0, stop.place - shareOf(mark)) : 0);
  const pace = secondsPerFile(track, plan);
  const isWhole =
    end !== null && end.kind !== 'lost' && missing <= NEGLIGIBLE && (!isOpen || stop.source === 'computed');
  return {
    seconds: Math.round(seconds + missing * (pace ?? 0)),
    source: isWhole ? 'measured' : pace === null && missing > NEGLIGIBLE ? 'unknown' : 'estimated',
  };
}
