/**
 * Confirms or replaces a slicer's summary by what the moves say. Pure. See docs/development/filament.md.
 *
 * - Moves that take over 10% and 400 mm more than the summary replace its length, and the weight in proportion. If it
 *   states 10 m and 30 g, and the moves take 15 m, the plate weighs 45 g.
 * - Moves that take less replace it only for one filament and a print without missing layers, since macros may purge
 *   any amount.
 * - For a looped plate, the filament, time, objects and parts are multiplied. If the summary already has the whole
 *   length, only the objects and parts are.
 */
import { createHash } from 'node:crypto';
import { lacksObjects, Plate, type PlateFilament } from '#shared/domain/files/schema.ts';
import { crossSection, weightOf } from '#shared/domain/files/weight.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { countSets } from '../slicer/objects.ts';
import { hasDamagedMove } from './build.ts';
import { MAX_PRIMING_MM, REPEAT_TOLERANCE } from './deposits.ts';
import type { Scan } from './scanner.ts';
import { measureObjects } from './labelled.ts';

/** The factor by which two lengths may differ and still agree, on top of what the start code primes. */
const LENGTH_TOLERANCE = 1.1;
/** No real filament is this many times heavier or lighter than 1.75 mm PLA. Bronze-filled 2.85 mm comes to 8.3. */
const WEIGHT_TOLERANCE = 10;
/** The units of `E` per millimetre: lengths, or volumes for firmware that has been set to take them. */
const E_UNITS = [1, crossSection(1.75), crossSection(2.85)];
const UNSTATED = { material: null, colourHex: null, weightMg: null, lengthMm: null };

const times = (amount: number | null, factor: number) => amount && Math.max(1, Math.round(amount * factor));

/** The length that the moves should show. They leave out what the printer flushes by itself. */
const visibleMm = ({ lengthMm, weightMg, flushMg = 0 }: PlateFilament) =>
  (lengthMm ?? 0) * (1 - flushMg / (weightMg ?? Infinity));

function scale(filament: PlateFilament, factor: number): PlateFilament {
  const { weightMg, lengthMm, volumeMm3, flushMg } = filament;
  return {
    ...filament,
    weightMg: times(weightMg, factor),
    lengthMm: lengthMm && Math.round(lengthMm * factor * 1000) / 1000,
    ...(volumeMm3 && { volumeMm3: volumeMm3 * factor }),
    ...(flushMg && { flushMg: Math.ceil(flushMg * factor) }),
  };
}

/** Gives a filament the length of its moves if it has none, and the weight of its length if its own is impossible. */
function complete(filament: PlateFilament, movedMm: number): PlateFilament {
  const { material, weightMg, volumeMm3 } = filament;
  if (volumeMm3 !== undefined) return filament;
  const lengthMm = filament.lengthMm ?? (Math.round(movedMm) || null);
  const typicalMg = weightOf({ weightMg: null, lengthMm }, material ?? (weightMg === null ? null : 'PLA'));
  const ratio = (weightMg ?? 0) / (typicalMg ?? NaN);
  const isImpossible = ratio > WEIGHT_TOLERANCE || ratio < 1 / WEIGHT_TOLERANCE;
  return { ...filament, lengthMm, weightMg: isImpossible ? typicalMg : weightMg };
}

/** The factor by which the moves contradict the stated lengths, or 1. */
function contradiction(filaments: readonly PlateFilament[], scan: Scan, movedMm: number): number {
  const statedMm = sumBy(filaments, ({ lengthMm }) => lengthMm ?? NaN);
  const exceeds = (a: number, b: number) => a > b * LENGTH_TOLERANCE + MAX_PRIMING_MM * scan.repeats;
  const agrees = (mm: number) => !exceeds(mm, statedMm) && !exceeds(statedMm, mm);
  // Several plates can be as long as the volume of one, so the ratio alone proves nothing.
  const possibleUnits = scan.declaresVolumes || scan.passes === scan.repeats ? E_UNITS : [1];
  if (!(statedMm > 0) || possibleUnits.some((units) => agrees(movedMm / units))) return 1;
  // With several filaments, macros may purge any amount.
  const isAllSeen = scan.isContinuous && filaments.length === 1 && filaments[0]?.flushMg === undefined;
  return movedMm > statedMm || isAllSeen ? movedMm / statedMm : 1;
}

