/** Exports the activity log as CSV. It cannot be imported. */
import type { Activity, State } from '../../domain/model.ts';
import { BYTE_ORDER_MARK, writeCsv } from '../csv.ts';
import { momentText } from '../moments.ts';

const HEADER = [
  ...['Number', 'When (UTC)', 'Operator', 'Workstation', 'Action'],
  ...['Table', 'ID', 'Before', 'After', 'Note', 'Takes back'],
];

/**
 * Yields the file's lines, oldest first: one per changed record, or one for an activity that changed none.
 */
export function* writeActivity({ archive: { activity } }: State): Generator<string, undefined> {
  yield BYTE_ORDER_MARK;
  yield* writeCsv([HEADER]);
  for (let at = 0; at < activity.length; at++) {
    const one = activity.at(at);
    if (one !== undefined) yield* writeCsv(rowsOf(one));
  }
}

function* rowsOf(one: Activity): Generator<readonly string[]> {
  const who = [one.id, momentText(one.at), one.operator, one.workstation, one.action];
  if (one.changes.length === 0) yield [...who, '', '', '', '', one.note, one.undoes ?? ''];
  for (const { table, id, before, after } of one.changes)
    yield [...who, table, id, fields(before), fields(after), one.note, one.undoes ?? ''];
}

/** The stored values as JSON, or an empty cell if the record did not exist. */
const fields = (values: Readonly<Record<string, unknown>> | null) =>
  values === null ? '' : JSON.stringify(values);
