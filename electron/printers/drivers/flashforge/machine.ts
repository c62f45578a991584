/** What a printer is, and what its slots hold. */
import { type Tray, unknownTray } from '#shared/contract/printer-status.ts';
import { DriverError } from '../driver.ts';
import type { Detail, Filament } from './messages.ts';

export const AD5X = 'AD5X';
export const PRO = 'Adventurer 5M Pro';
const MODELS = new Map([
  [0x23, 'Adventurer 5M'],
  [0x24, PRO],
  [0x26, AD5X],
]);
const STATION_SLOTS = [1, 2, 3, 4];

/**
 * The printer's model, or null if the firmware is too old to tell. Throws for an unsupported model, whose heads and
 * slots may work differently.
 */
export function modelOf({ pid, model, matlStationInfo }: Detail): string | null {
  const known = pid === null ? model : MODELS.get(pid);
  if (known === null) return matlStationInfo === null ? null : AD5X;
  if (known !== undefined && [...MODELS.values()].includes(known)) return known;
  throw new DriverError('unsupportedModel', model ?? `Product ${pid ?? 0}`);
}

/** Whether a start has the fields for a material station, which the Adventurer 5M expects from firmware 3.1.3. */
export function hasStationFields(detail: Detail): boolean {
  const version = /\d+\.\d+\.\d+/.exec(detail.firmwareVersion ?? '')?.[0] ?? '3.1.3';
  return modelOf(detail) === AD5X || version.localeCompare('3.1.3', 'en', { numeric: true }) >= 0;
}

/** An AD5X lists four slots even while its station is unplugged. */
export const hasStation = (detail: Detail): boolean =>
  modelOf(detail) === AD5X && (detail.hasMatlStation ?? detail.matlStationInfo !== null);

/** An empty slot keeps the description of its last filament. */
const contentOf = (filament: Filament | null | undefined, loaded: boolean | null) => ({
  loaded,
  material: loaded === false ? null : (filament?.materialName ?? null),
  colourHex: loaded === false || !filament?.materialName ? null : filament.materialColor,
});

/** An AD5X feeds from its holder only without the station. The Adventurer 5M says nothing about its spool. */
export function traysOf(detail: Detail): Tray[] {
  const { matlStationInfo: station, indepMatlInfo, hasRightFilament } = detail;
  if (modelOf(detail) !== AD5X) return [];
  if (!hasStation(detail))
    return [{ ...unknownTray(1, 'Ext'), external: true, ...contentOf(indepMatlInfo, hasRightFilament) }];
  const current = hasRightFilament === false ? 0 : (station?.currentSlot ?? null);
  return STATION_SLOTS.map((slot) => {
    const reported = station?.slotInfos.find((slotInfo) => slotInfo?.slotId === slot);
    return {
      ...unknownTray(slot, String(slot)),
      ...contentOf(reported, reported?.hasFilament ?? null),
      feeding: current === null ? null : current === slot,
    };
  });
}
