/** Gives jobs to the printers that are free at one time. The simulation is a series of such rounds. */
import { isAutomatic } from '../domain/machines/confirmation.ts';
import type { Decision } from '../domain/dispatch/schema.ts';
import { keepColours } from '../domain/jobs/colours.ts';
import type { Job } from '../domain/model.ts';
import { isUnavailability, needsLoading } from '../domain/preflight/blockers.ts';
import { mappedContent, preflight } from '../domain/preflight/preflight.ts';
import type { Blocker } from '../domain/preflight/schema.ts';
import { contentOf } from '../domain/machines/slot-states.ts';
import { getOrAdd } from '../lib/maps.ts';
import { afterPrint } from './availability.ts';
import { hasLongQueue, measureSlack } from './deadlines.ts';
import { isQuestion, sensorBlockers } from './explain.ts';
import { isWithin, nextWithin } from './hours.ts';
import { type Fit, type Model, type PrinterState, type SpoolState, takeParts } from './model.ts';
import { betterForRest, leavesRest } from './last-plates.ts';
import { followingWork } from './night.ts';
import { sharePlate } from './sharing.ts';
import { isNearlyEmpty, POINTS, Scorer } from './score.ts';
import { shortlistOf, type Shortlists } from './shortlists.ts';
import { Spares } from './spares.ts';
import {
  feeding,
  hasFilament,
  hasOtherColour,
  load,
  type Load,
  loadedSpool,
  type Match,
  type Supply,
} from './supply.ts';
import { mixOf } from './mixing.ts';
import { sumBy } from '../lib/arrays.ts';

/**
 * - `start`: only what `job.dispatch` accepts now.
 * - `prepare`: also what could start after a spool change.
 * - `predict`: the same at a later time, when the records no longer apply. At night, it changes no spool of a
 *   printer that has cleared its own plate.
 */
type Mode = 'start' | 'prepare' | 'predict';

export class Round {
  readonly #model: Model;
  readonly #mode: Mode;
  readonly #at: number;
  readonly #scorer: Scorer;
  readonly #isStaffed: boolean;
  /** Caches, for each printer, whether a job that is not for stock could use it with a person's help. */
  readonly #isWanted = new Map<PrinterState, boolean>();
  readonly #spares = new Map<PrinterState, Spares>();
  readonly #shortlists: Shortlists | undefined;

  /** @param shortlists lets the round choose roughly from a long queue */
  constructor(model: Model, mode: Mode, at: number, shortlists?: Shortlists) {
    this.#shortlists = shortlists;
    this.#model = model;
    this.#mode = mode;
    this.#at = at;
    this.#scorer = new Scorer(model.staffed, at, shortlists !== undefined);
    this.#isStaffed = isWithin(model.staffed, at);
  }

