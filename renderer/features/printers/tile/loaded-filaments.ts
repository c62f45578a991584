import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import type { Shop } from '#shared/domain/model.ts';
import { UNKNOWN_MACHINE } from '#shared/domain/printers/machine.ts';
import { slotStates } from '#shared/domain/printers/slot-states.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct } from '#shared/lib/arrays.ts';

/**
 * The filament in each of a printer's slots that has any. The printer's word counts where it contradicts the records.
 * `summary` names a single filament, or else the materials.
 */
export function loadedFilaments(translator: Translator, { printers, spools, filaments }: Shop, id: string) {
  const printer = printers.get(id);
  const find = (linked: string) => {
    const spool = spools.get(linked);
    const filament = filaments.get(spool?.filament ?? '');
    return spool && filament && { spool, filament };
  };
  const slots = printer ? slotStates(printer, printer.connection?.machine ?? UNKNOWN_MACHINE, find) : [];
  const loaded = slots.flatMap(({ slot, content, linked, inDoubt }) => {
    const filament = inDoubt ? undefined : linked?.filament;
    const shown = filament ?? content;
    if (shown === null) return [];
    const { material, colour, hex } = shown;
    const name = formatMaterial(translator, { material, colour });
    return { slot, material, colour, hex, more: filament?.moreHexes ?? [], name };
  });
  const summary =
    loaded.length > 1
      ? distinct(loaded.flatMap(({ material }) => material ?? [])).join(', ')
      : loaded[0]?.name;
  return { loaded, summary: summary ?? '' };
}
