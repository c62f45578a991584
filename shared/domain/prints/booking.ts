/**
 * The only place that sets an ended print's figures, and adds it to its printer's hours.
 * See docs/development/filament.md.
 */
import { distinct, sumBy } from '../../lib/arrays.ts';
import { skipLaterIntervals, updatePrintTime } from '../maintenance/print-time.ts';
import type { Print, PrintMaterial } from '../model.ts';
import { slotsIn } from '../slots/slots.ts';
import type { Draft } from '../state/draft.ts';
import { recountJobs, storePrint } from './assignment.ts';
import { postPrints } from './posting.ts';
import { type BookedFigure, type Figure, type Reading, type Source } from './usage-schema.ts';
import { isBetter, splitMg, withMaterialTotals, worstSource } from './usage.ts';
import { centsPerKgOf, ratesOf } from './prices.ts';
import { withReportedSpool } from './reports.ts';

/**
 * Stores an ended print, and replaces whatever it was charged so far with `figures`.
 * @param before the stored print, or undefined if it is new
 * @param next the print with its outcome, end and duration
 */
export function bookUsage(
  draft: Draft,
  before: Print | undefined,
  next: Print,
  figures: readonly Figure[],
): Print {
  const usage = withReportedSpool(next, figures).map((figure) =>
    priced(draft, next, figure, [...next.usage, ...(before?.usage ?? [])]),
  );
  const rates = next.rates ?? ratesOf(draft.get('printers', next.printer), draft.settings);
  const timeZone = next.timeZone ?? draft.settings.timeZone;
  const print = {
    ...next,
    ...withMaterialTotals(materialsFrom(next.materials, usage)),
    usage,
    rates,
    timeZone,
  };
  updatePrintTime(draft, before, print);
  skipLaterIntervals(draft, before, print);
  // If PrintRaft started the print, the handler that ends it counts its copy.
  const isCounted = before === undefined || (before.outcome === 'running' && before.outside === null);
  const isRecounted =
    !isCounted && (before.outcome !== print.outcome || before.substitute !== print.substitute);
  storePrint(draft, print);
  postPrints(draft);
  return isRecounted ? recountJobs(draft, before, print) : print;
}

/**
 * Adds a price and a material to a figure. If the print has been charged to this spool before, the earlier
 * price and material are kept.
 */
function priced(draft: Draft, print: Print, figure: Figure, booked: readonly BookedFigure[]): BookedFigure {
  const spool = draft.get('spools', figure.spool);
  const filament = draft.get('filaments', spool?.filament);
  const isSame = (sibling: Figure) =>
    sibling.spool === figure.spool && (spool !== undefined || sibling.tool === figure.tool);
  const { centsPerKg, material } = booked.find(isSame) ?? {
    centsPerKg: centsPerKgOf(spool, filament),
    material: filament?.material ?? materialWithoutSpool(draft, print, figure),
  };
  return { ...figure, spool: spool?.id ?? null, centsPerKg, material };
}

/** What a slot without a spool record holds, or else what the job asks for. Empty if neither is known. */
function materialWithoutSpool(
  draft: Draft,
  { printer, job, withoutSpool }: Print,
  { slot, tool }: Figure,
): string {
  if (!withoutSpool.includes(slot)) return '';
  const wanted = draft.get('jobs', job)?.materials.find((material) => material.tool === tool);
  return slotsIn(draft, printer)[(slot ?? 0) - 1]?.unrecorded?.material ?? wanted?.material ?? '';
}

const UNPLANNED = { spool: '', slot: null, weightMg: 0, byHand: undefined };

