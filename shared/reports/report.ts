/**
 * Builds reports from live and archived prints. The generators yield after each print or row, and the state must
 * not change until they return. docs/guide/reports.md defines the figures.
 */
import {
  type Figures,
  type Report,
  type ReportQuery,
  type ReportRow,
  type ReportScope,
  STOCK_ROW,
} from '../contract/reports.ts';
import { senderName } from '../domain/access/names.ts';
import { addCost, NO_COST } from '../domain/costing/costs.ts';
import { type Share, sharesOf } from '../domain/jobs/parts.ts';
import { isOwned } from '../domain/jobs/schema.ts';
import type { PrintCost } from '../domain/parts/lot-schema.ts';
import { MILLICENTS_PER_CENT } from '../domain/prints/prices.ts';
import { customerKey } from '../domain/jobs/search.ts';
import type { Job, Print, State } from '../domain/model.ts';
import { isUndoneStart } from '../domain/prints/lookup.ts';
import { nameOfPrint } from '../domain/prints/names.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { viewJob } from '../domain/jobs/figures.ts';
import { sumBy } from '../lib/arrays.ts';
import { compareNatural } from '../lib/strings.ts';
import { AlarmTally } from './alarms.ts';
import { allPrints } from './history.ts';
import { PeriodLedger } from './ledger.ts';
import { overlapMs, resolvePeriod, sameDayIn, type Span } from './period.ts';
import { portionOf } from './portion.ts';
import { measure, printingSpan } from '../domain/prints/cost.ts';
import { type Measured, type PrintingCosts, Tally } from './tally.ts';

const MAX_REASONS = 10;

/** A report with all its rows, unsorted. They are produced on demand, once. */
export type FullReport = Omit<Report, 'rows'> & Readonly<{ rows: Iterable<ReportRow> }>;

/** `key` replaces the usual comparison of names. */
type Label = Pick<ReportRow, 'id' | 'name'> & Readonly<{ key?: string }>;

const keyOf = ({ id, name, key }: Label) => key ?? id ?? name.toLowerCase();

/** Collects values by id, or else by name in any letter case. */
class Groups<T> extends Map<string, Label & T> {
  of(label: Label, create: () => T): T {
    const key = keyOf(label);
    const group = this.get(key) ?? { id: label.id, name: label.name, ...create() };
    this.set(key, group);
    return group;
  }
}

const named = (name: string): Label => ({ id: null, name });
const customerNamed = (name: string): Label => ({ ...named(name), key: customerKey(name) });
/** No customer has its key. */
const STOCK = { id: STOCK_ROW, name: 'Stock', key: '\n' } as const satisfies Label;
const newTally = () => ({ tally: new Tally() });
const newSum = () => ({ sum: 0 });
const largestFirst = (groups: Groups<{ sum: number }>) =>
  [...groups.values()].filter(({ sum }) => sum > 0).sort((a, b) => b.sum - a.sum);

export const jobOf = ({ jobs, archive }: State, { job }: Print): Job | undefined =>
  job === null ? undefined : (jobs.get(job) ?? archive.jobs.get(job));

function labelOf(shop: State, by: ReportScope['by'], print: Share): Label {
  const job = jobOf(shop, print);
  switch (by) {
    case 'printer':
      return { id: print.printer, name: shop.printers.get(print.printer)?.name ?? '' };
    case 'job':
      return { id: print.job, name: viewJob(shop, job)?.name ?? nameOfPrint(shop, print) };
    case 'customer':
      // A mixed plate's part that no job waits for goes to stock.
      return job?.stockKey || (print.member !== undefined && print.job === null)
        ? STOCK
        : customerNamed(job?.customer ?? '');
    case 'person': {
      const id = job?.submittedBy ?? null;
      return named(id === null ? print.operator : (senderName(shop, id) ?? id));
    }
  }
}

/** Groups a print's shares by row, so that a customer with three tags on one plate has one print. */
function byLabel(shop: State, by: ReportScope['by'], shares: readonly Share[]) {
  const rows: { label: Label; own: Share[] }[] = [];
  for (const share of shares) {
    const label = labelOf(shop, by, share);
    const row = rows.find((earlier) => keyOf(earlier.label) === keyOf(label));
    if (row) row.own.push(share);
    else rows.push({ label, own: [share] });
  }
  return rows;
}

function reasonsOf({ outcome, rejects, failureReason }: Print): Iterable<string> {
  if (rejects.length > 0) return new Set(rejects.map(({ reason }) => reason));
  return outcome === 'failed' ? [failureReason] : [];
}

/** When each printer was in service. The time of retirement is not stored, so the last print stands for it. */
function serviceSpans({ printers }: State, now: number) {
  return new Map(
    [...printers.values()].map(({ id, name, createdAt, retired }) => [
      id,
      { id, name, start: createdAt, end: retired ? createdAt : now, busyMs: 0 },
    ]),
  );
}

function utilisationOf(printers: readonly (Span & { busyMs: number })[], period: Span): number | null {
  const availableMs = sumBy(printers, (printer) => overlapMs(printer, period));
  return availableMs === 0 ? null : Math.min(1, sumBy(printers, 'busyMs') / availableMs);
}

/**
 * Converts printing from the ledger, which knows only that something is missing. That is taken to be what the period's
 * prints lack, or any kind if they lack nothing.
 */
function printingCosts({ filament, machine, energy, isComplete }: PrintCost, total: Figures): PrintingCosts {
  const amount = (millicents: number, { complete }: Figures['totalCost']) => ({
    cents: millicents / MILLICENTS_PER_CENT,
    complete: isComplete || (complete && !total.totalCost.complete),
  });
  return {
    materials: [amount(filament, total.materialCost)],
    machine: amount(machine, total.machineCost),
    energy: amount(energy, total.energyCost),
  };
}

