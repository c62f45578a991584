/**
 * Weighs what Spoolman clients have reported for a print against the print's own figures, which come from its reading,
 * a person or the plan. See docs/development/filament.md.
 */
import { distinct, sumBy } from '../../lib/arrays.ts';
import { addTo } from '../../lib/maps.ts';
import { clamp } from '../../lib/numbers.ts';
import type { Id } from '../text.ts';
import { type BookedFigure, type Figure, MAX_FIGURES, type Source } from './usage-schema.ts';
import { countedMg, isBetter, isUncertain, split, worstSource } from './usage.ts';
import type { Print, SpoolUsage } from './schema.ts';

/** The share by which two counts of the same filament may differ, through retractions and assumed density. */
const TOLERANCE = 0.05;
/** Reports outside these shares of a guess are taken to be incomplete, or to cover more than the print. */
const MIN_PLAUSIBLE = 0.5;
const MAX_PLAUSIBLE = 1.5;
/** Replaces `MAX_PLAUSIBLE` if the printer's owner knows the file. */
const MAX_SURPLUS = 1.25;
/** Reports below this share of the plan replace it only as an estimate. */
const MIN_CONFIRMING = 0.75;

type Amount = Readonly<{ spool: Id | null; usedMg: number }>;

export const totalMg = (amounts: readonly Amount[]): number => sumBy(amounts, 'usedMg');
export const mgOn = (amounts: readonly Amount[], spool: Id | null): number =>
  totalMg(amounts.filter((one) => one.spool === spool));

/** Whether a figure may stand for some of this spool's filament. */
export const hasFed = (figure: Figure, spool: Id): boolean =>
  figure.spool === spool && (figure.usedMg > 0 || isUncertain(figure.source));

const isStated = ({ source }: Figure) => isBetter(source, 'measured');

/** Whether reports may replace the amount. Without a reading, a `computed` figure is only the plan. */
const isGuess = ({ reading }: Print, { source }: Figure) =>
  isBetter('computed', source) || (source === 'computed' && !reading?.usage.length);

export const hasGuess = (print: Print, own: readonly Figure[]) =>
  own.length === 0 || own.some((figure) => isGuess(print, figure));

/** The most that reports can plausibly say about the print. */
function maxPlausibleMg(print: Print, own: readonly Figure[]): number {
  const plannedMg = sumBy(print.materials, 'weightMg');
  const isBlind = plannedMg === 0 && own.every(({ source }) => source === 'unknown');
  const share = print.reading?.usage.length && plannedMg > 0 ? MAX_SURPLUS : MAX_PLAUSIBLE;
  return isBlind ? Infinity : Math.round(share * Math.max(plannedMg, totalMg(own)));
}

/** The figures to book. Their total is that of `own` or that of the print's reports, and never the sum. */
export function resolve(print: Print, own: readonly Figure[]): readonly Figure[] {
  // A lone entered weight says nothing about the spool, unlike a weighing or a recorded spool change.
  const fixed = own.filter((one) => one.source === 'weighed' || (isStated(one) && own.length > 1));
  const open = own.filter((one) => !fixed.includes(one));
  const reports = print.reports.spools.filter(
    ({ spool, usedMg }) => usedMg > 0 && !fixed.some((one) => one.spool === spool),
  );
  if (reports.length === 0 || (open.length === 0 && fixed.length > 0)) return own;

  const ownMg = totalMg(open);
  const reportedMg = totalMg(reports);
  // Whatever made a run vanish, such as a power cut, may have taken its last reports too.
  const hasVanished = print.outcome === 'unknown' || Boolean(print.attempt?.reason);
  const leastMg = hasVanished && worstSource(open) !== 'unknown' ? ownMg : MIN_PLAUSIBLE * ownMg;
  const isReplaced = hasGuess(print, open) && reportedMg >= leastMg;
  // Reports are lost, doubled and divided by amount, so they cannot confirm what the printer's owner has estimated.
  const isConfirmed = !print.reading?.usage.length && reportedMg >= MIN_CONFIRMING * ownMg;
  const source = isConfirmed && !hasVanished ? 'measured' : 'estimated';
  const sized = isReplaced ? scaled(open, Math.min(reportedMg, maxPlausibleMg(print, own)), source) : open;
  // Unless a filament changer sets the active spool, Moonraker stays on one through every change of slot or spool.
  const feeds = distinct(
    sized.filter(({ usedMg }) => usedMg > 0).map((one) => String([one.tool, one.slot, one.spool])),
  );
  const placed = reports.length < feeds.length ? sized : place(sized, bySpool(sized, reports));
  const figures = [...fixed, ...placed].sort((a, b) => a.tool - b.tool);
  return figures.length > MAX_FIGURES ? own : figures;
}

