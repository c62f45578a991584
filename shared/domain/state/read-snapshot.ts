/**
 * A point-in-time view of the shop for long-running reads. Creating one takes constant time: entities are
 * immutable, so it only keeps the old versions of those replaced later.
 */
import { createArchives } from './archives.ts';
import { OverlayTables } from './overlay-tables.ts';
import type { Archive, Archives, Change, Entities, Indexes, State, TableName } from '../model.ts';

export class ReadSnapshot extends OverlayTables implements State {
  readonly archive: Archives;
  /** The indexes are live, so they may list newer records and omit ones that have moved. */
  readonly index: Indexes;
  /** Releases the snapshot, which then stops tracking changes. */
  readonly end: () => void;

  /** @param live must call `beforeChange` ahead of each change */
  constructor(live: State, end: () => void) {
    super(live);
    this.end = end;
    this.archive = createArchives((name) => freezeLength<unknown>(live.archive[name])) as Archives;
    this.index = live.index;
  }

  /**
   * Keeps a record's old version before the live table changes.
   * @param before the record's current value in the live table
   */
  beforeChange({ table, id }: Change, before: Entities[TableName] | undefined): void {
    const rows = this.rows(table);
    if (rows.getOverride(id) === undefined) rows.put(id, before ?? null);
  }
}

function freezeLength<T>(archive: Archive<T>): Archive<T> {
  const { length } = archive;
  return {
    length,
    has: (id) => archive.has(id),
    get: (id) => archive.get(id),
    positionOf: (id) => archive.positionOf(id),
    find: (key) => archive.find(key),
    at: (position) => (position < length ? archive.at(position) : undefined),
  };
}
