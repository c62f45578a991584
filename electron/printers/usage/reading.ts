/** Turns the track of a run and the plan of its file into figures. Pure. See docs/development/filament.md. */
import { OFFLINE_REPORT } from '#shared/contract/printer-status.ts';
import type { LiveState, Printer } from '#shared/domain/model.ts';
import {
  type Figure,
  MAX_FIGURES,
  type Reading,
  type Source,
  type Stretch,
  type Track,
} from '#shared/domain/prints/usage-schema.ts';
import { isUncertain, worstSource } from '#shared/domain/prints/usage.ts';
import { MAX_MG } from '#shared/domain/quantities.ts';
import { sum } from '#shared/lib/arrays.ts';
import { flowAt, knownObjects } from '../../files/usage/profile.ts';
import { countedMm, durationOf, measure, placeOf, type Stop, stopOf } from './ending.ts';
import { type Feed, feedsOf, slotsOf } from './feeds.ts';
import { isPastLastLayer } from './last-layer.ts';
import { extruded, mgPerMm, type Plan, totalMm } from './plan.ts';
import { follow, shareOf } from './track.ts';

/**
 * A reading counts as estimated if more than these shares of the whole print are uncertain, in the amount used or in
 * its split between spools.
 */
const MAX_OPEN_AMOUNT = 0.01;
const MAX_OPEN_SPLIT = 0.025;
/** About 30 kg. A greater length is a printer's mistake. */
const MAX_LENGTH_MM = 10_000_000;
/** The assumed rate of extrusion (about 10 g an hour) when only a run's duration is known. */
const USUAL_MM_PER_SECOND = 0.93;

/** `isFinal` is false while more may yet be learnt of the file. */
export type Basis = Readonly<{ shop: LiveState; printer: Printer; plan: Plan; isFinal: boolean }>;

const worst = (...sources: Source[]) => worstSource(sources.map((source) => ({ source })));

/** The figures of a run that is over. They include the track as long as a later source could improve them. */
export function finalReading(track: Track, basis: Basis): Reading {
  const { end } = track;
  const isWhole = end !== null && end.kind !== 'done' && isPastLastLayer(track, basis.plan);
  const reading: Reading = isWhole
    ? { ...evaluate({ ...track, end: { ...end, kind: 'done' } }, basis), isWhole }
    : evaluate(track, basis);
  const isSure =
    !track.hasGap && !isUncertain(worstSource(reading.usage)) && reading.duration?.source === 'measured';
  if (!basis.isFinal) return { ...reading, track, provisional: true };
  if (!isSure) return { ...reading, track };
  return track.skipped.length > 0 ? { ...reading, skipped: track.skipped } : reading;
}

/** The figures so far, for use if the print has to be ended without a final report from the printer. */
export function checkpointOf(track: Track, basis: Basis): Reading {
  const sample = { report: OFFLINE_REPORT, ending: 'done', at: track.seenAt ?? 0, previous: null } as const;
  const asEstimate = (reading: Reading) => ({
    usage: reading.usage.map((figure) => ({ ...figure, source: worst(figure.source, 'estimated') })),
    duration: reading.duration && {
      ...reading.duration,
      source: worst(reading.duration.source, 'estimated'),
    },
  });
  const now = evaluate({ ...track, end: null }, basis);
  const whole = evaluate(follow({ ...track, end: null }, sample), {
    ...basis,
    plan: completed(track, basis.plan).plan,
  });
  return { ...now, ...asEstimate(now), ifDone: asEstimate(whole), track };
}

/** Returns the plan or, if the file is unknown, a substitute made from the filament counter or the duration. */
function completed(track: Track, plan: Plan): Readonly<{ plan: Plan; source: Source }> {
  if (plan.filaments.length > 0) return { plan, source: plan.isGuess ? 'estimated' : 'measured' };
  const stop = stopOf(track, plan);
  const unstated = { tool: 0, material: null, colourHex: null, weightMg: null };
  const planFor = (mm: number) => ({
    ...plan,
    filaments: [{ ...unstated, lengthMm: mm / (stop.place || 1) }],
  });
  const { mm = 0, earlierMm = 0, leap = null } = track.counter ?? {};
  const hasLeapt = countedMm(track, planFor(Math.max(0, mm + earlierMm - (leap?.mm ?? 0)))) === null;
  const countMm = mm + earlierMm - (hasLeapt ? (leap?.mm ?? 0) : 0);
  if (countMm <= 0 || countMm > MAX_LENGTH_MM)
    return { plan: planFor(durationOf(track, plan, stop).seconds * USUAL_MM_PER_SECOND), source: 'unknown' };
  return {
    plan: planFor(countMm),
    source: track.hasGap || hasLeapt || earlierMm > 0 ? 'estimated' : 'measured',
  };
}

