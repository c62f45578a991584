/** Matches a print that is ending with the reports that came before it ended. See docs/development/usage.md. */
import { sumBy } from '../../lib/arrays.ts';
import { DAY_MS, MINUTE_MS } from '../../lib/time.ts';
import { edit } from '../handler.ts';
import { claimUse } from '../journal/rows.ts';
import type { Print } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import type { Figure, SpoolReport, UnclaimedReport } from './usage-schema.ts';
import { dueMg, excessMg, hasGuess, surplusMg, totalMg, unreportedMg, withReport } from './reports.ts';

/** How long a Spoolman report may trail the extrusion that it counts. */
export const REPORT_DELAY_MS = MINUTE_MS;
/** How long before its recorded start an outside print may have begun, and a print that a person records. */
const EARLY_MS = 10 * MINUTE_MS;
const RECORDED_LATE_MS = DAY_MS;
const MAX_UNCLAIMED = 20;

export const unclaimedOn = (draft: Draft, printer: Id): readonly UnclaimedReport[] =>
  draft.get('printers', printer)?.unclaimed ?? [];

export function setUnclaimed(draft: Draft, printer: Id, reports: readonly UnclaimedReport[]): void {
  const unclaimed = reports.filter(({ usedMg }) => usedMg > 0).slice(-MAX_UNCLAIMED);
  if (unclaimed.length + unclaimedOn(draft, printer).length > 0)
    edit(draft, 'printers', printer, { unclaimed });
}

/** Whether two amounts are close enough to be the same print's. */
export const isMatch = (mg: number, expectedMg: number): boolean =>
  Math.abs(mg - expectedMg) <= 0.1 * expectedMg;

/** Returns what is left of a report once `mg` of it belongs to a print. */
export const without = <R extends SpoolReport>(report: R, mg: number): R => ({
  ...report,
  usedMg: report.usedMg - mg,
  deductedMg: Math.max(0, report.deductedMg - mg),
});

/**
 * Returns the print with the reports that are its own, none of them deducted any more. The others are left with its
 * printer.
 * @param ending the print with its outcome and end
 */
export function claimReports(draft: Draft, ending: Print, own: readonly Figure[]): Print {
  const { printer, reports, outside } = ending;
  if (outside?.imported) return ending;
  if (outside !== null) releaseExcess(draft, printer);
  // These reports came after the print had really ended, so they may cover what happened afterwards.
  const isLate = ({ at }: SpoolReport) => at > (ending.endedAt ?? Infinity) + REPORT_DELAY_MS;
  const { unclaimed, ...claimed } = claim(
    { ...ending, reports: { ...reports, spools: reports.spools.filter((one) => !isLate(one)) } },
    own,
    [
      ...unclaimedOn(draft, printer),
      ...reports.spools.filter(isLate).map((one) => ({ ...one, isRunningCount: true })),
    ],
  );
  let { print } = claimed;

  const [largest] = print.reports.spools.toSorted((a, b) => b.usedMg - a.usedMg);
  const mg = Math.min(excessMg(print, own), largest?.usedMg ?? 0);
  if (largest !== undefined && mg > 0) {
    // If the print has a count or a person's figure, the excess may as well be a repeated report as real use.
    const deductedMg = hasGuess(print, own) ? Math.min(mg, largest.deductedMg) : 0;
    if (deductedMg > 0) print = withReport(print, { ...largest, usedMg: -mg, deductedMg: -deductedMg });
    // The excess may belong to later prints, which the printer's history has yet to show.
    if (deductedMg > 0 || mg > 0.1 * totalMg(own))
      unclaimed.push({ ...largest, usedMg: mg, deductedMg, isRunningCount: true });
  }
  return settleClaims(draft, print, unclaimed);
}

