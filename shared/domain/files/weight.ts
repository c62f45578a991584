/** Weights for files that state only a length or a volume. */
import { upperCase } from '../letter-case.ts';
import { PositiveMg } from '../quantities.ts';
import type { PlateFilament } from './schema.ts';

/** Typical densities from manufacturers' data sheets, in g/cm³ (which equals mg/mm³). */
const DENSITIES = new Map(
  Object.entries({
    ABS: 1.04,
    ASA: 1.07,
    BVOH: 1.14,
    CPE: 1.27,
    FLEX: 1.21,
    HIPS: 1.04,
    NYLON: 1.14,
    PA: 1.14,
    PAHT: 1.1,
    PC: 1.2,
    PCTG: 1.23,
    PEEK: 1.3,
    PEI: 1.27,
    PET: 1.3,
    PETG: 1.27,
    PLA: 1.24,
    PP: 0.9,
    PPS: 1.35,
    PVA: 1.23,
    PVB: 1.09,
    TPE: 1.15,
    TPU: 1.21,
  }),
);
export const FALLBACK_DENSITY = 1.24;
const USUAL_DIAMETER_MM = 1.75;

/** The density in g/cm³ of the polymer in a name such as `Silk PLA+` or `PA6-CF`, if it is a known one. */
export function typicalDensity(material: string): number | undefined {
  return upperCase(material)
    .split(/[^A-Z]+/)
    .map((word) => DENSITIES.get(word))
    .find((density) => density !== undefined);
}

/** A filament's cross-section, in mm². */
export const crossSection = (diameterMm = USUAL_DIAMETER_MM) => (Math.PI * diameterMm * diameterMm) / 4;

/**
 * The filament's weight in milligrams: the stated one, or else an estimate for `material`. The estimate assumes
 * 1.75 mm filament if only a length is known, and PLA's density for an unfamiliar material.
 * Null if the file gives no usable amount, or if an estimate is needed and there is no material.
 */
export function weightOf(
  filament: Pick<PlateFilament, 'weightMg' | 'lengthMm' | 'volumeMm3'>,
  material: string | null,
): number | null {
  if (filament.weightMg !== null || material === null) return filament.weightMg;
  const volumeMm3 = filament.volumeMm3 ?? (filament.lengthMm ?? 0) * crossSection();
  const density = typicalDensity(material) ?? FALLBACK_DENSITY;
  return PositiveMg.safeParse(Math.round(volumeMm3 * density)).data ?? null;
}
