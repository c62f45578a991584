/** Happy Hare, which runs the ERCF, Tradrack and many other changers. See `extras/mmu/mmu.py` in moggieuk/Happy-Hare. */
import { z } from 'zod';
import type { BusyWith } from '#shared/contract/printer-status.ts';
import { colourHex } from '#shared/domain/filaments/matching.ts';
import { Text, orNull } from '../../fields.ts';
import {
  type FindChanger,
  Flag,
  Integer,
  SpoolmanTag,
  type ToolMap,
  hexOf,
  listOf,
  onlyNozzle,
  pauseFault,
  trayOf,
} from './changer.ts';

const BYPASS = -2;
const SETTINGS = 'gcode_macro _MMU_SOFTWARE_VARS';
/** Whether a gate is loaded, by `gate_status`. 2 is filament in a buffer, and -1 is unknown. */
const LOADED = new Map<number | null, boolean>([
  [0, false],
  [1, true],
  [2, true],
]);
/** Whether the selected gate's filament is in the nozzle, by the value of `filament`. */
const IN_NOZZLE = new Map<string | null, boolean>([
  ['Loaded', true],
  ['Unloaded', false],
]);

const Fraction = z.number().min(0).max(1);
const Mmu = z.object({
  enabled: Flag,
  action: Text,
  reason_for_pause: Text,
  has_bypass: Flag,
  tool: Integer,
  gate: Integer,
  filament: Text,
  ttg_map: listOf(Integer),
  gate_status: listOf(Integer),
  gate_material: listOf(Text),
  gate_color: listOf(Text),
  gate_color_rgb: listOf(orNull(z.tuple([Fraction, Fraction, Fraction]))),
  gate_spool_id: listOf(SpoolmanTag),
});
type Mmu = z.output<typeof Mmu>;
const Settings = z.object({ automap_strategy: Text });

export const findHappyHare: FindChanger = (klipper) => {
  if (!klipper.objects.includes('mmu')) return null;
  const nozzles = onlyNozzle(klipper);
  return {
    fields: { mmu: Object.keys(Mmu.shape), [SETTINGS]: Object.keys(Settings.shape) },
    read(status) {
      const mmu = Mmu.parse(status.mmu ?? {});
      if (mmu.enabled === false || mmu.gate_status.length === 0 || mmu.ttg_map.length === 0) return null;
      const inNozzle = IN_NOZZLE.get(mmu.filament) ?? null;
      const trays = mmu.gate_status.map((state, gate) =>
        trayOf(gate, `Gate ${gate}`, {
          loaded: LOADED.get(state) ?? null,
          material: mmu.gate_material[gate]?.replace(/^unknown$/i, '') || null,
          colourHex: colourOf(mmu, gate),
          tag: mmu.gate_spool_id[gate] ?? null,
          nozzles,
          feeding: mmu.gate === null ? null : mmu.gate === gate && inNozzle,
        }),
      );
      const isBypassed = mmu.tool === BYPASS || mmu.gate === BYPASS;
      if (isBypassed || mmu.has_bypass) {
        const loaded = isBypassed && inNozzle;
        trays.push(trayOf(trays.length, 'Bypass', { external: true, loaded, nozzles, feeding: loaded }));
      }
      const automaps = (Settings.parse(status[SETTINGS] ?? {}).automap_strategy ?? 'none') !== 'none';
      // `MAP=` would be shorter, but leaves the loaded gate under its old tool. Without `AVAILABLE`, an empty gate becomes unknown.
      const mapCommands = (map: ToolMap) =>
        map.map(({ tool, slot }) => {
          const status = trays[slot - 1]?.loaded === false ? ' AVAILABLE=0' : '';
          return `MMU_TTG_MAP TOOL=${tool} GATE=${slot - 1}${status}`;
        });
      return {
        trays,
        // The start macro loads no gate while the bypass is selected, even if that is empty.
        isBypassed,
        busyWith: busyWith(mmu),
        fault: mmu.reason_for_pause === null ? null : pauseFault(mmu.reason_for_pause),
        commands: (map) => [
          ...mapCommands(map),
          // Otherwise the start macro replaces the map. This lasts for one print.
          ...(automaps ? ['MMU_SLICER_TOOL_MAP SKIP_AUTOMAP=1'] : []),
        ],
        restore: mapCommands,
        // Leaving `TEMP` out would reset the gate's temperature. 0 keeps it.
        describe: ({ slot, material, colourHex: hex, nozzleC }) => [
          `MMU_GATE_MAP GATE=${slot - 1} MATERIAL=${material} COLOR=${hex?.slice(1) ?? '""'} TEMP=${nozzleC ?? 0} QUIET=1`,
        ],
        slotOf(tool) {
          const gate = mmu.ttg_map[tool] ?? null;
          return gate === null ? null : gate + 1;
        },
      };
    },
  };
};

/** A colour may be a CSS name. `gate_color_rgb` resolves those, but is black for a gate without a colour. */
function colourOf({ gate_color, gate_color_rgb }: Mmu, gate: number): string | null {
  const colour = gate_color[gate] ?? null;
  if (colour === null) return null;
  const rgb = gate_color_rgb[gate]?.map((fraction) => Math.round(fraction * 255));
  return hexOf(colour) ?? (rgb ? `#${Buffer.from(rgb).toString('hex')}` : colourHex(colour));
}

function busyWith({ action, reason_for_pause }: Mmu): BusyWith | null {
  if (action === null || action === 'Idle')
    return reason_for_pause === null ? null : { kind: 'question', text: reason_for_pause };
  return {
    kind: action === 'Heating' ? 'heating' : action === 'Homing' ? 'homing' : 'filament',
    text: action,
  };
}
