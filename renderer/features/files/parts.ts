/** Looks up parts in the replica. */
import { useShallow } from 'zustand/react/shallow';
import type { Shop } from '#shared/domain/model.ts';
import { entryOf, findPart, latestVersion } from '#shared/domain/parts/plates.ts';
import { awaitsReview, fileIdsIn, isScaled, type Part, type PlateRef } from '#shared/domain/parts/schema.ts';
import { weakMemo } from '../../lib/collections.ts';
import { routeHref, useRoute } from '../../shell/route.ts';
import { useReplica } from '../../store/replica/replica-store.ts';

/** The two tables that `findPart`, `platesOf` and the like read. */
export const useLibrary = () => useReplica(useShallow(({ tables: { parts, files } }) => ({ parts, files })));

/** The address of a part's page. The id of a merged part, or of a file, leads to the part that has its plates, in its latest version. */
export const partHref = (id: string) => routeHref('files', id);

/** No id starts like this, because ids are trimmed. */
const EARLIER = ' earlier:';
/** The address of an earlier version's own page, with its files. */
export const earlierVersionHref = (id: string) => routeHref('files', EARLIER + id);

/** The shop's comes first, and a model's file means the part as drawn. */
const shopFirst = (a: Part, b: Part) =>
  Number(a.submittedBy !== null) - Number(b.submittedBy !== null) ||
  Number(isScaled(a)) - Number(isScaled(b));

const partsByFile = weakMemo((parts: Shop['parts']) =>
  Map.groupBy(
    [...parts.values()]
      .sort(shopFirst)
      .flatMap((part) => fileIdsIn(part).map((fileId) => ({ fileId, part }))),
    ({ fileId }) => fileId,
  ),
);

export const partsOfFile = (parts: Shop['parts'], fileId: string | null): Part[] =>
  fileId === null ? [] : (partsByFile(parts).get(fileId) ?? []).map(({ part }) => part);

/**
 * The part that a plate belongs to. Without a plate number, that of any of the file's plates.
 * @param preferred decides if several people have sent the file. By default, the shop's part does.
 */
export function partOfPlate(
  parts: Shop['parts'],
  plate: PlateRef,
  preferred?: string | null,
): Part | undefined {
  const found = partsOfFile(parts, plate.fileId).filter(
    (part) => plate.plateIndex === null || entryOf(part, plate),
  );
  return found.find(({ id }) => id === preferred) ?? found[0];
}

/** The part whose page is open, if any. */
export function useShownPart(): Part | undefined {
  const { screen, item } = useRoute();
  return useReplica(({ tables }) => {
    if (screen !== 'files' || item === null) return undefined;
    if (item.startsWith(EARLIER)) return tables.parts.get(item.slice(EARLIER.length));
    return latestVersion(tables, findPart(tables, item)?.id ?? partsOfFile(tables.parts, item)[0]?.id);
  });
}

/** The text for a model that has no plate to print. */
export const whyNoPlates = (part: Part) =>
  part.plates.some((plate) => awaitsReview(part, plate)) ? 'slicing.toReview' : 'slicing.notSliced';
