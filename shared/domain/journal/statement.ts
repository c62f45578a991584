/**
 * Reads journals and ledgers, without changing them. A spool's weight is its last weighing, less what was
 * used after that.
 */
import type { Spool } from '../model.ts';
import { balanceOf } from '../spools/schema.ts';
import { type Journal, type Ledger, type Row, type RunRow, WeightDoubt } from './schema.ts';

type LastWeighing = Ledger['openingWeighing'];

/** A row with its effect on the spool. The balance is negative if more was used than the spool held. */
type Line = Readonly<{ row: Row; changeMg: number; balanceMg: number }>;

/** The balance is only "about" right while it has `doubts`. */
export type Statement = Readonly<{
  lines: readonly Line[];
  balanceMg: number;
  weighing: LastWeighing;
  doubts: readonly WeightDoubt[];
}>;

const precedes = (row: RunRow, weighing: LastWeighing) =>
  weighing !== null && !row.isRunning && row.position <= weighing.position;

/**
 * What a run used after a weighing. If a print of 100 g had used about 40 g when its spool was weighed, that is 60 g.
 */
export function mgAfter(weighing: LastWeighing, row: RunRow): number {
  if (precedes(row, weighing)) return 0;
  if (weighing === null || row.from >= weighing.position) return row.mg;
  const share = weighing.includes.find(({ print }) => print === row.id);
  if (share) return Math.max(0, row.mg - share.mg);
  return !row.isRunning && row.at <= weighing.at ? 0 : row.mg;
}

/** The doubts that a row raises about the balance since a weighing. They never depend on a clock. */
function doubtsOf(row: Row, weighing: LastWeighing): WeightDoubt[] {
  if (row.kind === 'use') return row.doubt ? [row.doubt] : [];
  if (row.kind !== 'run' && row.kind !== 'gap') return [];
  const order: WeightDoubt[] = weighing !== null && row.from < weighing.position ? ['order'] : [];
  if (row.kind === 'gap') return ['unwatched', ...order];
  if (precedes(row, weighing)) return [];
  return row.doubt ? [row.doubt, ...order] : row.mg > 0 ? order : [];
}

/**
 * Adds up a ledger.
 * @param count how many of its rows to add up
 */
export function statementOf(ledger: Ledger, count = ledger.rows.length): Statement {
  let { openingMg: balanceMg, openingWeighing: weighing } = ledger;
  const doubts = new Set(ledger.openingDoubts);
  const lines = ledger.rows.slice(0, count).map((row) => {
    const beforeMg = balanceMg;
    for (const doubt of doubtsOf(row, weighing)) doubts.add(doubt);
    if (row.kind === 'run') balanceMg -= mgAfter(weighing, row);
    else if (row.kind === 'use') balanceMg -= row.mg;
    else if (row.kind === 'weigh' && !row.isVoid) {
      weighing = { position: row.position, at: row.at, includes: row.includes };
      balanceMg = row.mg;
      doubts.clear();
    }
    return { row, changeMg: balanceMg - beforeMg, balanceMg };
  });
  return { lines, balanceMg, weighing, doubts: WeightDoubt.options.filter((doubt) => doubts.has(doubt)) };
}

/** The ledger of a spool that has no rows yet. */
export const openingLedger = (spool: Spool): Ledger => ({
  id: spool.id,
  openingMg: balanceOf(spool),
  openingDoubts: spool.weightDoubts,
  openingWeighing: null,
  rows: [],
});

/**
 * The position of the last load, unload or weighing since the owner last read the printer, or null. A run that is not
 * recorded yet may have come before it.
 */
export function unreadUpTo(journal: Journal | undefined): number | null {
  const last = journal?.rows.findLast(({ kind }) => ['load', 'unload', 'weigh'].includes(kind));
  return journal && last && last.position > journal.readUpTo ? last.position : null;
}

/**
 * Whether a row is a load that was undone by an unload before anything was printed, as happens after a
 * mistake.
 */
export function isTakenBack(rows: readonly Row[], load: Row): boolean {
  const later = load.kind === 'load' ? rows.slice(rows.indexOf(load)) : [];
  const unload = later.find(({ kind, spool }) => kind === 'unload' && spool === load.spool);
  return !!unload && !later.some((row) => row.kind === 'run' && (row.start ?? 0) < unload.position);
}
