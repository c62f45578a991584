/** Whether a tool can print from a filament, a spool or a slot. */
import { materialFamily } from '../filaments/matching.ts';
import { compareMaterials, familyOf } from '../filaments/materials.ts';
import type { Filament, Printer, Spool } from '../model.ts';
import { type Content, reportedContent, type SlotState } from '../machines/slot-states.ts';
import type { BlockerOf } from './schema.ts';
import { canFeed, type ToolNeed } from './requirements.ts';
import { colourSuits } from '../jobs/suitability.ts';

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
  if (entry.colour !== null && !colourSuits(entry, content))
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
