/** Translates between PrintRaft's slots and the trays of a Canvas. Without one, a printer has only its spool holder. */
import { type PrinterReport, unknownTray } from '#shared/contract/printer-status.ts';
import { DriverError, type StartRequest } from '../driver.ts';
import type { Canvas, Status } from './messages.ts';

const TRAYS_PER_CANVAS = 4;
const MAX_SLOTS = 40;

/** An unplugged Canvas is still listed, with blank trays. */
const positionsOf = ({ canvas_list }: Canvas) =>
  canvas_list
    .filter(({ connected }) => connected !== 0)
    .flatMap(({ canvas_id, tray_list }) =>
      tray_list.map((tray) => ({
        ...tray,
        canvas_id,
        slot: canvas_id * TRAYS_PER_CANVAS + tray.tray_id + 1,
        label: `${String.fromCharCode('A'.charCodeAt(0) + canvas_id)}${tray.tray_id + 1}`,
        // 1 is loaded, and 2 is also in the nozzle.
        loaded: tray.status === 0 ? false : tray.status === 1 || tray.status === 2 || null,
      })),
    )
    .filter(({ tray_id }) => tray_id < TRAYS_PER_CANVAS)
    .sort((a, b) => a.slot - b.slot)
    .slice(0, MAX_SLOTS);

/** @param canvas null if the printer has not said whether it has one */
export function traysOf(
  canvas: Canvas | null,
  { extruder }: Status,
): Pick<PrinterReport, 'trays' | 'toolMapping'> {
  if (canvas === null) return { trays: [], toolMapping: 'fixed' };
  const { active_canvas_id, active_tray_id } = canvas;
  const trays = positionsOf(canvas).map(({ slot, label, loaded, canvas_id, tray_id, ...tray }) => ({
    ...unknownTray(slot, label),
    loaded,
    // An emptied tray goes on describing its last spool.
    material: loaded === false ? null : tray.filament_type,
    colourHex: loaded === false || !tray.filament_color ? null : `#${tray.filament_color}`,
    feeding:
      active_tray_id === null ? null : canvas_id === (active_canvas_id ?? 0) && tray_id === active_tray_id,
  }));
  if (trays.length > 0) return { trays, toolMapping: 'mapped' };
  const hasSensor = extruder.filament_detect_enable === 1 && extruder.filament_detected !== null;
  const loaded = hasSensor ? extruder.filament_detected !== 0 : null;
  return { trays: [{ ...unknownTray(1, 'Ext'), external: true, loaded }], toolMapping: 'fixed' };
}

/**
 * Returns a start's `slot_map`, or throws `trayMissing`. The printer checks nothing: it takes the first tray for one
 * that it lacks, and chooses for itself if the map is empty (elegoo-homeassistant, pull requests 411 and 413).
 */
export function slotMap(canvas: Canvas | null, trays: StartRequest['trays']) {
  if (canvas === null) throw new DriverError('trayMissing');
  const positions = positionsOf(canvas);
  if (trays.length === 0 && positions.length > 0) throw new DriverError('trayMissing');
  return trays.map(({ tool, slot }) => {
    const position = positions.find((candidate) => candidate.slot === slot);
    if (!position?.loaded) throw new DriverError('trayMissing', position?.label);
    return { t: tool, canvas_id: position.canvas_id, tray_id: position.tray_id };
  });
}
