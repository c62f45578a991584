/** What a print has used, and has yet to use, of each material and spool. */
import { sum, sumBy } from '../../lib/arrays.ts';
import type { Print, PrintMaterial, SpoolReservation, SpoolUsage } from './schema.ts';

type WithMaterials = Pick<Print, 'materials'>;

/** Returns a print's materials with the fields that summarise them. */
export const summarise = (materials: readonly PrintMaterial[]) => ({
  materials,
  spool: materials[0]?.spool ?? '',
  earlier: materials[0]?.earlier ?? [],
  plannedMg: sumBy(reservationsOf({ materials }), 'plannedMg'),
  usedMg: sumBy(materials, 'usedMg'),
});

/** The mg deducted from the current spool. While the print runs, only weighings and estimates deduct anything. */
export const weighedMg = ({ usedMg, earlier }: Pick<PrintMaterial, 'usedMg' | 'earlier'>) =>
  usedMg - sumBy(earlier, 'usedMg');

/** A material's expected usage from its current spool and the ones that follow. */
export const expectedUsageMg = (material: PrintMaterial) =>
  weighedMg(material) + material.plannedMg + sumBy(material.next, 'plannedMg');

/** What has been deducted from each spool, by material and then in order of use. */
export const usageBySpool = ({ materials }: WithMaterials): readonly SpoolUsage[] =>
  materials.flatMap((material) => [
    ...material.earlier,
    { spool: material.spool, usedMg: weighedMg(material) },
  ]);

/** What a running print reserves. A spool can appear more than once. */
export const reservationsOf = ({ materials }: WithMaterials): readonly SpoolReservation[] =>
  materials.flatMap(({ spool, plannedMg, next }) => [{ spool, plannedMg }, ...next]);

/** Splits exactly `mg` into whole shares in proportion to `weights`. If all are zero, the first gets it all. */
export function split(mg: number, weights: readonly number[]): number[] {
  let leftMg = mg;
  let total = sum(weights);
  return weights.map((weight) => {
    const share = weight === total ? leftMg : Math.round((leftMg * weight) / total);
    leftMg -= share;
    total -= weight;
    return share;
  });
}
