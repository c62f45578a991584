/** Keeps journals and ledgers in step with prints. See docs/development/filament.md. */
import { distinct, sumBy } from '../../lib/arrays.ts';
import { journalOf, ledgerOf, nextPosition, putRow, runIn } from '../journal/rows.ts';
import type { Journal, Ledger, Row, RunRow, Share } from '../journal/schema.ts';
import {
  isSameMoment,
  mgAfter,
  SCALE_STEP_MG,
  SCALE_TOLERANCE_MG,
  statementOf,
  withShare,
} from '../journal/statement.ts';
import type { Print } from '../model.ts';
import { markUsed } from '../slots/slots.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { isUndoneStart, runsOf } from './lookup.ts';
import { reportedOn, mgOn } from './reports.ts';
import type { Sighting } from './sighting-schema.ts';
import { usageBySpool, worstSource } from './usage.ts';

/**
 * Posts the prints that the command has changed. Each replaces its own rows, so this can be repeated. `apply` calls it
 * after each command, and a handler needs to only if it goes on to read a spool's weight.
 */
export function postPrints(draft: Draft): void {
  for (const { table, id, before } of [...draft.touched()]) {
    if (table !== 'prints') continue;
    const print = draft.getLiveOrArchived(table, id);
    if (print === undefined || print.outside?.imported) continue;
    const isPlaced = print.endedAt === before?.endedAt;
    if (!isPlaced) placeRun(draft, before, print);
    else if (print.attempt?.began && before.attempt?.began === false) putLast(draft, print);
    const uses = [print, before].flatMap((one) => (one ? [...usageBySpool(one), ...one.reports.spools] : []));
    // An earlier call may have posted figures that have been replaced since.
    const posted = draft.touched().flatMap((one) => (one.table === 'ledgers' ? one.id : []));
    for (const spool of distinct([...uses.map((one) => one.spool), ...posted]))
      post(draft, spool, before, print, isPlaced);
  }
}

/** What a print takes from a spool. Until it ends, that is at least what Spoolman clients have reported. */
const postedMg = (print: Print, spool: Id | null) =>
  Math.max(mgOn(usageBySpool(print), spool), print.endedAt === null ? reportedOn(print, spool) : 0);

/**
 * Enters a print in its printer's journal, or takes it out if it never ran. Its age places it among loads and weighings,
 * but cannot change its order among runs.
 * @param next for a new run, the first that followed it
 */
export function placeRun(draft: Draft, before: Print | undefined, print: Print, next?: Print): void {
  const { id, printer, startedAt, endedAt } = print;
  const journal = journalOf(draft, printer);
  const old = runIn(journal.rows, id);
  if (isUndoneStart(print))
    return draft.put('journals', { ...journal, rows: journal.rows.filter((row) => row !== old) });
  const at = endedAt ?? startedAt;
  const isRunning = endedAt === null;
  if (old?.at === at && old.isRunning === isRunning) return;
  const now = nextPosition(draft);
  const byAge = now - Math.max(0, Math.round(draft.at - at));
  const [previous, following] = neighboursOf(draft, print, next);
  // A person may have finished a print too early, but not one that its printer had shown to be over.
  const wasOver = before?.run?.recordedAt === print.run?.recordedAt || print.attempt?.overAt !== undefined;
  const latest = Math.min((wasOver ? old?.latest : undefined) ?? now, following?.latest ?? now);
  const dated = isRunning ? byAge : Math.min(latest, weighedAfter(draft, print) ?? byAge);
  const known = startedAt === before?.startedAt ? old?.start : undefined;
  // The owner would have recorded an outside run that was under way when it last read the printer.
  const earliestStart = before === undefined && print.outside ? journal.readUpTo : -Infinity;
  const earliestEnd = (isRunning ? earliestStart : outlasted(journal, before, print, previous)) + 0.5;
  const begun = Math.max(earliestEnd, dated - (at - startedAt));
  const start =
    known ?? Math.min(Math.max(begun, (previous?.start ?? 0) + 0.5), (following?.start ?? Infinity) - 0.25);
  const position = Math.max(dated, earliestEnd, start);
  const place = { position, start, ...(!isRunning && { latest }) };
  putRow(draft, { kind: 'run', id, ...place, at, printer, spool: null, mg: 0, isRunning });
  for (const row of isRunning ? [] : journal.rows) {
    if (row.kind !== 'weigh' || row.position > position) continue;
    const share = row.includes.find((one) => one.print === id);
    const changes = shareAtEnd(row, share, print, {
      start,
      position,
      isUnread: known === undefined && row.position > journal.readUpTo,
    });
    if (changes) putRow(draft, withShare(row, id, changes));
  }
}

