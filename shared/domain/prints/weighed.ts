/** Replaces an uncertain figure with what a weighing of its spool shows. */
import { sumBy } from '../../lib/arrays.ts';
import type { Ledger, Row } from '../journal/schema.ts';
import { SCALE_STEP_MG, SCALE_TOLERANCE_MG, statementOf } from '../journal/statement.ts';
import type { Print } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { book, shareOut } from './booking.ts';
import { positionOf } from './posting.ts';
import type { Figure } from './usage-schema.ts';
import { isUncertain, worstSource } from './usage.ts';

/** About 35 mm³/s, which is more than the fastest common hotends average. */
const MAX_MG_PER_SECOND = 45;
/** The limit for a print of which nothing is known. */
const LARGE_PRINT_MG = 500_000;

/**
 * Corrects a print's figure by a weighing. Does nothing unless exactly one print since the last weighing can explain
 * the difference. Call it once the weighing is in the ledger.
 * @param lostMg how much lighter the spool was than the books said
 * @param since the position of the weighing before
 */
export function settleByWeight(draft: Draft, id: Id, lostMg: number, since: number): void {
  const isOpen = ({ spool, source }: Figure) => spool === id && isUncertain(source);
  const [print, other] = [...draft.all('prints')].filter(
    (one) => one.usage.some(isOpen) && positionOf(draft, one) > since,
  );
  if (print === undefined || other !== undefined) return;
  const open = print.usage.filter(isOpen);
  const mg = sumBy(open, 'usedMg') + lostMg;
  const [minMg, maxMg] = plausibleRange(print, open);
  if (mg < minMg - SCALE_TOLERANCE_MG || mg > maxMg + SCALE_TOLERANCE_MG) return;
  // A spool that has lost nothing may not be the one that fed.
  if (mg < SCALE_STEP_MG && print.outside !== null) return;
  const weighed = shareOut(print.usage, isOpen, Math.max(0, mg), 'weighed');
  book(draft, print, print, [...weighed, ...unexplained(print, open, -lostMg)]);
}

/** Call after each command. A figure from a weighing is what the other prints leave, so it follows when they change. */
export function reviewWeighed(draft: Draft): void {
  for (const { table, id, before } of [...draft.touched()]) {
    if (table !== 'ledgers' || before === undefined) continue;
    const ledger = draft.get(table, id) ?? before;
    const [previous, last] = [undefined, ...weighingsOf(ledger)].slice(-2);
    const changeMg = weighingsOf(before).find(({ row }) => row.id === last?.row.id)?.changeMg;
    if (last === undefined || changeMg === undefined || changeMg === last.changeMg) continue;
    const isBetween = ({ position }: Row) =>
      position > (previous?.row.position ?? -Infinity) && position < last.row.position;
    const isWeighed = ({ spool, source }: Figure) => spool === id && source === 'weighed';
    const prints = ledger.rows.filter(isBetween).flatMap((row) => draft.get('prints', row.id) ?? []);
    const print = prints.find(({ usage }) => usage.some(isWeighed));
    const isEdited = draft.touched().some((one) => one.table === 'prints' && one.id === print?.id);
    if (print === undefined || isEdited) continue;
    const mg = Math.max(0, sumBy(print.usage.filter(isWeighed), 'usedMg') - (last.changeMg - changeMg));
    const isShared = prints.some(({ usage }) =>
      usage.some((one) => one.spool === id && isUncertain(one.source)),
    );
    book(draft, print, print, shareOut(print.usage, isWeighed, mg, isShared ? 'estimated' : 'weighed'));
  }
}

const weighingsOf = (ledger: Ledger) =>
  statementOf(ledger).lines.filter(({ row }) => row.kind === 'weigh' && !row.isVoid);

/**
 * Returns a figure without a spool for the missing amount, if any. A print that finished unwatched on less than its
 * file takes has probably run out, and gone on with another spool.
 */
function unexplained({ outcome, attempt, reading }: Print, open: readonly Figure[], mg: number): Figure[] {
  const isUnwatched = Boolean(attempt?.reason) || reading?.track?.hasGap === true;
  if (outcome !== 'done' || !isUnwatched || mg <= SCALE_TOLERANCE_MG || worstSource(open) === 'unknown')
    return [];
  return [{ tool: open.at(-1)?.tool ?? 0, slot: null, spool: null, usedMg: mg, source: 'estimated' }];
}

function plausibleRange(
  { materials, outcome, duration, usage }: Print,
  open: readonly Figure[],
): [number, number] {
  const bookedMg = sumBy(open, 'usedMg');
  const plannedMg = sumBy(
    materials.filter(({ tool }) => open.some((one) => one.tool === tool)),
    'weightMg',
  );
  const isGuess = worstSource(open) === 'unknown';
  const minMg = outcome === 'done' && !isGuess ? bookedMg / 2 : 0;
  const otherSpools = usage.filter(
    (one) => !open.includes(one) && open.some(({ tool }) => tool === one.tool),
  );
  if (plannedMg > 0) return [minMg, 1.25 * Math.max(plannedMg - sumBy(otherSpools, 'usedMg'), bookedMg)];
  if (!isGuess) return [minMg, 2 * bookedMg];
  const isTimed = duration !== null && duration.source !== 'unknown';
  return [minMg, Math.max(2 * bookedMg, isTimed ? duration.seconds * MAX_MG_PER_SECOND : LARGE_PRINT_MG)];
}
