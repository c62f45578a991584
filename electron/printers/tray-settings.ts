/** Decides which tray the owner should tell the printer about, after a spool was loaded in PrintRaft. */
import type { PrinterReport } from '../../shared/contract/printer-status.ts';
import { colourHex } from '../../shared/domain/filaments/matching.ts';
import { familyOf } from '../../shared/domain/filaments/materials.ts';
import type { Printer, Shop } from '../../shared/domain/model.ts';
import { descriptionOf } from '../../shared/domain/printers/slot-states.ts';
import type { TraySetting } from './drivers/driver.ts';

export type DueTray = TraySetting & Readonly<{ spool: string }>;

/** Returns null unless the printer is idle. Some firmware refuses the change during a print. */
export function dueTray(
  { spools, filaments }: Shop,
  printer: Printer,
  report: PrinterReport,
): DueTray | null {
  if (report.state !== 'idle' || report.problem !== null) return null;
  for (const committed of printer.connection?.machine.trays ?? []) {
    const { slot, label } = committed;
    const spool = spools.get(printer.loaded[slot - 1] ?? '');
    const filament = spool?.link.setsTray ? filaments.get(spool.filament) : undefined;
    if (spool === undefined || filament === undefined || spool.doubt !== null) continue;
    const tray = report.trays.find((one) => one.slot === slot && one.label === label);
    // A change that has yet to be committed may be someone's own setting.
    if (tray === undefined || tray.loaded === false || descriptionOf(tray) !== descriptionOf(committed))
      continue;
    const hex = filament.hex ?? colourHex(filament.colour);
    return { spool: spool.id, slot, material: familyOf(filament), colourHex: hex, nozzleC: filament.nozzleC };
  }
  return null;
}
