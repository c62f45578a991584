/** Slot assignments are stored on both the spool and the printer. These functions keep the two in sync. */
import type { Draft } from '../state/draft.ts';
import type { Printer, Spool } from '../model.ts';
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
    draft.put('spools', { ...spool, printer: null, slot: null, location });
}

function withSlot({ loaded }: Printer, slot: number, spool: Id | null): readonly (Id | null)[] {
  const slots = Array.from({ length: Math.max(loaded.length, slot) }, (_, i) => loaded[i] ?? null);
  slots[slot - 1] = spool;
  while (slots.length > 0 && slots.at(-1) === null) slots.pop();
  return slots;
}

/**
 * Loads the spool for a new print into a free slot, or else replaces the spool in the last slot. A spool that
 * is printing elsewhere is not moved.
 */
export function mount(draft: Draft, spool: Spool, printer: Printer): void {
  if (spool.printer === printer.id || (spool.printer !== null && spool.printingMg > 0)) return;
  const free = Array.from({ length: printer.slots }, (_, i) => i + 1).find(
    (slot) => (printer.loaded[slot - 1] ?? null) === null,
  );
  const slot = free ?? printer.slots;
  const occupant = printer.loaded[slot - 1] ?? null;
  if (occupant !== null) unload(draft, occupant, '');
  load(draft, spool.id, printer.id, slot);
}
