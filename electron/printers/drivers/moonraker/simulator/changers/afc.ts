/** AFC 1.1. Each lane has exactly one tool. It keeps its map, and accepts a new one in the middle of a print. */
import { CommandError } from '../../../../simulator/machine.ts';
import {
  type Machine,
  type SimulatedChanger,
  describedSpool,
  gateOf,
  pauseReason,
  spoolIn,
  spoolmanId,
} from './changer.ts';

export function afc(machine: Machine): SimulatedChanger {
  const { printer, gates } = machine;
  const lanes = gates.map((gate) => `lane${gate + 1}`);
  const toolOf = (gate: number) => gates.findIndex((tool) => gateOf(machine, tool) === gate);

  function laneStatus(name: string, gate: number) {
    const loaded = spoolIn(printer, gate) !== null;
    const spool = describedSpool(machine, gate);
    return {
      name,
      extruder: 'extruder',
      map: `T${toolOf(gate)}`,
      prep: loaded,
      load: loaded,
      tool_loaded: printer.feeding === gate + 1,
      material: spool?.material ?? '',
      color: spool?.colourHex.toUpperCase() ?? '',
      spool_id: spoolmanId(spool),
    };
  }

  return {
    hasBypass: true,
    objects() {
      const reason = pauseReason(printer);
      const isBypassed = printer.feeding === gates.length + 1;
      return {
        AFC: {
          lanes,
          current_load: lanes[(printer.feeding ?? 0) - 1] ?? null,
          current_state: reason !== null ? 'Error' : printer.task?.kind === 'filament' ? 'Loading' : 'Idle',
          error_state: reason !== null,
          message: { message: reason ?? '', type: reason === null ? '' : 'error' },
          bypass_state: isBypassed,
        },
        'filament_switch_sensor virtual_bypass': { enabled: isBypassed, filament_detected: isBypassed },
        ...Object.fromEntries(lanes.map((name, gate) => [`AFC_stepper ${name}`, laneStatus(name, gate)])),
      };
    },
    commands: {
      SET_MATERIAL: ({ LANE = '', MATERIAL = '' }) =>
        void printer.describe(lanes.indexOf(LANE) + 1, { material: MATERIAL }),
      SET_COLOR: ({ LANE = '', COLOR = '' }) =>
        void printer.describe(lanes.indexOf(LANE) + 1, { colourHex: `#${COLOR}` }),
      SET_MAP({ LANE = '', MAP = '' }) {
        const gate = lanes.indexOf(LANE);
        if (gate < 0) throw new CommandError(`The value '${LANE}' is not valid for LANE`);
        const tool = gates.find((index) => `T${index}` === MAP.toUpperCase());
        // An unknown tool is only logged.
        if (tool === undefined) return;
        machine.toolMap()[toolOf(gate)] = gateOf(machine, tool) + 1;
        machine.toolMap()[tool] = gate + 1;
      },
    },
  };
}
