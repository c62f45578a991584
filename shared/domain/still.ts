/**
 * The records as they were at one moment, for work that takes longer than that. Costs nothing to begin with, however many
 * there are: entities are immutable, and what is replaced meanwhile is kept here.
 */
import { FreeGrams } from './free-grams.ts';
import { LayeredTables } from './layered-tables.ts';
import type { Archive, Archives, Change, Entities, Indexes, State, TableName } from './model.ts';

export class Still extends LayeredTables implements State {
  readonly archive: Archives;
  /**
   * All but `free` go on: they may name what came later, and no longer name what belongs somewhere else by now. Of a
   * filament that is called otherwise by now, `free` tells the grams under its new name.
   */
  readonly index: Indexes;
  readonly #free: FreeGrams;
  /** Nobody has a use for it any more: it is told of no further change. */
  readonly end: () => void;

  /** @param live which tells it of each change before that is made (`replaces`) */
  constructor(live: State, end: () => void) {
    super(live);
    this.end = end;
    const { jobs, prints, activity } = live.archive;
    this.archive = { jobs: upTo(jobs), prints: upTo(prints), activity: upTo(activity) };
    const { index } = live;
    this.#free = new FreeGrams(index.free);
    this.index = {
      free: this.#free,
      filamentsLike: (product) => index.filamentsLike(product),
      openJobs: () => index.openJobs(),
      finished: () => index.finished(),
      oldestFinished: (count) => index.oldestFinished(count),
      printsOf: (job) => index.printsOf(job),
      runningFrom: (spool) => index.runningFrom(spool),
    };
  }

  /** @param before what the live table has under that id */
  replaces({ table, id, entity }: Change, before: Entities[TableName] | undefined): void {
    // Takes back what the live sums are about to take.
    if (table === 'spools')
      this.#free.take({ table, id, entity: before ?? null } as Change, entity ?? undefined);
    const rows = this.rows(table);
    if (rows.above(id) === undefined) rows.put(id, before ?? null);
  }
}

function upTo<T>(archive: Archive<T>): Archive<T> {
  const { length } = archive;
  return {
    length,
    has: (id) => archive.has(id),
    get: (id) => archive.get(id),
    at: (position) => (position < length ? archive.at(position) : undefined),
  };
}