  /**
   * Pairs printers with jobs so that neither has a better partner left.
   * @param accept called with each match, which it must `book`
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
        match &&= this.#withBetterPlate(free, match);
        free.delete(match?.printer ?? printer);
        if (match !== null) accept(match);
        yield;
      }
  }

  /** Compares the match with the first job in the queue that the printer could start. Call it before `book`. */
  explain({ printer, fit, supplies }: Match): Decision {
    const first =
      printer.group.fits.values().find((candidate) => this.#improve(printer, candidate, null)) ?? fit;
    const decision = this.#scorer.explain(fit, printer, first);
    if (decision !== null || first === fit) return decision ?? 'next';
    const skipped = this.#improve(printer, first, null);
    if (skipped !== null && hasOtherColour(skipped)) return 'colour';
    if (skipped !== null && this.#nightLoss(skipped) > this.#nightLoss({ printer, fit, supplies }))
      return 'overnight';
    return supplies.some(({ spool }) => isNearlyEmpty(spool)) ? 'usesUpSpool' : 'due';
  }

  /** What would keep an automatic printer from starting the match, once it is ready and loaded. Call it before `book`. */
  lacks(match: Match): readonly Blocker[] {
    const { fit, supplies } = match;
    if (!fit.automatic || this.#mode === 'start') return [];
    if (this.#mode === 'prepare') return this.#check(match).lacks;
    // Of a later start, only this is known already: nobody has said what a slot holds.
    const isUndescribed = supplies.some(({ spool }) => spool.filament.material === '');
    return isUndescribed ? this.#check(match).lacks.filter(isQuestion) : [];
  }

  /** Records the print in the model, and returns the spool changes that it needs. */
  book(match: Match): Load[] {
    const { printer, fit, supplies } = match;
    printer.servedOldest = this.#scorer.explain(fit, printer, fit) === 'waited';
    printer.again = null;
    printer.lastJob = fit.work.job.id;
    const mix = mixOf(this.#model, match, this.#at);
    printer.mix = mix;
    printer.busyUntil = this.#at + fit.ms + mix.ms;
    Object.assign(printer, afterPrint(this.#model.staffed, printer, printer.busyUntil, fit.ejects));
    this.#isWanted.clear();
    this.#spares.clear();
    fit.work.waitingSince = this.#at;
    fit.work.order.isStarted = fit.work.job.order !== null;
    const isLast = fit.jobPlate.partsPerPlate >= fit.work.waiting;
    const served = sharePlate(this.#model, match, isLast ? fit.work.job : this.#withColours(match));
    for (const { work, parts } of mix.others) takeParts(this.#model, work, parts, work.job);
    printer.sharedWith = [...served, ...mix.others.map(({ work }) => work.job.id)];
    const growth = mix.mg > 0 ? 1 + mix.mg / sumBy(fit.jobPlate.materials, 'weightMg') : 1;
    const loads = supplies.flatMap((supply) => (supply.isLoaded ? [] : load(match, supply)));
    for (const { need, spool } of supplies) {
      let mg = need.mg * growth;
      for (const source of [spool, ...feeding(printer, need)]) {
        if (source?.filament !== spool.filament) continue;
        const takenMg = Math.min(mg, source.leftMg);
        source.leftMg -= takenMg;
        mg -= takenMg;
      }
    }
    return loads;
  }

  /** Returns the job with the colours that starting the copy will fix. */
  #withColours({ printer: { printer }, fit: { work, jobPlate }, supplies }: Match): Job {
    const { facts } = this.#model;
    const { job } = work;
    if (job.materials.every(({ colourRequired, spool }) => colourRequired || spool !== null)) return job;
    const supplied = (tool: number) => {
      const supply = supplies.find(({ need }) => need.tools.includes(tool));
      return supply ? contentOf(supply.spool.filament) : null;
    };
    // Among several loaded spools, it is preflight that chooses.
    const isDecided = this.#mode !== 'predict' && supplies.every(({ isLoaded }) => isLoaded);
    const content = isDecided ? mappedContent(facts, printer, preflight(facts, job, printer)) : supplied;
    return keepColours(job, jobPlate, '', content);
  }

  #bestJob(printer: PrinterState, best: Match | null): Match | null {
    const { group } = printer;
    if (this.#shortlists === undefined || !hasLongQueue(group))
      return this.#bestOf(printer, group.fits.values(), best);
    measureSlack(this.#model.staffed, group, this.#at, true);
    const ranking = this.#shortlists.ranking(printer, (fit) =>
      this.#isShort(fit) ? null : this.#scorer.merit(fit, printer),
    );
    // Equal printers share a ranking, so it does not know what this one is to print again.
    const again = this.#model.jobs
      .get(printer.again ?? '')
      ?.fits.filter((fit) => group.fits.get(fit.work) === fit);
    const isWaiting = ({ work }: Fit) => work.waiting > 0;
    // A printer is left idle only if it can take no job at all.
    return (
      this.#bestOf(printer, [...(again ?? []), ...shortlistOf(ranking)], best) ??
      this.#bestOf(
        printer,
        ranking.flatMap((kind) => kind.filter(isWaiting)),
        null,
      )
    );
  }

  #bestOf(printer: PrinterState, fits: Iterable<Fit>, best: Match | null): Match | null {
    for (const fit of fits) best = this.#improve(printer, fit, best) ?? best;
    return best;
  }

  #bestPrinter(printers: Iterable<PrinterState>, best: Match): Match {
    for (const printer of printers) {
      const fit = printer.group.fits.get(best.fit.work);
      if (fit !== undefined) best = this.#improve(printer, fit, best) ?? best;
    }
    return best;
  }

  /** Lets a free printer with a better plate for the job's last parts choose first. It may still prefer another job. */
  #withBetterPlate(free: ReadonlySet<PrinterState>, match: Match): Match {
    if (free.size === 1) return match;
    const isLoaded = hasFilament(match.printer, match.fit);
    const canStart = (printer: PrinterState, fit: Fit) =>
      free.has(printer) && (!isLoaded || hasFilament(printer, fit));
    for (const { printer, fit } of betterForRest(this.#model, match.fit, this.#at, canStart)) {
      const better = this.#improve(printer, fit, null);
      if (better !== null) return this.#bestJob(printer, better) ?? better;
    }
    return match;
  }

  /** Returns the match if it is possible and better than `best`. The costly checks come last. */
  #improve(printer: PrinterState, fit: Fit, best: Match | null): Match | null {
    const toBeat = best?.score ?? -Infinity;
    let score = this.#scorer.merit(fit, printer);
    if (score + POINTS.usesUpSpool <= toBeat) return null;
    const hasHelp =
      this.#mode === 'predict' ? this.#isStaffed || !printer.isUnattended : this.#mode === 'prepare';
    if (!fit.automatic && isAutomatic(printer.printer)) {
      if (!hasHelp) return null;
      score += POINTS.manual;
    }
    score += this.#scorer.timing(fit, printer);
    if (score + POINTS.usesUpSpool <= toBeat) return null;
    const match = this.#supply(printer, fit, score, toBeat, hasHelp ? 'any' : 'loaded');
    // The loaded spool may be enough for this print, but not for the night.
    const mayRefill = hasHelp && match?.supplies[0]?.isLoaded !== false && fit.needs.length === 1;
    if (!mayRefill || !this.#scorer.beginsNight(fit, printer)) return match;
    return this.#supply(printer, fit, score, match?.score ?? toBeat, 'spare') ?? match;
  }

  /** Finds the print's spools, and adds their points. Returns null unless it then beats `toBeat`. */
  #supply(printer: PrinterState, fit: Fit, points: number, toBeat: number, from: 'loaded' | 'spare' | 'any') {
    let score = points;
    const supplies: Supply[] = [];
    for (const need of fit.needs) {
      let spool = from === 'spare' ? undefined : loadedSpool(printer, need, supplies);
      const isLoaded = spool !== undefined;
      if (spool === undefined) {
        if (from === 'loaded') return null;
        const isForNight = this.#scorer.beginsNight(fit, printer);
        if (score - (isForNight ? POINTS.nightChange : POINTS.spoolChange - POINTS.lastingChange) <= toBeat)
          return null;
        const spares = this.#sparesOf(printer);
        if (!spares.isReported(need)) score -= isForNight ? POINTS.nightChange : spares.cost(need);
        if (score <= toBeat || this.#isShort(fit)) return null;
        const taken =
          from === 'any' ? supplies : printer.slots.flatMap((loaded) => (loaded ? { spool: loaded } : []));
        spool = spares.best(need, taken);
        if (spool === undefined) return null;
      }
      if (!need.requirement.get(spool)) score -= POINTS.otherColour;
      supplies.push({ need, spool, isLoaded });
    }
    const isReady = supplies.every(({ isLoaded }) => isLoaded);
    // The more of the remainder a print uses, the less is thrown away.
    const ending = isReady ? supplies.find(({ spool }) => isNearlyEmpty(spool)) : undefined;
    if (ending) score += POINTS.usesUpSpool * Math.min(1, ending.need.mg / (ending.spool.leftMg + 1));
    if (score > toBeat) score -= this.#nightLoss({ printer, fit, supplies });
    const match: Match = { printer, fit, supplies, score };
    if (score <= toBeat || (fit.work.isStock && this.#delaysWork(match, from === 'loaded'))) return null;
    if (leavesRest(this.#model, fit, this.#at)) return null;
    if (sensorBlockers(this.#model, fit.work.job, printer.printer).length > 0) return null;
    if (this.#mode === 'predict') return this.#isShort(fit) ? null : match;
    const { isPermitted, lacks } = this.#check(match);
    if (!isPermitted || (lacks.length > 0 && this.#mode === 'start')) return null;
    if (lacks.length === 0 || !fit.automatic) return match;
    // The printer would rather start any job that lacks nothing.
    return score + POINTS.manual > toBeat ? { ...match, score: score + POINTS.manual } : null;
  }

  /** The points that a self-clearing printer loses by stopping before people return. */
  #nightLoss({ printer, fit, supplies }: Pick<Match, 'printer' | 'fit' | 'supplies'>): number {
    if (!this.#scorer.beginsNight(fit, printer)) return 0;
    const { ms, isCapped } = followingWork(printer, fit, supplies);
    // Once people have left, the order of the prints matters only if not all of them can start.
    return this.#isStaffed || isCapped ? this.#scorer.nightCost(printer, fit.ms + ms) : 0;
  }

  /**
   * Whether a print for stock would keep a printer or a spool from other work.
   * @param isUnaided only jobs for the loaded filament have been compared with it
   */
  #delaysWork({ printer, fit, supplies }: Match, isUnaided: boolean): boolean {
    const { staffed, printers } = this.#model;
    if (isUnaided && this.#at + fit.ms <= nextWithin(staffed, this.#at)) return false;
    if (supplies.some(({ spool }) => isOnlySpool(printers, spool))) return true;
    if (!isUnaided) return false;
    let isWanted = this.#isWanted.get(printer);
    if (isWanted === undefined) {
      const aided = new Round(this.#model, this.#mode === 'start' ? 'prepare' : 'predict', this.#at);
      const fits = [...printer.group.fits.values()].filter(({ work }) => !work.isStock);
      isWanted = fits.some((candidate) => aided.#supply(printer, candidate, 0, -Infinity, 'any') !== null);
      this.#isWanted.set(printer, isWanted);
    }
    return isWanted;
  }

  /**
   * Asks preflight, which also protects the filament of other jobs. Callers choose the printers that are available.
   * `lacks` prevents only an automatic start.
   */
  #check({ printer: { printer, slots }, fit, supplies }: Match) {
    const { facts } = this.#model;
    const { job } = fit.work;
    const isReady = supplies.every(({ isLoaded }) => isLoaded);
    const chosen = isReady
      ? []
      : supplies.flatMap(({ need, spool }) =>
          need.tools.map((tool) =>
            spool.id === null ? { tool, slot: slots.indexOf(spool) + 1 } : { tool, spool: spool.id },
          ),
        );
    const result = preflight(facts, job, printer, { chosen });
    const remains = (blocker: Blocker) => !isUnavailability(blocker) && (isReady || !needsLoading(blocker));
    const isPermitted = !(isReady && result.changes > 0) && !result.blockers.some(remains);
    return { isPermitted, lacks: result.manual.filter(remains) };
  }

  /** Whether a later round must leave the filament to other jobs. In the present, preflight decides that. */
  #isShort(fit: Fit): boolean {
    if (this.#mode !== 'predict') return false;
    return (fit.isShort ??= !this.#model.facts.allocation.coversNextCopy(fit.work.job, fit.jobPlate));
  }

  #sparesOf(printer: PrinterState): Spares {
    return getOrAdd(this.#spares, printer, () => new Spares(printer, this.#at));
  }
}

/** Whether waiting work on a printer in service depends on this very spool. */
const isOnlySpool = (printers: readonly PrinterState[], spool: SpoolState) =>
  printers.some(
    ({ group, freeAt }) =>
      freeAt < Infinity &&
      [...group.demand].some(
        ([requirement, { ms }]) =>
          ms > 0 &&
          requirement.has(spool) &&
          ![...requirement.keys()].some((otherSpool) => otherSpool !== spool && otherSpool.leftMg > 0),
      ),
  );
