/** Writes journals and ledgers. This is the only place that sets the weight of an existing spool. */
import { clamp } from '../../lib/numbers.ts';
import { edit } from '../handler.ts';
import { MAX_MG } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import type { Id, OptionalId } from '../text.ts';
import { type Journal, type Ledger, MAX_ROWS, type Row, type RunRow } from './schema.ts';
import { openingLedger, statementOf } from './statement.ts';

/** The counters with the next free position, and with how far positions have got ahead of the clock. */
const NEXT = 'position';
const LEAD = 'positionLead';

/** A position after all others. Positions keep pace with the clock, also after that has been set back. */
export function currentPosition(draft: Draft): number {
  const position = Math.round(draft.at) + (draft.get('counters', LEAD)?.next ?? 0);
  const behind = Math.max(0, (draft.get('counters', NEXT)?.next ?? 0) - position);
  // How much time has passed since the last row is then unknown, and is taken to be as much as the clock has lost.
  return position + 2 * behind;
}

/** Takes the current position, so that the next is later. */
export function nextPosition(draft: Draft): number {
  const position = currentPosition(draft);
  const lead = position - Math.round(draft.at);
  if (lead !== (draft.get('counters', LEAD)?.next ?? 0)) draft.put('counters', { id: LEAD, next: lead });
  draft.put('counters', { id: NEXT, next: position + 1 });
  return position;
}

/** The id and place of a row for something that happens now. */
export function newRow(draft: Draft, printer: Id | null, spool: Id | null) {
  const position = nextPosition(draft);
  return { id: String(position), position, at: draft.at, printer, spool };
}

export const journalOf = (draft: Draft, id: Id): Journal =>
  draft.get('journals', id) ?? { id, rows: [], readUpTo: 0, counts: null };

/** Undefined if there is no such spool. */
export function ledgerOf(draft: Draft, id: OptionalId): Ledger | undefined {
  const spool = draft.get('spools', id);
  return draft.get('ledgers', id) ?? (spool && openingLedger(spool, draft.at));
}

export const isRunning = (row: Row): boolean => row.kind === 'run' && row.isRunning;

export const runIn = (rows: readonly Row[], print: Id): RunRow | undefined =>
  rows.find((row): row is RunRow => row.kind === 'run' && row.id === print);

function withRow(rows: readonly Row[], row: Row): Row[] {
  const others = rows.filter(({ kind, id }) => kind !== row.kind || id !== row.id);
  const isLater = (other: Row) =>
    isRunning(other) === isRunning(row) ? other.position > row.position : isRunning(other);
  const index = others.findIndex(isLater);
  return others.toSpliced(index < 0 ? others.length : index, 0, row);
}

/** Inserts or replaces a row, in its printer's journal and its spool's ledger. */
export function putRow(draft: Draft, row: Row): void {
  if (row.printer !== null) {
    const journal = journalOf(draft, row.printer);
    draft.put('journals', { ...journal, rows: withRow(journal.rows, row) });
  }
  const ledger = ledgerOf(draft, row.spool);
  if (ledger !== undefined) putLedger(draft, { ...ledger, rows: withRow(ledger.rows, row) });
}

/** Stores a ledger, and gives its spool the weight that follows from it. */
function putLedger(draft: Draft, ledger: Ledger): void {
  const spool = draft.get('spools', ledger.id);
  if (spool === undefined) return;
  draft.put('ledgers', ledger);
  const { balanceMg, weighing } = statementOf(ledger);
  const remainingMg = spool.spoolman.weightUnknown ? 0 : clamp(balanceMg, 0, MAX_MG);
  const overdrawnMg = clamp(-balanceMg, 0, MAX_MG) || 0;
  const weighedAt = weighing?.at ?? null;
  const isSame = remainingMg === spool.remainingMg && overdrawnMg === spool.spoolman.overdrawnMg;
  if (!isSame || weighedAt !== spool.weighedAt)
    edit(draft, 'spools', spool.id, { remainingMg, weighedAt, spoolman: { ...spool.spoolman, overdrawnMg } });
}

/** Call after each command. It drops the oldest rows, and carries a ledger's into its opening balance. */
export function trimJournals(draft: Draft): void {
  for (const { table, id } of [...draft.touched()]) {
    const journal = table === 'journals' ? draft.get(table, id) : undefined;
    if (journal && journal.rows.length > MAX_ROWS)
      draft.put('journals', { ...journal, rows: journal.rows.slice(-MAX_ROWS) });
    const ledger = table === 'ledgers' ? draft.get(table, id) : undefined;
    if (ledger === undefined || ledger.rows.length <= MAX_ROWS) continue;
    const old = ledger.rows.slice(0, -MAX_ROWS).filter((row) => !isRunning(row));
    const { balanceMg, weighing } = statementOf(ledger, old.length);
    const rows = ledger.rows.slice(old.length);
    draft.put('ledgers', { id, openingMg: balanceMg, openingWeighing: weighing, rows });
  }
}

/** Deducts use that no print accounts for, or puts it back if `mg` is negative. */
export function addUse(draft: Draft, spool: Id, mg: number): void {
  if (mg === 0) return;
  const last = ledgerOf(draft, spool)?.rows.findLast((row) => !isRunning(row));
  if (last?.kind === 'use' && !last.report) putRow(draft, { ...last, mg: last.mg + mg });
  else putRow(draft, { ...newRow(draft, null, spool), kind: 'use', mg });
}

/** The id that the current command's entry in the activity log will get. */
export const currentActivity = (draft: Draft): Id => String(draft.archiveLength('activity') + 1);
