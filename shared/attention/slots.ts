/** The slots about which a person has to be asked. */
import type { Shop } from '../domain/model.ts';
import type { TrayFacts } from '../domain/machines/schema.ts';
import {
  type Content,
  contentOf,
  contradicts,
  isIdleHolder,
  mayHoldShelved,
  type SlotState,
  recordedSlots,
  type SpoolWithFilament,
} from '../domain/machines/slot-states.ts';

export const SLOT_DOUBTS = ['unlinked', 'differs', 'empty', 'changed', 'edited'] as const;

/** A slot whose spool is in doubt, or whose filament is not known well enough. */
export type SlotQuestion = Readonly<{
  slot: number;
  /** The slot's label, or null if the printer has only one slot. */
  label: string | null;
  tray: TrayFacts | undefined;
  spool: string | null;
  recorded: Content | null;
  reason: (typeof SLOT_DOUBTS)[number];
}>;

/**
 * Returns the slots of a printer that a person has to be asked about. It reads the records, not the live
 * status, so that a sensor that keeps changing raises only one question.
 */
export function slotQuestions(shop: Shop, id: string): readonly SlotQuestion[] {
  const printer = shop.printers.get(id);
  if (printer === undefined) return [];
  const slots = recordedSlots(shop, printer);
  // A slot with filament but no linked spool is asked about if a spool on the shelf could be that filament,
  // or if auto-start needs to know what it is.
  const isUnlinked = (state: SlotState) =>
    (state.tray?.loaded === true || (state.content !== null && !isIdleHolder(state.tray, slots))) &&
    ((printer.autoDispatch && !state.unrecorded) ||
      mayHoldShelved(state, shop.spools.values(), (filament) => shop.filaments.get(filament)));
  return slots.flatMap((state) => {
    const { slot, label, tray, linked } = state;
    const reason = linked ? doubtAbout(state, linked) : isUnlinked(state) ? 'unlinked' : null;
    if (reason === null) return [];
    const [spool, recorded] = linked ? [linked.spool.id, contentOf(linked.filament)] : [null, null];
    return { slot, label: slots.length > 1 ? label : null, tray, spool, recorded, reason };
  });
}

function doubtAbout(
  { tray, inDoubt, empty }: SlotState,
  linked: SpoolWithFilament,
): SlotQuestion['reason'] | null {
  if (!inDoubt) return null;
  if (empty) return tray?.external ? null : 'empty';
  return contradicts(tray, linked.filament) ? 'differs' : (linked.spool.doubt ?? 'changed');
}
