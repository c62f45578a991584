/**
 * Decides which prints each Spoolman report is about. Pure. See docs/development/filament.md.
 *
 * A report during a print goes to that print, unless it is as large as what an earlier one lacks. One after prints that
 * lack reports goes to those, newest first. So if a 40 g print ended with only 10 g reported, and 30 g arrive early in
 * the next print, they complete the first. Moonraker sends all that it has kept in one request for each spool, so an
 * ended print expects nothing more a minute after the printer's next report.
 */
import { sum, sumBy } from '../../lib/arrays.ts';
import { DAY_MS, MINUTE_MS } from '../../lib/time.ts';
import type { Report, UseRow } from '../journal/schema.ts';
import type { Print } from '../model.ts';
import {
  dueMg,
  hasFed,
  hasGuess,
  roomMg,
  surplusMg,
  totalMg,
  unreportedMg,
  withReport,
} from '../prints/reports.ts';
import type { Figure } from '../prints/usage-schema.ts';
import type { Id } from '../text.ts';

/** How long a report may trail the extrusion that it counts. */
const DELAY_MS = MINUTE_MS;
/** How long before its recorded start an outside print may have begun, and a print that a person records. */
const EARLY_MS = 10 * MINUTE_MS;
const RECORDED_LATE_MS = DAY_MS;
/** The longest outage after which a report still finds its prints. */
const RECENT_MS = 21 * DAY_MS;

/** A print between two positions. `end` is Infinity while it runs. */
export type Run = {
  /** It collects its reports. */
  print: Print;
  readonly own: readonly Figure[];
  readonly start: number;
  readonly end: number;
  /** The position of the last report that came during it. */
  lastReport: number | null;
};

/** A row of reports, from position `from`. Their spool was last loaded into the printer at `loaded`. */
export type Entry = Omit<Report, 'claims'> & {
  readonly row: UseRow;
  readonly spool: Id;
  readonly from: number;
  readonly loaded: number;
  claims: Report['claims'];
  leftMg: number;
};

/** Gives the entries' amounts to the runs, in place. Both are in order. */
export function divide(runs: readonly Run[], entries: readonly Entry[]): void {
  const ended = runs.filter(({ end }) => end !== Infinity);
  const during = (entry: Entry) => runs.filter((run) => isDuring(run, entry) && mayBeOf(run, entry));
  for (const entry of entries) for (const run of during(entry)) run.lastReport = entry.from + entry.spanMs;
  const idle = entries.filter((entry) => during(entry).length === 0);
  // A print's own spool is the better explanation, so the others get only what is left.
  for (const fits of [isOwn, mayBeOf]) {
    const earlier = (entry: Entry, among = ended) =>
      among.filter((run) => entry.leftMg > 0 && isLateFor(run, entry, entries) && fits(run, entry)).reverse();
    for (const [n, entry] of entries.entries()) {
      // A print's last report comes after its end, and may be the first in the row of the next print.
      const isTail = (run: Run) =>
        run.lastReport !== null &&
        run.end > (entries[n - 1]?.from ?? 0) &&
        isMatch(entry.firstMg, owedMg(run));
      const tails = entry.isCount && !idle.includes(entry) ? ended.filter(isTail) : [];
      for (const run of earlier(entry, tails)) takeDue(run, entry);
      for (const run of ended) if (isDuring(run, entry) && fits(run, entry)) takeDue(run, entry);
    }
    // A print takes the reports from before its start first, or it would take the next print's as late ones.
    for (const [n, entry] of idle.entries()) {
      takeLate(earlier(entry), entry, undefined);
      const next = ended.filter(
        ({ start }) => entry.from < start && start <= (idle[n + 1]?.from ?? Infinity),
      );
      for (const early of idle.slice(0, n + 1).reverse())
        for (const run of next) if (fits(run, early)) takeEarly(run, early);
    }
    for (const entry of entries) takeLate(earlier(entry), entry, during(entry).at(-1));
  }
  for (const entry of entries) {
    // A print that is not recorded yet may have followed one whose end was missed.
    for (const run of ended) if (entry.from < run.start && mayBeOf(run, entry)) takeEarly(run, entry);
    // Beyond a print's count, its reports may as well be repeats as real use.
    for (const run of during(entry).reverse())
      take(
        run,
        entry,
        run.end !== Infinity && hasGuess(run.print, run.own) ? roomMg(run.print, run.own) : Infinity,
      );
    if (entry.isCount && entry.leftMg > 0 && idle.includes(entry)) takeRest(ended, entry, entries);
  }
}

/** Disposes of what is left of a printer's report that came between prints. */
function takeRest(ended: readonly Run[], entry: Entry, entries: readonly Entry[]): void {
  const before = ended.filter((run) => run.end <= entry.from).reverse();
  for (const run of ended.toReversed()) {
    const isOpen = run === before[0] || run.print.reports.spools.length === 0;
    if (hasClaim(run, entry) || (isOpen && isLateFor(run, entry, entries) && mayBeOf(run, entry)))
      take(run, entry, surplusMg(run.print, run.own, amountOf(entry), hasClaim(run, entry)));
  }
  // The rest of a backlog belongs to prints too, even if their reports seemed to be lost for good.
  const isBacklog = (run: Run) =>
    entry.claims.length > 0 ||
    (run.print.reports.spools.length > 0 && Math.abs(owedMg(run) - entry.mg) <= 0.01 * entry.mg);
  for (const run of before) if (isBacklog(run) && isOwn(run, entry)) takeDue(run, entry);
  if (isRepeat(entry, entries)) entry.leftMg = 0;
}

