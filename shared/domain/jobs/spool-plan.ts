/**
 * Maps a job's materials to spools for one print. The queue, the start dialog and `job.start` all use this,
 * so they agree on what can start.
 */
import { colourMatches } from '../filaments/matching.ts';
import { Allocation, type Draw, type Inventory } from './allocation.ts';
import {
  filamentMismatches,
  isAllowed,
  type Mismatch,
  OVERRIDABLE,
  spoolMismatches,
  type SpoolWithFilament,
} from './fit.ts';
import { materialsFor } from './materials.ts';
import type { Job, JobMaterial, Printer, Spool } from '../model.ts';
import type { SpoolReservation } from '../prints/schema.ts';
import { sumOf } from '../quantities.ts';
import { assignedMg } from './reservations.ts';
import { freeOn } from '../spools/schema.ts';
import { SpoolFinder } from '../spools/spool-finder.ts';
import type { Id } from '../text.ts';

/** Where one material will come from. */
export type MappedMaterial = Readonly<{
  tool: number;
  weightMg: number;
  /** Null if no spool is suitable. */
  spool: Id | null;
  /** Null if the spool is not in this printer yet. */
  slot: number | null;
  /** The amount to take from `spool`. */
  plannedMg: number;
  /** The spools that supply the rest, if `spool` will run out. */
  next: readonly SpoolReservation[];
}>;

export type SpoolPlan = Readonly<{
  /** In tool order. */
  spools: readonly MappedMaterial[];
  /** Number of spools to load first. */
  changes: number;
  /** Number of materials that do not get their preferred colour. */
  otherColours: number;
  /** Excludes `printerMismatches`. */
  mismatches: readonly Mismatch[];
}>;

export type PlanOptions = Readonly<{
  /** The operator's choices. Other materials get their assigned spool, or else a loaded one. */
  chosen?: readonly Readonly<{ tool: number; spool: Id }>[];
  /** Also considers spools that would have to be loaded first. */
  shelf?: boolean;
}>;

/** The most spools that are planned to follow one that runs out. */
const MAX_NEXT_SPOOLS = 8;
/** The most filaments that are tried for a material that is not loaded. Bounds the cost of a long queue. */
const MAX_SHELF_CANDIDATES = 64;

export class SpoolPlanner {
  readonly finder: SpoolFinder;
  readonly #inventory: Inventory;
  #allocation: Allocation | null = null;
  #fromShelf: Readonly<{ job: Job; plan: SpoolPlan }> | null = null;

  /** @param inventory must not change while the planner is in use */
  constructor(inventory: Inventory) {
    this.#inventory = inventory;
    this.finder = new SpoolFinder(inventory);
  }

