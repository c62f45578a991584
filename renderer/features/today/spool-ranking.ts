/** Orders spools for a picker. */
import { colourDistance, materialFamily } from '#shared/domain/filaments/matching.ts';
import { familyOf } from '#shared/domain/filaments/materials.ts';
import type { Filament, Shop } from '#shared/domain/model.ts';
import type { SpoolWithFilament } from '#shared/domain/machines/slot-states.ts';
import { freeOn } from '#shared/domain/spools/schema.ts';
import { isSubstitute } from '#shared/domain/preflight/spool-finder.ts';
import { byId } from '#shared/domain/text.ts';

type Stock = Pick<Shop, 'spools' | 'filaments'>;

/** The preferences by which spools are ranked. None of them leaves a spool out. */
export type Preferences = Readonly<{
  /** These spools come first, in this order. */
  first?: readonly string[];
  /** The filament that the spool is to continue. */
  like?: Filament | undefined;
  material?: string | null | undefined;
  /** A name or `#rrggbb`. */
  colour?: string | null | undefined;
  neededMg?: number;
}>;

export const withFilaments = ({ spools, filaments }: Stock): SpoolWithFilament[] =>
  [...spools.values()].flatMap((spool) => {
    const filament = filaments.get(spool.filament);
    return filament ? { spool, filament } : [];
  });

/**
 * Ranks the closest filament first. Among its spools, those on a shelf come first, and then the emptiest that has
 * enough, so that leftovers get used: for 100 g, a spool with 150 g beats one with 900 g, and both beat one with 80 g.
 */
export function rankSpools(
  spools: readonly SpoolWithFilament[],
  preferences: Preferences,
): SpoolWithFilament[] {
  const { first = [], like, neededMg = 1 } = preferences;
  const family = like ? familyOf(like) : preferences.material && materialFamily(preferences.material);
  const colour = like ? (like.hex ?? like.colour) : preferences.colour;
  const ranked = spools.map((found) => {
    const { spool, filament } = found;
    const isShort = freeOn(spool) < Math.max(1, neededMg);
    const ranks = [
      first.includes(spool.id) ? first.indexOf(spool.id) : first.length,
      spool.retired || spool.remainingMg === 0,
      Boolean(family) && familyOf(filament) !== family,
      like !== undefined && !isSubstitute(like, filament),
      like !== undefined && spool.printer !== null,
      like !== undefined && like.id !== filament.id,
      colour ? colourDistance(colour, filament) : 0,
    ];
    const within = [spool.printer !== null, isShort, (isShort ? -1 : 1) * freeOn(spool)];
    return { found, ranks: ranks.map(Number), within: within.map(Number) };
  });
  const compare = (a: readonly number[], b: readonly number[]) =>
    a.map((rank, index) => rank - (b[index] ?? 0)).find(Boolean) ?? 0;
  const nameOf = ({ material, colour, id }: Filament) => `${material} ${colour} ${id}`;
  ranked.sort(
    (a, b) =>
      compare(a.ranks, b.ranks) ||
      byId(nameOf(a.found.filament), nameOf(b.found.filament)) ||
      compare(a.within, b.within) ||
      byId(a.found.spool.id, b.found.spool.id),
  );
  return ranked.map(({ found }) => found);
}

/** The ids of the spools that `accepts`, best first. By default, those are the active ones. */
export const rankedIds = (
  stock: Stock,
  preferences: Preferences,
  accepts = ({ spool }: SpoolWithFilament) => !spool.retired,
): string[] => rankSpools(withFilaments(stock).filter(accepts), preferences).map(({ spool }) => spool.id);

/**
 * The spool to preselect, or an empty string. Unless it is among `first`, it must be the same kind of filament and on a
 * shelf.
 */
export function bestSpool([best]: readonly SpoolWithFilament[], { first = [], like }: Preferences): string {
  if (best === undefined) return '';
  const { spool, filament } = best;
  const isMatch = like && isSubstitute(like, filament) && spool.printer === null && spool.remainingMg > 0;
  return first.includes(spool.id) || isMatch ? spool.id : '';
}