/** Takes excess reports from the printer's attempt. If it ended unnoticed, it was given the next run's reports too. */
function releaseExcess(draft: Draft, printer: Id): void {
  const print = draft.get('prints', draft.get('printers', printer)?.print ?? '');
  const last = print?.reports.spools.toSorted((a, b) => a.at - b.at).at(-1);
  if (!print?.attempt || last === undefined) return;
  const reportedMg = totalMg(print.reports.spools);
  const plannedMg = sumBy(print.materials, 'weightMg');
  if (reportedMg < plannedMg || isMatch(reportedMg, plannedMg)) return;
  const mg = Math.min(reportedMg - plannedMg, last.deductedMg);
  draft.put('prints', withReport(print, { ...last, usedMg: -mg, deductedMg: -mg }));
  const excess = { ...last, usedMg: mg, deductedMg: mg, isRunningCount: true };
  setUnclaimed(draft, printer, [...unclaimedOn(draft, printer), excess]);
}

/** Claims leftover reports for an ended print whose own figures have grown, since they may be the difference. */
export function claimLeftovers(draft: Draft, ended: Print, own: readonly Figure[]): Print {
  const isLeftover = ({ spool, at }: SpoolReport) =>
    ended.reports.spools.some((one) => one.spool === spool && one.at === at);
  const all = unclaimedOn(draft, ended.printer);
  if (!all.some(isLeftover)) return ended;
  const { print, unclaimed } = claim(ended, own, all, isLeftover);
  return settleClaims(draft, print, unclaimed);
}

/** Takes the reports that came once the print had begun, and only then earlier ones, from the latest back. */
function claim(
  print: Print,
  own: readonly Figure[],
  reports: readonly UnclaimedReport[],
  mayClaim: (report: SpoolReport) => boolean = () => true,
): Readonly<{ print: Print; unclaimed: UnclaimedReport[] }> {
  const isEarly = ({ at }: SpoolReport) => at < print.startedAt - REPORT_DELAY_MS;
  const order = [...reports.filter((one) => !isEarly(one)), ...reports.filter(isEarly).reverse()];
  const unclaimed = [...reports];
  for (const report of order.filter(mayClaim)) {
    const mg = claimableMg(print, own, report);
    if (mg > 0)
      print = withReport(print, { ...report, usedMg: mg, deductedMg: Math.min(mg, report.deductedMg) });
    unclaimed[reports.indexOf(report)] = without(report, mg);
  }
  return { print, unclaimed };
}

function settleClaims(draft: Draft, print: Print, unclaimed: readonly UnclaimedReport[]): Print {
  setUnclaimed(draft, print.printer, unclaimed);
  for (const { spool, deductedMg, at } of print.reports.spools) claimUse(draft, spool, deductedMg, at);
  const spools = print.reports.spools.map((one) => ({ ...one, deductedMg: 0 }));
  return { ...print, reports: { ...print.reports, spools } };
}

function claimableMg(print: Print, own: readonly Figure[], report: UnclaimedReport): number {
  const { startedAt, attempt, outside } = print;
  const isUncertainStart = attempt === null && report.deductedMg > 0;
  if (report.isRunningCount && report.at >= startedAt - (isUncertainStart ? EARLY_MS : 0)) {
    // The rest of an earlier print's reports must not make up for what this one's have lost.
    const { spools } = print.reports;
    const isForeign = spools.length > 0 && ![...own, ...spools].some(({ spool }) => spool === report.spool);
    if (isForeign && report.at < startedAt) return 0;
    const mg = dueMg(print, own, report);
    const settled = mg > 0 ? withReport(print, { ...report, usedMg: mg }) : print;
    // A guess does not grow by a purge that came before the print.
    return mg > 0 || report.at >= startedAt || totalMg([...own, ...print.reports.spools]) === 0
      ? mg + surplusMg(settled, own, without(report, mg), mg > 0)
      : 0;
  }
  const earliest = startedAt - (attempt ? 0 : outside ? EARLY_MS : RECORDED_LATE_MS);
  const isWhole = print.reports.spools.length === 0 && isMatch(report.usedMg, unreportedMg(print, own));
  return isWhole && report.deductedMg > 0 && report.at >= earliest ? report.usedMg : 0;
}
