/** Gives jobs to the printers that are free at one time. Dispatch, the agenda and the forecast all use it. */
import { isAutomatic } from '../domain/dispatch/rules.ts';
import type { Decision } from '../domain/dispatch/schema.ts';
import { keepColours } from '../domain/jobs/colours.ts';
import { isUnavailability, needsLoading } from '../domain/preflight/blockers.ts';
import { hasColour, isAllowed, reportsFilament } from '../domain/preflight/filament.ts';
import { mayAlreadyHold } from '../domain/preflight/options.ts';
import { allBlockers, mappedContent, preflight } from '../domain/preflight/preflight.ts';
import { canFeed } from '../domain/preflight/requirements.ts';
import { contentOf, reportedContent, type SlotState } from '../domain/printers/slot-states.ts';
import type { Id } from '../domain/text.ts';
import {
  addCopies,
  type Fit,
  type Model,
  type Need,
  type PrinterState,
  recolour,
  type SpoolState,
} from './model.ts';
import { changeCost, isNearlyEmpty, POINTS, Scorer } from './score.ts';

/** A spool to put into a slot, which counts from 1. With `link`, the printer reports that it may be there already. */
export type Load = Readonly<{ spool: Id; slot: number; replaces: Id | null; link?: true }>;

type Supply = Readonly<{ need: Need; spool: SpoolState; isLoaded: boolean }>;
/** A slot that reports the filament, although no spool in the records can be in it. A person has to add or choose one. */
type Unknown = Readonly<{ need: Need; slot: SlotState }>;
/** Each of the fit's needs is in `supplies` or in `unknown`. */
export type Match = Readonly<{
  printer: PrinterState;
  fit: Fit;
  supplies: readonly Supply[];
  unknown: readonly Unknown[];
  score: number;
}>;

/**
 * - `start`: only what `job.dispatch` accepts now.
 * - `prepare`: also what could start after a spool change, or once a slot's spool is known.
 * - `predict`: the same at a later time, when the records no longer apply.
 */
type Mode = 'start' | 'prepare' | 'predict';

/** An automatic printer is free for a manual start only when it has nothing else to do. */
const MANUAL_PENALTY = 10 * POINTS.waited;

export class Round {
  readonly #model: Model;
  readonly #mode: Mode;
  readonly #at: number;
  readonly #scorer: Scorer;

  constructor(model: Model, mode: Mode, at: number) {
    this.#model = model;
    this.#mode = mode;
    this.#at = at;
    this.#scorer = new Scorer(model.staffed, at);
  }

  /**
   * Pairs printers with jobs so that neither has a better partner left.
   * @param accept must `book` the match
   */
  *assign(printers: Iterable<PrinterState>, accept: (match: Match) => void): Generator<undefined, void> {
    const free = new Set(printers);
    for (const printer of free)
      while (free.has(printer)) {
        let match = this.#bestJob(printer, null);
        for (let previous; match !== null && match !== previous;) {
          previous = match;
          match = this.#bestPrinter(free, match);
          if (match !== previous) match = this.#bestJob(match.printer, match);
        }
        free.delete(match?.printer ?? printer);
        if (match !== null) accept(match);
        yield;
      }
  }

