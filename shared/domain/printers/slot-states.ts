/** What each of a printer's slots holds: what the printer reports, the spool that is linked to it, and whether they agree. */
import { colourHex, colourMatches, materialFamily } from '../filaments/matching.ts';
import { familyOf, refineMaterial } from '../filaments/materials.ts';
import type { Filament, Printer, Spool } from '../model.ts';
import type { Id } from '../text.ts';
import type { Machine, TrayFacts } from './machine.ts';

export type SpoolWithFilament = Readonly<{ spool: Spool; filament: Filament }>;

/** A filament as far as it is known. `material` is a family, and `colour` is a name or `#rrggbb`. */
export type Content = Readonly<{ material: string | null; colour: string | null; hex: string | null }>;

export type SlotState = Readonly<{
  /** Counts from 1. */
  slot: number;
  /** The printer's own name for the slot, or else its number. */
  label: string;
  tray: TrayFacts | undefined;
  linked: SpoolWithFilament | undefined;
  /** The linked spool may not be what the slot holds. It is not dispatched on or charged. */
  inDoubt: boolean;
  /** The printer says that there is no filament, or that the slot's unit is gone. */
  empty: boolean;
  /** The printer's word where it contradicts the linked spool. Null if neither describes a filament. */
  content: Content | null;
}>;

export const contentOf = (filament: Filament): Content => ({
  material: familyOf(filament),
  colour: filament.colour,
  hex: filament.hex,
});

/** Null if the tray is empty or describes nothing. */
export function reportedContent(tray: TrayFacts | undefined): Content | null {
  if (tray === undefined || tray.loaded === false) return null;
  // A bare number is a code that the driver could not look up.
  const type = tray.material === null || /^\d+$/.test(tray.material) ? null : tray.material;
  const material = type && materialFamily(refineMaterial(type, { profileId: tray.profileId }));
  const hex = tray.colourHex;
  return material === null && hex === null ? null : { material, colour: hex, hex };
}

/** Whether a tray cannot be holding this filament. A printer that names only the polymer leaves the variant open. */
export function contradicts(tray: TrayFacts | undefined, filament: Filament): boolean {
  if (tray?.loaded === false) return true;
  const { material = null, hex = null } = reportedContent(tray) ?? {};
  if (material !== null && !`${familyOf(filament)}-`.startsWith(`${material}-`)) return true;
  return (
    hex !== null && (filament.hex ?? colourHex(filament.colour)) !== null && !colourMatches(hex, filament)
  );
}

/** A printer that lists its slots knows better than its record. */
export const slotCount = (printer: Printer, { trays }: Machine): number =>
  trays.length === 0 ? printer.slots : Math.max(...trays.map(({ slot }) => slot));

/** Returns one state for each slot, starting with slot 1. */
export function slotStates(
  printer: Printer,
  machine: Machine,
  find: (spool: Id) => SpoolWithFilament | undefined,
): readonly SlotState[] {
  const { trays } = machine;
  return Array.from({ length: slotCount(printer, machine) }, (_, index) => {
    const slot = index + 1;
    const tray = trays.find((one) => one.slot === slot);
    const linked = find(printer.loaded[index] ?? '');
    const empty = tray === undefined ? trays.length > 0 : tray.loaded === false;
    const isContradicted = linked !== undefined && (empty || contradicts(tray, linked.filament));
    return {
      slot,
      label: tray?.label ?? String(slot),
      tray,
      linked,
      inDoubt: isContradicted || (linked?.spool.doubt ?? null) !== null,
      empty,
      content: linked && !isContradicted ? contentOf(linked.filament) : reportedContent(tray),
    };
  });
}