const amountOf = ({ spool, leftMg }: Entry) => ({ spool, usedMg: leftMg });
export const claimedMg = (claims: Report['claims'], run: Run): number =>
  sumBy(
    claims.filter(({ print }) => print === run.print.id),
    'mg',
  );
const hasClaim = (run: Run, { claims }: Entry) => claimedMg(claims, run) > 0;
const owedMg = ({ print, own }: Run) => unreportedMg(print, own);

/** Whether two amounts are close enough to be the same print's. */
const isMatch = (mg: number, expectedMg: number) => Math.abs(mg - expectedMg) <= 0.1 * expectedMg;

function take(run: Run, entry: Entry, wantedMg: number): void {
  const mg = Math.min(wantedMg, entry.leftMg);
  if (mg <= 0) return;
  const { id } = run.print;
  const earlierMg = entry.claims.find(({ print }) => print === id)?.mg ?? 0;
  run.print = withReport(run.print, { spool: entry.spool, usedMg: mg });
  entry.leftMg -= mg;
  entry.claims = [...entry.claims.filter(({ print }) => print !== id), { print: id, mg: earlierMg + mg }];
}

const takeDue = (run: Run, entry: Entry, mostMg = Infinity) =>
  take(run, entry, Math.min(mostMg, dueMg(run.print, run.own, amountOf(entry))));

const isDuring = ({ start, end }: Run, { from, spanMs }: Entry) => from < end && from + spanMs >= start;

const isOwn = ({ print, own }: Run, { spool }: Entry) =>
  own.some((figure) => hasFed(figure, spool)) || print.materials.some((one) => one.spool === spool);

/** People forget to choose another spool in the client when they throw one away. Nor did a spool feed before its load. */
const mayBeOf = (run: Run, entry: Entry) =>
  isOwn(run, entry) || (!entry.isRetired && entry.loaded <= run.end);

/** Whether a print that has ended may still expect a report. */
function isLateFor(run: Run, { from }: Entry, entries: readonly Entry[]): boolean {
  const { start, end, own, lastReport } = run;
  if (from < end || from > end + RECENT_MS) return false;
  if (from <= end + DELAY_MS) return true;
  // A print that was recorded after its reports has had them all.
  const early = entries.flatMap((one) => (one.from < start ? one.claims : []));
  if (lastReport === null && claimedMg(early, run) > totalMg(own) / 2) return false;
  // Moonraker sends its whole backlog at once.
  const next = entries.find((one) => one.isCount && one.from >= end);
  if (next && from > next.from + DELAY_MS) return false;
  // Reports that ran until the end, and still lack much, are lost for good. Filament does not flow evenly.
  return lastReport === null || 4 * ((end - lastReport) / (end - start)) * totalMg(own) >= owedMg(run);
}

/** @param earlier the prints that may expect it, newest first, since a client that restarts forgets the oldest usage */
function takeLate(earlier: readonly Run[], entry: Entry, current: Run | undefined): void {
  const owing = earlier.filter((run) => owedMg(run) > 0);
  if (current?.end === Infinity) {
    // The usual report is a few seconds of the running print. Only a first one that is as large as an earlier print is late.
    const [latest] = owing;
    const isWhole = isMatch(entry.firstMg, sumBy(current.print.materials, 'weightMg'));
    if (
      !latest ||
      !entry.isCount ||
      entry.firstMg < 0.9 * owedMg(latest) ||
      (isWhole && !isOwn(latest, entry))
    )
      return;
    for (const run of owing) takeDue(run, entry, entry.firstMg - sumBy(entry.claims, 'mg'));
  } else if (entry.isCount) for (const run of earlier) takeDue(run, entry);
  else {
    // Any other client may be telling of something else, unless the amount is that of the last prints.
    const count =
      1 + owing.findIndex((_, n) => isMatch(entry.leftMg, sum(owing.slice(0, n + 1).map(owedMg))));
    for (const run of owing.slice(0, count)) takeDue(run, entry);
    for (const run of owing.slice(0, count))
      take(run, entry, surplusMg(run.print, run.own, amountOf(entry), true));
  }
}

/** Only an upload's start is known exactly. */
function takeEarly(run: Run, entry: Entry): void {
  const { attempt, outside, reports } = run.print;
  const beforeMs = run.start - entry.from - entry.spanMs;
  if (attempt !== null || beforeMs > (outside ? EARLY_MS : RECORDED_LATE_MS)) return;
  if (entry.isCount && beforeMs <= EARLY_MS) {
    takeDue(run, entry);
    if (totalMg([...run.own, ...reports.spools]) === 0)
      take(run, entry, surplusMg(run.print, run.own, amountOf(entry), false));
  } else if (reports.spools.length === 0 && isMatch(entry.leftMg, owedMg(run))) take(run, entry, Infinity);
}

/** Moonraker sends a report again if it misses the answer. With nothing extruded since, it differs only by rounding. */
function isRepeat(entry: Entry, entries: readonly Entry[]): boolean {
  const previous = entries[entries.indexOf(entry) - 1];
  return (
    previous?.spool === entry.spool &&
    Math.abs(previous.mg - entry.mg) <= 1 &&
    entry.from - previous.from <= DELAY_MS &&
    (previous.claims.length > 0 || isRepeat(previous, entries))
  );
}
