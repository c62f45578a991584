/** Derives an import's actual result from the activity log rather than from its plan. */
import type { FilePosition, FileRow } from '#shared/contract/import-export.ts';
import type { Activity, Archive } from '#shared/domain/model.ts';
import type { Id } from '#shared/domain/text.ts';

/** A row of the file. `id` is absent if the row has none. */
export type SourceRow = Readonly<{ position: FilePosition; id?: Id }>;
export type ImportResult = Readonly<{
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
export function* importResultSteps(
  tables: readonly string[],
  rows: readonly SourceRow[],
  [begin, end]: readonly [number, number],
  activity: Archive<Activity>,
): Generator<undefined, ImportResult> {
  const created = new Set<Id>();
  const changed = new Set<Id>();
  for (let at = begin; at < end; at++) {
    for (const { table, id, before } of activity.at(at)?.changes ?? []) {
      // A filament created implicitly for a spool is not one of the file's rows.
      if (tables.includes(table)) (before === null ? created : changed).add(id);
    }
    yield;
  }
  const explicitIds = new Set(rows.map(({ id }) => id));
  const generated = [...created].filter((id) => !explicitIds.has(id)).values();
  const result = { creates: [] as FileRow[], changes: [] as FileRow[], same: [] as FileRow[] };
  for (const { position, id: explicitId } of rows) {
    yield;
    const id = explicitId ?? generated.next().value;
    // A skipped row created nothing.
    if (id === undefined) continue;
    result[created.has(id) ? 'creates' : changed.has(id) ? 'changes' : 'same'].push({ ...position, id });
  }
  return result;
}
