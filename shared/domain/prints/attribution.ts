/** Finds the prints that a Spoolman client's report is about. See docs/development/usage.md. */
import { sumBy } from '../../lib/arrays.ts';
import { clamp } from '../../lib/numbers.ts';
import { DAY_MS, MINUTE_MS } from '../../lib/time.ts';
import { claimUse } from '../journal/rows.ts';
import type { Print, Printer, Spool } from '../model.ts';
import { setMaterials } from './weighing.ts';
import type { Draft } from '../state/draft.ts';
import { byId, type Id, inIdOrder } from '../text.ts';
import { bookWithReports } from './booking.ts';
import { isMatch, REPORT_DELAY_MS, setUnclaimed, unclaimedOn, without } from './claims.ts';
import type { SpoolReport, UnclaimedReport } from './usage-schema.ts';
import { usageBySpool } from './usage.ts';
import { isUndoneStart } from './lookup.ts';
import {
  deductedMg,
  dueMg,
  hasFed,
  lessReports,
  materialsAsPlanned,
  mgOn,
  ownFigures,
  surplusMg,
  totalMg,
  unreportedMg,
  withReport,
} from './reports.ts';

/** The longest outage after which a report still finds its prints. */
const RECENT_MS = 21 * DAY_MS;
const MAX_RECENT_PRINTS = 100;
/** Reports with shorter pauses belong to the same use. */
export const PAUSE_MS = 10 * MINUTE_MS;

/** The printer's running print that a report may be about. An outside run takes precedence over an attempt. */
export function printUnderWay(
  printer: Printer | undefined,
  printOf: (id: Id) => Print | undefined,
): Print | undefined {
  return [printer?.connection?.external?.print, printer?.print]
    .map((id) => printOf(id ?? ''))
    .find(
      (print) =>
        print?.outcome === 'running' &&
        print.attempt?.began !== false &&
        print.attempt?.reason?.code !== 'endUnseen',
    );
}

const hasCharged = (print: Print, spool: Id) =>
  [...print.usage, ...print.reports.own].some((figure) => hasFed(figure, spool));

/** Whether no spool will ever be charged for a print. Like an imported print, it would absorb a report unpaid. */
const staysUncharged = (print: Print) =>
  print.usage.every(({ spool }) => spool === null) && ownFigures(print) === null;

/** A print that is recorded by hand may start and end in the same batch. Any other without a duration never ran. */
const wasPrinted = (print: Print) =>
  (print.endedAt ?? -Infinity) > print.startedAt ||
  (print.attempt === null && print.outside === null && !isUndoneStart(print));

/** The recently ended prints, newest first, since a client that restarts forgets the oldest usage. */
const endedPrints = (draft: Draft, at: number, belongs: (print: Print) => boolean) =>
  [...draft.all('prints')]
    .filter((print) => belongs(print) && (print.endedAt ?? -Infinity) > at - RECENT_MS && wasPrinted(print))
    .sort((a, b) => (b.endedAt ?? 0) - (a.endedAt ?? 0) || byId(b.id, a.id))
    .slice(0, MAX_RECENT_PRINTS);

/** The printer whose running print has replaced this spool. A client goes on naming the old spool after a change. */
const printerThatReplaced = (draft: Draft, spool: Id) =>
  [...draft.all('prints')]
    .filter(
      ({ outcome, spoolChanges }) => outcome === 'running' && spoolChanges.some(({ from }) => from === spool),
    )
    .sort(inIdOrder)
    .at(-1)?.printer;

/** For a token that names no printer: where the spool is printing, is loaded or was last charged. */
export function printerOfSpool(draft: Draft, spool: Spool, at: number): Id | undefined {
  // An attempt may wait for a person long after its spool has gone to another printer.
  const [running] = draft
    .runningPrintsOf(spool.id)
    .filter(({ attempt }) => attempt === null || attempt.state === 'printing' || spool.printer === null)
    .toSorted(inIdOrder);
  return (
    running?.printer ??
    spool.printer ??
    printerThatReplaced(draft, spool.id) ??
    endedPrints(draft, at, (print) => hasCharged(print, spool.id))[0]?.printer
  );
}

/**
 * Call once a report has been deducted from its spool. Gives back whatever part of it a print has already been charged.
 * @param isNamed the client's token or address names the printer
 */
