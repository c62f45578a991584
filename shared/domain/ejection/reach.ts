/**
 * Whether an ejection reaches every part. The path of plain moves is worked out. For anything else, such as a macro or
 * a plate changer, a person has to say what it clears.
 */
import type { Plate } from '../files/schema.ts';
import type { LibraryFile, Printer } from '../model.ts';
import {
  contains,
  endsOnBed,
  leavesBed,
  movesBelow,
  type Push,
  reaches,
  type Rectangle,
  sweptAreas,
} from './pushes.ts';
import type { Obstacle } from './schema.ts';
import { buildSize, SAMPLE_HEIGHT_MM, SAMPLE_SIZE_MM, sampleSnippet } from './snippet.ts';

/** A rectangle on the bed, in the printer's coordinates and in mm. */
export type BedArea = Readonly<{ minX: number; maxX: number; minY: number; maxY: number }>;

/**
 * The part heights for which a snippet is tried, since its branches may depend on the height. The first must
 * be tall enough for any push.
 */
const SAMPLE_HEIGHTS_MM = [SAMPLE_HEIGHT_MM, 20, 2];

const bedOf = (printer: Printer, plate?: Plate): Rectangle => [
  [0, buildSize(printer, plate, 'widthMm') ?? SAMPLE_SIZE_MM],
  [0, buildSize(printer, plate, 'depthMm') ?? SAMPLE_SIZE_MM],
];

const movesOf = (printer: Printer, gcode: string, topMm: number) =>
  movesBelow(gcode, topMm, printer.connection?.commands);

/** Caches each printer's sample moves, because the planner asks about every job. Records are immutable. */
const samples = new WeakMap<Printer, readonly Push[]>();

/**
 * The snippet's moves through a tall part that covers the bed. Empty if the path cannot be followed, as with
 * a macro or a plate changer.
 */
function sampleMoves(printer: Printer): readonly Push[] {
  const cached = samples.get(printer);
  if (cached) return cached;
  const paths = SAMPLE_HEIGHTS_MM.map((mm) => movesOf(printer, sampleSnippet(printer, mm), mm));
  const moves = printer.stackSize !== null || paths.includes(null) ? [] : (paths[0] ?? []);
  samples.set(printer, moves);
  return moves;
}

/**
 * Whether the printer's snippet consists of plain moves that push the part, so that nobody has to say what it
 * clears.
 */
export const hasKnownPath = (printer: Printer): boolean => sampleMoves(printer).length > 0;

/** Whether the snippet's pushes stop before the bed's edge, so that it clears no plate. */
export const stopsShort = (printer: Printer): boolean => endsOnBed(sampleMoves(printer), bedOf(printer));

/** Whether it matters to the printer's ejection where the parts stand. */
export const dependsOnPlaces = (printer: Printer): boolean =>
  printer.selfClearing && (printer.clears === 'area' || hasKnownPath(printer));

/** Whether a person has yet to say what the printer's snippet or plate changer clears. */
export const needsReachAnswer = (printer: Printer): boolean =>
  printer.selfClearing &&
  (printer.clears ?? 'assumed') === 'assumed' &&
  printer.ejectSnippet !== '' &&
  !hasKnownPath(printer);

const statedArea = (printer: Printer): Rectangle => [
  [printer.clearsFromXMm ?? -Infinity, printer.clearsToXMm ?? Infinity],
  [printer.clearsFromYMm ?? -Infinity, printer.clearsToYMm ?? Infinity],
];

/** A key that is equal for two printers with the same snippet and size if they reach the same parts. */
export const reachKey = (printer: Printer) => [
  hasKnownPath(printer) && printer.pusherWidthMm,
  printer.clears === 'area' ? statedArea(printer) : printer.clears !== null,
];

/** Where the plate's parts are, or undefined if its moves do not tell. */
function placesOf(plate: Plate | undefined): Rectangle[] | undefined {
  const { objects = [], footprint: [x, y] = [] } = plate?.scan ?? {};
  if (objects.length > 0) return objects.map((object) => [object.x, object.y]);
  return x && y && [[x, y]];
}

/** Why the plate's parts may lie outside what a person has said that the printer clears, or null. */
export function statedObstacle(printer: Printer, plate: Plate | undefined): Obstacle | null {
  if (printer.clears === null) return 'reachUnknown';
  if (printer.clears !== 'area') return null;
  const places = placesOf(plate);
  if ((places ?? [bedOf(printer, plate)]).every((place) => contains(statedArea(printer), place))) return null;
  return places ? 'outOfReach' : 'placeUnknown';
}

/** Why the snippet, filled in for the plate as `gcode`, may leave a part behind, or null. */
export function reachObstacle(printer: Printer, plate: Plate | undefined, gcode: string): Obstacle | null {
  const { heightMm = null, objects = [] } = plate?.scan ?? {};
  const moves = hasKnownPath(printer) ? movesOf(printer, gcode, heightMm ?? Infinity) : null;
  if (moves === null) return statedObstacle(printer, plate);
  if (heightMm === null) return 'heightUnknown';
  const bed = bedOf(printer, plate);
  const pushes = moves.filter((move) => leavesBed(move, bed));
  const places = placesOf(plate);
  const [footprint = bed] = places ?? [];
  // If the scan found no objects, a plate that states one object counts as a single part. Otherwise its whole
  // footprint has to be swept.
  const [x, y] = footprint;
  const parts = objects.length === 0 && places && plate?.objectCount === 1 ? [{ x, y, heightMm }] : objects;
  const isCleared =
    parts.length > 0
      ? parts.every((object) => pushes.some((push) => reaches(push, object, printer.pusherWidthMm)))
      : sweptAreas(pushes, printer.pusherWidthMm).some((area) => contains(area, footprint));
  return isCleared ? null : parts.length > 0 ? 'outOfReach' : 'placeUnknown';
}

/**
 * The area of the bed within which an automatic slice must place its parts, so that the printer can clear
 * them. Null if there is no limit, or no area that is known to be cleared. A part that is wider than the area
 * may still be pushed off, if it stands alone in the middle.
 * @param profile the file whose settings the slice gets, including its end code and its bed
 */
export function clearedArea(printer: Printer, profile?: LibraryFile): BedArea | null {
  if (!printer.selfClearing) return null;
  const bed = bedOf(printer, profile?.plates[0]);
  const [[, width], [, depth]] = bed;
  const { pusherWidthMm } = printer;
  const pushes = sampleMoves(printer).filter((move) => leavesBed(move, bed));
  const stated = printer.clears === 'area' ? [statedArea(printer)] : [];
  // Half the pusher's width stays free at the start of each push, so that the head can come down behind the
  // parts.
  const areas =
    hasKnownPath(printer) && !profile?.ejects ? sweptAreas(pushes, pusherWidthMm, pusherWidthMm / 2) : stated;
  const size = ({ minX, maxX, minY, maxY }: BedArea) => Math.max(0, maxX - minX) * Math.max(0, maxY - minY);
  const [largest] = areas
    .map(([x, y]) => ({
      minX: Math.max(0, x[0]),
      maxX: Math.min(width, x[1]),
      minY: Math.max(0, y[0]),
      maxY: Math.min(depth, y[1]),
    }))
    .sort((a, b) => size(b) - size(a));
  return largest && size(largest) > 0 && size(largest) < width * depth ? largest : null;
}
