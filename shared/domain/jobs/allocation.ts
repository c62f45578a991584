/**
 * Allocates unreserved stock to waiting copies, in queue order, for the materials that have no assigned
 * spool. No gram goes to two jobs; what a job does not get is its shortfall. The allocation is computed on
 * demand and never stored, so it follows every delivery, weighing and move in the queue. Filament that is
 * loaded without a spool record has no known weight, so a job that can use it claims no stock of that
 * material.
 */
import { sumBy } from '../../lib/arrays.ts';
import { addTo } from '../../lib/maps.ts';
import { weakMemo } from '../../lib/weak-memo.ts';
import { type Demand, StockPool } from '../filaments/stock-pool.ts';
import { colourSuits, filamentSuits, suitsByTray, trayColour, wantedKey } from './suitability.ts';
import type { Filament, Job, JobMaterial, Printer, Spool, Table } from '../model.ts';
import { materialFamily } from '../filaments/matching.ts';
import { type Content, recordedSlots, uncountedIn } from '../machines/slot-states.ts';
import { inQueueOrder } from './queue.ts';
import { needsAllocation, waitingCopies } from './schema.ts';
import { freeOn } from '../spools/schema.ts';
import { type Id, inIdOrder } from '../text.ts';
import { otherShade } from '../filaments/shades.ts';

type Records<T> = Pick<Table<T>, 'get'> & Readonly<{ values: () => Iterable<T> }>;

/** The records that an allocation reads. A `Shop` qualifies; for a draft, use `inventoryOf`. */
export type Inventory = Readonly<{
  filaments: Records<Filament>;
  spools: Records<Spool>;
  jobs: Pick<Records<Job>, 'values'>;
  printers: Records<Printer>;
}>;

/**
 * Whether the shop keeps records of its spools, even if all are used up. If it does not, no job is ever short
 * of filament.
 */
export function keepsSpools({ spools, filaments }: Pick<Inventory, 'spools' | 'filaments'>): boolean {
  for (const spool of spools.values()) if (filaments.get(spool.filament)?.retired === false) return true;
  return false;
}

/**
 * A material in a required colour, or in any colour if that is null. It lists the filaments that match, and
 * the printers that have a match loaded without a spool record.
 */
type Requirement = Readonly<{
  material: string;
  colour: string | null;
  filaments: Demand;
  printers: readonly Id[];
}>;

/** What a job's waiting copies need of one requirement, and how much of that they get. */
type Claim = Readonly<{ job: Job; requirement: Requirement }> & { perCopyMg: number; coveredMg: number };

/** Filament that a job needs and the shop does not have for it. A null `colour` means any. */
export type Shortfall = Readonly<{
  material: string;
  colour: string | null;
  shortMg: number;
  /** The colour of a filament in stock that is only another shade of `colour`. */
  shade?: string | undefined;
}>;

/** An amount to take from a filament's unreserved stock. */
export type Draw = Readonly<{ filament: Id; mg: number }>;

const requiredColour = ({ colour, colourRequired }: JobMaterial) => (colourRequired ? colour : null);

/**
 * Cached, because every start allocates for the whole queue, and most of its jobs have not changed since the last one.
 */
const requirementKey = weakMemo((entry: JobMaterial) =>
  wantedKey({ ...entry, colour: requiredColour(entry), colourRequired: true }),
);

export class Allocation {
  readonly #filaments: readonly Filament[];
  /** Unreserved milligrams by filament, before the allocation. */
  readonly #free = new Map<Id, number>();
  /** The colours that printers' trays report for each filament. */
  readonly #trayColours = new Map<Id, Set<string>>();
  readonly #unrecorded: readonly Readonly<{ printer: Id; content: Content }>[];
  readonly #requirements = new Map<string, Requirement>();
  /** The claims of all jobs, in queue order. */
  readonly #claims: Claim[] = [];
  readonly #claimsByJob = new Map<Id, readonly Claim[]>();
  readonly #pool: StockPool;
  readonly #spare = new Map<Id, number>();
  /**
   * A pool from which only the first `count` claims have taken. It is reused as long as callers ask about
   * jobs in queue order.
   */
  #front: { pool: StockPool; count: number } | null = null;

  constructor({ filaments, spools, jobs, printers }: Inventory) {
    this.#filaments = [...filaments.values()].filter(({ retired }) => !retired).sort(inIdOrder);
    // An overbooked spool counts as empty, so it does not reduce what other spools offer.
    for (const spool of spools.values()) {
      if (!spool.retired && freeOn(spool) > 0) addTo(this.#free, spool.filament, freeOn(spool));
      if (spool.printer === null) continue;
      const filament = filaments.get(spool.filament);
      const hex = filament && trayColour(printers.get(spool.printer), { spool, filament });
      if (hex) this.#trayColours.set(filament.id, new Set(this.#trayColours.get(filament.id)).add(hex));
    }
    this.#pool = new StockPool(this.#free);
    this.#unrecorded = [...printers.values()].flatMap((printer) =>
      recordedSlots({ spools, filaments }, printer).flatMap((slot, _, slots) => {
        const content = uncountedIn(slot, slots);
        return content && !printer.retired ? { printer: printer.id, content } : [];
      }),
    );
    if (!keepsSpools({ spools, filaments })) return;
    const exhausted = new Set<Requirement>();
    for (const job of [...jobs.values()].filter(needsAllocation).sort(inQueueOrder)) {
      const claims = this.#claimsFor(job);
      // The next copy is covered first. Otherwise the later copies of one material could use up filament that
      // the next copy needs for another.
      this.#cover(claims, 1, exhausted);
      this.#cover(claims, waitingCopies(job) - 1, exhausted);
      for (const claim of claims) this.#claims.push(claim);
      this.#claimsByJob.set(job.id, claims);
    }
  }

