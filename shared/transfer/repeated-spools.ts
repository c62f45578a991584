/**
 * Notices a table without IDs that has been imported before. Full spools tell nothing, because every delivery looks like
 * the last, but two red PLA spools with 420 g left in one place are rarely two.
 */
import { fileMessage } from '../contract/file-issues.ts';
import type { Spool, State } from '../domain/model.ts';
import type { CreatedRow } from './import-planner.ts';
import type { LineError } from './sheets/read.ts';

const isPartlyUsed = ({ retired, remainingMg, totalMg }: Spool) =>
  !retired && remainingMg > 0 && remainingMg < totalMg;

const keyOf = ({ filament, totalMg, remainingMg, location, lot }: Spool) =>
  JSON.stringify([filament, totalMg, remainingMg, location, lot]);

/** @param after the shop with the rows imported */
export function findRepeatedSpools(rows: readonly CreatedRow[], before: State, after: State): LineError[] {
  const known = new Map(
    [...before.spools.values()].filter(isPartlyUsed).map((spool) => [keyOf(spool), spool.id]),
  );
  return rows.flatMap((row) => {
    const spool = row.generated ? after.spools.get(row.id) : undefined;
    const id = spool && known.get(keyOf(spool));
    return id ? { line: row.line, column: null, character: 1, ...fileMessage('repeatedSpool', { id }) } : [];
  });
}
