/** Slot assignments are stored on both the spool and the printer. These functions keep the two in sync. */
import type { Draft } from '../state/draft.ts';
import { isPrintingElsewhere } from '../preflight/filament.ts';
import type { Printer } from '../model.ts';
import type { Id } from '../text.ts';

/** Moves a spool into an empty slot (1-based). */
export function load(draft: Draft, id: Id, printer: Id, slot: number): void {
  unload(draft, id, '');
  const spool = draft.get('spools', id);
  const target = draft.get('printers', printer);
  if (spool === undefined || target === undefined) return;
  draft.put('spools', { ...spool, printer, slot, location: '' });
  draft.put('printers', { ...target, loaded: withSlot(target, slot, id) });
}

/** Moves a spool to `location`, freeing its slot if it has one. */
export function unload(draft: Draft, id: Id, location: string): void {
  const spool = draft.get('spools', id);
  if (spool === undefined) return;
  if (spool.printer !== null && spool.slot !== null) {
    const printer = draft.get('printers', spool.printer);
    if (printer !== undefined)
      draft.put('printers', { ...printer, loaded: withSlot(printer, spool.slot, null) });
  }
  if (spool.printer !== null || spool.location !== location)
    draft.put('spools', { ...spool, printer: null, slot: null, location, doubt: null });
}

function withSlot({ loaded }: Printer, slot: number, spool: Id | null): readonly (Id | null)[] {
  const slots = Array.from({ length: Math.max(loaded.length, slot) }, (_, i) => loaded[i] ?? null);
  slots[slot - 1] = spool;
  while (slots.length > 0 && slots.at(-1) === null) slots.pop();
  return slots;
}

/** The spool's slot, or null if it is not in this printer. */
export function slotOf(draft: Draft, id: Id, printer: Id): number | null {
  const spool = draft.get('spools', id);
  return spool?.printer === printer ? spool.slot : null;
}

/**
 * Loads a spool for a print into a free slot, or else replaces the last spool that is not in `keep`. Does
 * nothing if there is no such slot or the spool is printing elsewhere.
 */
export function mount(draft: Draft, id: Id, printerId: Id, keep: readonly Id[]): void {
  const [spool, printer] = [draft.get('spools', id), draft.get('printers', printerId)];
  if (!spool || !printer || spool.printer === printerId || isPrintingElsewhere(spool, printerId)) return;
  const slots = Array.from({ length: printer.slots }, (_, i) => printer.loaded[i] ?? null);
  const occupant = slots.includes(null)
    ? null
    : slots.findLast((other) => other !== null && !keep.includes(other));
  if (occupant === undefined) return;
  if (occupant !== null) unload(draft, occupant, '');
  load(draft, id, printerId, slots.indexOf(occupant) + 1);
}