export function attribute(draft: Draft, printer: Id, report: UnclaimedReport, isNamed: boolean): void {
  const { spool, at, isRunningCount } = report;
  const holder = draft.get('printers', printer);
  const running = printUnderWay(holder, (id) => draft.get('prints', id));
  // People forget to choose another spool in the client when they throw one away.
  const isRetired = draft.get('spools', spool)?.retired === true;
  // A spool that was loaded for a later print did not feed an earlier one.
  const isLoaded = holder?.loaded.includes(spool);
  const loadedAt = (isLoaded ? draft.get('spools', spool)?.loadedAt : null) ?? -Infinity;
  const isUsedSince =
    running !== undefined ||
    endedPrints(draft, at, (one) => one.printer === printer && one.startedAt >= loadedAt).length > 0;
  const mayBeOf = (print: Print) =>
    !(isRetired || (isUsedSince && loadedAt > (print.endedAt ?? Infinity))) ||
    print.materials.some((one) => one.spool === spool) ||
    hasCharged(print, spool);
  const recent = endedPrints(
    draft,
    at,
    (print) =>
      (print.printer === printer || (!isNamed && hasCharged(print, spool))) &&
      at <= (print.reports.closesAt ?? at) &&
      (at <= (print.endedAt ?? at) + REPORT_DELAY_MS || isCutOff(print)) &&
      !staysUncharged(print) &&
      mayBeOf(print),
  );
  if (isRepeat(recent, running, report)) return claimUse(draft, spool, report.deductedMg, at);

  // Small reports for a print that has ended may add up to enough to be believed.
  const unclaimed = unclaimedOn(draft, printer);
  const earlier = running ? undefined : unclaimed.findLast((one) => continues(draft, one, report));
  const whole = {
    ...report,
    usedMg: report.usedMg + (earlier?.usedMg ?? 0),
    deductedMg: report.deductedMg + (earlier?.deductedMg ?? 0),
  };
  let left = settle(draft, settledBy(recent, running, whole), whole, running === undefined);
  // The rest of a backlog belongs to prints too, even if their reports seemed to be lost for good.
  if (isRunningCount && running === undefined && left.usedMg > 0 && left.usedMg < whole.usedMg) {
    const isOwing = (print: Print) =>
      print.printer === printer && hasCharged(print, spool) && dueMg(print, figuresOf(print), left) > 0;
    left = settle(draft, endedPrints(draft, at, isOwing), left, false);
  }
  // Moonraker sends its whole backlog at once, so no more reports will come for these prints.
  for (const { id } of isRunningCount ? recent : []) {
    const print = draft.get('prints', id);
    if (print?.reports.closesAt === null)
      draft.put('prints', { ...print, reports: { ...print.reports, closesAt: at + REPORT_DELAY_MS } });
  }
  if (running === undefined) left = coverCounted(draft, draft.get('prints', holder?.print ?? ''), left);
  if (running && mayBeOf(running)) addToRunning(draft, running, left);
  else if (draft.get('spools', spool)?.retired !== true)
    setUnclaimed(draft, printer, [...unclaimed.filter((one) => one !== earlier), left]);
}

/** Gives a print whose end nobody saw as much of a report as it is counted for, and returns the rest. */
function coverCounted(draft: Draft, print: Print | undefined, report: UnclaimedReport): UnclaimedReport {
  if (print === undefined) return report;
  const mg = clamp(
    mgOn(usageBySpool(print), report.spool) - deductedMg(print, report.spool),
    0,
    report.deductedMg,
  );
  addToRunning(draft, print, { ...report, usedMg: mg, deductedMg: mg });
  return without(report, mg);
}

const continues = (draft: Draft, earlier: UnclaimedReport, { spool, at, isRunningCount }: UnclaimedReport) =>
  isRunningCount &&
  earlier.isRunningCount &&
  earlier.spool === spool &&
  earlier.deductedMg === earlier.usedMg &&
  earlier.at > Math.max(at - PAUSE_MS, draft.get('spools', spool)?.weighedAt ?? -Infinity);

const figuresOf = (print: Print) => ownFigures(print) ?? print.usage;
const owedMg = (print: Print) => unreportedMg(print, figuresOf(print));

/**
 * Whether a print's reports stopped early enough to explain the missing amount. If not, that amount is lost for good.
 */
function isCutOff(print: Print): boolean {
  const { startedAt, endedAt, reports } = print;
  const lastAt = Math.max(...reports.spools.map(({ at }) => at));
  const silentShare = ((endedAt ?? 0) - lastAt) / ((endedAt ?? 0) - startedAt);
  // Filament does not flow evenly.
  return (
    reports.spools.length === 0 ||
    reports.last !== null ||
    4 * silentShare * totalMg(figuresOf(print)) >= owedMg(print)
  );
}

