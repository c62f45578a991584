import type { Archive } from '../domain/model.ts';
import type { Id } from '../domain/text.ts';

/** Yields the latest version of each archived record, in order of first appearance. */
export function* filed<E extends Readonly<{ id: Id }>>(archive: Archive<E>): Generator<E> {
  const told = new Set<Id>();
  for (let at = 0; at < archive.length; at++) {
    const id = archive.at(at)?.id;
    const record = id === undefined || told.has(id) ? undefined : archive.get(id);
    if (record === undefined) continue;
    told.add(record.id);
    yield record;
  }
}
