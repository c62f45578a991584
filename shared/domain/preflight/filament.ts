/** Whether a tool can print from a filament, a spool or a slot. */
import { materialFamily } from '../filaments/matching.ts';
import { compareMaterials, familyOf } from '../filaments/materials.ts';
import type { Filament, Printer, Spool } from '../model.ts';
import type { Content } from '../machines/slot-states.ts';
import type { BlockerOf } from './schema.ts';
import type { ToolNeed } from './requirements.ts';
import { colourSuits } from '../jobs/suitability.ts';

/**
 * The blockers if a filament has another material or colour than a tool needs.
 * @param isSent whether PrintRaft sends the file. A job may ask for a material that is similar to its file's, but a
 * file is never sent for another polymer.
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

export const isAllowed = ({ materials }: Printer, filament: Filament): boolean =>
  materials.length === 0 || materials.some((allowed) => materialFamily(allowed) === familyOf(filament));

/** Whether a spool is physically in use in a printer other than this one. */
export const isPrintingElsewhere = (spool: Spool, printer: string): boolean =>
  spool.printingMg > 0 && spool.printer !== null && spool.printer !== printer;
