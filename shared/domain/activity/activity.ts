/** Computes the before and after values that the activity log records for display and undo. */
import { isSameValue } from '../canonical.ts';
import type { Draft } from '../state/draft.ts';
import type { Steps } from '../steps.ts';
import { type EntityTable, isEntityTable, viewFieldsOf } from '../entities.ts';
import type { ActivityChange } from '../model.ts';
import type { Id } from '../text.ts';
import { PRINTER_ACTIONS, type PrinterAction } from '../printers/connection-schema.ts';

export type LoggedTable = EntityTable;
type Fields = Readonly<Record<string, unknown>>;

/** Whether a field follows from other records. Logging it would report the same change twice. */
const isDerived = (table: LoggedTable, name: string) => viewFieldsOf(table)[name]?.derived === true;

/** Adds a record's computed fields, so that the log has what people saw. */
export type View = (table: LoggedTable, record: object) => object;

/** Returns the changes made by the current command. */
export function* collectChanges(draft: Draft, view: View): Steps<ActivityChange[]> {
  const changes: ActivityChange[] = [];
  for (const { table, id, before } of draft.touched()) {
    if (!isEntityTable(table)) continue;
    const isArchivable = table === 'jobs' || table === 'prints';
    const after = draft.get(table, id) ?? (isArchivable ? draft.getArchived(table, id) : undefined);
    if (table === 'files' && after === undefined && before !== undefined)
      changes.push({ after: null, before: withoutDerived(table, before), id, table });
    if (after === undefined) continue;
    if (before === undefined)
      changes.push({ after: withoutDerived(table, view(table, after)), before: null, id, table });
    else changes.push(...diffRecord(table, id, view(table, before), view(table, after)));
    yield;
  }
  return changes;
}

const withoutDerived = (table: LoggedTable, entity: object): Fields =>
  Object.fromEntries(Object.entries(entity).filter(([name]) => !isDerived(table, name)));

/** The values that a change left behind: the changed fields, or all fields of a new record. */
export function valuesAfter({ after }: ActivityChange): readonly (readonly [string, unknown])[] {
  return Object.entries(after ?? {});
}

/** Whether `record` exists and still has the values that `change` gave it. */
export const isUnchanged = (change: ActivityChange, record: object | undefined) =>
  record !== undefined &&
  valuesAfter(change).every(([name, value]) => isSameValue(getField(record, name), value));

/** Diffs two versions of a record. Returns an empty list if no logged field differs. */
function diffRecord(table: LoggedTable, id: Id, before: object, after: object): readonly ActivityChange[] {
  const oldValues: Record<string, unknown> = {};
  const newValues: Record<string, unknown> = {};
  let differs = false;
  for (const name in after) {
    const oldValue = getField(before, name);
    const newValue = (after as Fields)[name];
    if (oldValue === newValue || isDerived(table, name) || isSameValue(oldValue, newValue)) continue;
    oldValues[name] = oldValue;
    newValues[name] = newValue;
    differs = true;
  }
  // The keys are already in canonical order.
  return differs ? [{ after: newValues, before: oldValues, id, table }] : [];
}

export const getField = (entity: object, name: string): unknown => (entity as Fields)[name];

export const isPrinterAction = (action: string): action is PrinterAction =>
  PRINTER_ACTIONS.some((printerAction) => printerAction === action);