/** Counts the repeats of a plate whose moves take `factor` times the stated length, even if they begin differently. */
function countRepeats({ repeats, passes }: Scan, factor: number): number {
  const count = Math.round(factor);
  const isWhole = Math.abs(factor - count) <= count * REPEAT_TOLERANCE;
  return isWhole && count > repeats && (passes === null || passes % count === 0) ? count : repeats;
}

/** The time of a plate whose moves take `factor` times the stated length. */
function correctSeconds(
  seconds: number | null,
  { passes, statedSeconds }: Scan,
  factor: number,
): number | null {
  if (factor === 1) return seconds;
  const totalSeconds =
    statedSeconds.length === passes ? Math.round(sumBy(statedSeconds, (passSeconds) => passSeconds)) : 0;
  return totalSeconds || times(seconds, factor);
}

function correct(summary: Plate, scan: Scan): Partial<Plate> {
  const { commandedMm, isContinuous } = scan;
  const movedMm = sumBy([...commandedMm.values()], (mm) => mm);
  const movedBy = (tool: number) => (summary.filaments.length === 1 ? movedMm : (commandedMm.get(tool) ?? 0));
  // Some looping tools update the summary, and most do not.
  const copies = movedMm > (sumBy(summary.filaments, visibleMm) * (1 + scan.repeats)) / 2 ? scan.repeats : 1;
  const repeated = summary.filaments.map((filament) => scale(filament, copies));
  const factor = contradiction(repeated, scan, movedMm);
  const showsTools = repeated.every(({ tool }) => movedBy(tool) > 0);
  const corrected = repeated.map((filament) =>
    scale(
      filament,
      factor !== 1 && showsTools && filament.lengthMm ? movedBy(filament.tool) / filament.lengthMm : factor,
    ),
  );
  const unstated = [...commandedMm].flatMap(([tool, mm]) => (mm >= 1 ? { ...UNSTATED, tool } : []));
  const filaments = corrected.length === 0 && isContinuous ? unstated : corrected;
  // If every pass is a known repeat, only the length was wrong. Otherwise there are more plates than the summary has.
  const growth = copies * (scan.passes === scan.repeats ? 1 : Math.max(factor, 1));
  const repeats = countRepeats(scan, growth);
  const { partCount, countInDoubt } = countSets(scan.objectNames, summary.objectCount ?? 0) ?? summary;
  return {
    scan: summary.scan && { ...summary.scan, repeats },
    filaments: isContinuous
      ? filaments.map((filament) => complete(filament, movedBy(filament.tool)))
      : filaments,
    estimateSeconds: correctSeconds(summary.estimateSeconds, scan, growth),
    objectCount: repeats > 1 ? repeats * (summary.objectCount ?? 1) : summary.objectCount,
    ...(partCount && { partCount: partCount * repeats }),
    ...(countInDoubt && { countInDoubt }),
  };
}

/** Materials and colours are stated only in comments and metadata, so they are added to the commands. */
function digestOf({ filaments }: Plate, { checksum, commandedMm }: Scan): string {
  const choices = filaments.map(({ tool, material, colourHex }) => [tool, material, colourHex]);
  // The exact lengths keep two plates apart even if their checksums collide.
  const text = JSON.stringify([checksum, [...commandedMm], choices]);
  return createHash('sha256').update(text).digest('hex');
}

/**
 * Returns the plate with its `scan`, and with the figures that follow from it. A scanned plate only gets the objects that it lacks.
 * @param scan null if the moves could not be read, which leaves the height unknown
 */
export function withScan(summary: Plate, scan: Scan | null): Plate {
  if (summary.scan !== undefined)
    return lacksObjects(summary)
      ? { ...summary, scan: { ...summary.scan, objects: scan?.objects ?? [] } }
      : summary;
  const { heightMm = null, repeats = 1, footprint, objects } = scan ?? {};
  const digest = scan && digestOf(summary, scan);
  const changedByHand = scan?.pauses.changedByHand(summary.filaments.map(({ tool }) => tool));
  const scanned: Plate = {
    ...summary,
    ...(scan && measureObjects(summary, scan)),
    scan: {
      heightMm,
      repeats,
      ...(footprint && { footprint }),
      ...(objects && { objects }),
      ...(digest && { digest }),
      ...(changedByHand && { changedByHand }),
    },
  };
  if (heightMm !== null)
    scanned.requiredVolume = { widthMm: null, depthMm: null, ...summary.requiredVolume, heightMm };
  // A damaged number can give figures that no record holds.
  const isSound = scan !== null && !hasDamagedMove(scan, summary.filaments);
  return (isSound && Plate.safeParse({ ...scanned, ...correct(scanned, scan) }).data) || scanned;
}