  /** Compares the match with the first job in the queue that the printer could start. Call it before `book`. */
  explain({ printer, fit, supplies }: Match): Decision {
    const first = [...printer.group.fits.values()].find((one) => this.#improve(printer, one, null)) ?? fit;
    const decision = this.#scorer.explain(fit, printer, first);
    if (decision !== null || first === fit) return decision ?? 'next';
    const skipped = this.#improve(printer, first, null);
    if (skipped !== null && hasOtherColour(skipped)) return 'colour';
    return supplies.some(({ spool }) => isNearlyEmpty(spool)) ? 'usesUpSpool' : 'due';
  }

  /** Records the print in the model, and returns the spool changes that it needs. */
  book(match: Match, startAt = this.#at): Load[] {
    const { printer, fit, supplies } = match;
    printer.servedOldest = this.#scorer.explain(fit, printer, fit) === 'waited';
    printer.again = null;
    printer.busyUntil = startAt + fit.ms;
    fit.work.waitingSince = startAt;
    addCopies(fit.work, -1);
    if (fit.work.waiting > 0) this.#keepColours(match);
    const loads = supplies.flatMap((supply) => (supply.isLoaded ? [] : load(match, supply)));
    for (const { need, spool } of supplies) {
      let { mg } = need;
      for (const source of [spool, ...feeding(printer, need)]) {
        if (source?.filament !== spool.filament) continue;
        const takenMg = Math.min(mg, source.leftMg);
        source.leftMg -= takenMg;
        mg -= takenMg;
      }
    }
    return loads;
  }

  /** Does to the model what starting the copy will do to its job. */
  #keepColours({ printer: { printer }, fit: { work }, supplies, unknown }: Match): void {
    const { facts } = this.#model;
    const { job } = work;
    if (job.materials.every(({ colourRequired, spool }) => colourRequired || spool !== null)) return;
    const supplied = (tool: number) => {
      const supply = supplies.find(({ need }) => need.tools.includes(tool));
      if (supply) return contentOf(supply.spool.filament);
      return reportedContent(unknown.find(({ need }) => need.tools.includes(tool))?.slot.tray);
    };
    // Among several loaded spools, it is preflight that chooses.
    const isDecided =
      this.#mode !== 'predict' && unknown.length === 0 && supplies.every(({ isLoaded }) => isLoaded);
    const content = isDecided ? mappedContent(facts, printer, preflight(facts, job, printer)) : supplied;
    const { variant } = facts.compatibility(job, printer).requirements;
    recolour(this.#model, work, keepColours(job, variant, '', content));
  }

  #bestJob(printer: PrinterState, best: Match | null): Match | null {
    for (const fit of printer.group.fits.values()) best = this.#improve(printer, fit, best) ?? best;
    return best;
  }

