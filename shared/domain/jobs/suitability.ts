/** Whether a filament has the material and colour that a job asks for. */
import { colourMatches, materialFamily, normalizeColour } from '../filaments/matching.ts';
import { familyOf } from '../filaments/materials.ts';
import { lowerCase } from '../letter-case.ts';
import type { Filament, JobMaterial, Printer } from '../model.ts';
import { type Content, contradicts, type SpoolWithFilament } from '../machines/slot-states.ts';

type Wanted = Pick<JobMaterial, 'material' | 'colour' | 'colourRequired' | 'otherColours'>;

/** A key that is equal for entries that the same filaments suit. */
export const wantedKey = ({ material, colour, colourRequired, otherColours }: Wanted): string =>
  JSON.stringify([material, colour, colourRequired, otherColours]);

/** Whether a loaded filament has the colour that the job requires. True if it requires none. */
export const colourSuits = (
  { colour, colourRequired, otherColours }: Wanted,
  loaded: Pick<Content, 'colour' | 'hex'>,
): boolean =>
  !colourRequired ||
  colour === null ||
  (hasColour(colour, loaded) && !otherColours?.includes(normalizeColour(loaded.colour ?? '')));

/** Checks the material family, and the colour if the job requires one. */
export const filamentSuits = (wanted: Wanted, filament: Filament): boolean =>
  (wanted.material === null || materialFamily(wanted.material) === familyOf(filament)) &&
  colourSuits(wanted, filament);

/** The colour that a printer's tray reports for a spool, unless that contradicts the spool's record. */
export function trayColour(
  printer: Printer | undefined,
  { spool, filament }: SpoolWithFilament,
): string | null {
  const tray = printer?.connection?.machine.trays.find(({ slot }) => slot === spool.slot);
  return tray?.colourHex && spool.doubt === null && !contradicts(tray, filament) ? tray.colourHex : null;
}

/**
 * Whether a filament suits because its tray reports exactly the wanted colour. A slicer copies a tray's colour into its
 * files, so a file that asks for #f72323 means that tray's filament, whatever its record calls it.
 */
export const suitsByTray = (
  { material, colour }: Wanted,
  filament: Filament,
  reported: string | null,
): boolean =>
  colour !== null &&
  reported === lowerCase(colour) &&
  filamentSuits({ material, colour, colourRequired: false }, filament);

export const hasColour = (wanted: string, { colour, hex }: Pick<Content, 'colour' | 'hex'>): boolean =>
  colour === null || colourMatches(wanted, { colour, hex });
