/** Keeps journals and ledgers in step with prints. See docs/development/filament.md. */
import { distinct } from '../../lib/arrays.ts';
import { isSameValue } from '../canonical.ts';
import { journalOf, ledgerOf, nextPosition, putRow, runIn, spoolsBetween } from '../journal/rows.ts';
import type { Ledger, RunRow, WeightDoubt } from '../journal/schema.ts';
import { mgAfter } from '../journal/statement.ts';
import type { Print } from '../model.ts';
import { markUsed } from '../slots/slots.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { isUndoneStart, runsOf } from './lookup.ts';
import { disputedSpools } from './reports.ts';
import { isUncertain, mgOn, usageBySpool, worstSource } from './usage.ts';

/**
 * Writes the journal and ledger rows of the prints that the command has changed. Each print replaces its own
 * rows, so this can be repeated. `apply` calls it after each command. A handler needs to call it only if it
 * goes on to read a spool's weight.
 */
export function postPrints(draft: Draft): void {
  for (const { table, id, before } of [...draft.touched()]) {
    if (table !== 'prints') continue;
    const stored = draft.getLiveOrArchived(table, id);
    if (stored === undefined || stored.outside?.imported) continue;
    if (stored.endedAt !== before?.endedAt) placeRun(draft, stored);
    else if (stored.attempt?.began && before.attempt?.began === false) putLast(draft, stored);
    const print = storePlace(draft, before, stored);
    // An earlier call in this command may have charged a spool that the print no longer uses.
    const posted = draft.touched().flatMap((change) => (change.table === 'ledgers' ? change.id : []));
    for (const spool of distinct([...spoolsOf(print), ...(before ? spoolsOf(before) : []), ...posted]))
      post(draft, spool, before, print);
  }
}

/** The spools that a print has, or may have, taken filament from. */
const spoolsOf = (print: Print): Id[] => [
  ...usageBySpool(print).map(({ spool }) => spool),
  ...(print.span?.spools ?? []),
  ...disputedSpools(print),
];

/** Why the spools of an ended print may have been charged wrongly. */
function doubtOf(print: Print): WeightDoubt | undefined {
  const { usage, outcome, reading, attempt } = print;
  if (outcome === 'running' || print.chargedByReports || isUndoneStart(print)) return undefined;
  const isEntered = worstSource(usage) === 'entered';
  if (!isEntered && (outcome === 'unknown' || attempt?.reason || reading?.track?.hasGap)) return 'unwatched';
  if (isUncertain(worstSource(usage))) return 'estimated';
  if (usage.some(({ spool, usedMg }) => spool === null && usedMg > 0)) return 'spool';
  return disputedSpools(print).length > 0 ? 'reported' : undefined;
}

/**
 * Whether a print that should be charged by its printer's Spoolman reports has ended without any report for a
 * spool that it used.
 */
function isUnreported(print: Print, { id, rows }: Ledger): boolean {
  const { chargedByReports, outcome, span, startedAt } = print;
  if (!chargedByReports || outcome === 'running' || mgOn(usageBySpool(print), id) === 0) return false;
  // The time is checked too, since a report that is added to an earlier row changes that row's time but not
  // its position.
  return !rows.some((row) => row.kind === 'use' && (row.position > (span?.from ?? 0) || row.at > startedAt));
}

/**
 * Enters a print in its printer's journal, or takes it out if it never ran.
 * @param next for a new run, the first that followed it
 */
export function placeRun(draft: Draft, print: Print, next?: Print): void {
  const { id, printer, startedAt, endedAt } = print;
  const journal = journalOf(draft, printer);
  const old = runIn(journal.rows, id);
  if (isUndoneStart(print))
    return draft.put('journals', { ...journal, rows: journal.rows.filter((row) => row !== old) });
  const at = endedAt ?? startedAt;
  const isRunning = endedAt === null;
  if (old?.at === at && old.isRunning === isRunning) return;
  const position = nextPosition(draft);
  const start = old?.start ?? (next && startBefore(draft, next)) ?? position;
  // An outside run began after the owner last read the printer, or the owner would have recorded it then.
  const from =
    old?.from ?? print.span?.from ?? (print.outside ? Math.min(start, journal.readUpTo) : position);
  putRow(draft, { kind: 'run', id, position, start, from, at, printer, spool: null, mg: 0, isRunning });
}

