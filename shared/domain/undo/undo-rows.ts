/**
 * Undoes a weighing or the backdating of a spool's load, however much has happened since. The spools' weights
 * are then recomputed from their ledgers.
 */
import { currentActivity, ledgerOf, putRow } from '../journal/rows.ts';
import type { Row } from '../journal/schema.ts';
import type { Activity } from '../model.ts';
import type { Draft } from '../state/draft.ts';

/**
 * Reverses the ledger and journal rows of an activity. Reversing the undo's rows redoes them. Returns false
 * if the rows have been changed again or are no longer kept.
 */
export function undoRows(draft: Draft, { id, changes }: Activity): boolean {
  const isFromActivity = ({ activity }: Row) => activity === id;
  const spools = changes.filter(({ table }) => table === 'spools');
  const inLedgers = spools.flatMap((spool) => ledgerOf(draft, spool.id)?.rows.filter(isFromActivity) ?? []);
  const inJournals = inLedgers.flatMap(
    ({ printer }) => draft.get('journals', printer)?.rows.filter(isFromActivity) ?? [],
  );
  const activity = currentActivity(draft);
  for (const row of [...inLedgers, ...inJournals]) {
    if (row.kind === 'weigh') putRow(draft, { ...row, activity, isVoid: !row.isVoid });
    else if ('recorded' in row)
      putRow(draft, { ...row, ...row.recorded, activity, recorded: { position: row.position, at: row.at } });
  }
  return inLedgers.length > 0;
}
