/**
 * Divides the Spoolman reports in a printer's journal between its prints. It starts afresh whenever either has changed,
 * so the order in which they arrived does not matter. What no print takes is other use.
 * See docs/development/filament.md.
 */
import { distinct, sum, sumBy } from '../../lib/arrays.ts';
import { isSameValue } from '../canonical.ts';
import { currentPosition, journalOf, ledgerOf, putRow } from '../journal/rows.ts';
import { MAX_ROWS, type Report, type Row, type UseRow } from '../journal/schema.ts';
import { withShare } from '../journal/statement.ts';
import type { Print } from '../model.ts';
import { bookWithReports } from '../prints/booking.ts';
import { isUndoneStart } from '../prints/lookup.ts';
import { postPrints } from '../prints/posting.ts';
import { lessReports, materialsAsPlanned, ownFigures, withReport } from '../prints/reports.ts';
import { usageBySpool } from '../prints/usage.ts';
import { setMaterials } from '../prints/weighing.ts';
import type { Draft } from '../state/draft.ts';
import { byId, type Id } from '../text.ts';
import { claimedMg, divide, type Entry, type Run } from './division.ts';

/** Reports before this many rows stay as they are divided, since the rows that explain them are about to be dropped. */
const OPEN_ROWS = MAX_ROWS - 20;

/** Call after each command. */
export function matchReports(draft: Draft): void {
  const printers = draft.touched().flatMap(({ table, id }) => {
    if (table === 'journals') return id;
    return table === 'prints' ? (draft.get(table, id)?.printer ?? []) : [];
  });
  for (const printer of distinct(printers).sort(byId)) matchOn(draft, printer);
}

export const isReport = (row: Row): row is UseRow & Readonly<{ report: Report }> => 'report' in row;

function matchOn(draft: Draft, printer: Id): void {
  const { rows } = journalOf(draft, printer);
  if (!rows.some(isReport)) return;
  const runs = runsOf(draft, rows);
  const settled = new Set(rows.slice(0, -OPEN_ROWS));
  const entries = rows.filter(isReport).map((row): Entry => {
    const { report, position } = row;
    const spool = row.spool ?? '';
    if (settled.has(row)) return { ...report, row, spool, from: position, loaded: -Infinity, leftMg: 0 };
    // A print that has been archived, or has left the journal, keeps what it has.
    const claims = report.claims.filter(({ print, mg }) => {
      const run = runs.find((one) => one.print.id === print);
      if (run) run.print = withReport(run.print, { spool, usedMg: -mg });
      const other = draft.get('prints', print);
      return run === undefined && (other === undefined || (other.endedAt !== null && !isUndoneStart(other)));
    });
    const load = rows.findLast(
      (one) => one.kind === 'load' && one.spool === spool && one.position < position,
    );
    const leftMg = report.mg - sumBy(claims, 'mg');
    return { ...report, row, spool, from: position, loaded: load?.position ?? -Infinity, claims, leftMg };
  });
  divide(runs, entries);
  for (const { row, claims, leftMg } of entries) {
    const next = { ...row, mg: leftMg, ...(row.report && { report: { ...row.report, claims } }) };
    if (!settled.has(row) && !isSameValue(next, row)) putRow(draft, next);
  }
  for (const entry of entries) if (entry.leftMg > 0) includeLate(draft, entry, runs);
  for (const run of runs) {
    const early = entries.filter(({ from, claims }) => from < run.start && claimedMg(claims, run) > 0);
    for (const spool of distinct(early.map((one) => one.spool))) includeEarly(draft, run, spool, early);
    store(draft, run);
  }
}

/** A weighing includes what had been reported of a print whose start a person recorded only after it. */
function includeEarly(draft: Draft, run: Run, spool: Id, entries: readonly Entry[]): void {
  // Unless its reports went on, the earlier ones may as well have been another print's.
  if (run.lastReport === null || run.print.run !== null) return;
  for (const row of ledgerOf(draft, spool)?.rows ?? []) {
    if (row.kind !== 'weigh' || row.position > run.start) continue;
    const before = entries.filter((one) => one.spool === spool && one.from < row.position);
    const mg = sum(before.map(({ claims }) => claimedMg(claims, run)));
    const { id } = run.print;
    if (mg > (row.includes.find(({ print }) => print === id)?.mg ?? 0))
      putRow(draft, withShare(row, id, { mg }));
  }
}

/** What is left of a backlog may be as old as its first print, and so part of any weighing since then. */
function includeLate(draft: Draft, entry: Entry, runs: readonly Run[]): void {
  const since = runs.find((run) => claimedMg(entry.claims, run) > 0)?.end ?? Infinity;
  for (const row of ledgerOf(draft, entry.spool)?.rows ?? []) {
    if (row.kind !== 'weigh' || row.position < since || row.position > entry.from) continue;
    if (!row.includes.some(({ print }) => print === entry.row.id))
      putRow(draft, withShare(row, entry.row.id, { byScale: true }));
  }
}

/** The printer's live prints that a report may be about, in order. */
function runsOf(draft: Draft, rows: readonly Row[]): Run[] {
  const runs = rows.flatMap((row): Run | [] => {
    const print = row.kind === 'run' ? draft.get('prints', row.id) : undefined;
    if (row.kind !== 'run' || print === undefined) return [];
    const run = { print, start: row.start ?? row.position, lastReport: null };
    if (!row.isRunning) {
      const own = ownFigures(print);
      // No spool will ever be charged for such a print, so it would absorb a report unpaid.
      const staysUncharged = own === null && print.usage.every(({ spool }) => spool === null);
      return staysUncharged ? [] : { ...run, own: own ?? print.usage, end: row.position };
    }
    if (print.attempt?.began === false) return [];
    // A print that is on record as running was over when its printer had left it, or the next one began.
    const next = rows.find((one) => one.kind === 'run' && (one.start ?? 0) > run.start);
    const overAt = currentPosition(draft) - (draft.at - (print.attempt?.overAt ?? Infinity));
    const end = Math.min(overAt, next?.kind === 'run' ? (next.start ?? Infinity) : Infinity);
    return { ...run, own: countedOf(print), end };
  });
  return runs.sort((a, b) => a.start - b.start);
}

const countedOf = (print: Print): Run['own'] =>
  usageBySpool(print).map((one) => ({ ...one, tool: 0, slot: null, source: 'estimated' }));

function store(draft: Draft, { print: { id, reports }, lastReport }: Run): void {
  const print = draft.get('prints', id);
  const spools = reports.spools.toSorted((a, b) => byId(a.spool, b.spool));
  if (print === undefined || isSameValue(spools, print.reports.spools)) return;
  const own = print.endedAt === null ? null : ownFigures(print);
  // Only a clock says that reports came during a run that nobody saw.
  const cameWhileRunning = lastReport !== null && print.reading?.track?.seenAt !== null;
  const next = {
    ...print,
    reports: { spools, own: print.reports.own, cameWhileRunning },
  };
  if (own !== null) bookWithReports(draft, print, next, own);
  else if (print.endedAt === null && print.outside === null)
    setMaterials(draft, next, lessReports(next, materialsAsPlanned(print)));
  else draft.put('prints', next);
  postPrints(draft);
}
