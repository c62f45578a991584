/**
 * A point-in-time view of the shop for long-running reads. Creating one takes constant time: entities are
 * immutable, so it only keeps the old versions of those replaced later.
 */
import { FreeGrams } from '../spools/free-grams.ts';
import { OverlayTables } from './overlay-tables.ts';
import type { Archive, Archives, Change, Entities, Indexes, State, TableName } from '../model.ts';

export class ReadSnapshot extends OverlayTables implements State {
  readonly archive: Archives;
  /**
   * Only `free` is frozen. The other indexes are live, so they may list newer records and omit ones that have
   * moved. `free` reports a renamed filament under its new name.
   */
  readonly index: Indexes;
  readonly #free: FreeGrams;
  /** Releases the snapshot, which then stops tracking changes. */
  readonly end: () => void;

  /** @param live must call `beforeChange` ahead of each change */
  constructor(live: State, end: () => void) {
    super(live);
    this.end = end;
    const { jobs, prints, activity } = live.archive;
    this.archive = {
      jobs: freezeLength(jobs),
      prints: freezeLength(prints),
      activity: freezeLength(activity),
    };
    const { index } = live;
    this.#free = new FreeGrams(index.free);
    this.index = {
      free: this.#free,
      filamentsByProduct: (product) => index.filamentsByProduct(product),
      openJobs: () => index.openJobs(),
      finishedCount: () => index.finishedCount(),
      oldestFinished: (count) => index.oldestFinished(count),
      printsOf: (job) => index.printsOf(job),
      runningPrintsOf: (spool) => index.runningPrintsOf(spool),
    };
  }

  /** @param before the record's current value in the live table */
  beforeChange({ table, id, entity }: Change, before: Entities[TableName] | undefined): void {
    // Cancel out the update that the live totals are about to receive.
    if (table === 'spools')
      this.#free.update({ table, id, entity: before ?? null } as Change, entity ?? undefined);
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
    at: (position) => (position < length ? archive.at(position) : undefined),
  };
}
