/** A model's size as it would be printed, and what looks wrong with it. */
import type { Mesh } from '../files/schema.ts';
import type { Printer } from '../printers/schema.ts';
import type { Library } from '../parts/plates.ts';
import type { Part, SliceSettings, UNIT_SCALES } from '../parts/schema.ts';
import type { Size } from './packing.ts';

/** The mesh of a part's model. Null if it has no model, or a STEP file that no slicer has converted yet. */
export const meshOf = ({ files }: Pick<Library, 'files'>, { model }: Part): Mesh | null =>
  files.get(model?.meshId)?.mesh ?? null;

/** For each side that can face the bed, the model's axes that become the width, the depth and the height. */
const AXES = {
  bottom: [0, 1, 2],
  top: [0, 1, 2],
  front: [0, 2, 1],
  back: [0, 2, 1],
  left: [2, 1, 0],
  right: [2, 1, 0],
} as const;

/** The width, depth and height on the bed, in mm. */
export const printedSize = ({ sizeMm }: Mesh, { down, scalePercent }: SliceSettings): number[] =>
  AXES[down].map((axis) => ((sizeMm[axis] ?? 0) * scalePercent) / 100);

/**
 * STL and OBJ files name no unit, so this guesses the unit of an unscaled model that is too small for millimetres. A
 * model whose longest side is below 0.3 is taken to be in metres, and below 10, in inches. From 10 to 14, which in
 * inches fits only a large printer, its box must also have a volume below 200.
 */
export function likelyUnit(
  { sizeMm }: Mesh,
  { scalePercent }: SliceSettings,
): keyof typeof UNIT_SCALES | null {
  const largest = Math.max(...sizeMm);
  const volume = sizeMm.reduce((product, side) => product * side);
  if (scalePercent !== 100 || largest >= 14 || (largest >= 10 && volume >= 200)) return null;
  return largest < 0.3 ? 'metres' : 'inches';
}

/** Why a slice may not be what was meant, so that a person has to look at it. */
export const doubtAbout = (mesh: Mesh | null, settings: SliceSettings) =>
  mesh?.loses ?? (mesh && likelyUnit(mesh, settings)) ?? undefined;

/**
 * Whether a size fits a printer, if need be after turning it on the bed by 90°. Anything fits a printer of
 * unknown size.
 */
function fits(
  [width = 0, depth = 0, height = 0]: readonly number[],
  { widthMm, depthMm, heightMm }: Printer,
): boolean {
  const within = (x: number, y: number) => x <= (widthMm ?? x) && y <= (depthMm ?? y);
  return height <= (heightMm ?? height) && (within(width, depth) || within(depth, width));
}

export type ModelWarning =
  NonNullable<ReturnType<typeof doubtAbout>> | 'fitsNoPrinter' | 'spreadOut' | 'open';

export function modelWarnings(
  mesh: Mesh,
  settings: SliceSettings,
  printers: Iterable<Printer>,
): ModelWarning[] {
  const active = [...printers].filter(({ retired }) => !retired);
  const size = printedSize(mesh, settings);
  const isTooLarge = active.length > 0 && !active.some((printer) => fits(size, printer));
  const warnings = [
    mesh.loses,
    ...(mesh.alsoLoses ?? []),
    likelyUnit(mesh, settings),
    isTooLarge && (mesh.objects ? 'spreadOut' : 'fitsNoPrinter'),
    mesh.isOpen && 'open',
  ] as const;
  return warnings.flatMap((warning) => warning || []);
}

export function footprintOf(mesh: Mesh, settings: SliceSettings): Size {
  const [width = 0, depth = 0] = printedSize(mesh, settings);
  return { width, depth };
}
