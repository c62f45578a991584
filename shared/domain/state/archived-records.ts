import type { Archive } from '../model.ts';
import type { Id } from '../text.ts';

/** Yields the latest version of each archived record, in order of first appearance. */
export function* archivedRecords<E extends Readonly<{ id: Id }>>(archive: Archive<E>): Generator<E> {
  const seen = new Set<Id>();
  for (let position = 0; position < archive.length; position++) {
    const first = archive.at(position);
    if (first === undefined || seen.has(first.id)) continue;
    const record = archive.positionOf(first.id) === position ? first : archive.get(first.id);
    if (record === undefined) continue;
    seen.add(record.id);
    yield record;
  }
}