  /** Computed on first use, since jobs with assigned spools do not need it. */
  get allocation(): Allocation {
    return (this.#allocation ??= new Allocation(this.#inventory));
  }

  plan(job: Job, printer: Printer, options: PlanOptions = {}): SpoolPlan {
    const materials = materialsFor(job, printer);
    // Printers with nothing suitable loaded get the same plan, which saves most of the work in a large shop.
    const isFromShelf =
      options.shelf === true &&
      options.chosen === undefined &&
      materials === job.materials &&
      materials.length <= printer.slots &&
      printer.materials.length === 0 &&
      materials.every((entry) => entry.spool === null && this.finder.loadedIn(printer, entry).length === 0);
    if (isFromShelf && this.#fromShelf?.job === job) return this.#fromShelf.plan;
    const plan = new Mapping(this, job, printer, materials).complete(options);
    if (isFromShelf) this.#fromShelf = { job, plan };
    return plan;
  }
}

type Part = Readonly<{ spool: Spool; mg: number }>;
/** One way to supply a material: its spools in order of use, and its mismatches. */
type Option = Readonly<{ entry: JobMaterial; parts: readonly Part[]; mismatches: readonly Mismatch[] }>;

/** A plan under construction. Each material is checked against what the ones before it have left. */
class Mapping {
  readonly #planner: SpoolPlanner;
  readonly #job: Job;
  readonly #printer: Printer;
  readonly #materials: readonly JobMaterial[];
  readonly #accepted: Option[] = [];
  readonly #parts: Part[] = [];

  constructor(planner: SpoolPlanner, job: Job, printer: Printer, materials: readonly JobMaterial[]) {
    this.#planner = planner;
    this.#job = job;
    this.#printer = printer;
    this.#materials = materials;
  }

  complete({ chosen = [], shelf = false }: PlanOptions): SpoolPlan {
    for (const entry of this.#materials) {
      const found = this.#planner.finder.get(
        chosen.find(({ tool }) => tool === entry.tool)?.spool ?? entry.spool,
      );
      if (found === undefined) continue;
      const option = this.#evaluate(entry, found);
      this.#accept({
        ...option,
        mismatches: [...filamentMismatches(entry, found.filament), ...option.mismatches],
      });
    }
    if (this.#unmapped().length === 0) return this.#toPlan([]);
    const { allocation } = this.#planner;
    const isShort = !allocation.coversNextCopy(this.#job);
    // The file for this printer may need less than the job's own.
    if (!isShort || this.#materials !== this.#job.materials) {
      this.#mapLoaded();
      for (const entry of this.#unmapped()) this.#mapRemaining(entry, shelf);
    }
    const isComplete = this.#materials.every((entry) => this.#optionFor(entry)?.parts[0] !== undefined);
    const shortfalls = isShort && !isComplete ? allocation.shortfalls(this.#job) : [];
    return this.#toPlan(shortfalls.map((shortfall) => ({ code: 'shortfall', ...shortfall })));
  }

  /**
   * Maps materials to loaded spools without mismatches: required colours first, then the nearest colours.
   * Different colours share a spool only as a last resort, in `#mapRemaining`.
   */
  #mapLoaded(): void {
    const pairs = [];
    for (const entry of this.#unmapped())
      for (const found of this.#planner.finder.loadedIn(this.#printer, entry))
        pairs.push({ entry, found, runsOut: Number(freeOn(found.spool) < entry.weightMg) });
    pairs.sort(
      (a, b) =>
        strictness(b.entry) - strictness(a.entry) ||
        a.found.distance - b.found.distance ||
        b.entry.weightMg - a.entry.weightMg ||
        a.runsOut - b.runsOut,
    );
    for (const { entry, found } of pairs) {
      if (this.#optionFor(entry) || this.#hasOtherColour(found.spool, entry)) continue;
      const option = this.#evaluate(entry, found);
      if (option.mismatches.length === 0) this.#accept(option);
    }
  }

  /** Maps a material to the spool with the lowest mismatch cost, or records why there is none. */
  #mapRemaining(entry: JobMaterial, shelf: boolean): void {
    const { finder } = this.#planner;
    const inShop = shelf ? finder.inShop(entry).slice(0, MAX_SHELF_CANDIDATES) : [];
    let best: Option = { entry, parts: [], mismatches: [{ code: 'noSpool' }] };
    let bestCost = Infinity;
    for (const found of finder.loadedIn(this.#printer, entry).concat(inShop)) {
      const option = this.#evaluate(entry, found);
      const isUsable = option.mismatches.every(({ code }) => code === 'runsOut' || code === 'neededLater');
      const blockers = option.mismatches.filter(({ code }) => !OVERRIDABLE[code]).length;
      const cost =
        2 * (option.mismatches.length + blockers + (isUsable ? 0 : 2)) +
        Number(this.#hasOtherColour(found.spool, entry));
      if (cost < bestCost) [best, bestCost] = [isUsable ? option : { ...option, parts: [] }, cost];
      if (cost === 0 || !isAllowed(this.#printer, found.filament)) break;
    }
    this.#accept(best);
  }

  /** Checks everything about printing a material from a spool, except its material and colour. */
  #evaluate(entry: JobMaterial, found: SpoolWithFilament): Option {
    const { spool } = found;
    const mismatches = spoolMismatches(entry, this.#printer, found);
    const tooLittle = (freeMg: number): Option => ({
      entry,
      parts: [{ spool, mg: 0 }],
      mismatches: [...mismatches, { code: 'grams', spool: spool.id, wantsMg: entry.weightMg, freeMg }],
    });
    const leftMg = this.#leftOn(spool);
    const parts = entry.weightMg <= leftMg ? [{ spool, mg: entry.weightMg }] : this.#runOut(entry, found);
    if (parts === null) return tooLittle(leftMg);
    const { aheadMg, totalMg } = this.#losses(parts);
    if (aheadMg > 0) return tooLittle(Math.min(leftMg, entry.weightMg - aheadMg));
    // A heavier file for this printer has no choice but to take the difference from later jobs.
    const extraMg = Math.max(0, sumOf(this.#materials, 'weightMg') - this.#job.weightMg);
    if (totalMg > extraMg && totalMg > this.#losses([]).totalMg)
      mismatches.push({ code: 'neededLater', spool: spool.id });
    const manual = parts.find((part, position) => position > 0 && !this.#isBackup(part.spool, spool));
    if (manual) mismatches.push({ code: 'runsOut', spool: spool.id, leftMg, next: manual.spool.id });
    return { entry, parts, mismatches };
  }

  /** Plans to use up a spool and continue on others. Returns null if that is not possible. */
  #runOut(entry: JobMaterial, { spool: first, filament }: SpoolWithFilament): readonly Part[] | null {
    // A printer does not stop at a reservation, so it can only use up a spool that has none.
    const canUseUp = (spool: Spool) => spool.reservedMg === 0 && this.#leftOn(spool) > 0;
    if (entry.spool !== null || !canUseUp(first)) return null;
    const rank = (spool: Spool) =>
      this.#isBackup(spool, first) ? 0 : spool.printer === this.#printer.id ? 1 : 2;
    const others = this.#planner.finder
      .substitutesFor(filament)
      .map(({ spool }) => spool)
      .filter(
        ({ id, printer, printingMg }) =>
          id !== first.id && (printer === this.#printer.id || (printer === null && printingMg === 0)),
      )
      .sort((a, b) => rank(a) - rank(b));
    const parts = [{ spool: first, mg: this.#leftOn(first) }];
    for (const spool of others.slice(0, MAX_NEXT_SPOOLS)) {
      const mg = entry.weightMg - sumOf(parts, 'mg');
      if (mg <= this.#leftOn(spool)) return [...parts, { spool, mg }];
      if (canUseUp(spool)) parts.push({ spool, mg: this.#leftOn(spool) });
    }
    return null;
  }

  /** Whether the printer can switch to `spool` by itself when `first` runs out. */
  #isBackup(spool: Spool, first: Spool): boolean {
    return (
      spool.filament === first.filament && [spool, first].every(({ printer }) => printer === this.#printer.id)
    );
  }

  /** What this print can still take from a spool. */
  #leftOn(spool: Spool): number {
    const ownMg = assignedMg(this.#job, spool.id) + Math.max(0, freeOn(spool));
    // A weighing may have left less than is reserved. Running prints take precedence.
    const availableMg = Math.min(ownMg, spool.remainingMg - spool.printingMg);
    return availableMg - takenFrom(this.#parts, spool);
  }

  /** What other jobs would lose if the print also took `more`. */
  #losses(more: readonly Part[]) {
    const parts = this.#parts.concat(more);
    const draws: Draw[] = [];
    for (const part of parts) {
      const { spool } = part;
      if (parts.find((other) => other.spool.id === spool.id) !== part) continue;
      const mg = takenFrom(parts, spool) - assignedMg(this.#job, spool.id);
      if (mg > 0) draws.push({ filament: spool.filament, mg });
    }
    return draws.length === 0
      ? { aheadMg: 0, totalMg: 0 }
      : this.#planner.allocation.losses(this.#job, draws);
  }

  /** Whether the spool is mapped to a material whose colour differs, or may differ. */
  #hasOtherColour({ id }: Spool, { colour }: JobMaterial): boolean {
    return this.#accepted.some(
      ({ entry, parts }) => parts[0]?.spool.id === id && (colour === null || entry.colour !== colour),
    );
  }

  #optionFor(entry: JobMaterial): Option | undefined {
    return this.#accepted.find((option) => option.entry === entry);
  }

  #unmapped(): readonly JobMaterial[] {
    return this.#materials.filter((entry) => this.#optionFor(entry) === undefined);
  }

  #accept(option: Option): void {
    this.#accepted.push(option);
    this.#parts.push(...option.parts);
  }

  /** @param shortfalls if there are any, they explain the materials that have no spool */
  #toPlan(shortfalls: readonly Mismatch[]): SpoolPlan {
    const { id, slots } = this.#printer;
    const mismatches = [...shortfalls];
    if (this.#materials.length > slots)
      mismatches.push({ code: 'slots', wants: this.#materials.length, has: slots });
    const spools = this.#materials.map((entry): MappedMaterial => {
      const option = this.#optionFor(entry);
      const [first, ...rest] = option?.parts ?? [];
      if (option && (first || shortfalls.length === 0)) mismatches.push(...option.mismatches);
      return {
        tool: entry.tool,
        weightMg: entry.weightMg,
        spool: first?.spool.id ?? null,
        slot: first?.spool.printer === id ? first.spool.slot : null,
        plannedMg: first?.mg ?? 0,
        next: rest.map(({ spool, mg }) => ({ spool: spool.id, plannedMg: mg })),
      };
    });
    const toLoad = spools.filter(({ slot }) => slot === null).map(({ spool, tool }) => spool ?? tool);
    const otherColours = this.#accepted.filter(({ entry: { colour, colourRequired }, parts: [first] }) => {
      if (colour === null || colourRequired) return false;
      const found = first && this.#planner.finder.get(first.spool.id);
      return found !== undefined && !colourMatches(colour, found.filament);
    }).length;
    return { spools, changes: new Set(toLoad).size, otherColours, mismatches: distinct(mismatches) };
  }
}

const strictness = ({ colour, colourRequired }: JobMaterial) =>
  colourRequired ? 2 : colour === null ? 0 : 1;

const takenFrom = (parts: readonly Part[], { id }: Spool) =>
  parts.reduce((sum, { spool, mg }) => sum + (spool.id === id ? mg : 0), 0);

const distinct = (mismatches: readonly Mismatch[]) =>
  mismatches.length < 2
    ? mismatches
    : [...new Map(mismatches.map((one) => [JSON.stringify(one), one])).values()];