function evaluate(track: Track, { shop, printer, plan: given }: Basis): Reading {
  const { plan, source: planSource } = completed(track, given);
  const byPosition = stopOf(track, plan);
  const measured = planSource === 'unknown' ? null : measure(track, plan, byPosition);
  const stop = measured ?? byPosition;
  const { uses, isOpen } = tally(track, plan, stop, shop, printer);

  const skipped = (track.stretches.at(-1)?.skipped ?? []).flatMap((index) => track.skipped[index] ?? []);
  const isPlain =
    (track.end?.kind === 'done' || (measured !== null && plan.filaments.length === 1)) &&
    uses.length <= plan.filaments.length &&
    track.skipped.length === 0 &&
    track.stretches.every(({ restart, flow }) => !restart && (flow ?? 1) === (track.stretches[0]?.flow ?? 1));
  const isRough = plan.profile
    ? knownObjects(plan.profile, track.skipped).length < track.skipped.length
    : !isPlain && stop.place > 0;
  // If nobody saw the run, the file on the printer may have been replaced since.
  const isContradicted =
    track.seenAt === null && !measured && plan.parts === null && Boolean(track.counter?.mm);
  const hasUnknownTools = given.filaments.length === 0 && printer.loaded.filter(Boolean).length > 1;
  const isEstimate =
    isOpen ||
    isRough ||
    isContradicted ||
    hasUnknownTools ||
    track.inDoubt ||
    restsOnFlushing(plan, uses, measured);
  const source = worst(stop.source, planSource, isEstimate ? 'estimated' : 'measured');

  const usedMm = sum(uses.map(({ mm }) => mm));
  const fileMm = sum(extruded(plan, 0, stop.place).values());
  // Macros purge the same with or without skipped objects.
  const surplus = (measured?.factor ?? 1) - 1;
  const factor =
    1 + (surplus > 0 && skipped.length > 0 && usedMm > 0 ? (surplus * fileMm) / usedMm : surplus);
  const usage = uses.slice(0, MAX_FIGURES).flatMap(({ tool, slot, spool, mm, isGuess }): Figure[] => {
    const planned = plan.filaments.find((candidate) => candidate.tool === tool);
    if (planned === undefined) return [];
    const filament = shop.filaments.get(shop.spools.get(spool)?.filament);
    const perMm =
      measured || planned.weightMg === null
        ? mgPerMm(filament, planned)
        : planned.weightMg / (totalMm(plan, planned) || 1);
    const usedMg = Math.min(MAX_MG, Math.round(mm * factor * perMm));
    return [
      { tool, slot, spool, usedMg, source: isGuess && usedMg > 0 ? worst(source, 'estimated') : source },
    ];
  });
  const objects = Math.max(plan.objects ?? plan.parts ?? 0, skipped.length, 1);
  const skippedParts = Math.ceil((skipped.length * (plan.parts ?? objects)) / objects);
  return { usage, duration: durationOf(track, plan, stop), skippedParts };
}

type Use = Feed & { readonly tool: number; readonly isGuess: boolean; mm: number };

/** Whether the figures include enough of what the firmware is only thought to flush, and no count has confirmed it. */
function restsOnFlushing({ filaments }: Plan, uses: readonly Use[], measured: Stop | null): boolean {
  const hasChanged = new Set(uses.filter(({ mm }) => mm > 0).map(({ tool }) => tool)).size > 1;
  const flushMg = sum(filaments.map((filament) => filament.flushMg ?? 0));
  const weightMg = sum(filaments.map((filament) => filament.weightMg ?? 0));
  return measured === null && hasChanged && flushMg > weightMg * MAX_OPEN_AMOUNT;
}

