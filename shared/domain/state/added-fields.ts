/**
 * Gives a stored record the defaults of the fields that were added after it was written. Archives are read
 * through this, so that an update does not have to rewrite years of history for a new field.
 */
import { fieldsOf, viewFieldsOf } from '../entities.ts';
import { defaultOf } from '../fields.ts';
import { type Activity, type ActivityChange, type TableName, TABLES } from '../model.ts';

type Fields = Readonly<Record<string, unknown>>;

const DEFAULTS = new Map(
  TABLES.map((table) => [
    table,
    Object.entries(viewFieldsOf(table))
      .map(([name, field]) => ({
        name,
        value: defaultOf(field),
        isLogged: field.derived !== true,
        isStored: name in fieldsOf(table),
      }))
      .filter(({ value }) => value !== undefined),
  ]),
);

function fill(table: TableName, record: Fields, which: 'stored' | 'logged'): Fields {
  let filled = record;
  for (const { name, value, isLogged, isStored } of DEFAULTS.get(table) ?? [])
    if (record[name] === undefined && (which === 'stored' ? isStored : isLogged))
      filled = { ...filled, [name]: value };
  return filled;
}

/** Only a created or deleted record is logged whole. An edit lists just the fields that it changed. */
function fillChange(change: ActivityChange): ActivityChange {
  const { table, before, after } = change;
  if (before === null) return { ...change, after: after && fill(table, after, 'logged') };
  return after === null ? { ...change, before: fill(table, before, 'logged') } : change;
}

/** The stored record with the defaults of any fields that it lacks. This does not validate it. */
export function withAddedFields(table: TableName | 'activity', stored: object): object {
  if (table !== 'activity') return fill(table, stored as Fields, 'stored');
  const activity = stored as Activity;
  return activity.converted ? activity : { ...activity, changes: activity.changes.map(fillChange) };
}
