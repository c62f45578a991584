/**
 * Makes a profile from what the G-code does and what the slicer states. Pure.
 *
 * If the slicer states less than the moves take, the moves stand, because slicers leave out the start code. If it
 * states more, the difference is added at the tool changes, where macros purge.
 */
import type { PlateFilament } from '#shared/domain/files/schema.ts';
import { crossSection, FALLBACK_DENSITY, typicalDensity } from '#shared/domain/files/weight.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import type { Curve, Series, UsageProfile } from '../../api/usage-profile.ts';
import type { LayerRange } from '../slicer/three-mf.ts';
import { type Draft, MAX_LAYERS, Recording, renumber } from './recording.ts';
import { type Scan, Scanner } from './scanner.ts';
import { Counter, simplifyAll } from './series.ts';
import { withTotals } from './stored.ts';

/** A 3MF states lengths in centimetres. */
const ROUNDING_MM = 10;
/** A little more than the largest flushing volume that slicers propose, 900 mm³. */
const MAX_PURGE_MM = 400;
const MAX_PURGE_POINTS = 500;

export type StatedFilament = Pick<PlateFilament, 'tool' | 'material' | 'weightMg' | 'lengthMm' | 'flushMg'>;

/**
 * The profile of plain G-code. Null if that is damaged or extrudes nothing, or if it does not show when its tools change.
 * @param filaments what the slicer states, if known
 */
export function buildProfile(
  gcode: Uint8Array,
  filaments: readonly StatedFilament[] = [],
): UsageProfile | null {
  const scanner = new Scanner();
  scanner.write(gcode);
  return profileOfScan(scanner.finish(), filaments);
}

/** One move cannot take much more than the whole print, unless its number is damaged. */
export function hasDamagedMove({ longestMoveMm }: Scan, filaments: readonly StatedFilament[]): boolean {
  const totalMm = sumBy(filaments, ({ lengthMm }) => lengthMm ?? Infinity) || Infinity;
  return longestMoveMm > totalMm + MAX_PURGE_MM;
}

export function profileOfScan(scan: Scan | null, filaments: readonly StatedFilament[]): UsageProfile | null {
  if (scan === null || hasDamagedMove(scan, filaments)) return null;
  let { draft, commandedMm } = scan;
  const [counted, ...others] = new Set(draft.curves.map(({ tool }) => tool));
  const [only] = filaments;
  if (only && counted !== undefined && filaments.length === 1 && others.length === 0) {
    // A macro may select the tool.
    draft = renumber(draft, (tool) => (tool === counted ? only.tool : tool));
    commandedMm = new Map([[only.tool, commandedMm.get(counted) ?? 0]]);
  }
  for (const filament of filaments) {
    const { tool, lengthMm } = filament;
    const mm = commandedMm.get(tool) ?? 0;
    if (mm === 0 && (lengthMm ?? Infinity) > ROUNDING_MM) return null;
    if (lengthMm !== null && lengthMm > mm + ROUNDING_MM) draft = addUnseen(draft, filament, mm, lengthMm);
  }
  return toProfile(draft);
}

/**
 * Adds the filament that the slicer states but the G-code does not show. It goes at the changes to the tool, if purges
 * can explain it.
 */
function addUnseen(draft: Draft, filament: StatedFilament, commandedMm: number, statedMm: number): Draft {
  const { tool, flushMg } = filament;
  const { curves, parts, toolChanges } = draft;
  const changes = toolChanges.places.filter(
    (_, n) => n > 0 && toolChanges.values[n] === tool && toolChanges.values[n - 1] !== tool,
  );
  const purgeMm = (statedMm - commandedMm) / changes.length;
  if (changes.length === 0 || (purgeMm > MAX_PURGE_MM && flushMg === undefined)) {
    const scale = <T extends Curve>(curve: T): T =>
      curve.tool === tool
        ? { ...curve, values: curve.values.map((mm) => (mm * statedMm) / commandedMm) }
        : curve;
    return { ...draft, curves: curves.map(scale), parts: parts.map(scale) };
  }
  const counter = new Counter();
  for (const offset of changes) counter.add(purgeMm, offset, offset + 1);
  const purges = simplifyAll([{ tool, counter }], MAX_PURGE_POINTS);
  return {
    ...draft,
    curves: [...curves, ...purges],
    parts: parts.length === 0 ? [] : [...parts, ...purges.map((curve) => ({ ...curve, object: null }))],
  };
}

function statedMm({ lengthMm, weightMg, material }: StatedFilament): number {
  const density = typicalDensity(material ?? '') ?? FALLBACK_DENSITY;
  return lengthMm ?? (weightMg ?? 0) / density / crossSection();
}

/**
 * A profile without G-code: each filament is spread evenly over its layers, and progress follows the length.
 * Null unless every filament has an amount and a layer.
 */
export function profileOfLayers(
  ranges: readonly LayerRange[],
  filaments: readonly StatedFilament[],
): UsageProfile | null {
  const count = ranges.reduce((most, { last }) => Math.max(most, last + 1), 0);
  // Real ranges do not overlap.
  const listed = sumBy(ranges, ({ first, last }) => Math.max(0, last + 1 - first));
  if (Math.max(count, listed) > MAX_LAYERS || filaments.length === 0) return null;
  const uses = filaments.map((filament) => {
    const isUsed = new Array<boolean>(count).fill(false);
    for (const { tools, first, last } of ranges)
      if (tools.includes(filament.tool)) isUsed.fill(true, first, last + 1);
    return { tool: filament.tool, isUsed, mm: statedMm(filament) / isUsed.filter(Boolean).length };
  });
  if (!uses.every(({ mm }) => mm > 0 && Number.isFinite(mm))) return null;

  const recording = new Recording();
  const layers = [0];
  let size = 0;
  for (let layer = 0; layer < count; layer++) {
    for (const { tool, mm } of uses.filter(({ isUsed }) => isUsed[layer])) {
      recording.selectTool(tool, size);
      recording.extrude(mm, size, (size += mm));
    }
    layers.push(size);
  }
  const percentages = { places: [0, size], values: [0, 100] };
  return toProfile({ ...recording.finish(), size, layers, percentages, lastLayerEnd: null });
}

/** Rounds the numbers, to keep the stored form short. */
function toProfile({ size, ...draft }: Draft): UsageProfile {
  const toPlace = (offset: number) => Math.round((offset / size) * 1e8) / 1e8;
  const toSeries = ({ places, values }: Series) => ({
    places: places.map(toPlace),
    values: values.map((value) => Math.round(value * 1000) / 1000),
  });
  return withTotals({
    objects: draft.objects,
    lastLayerEnd: draft.lastLayerEnd,
    curves: draft.curves.map((curve) => ({ ...curve, ...toSeries(curve) })),
    parts: draft.parts.map((part) => ({ ...part, ...toSeries(part) })),
    layers: draft.layers.map(toPlace),
    percentages: toSeries(draft.percentages),
    toolChanges: toSeries(draft.toolChanges),
    flowChanges: toSeries(draft.flowChanges),
  });
}