/** A stretch's flow factor without the file's own, which firmware includes in the flow that it reports. */
function flowOf({ flow }: Stretch, { profile }: Plan, from: number, to: number): number {
  if (flow === null || profile === null) return flow ?? 1;
  const isFiles = [from, to].some((place) => Math.abs(flowAt(profile, place) - flow) < 0.005);
  return isFiles ? 1 : flow / flowAt(profile, (from + to) / 2);
}

/**
 * The millimetres by tool and feed, with at least one entry for each tool. A change between two reports is taken to lie
 * in the middle, and `isOpen` says whether that matters.
 */
function tally(track: Track, plan: Plan, stop: Stop, shop: LiveState, printer: Printer) {
  const spans = track.stretches.map((stretch, index, all) => {
    const isLastPass = !all.slice(index + 1).some(({ restart }) => restart);
    const at = (mark: Stretch['to']) =>
      Math.min(isLastPass ? stop.place : 1, placeOf(plan, mark) ?? stop.place);
    const from = at(stretch.from);
    const to = index === all.length - 1 ? stop.place : at(stretch.to);
    const skipped = stretch.skipped.flatMap((name) => track.skipped[name] ?? []);
    return { index, stretch, from, to: Math.max(from, to), skipped, flow: flowOf(stretch, plan, from, to) };
  });
  const places = spans.map(({ from }) => from);
  const mapping = printer.connection?.machine.toolMapping ?? 'fixed';
  const { feeds, guessed } = feedsOf(track, plan, places, slotsOf(shop, printer), mapping);
  type Span = (typeof spans)[number];
  const feedOf = ({ index }: Span, tool: number) => feeds[index]?.get(tool) ?? { slot: null, spool: null };
  const lengths = ({ skipped, flow }: Span, from: number, to: number) =>
    new Map([...extruded(plan, from, to, skipped)].map(([tool, mm]) => [tool, mm * flow]));

  const uses: Use[] = [];
  function add(span: Span, tool: number, mm: number) {
    const feed = feedOf(span, tool);
    const same = uses.find((use) => use.tool === tool && use.slot === feed.slot && use.spool === feed.spool);
    if (same) same.mm += mm;
    else uses.push({ ...feed, tool, mm, isGuess: guessed.has(tool) });
  }
  function addPart(span: Span, from: number, to: number) {
    for (const [tool, mm] of lengths(span, from, to)) if (mm > 0) add(span, tool, mm);
  }
  let openAmountMm = 0;
  let openSplitMm = 0;
  for (const span of spans) {
    const earlier = span.stretch.restart ? undefined : spans[span.index - 1];
    // If a flow factor or a skip was already in the first report, nobody saw when it was set.
    const before = earlier ?? { ...span, to: 0, ...(span.index === 0 && { skipped: [], flow: 1 }) };
    const old = lengths(before, before.to, span.from);
    const next = lengths(span, before.to, span.from);
    // Before anything is extruded, a printer may still show the last print's setup.
    const isFirst =
      earlier !== undefined && uses.length === 0 && shareOf(span.stretch.from) <= MAX_OPEN_SPLIT;
    const middle = isFirst ? before.to : (before.to + span.from) / 2;
    addPart(before, before.to, middle);
    addPart(span, Math.max(middle, before.to), span.to);
    openAmountMm += Math.abs(sum(old.values()) - sum(next.values()));
    for (const [tool, mm] of old) {
      const [from, to] = [before, span].map((moment) => {
        const { slot } = feedOf(moment, tool);
        return String([slot, moment.stretch.spools[(slot ?? 0) - 1] ?? '?']);
      });
      if (from !== to) openSplitMm += mm;
    }
  }
  const [first] = spans;
  const unused = plan.filaments.filter(({ tool }) => !uses.some((use) => use.tool === tool));
  for (const { tool } of unused) if (first) add(first, tool, 0);
  const wholeMm = sum(extruded(plan, 0, 1).values());
  return {
    uses: uses.toSorted((a, b) => a.tool - b.tool),
    isOpen: openAmountMm > wholeMm * MAX_OPEN_AMOUNT || openSplitMm > wholeMm * MAX_OPEN_SPLIT,
  };
}
