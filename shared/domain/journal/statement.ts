/** Reads journals and ledgers. A spool's weight is its last weighing, less what was fed after it. Pure. */
import { sumBy } from '../../lib/arrays.ts';
import { clamp } from '../../lib/numbers.ts';
import type { Spool } from '../model.ts';
import { balanceOf } from '../spools/schema.ts';
import type { Id } from '../text.ts';
import type { Journal, Ledger, Row, RunRow, Share, UseRow, WeighingRow } from './schema.ts';

/** The difference that a kitchen scale, the reel's weight and a purge line can account for. */
export const SCALE_TOLERANCE_MG = 15_000;
export const SCALE_STEP_MG = 1_000;

type LastWeighing = Ledger['openingWeighing'];

/** A row with its effect on the spool. The balance is negative if more was used than the spool held. */
type Line = Readonly<{ row: Row; changeMg: number; balanceMg: number }>;

export type Statement = Readonly<{ lines: readonly Line[]; balanceMg: number; weighing: LastWeighing }>;

/** The part of a run, or of other use, that came after a weighing. */
export function mgAfter(weighing: LastWeighing, row: RunRow | UseRow): number {
  if (weighing === null) return row.mg;
  if (row.kind === 'run' && !row.isRunning && row.position <= weighing.position) return 0;
  const mg = includedMg(weighing, row.id, row.mg);
  return mg > 0 ? Math.max(0, row.mg - mg) : row.mg;
}

function includedMg(weighing: Pick<WeighingRow, 'includes'> | null, id: Id, wholeMg: number): number {
  const share = weighing?.includes.find(({ print }) => print === id);
  return share ? Math.max(share.mg, Math.round(share.fraction * wholeMg)) : 0;
}

/**
 * Says how much of each later row a weighing includes.
 * @param lostMg how much lighter it found the spool than the rows before it explain
 */
function sharesOf(
  { includes }: WeighingRow,
  previous: LastWeighing,
  lostMg: number,
  rows: readonly Row[],
): Share[] {
  const bounds = includes.map((share) => {
    const wholeMg = sumBy(
      rows.filter(isUse).filter(({ id }) => id === share.print),
      'mg',
    );
    const earlierMg = includedMg(previous, share.print, wholeMg);
    // What was fed before the last weighing stays fed, unless this one shows that weighing to be wrong.
    const leastMg = Math.max(includedMg({ includes }, share.print, wholeMg), earlierMg + Math.min(0, lostMg));
    return {
      share,
      leastMg,
      newMg: leastMg - earlierMg,
      roomMg: share.byScale ? Math.max(0, wholeMg - leastMg) : 0,
    };
  });
  let leftMg = lostMg - sumBy(bounds, 'newMg');
  // A greater loss shows that the spool's record was wrong, and then tells nothing about the order.
  if (leftMg > sumBy(bounds, 'roomMg') + SCALE_TOLERANCE_MG) leftMg = 0;
  return bounds.map(({ share, leastMg, roomMg }) => {
    const moreMg = clamp(leftMg, 0, roomMg);
    leftMg -= moreMg;
    return { ...share, mg: leastMg + moreMg };
  });
}

const isUse = (row: Row): row is RunRow | UseRow => row.kind === 'run' || row.kind === 'use';

/** @param count how many of the rows to add up */
export function statementOf({ openingMg, openingWeighing, rows }: Ledger, count = rows.length): Statement {
  let balanceMg = openingMg;
  let weighing = openingWeighing;
  const lines = rows.slice(0, count).map((row) => {
    const beforeMg = balanceMg;
    if (isUse(row)) balanceMg -= mgAfter(weighing, row);
    else if (row.kind === 'weigh' && !row.isVoid) {
      weighing = {
        position: row.position,
        at: row.at,
        includes: sharesOf(row, weighing, balanceMg - row.mg, rows),
      };
      balanceMg = row.mg;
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

/** Sets how much of a row a weighing includes. What `changes` leaves out stays as it is. */
export function withShare(row: WeighingRow, print: Id, changes: Partial<Share>): WeighingRow {
  const old = row.includes.find((one) => one.print === print);
  const share = { print, mg: 0, fraction: 0, ...old, isOpen: false, ...changes };
  return { ...row, includes: [...row.includes.filter((one) => one !== old), share] };
}

/** Whether a reading at one time or position (ms) shows where a print was when its spool was weighed at the other. */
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