/** What the end of a print adds to the knowledge of how much of it an earlier weighing includes. Null if nothing. */
function shareAtEnd(
  weighing: Row,
  share: Share | undefined,
  print: Print,
  run: Readonly<{ start: number; position: number; isUnread: boolean }>,
): Partial<Share> | null {
  const isClose = isSameMoment(run.position, weighing.position);
  const mayHaveEnded = isClose || print.outcome === 'unknown';
  if (share?.isOpen) return mayHaveEnded && reportedOn(print, weighing.spool) === 0 ? { byScale: true } : {};
  // If the dates and the positions disagree about the order, a clock has been set.
  const isInDoubt = isClose || (print.endedAt ?? 0) <= weighing.at;
  const byScale = isInDoubt && run.isUnread ? ({ byScale: true } as const) : null;
  // The run was under way, but not on record, when the spool was weighed.
  if (share !== undefined || print.outside === null || weighing.position <= run.start) return byScale;
  if (print.run?.seen === 'result' || isSameMoment(run.start, weighing.position)) return { byScale: true };
  return { fraction: (weighing.position - run.start) / (run.position - run.start), ...byScale };
}

/** An upload that the printer now reports has followed every run that was recorded since its start was sent. */
function putLast(draft: Draft, { id, printer }: Print): void {
  const { rows } = journalOf(draft, printer);
  const row = runIn(rows, id);
  const start =
    Math.max(...rows.map((one) => (one.kind === 'run' && one !== row ? (one.start ?? 0) : 0))) + 0.5;
  if (row && start > (row.start ?? 0)) putRow(draft, { ...row, start });
}

/** The rows of the runs before and after a print's. */
function neighboursOf(draft: Draft, { id, printer }: Print, next: Print | undefined) {
  const { rows } = journalOf(draft, printer);
  const runs = runsOf(draft, printer).flatMap((print) => runIn(rows, print.id) ?? []);
  const index = runs.findIndex((row) => row.id === (next?.id ?? id));
  return index < 0 ? [runs.at(-1)] : [runs[index - 1], runs[next ? index : index + 1]];
}

/** The last position that a print is known to have ended after, whatever the clocks say. */
function outlasted(
  { rows, readUpTo }: Journal,
  before: Print | undefined,
  print: Print,
  previous?: RunRow,
): number {
  const isPlaced = ({ print: id, isOpen }: Share) => id === print.id && !isOpen;
  const weighing = rows.findLast((row) => row.kind === 'weigh' && row.includes.some(isPlaced));
  const isNew = before === undefined || (runIn(rows, print.id)?.position ?? 0) > readUpTo;
  return Math.max(
    previous && !previous.isRunning && print.outside ? previous.position : 0,
    weighing && before?.endedAt === null ? weighing.position : 0,
    // An earlier reading of the history would have found it.
    print.run?.historyKey && isNew ? readUpTo : 0,
  );
}

/**
 * A result that is found after a gap does not say when its run ended. If a spool was weighed in that gap, and had lost
 * at least half of what the run took, or anything if that is not known, this returns the position just before that weighing.
 */
function weighedAfter(draft: Draft, print: Print): number | undefined {
  if (print.run?.seen !== 'result') return undefined;
  const { rows, readUpTo } = journalOf(draft, print.printer);
  const isUnknown = worstSource(print.usage) === 'unknown';
  const weighing = rows.find((row) => {
    if (row.kind !== 'weigh' || row.position <= readUpTo) return false;
    const leastMg = isUnknown ? SCALE_STEP_MG : postedMg(print, row.spool) / 2;
    return leastMg > 0 && lossAt(draft, row, print) >= leastMg;
  });
  return weighing && weighing.position - 0.5;
}

