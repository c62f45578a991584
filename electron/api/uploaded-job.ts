/** The job for a file that arrives without a form: from a slicer, or in a watched folder. */
import { MATERIALS } from '#shared/domain/filaments/schema.ts';
import { missingFromPlate } from '#shared/domain/jobs/files.ts';
import { findPlate } from '#shared/domain/parts/plates.ts';
import type { LibraryFile } from '#shared/domain/model.ts';

type Material = (typeof MATERIALS)[number];

const ANY_COLOUR = /(?<![a-z])any[ _-]?colou?r(?![a-z])/i;

/**
 * The fields of `job.create` that follow from a file's name, which is all that every slicer lets a sender type.
 * @param name what the sender called it. The library may know the file by another name.
 * @param plateIndex defaults to the first plate
 */
export function jobFieldsFromName(
  file: LibraryFile,
  name: string,
  plateIndex?: number,
): Readonly<{ material?: Material; anyColour?: true }> {
  const plate = findPlate(file, plateIndex);
  const material = plate && missingFromPlate(plate).includes('material') ? materialIn(name) : undefined;
  return { ...(material && { material }), ...(ANY_COLOUR.test(name) && { anyColour: true }) };
}

/** The one material that a file name mentions. Two letters are not enough: `PC case` need not be polycarbonate. */
function materialIn(name: string): Material | undefined {
  const words = name.toUpperCase().split(/\P{L}+/u);
  const [only, another] = MATERIALS.filter((material) => material.length > 2 && words.includes(material));
  return another === undefined ? only : undefined;
}
