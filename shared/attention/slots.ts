/** The slots about which a person has to be asked. */
import type { Shop } from '../domain/model.ts';
import { type TrayFacts, UNKNOWN_MACHINE } from '../domain/machines/schema.ts';
import {
  type Content,
  contentOf,
  contradicts,
  type SlotState,
  slotStates,
} from '../domain/machines/slot-states.ts';

export const SLOT_DOUBTS = ['unlinked', 'differs', 'empty', 'changed', 'edited'] as const;

/** A slot whose spool is in doubt, or that has filament but no spool. */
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
 * Returns a printer's doubtful slots. It reads the records, not the live status, so that a flapping sensor
 * raises one question.
 */
export function slotQuestions({ printers, spools, filaments }: Shop, id: string): readonly SlotQuestion[] {
  const printer = printers.get(id);
  if (printer === undefined) return [];
  const slots = slotStates(printer, printer.connection?.machine ?? UNKNOWN_MACHINE, (linked) => {
    const spool = spools.get(linked);
    const filament = filaments.get(spool?.filament ?? '');
    return spool && filament && { spool, filament };
  });
  return slots.flatMap((state) => {
    const { slot, label, tray, linked } = state;
    const reason = reasonOf(state, slots.length);
    if (reason === null) return [];
    const [spool, recorded] = linked ? [linked.spool.id, contentOf(linked.filament)] : [null, null];
    return { slot, label: slots.length > 1 ? label : null, tray, spool, recorded, reason };
  });
}

function reasonOf(
  { tray, linked, inDoubt, empty, content }: SlotState,
  slots: number,
): SlotQuestion['reason'] | null {
  // A spool holder beside a changer reports what was last entered, even when it is empty.
  if (linked === undefined)
    return tray?.loaded === true || (content !== null && (!tray?.external || slots === 1))
      ? 'unlinked'
      : null;
  if (!inDoubt) return null;
  if (empty) return tray?.external ? null : 'empty';
  return contradicts(tray, linked.filament) ? 'differs' : (linked.spool.doubt ?? 'changed');
}