/**
 * A `start` that sorts just before this print's run, and after the run before it. Runs with the same `start`
 * are in the order of their ids.
 */
function startBefore(draft: Draft, { id, printer }: Print): number | undefined {
  const { rows } = journalOf(draft, printer);
  const following = runIn(rows, id)?.start;
  if (following === undefined) return undefined;
  const starts = runsOf(draft, printer).flatMap((run) => runIn(rows, run.id)?.start ?? []);
  const previous = Math.max(following - 1, ...starts.filter((start) => start < following));
  const middle = (previous + following) / 2;
  return middle < following ? middle : previous;
}

/**
 * Moves a print to the end of its printer's runs. If the printer reports an upload's run only now, it came
 * after every run that was recorded since the start was sent.
 */
function putLast(draft: Draft, { id, printer }: Print): void {
  const row = runIn(journalOf(draft, printer).rows, id);
  if (row) putRow(draft, { ...row, start: nextPosition(draft) });
}

/**
 * Copies a print's place in the journal to the print, since a correction needs it after the row has been dropped. It
 * also notes whether Spoolman reports are charged instead of the print.
 */
function storePlace(draft: Draft, before: Print | undefined, print: Print): Print {
  const row = runIn(journalOf(draft, print.printer).rows, print.id);
  if (row === undefined || draft.get('prints', print.id) === undefined) return print;
  const present = spoolsBetween(draft, print.printer, row.from, row.isRunning ? Infinity : row.position);
  const spools = distinct([...(before?.span?.spools ?? []), ...(print.span?.spools ?? []), ...present]);
  const { connection, usageFrom } = draft.get('printers', print.printer) ?? {};
  const isRunningByHand =
    (before?.endedAt ?? null) === null && print.attempt === null && print.outside === null;
  const chargedByReports =
    print.chargedByReports || (isRunningByHand && !connection && usageFrom === 'reports');
  const span = { from: row.from, to: row.position, spools };
  if (chargedByReports === print.chargedByReports && isSameValue(span, print.span)) return print;
  const placed = { ...print, span, chargedByReports };
  draft.put('prints', placed);
  return placed;
}

const postedMg = (print: Print | undefined, spool: Id) =>
  print === undefined || print.chargedByReports ? 0 : mgOn(usageBySpool(print), spool);

function post(draft: Draft, spool: Id, before: Print | undefined, print: Print): void {
  const ledger = ledgerOf(draft, spool);
  if (ledger === undefined) return;
  const { id, span, startedAt, endedAt } = print;
  const old = runIn(ledger.rows, id);
  const mg = postedMg(print, spool);
  const beforeMg = postedMg(before, spool);
  const ofPrint = spoolsOf(print).includes(spool) ? doubtOf(print) : undefined;
  const doubt = ofPrint ?? (isUnreported(print, ledger) ? 'reported' : undefined);
  if (old === undefined && mg === beforeMg && (doubt === undefined || span === null)) return;
  const at = endedAt ?? startedAt;
  // A print from an earlier release has no position, so its time is used. Those releases took positions from
  // the clock, and the counter has continued above them.
  const position = span?.to ?? old?.position ?? at;
  const from = span?.from ?? old?.from ?? at;
  const isRunning = endedAt === null;
  const place = { position, from, at, printer: null, spool };
  const row: RunRow = { kind: 'run', id, ...place, mg, isRunning, ...(doubt && { doubt }) };
  if (isSameValue(row, old)) return;
  // The print's old row has been folded into the opening balance. It is taken back out, since the print gets
  // a row again.
  if (old === undefined && beforeMg > 0) {
    const openingMg = ledger.openingMg + mgAfter(ledger.openingWeighing, { ...row, mg: beforeMg });
    draft.put('ledgers', { ...ledger, openingMg });
  }
  putRow(draft, row);
  if (mg > beforeMg) markUsed(draft, spool);
}