  #bestPrinter(printers: Iterable<PrinterState>, best: Match): Match {
    for (const printer of printers) {
      const fit = printer.group.fits.get(best.fit.work);
      if (fit !== undefined) best = this.#improve(printer, fit, best) ?? best;
    }
    return best;
  }

  /** Returns the match if it is possible and better than `best`. The costly checks come last. */
  #improve(printer: PrinterState, fit: Fit, best: Match | null): Match | null {
    const isManual = !fit.automatic && isAutomatic(printer.printer);
    if (isManual && this.#mode === 'start') return null;
    const toBeat = best?.score ?? -Infinity;
    let score = this.#scorer.score(fit, printer) - (isManual ? MANUAL_PENALTY : 0);
    if (score + POINTS.usesUpSpool <= toBeat) return null;

    const supplies: Supply[] = [];
    const unknown: Unknown[] = [];
    for (const need of fit.needs) {
      let spool = loadedSpool(printer, need, supplies);
      const isLoaded = spool !== undefined;
      if (spool === undefined) {
        if (this.#mode === 'start' || score - POINTS.spoolChange + POINTS.lastingChange <= toBeat)
          return null;
        const slot = this.#unknownSlot(printer, need, supplies, unknown);
        if (slot !== undefined) {
          unknown.push({ need, slot });
          if (!reportsColour(need, slot)) score -= POINTS.otherColour;
          continue;
        }
        if (!isReported(printer, need)) score -= changeCost(printer, need.requirement);
        spool = score > toBeat ? this.#spareSpool(printer, need, supplies) : undefined;
        if (spool === undefined) return null;
      }
      if (!need.requirement.get(spool)) score -= POINTS.otherColour;
      supplies.push({ need, spool, isLoaded });
    }
    const isReady = unknown.length === 0 && supplies.every(({ isLoaded }) => isLoaded);
    // The more of the remainder a print uses, the less is thrown away.
    const ending = isReady ? supplies.find(({ spool }) => isNearlyEmpty(spool)) : undefined;
    if (ending) score += POINTS.usesUpSpool * Math.min(1, ending.need.mg / (ending.spool.leftMg + 1));
    const match = { printer, fit, supplies, unknown, score };
    return score > toBeat && this.#isPermitted(match, isReady) ? match : null;
  }

  /** Asks preflight, which also protects the filament of other jobs. Callers choose the printers that are available. */
  #isPermitted({ printer: { printer }, fit, supplies, unknown }: Match, isReady: boolean): boolean {
    const { facts } = this.#model;
    const { job } = fit.work;
    if (this.#mode === 'predict') return facts.allocation.coversNextCopy(job);
    const chosen = isReady
      ? []
      : supplies.flatMap(({ need, spool }) => need.tools.map((tool) => ({ tool, spool: spool.id })));
    const result = preflight(facts, job, printer, { chosen: [...chosen, ...slotChoices(unknown)] });
    if (isReady && result.changes > 0) return false;
    return (this.#mode === 'start' ? allBlockers(result) : result.blockers).every(
      (blocker) =>
        isUnavailability(blocker) ||
        (!isReady && needsLoading(blocker)) ||
        (blocker.code === 'slotInDoubt' && unknown.some(({ slot }) => slot.label === blocker.slot)),
    );
  }

  /** Nothing is fetched for a filament that a slot reports, unless that gains the preferred colour. */
  #unknownSlot(printer: PrinterState, need: Need, supplies: readonly Supply[], taken: readonly Unknown[]) {
    if (this.#mode !== 'prepare' || !hasUnlinkedSlot(printer)) return undefined;
    const slots = printer.present.filter(
      (slot) =>
        !taken.some((other) => other.slot === slot) && reportsFilament(printer.printer, need.sample, slot),
    );
    const slot = slots.find((one) => reportsColour(need, one)) ?? slots[0];
    const spare = slot && this.#spareSpool(printer, need, supplies);
    if (slot === undefined || spare === undefined) return slot;
    const gainsColour = need.requirement.get(spare) === true && !reportsColour(need, slot);
    return gainsColour || reportedSlot(printer, need, spare) >= 0 ? undefined : slot;
  }

  /** Prefers the wanted colour, then what a slot reports, then the shelf, then the emptiest spool that lasts for the waiting work, or else the fullest. */
  #spareSpool(printer: PrinterState, need: Need, taken: readonly Supply[]) {
    const { requirement, mg } = need;
    const isSomeReported = isReported(printer, need);
    const wantedMg = printer.group.demand.get(requirement)?.mg ?? mg;
    let best: SpoolState | undefined;
    let [bestFlaws, bestGap] = [Infinity, Infinity];
    for (const [spool, isColour] of requirement) {
      const { holder, leftMg } = spool;
      const isUnreported = isSomeReported && reportedSlot(printer, need, spool) < 0;
      const isElsewhere = holder !== null && holder !== printer;
      const flaws =
        8 * Number(!isColour) +
        4 * Number(isUnreported) +
        2 * Number(isElsewhere) +
        Number(leftMg < wantedMg);
      const gap = Math.abs(leftMg - wantedMg);
      if (leftMg < mg || (flaws - bestFlaws || gap - bestGap) >= 0 || !isUsable(printer, spool, taken))
        continue;
      if (isElsewhere && (holder.busyUntil > this.#at || demandMs(holder, spool) > 0)) continue;
      [best, bestFlaws, bestGap] = [spool, flaws, gap];
    }
    return best;
  }
}

const isUsable = ({ printer }: PrinterState, spool: SpoolState, taken: readonly Pick<Supply, 'spool'>[]) =>
  !taken.some((supply) => supply.spool === spool) && isAllowed(printer, spool.filament);

/** What is in the slots that can feed a need. */
const feeding = ({ slots }: PrinterState, need: Need) =>
  need.slots === null ? slots : need.slots.map((slot) => slots[slot - 1]);

/** The index of a slot that may hold the spool without being linked to it, or -1. A spool is in one place only. */
const reportedSlot = ({ present, slots }: PrinterState, need: Need, spool: SpoolState) =>
  spool.holder !== null
    ? -1
    : present.findIndex(
        (slot, index) =>
          !slots[index] && canFeed(need, slot) && mayAlreadyHold(slot, spool.filament, spool.tag),
      );

function reportsColour({ sample: { entry } }: Need, { tray }: SlotState): boolean {
  const content = reportedContent(tray);
  return entry.colour === null || (content !== null && hasColour(entry.colour, content));
}

export const slotChoices = (unknown: readonly Unknown[]) =>
  unknown.flatMap(({ need, slot: { slot } }) => need.tools.map((tool) => ({ tool, slot })));

/** Whether the printer reports filament in a slot whose spool is not known. */
export const hasUnlinkedSlot = ({ present, slots }: PrinterState): boolean =>
  present.some(({ content }, index) => content !== null && !slots[index]);

/** Whether a suitable spool may only have to be linked. */
const isReported = (printer: PrinterState, need: Need) =>
  hasUnlinkedSlot(printer) &&
  [...need.requirement.keys()].some((spool) => reportedSlot(printer, need, spool) >= 0);

function loadedSpool(printer: PrinterState, need: Need, taken: readonly Pick<Supply, 'spool'>[]) {
  const { requirement, mg } = need;
  const slots = feeding(printer, need);
  let found: SpoolState | undefined;
  for (const spool of slots) {
    if (spool === undefined || !requirement.has(spool) || !isUsable(printer, spool, taken)) continue;
    // A printer continues on another spool of the same filament by itself.
    const leftMg = slots.reduce((sum, one) => sum + (one?.filament === spool.filament ? one.leftMg : 0), 0);
    if (leftMg < mg) continue;
    if (requirement.get(spool)) return spool;
    found ??= spool;
  }
  return found;
}

/** Whether a printer has enough of each filament for one copy. */
export function hasFilament(printer: PrinterState, { needs }: Pick<Fit, 'needs'>): boolean {
  const taken: Pick<Supply, 'spool'>[] = [];
  for (const need of needs) {
    const spool = loadedSpool(printer, need, taken);
    if (spool === undefined) return false;
    taken.push({ spool });
  }
  return true;
}

/** How much waiting work could use a spool on this printer. */
function demandMs({ printer, group }: PrinterState, spool: SpoolState): number {
  if (printer.state === 'maintenance') return 0;
  let total = 0;
  for (const [requirement, { ms, mg }] of group.demand)
    if (requirement.has(spool)) total += mg > spool.leftMg ? (ms * spool.leftMg) / mg : ms;
  return total;
}

/**
 * Uses a slot that reports the filament, or an empty one, or else replaces the spool with the least work ahead of it.
 * Preflight cannot choose here, since it knows neither the booked changes nor the waiting work.
 */
function load({ printer, supplies, unknown }: Match, { need, spool }: Supply): Load {
  const values = printer.present.map((slot, index) => {
    const [one, { content, tray }] = [printer.slots[index], slot];
    if (!canFeed(need, slot)) return Infinity;
    if (supplies.some((supply) => supply.spool === one) || unknown.some((other) => other.slot === slot))
      return Number.MAX_VALUE;
    // Changers cannot switch to a spool holder, and a person has to take out filament that has no record.
    return one ? demandMs(printer, one) : tray?.external ? -0.25 : content ? -0.5 : -1;
  });
  const reported = reportedSlot(printer, need, spool);
  const index = reported >= 0 ? reported : values.indexOf(Math.min(...values));
  const replaced = printer.slots[index];
  const { linked, inDoubt } = printer.present[index] ?? {};
  const doubted = inDoubt && linked ? linked.spool.id : null;
  if (replaced) replaced.holder = null;
  if (spool.holder) spool.holder.slots[spool.holder.slots.indexOf(spool)] = undefined;
  spool.holder = printer;
  printer.slots[index] = spool;
  return {
    spool: spool.id,
    slot: index + 1,
    replaces: replaced?.id ?? (doubted === spool.id ? null : doubted),
    ...(reported >= 0 && { link: true }),
  };
}

/** Whether the print would not have the colours that its job prefers. */
export const hasOtherColour = ({ supplies, unknown }: Match): boolean =>
  supplies.some(({ need, spool }) => !need.requirement.get(spool)) ||
  unknown.some(({ need, slot }) => !reportsColour(need, slot));
