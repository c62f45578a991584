/** How a Centauri Carbon 2 describes itself. The shapes follow a capture of firmware 01.03.02.51. */
import type { PrinterFault } from '#shared/contract/printer-status.ts';
import { distinct } from '#shared/lib/arrays.ts';
import type { Run, SimulatedPrinter, StoredFile } from '../../../simulator/printer.ts';

export const TRAYS_PER_CANVAS = 4;

const TASKS: Partial<Record<string, number>> = { filament: 3, calibrating: 5, homing: 10 };
const SELF_CHECK = 8;
const SUB_STATUSES: Partial<Record<Run['state'], number>> = { preparing: 1405, printing: 2075, paused: 2502 };
const STATES: Record<Run['state'], string> = {
  preparing: 'printing',
  printing: 'printing',
  paused: 'paused',
  done: 'complete',
  cancelled: 'cancelled',
  failed: 'error',
  interrupted: '',
};
const EXCEPTIONS: Record<PrinterFault['kind'], number[]> = {
  runout: [109],
  filament: [1263],
  temperature: [103],
  firmware: [803],
  emergencyStop: [],
  attention: [1301],
  other: [304],
};

const uuidOf = ({ id }: Run) => `00000000-0000-4000-8000-${String(id).padStart(12, '0')}`;
const seconds = (ms: number) => Math.floor(ms / 1000);
const fan = { speed: 0 };

function machineStatus({ active, task, halted, fault }: SimulatedPrinter) {
  const isWaitingForFilament = active?.state === 'paused' && fault?.kind === 'runout';
  return {
    status: halted ? 14 : task ? (TASKS[task.kind] ?? SELF_CHECK) : active ? 2 : 1,
    sub_status: isWaitingForFilament ? 2505 : (active && SUB_STATUSES[active.state]) || 0,
    sub_status_reason_code: 0,
    exception_status:
      fault === null ? [] : Number(fault.code) ? [Number(fault.code)] : EXCEPTIONS[fault.kind],
    progress: Math.floor((active?.progress ?? 0) * 100),
  };
}

/** Of a print that has ended, the name and the id are gone. */
function printStatus({ run, active, now }: SimulatedPrinter) {
  return {
    state: run ? STATES[run.state] : '',
    filename: active?.file.name ?? '',
    current_layer: run?.layer ?? 0,
    print_duration: seconds(run?.elapsedMs ?? 0),
    remaining_time_sec: active ? seconds(active.file.durationMs - active.elapsedMs) : 0,
    total_duration: run ? seconds((run.endedAt ?? now) - run.startedAt) : 0,
    uuid: active ? uuidOf(active) : '',
    bed_mesh_detect: true,
    filament_detect: false,
    enable: active !== null,
  };
}

/** The answer to method 1002. */
export function statusOf(printer: SimulatedPrinter, has: Readonly<{ canvases: number; camera: boolean }>) {
  const { nozzle, bed, slots, feeding } = printer;
  const hasFilament = has.canvases > 0 ? feeding !== null : slots[0] !== null;
  return {
    gcode_move: { speed: 3000, speed_mode: 1, x: 52.5, y: printer.active ? 128 : 264, z: 80, extruder: 0 },
    extruder: {
      temperature: Math.round(nozzle.actual),
      target: nozzle.target,
      filament_detect_enable: 1,
      filament_detected: Number(hasFilament),
    },
    heater_bed: { temperature: Math.round(bed.actual), target: bed.target },
    fans: { fan, aux_fan: fan, box_fan: fan, controller_fan: fan, heater_fan: fan },
    machine_status: machineStatus(printer),
    print_status: printStatus(printer),
    led: { status: Number(printer.light) },
    tool_head: { homed_axes: printer.run ? 'xyz' : '' },
    ztemperature_sensor: { temperature: 23, measured_max_temperature: 0, measured_min_temperature: 0 },
    external_device: { camera: has.camera, u_disk: false, type: has.canvases > 0 ? '0303' : '0' },
  };
}

/** The answer to method 2005. A printer without a Canvas lists one that is not connected. */
export function canvasOf(printer: SimulatedPrinter, canvases: number) {
  const active = canvases > 0 && printer.feeding !== null ? printer.feeding - 1 : null;
  const trayOf = (canvas: number, tray_id: number) => {
    const slot = canvas * TRAYS_PER_CANVAS + tray_id + 1;
    // An emptied tray goes on describing its last spool.
    const spool = canvases > 0 ? (printer.described(slot) ?? printer.lastSpool(slot)) : null;
    return {
      tray_id,
      brand: spool ? 'ELEGOO' : '',
      filament_type: spool?.material ?? '',
      filament_name: spool?.material ?? '',
      filament_code: spool ? '0x0000' : '',
      filament_color: spool?.colourHex.toUpperCase() ?? '',
      min_nozzle_temp: spool ? 190 : 0,
      max_nozzle_temp: spool ? 230 : 0,
      status: spool && printer.slots[slot - 1] ? (slot === printer.feeding ? 2 : 1) : 0,
    };
  };
  return {
    active_canvas_id: Math.floor((active ?? 0) / TRAYS_PER_CANVAS),
    active_tray_id: active === null ? -1 : active % TRAYS_PER_CANVAS,
    auto_refill: printer.usesBackups,
    canvas_list: Array.from({ length: Math.max(1, canvases) }, (_, canvas_id) => ({
      canvas_id,
      connected: Number(canvases > 0),
      tray_list: Array.from({ length: TRAYS_PER_CANVAS }, (_, tray) => trayOf(canvas_id, tray)),
    })),
  };
}

/** Only 1 and 2 are known from a printer. That an unfinished print has 0 is an assumption. */
export const taskOf = (run: Run) => {
  const hasEnded = run.endedAt !== null && run.state !== 'interrupted';
  return {
    task_id: uuidOf(run),
    task_name: run.file.name,
    task_status: hasEnded ? (run.state === 'done' ? 1 : 2) : 0,
    begin_time: seconds(run.startedAt),
    end_time: hasEnded ? seconds(run.endedAt ?? 0) : 0,
  };
};

const GRAMS_PER_MM = 0.003;

export const detailsOf = ({ name, sizeBytes, layers, durationMs, filamentMm, program }: StoredFile) => ({
  filename: name,
  size: sizeBytes,
  layer: layers,
  print_time: seconds(durationMs),
  total_filament_used: filamentMm * GRAMS_PER_MM,
  color_map: distinct(program.steps.map(({ tool }) => tool)).map((t) => ({
    t,
    name: 'PLA',
    color: '#FFFFFF',
  })),
});