/** Whether a weighing that is dated after a new run, and since the printer was read, found that run's filament unused. */
export function wasStillOnSpool(
  draft: Draft,
  printer: Id,
  { reading, endedAt = Infinity }: Sighting,
): boolean {
  const { rows, readUpTo } = journalOf(draft, printer);
  return rows.some((row) => {
    if (row.kind !== 'weigh' || row.isVoid || row.position <= readUpTo || row.at <= endedAt) return false;
    const mg = sumBy(reading?.usage.filter(({ spool }) => spool === row.spool) ?? [], 'usedMg');
    return mg > SCALE_TOLERANCE_MG && lossAt(draft, row) < mg / 2;
  });
}

/** How much lighter a weighing found its spool than everything but `print` accounts for. */
function lossAt(draft: Draft, weighing: Row, print?: Print): number {
  const ledger = ledgerOf(draft, weighing.spool);
  if (ledger === undefined) return 0;
  const rows = ledger.rows.filter(({ id }) => id !== print?.id);
  return -(statementOf({ ...ledger, rows }).lines.find(({ row }) => row.id === weighing.id)?.changeMg ?? 0);
}

/** Where a print ended. One that has left its journal and its ledgers, or is from an older backup, has only its time. */
export function positionOf(draft: Draft, { id, printer, usage, endedAt, startedAt }: Print): number {
  const books = [journalOf(draft, printer), ...usage.map(({ spool }) => ledgerOf(draft, spool))];
  return books.flatMap((book) => runIn(book?.rows ?? [], id) ?? [])[0]?.position ?? endedAt ?? startedAt;
}

/** @param isPlaced whether the print ends where it did before this command */
function post(draft: Draft, spool: Id, before: Print | undefined, print: Print, isPlaced: boolean): void {
  const mg = postedMg(print, spool);
  const beforeMg = before ? postedMg(before, spool) : 0;
  const ledger = ledgerOf(draft, spool);
  if (ledger === undefined) return;
  const old = runIn(ledger.rows, print.id);
  if ((old?.mg ?? beforeMg) === mg && (isPlaced || (old === undefined && mg === 0))) return;
  const rowOf = (one: Print, oneMg: number): RunRow => ({
    kind: 'run',
    id: one.id,
    position: isPlaced ? (old?.position ?? positionOf(draft, before ?? one)) : positionOf(draft, one),
    at: one.endedAt ?? one.startedAt,
    printer: null,
    spool,
    mg: oneMg,
    isRunning: one.endedAt === null,
  });
  // The print's old figure is part of the opening balance, and becomes a row again.
  if (old === undefined && before !== undefined) {
    const openingMg = ledger.openingMg + mgAfter(ledger.openingWeighing, rowOf(before, beforeMg));
    draft.put('ledgers', { ...ledger, openingMg });
  }
  const row = rowOf(print, mg);
  const isAdded = old === undefined && beforeMg === 0;
  for (const weighing of weighingsUnaware(draft, ledger, print, row, isAdded ? undefined : (old ?? row)))
    putRow(draft, withShare(weighing, print.id, { byScale: true }));
  putRow(draft, row);
  if (mg > beforeMg) markUsed(draft, spool);
}

/**
 * The weighings that may include some of a print without having known of it: those since its finish, if that is now
 * undone, or those during it, if it is given a spool that nobody recorded as loaded.
 * @param old the print's row until now, if it had the spool
 */
function weighingsUnaware(
  draft: Draft,
  { rows }: Ledger,
  { id, printer }: Print,
  row: RunRow,
  old: RunRow | undefined,
) {
  const weighings = rows.filter((one) => one.kind === 'weigh');
  if (old)
    return row.isRunning && !old.isRunning ? weighings.filter(({ position }) => position > old.position) : [];
  const start = runIn(journalOf(draft, printer).rows, id)?.start ?? Infinity;
  const load = rows.findLast((one) => one.kind === 'load' && one.position < row.position);
  return weighings.filter(
    ({ position, includes }) =>
      position > Math.max(start, load?.position ?? 0) &&
      position < row.position &&
      !includes.some(({ print }) => print === id),
  );
}
