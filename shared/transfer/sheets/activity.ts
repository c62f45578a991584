/** Exports the activity log as CSV. It cannot be imported. */
import type { Activity, State } from '../../domain/model.ts';
import { BYTE_ORDER_MARK, writeCsv } from '../csv.ts';
import { formatTimestamp } from './dates.ts';
import { principalId } from '../../domain/access/permissions.ts';

const HEADER = [
  'Number',
  'When (UTC)',
  'Operator',
  'Workstation',
  'Action',
  'Table',
  'ID',
  'Before',
  'After',
  'Note',
  'Takes back',
  'Authenticated as',
];

/**
 * Yields the file's lines, oldest first: one per changed record, or one for an activity that changed none.
 */
export function* writeActivity({ archive: { activity } }: State): Generator<string, undefined> {
  yield BYTE_ORDER_MARK;
  yield* writeCsv([HEADER]);
  for (let position = 0; position < activity.length; position++) {
    const entry = activity.at(position);
    if (entry !== undefined) yield* writeCsv(rowsOf(entry));
  }
}

function* rowsOf(entry: Activity): Generator<readonly string[]> {
  const common = [entry.id, formatTimestamp(entry.at), entry.operator, entry.workstation, entry.action];
  const { note, undoes, principal, role } = entry;
  const last = [note, undoes ?? '', principal ? principalId(principal) : ''];
  if (entry.changes.length === 0)
    yield [...common, '', '', '', formatFields(role ? { role } : null), ...last];
  for (const { table, id, before, after } of entry.changes)
    yield [...common, table, id, formatFields(before), formatFields(after), ...last];
}

/** The stored values as JSON, or an empty cell if the record did not exist. */
const formatFields = (values: Readonly<Record<string, unknown>> | null) =>
  values === null ? '' : JSON.stringify(values);