function scaled(figures: readonly Figure[], mg: number, source: Source): readonly Figure[] {
  if (figures.length === 0) return [{ tool: 0, slot: null, spool: null, usedMg: mg, source }];
  const shares = split(
    mg,
    figures.map(({ usedMg }) => usedMg),
  );
  return figures.map((figure, n) => ({ ...figure, usedMg: shares[n] ?? 0, source }));
}

/** Divides the figures' total between the spools. */
function bySpool(figures: readonly Figure[], reports: readonly Amount[]): readonly Amount[] {
  const mg = totalMg(figures);
  const share = (sharedMg: number, among: readonly Amount[]) =>
    split(
      sharedMg,
      among.map(({ usedMg }) => usedMg),
    ).map((usedMg, n) => ({ spool: among[n]?.spool ?? null, usedMg }));
  if (Math.abs(totalMg(reports) - mg) <= TOLERANCE * mg) return share(mg, reports);

  // Some reports were lost or doubled, so they only show that another spool fed in place of an unreported one.
  const others = reports.filter(({ spool }) => mgOn(figures, spool) === 0);
  if (others.length === 0) return figures;
  const spools = distinct(figures.map(({ spool }) => spool));
  const own = spools.map((spool) => ({ spool, usedMg: mgOn(figures, spool) }));
  const reported = own.filter(({ spool }) => mgOn(reports, spool) > 0);
  if (totalMg(reported) < mg) return [...reported, ...share(mg - totalMg(reported), others)];
  if (totalMg(reports) - totalMg(others) >= (1 - TOLERANCE) * mg) return figures;
  if (totalMg(reports) > mg) return share(mg, reports);
  return [...share(mg - totalMg(others), own), ...others];
}

/** Gives the figures these spools and amounts. Each keeps as much as it can on the spool that it has. */
function place(figures: readonly Figure[], amounts: readonly Amount[]): readonly Figure[] {
  const leftMg = new Map(amounts.map(({ spool }) => [spool, mgOn(amounts, spool)]));
  const take = (spool: Id | null, wantedMg: number) => {
    const usedMg = Math.min(wantedMg, leftMg.get(spool) ?? 0);
    addTo(leftMg, spool, -usedMg);
    return { spool, usedMg };
  };
  const kept = figures.map((figure) => ({ figure, parts: [take(figure.spool, figure.usedMg)] }));
  return kept.flatMap(({ figure, parts }) => {
    const distance = (mg: number) => Math.abs(mg - figure.usedMg + totalMg(parts));
    for (const [spool] of [...leftMg].sort((a, b) => distance(a[1]) - distance(b[1])))
      parts.push(take(spool, figure.usedMg - totalMg(parts)));
    const used = parts.filter(({ usedMg }) => usedMg > 0);
    return used.length === 0 ? [figure] : used.map((part) => ({ ...figure, ...part }));
  });
}

const amountsOf = (figures: readonly Figure[]) =>
  JSON.stringify(figures.map(({ tool, spool, usedMg }) => [tool, spool, usedMg]));

/**
 * An ended print's figures without its reports. Null once a person has checked or changed the booked ones, which reports
 * then leave alone.
 */
export function ownFigures(print: Print): readonly BookedFigure[] | null {
  const { usage, reports, reviewed } = print;
  if (reviewed || usage.some(({ spoolChosen }) => spoolChosen)) return null;
  // Reports name no slot. They have left these figures alone, for a correction that has been undone since.
  const isUntouched = reports.own.length === 0 && usage.some(({ slot }) => slot !== null);
  if (reports.spools.length === 0 || isUntouched) return usage;
  const stated = (figures: readonly Figure[]) => amountsOf(figures.filter(isStated));
  return stated(resolve(print, reports.own)) === stated(usage) ? reports.own : null;
}

/**
 * The print's reports once an undo has given it `usage` again. If they were first weighed against the correction, its
 * figures are no longer the print's own.
 */
export function reportsAfterUndo(print: Print, usage: Print['usage']): Print['reports'] {
  const { reports } = print;
  const booked = amountsOf(resolve(print, reports.own));
  const isStale = reports.own.length > 0 && booked === amountsOf(print.usage) && booked !== amountsOf(usage);
  return isStale ? { ...reports, own: usage } : reports;
}

