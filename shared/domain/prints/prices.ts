/** The current prices, which a print copies when it ends. */
import type { Filament, Printer, Spool, Part } from '../model.ts';
import type { Settings } from '../settings/schema.ts';
import type { Rates } from './usage-schema.ts';

export const MG_PER_KG = 1e6;

/** A spool's price per kg, in fractional cents. Null if neither the spool nor its filament has a price. */
export function centsPerKgOf(spool: Spool | undefined, filament: Filament | undefined): number | null {
  if (spool === undefined || filament === undefined) return null;
  if (spool.priceCents !== null) return (spool.priceCents * MG_PER_KG) / spool.totalMg;
  return filament.priceCents === null
    ? null
    : (filament.priceCents * MG_PER_KG) / (filament.netMg ?? spool.totalMg);
}

export const ratesOf = (printer: Printer | undefined, settings: Settings): Rates => ({
  hourlyRateCents: printer?.hourlyRateCents ?? settings.hourlyRateCents,
  powerWatts: printer?.powerWatts ?? settings.powerWatts,
  electricityCentsPerMwh: settings.electricityCentsPerMwh,
});

export const MILLICENTS_PER_CENT = 1_000;

/** What one piece of a bought part costs. Null if it has no price. */
export function unitMillicentsOf(part: Part | undefined): number | null {
  const { priceCents = null, packSize = 1 } = part?.bought ?? {};
  return priceCents === null ? null : Math.round((priceCents * MILLICENTS_PER_CENT) / packSize);
}
