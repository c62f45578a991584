/** The Canvas, Elegoo's filament changer with four trays. */
import {
  type PrinterFault,
  type PrinterReport,
  type Tray,
  unknownTray,
} from '#shared/contract/printer-status.ts';
import { DriverError, type StartRequest } from '../driver.ts';
import type { Canvas } from './messages.ts';

const TRAYS = 4;
const UNITS = 'ABCD';
const TRAY_STATUS = { empty: 0, loaded: 1, feeding: 2 };

/** An empty tray keeps its last filament, and one that nobody has described has `?` or dashes. */
export function traysOf({ canvas_list, active_canvas_id, active_tray_id }: Canvas): Tray[] {
  const trays = new Map<number, Tray>();
  for (const { canvas_id: unit, connected, tray_list } of canvas_list) {
    for (const { tray_id: index, status, filament_type: type, filament_color: colour } of tray_list) {
      if (connected === 0 || unit >= UNITS.length || index >= TRAYS) continue;
      const slot = unit * TRAYS + index + 1;
      const isKnown = Object.values(TRAY_STATUS).includes(status ?? -1);
      const loaded = isKnown ? status !== TRAY_STATUS.empty : null;
      const material = loaded !== false && /\w/.test(type ?? '') ? type : null;
      const rgb = material && /^#?([\da-f]{6})$/i.exec(colour ?? '')?.[1];
      const isActive = unit === active_canvas_id && index === active_tray_id;
      trays.set(slot, {
        ...unknownTray(slot, `${UNITS.charAt(unit)}${index + 1}`),
        loaded,
        material,
        colourHex: rgb ? `#${rgb.toLowerCase()}` : null,
        feeding: loaded !== false && (isActive || status === TRAY_STATUS.feeding),
      });
    }
  }
  return [...trays.values()].sort((a, b) => a.slot - b.slot);
}

/**
 * The status gives no reason for a pause. It is a run-out if the tray that fed last is empty when the pause begins. A
 * spool that someone takes out later has not run out.
 */
export class RunOutWatch {
  #fedSlot: number | null = null;
  /** Whether the current pause is a run-out. Null unless the print is paused. */
  #hasRunOut: boolean | null = null;

  /** Whether the next `faults` needs trays that were read after the printer reported `state`. */
  needsTrays(state: PrinterReport['state']): boolean {
    return state === 'paused' && this.#hasRunOut === null;
  }

  /** Must get every report, in order. */
  faults(state: PrinterReport['state'], trays: readonly Tray[]): PrinterFault[] {
    if (state === 'paused') {
      this.#hasRunOut ??= trays.some(({ slot, loaded }) => slot === this.#fedSlot && loaded === false);
    } else {
      this.#hasRunOut = null;
      const feeding = trays.find((tray) => tray.feeding)?.slot;
      this.#fedSlot = state === 'idle' ? null : (feeding ?? this.#fedSlot);
    }
    return this.#hasRunOut ? [{ kind: 'runout', code: '', text: '' }] : [];
  }
}

/**
 * Returns a start's `slot_map`. Throws `trayMissing` rather than leave the choice to the printer, which takes the first
 * tray for an entry that it cannot follow.
 * @param trays null without a Canvas
 */
export function slotMap(wanted: StartRequest['trays'], trays: readonly Tray[] | null) {
  if (trays !== null && wanted.length === 0) throw new DriverError('trayMissing');
  return wanted.map(({ tool, slot }) => {
    const tray = trays?.find((candidate) => candidate.slot === slot);
    if (tray?.loaded !== true) throw new DriverError('trayMissing', tray?.label);
    return { t: tool, canvas_id: Math.floor((slot - 1) / TRAYS), tray_id: (slot - 1) % TRAYS };
  });
}
