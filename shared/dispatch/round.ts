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
import { betterForLastParts, leavesLastParts } from './last-plates.ts';
import { followingWork } from './night.ts';
import { sharePlate } from './sharing.ts';
import { isNearlyEmpty, POINTS, Scorer } from './score.ts';
import { shortlistOf, type Shortlists } from './shortlists.ts';
import { SpareSpools } from './spare-spools.ts';
import {
  spoolsFeeding,
  hasFilament,
  hasOtherColour,
  loadSpool,
  type Load,
  loadedSpool,
  type Match,
  type Supply,
} from './supply.ts';
import { mixOf } from './mixing.ts';
import { sumBy } from '../lib/arrays.ts';

/**
 * What a round may choose:
 * - `start`: only prints that `job.dispatch` would accept now.
 * - `prepare`: also prints that could start now after a spool change.
 * - `predict`: like `prepare`, for a later time, so it relies on the planner's model instead of running
 *   preflight. Outside staffed hours, it plans no spool change on a printer that has cleared its own plate.
 */
type Mode = 'start' | 'prepare' | 'predict';

export class Round {
  readonly #model: Model;
  readonly #mode: Mode;
  readonly #at: number;
  readonly #scorer: Scorer;
  readonly #isStaffed: boolean;
  /** Caches, for each printer, whether a job that is not for stock could use it with a person's help. */
  readonly #hasOtherWork = new Map<PrinterState, boolean>();
  readonly #spareSpools = new Map<PrinterState, SpareSpools>();
  readonly #shortlists: Shortlists | undefined;

  /** @param shortlists if given, a printer with a long queue compares only a shortlist of its jobs */
  constructor(model: Model, mode: Mode, at: number, shortlists?: Shortlists) {
    this.#shortlists = shortlists;
    this.#model = model;
    this.#mode = mode;
    this.#at = at;
    this.#scorer = new Scorer(model.staffed, at, shortlists !== undefined);
    this.#isStaffed = isWithin(model.staffed, at);
  }

