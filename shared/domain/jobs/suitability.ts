/** Whether a filament has the material and colour that a job asks for. */
import { colourMatches, materialFamily } from '../filaments/matching.ts';
import { familyOf } from '../filaments/materials.ts';
import { lowerCase } from '../letter-case.ts';
import type { Filament, JobMaterial, Printer } from '../model.ts';
import { type Content, contradicts, type SpoolWithFilament } from '../machines/slot-states.ts';

type Wanted = Pick<JobMaterial, 'material' | 'colour' | 'colourRequired'>;

/** Checks the material family, and the colour if the job requires one. */
export const filamentSuits = ({ material, colour, colourRequired }: Wanted, filament: Filament): boolean =>
  (material === null || materialFamily(material) === familyOf(filament)) &&
  (!colourRequired || colour === null || colourMatches(colour, filament));

/** The colour by which a printer describes one of its spools, unless that contradicts the spool. */
export function trayColour(
  printer: Printer | undefined,
  { spool, filament }: SpoolWithFilament,
): string | null {
  const tray = printer?.connection?.machine.trays.find(({ slot }) => slot === spool.slot);
  return tray?.colourHex && spool.doubt === null && !contradicts(tray, filament) ? tray.colourHex : null;
}

/** A slicer copies a tray's colour into its files, so they ask for the tray's filament whatever its record calls it. */
export const suitsByTray = (
  { material, colour }: Wanted,
  filament: Filament,
  reported: string | null,
): boolean =>
  colour !== null &&
  reported === lowerCase(colour) &&
  filamentSuits({ material, colour, colourRequired: false }, filament);

export const hasColour = (wanted: string, { colour, hex }: Content): boolean =>
  colour === null || colourMatches(wanted, { colour, hex });
