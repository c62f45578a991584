/** Converts what a printer reports about a run into the weight used from each spool. */
import { USUAL_DIAMETER_UM } from '../filaments/schema.ts';
import type { PlateFilament } from '../files/metadata.ts';
import { crossSection, FALLBACK_DENSITY, typicalDensity } from '../files/weight.ts';
import type { Filament, Print, Shop } from '../model.ts';
import type { Reading, Source } from './figures.ts';

/** Uses the product's density, or else the slicer's, or else one that is typical of the material. */
function mgPerMm(filament: Filament | undefined, sliced?: PlateFilament): number {
  const { diameterUm = USUAL_DIAMETER_UM, densityMgPerCm3 = null, material = '' } = filament ?? {};
  const area = crossSection(diameterUm / 1_000);
  if (densityMgPerCm3) return (area * densityMgPerCm3) / 1_000;
  if (sliced?.weightMg && sliced.lengthMm) return sliced.weightMg / sliced.lengthMm;
  return area * (typicalDensity(material) ?? FALLBACK_DENSITY);
}

/** About 30 kg. A greater length is a printer's mistake, and must not empty the spool. */
const MAX_LENGTH_MM = 10_000_000;

type Ending = Readonly<{ outcome: string | null; progress: number | null; filamentUsedMm: number | null }>;

/**
 * Printers measure one length for all tools, so it is split as planned. Counters reset when the firmware restarts, so a
 * length of zero is believed only after a cancellation.
 * @param print undefined for an outside print
 */
export function readingAtEnd(shop: Shop, printer: string, print: Print | undefined, ending: Ending): Reading {
  const { outcome, progress, filamentUsedMm: mm } = ending;
  const isMeasured = mm !== null && mm <= MAX_LENGTH_MM && (mm > 0 || outcome === 'cancelled');
  const filamentOf = (spool: string) => shop.filaments.get(shop.spools.get(spool)?.filament ?? '');
  const rest = { duration: null, skippedParts: 0 };
  if (print === undefined) {
    const [only = null, another] = shop.printers.get(printer)?.loaded.filter((id) => id !== null) ?? [];
    const spool = another === undefined && !shop.spools.get(only ?? '')?.doubt ? only : null;
    const usedMg = isMeasured ? Math.round(mm * mgPerMm(filamentOf(spool ?? ''))) : 0;
    return {
      ...rest,
      usage: [{ tool: 0, slot: null, spool, usedMg, source: isMeasured ? 'measured' : 'unknown' }],
    };
  }
  const plate = shop.files.get(print.fileId ?? '')?.plates.find(({ index }) => index === print.plateIndex);
  const plannedMm = print.materials.reduce((sum, { tool, spool, weightMg }) => {
    const sliced = plate?.filaments.find((filament) => filament.tool === tool);
    return sum + weightMg / mgPerMm(filamentOf(spool), sliced);
  }, 0);
  const estimated = outcome === 'done' ? 1 : (progress ?? 0);
  const fraction = isMeasured && plannedMm > 0 ? mm / plannedMm : estimated;
  const guessed: Source = outcome === 'done' ? 'computed' : progress === null ? 'unknown' : 'estimated';
  const usage = print.materials.map(({ tool, slot, spool, weightMg }) => ({
    ...{ tool, slot, spool: spool || null, usedMg: Math.round(weightMg * fraction) },
    source: isMeasured ? ('measured' as const) : guessed,
  }));
  return { ...rest, usage };
}