/** Moonraker sends a report again if it misses the answer. With nothing extruded since, it differs only by rounding. */
function isRepeat(recent: readonly Print[], running: Print | undefined, report: UnclaimedReport): boolean {
  const { spool, usedMg, isRunningCount } = report;
  const repeated = recent.filter(
    ({ reports: { last } }) => last?.spool === spool && Math.abs(last.usedMg - usedMg) <= 1,
  );
  return isRunningCount && running === undefined && repeated.length > 0 && sumBy(recent, owedMg) < usedMg / 2;
}

/** The ended prints that the report may settle. */
function settledBy(
  recent: readonly Print[],
  running: Print | undefined,
  report: UnclaimedReport,
): readonly Print[] {
  const { usedMg, spool, isRunningCount } = report;
  const owing = recent.filter((print) => owedMg(print) > 0);
  if (running !== undefined) {
    // The usual report is a few seconds of the running print. Only one that is about as large as an earlier print is late.
    const cutOff = owing.filter(
      (print) => isCutOff(print) && !isMatch(totalMg(print.reports.spools), print.usedMg),
    );
    const [latest] = cutOff;
    if (latest === undefined) return [];
    // Shops repeat a part, so the running print's weight decides only where the spool does not.
    const isWhole = isMatch(usedMg, sumBy(running.materials, 'weightMg')) && !hasCharged(latest, spool);
    const isLate = usedMg >= 0.9 * owedMg(latest) && !isWhole;
    return isLate && isRunningCount && deductedMg(running, spool) === 0 ? cutOff : [];
  }
  if (isRunningCount) return recent;
  // Any other client may be telling of something else, unless the amount is that of the last prints.
  let sumMg = 0;
  const last = owing.findIndex((print) => isMatch(usedMg, (sumMg += owedMg(print))));
  return owing.slice(0, last + 1);
}

/** Returns what is left of the report. */
function settle(
  draft: Draft,
  prints: readonly Print[],
  report: UnclaimedReport,
  isIdle: boolean,
): UnclaimedReport {
  let left = report;
  const shares = prints.map((print) => {
    const mg = dueMg(print, figuresOf(print), left);
    left = without(left, mg);
    return { print, mg };
  });
  for (const [n, { print, mg: settledMg }] of shares.entries()) {
    const settled = withReport(print, { ...report, usedMg: settledMg, deductedMg: 0 });
    const mayGrow = isIdle && (settledMg > 0 || n === 0 || print.reports.spools.length === 0);
    const extraMg = mayGrow ? surplusMg(settled, figuresOf(print), left, settledMg > 0) : 0;
    left = without(left, extraMg);
    const mg = settledMg + extraMg;
    const last = { spool: report.spool, usedMg: report.usedMg };
    // Nothing but a repeat has exactly the amount of a report that was most of a print.
    const isLarge = settledMg > totalMg(figuresOf(print)) / 2;
    const marked = isLarge ? { ...print, reports: { ...print.reports, last } } : print;
    if (mg > 0) addToEnded(draft, marked, { ...report, usedMg: mg, deductedMg: mg });
  }
  return left;
}

/** Adds a report, already deducted from its spool, to a known print. */
export function addToPrint(draft: Draft, print: Print, report: SpoolReport): void {
  (print.outcome === 'running' ? addToRunning : addToEnded)(draft, print, report);
}

function addToEnded(draft: Draft, print: Print, report: SpoolReport): void {
  claimUse(draft, report.spool, report.deductedMg, draft.at);
  const own = ownFigures(print);
  const next = withReport(print, { ...report, deductedMg: 0 });
  if (own === null) draft.put('prints', next);
  else bookWithReports(draft, print, next, own);
}

/** Adds a report to a running print, and reduces its reservation by what has left the spool. */
function addToRunning(draft: Draft, print: Print, report: SpoolReport): void {
  if (report.usedMg === 0) return;
  const next = withReport({ ...print, reports: { ...print.reports, cameWhileRunning: true } }, report);
  if (print.outside === null) setMaterials(draft, next, lessReports(next, materialsAsPlanned(print)));
  else draft.put('prints', next);
}

/** Call once a client has put `mg` back on a spool, so that a print does not refund it again. */
export function retract(draft: Draft, printer: Id, spool: Id, mg: number, at: number): void {
  const running = printUnderWay(draft.get('printers', printer), (id) => draft.get('prints', id));
  const takenMg = running ? Math.min(mg, deductedMg(running, spool)) : 0;
  if (running) addToRunning(draft, running, { spool, at, usedMg: -takenMg, deductedMg: -takenMg });
  const unclaimed = unclaimedOn(draft, printer);
  const last = unclaimed.findLast((one) => one.spool === spool);
  setUnclaimed(
    draft,
    printer,
    unclaimed.map((one) => (one === last ? without(one, mg - takenMg) : one)),
  );
}
