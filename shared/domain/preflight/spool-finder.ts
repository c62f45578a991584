/** Finds the spools that suit a job's material. Results are cached, since the queue asks for every job and printer. */
import { colourDistance, colourMatches } from '../filaments/matching.ts';
import { familyOf } from '../filaments/materials.ts';
import type { Inventory } from '../jobs/allocation.ts';
import { isAllowed } from './filament.ts';
import { filamentSuits, suitsByTray, trayColour, wantedKey } from '../jobs/suitability.ts';
import type { SpoolWithFilament } from '../machines/slot-states.ts';
import type { Filament, JobMaterial, Printer } from '../model.ts';
import { freeOn } from '../spools/schema.ts';
import { byId, type Id } from '../text.ts';

/** A suitable spool. `distance` says how far its colour is from the wanted one. */
export type Candidate = SpoolWithFilament & Readonly<{ distance: number }>;

/** The spools that match one material and colour. */
type Matches = {
  readonly byPrinter: Map<Id, readonly Candidate[]>;
  /** One list per filament, emptiest first. */
  byFilament?: readonly (readonly Candidate[])[];
};

export class SpoolFinder {
  readonly #inventory: Inventory;
  readonly #matches = new Map<string, Matches>();
  readonly #byEntry = new WeakMap<JobMaterial, { matches: Matches; inShop?: readonly Candidate[] }>();
  readonly #substitutes = new Map<Id, readonly SpoolWithFilament[]>();
  #groups: ReadonlyMap<Filament, readonly SpoolWithFilament[]> | null = null;

  /** @param inventory must not change while the finder is in use */
  constructor(inventory: Inventory) {
    this.#inventory = inventory;
  }

  get(id: Id | null): SpoolWithFilament | undefined {
    const spool = id === null ? undefined : this.#inventory.spools.get(id);
    const filament = spool && this.#inventory.filaments.get(spool.filament);
    return spool && filament && { spool, filament };
  }

  /** The suitable spools in a printer: the nearest colour first, then in slot order. */
  loadedIn(printer: Printer, entry: JobMaterial): readonly Candidate[] {
    const { byPrinter } = this.#resultsFor(entry).matches;
    let loaded = byPrinter.get(printer.id);
    if (loaded === undefined) {
      loaded = printer.loaded
        .flatMap((id) => {
          const found = this.get(id);
          if (found === undefined || !isAllowed(printer, found.filament)) return [];
          const suitable = candidates(entry, found.filament, [found]);
          return suitable.length === 0 && suitsByTray(entry, found.filament, trayColour(printer, found))
            ? [{ ...found, distance: 0 }]
            : suitable;
        })
        .sort((a, b) => a.distance - b.distance);
      byPrinter.set(printer.id, loaded);
    }
    return loaded;
  }

  /**
   * The best spool of each suitable filament, best first. The best is the emptiest with enough left, so that
   * leftovers get used, or else the fullest. A spool in a printer is a last resort.
   */
  inShop(entry: JobMaterial): readonly Candidate[] {
    const results = this.#resultsFor(entry);
    if (results.inShop !== undefined) return results.inShop;
    const groups = (results.matches.byFilament ??= [...this.#byFilament()]
      .map(([filament, spools]) => candidates(entry, filament, spools))
      .filter(({ length }) => length > 0));
    const isShort = ({ spool }: Candidate) => freeOn(spool) < entry.weightMg;
    const isLoaded = ({ spool }: Candidate) => spool.printer !== null;
    const isBusy = ({ spool }: Candidate) => spool.printingMg > 0;
    const compare = (a: Candidate, b: Candidate) =>
      Number(isShort(a)) - Number(isShort(b)) ||
      Number(isBusy(a)) - Number(isBusy(b)) ||
      a.distance - b.distance ||
      Number(isLoaded(a)) - Number(isLoaded(b)) ||
      (isShort(a) ? emptiestFirst(b, a) : emptiestFirst(a, b));
    const bestOf = (group: readonly Candidate[]) =>
      group.find((spool) => !isShort(spool) && !isLoaded(spool) && !isBusy(spool)) ??
      group.reduce((best, other) => (compare(other, best) < 0 ? other : best));
    return (results.inShop = groups.map(bestOf).sort(compare));
  }

  /**
   * The spools that a print in this filament could continue on. Those of the same filament come before substitutes, and
   * the fullest first.
   */
  substitutesFor(filament: Filament): readonly SpoolWithFilament[] {
    const isOther = (found: SpoolWithFilament) => Number(found.filament.id !== filament.id);
    const substitutes =
      this.#substitutes.get(filament.id) ??
      [...this.#byFilament()]
        .flatMap(([other, spools]) => (isSubstitute(filament, other) ? spools : []))
        .sort((a, b) => isOther(a) - isOther(b) || emptiestFirst(b, a));
    this.#substitutes.set(filament.id, substitutes);
    return substitutes;
  }

  #resultsFor(entry: JobMaterial) {
    let results = this.#byEntry.get(entry);
    if (results === undefined) {
      const key = wantedKey(entry);
      results = { matches: this.#matches.get(key) ?? { byPrinter: new Map() } };
      this.#matches.set(key, results.matches);
      this.#byEntry.set(entry, results);
    }
    return results;
  }

  /** The active spools by filament, emptiest first. */
  #byFilament(): ReadonlyMap<Filament, readonly SpoolWithFilament[]> {
    if (this.#groups !== null) return this.#groups;
    const groups = new Map<Filament, SpoolWithFilament[]>();
    for (const spool of this.#inventory.spools.values()) {
      const filament = this.#inventory.filaments.get(spool.filament);
      if (spool.retired || filament === undefined) continue;
      if (!groups.has(filament)) groups.set(filament, []);
      groups.get(filament)?.push({ spool, filament });
    }
    for (const group of groups.values()) group.sort(emptiestFirst);
    return (this.#groups = groups);
  }
}

function candidates(
  entry: JobMaterial,
  filament: Filament,
  spools: readonly SpoolWithFilament[],
): Candidate[] {
  if (!filamentSuits(entry, filament)) return [];
  const distance = entry.colour === null ? 0 : colourDistance(entry.colour, filament);
  return spools.map(({ spool }) => ({ spool, filament, distance }));
}

const emptiestFirst = ({ spool: a }: SpoolWithFilament, { spool: b }: SpoolWithFilament) =>
  freeOn(a) - freeOn(b) || byId(a.id, b.id);

/** Whether `other` has the same material family, colour and diameter. */
export const isSubstitute = (filament: Filament, other: Filament) =>
  other.id === filament.id ||
  (other.diameterUm === filament.diameterUm &&
    familyOf(other) === familyOf(filament) &&
    colourMatches(filament.colour, other));
