import { keepsSpools } from '#shared/domain/jobs/allocation.ts';
import { filamentSuits } from '#shared/domain/jobs/suitability.ts';
import { unrecordedIn } from '#shared/domain/machines/slot-states.ts';
import type { Shop } from '#shared/domain/model.ts';
import { activePrinters } from '../../../store/replica/printer-selectors.ts';
import { isStocked } from '../../filament/selectors.ts';

/**
 * Whether a job would wait until this filament is bought. Filament that a printer holds without a record counts, and a
 * shop that keeps no spools is taken to have whatever it needs.
 * @param colour null if any will do
 */
export function waitsForStock(shop: Shop, material: string, colour: string | null): boolean {
  if (!keepsSpools(shop) || isStocked(shop.filaments, material, colour)) return false;
  const wanted = { material, colour, colourRequired: colour !== null };
  const loaded = activePrinters(shop.printers).flatMap(unrecordedIn);
  return !loaded.some((filament) => filament && filamentSuits(wanted, filament));
}
