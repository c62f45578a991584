/** What a print has used, and has yet to use, of each material and spool, and how well that is known. */
import { sum, sumBy } from '../../lib/arrays.ts';
import { type Print, type PrintMaterial, reservationsOf, type SpoolUsage } from './schema.ts';
import { type Source, SOURCES } from './usage-schema.ts';

type Amount = Readonly<{ spool: string | null; usedMg: number }>;

export const totalMg = (amounts: readonly Amount[]): number => sumBy(amounts, 'usedMg');
export const mgOn = (amounts: readonly Amount[], spool: string | null): number =>
  totalMg(amounts.filter((amount) => amount.spool === spool));

/** Returns a print's materials with the fields that summarise them. */
export const withMaterialTotals = (materials: readonly PrintMaterial[]) => ({
  materials,
  spool: materials[0]?.spool ?? '',
  earlier: materials[0]?.earlier ?? [],
  plannedMg: sumBy(reservationsOf({ materials }), 'plannedMg'),
  usedMg: sumBy(materials, 'usedMg'),
});

/**
 * The mg deducted from the current spool so far. During a print, that happens only if the spool is weighed,
 * or PrintRaft misses the print's end.
 */
export const countedMg = ({ usedMg, earlier }: Pick<PrintMaterial, 'usedMg' | 'earlier'>) =>
  usedMg - sumBy(earlier, 'usedMg');

/** A material's expected usage from its current spool and the ones that follow. */
export const expectedUsageMg = (material: PrintMaterial) =>
  // Nothing is reserved for filament without a spool.
  material.spool === ''
    ? Math.max(0, material.weightMg - sumBy(material.earlier, 'usedMg'))
    : countedMg(material) + material.plannedMg + sumBy(material.next, 'plannedMg');

/** What has been deducted from each spool, by material and then in order of use. */
export const usageBySpool = ({ materials }: Pick<Print, 'materials'>): readonly SpoolUsage[] =>
  materials.flatMap((material) => [
    ...material.earlier,
    { spool: material.spool, usedMg: countedMg(material) },
  ]);

/** Splits exactly `mg` into whole shares in proportion to `weights`. If all are zero, the first gets it all. */
export function splitMg(mg: number, weights: readonly number[]): number[] {
  let leftMg = mg;
  let total = sum(weights);
  return weights.map((weight) => {
    const share = weight === total ? leftMg : Math.round((leftMg * weight) / total);
    leftMg -= share;
    total -= weight;
    return share;
  });
}

export const isBetter = (source: Source, other: Source): boolean =>
  SOURCES.indexOf(source) < SOURCES.indexOf(other);

/** Whether a person should check a figure from this source. */
export const isUncertain = (source: Source): boolean => isBetter('computed', source);

/** The least reliable source among the figures, or `unknown` if there are none. */
export const worstSource = (figures: readonly Readonly<{ source: Source }>[]): Source =>
  SOURCES.findLast((source) => figures.some((figure) => figure.source === source)) ?? 'unknown';
