/** Finds out whether dropped files may be a new version of a part. */
import type { ItemOf } from '#shared/attention/item.ts';
import { questionAbout, suggestionItems } from '#shared/attention/same-part.ts';
import type { LibraryFile, Shop } from '#shared/domain/model.ts';
import { findPlate, isVersionOf } from '#shared/domain/parts/plates.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { partOfPlate, partsOfFile } from '../parts.ts';

type Question = ItemOf<'samePart'> | undefined;

/** The other plates of a project are other things, so it gives only the plate with the number that the part's have. */
export const plateFor = ({ parts }: Shop, id: string, file: LibraryFile) =>
  findPlate(file, parts.get(id)?.plates[0]?.plateIndex) ?? file.plates[0];

/** For files that are dropped on a part, whatever their names. */
export function questionOnPart(shop: Shop, id: string, files: readonly LibraryFile[]): Question {
  const { submittedBy = null, model = null } = shop.parts.get(id) ?? {};
  const others = files
    .filter((file) => file.id !== model?.fileId)
    .flatMap((file) => {
      const ref = { fileId: file.id, plateIndex: plateFor(shop, id, file)?.index ?? null };
      const own = partsOfFile(shop.parts, file.id).find((part) => part.submittedBy === submittedBy);
      return partOfPlate(shop.parts, ref, own?.id) ?? [];
    })
    .filter((other) => other.id !== id && [null, submittedBy].includes(other.submittedBy))
    .filter((other) => other.supersededBy === null || isVersionOf(shop, other.id, id));
  const question =
    others.length > 0 ? questionAbout(shop, [id, ...distinct(others.map((other) => other.id))]) : undefined;
  return question?.version ? question : undefined;
}

/**
 * For files that are dropped anywhere else, by their names.
 * @param order only this order's parts count
 */
export function questionByName(shop: Shop, files: readonly LibraryFile[], order?: string): Question {
  const items = shop.orders.get(order)?.items;
  return (files.length > 0 ? suggestionItems(shop) : []).find(
    (item) =>
      item.version !== null &&
      item.files.some(({ id }) => files.some((file) => file.id === id)) &&
      (items?.some(({ part }) => part === item.subject.id) ?? true),
  );
}
