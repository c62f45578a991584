/** Derives an import's actual result from the activity log rather than from its plan. */
import type { FilePlace, FileRow } from '../../../shared/contract/files.ts';
import type { Activity, Archive } from '../../../shared/domain/model.ts';
import type { Id } from '../../../shared/domain/text.ts';

/** A row of the file. `id` is absent if the row has none. */
export type RowBefore = Readonly<{ place: FilePlace; id?: Id }>;
export type Done = Readonly<{
  creates: readonly FileRow[];
  changes: readonly FileRow[];
  same: readonly FileRow[];
}>;

/**
 * Yields after each activity entry and each row.
 * @param tables the tables the file imports into
 * @param rows in import order
 * @param range start and end of the import's entries in `activity`
 */
export function* doneSteps(
  tables: readonly string[],
  rows: readonly RowBefore[],
  [begin, end]: readonly [number, number],
  activity: Archive<Activity>,
): Generator<undefined, Done> {
  const made = new Set<Id>();
  const changed = new Set<Id>();
  for (let at = begin; at < end; at++) {
    for (const { table, id, before } of activity.at(at)?.changes ?? []) {
      // A filament created implicitly for a spool is not one of the file's rows.
      if (tables.includes(table)) (before === null ? made : changed).add(id);
    }
    yield;
  }
  const named = new Set(rows.map(({ id }) => id));
  const generated = [...made].filter((id) => !named.has(id)).values();
  const done = { creates: [] as FileRow[], changes: [] as FileRow[], same: [] as FileRow[] };
  for (const { place, id: own } of rows) {
    yield;
    const id = own ?? generated.next().value;
    // A skipped row created nothing.
    if (id === undefined) continue;
    done[made.has(id) ? 'creates' : changed.has(id) ? 'changes' : 'same'].push({ ...place, id });
  }
  return done;
}