/** What the print was charged, or would be, and no report has covered. */
export const unreportedMg = (print: Print, own: readonly Figure[]): number =>
  Math.max(0, totalMg(own) - totalMg(print.reports.spools));

/** How many mg of a report can be the unreported part of the print. */
export function dueMg(print: Print, own: readonly Figure[], { spool, usedMg }: Amount): number {
  // Reports for another spool may have been an earlier print's.
  const owedMg = Math.max(unreportedMg(print, own), mgOn(own, spool) - mgOn(print.reports.spools, spool));
  const isKnown = [...own, ...print.reports.spools].some((one) => one.spool === spool);
  // A little from another spool is more likely the purge after loading it.
  const isCredible = owedMg > TOLERANCE * totalMg(own) && usedMg >= MIN_PLAUSIBLE * owedMg;
  return isKnown || isCredible ? Math.min(usedMg, owedMg) : 0;
}

/**
 * How much of the rest of a report still belongs to the print, because the print's own figures were too low.
 * @param isSettled whether the same report has just covered those figures
 */
export function surplusMg(print: Print, own: readonly Figure[], left: Amount, isSettled: boolean): number {
  const { spools } = print.reports;
  const mostMg = roomMg(print, own);
  if (hasGuess(print, own)) {
    const isKnown = [...own, ...spools].some(({ spool }) => spool === left.spool);
    const isUnknown = totalMg(own) + totalMg(spools) === 0 && own.every(({ spool }) => spool === null);
    const isFirst = spools.length === 0 && totalMg(own) === 0;
    const isPlausible = (isKnown || isUnknown || isSettled) && (left.usedMg <= mostMg || isFirst);
    return isPlausible ? Math.min(left.usedMg, Math.max(0, mostMg)) : 0;
  }
  const limitMg = own.some(({ source }) => source === 'entered') ? mostMg : (TOLERANCE / 2) * totalMg(own);
  return isSettled && left.usedMg <= limitMg ? left.usedMg : 0;
}

/** How much more reports can plausibly say about a print whose figures are a guess. */
export const roomMg = (print: Print, own: readonly Figure[]): number =>
  maxPlausibleMg(print, own) - totalMg(print.reports.spools);

/** Adds to the print's reports for a spool. A negative amount takes some back. */
export function withReport(print: Print, { spool, usedMg }: SpoolUsage): Print {
  const others = print.reports.spools.filter((one) => one.spool !== spool);
  const sum = { spool, usedMg: reportedOn(print, spool) + usedMg };
  return { ...print, reports: { ...print.reports, spools: sum.usedMg > 0 ? [...others, sum] : others } };
}

export const reportedOn = ({ reports }: Print, spool: Id | null): number => mgOn(reports.spools, spool);

/** A running print's materials with the reservations that its reports have used up. */
export function materialsAsPlanned(print: Print): Print['materials'] {
  return print.materials.map((material) => {
    const { spool, weightMg, usedMg, plannedMg, next } = material;
    const releasedMg = Math.max(0, weightMg - usedMg - plannedMg - sumBy(next, 'plannedMg'));
    return { ...material, plannedMg: plannedMg + Math.min(releasedMg, reportedOn(print, spool)) };
  });
}

/** Reduces the reservations of a running print's materials by what its reports have deducted beyond their usage. */
export function lessReports(print: Print, materials: Print['materials']): Print['materials'] {
  const leftMg = new Map(print.reports.spools.map((one) => [one.spool, one.usedMg]));
  for (const material of materials) addTo(leftMg, material.spool, -countedMg(material));
  return materials.map((material) => {
    const mg = clamp(leftMg.get(material.spool) ?? 0, 0, material.plannedMg);
    addTo(leftMg, material.spool, -mg);
    return { ...material, plannedMg: material.plannedMg - mg };
  });
}

/**
 * Whether a client has reported a spool other than those that the records had in the printer. Where they had none, it is
 * believed if it reported one during the print. Otherwise, only the amount says that the reports are this print's.
 */
export function disputesSpool({ usage, reports: { own, spools, cameWhileRunning } }: Print): boolean {
  if (usage.some(({ spoolChosen }) => spoolChosen)) return false;
  const others = spools.filter(({ spool }) => !own.some((one) => hasFed(one, spool)));
  const isClear = cameWhileRunning === true && spools.length === 1;
  const isInQuestion = own.some(({ spool, slot }) => spool !== null || (slot !== null && !isClear));
  return isInQuestion && totalMg(others) > TOLERANCE * totalMg(spools);
}
