/** Happy Hare 3. It keeps its map across prints and restarts, and accepts a new one in the middle of a print. */
import {
  type Machine,
  type SimulatedChanger,
  describedSpool,
  gateOf,
  integer,
  pauseReason,
  spoolIn,
  spoolmanId,
} from './changer.ts';

const UNKNOWN = -1;
const BYPASS = -2;

export function happyHare(machine: Machine): SimulatedChanger {
  const { printer, settings, gates } = machine;
  /** The empty gates that a tool was mapped to without `AVAILABLE`, which makes them unknown. */
  const forgotten = new Set<number>();
  const isKnown = (gate: number) => spoolIn(printer, gate) !== null || !forgotten.has(gate);
  return {
    hasBypass: true,
    objects() {
      const map = gates.map((tool) => gateOf(machine, tool));
      const gate = printer.feeding === null ? UNKNOWN : (gates[printer.feeding - 1] ?? BYPASS);
      const spools = gates.map((index) => describedSpool(machine, index));
      return {
        mmu: {
          enabled: settings.enabled,
          num_gates: gates.length,
          action: printer.task?.kind === 'filament' ? 'Loading' : 'Idle',
          reason_for_pause: pauseReason(printer) ?? '',
          has_bypass: printer.slots.length > gates.length,
          tool: gate < 0 ? gate : map.indexOf(gate),
          gate,
          filament: printer.feeding === null ? 'Unloaded' : 'Loaded',
          ttg_map: map,
          // A gate without a sensor is unknown until it is used or described.
          gate_status: gates.map((index) =>
            (settings.described && isKnown(index)) || index === gate
              ? Number(spoolIn(printer, index) !== null)
              : UNKNOWN,
          ),
          gate_material: spools.map((spool) => spool?.material ?? ''),
          gate_color: spools.map((spool) => spool?.colourHex.slice(1) ?? ''),
          gate_spool_id: spools.map((spool) => spoolmanId(spool) ?? UNKNOWN),
        },
      };
    },
    commands: {
      MMU_GATE_MAP(params) {
        const { MATERIAL = '', COLOR = '' } = params;
        const slot = integer(params, 'GATE', gates.length - 1) + 1;
        printer.describe(slot, { material: MATERIAL.toUpperCase(), colourHex: `#${COLOR.toLowerCase()}` });
      },
      MMU_TTG_MAP(params) {
        if (!settings.enabled) return;
        const gate = integer(params, 'GATE', gates.length - 1);
        if (spoolIn(printer, gate) === null && params.AVAILABLE === undefined) forgotten.add(gate);
        machine.toolMap()[integer(params, 'TOOL', gates.length - 1)] = gate + 1;
      },
    },
  };
}
