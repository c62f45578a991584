/** Arranges models by their boxes, and slices them as a project that PrintRaft writes. */
import type { Plate } from '#shared/domain/files/schema.ts';
import { arrangeModels, type Copy, type Size, TOWER_MM } from '#shared/domain/slicing/packing.ts';
import type { ProjectOptions } from '../models/write-project.ts';
import { dot, reachOf, type Vector } from '../slicer/hull.ts';
import { cornersOf, isWithin, rectangle, type Room } from './layout.ts';
import { hasCode, sliceError } from './program.ts';
import type { PlacedObject, Session } from './slicer.ts';

/** A model with its width, depth and height, and a name for each copy that is wanted. */
type Wanted = Readonly<{ sizeMm: readonly number[]; names: readonly string[] }>;

type Arrangement<T extends Wanted> = Readonly<{
  room: Room;
  /** How many filaments the profile has. */
  colours: number;
  wanted: readonly T[];
  /** Writes the models that have got a place. */
  write: (
    placed: readonly (T & Readonly<{ copies: Copy[] }>)[],
    options: ProjectOptions,
    path: string,
  ) => Promise<void>;
}>;

/** How far supports, or a brim that the slicer adds by itself, may spread. Each further slice leaves more room. */
const SPREADS_MM = [0, 4, 10, 20];
/** What each further slice adds to the tower's strip. A tower that is 60 mm wide needs 50 mm to purge 600 mm³ in a layer. */
const TOWER_GROWTH_MM = 20;
/** From the tower's corner to the edge of its strip, for its brim. */
const TOWER_INSET_MM = 6;

/** The largest rectangle with the room's proportions that lies in it. On a round bed, that is a square. */
function rectangleIn(room: Room): Size & Readonly<{ middle: Vector }> {
  const corners = cornersOf(room);
  const left = -reachOf(corners, [-1, 0]);
  const front = -reachOf(corners, [0, -1]);
  const right = reachOf(corners, [1, 0]);
  const back = reachOf(corners, [0, 1]);
  const x = (left + right) / 2;
  const y = (front + back) / 2;
  for (let percent = 100; percent > 0; percent--) {
    const width = ((right - left) * percent) / 100;
    const depth = ((back - front) * percent) / 100;
    if (isWithin(rectangle(x - width / 2, y - depth / 2, x + width / 2, y + depth / 2), room))
      return { width, depth, middle: [x, y] };
  }
  return { width: 0, depth: 0, middle: [0, 0] };
}

/** The slicer leaves out an object without a word. */
function hasAll({ labelled, objectCount }: Plate, names: readonly string[]): boolean {
  if (labelled === undefined) return (objectCount ?? 1) === names.length;
  const printed = labelled.flatMap(({ name, lengthMm }) => (lengthMm ? name : []));
  return labelled.length === names.length && names.every((name) => printed.includes(name));
}

/** A turned copy lies to the left of its origin. */
function boxOf([width = 0, depth = 0, heightMm = 0]: readonly number[], copy: Copy): PlacedObject {
  const { name, x, y, isTurned } = copy;
  return isTurned
    ? { name, x: [x - depth, x], y: [y, y + width], heightMm }
    : { name, x: [x, x + width], y: [y, y + depth], heightMm };
}

/**
 * Slices as many of the copies as fit, the first ones first. Rejects with SliceError if none does.
 * @returns the plate, and how many copies it has
 */
export async function sliceArranged<T extends Wanted>(
  { settings, slice }: Session,
  { room, colours, wanted, write }: Arrangement<T>,
) {
  // An object has to be in the room both in the project and in the G-code.
  const shifted = room.map(({ normal, limit }) => ({
    normal,
    limit: limit + dot(normal, settings.nozzleOffset),
  }));
  const { width, depth, middle } = rectangleIn([...room, ...shifted]);
  const models = wanted.filter(({ sizeMm }) => (sizeMm[2] ?? 0) <= settings.maxHeightMm);
  for (const [attempt, spreadMm] of SPREADS_MM.slice(Number(settings.hasSupports)).entries()) {
    const towerMm = settings.hasTower ? TOWER_MM + attempt * TOWER_GROWTH_MM : 0;
    const marginMm = settings.rimMm + spreadMm + 1;
    const copies = arrangeModels(
      models.map(({ names, sizeMm }) => ({ names, size: { width: sizeMm[0] ?? 0, depth: sizeMm[1] ?? 0 } })),
      { width: width - 2 * marginMm, depth: depth - 2 * marginMm - towerMm },
      [middle[0], middle[1] - towerMm / 2],
      Math.max(settings.distanceMm, 2 * spreadMm + 1),
    );
    const placed = models
      .map((model, position) => ({ ...model, copies: copies[position] ?? [] }))
      .filter((model) => model.copies.length > 0);
    const objects = placed.flatMap((model) => model.copies.map((copy) => boxOf(model.sizeMm, copy)));
    if (objects.length === 0) throw sliceError(attempt === 0 ? 'tooLarge' : 'offBed');
    // The tower stands just behind the last row, so that the way to it is short.
    const tower = {
      x: middle[0] - settings.towerWidthMm / 2,
      y: Math.max(...objects.map(({ y }) => y[1])) + spreadMm + 2 * TOWER_INSET_MM,
    };
    const result = await slice({
      objects,
      ...(towerMm > 0 && { tower }),
      write: (options, path) => write(placed, options, path),
    }).catch((error: unknown) => {
      if (!hasCode(error, 'offBed')) throw error;
    });
    if (result === undefined) continue;
    const names = objects.map(({ name }) => name);
    if (!hasAll(result.plate, names) || result.plate.filaments.length !== colours)
      throw sliceError('badOutput');
    if (result.hasConflict || !isWithin(result.outlines.whole, room)) continue;
    // Each body keeps its colour, even if the lettering and its purges outweigh the base.
    const filaments = result.plate.filaments.map((filament, position) =>
      colours > 1 ? { ...filament, position } : filament,
    );
    return { ...result, plate: { ...result.plate, filaments }, quantity: objects.length };
  }
  throw sliceError('offBed');
}
