/** Reads journals and ledgers. A spool's weight is its last weighing, less what was fed after it. Pure. */
import type { Spool } from '../model.ts';
import { balanceOf } from '../spools/schema.ts';
import type { Id } from '../text.ts';
import type { Journal, Ledger, Row, RunRow, Share, WeighingRow } from './schema.ts';

/** The difference that a kitchen scale, the reel's weight and a purge line can account for. */
export const SCALE_TOLERANCE_MG = 15_000;
export const SCALE_STEP_MG = 1_000;

type LastWeighing = Ledger['openingWeighing'];

/** A row with its effect on the spool. The balance is negative if more was used than the spool held. */
type Line = Readonly<{ row: Row; changeMg: number; balanceMg: number }>;

export type Statement = Readonly<{ lines: readonly Line[]; balanceMg: number; weighing: LastWeighing }>;

/** The part of a run that came after a weighing. */
export function mgAfter(weighing: LastWeighing, { id, mg, position, isRunning }: RunRow): number {
  if (weighing === null) return mg;
  if (!isRunning && position <= weighing.position) return 0;
  const share = weighing.includes.find(({ print }) => print === id);
  return Math.max(0, mg - Math.max(share?.mg ?? 0, Math.round((share?.fraction ?? 0) * mg)));
}

export function statementOf({ openingMg, openingWeighing, rows }: Ledger): Statement {
  let balanceMg = openingMg;
  let weighing = openingWeighing;
  const lines = rows.map((row) => {
    const beforeMg = balanceMg;
    if (row.kind === 'run') balanceMg -= mgAfter(weighing, row);
    else if (row.kind === 'use') balanceMg -= row.mg;
    else if (row.kind === 'weigh' && !row.isVoid) {
      balanceMg = row.mg;
      weighing = { position: row.position, at: row.at, includes: row.includes };
    }
    return { row, changeMg: balanceMg - beforeMg, balanceMg };
  });
  return { lines, balanceMg, weighing };
}

/**
 * The ledger of a spool that has no rows yet.
 * @param now epoch ms. A weighing from an older backup that is dated later would cover prints that have yet to run.
 */
export function openingLedger(spool: Spool, now: number): Ledger {
  const at = spool.weighedAt;
  const openingWeighing = at === null || at > now ? null : { position: at, at, includes: [] };
  return { id: spool.id, openingMg: balanceOf(spool), openingWeighing, rows: [] };
}

/** The weighings during a print for which its printer's owner has yet to say where the print was. */
export const openShares = (journal: Journal | undefined, print: Id) =>
  (journal?.rows ?? []).flatMap((row) => {
    if (row.kind !== 'weigh') return [];
    const share = row.includes.find((one) => one.isOpen && one.print === print);
    return share ? { row, share } : [];
  });

export const withShare = (row: WeighingRow, share: Share): WeighingRow => ({
  ...row,
  includes: [...row.includes.filter(({ print }) => print !== share.print), share],
});

/** Whether a reading at one time (epoch ms) shows where a print was when its spool was weighed at the other. */
export const isSameMoment = (a: number, b: number): boolean => Math.abs(a - b) <= 15_000;

/** The position of the last load or weighing that a run which is not recorded yet may have preceded, or null. */
export function unreadUpTo(journal: Journal | undefined): number | null {
  const last = journal?.rows.findLast(({ kind }) => ['load', 'unload', 'weigh'].includes(kind));
  return journal && last && last.position > journal.readUpTo ? last.position : null;
}

/** Whether a row is a load that was taken back before anything was printed, as a mistaken one is. */
export function isTakenBack(rows: readonly Row[], load: Row): boolean {
  const later = load.kind === 'load' ? rows.slice(rows.indexOf(load)) : [];
  const unload = later.find(({ kind, spool }) => kind === 'unload' && spool === load.spool);
  return !!unload && !later.some((row) => row.kind === 'run' && (row.start ?? 0) < unload.position);
}
