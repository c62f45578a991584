/**
 * A person can download a mixed plate, slice it and send the file back. This says what has become of such a
 * file.
 */
import type { LibraryFile } from '../model.ts';
import { identifyObjects, type KnownObject } from './object-names.ts';
import { entryOf, type Library } from './plates.ts';

export type ReturnedPlate = Readonly<{ index: number; objects: readonly KnownObject[]; isQueued: boolean }>;

/** The plates of a returned file that have become mixed plates, or whose named objects are all unusable. */
export function returnedPlates(
  shop: Pick<Library, 'parts'>,
  { id: fileId, plates }: LibraryFile,
): ReturnedPlate[] {
  return plates.flatMap((plate) => {
    const { index } = plate;
    const memberOf = ({ part }: KnownObject) => entryOf(part, { fileId, plateIndex: index })?.member;
    const found = identifyObjects(shop, plate);
    const members = found.flatMap((object) => memberOf(object) ?? []);
    // A plate with usable objects but no members was never treated as mixed. A submitter's file, for example,
    // is their own whatever its objects are called.
    if (found.length === 0 || (members.length === 0 && found.some(({ problem }) => problem === null)))
      return [];
    const isQueued = members.some(({ state }) => state !== 'withdrawn');
    const isUnwanted = (object: KnownObject) =>
      object.problem === null && memberOf(object)?.jobs.length === 0;
    const objects = found.map((object) =>
      isQueued && isUnwanted(object) ? { ...object, problem: 'outdated' as const } : object,
    );
    return { index, objects, isQueued };
  });
}
