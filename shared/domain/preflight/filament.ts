/** Whether a filament has the material and colour that a job asks for. */
import { colourMatches, materialFamily } from '../filaments/matching.ts';
import { compareMaterials, familyOf } from '../filaments/materials.ts';
import { lowerCase } from '../letter-case.ts';
import type { Filament, JobMaterial, Printer, Spool } from '../model.ts';
import {
  type Content,
  contradicts,
  reportedContent,
  type SlotState,
  type SpoolWithFilament,
} from '../printers/slot-states.ts';
import type { BlockerOf } from './blockers.ts';
import { canFeed, type ToolNeed } from './requirements.ts';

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

/**
 * Compares a tool with a filament.
 * @param isSent a job may ask for a similar material than its file does, but a file is never sent for another polymer
 */
export function contentBlockers(
  { entry, stated }: ToolNeed,
  content: Content,
  isSent: boolean,
): BlockerOf<'material' | 'colour'>[] {
  const blockers: BlockerOf<'material' | 'colour'>[] = [];
  const { material: has } = content;
  const sliced = isSent || entry.material === null ? (stated?.material ?? null) : null;
  if (has !== null) {
    const isOtherPolymer = sliced !== null && compareMaterials(sliced, has) === 'other';
    const wants = isOtherPolymer ? sliced : (entry.material ?? sliced);
    if (wants !== null && materialFamily(wants) !== has) blockers.push({ code: 'material', wants, has });
  }
  if (entry.colourRequired && entry.colour !== null && !hasColour(entry.colour, content))
    blockers.push({ code: 'colour', wants: entry.colour, has: content.colour ?? '' });
  return blockers;
}

const allows = ({ materials }: Printer, family: string) =>
  materials.length === 0 || materials.some((allowed) => materialFamily(allowed) === family);

export const isAllowed = (printer: Printer, filament: Filament): boolean =>
  printer.materials.length === 0 || allows(printer, familyOf(filament));

/** Whether a slot whose spool is not known reports all that a tool asks for, so that it only needs a spool linked. */
export function reportsFilament(printer: Printer, need: ToolNeed, slot: SlotState): boolean {
  const { linked, inDoubt, tray } = slot;
  if ((linked && !inDoubt) || need.entry.spool !== null || !canFeed(need, slot)) return false;
  // A spool holder reports what was last entered, even when it is empty.
  if (tray?.external && tray.loaded !== true && printer.slots > 1) return false;
  const content = reportedContent(tray);
  if (!content?.material || (need.entry.colourRequired && content.hex === null)) return false;
  return allows(printer, content.material) && contentBlockers(need, content, true).length === 0;
}

/** Whether a spool is physically in use in a printer other than this one. */
export const isPrintingElsewhere = (spool: Spool, printer: string): boolean =>
  spool.printingMg > 0 && spool.printer !== null && spool.printer !== printer;