/** Moves the printing of what each customer was sent, and of their failures, from the stock to them. */
function* chargeCustomers(ledger: PeriodLedger, groups: Groups<{ tally: Tally }>, total: Figures) {
  const stock = groups.of(STOCK, newTally).tally;
  for (const { order, entries } of ledger.charges()) {
    yield;
    const printed = entries.flatMap(({ printing }) => printing ?? []);
    if (order === undefined || printed.length === 0) continue;
    const cost = printed.reduce((sum, printing) => addCost(sum, printing), NO_COST);
    groups.of(customerNamed(order.customer), newTally).tally.charge(printingCosts(cost, total));
    stock.charge(printingCosts({ ...addCost(NO_COST, cost, -1), isComplete: true }, total));
  }
  const { prints, materialCost, machineCost, energyCost } = stock.figures();
  if (prints === 0 && [materialCost, machineCost, energyCost].every(({ cents }) => !cents))
    groups.delete(STOCK.key);
}

/** @param now epoch milliseconds */
export function* aggregate(shop: State, scope: ReportScope, now: number): Generator<undefined, FullReport> {
  const { by } = scope;
  const { timeZone, currency } = settingsOf(shop);
  const { span: period, steps, ...days } = yield* resolvePeriod(scope, timeZone, now);
  const series = steps.map((step) => ({ ...step, ...newTally() }));
  const printers = serviceSpans(shop, now);
  const total = new Tally();
  const groups = new Groups<{ tally: Tally }>();
  const materials = new Groups<{ sum: number }>();
  const reasons = new Groups<{ sum: number }>();
  const alarms = new AlarmTally();
  const ledger = by === 'customer' && scope.job === undefined ? new PeriodLedger(shop, period) : undefined;

  const count = (whole: Measured, shares: readonly Share[], job: Job | undefined, endedAt: number) => {
    const measured = portionOf(whole, shares);
    const { print } = measured;
    total.add(measured);
    alarms.add(print);
    series.findLast(({ start }) => start <= endedAt)?.tally.add(measured);
    const isStocked = ledger !== undefined && job !== undefined && isOwned(job);
    for (const { label, own } of byLabel(shop, by, shares)) {
      const { tally } = groups.of(label, newTally);
      const portion = portionOf(whole, own);
      tally.count(portion);
      (isStocked ? groups.of(STOCK, newTally).tally : tally).charge(portion);
    }
    for (const { material, usedMg } of print.usage) materials.of(named(material), newSum).sum += usedMg;
    for (const reason of reasonsOf(print)) reasons.of(named(reason), newSum).sum += 1;
  };

  for (const print of allPrints(shop)) {
    yield;
    ledger?.addPrint(print);
    const printer = printers.get(print.printer);
    const shares = sharesOf(print).filter((share) => share.job === (scope.job ?? share.job));
    if (printer === undefined || isUndoneStart(print) || shares.length === 0) continue;
    const endedAt = print.endedAt ?? now;
    printer.end = Math.max(printer.end, endedAt);
    // A printer's own history can begin before it was added.
    if (print.outside) printer.start = Math.min(printer.start, print.startedAt);
    const countsAt = sameDayIn(timeZone, endedAt, print.timeZone ?? timeZone);
    const isCounted = print.outcome !== 'running' && countsAt >= period.start && countsAt < period.end;
    if (!isCounted && (endedAt < period.start || Math.min(print.startedAt, endedAt) >= period.end)) continue;
    const job = jobOf(shop, print);
    const span = printingSpan(print, job, now);
    printer.busyMs += overlapMs(span, period);
    if (isCounted) count(measure(shop, print, span), shares, job, countsAt);
  }
  if (ledger) yield* chargeCustomers(ledger, groups, total.figures());

  const inService = [...printers.values()].filter((printer) => overlapMs(printer, period) > 0);
  // Idle printers get a row too.
  if (by === 'printer') for (const printer of inService) groups.of(printer, newTally);

  function* rows(): Generator<ReportRow> {
    for (const [key, { id, name, tally }] of groups) {
      const printer = by === 'printer' ? printers.get(key) : undefined;
      yield { id, name, ...tally.figures(printer && utilisationOf([printer], period)) };
    }
  }
  return {
    ...days,
    by,
    currency,
    total: total.figures(utilisationOf(inService, period)),
    rows: rows(),
    rowCount: groups.size,
    series: series.map(({ from, tally }) => ({ from, ...tally.figures() })),
    materials: largestFirst(materials).map(({ name, sum }) => ({ material: name, usedMg: sum })),
    reasons: largestFirst(reasons)
      .slice(0, MAX_REASONS)
      .map(({ name, sum }) => ({ reason: name, prints: sum })),
    alarms: alarms.figures(),
  };
}

/** Ascending, with unknown values first. */
function comparator(sort: ReportQuery['sort']): (a: ReportRow, b: ReportRow) => number {
  if (sort === 'name') return (a, b) => compareNatural(a.name, b.name);
  const valueOf = ({ [sort]: value }: ReportRow) =>
    typeof value === 'number' ? value : (value?.cents ?? -1);
  return (a, b) => valueOf(a) - valueOf(b);
}

/** Keeps the first `limit` rows in the requested order. Sorting all of them would be one long step. */
export function* selectRows(
  report: FullReport,
  { sort, order, limit }: ReportQuery,
): Generator<undefined, Report> {
  const compare = comparator(sort);
  const sign = order === 'asc' ? 1 : -1;
  const rows: ReportRow[] = [];
  const trim = () => rows.sort((a, b) => sign * compare(a, b)).splice(limit);
  for (const row of report.rows) {
    if (rows.push(row) >= 2 * limit) trim();
    yield;
  }
  trim();
  return { ...report, rows };
}