  /**
   * Pairs printers with jobs. If printer A likes a job best (5 points) but the job scores higher on B (8
   * points), B chooses first, and A then chooses from what is left.
   * @param accept called with each match, which the callback must `book`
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

  /** Says why the match was chosen over the first job in the queue that the printer could start. Call it before `book`. */
  explain({ printer, fit, supplies }: Match): Decision {
    const first =
      printer.group.fits.values().find((candidate) => this.#tryMatch(printer, candidate, null)) ?? fit;
    const decision = this.#scorer.explain(fit, printer, first);
    if (decision !== null || first === fit) return decision ?? 'next';
    const skipped = this.#tryMatch(printer, first, null);
    if (skipped !== null && hasOtherColour(skipped)) return 'colour';
    if (skipped !== null && this.#nightPenalty(skipped) > this.#nightPenalty({ printer, fit, supplies }))
      return 'overnight';
    return supplies.some(({ spool }) => isNearlyEmpty(spool)) ? 'usesUpSpool' : 'due';
  }

  /**
   * What would still keep an automatic printer from starting the match after it is ready and its spools are
   * loaded. Call this before `book`.
   */
  lacks(match: Match): readonly Blocker[] {
    const { fit, supplies } = match;
    if (!fit.automatic || this.#mode === 'start') return [];
    if (this.#mode === 'prepare') return this.#runPreflight(match).lacks;
    // For a later start, the only blocker that is known now is a slot whose filament nobody has described.
    const isUndescribed = supplies.some(({ spool }) => spool.filament.material === '');
    return isUndescribed ? this.#runPreflight(match).lacks.filter(isQuestion) : [];
  }

  /** Records the print in the model, and returns the spool changes that it needs. */
  book(match: Match): Load[] {
    const { printer, fit, supplies } = match;
    printer.tookOldestJob = this.#scorer.explain(fit, printer, fit) === 'waited';
    printer.retryJob = null;
    printer.lastJob = fit.jobState.job.id;
    const mix = mixOf(this.#model, match, this.#at);
    printer.mix = mix;
    printer.busyUntil = this.#at + fit.ms + mix.ms;
    Object.assign(printer, afterPrint(this.#model.staffed, printer, printer.busyUntil, fit.ejects));
    this.#hasOtherWork.clear();
    this.#spareSpools.clear();
    fit.jobState.waitingSince = this.#at;
    fit.jobState.order.isStarted = fit.jobState.job.order !== null;
    const isLastPlate = fit.jobPlate.partsPerPlate >= fit.jobState.unbookedParts;
    const givenSpares = sharePlate(
      this.#model,
      match,
      isLastPlate ? fit.jobState.job : this.#withColours(match),
    );
    for (const { jobState, parts } of mix.others) takeParts(this.#model, jobState, parts, jobState.job);
    printer.sharedWith = [...givenSpares, ...mix.others.map(({ jobState }) => jobState.job.id)];
    // A mixed plate uses more of each filament: adding 30 g to a plate of 60 g makes every need 1.5 times as large.
    const growth = mix.mg > 0 ? 1 + mix.mg / sumBy(fit.jobPlate.materials, 'weightMg') : 1;
    const loads = supplies.flatMap((supply) => (supply.isLoaded ? [] : loadSpool(match, supply)));
    for (const { need, spool } of supplies) {
      let mg = need.mg * growth;
      for (const source of [spool, ...spoolsFeeding(printer, need)]) {
        if (source?.filament !== spool.filament) continue;
        const takenMg = Math.min(mg, source.leftMg);
        source.leftMg -= takenMg;
        mg -= takenMg;
      }
    }
    return loads;
  }

  /**
   * Returns the job with its open colours set to those of this copy's spools, as starting the copy will do.
   */
  #withColours({ printer: { printer }, fit: { jobState, jobPlate }, supplies }: Match): Job {
    const { facts } = this.#model;
    const { job } = jobState;
    if (job.materials.every(({ colourRequired, spool }) => colourRequired || spool !== null)) return job;
    const supplied = (tool: number) => {
      const supply = supplies.find(({ need }) => need.tools.includes(tool));
      return supply ? contentOf(supply.spool.filament) : null;
    };
    // If the spools are loaded already, preflight chooses among them, as it will for the real start.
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
      this.#lacksFilament(fit) ? null : this.#scorer.basePoints(fit, printer),
    );
    // The ranking is shared by the whole group, so this printer's retry is added separately.
    const retries = this.#model.jobs
      .get(printer.retryJob ?? '')
      ?.fits.filter((fit) => group.fits.get(fit.jobState) === fit);
    const isWaiting = ({ jobState }: Fit) => jobState.unbookedParts > 0;
    // If nothing on the shortlist can start, all jobs are tried before the printer is left idle.
    return (
      this.#bestOf(printer, [...(retries ?? []), ...shortlistOf(ranking)], best) ??
      this.#bestOf(
        printer,
        ranking.flatMap((kind) => kind.filter(isWaiting)),
        null,
      )
    );
  }

  #bestOf(printer: PrinterState, fits: Iterable<Fit>, best: Match | null): Match | null {
    for (const fit of fits) best = this.#tryMatch(printer, fit, best) ?? best;
    return best;
  }

  #bestPrinter(printers: Iterable<PrinterState>, best: Match): Match {
    for (const printer of printers) {
      const fit = printer.group.fits.get(best.fit.jobState);
      if (fit !== undefined) best = this.#tryMatch(printer, fit, best) ?? best;
    }
    return best;
  }

  /** Lets a free printer with a better plate for the job's last parts choose first. It may still prefer another job. */
  #withBetterPlate(free: ReadonlySet<PrinterState>, match: Match): Match {
    if (free.size === 1) return match;
    const isLoaded = hasFilament(match.printer, match.fit);
    const canStart = (printer: PrinterState, fit: Fit) =>
      free.has(printer) && (!isLoaded || hasFilament(printer, fit));
    for (const { printer, fit } of betterForLastParts(this.#model, match.fit, this.#at, canStart)) {
      const better = this.#tryMatch(printer, fit, null);
      if (better !== null) return this.#bestJob(printer, better) ?? better;
    }
    return match;
  }

  /**
   * Returns the match of this printer and job if it is possible and scores higher than `best`, or else null.
   * The costly checks come last.
   */
  #tryMatch(printer: PrinterState, fit: Fit, best: Match | null): Match | null {
    const toBeat = best?.score ?? -Infinity;
    let score = this.#scorer.basePoints(fit, printer);
    if (score + POINTS.usesUpSpool <= toBeat) return null;
    const isPersonThere =
      this.#mode === 'predict' ? this.#isStaffed || !printer.isUnattended : this.#mode === 'prepare';
    if (!fit.automatic && isAutomatic(printer.printer)) {
      if (!isPersonThere) return null;
      score += POINTS.manual;
    }
    score += this.#scorer.timingPoints(fit, printer);
    if (score + POINTS.usesUpSpool <= toBeat) return null;
    const match = this.#matchWithSpools(printer, fit, score, toBeat, isPersonThere ? 'any' : 'loaded');
    // The loaded spool may be enough for this print but not for the whole night, so a spare spool is tried
    // too.
    const mayRefill = isPersonThere && match?.supplies[0]?.isLoaded !== false && fit.needs.length === 1;
    if (!mayRefill || !this.#scorer.beginsNight(fit, printer)) return match;
    return this.#matchWithSpools(printer, fit, score, match?.score ?? toBeat, 'spare') ?? match;
  }

  /**
   * Finds the print's spools and adjusts its score for them. Returns null unless the score then beats `toBeat`.
   * @param from `loaded` uses only spools in the printer, `spare` only others, and `any` prefers the loaded ones
   */
  #matchWithSpools(
    printer: PrinterState,
    fit: Fit,
    points: number,
    toBeat: number,
    from: 'loaded' | 'spare' | 'any',
  ) {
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
        const spareSpools = this.#spareSpoolsOf(printer);
        if (!spareSpools.isReported(need)) score -= isForNight ? POINTS.nightChange : spareSpools.cost(need);
        if (score <= toBeat || this.#lacksFilament(fit)) return null;
        const taken =
          from === 'any' ? supplies : printer.slots.flatMap((loaded) => (loaded ? { spool: loaded } : []));
        spool = spareSpools.best(need, taken);
        if (spool === undefined) return null;
      }
      if (!need.suitableSpools.get(spool)) score -= POINTS.otherColour;
      supplies.push({ need, spool, isLoaded });
    }
    const isReady = supplies.every(({ isLoaded }) => isLoaded);
    // Using up a nearly empty spool earns points in proportion: 90 g of the last 120 g earn three quarters of them.
    const nearlyEmpty = isReady ? supplies.find(({ spool }) => isNearlyEmpty(spool)) : undefined;
    if (nearlyEmpty)
      score += POINTS.usesUpSpool * Math.min(1, nearlyEmpty.need.mg / (nearlyEmpty.spool.leftMg + 1));
    if (score > toBeat) score -= this.#nightPenalty({ printer, fit, supplies });
    const match: Match = { printer, fit, supplies, score };
    if (score <= toBeat || (fit.jobState.isStock && this.#delaysOtherWork(match, from === 'loaded')))
      return null;
    if (leavesLastParts(this.#model, fit, this.#at)) return null;
    if (sensorBlockers(this.#model, fit.jobState.job, printer.printer).length > 0) return null;
    if (this.#mode === 'predict') return this.#lacksFilament(fit) ? null : match;
    const { isPermitted, lacks } = this.#runPreflight(match);
    if (!isPermitted || (lacks.length > 0 && this.#mode === 'start')) return null;
    if (lacks.length === 0 || !fit.automatic) return match;
    // A match that needs a person to start it ranks below every match that does not.
    return score + POINTS.manual > toBeat ? { ...match, score: score + POINTS.manual } : null;
  }

  /** The points that a self-clearing printer loses by stopping before people return. */
  #nightPenalty({ printer, fit, supplies }: Pick<Match, 'printer' | 'fit' | 'supplies'>): number {
    if (!this.#scorer.beginsNight(fit, printer)) return 0;
    const { ms, isCapped } = followingWork(printer, fit, supplies);
    // After closing time, the order of the prints matters only if the printer has too few ejections left for them all.
    return this.#isStaffed || isCapped ? this.#scorer.nightCost(printer, fit.ms + ms) : 0;
  }

  /**
   * Whether a print for stock would keep a printer or a spool from other work. If nobody is in until 9:00, a
   * print from 20:00 to 23:00 delays nothing.
   * @param isUnaided whether this round allows no spool change, so that jobs which need one have not been
   * considered
   */
  #delaysOtherWork({ printer, fit, supplies }: Match, isUnaided: boolean): boolean {
    const { staffed, printers } = this.#model;
    if (isUnaided && this.#at + fit.ms <= nextWithin(staffed, this.#at)) return false;
    if (supplies.some(({ spool }) => isOnlySpool(printers, spool))) return true;
    if (!isUnaided) return false;
    let hasOtherWork = this.#hasOtherWork.get(printer);
    if (hasOtherWork === undefined) {
      const withPerson = new Round(this.#model, this.#mode === 'start' ? 'prepare' : 'predict', this.#at);
      const fits = [...printer.group.fits.values()].filter(({ jobState }) => !jobState.isStock);
      hasOtherWork = fits.some(
        (candidate) => withPerson.#matchWithSpools(printer, candidate, 0, -Infinity, 'any') !== null,
      );
      this.#hasOtherWork.set(printer, hasOtherWork);
    }
    return hasOtherWork;
  }

  /**
   * Runs preflight, which also protects the filament of other jobs. It ignores whether the printer is available, since
   * callers choose the printers. The blockers in `lacks` prevent only an automatic start.
   */
  #runPreflight({ printer: { printer, slots }, fit, supplies }: Match) {
    const { facts } = this.#model;
    const { job } = fit.jobState;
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

  /**
   * Whether the filament for the plate is allocated to other jobs. Only a `predict` round checks this here,
   * since the other rounds run preflight.
   */
  #lacksFilament(fit: Fit): boolean {
    if (this.#mode !== 'predict') return false;
    return (fit.lacksFilament ??= !this.#model.facts.allocation.coversNextCopy(
      fit.jobState.job,
      fit.jobPlate,
    ));
  }

  #spareSpoolsOf(printer: PrinterState): SpareSpools {
    return getOrAdd(this.#spareSpools, printer, () => new SpareSpools(printer, this.#at));
  }
}

/** Whether a waiting job on a printer in service has no suitable spool but this one. */
const isOnlySpool = (printers: readonly PrinterState[], spool: SpoolState) =>
  printers.some(
    ({ group, freeAt }) =>
      freeAt < Infinity &&
      [...group.demand].some(
        ([suitableSpools, { ms }]) =>
          ms > 0 &&
          suitableSpools.has(spool) &&
          ![...suitableSpools.keys()].some((otherSpool) => otherSpool !== spool && otherSpool.leftMg > 0),
      ),
  );
