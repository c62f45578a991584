/** What a usage profile says about a position in a print. Pure. See docs/development/filament.md. */
import { partitionPoint } from '#shared/lib/arrays.ts';
import { clamp } from '#shared/lib/numbers.ts';
import type { Curve, Series, UsageProfile } from '../../api/usage-profile.ts';

export type { UsageProfile };
export { buildProfile } from './build.ts';

/** A printer's position in a print. A null field means that the printer does not report it. */
export type Position = Readonly<{
  /** The printer's byte position, divided by the size of its copy. */
  fileShare: number | null;
  /** The current layer, counted from 1. */
  layer: number | null;
  /** From 0 to 1: the file's own `M73 P`, or else the share of the bytes between the first command and the last. */
  progress: number | null;
}>;

type Range = readonly [from: number, to: number];

/**
 * A tiny offset that keeps a place inside its layer. At the layer's end, the next one has begun, perhaps with another
 * tool.
 */
const JUST_BEFORE = 1e-12;

const middle = ([from, to]: Range) => (from + to) / 2;

/** The index of the last item that is at most `value`, or -1. */
function lastAtMost(sorted: readonly number[], value: number): number {
  return partitionPoint(sorted, (item) => item <= value) - 1;
}

function interpolate(xs: readonly number[], ys: readonly number[], x: number): number {
  const index = lastAtMost(xs, x);
  const x0 = xs[index];
  const x1 = xs[index + 1];
  const y0 = ys[index];
  const y1 = ys[index + 1];
  if (x0 === undefined || x1 === undefined || y0 === undefined || y1 === undefined) return y0 ?? y1 ?? 0;
  return y0 + ((y1 - y0) * (x - x0)) / (x1 - x0);
}

function progressRange({ percentages: { places, values } }: UsageProfile, progress: number): Range {
  if (progress <= 0) return [0, 0];
  if (progress >= 1) return [1, 1];
  const at = (percent: number) => interpolate(values, places, percent);
  if (values.length <= 2) return [at(progress * 100), at(progress * 100)];
  // 0.29 * 100 is just below 29.
  const percent = Math.floor(progress * 100 + 1e-6);
  return [at(percent), at(percent + 1)];
}

/**
 * Converts a position to a place from 0 (the start) to 1 (the end). A place grows with the position, and has no other
 * meaning. Null if the position has no usable value.
 */
export function locate(profile: UsageProfile, position: Position): number | null {
  const range = rangeOf(profile, position);
  return range && middle(range);
}

/**
 * The first and the last place that a position can mean. A layer and a progress narrow each other, and the layer wins if
 * they disagree.
 */
export function rangeOf(profile: UsageProfile, { fileShare, layer, progress }: Position): Range | null {
  if (fileShare !== null) return [clamp(fileShare, 0, 1), clamp(fileShare, 0, 1)];
  const range = progress === null ? null : progressRange(profile, progress);
  // Layer 0 is also what a printer reports if the file never tells it the layer.
  const from = profile.layers[(layer ?? 0) - 1];
  const to = profile.layers[layer ?? 0];
  if (from === undefined || to === undefined) return range;
  if (range === null) return [from, to];
  const bounds: Range = [from, to === profile.layers.at(-1) ? 1 : Math.max(from, to - JUST_BEFORE)];
  return [clamp(range[0], ...bounds), clamp(range[1], ...bounds)];
}

function lengthBetween(curves: readonly Curve[], from: number, to: number): number {
  let mm = 0;
  for (const { places, values } of curves)
    mm += interpolate(places, values, to) - interpolate(places, values, from);
  return mm;
}

/**
 * The new filament between two places, in millimetres by tool. Tools that extrude nothing there are left out.
 * @param skipped the objects that the printer leaves out between these places. Unknown names are ignored.
 */
export function extrudedMm(
  profile: UsageProfile,
  from: number,
  to: number,
  skipped: readonly string[],
): ReadonlyMap<number, number> {
  const names = new Set(skipped.map((name) => name.toUpperCase()));
  const isSkipped = profile.objects.map((name) => names.has(name));
  const result = new Map<number, number>();
  for (const [tool, totalMm] of to > from ? profile.totalMm : []) {
    const isOwn = (curve: Curve) => curve.tool === tool;
    const parts = names.size === 0 ? [] : profile.parts.filter(isOwn);
    const omitted = parts.filter(({ object }) => object !== null && isSkipped[object]);
    const printed = parts.filter(({ object }) => object === null || !isSkipped[object]);
    // The parts are coarser than a tool's own curves, so as few of them as possible are used.
    const mm =
      lengthBetween(omitted, 0, 1) > totalMm / 2
        ? lengthBetween(printed, from, to)
        : lengthBetween(profile.curves.filter(isOwn), from, to) - lengthBetween(omitted, from, to);
    if (mm > 0) result.set(tool, mm);
  }
  return result;
}

const valueAt = ({ places, values }: Series, place: number) => values[lastAtMost(places, place)];

/** The tool that is selected at a place. Null if that is one that never extrudes. */
export function toolAt(profile: UsageProfile, place: number): number | null {
  const tool = valueAt(profile.toolChanges, place);
  return tool !== undefined && profile.totalMm.has(tool) ? tool : null;
}

/**
 * The extrusion factor that the file itself has set at a place, where 1 is 100%. The profile's lengths include it, and
 * so does the factor that real firmware reports.
 */
export const flowAt = (profile: UsageProfile, place: number): number =>
  valueAt(profile.flowChanges, place) ?? 1;

/** The names among `names` that are objects in the profile, spelled as they were given. */
export function knownObjects(profile: UsageProfile, names: readonly string[]): readonly string[] {
  const objects = new Set(profile.objects);
  return names.filter((name) => objects.has(name.toUpperCase()));
}
