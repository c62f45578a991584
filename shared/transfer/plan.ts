/**
 * Plans a CSV import: the records to create or change, and any errors. If there is an error, there are no
 * commands.
 *
 * A row with a known id updates that record; any other row creates one. Missing columns, and empty cells of
 * required fields, leave values unchanged. Unknown finished jobs are skipped (`sheets/jobs.ts`). Cells are
 * never evaluated: `=cmd|' /C calc'!A0` is an ordinary note.
 */
import type { ChangedValue, ImportOptions } from '../contract/import-export.ts';
import type { State } from '../domain/model.ts';
import { liveOrArchived } from '../domain/state/archives.ts';
import type { CsvSyntaxError, CsvRow } from './csv.ts';
import { type ImportPlan, ImportPlanner } from './import-planner.ts';
import { viewRecord } from '../domain/jobs/figures.ts';
import { DryRun } from './dry-run.ts';
import { findRepeatedSpools } from './repeated-spools.ts';
import { readRows } from './rows.ts';
import type { Sheet } from './sheets/sheet.ts';
import { exportedRows } from './sheets/write.ts';

export type { ImportPlan } from './import-planner.ts';

/** `limits` caps the commands and rows of a file. Beyond it, the plan reports only the overflow. */
export type PlanOptions = ImportOptions & Readonly<{ limits?: Readonly<{ commands: number; rows: number }> }>;
const UNLIMITED = { commands: Infinity, rows: Infinity } as const;

/**
 * Plans the import incrementally, yielding so that other work can run.
 * @param rows from `tableRows`
 */
export function* planSteps(
  sheet: Sheet,
  rows: Iterable<CsvRow | CsvSyntaxError>,
  shop: State,
  { limits = UNLIMITED, ...options }: PlanOptions = {},
): Generator<undefined, ImportPlan> {
  const read = yield* readRows(sheet, rows, shop, limits, options);
  if (read.overflow !== null) return overflowPlan(read.overflow);
  const dryRun = new DryRun(shop);
  const planner = new ImportPlanner(sheet, dryRun, read, options);
  let planned = 0;
  for (const row of read.rows) {
    planner.plan(row);
    if (planner.size > limits.commands) return overflowPlan(planned);
    planned += 1;
    yield;
  }
  yield* planner.finish();
  if (sheet.table === 'spools' && options.repeats !== 'confirmed')
    planner.errors.push(...findRepeatedSpools(planner.creates, shop, dryRun.shop));
  const plan = planner.result(read.columns);
  const changedValues = valueComparer(sheet, shop, dryRun.shop);
  const changes = [];
  for (const row of plan.changes) {
    changes.push({ ...row, values: changedValues(row.id) });
    yield;
  }
  return { ...plan, changes };
}

/** Returns a function that lists the values of a record that differ between two states. */
function valueComparer(sheet: Sheet, before: State, after: State) {
  const oldRowOf = exportedRows(sheet, before);
  const newRowOf = exportedRows(sheet, after);
  return (id: string): readonly ChangedValue[] => {
    const [was, is] = [before, after].map((shop) =>
      viewRecord(shop, sheet.table, liveOrArchived(shop, sheet.table, id)),
    );
    if (was === undefined || is === undefined) return [];
    const oldRow = oldRowOf(was);
    const newRow = newRowOf(is);
    return sheet.columns.flatMap(({ field, header, computed, write }) => {
      const cells = [write(oldRow), write(newRow)] as const;
      if (computed || cells[0] === cells[1]) return [];
      return [{ field, column: header, before: oldRow[field], after: newRow[field], cells }];
    });
  };
}

export const overflowPlan = (overflow: number): ImportPlan => ({
  creates: [],
  changes: [],
  same: [],
  commands: [],
  errors: [],
  warnings: [],
  columns: [],
  overflow,
});
