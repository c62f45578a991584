/** Converts what a printer reports about a print into the weight used from each spool. */
import { USUAL_DIAMETER_UM } from '../filaments/schema.ts';
import type { PlateFilament } from '../files/metadata.ts';
import { crossSection, FALLBACK_DENSITY, typicalDensity } from '../files/weight.ts';
import type { Print } from '../model.ts';
import { sumOf } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';

/** Uses the product's density, or else the slicer's, or else one that is typical of the material. */
export function mgPerMm(draft: Draft, spool: Id, sliced?: PlateFilament): number {
  const filament = draft.get('filaments', draft.get('spools', spool)?.filament ?? '');
  const { diameterUm = USUAL_DIAMETER_UM, densityMgPerCm3 = null, material = '' } = filament ?? {};
  const area = crossSection(diameterUm / 1_000);
  if (densityMgPerCm3) return (area * densityMgPerCm3) / 1_000;
  if (sliced?.weightMg && sliced.lengthMm) return sliced.weightMg / sliced.lengthMm;
  return area * (typicalDensity(material) ?? FALLBACK_DENSITY);
}

type Ending = Readonly<{ outcome: Print['outcome']; progress: number | null; filamentUsedMm: number | null }>;

/**
 * Returns each material's usage since its last spool change. Printers measure one length for all tools, so it is
 * split as planned. Counters reset when the firmware restarts, so a length of zero is believed only after a cancellation.
 */
export function reportedUsage(draft: Draft, print: Print, { outcome, progress, filamentUsedMm }: Ending) {
  const plate = draft
    .get('files', print.fileId ?? '')
    ?.plates.find(({ index }) => index === print.plateIndex);
  const plannedMm = print.materials.reduce((sum, { tool, spool, weightMg }) => {
    const sliced = plate?.filaments.find((filament) => filament.tool === tool);
    return sum + weightMg / mgPerMm(draft, spool, sliced);
  }, 0);
  const estimated = outcome === 'done' ? 1 : (progress ?? 0);
  const isMeasured = filamentUsedMm !== null && (filamentUsedMm > 0 || outcome === 'cancelled');
  const fraction = isMeasured && plannedMm > 0 ? filamentUsedMm / plannedMm : estimated;
  return print.materials.map(({ tool, weightMg, earlier }) => ({
    tool,
    usedMg: Math.max(0, Math.round(weightMg * fraction) - sumOf(earlier, 'usedMg')),
  }));
}
