/** Slices a plate that PrintRaft writes as a project: one of several models, or of a model in two colours. */
import { join } from 'node:path';
import type { LibraryFile, Mesh, Plate } from '#shared/domain/files/schema.ts';
import { footprintOf, printedSize } from '#shared/domain/slicing/models.ts';
import { arrangeModels, type Size, TOWER_MM } from '#shared/domain/slicing/packing.ts';
import type { ModelPart } from '#shared/domain/slicing/tasks.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { reachOf, type Vector } from '../slicer/hull.ts';
import { FILES } from './arguments.ts';
import { cornersOf, isWithin, rectangle, type Room } from './layout.ts';
import { sliceError } from './program.ts';
import { sliceProject, type Work } from './run.ts';
import type { PlateSettings } from './settings.ts';

/** A model with a name for each copy that is wanted. */
export type Wanted = Readonly<{ part: ModelPart; mesh: Mesh; names: readonly string[] }>;

/** How far supports may spread. Each further slice leaves more room. */
const SPREADS_MM = [0, 4, 10];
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

/**
 * Slices as many of the copies as fit, the first ones first. Rejects with SliceError if none does.
 * @returns the plate, and how many copies it has
 */
export async function sliceArranged(
  work: Work,
  profile: LibraryFile,
  settings: PlateSettings,
  room: Room,
  wanted: readonly Wanted[],
) {
  const { library, cwd, signal } = work;
  const tools = profile.plates[0]?.filaments.map(({ tool }) => tool) ?? [];
  const towerMm = tools.length > 1 && settings.hasTower ? TOWER_MM : 0;
  const { width, depth, middle } = rectangleIn(room);
  const models = wanted
    .filter(({ part, mesh }) => (printedSize(mesh, part.model.settings)[2] ?? 0) <= settings.maxHeightMm)
    .map((model) => ({ ...model, size: footprintOf(model.mesh, model.part.model.settings) }));
  for (const spreadMm of SPREADS_MM.slice(Number(settings.hasSupports))) {
    const marginMm = settings.rimMm + spreadMm + 1;
    const placed = arrangeModels(
      models,
      { width: width - 2 * marginMm, depth: depth - 2 * marginMm - towerMm },
      [middle[0], middle[1] - towerMm / 2],
      Math.max(settings.distanceMm, 2 * spreadMm + 1),
    );
    const names = placed.flat().map(({ name }) => name);
    if (names.length === 0) throw sliceError('tooLarge');
    const onPlate = models.flatMap(({ part: { model } }, position) => {
      const copies = placed[position] ?? [];
      return copies.length > 0 ? { id: model.meshId ?? '', placement: model.settings, tools, copies } : [];
    });
    // The tower stands just behind the last row, so that the way to it is short.
    const backs = models.flatMap(({ size }, position) =>
      (placed[position] ?? []).map(({ y, isTurned }) => y + (isTurned ? size.width : size.depth)),
    );
    const tower = {
      x: middle[0] - settings.towerWidthMm / 2,
      y: Math.max(...backs) + spreadMm + 2 * TOWER_INSET_MM,
    };
    await library.writePlate(
      onPlate,
      { slicer: 'prusa', ...(towerMm > 0 && { tower }) },
      join(cwd, FILES.copies),
      signal,
    );
    const result = await sliceProject(work, profile, names.length);
    if (!hasAll(result.plate, names) || result.plate.filaments.length !== tools.length)
      throw sliceError('badOutput');
    if (result.hasConflict || !isWithin(result.outlines.whole, room)) continue;
    // Each body keeps its colour, even if the lettering and its purges outweigh the base.
    const filaments = result.plate.filaments.map((filament, position) =>
      tools.length > 1 ? { ...filament, position } : filament,
    );
    return { ...result, plate: { ...result.plate, filaments }, quantity: sumBy(placed, 'length') };
  }
  throw sliceError('offBed');
}
