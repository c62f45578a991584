/**
 * Tells whether a run has finished its last layer, after which its parts are made. Pure.
 * See docs/development/printing.md#ejection.
 *
 * The proof depends on what the printer reports:
 * - A position in bytes must be at or beyond the last move, without the bytes that a snippet has added.
 * - Layers or progress must mean a place beyond it, or else possibly the end with a nozzle that has been off for a
 *   while.
 * - A filament count must have reached what the file uses since the last known position.
 */
import type { Mark, Track } from '#shared/domain/prints/usage-schema.ts';
import { sum } from '#shared/lib/arrays.ts';
import { extrudedMm, flowAt, rangeOf, type UsageProfile } from '../../files/usage/profile.ts';
import type { Plan } from './plan.ts';
import { shareOf } from './track.ts';

/** A nozzle that has been off for this long in the last layer is in the end code. A cancellation is quicker. */
const COLD_SECONDS = 10;
/** End code and cancel macros each retract a few millimetres, which a filament counter subtracts. */
const RETRACTED_MM = 12;
/** In a file whose moves are not known, the last layer is taken to end no earlier than this. */
const EARLIEST_END = 0.8;

/** The share of the file that is certain to be left of the parts at `mark`. 0 if they may be finished. */
export function shareLeft(mark: Mark, plan: Plan): number {
  const { profile } = plan;
  // Most printers round their progress down to a whole percent.
  const progress = mark.progress === null ? null : mark.progress + 0.01;
  const furthest = profile ? (rangeOf(profile, { ...mark, progress })?.[1] ?? 1) : shareOf(mark);
  return Math.max(0, Math.min(profile?.lastLayerEnd ?? EARLIEST_END, profile?.layers.at(-1) ?? 1) - furthest);
}

/** Whether the track proves that the last layer is finished. Being in it is not enough. */
export function isPastLastLayer(track: Track, plan: Plan): boolean {
  const { profile, isGuess } = plan;
  const end = profile?.lastLayerEnd ?? null;
  // An earlier owner may have had the file.
  if (profile === null || end === null || isGuess) return track.madeAt !== undefined;
  const { mark, stretches, coldSeconds = 0 } = track;
  if (isCountedOut(track, profile, end)) return true;
  if (mark === null) return false;
  if (mark.fileShare !== null) return mark.fileShare >= end;
  // A printer may begin by showing the last print's progress.
  if (shareOf(stretches[0]?.from ?? mark) >= shareOf(mark)) return false;
  const { places, values } = profile.percentages;
  const nearest = Math.min(rangeOf(profile, mark)?.[0] ?? 0, places[values.indexOf(100)] ?? 1);
  // The nozzle may be heated again for the rest of the end code.
  const hasCooled = coldSeconds >= COLD_SECONDS || track.madeAt !== undefined;
  return nearest >= end || (hasCooled && shareLeft(mark, plan) === 0);
}

/**
 * Whether a run that is over has counted the filament of all its layers. A count beyond the file's proves nothing, since
 * macros have purged an unknown length.
 */
function isCountedOut({ counter, mark, end }: Track, profile: UsageProfile, lastPlace: number): boolean {
  if (counter === null || end === null) return false;
  const { fileShare = 0, mm = 0 } = counter.placed ?? {};
  const fileMm = (from: number, to: number) => sum(extrudedMm(profile, from, to, []).values());
  const countedMm = (counter.mm + counter.earlierMm - mm) * flowAt(profile, 0.5);
  // A position that was read to the end lags only by a moment, so the count has to make up all of the rest.
  const isPlaced = end.isPlaced && typeof mark?.fileShare === 'number';
  const shortMm = isPlaced ? 0 : Math.min(RETRACTED_MM, fileMm(0, 1) / 100);
  const isEnough = countedMm > 0 && countedMm >= fileMm(fileShare, lastPlace) - shortMm;
  return isEnough && countedMm <= fileMm(fileShare, 1) + RETRACTED_MM;
}