/** Converts the figures to materials, one for each tool. A tool that used nothing keeps its planned spool. */
function materialsFrom(planned: readonly PrintMaterial[], usage: readonly Figure[]): PrintMaterial[] {
  const tools = distinct([...planned, ...usage].map(({ tool }) => tool)).sort((a, b) => a - b);
  return tools.map((tool) => {
    const { weightMg, byHand, ...plan } = planned.find((material) => material.tool === tool) ?? UNPLANNED;
    const figures = usage.filter((figure) => figure.tool === tool);
    const { spool, slot } = figures.at(-1) ?? plan;
    return {
      tool,
      spool: spool ?? '',
      slot,
      weightMg,
      plannedMg: 0,
      usedMg: sumBy(figures, 'usedMg'),
      next: [],
      ...(byHand && { byHand }),
      earlier: figures.slice(0, -1).map((figure) => ({ spool: figure.spool ?? '', usedMg: figure.usedMg })),
    };
  });
}

/** Replaces an ended print's figures and duration where `reading` has better ones. */
export function improveUsage(draft: Draft, stored: Print, reading: Reading): void {
  // An estimate that was made with the file replaces one that was made without it.
  const offeredSource = worstSource(reading.usage);
  const isSuperseded = ({ source }: Figure) =>
    stored.reading?.provisional === true &&
    !reading.provisional &&
    source === 'estimated' &&
    offeredSource === source;
  const usage = stored.usage.map((figure) =>
    inToolOf(reading, isSuperseded(figure) ? { ...figure, source: 'unknown' } : figure),
  );
  const print = { ...stored, usage };
  const tools = distinct([...print.usage, ...reading.usage].map(({ tool }) => tool)).sort((a, b) => a - b);
  const figures = tools.flatMap((tool) => {
    const old = print.usage.filter((figure) => figure.tool === tool);
    const offered = reading.usage.filter((figure) => figure.tool === tool);
    const source = worstSource(offered.length > 0 ? offered : reading.usage);
    // A new tool is added only if no person has entered grams, since those may already include it.
    if (old.length === 0)
      return !print.usage.some(isStated) && isBetter(source, worstSource(print.usage)) ? offered : [];
    return isBetter(source, worstSource(old)) ? improvedFiguresOfTool(old, offered, source) : old;
  });
  const isBetterTimed =
    reading.duration && isBetter(reading.duration.source, print.duration?.source ?? 'unknown');
  bookUsage(
    draft,
    stored,
    { ...stored, reading, duration: isBetterTimed ? reading.duration : print.duration },
    figures,
  );
}

/**
 * Moves a figure to the tool that fed from its slot. Until a run's file is read, all its figures have the same tool.
 */
function inToolOf({ usage }: Reading, figure: BookedFigure): BookedFigure {
  const tools = usage.flatMap(({ slot, tool }) => (slot !== null && slot === figure.slot ? tool : []));
  return tools.includes(figure.tool) ? figure : { ...figure, tool: tools[0] ?? figure.tool };
}

const isStated = ({ source }: Figure) => isBetter(source, 'measured');

/** Takes the printer's figures for one tool, but keeps the grams and the spools that came from a person. */
function improvedFiguresOfTool(
  old: readonly BookedFigure[],
  offered: readonly Figure[],
  source: Source,
): readonly Figure[] {
  if (!old.some((figure) => isStated(figure) || figure.spoolChosen)) return offered;
  if (old.length === offered.length && old.every(({ slot }, n) => slot === offered[n]?.slot))
    return old.map((figure, n) => {
      const better = offered[n] ?? figure;
      return isStated(figure)
        ? figure
        : { ...figure, ...better, spool: figure.spoolChosen ? figure.spool : better.spool };
    });
  const restMg = Math.max(0, sumBy(offered, 'usedMg') - sumBy(old.filter(isStated), 'usedMg'));
  return shareOut(old, (figure) => !isStated(figure), restMg, source);
}

/** Divides `mg` between the figures that `takes` selects, in proportion to their amounts. */
export function shareOut(
  figures: readonly Figure[],
  takes: (figure: Figure) => boolean,
  mg: number,
  source: Source,
): readonly Figure[] {
  const taking = figures.filter(takes);
  const shares = splitMg(
    mg,
    taking.map(({ usedMg }) => usedMg),
  );
  return figures.map((figure) =>
    takes(figure) ? { ...figure, usedMg: shares[taking.indexOf(figure)] ?? 0, source } : figure,
  );
}
