/** Writes journals and ledgers. This is the only place that sets the weight of an existing spool. */
import { distinct } from '../../lib/arrays.ts';
import { clamp } from '../../lib/numbers.ts';
import { MINUTE_MS } from '../../lib/time.ts';
import { isSameValue } from '../canonical.ts';
import { edit } from '../handler.ts';
import { MAX_MG } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import type { Id, OptionalId } from '../text.ts';
import { type Journal, type Ledger, MAX_ROWS, type Row, type RunRow, type WeightDoubt } from './schema.ts';
import { openingLedger, statementOf } from './statement.ts';

/** Returns the next position, which comes after every existing row of the shop. */
export function nextPosition(draft: Draft): number {
  const position = draft.get('counters', 'position')?.next ?? 1;
  draft.put('counters', { id: 'position', next: position + 1 });
  return position;
}

/** The id, position and time of a row for something that happens now. */
export function newRow(draft: Draft, printer: Id | null, spool: Id | null) {
  const position = nextPosition(draft);
  return { id: String(position), position, at: draft.at, printer, spool };
}

export const journalOf = (draft: Draft, id: Id): Journal =>
  draft.get('journals', id) ?? { id, rows: [], readUpTo: 0, counts: null };

/** Undefined if there is no such spool. */
export function ledgerOf(draft: Draft, id: OptionalId): Ledger | undefined {
  const spool = draft.get('spools', id);
  return draft.get('ledgers', id) ?? (spool && openingLedger(spool));
}

/** The spools that were in a printer at any time between two positions. */
export function spoolsBetween(draft: Draft, printer: Id, from: number, to = Infinity): Id[] {
  const moves = journalOf(draft, printer).rows.filter((row) => 'slot' in row && row.position > from);
  const spools = [...(draft.get('printers', printer)?.loaded ?? []), ...moves.map(({ spool }) => spool)];
  return distinct(spools.flatMap((spool) => spool ?? [])).filter((id) => {
    const first = moves.find(({ spool }) => spool === id);
    return first?.kind !== 'load' || first.position < to;
  });
}

const isRunning = (row: Row): boolean => row.kind === 'run' && row.isRunning;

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

/**
 * Corrects what a spool held before its first row. This is not a weighing, so any doubts about its weight
 * remain.
 */
export function shiftOpening(draft: Draft, spool: Id, byMg: number): void {
  const ledger = ledgerOf(draft, spool);
  if (ledger && byMg !== 0) putLedger(draft, { ...ledger, openingMg: ledger.openingMg + byMg });
}

/** Stores a ledger, and gives its spool the weight and the doubts that follow from it. */
function putLedger(draft: Draft, ledger: Ledger): void {
  const spool = draft.get('spools', ledger.id);
  if (spool === undefined) return;
  draft.put('ledgers', ledger);
  const { balanceMg, weighing, doubts: weightDoubts } = statementOf(ledger);
  const remainingMg = spool.spoolman.weightUnknown ? 0 : clamp(balanceMg, 0, MAX_MG);
  const overdrawnMg = clamp(-balanceMg, 0, MAX_MG) || 0;
  const weighedAt = weighing?.at ?? null;
  const isSame = remainingMg === spool.remainingMg && overdrawnMg === spool.spoolman.overdrawnMg;
  const spoolman = { ...spool.spoolman, overdrawnMg };
  if (!isSame || weighedAt !== spool.weighedAt || !isSameValue(weightDoubts, spool.weightDoubts))
    edit(draft, 'spools', spool.id, { remainingMg, weighedAt, weightDoubts, spoolman });
}

/**
 * Drops the oldest rows of journals and ledgers that are too long. A ledger's dropped rows go into its
 * opening balance. Call this after each command.
 */
export function trimJournals(draft: Draft): void {
  for (const { table, id } of [...draft.touched()]) {
    const journal = table === 'journals' ? draft.get(table, id) : undefined;
    if (journal && journal.rows.length > MAX_ROWS)
      draft.put('journals', { ...journal, rows: journal.rows.slice(-MAX_ROWS) });
    const ledger = table === 'ledgers' ? draft.get(table, id) : undefined;
    if (ledger === undefined || ledger.rows.length <= MAX_ROWS) continue;
    const old = ledger.rows.slice(0, -MAX_ROWS).filter((row) => !isRunning(row));
    const { balanceMg, weighing, doubts } = statementOf(ledger, old.length);
    const rows = ledger.rows.slice(old.length);
    draft.put('ledgers', {
      id,
      openingMg: balanceMg,
      openingDoubts: doubts,
      openingWeighing: weighing,
      rows,
    });
  }
}

/** The last row that is not a running print's. */
export const lastRow = (rows: readonly Row[] = []): Row | undefined =>
  rows.findLast((row) => !isRunning(row));

/** A Spoolman client's reports of use share one row if they are less than this far apart. */
export const PAUSE_MS = 10 * MINUTE_MS;

/**
 * Deducts reported use from a spool, or puts it back if `mg` is negative. A `doubt` marks the spool's weight
 * as uncertain.
 */
export function addUse(draft: Draft, spool: Id, mg: number, doubt?: WeightDoubt): void {
  if (mg === 0 && doubt === undefined) return;
  const last = lastRow(ledgerOf(draft, spool)?.rows);
  if (last?.kind === 'use' && last.doubt === doubt && (mg <= 0 || draft.at - last.at < PAUSE_MS))
    putRow(draft, { ...last, at: draft.at, mg: last.mg + mg });
  else putRow(draft, { ...newRow(draft, null, spool), kind: 'use', mg, ...(doubt && { doubt }) });
}

/** The id that the current command's entry in the activity log will get. */
export const currentActivity = (draft: Draft): Id => String(draft.archiveLength('activity') + 1);