  /** What is missing to print all of a job's waiting copies. */
  shortfalls(job: Job): readonly Shortfall[] {
    return this.#claimsOf(job).flatMap(({ requirement: { material, colour }, perCopyMg, coveredMg }) => {
      const shortMg = waitingCopies(job) * perCopyMg - coveredMg;
      if (shortMg <= 0) return [];
      const shade = otherShade(this.#filaments, { material, colour })?.colour;
      return [{ material, colour, shortMg, ...(shade !== undefined && { shade }) }];
    });
  }

  /**
   * Whether the job's next copy has all its filament.
   * @param plate the plate that the copy would use. If it is lighter than the job's own, it needs less.
   */
  coversNextCopy(job: Job, plate: Pick<Job, 'materials'> = job): boolean {
    const share =
      plate.materials === job.materials
        ? 1
        : Math.min(1, sumBy(plate.materials, 'weightMg') / sumBy(job.materials, 'weightMg'));
    return this.#claimsOf(job).every(
      ({ perCopyMg, coveredMg }) => coveredMg >= Math.floor(share * perCopyMg),
    );
  }

  /** The most that can be taken from a filament without leaving any job with less. */
  spareMg(filament: Id): number {
    const mg = this.#spare.get(filament) ?? this.#pool.trial(() => this.#pool.take([filament], Infinity));
    this.#spare.set(filament, mg);
    return mg;
  }

  /**
   * How much filament the jobs ahead of `job` (`aheadMg`), and all other jobs (`totalMg`), would lose if
   * `job` took these amounts.
   */
  losses(job: Job, draws: readonly Draw[]): Readonly<{ aheadMg: number; totalMg: number }> {
    const wantedMg = sumBy(draws, 'mg');
    if (draws.every(({ filament }) => wantedMg <= this.spareMg(filament))) return { aheadMg: 0, totalMg: 0 };
    const lossIn = (pool: StockPool, released: readonly Claim[]) =>
      pool.trial(() => {
        for (const { requirement, coveredMg } of released) pool.release(requirement.filaments, coveredMg);
        return draws.reduce((left, { filament, mg }) => left - pool.take([filament], mg), wantedMg);
      });
    const totalMg = lossIn(this.#pool, this.#claimsOf(job));
    return { aheadMg: totalMg === 0 ? 0 : lossIn(this.#poolAheadOf(job), []), totalMg };
  }

  /** The allocated milligrams by filament, spread over the filaments that match. For display. */
  byFilament(): ReadonlyMap<Id, number> {
    const totals = new Map<Demand, number>();
    for (const { requirement, coveredMg } of this.#claims) addTo(totals, requirement.filaments, coveredMg);
    const pool = new StockPool(this.#free);
    for (const [demand, mg] of [...totals].sort(([a], [b]) => a.length - b.length))
      pool.takeEvenly(demand, mg);
    return new Map([...this.#free].map(([filament, mg]) => [filament, mg - pool.freeMg(filament)]));
  }

  /**
   * Takes filament for `copies` copies of each claim.
   * @param exhausted the requirements for which nothing is left
   */
  #cover(claims: readonly Claim[], copies: number, exhausted: Set<Requirement>): void {
    if (copies === 0) return;
    for (const claim of claims) {
      if (exhausted.has(claim.requirement)) continue;
      const takenMg = this.#pool.take(claim.requirement.filaments, copies * claim.perCopyMg);
      if (takenMg < copies * claim.perCopyMg) exhausted.add(claim.requirement);
      claim.coveredMg += takenMg;
    }
  }

  #claimsOf(job: Job): readonly Claim[] {
    return this.#claimsByJob.get(job.id) ?? [];
  }

  #claimsFor(job: Job): readonly Claim[] {
    const claims: Claim[] = [];
    for (const entry of job.materials) {
      if (entry.spool !== null || entry.material === null) continue;
      const requirement = this.#requirementOf(entry, entry.material);
      if (requirement.printers.some((id) => id === (job.printer ?? id))) continue;
      const existing = claims.find((claim) => claim.requirement === requirement);
      if (existing) existing.perCopyMg += entry.weightMg;
      else claims.push({ job, requirement, perCopyMg: entry.weightMg, coveredMg: 0 });
    }
    return claims;
  }

  #requirementOf(entry: JobMaterial, material: string): Requirement {
    const key = requirementKey(entry);
    const known = this.#requirements.get(key);
    if (known !== undefined) return known;
    const suits = (filament: Filament) =>
      filamentSuits(entry, filament) ||
      [...(this.#trayColours.get(filament.id) ?? [])].some((hex) => suitsByTray(entry, filament, hex));
    const requirement = {
      material,
      colour: requiredColour(entry),
      filaments: this.#filaments.filter(suits).map(({ id }) => id),
      printers: this.#unrecorded.flatMap(({ printer, content }) =>
        content.material === materialFamily(material) && colourSuits(entry, content) ? printer : [],
      ),
    };
    this.#requirements.set(key, requirement);
    return requirement;
  }

  #poolAheadOf(job: Job): StockPool {
    const last = this.#front && this.#claims[this.#front.count - 1];
    if (last && inQueueOrder(last.job, job) >= 0) this.#front = null;
    const front = (this.#front ??= { pool: new StockPool(this.#free), count: 0 });
    let claim = this.#claims[front.count];
    while (claim !== undefined && inQueueOrder(claim.job, job) < 0) {
      front.pool.take(claim.requirement.filaments, claim.coveredMg);
      claim = this.#claims[++front.count];
    }
    return front.pool;
  }
}
