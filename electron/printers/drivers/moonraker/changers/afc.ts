/** AFC, which runs the Box Turtle and its relatives. See `extras/AFC.py`, `AFC_lane.py` and `AFC_spool.py` in AFC-Klipper-Add-On. */
import { z } from 'zod';
import { MAX_STATUS_TEXT } from '#shared/contract/printer-status.ts';
import { DriverError } from '../../driver.ts';
import { Text, orNull } from '../../fields.ts';
import {
  type FindChanger,
  Flag,
  SAFE_NAME,
  SpoolmanTag,
  type ToolMap,
  hexOf,
  listOf,
  onlyNozzle,
  pauseFault,
  trayOf,
} from './changer.ts';

const LANE_OBJECT = /^AFC_(?:stepper|\w*lane) (.+)$/s;
const BYPASS_SENSOR = /^filament_switch_sensor (?:virtual_)?bypass$/;
/** An error outlasts its print, and the next start clears it. */
const AT_REST = [null, 'Initialized', 'Idle', 'Error'];

const Afc = z.object({
  lanes: listOf(z.string().max(MAX_STATUS_TEXT)),
  current_load: Text,
  current_state: Text,
  error_state: Flag,
  message: orNull(z.object({ message: Text, type: Text })),
  bypass_state: Flag,
  multiple_tool_mapping: Flag,
});
const Lane = z.object({
  /** Such as `T0`, or a list of those since version 1.3. */
  map: z.preprocess((map) => [map].flat(), listOf(z.string())),
  extruder: Text,
  prep: Flag,
  load: Flag,
  tool_loaded: Flag,
  material: Text,
  color: Text,
  spool_id: SpoolmanTag,
});

export const findAfc: FindChanger = (klipper) => {
  const { objects, extruders } = klipper;
  if (!objects.includes('AFC')) return null;
  const laneObjects = new Map(
    objects.flatMap((object) => {
      const name = LANE_OBJECT.exec(object)?.[1];
      return name === undefined ? [] : [[name, object] as const];
    }),
  );
  const hasBypass = objects.some((object) => BYPASS_SENSOR.test(object));
  const nozzlesOf = (extruder: string | null) =>
    extruder !== null && extruders.includes(extruder) ? [extruders.indexOf(extruder)] : onlyNozzle(klipper);
  return {
    fields: {
      AFC: Object.keys(Afc.shape),
      ...Object.fromEntries([...laneObjects.values()].map((object) => [object, Object.keys(Lane.shape)])),
    },
    read(status) {
      const afc = Afc.parse(status.AFC ?? {});
      if (afc.lanes.length === 0 || !afc.lanes.every((name) => laneObjects.has(name))) return null;
      const lanes = afc.lanes.map((name) => ({
        ...Lane.parse(status[laneObjects.get(name) ?? ''] ?? {}),
        name,
      }));
      const trays = lanes.map((lane, index) =>
        trayOf(index, lane.name, {
          // The end of a spool has passed the first sensor, and filament that is not fed in has not reached the second.
          loaded: lane.prep === false ? false : lane.load,
          material: lane.material,
          colourHex: hexOf(lane.color),
          tag: lane.spool_id,
          nozzles: nozzlesOf(lane.extruder),
          feeding: afc.current_load === null ? (lane.tool_loaded ?? false) : afc.current_load === lane.name,
        }),
      );
      const isBypassed = afc.bypass_state === true;
      if (isBypassed || hasBypass) {
        const facts = { external: true, loaded: isBypassed, nozzles: nozzlesOf(null), feeding: isBypassed };
        trays.push(trayOf(trays.length, 'Bypass', facts));
      }
      // The message is the oldest that nobody has dismissed, which may be an unrelated warning.
      const reason = afc.message?.type === 'warning' ? null : afc.message?.message;
      // `SET_MAP` swaps the tools of two lanes. That undoes an earlier line only if it names the same lane.
      const commands = (map: ToolMap) =>
        map.map(({ tool, slot }) => {
          const name = lanes[slot - 1]?.name ?? '';
          if (!SAFE_NAME.test(name)) throw new DriverError('refused', `Invalid name of lane ${slot}`);
          const other = map.find((assignment) => assignment.slot === slot && assignment.tool !== tool);
          if (other && !afc.multiple_tool_mapping)
            throw new DriverError('refused', `T${tool} and T${other.tool} cannot share ${name}`);
          return `SET_MAP LANE=${name} MAP=T${tool}`;
        });
      return {
        trays,
        isBypassed,
        busyWith: AT_REST.includes(afc.current_state)
          ? null
          : { kind: 'filament', text: afc.current_state ?? '' },
        fault: afc.error_state ? pauseFault(reason ?? '') : null,
        commands,
        restore: commands,
        describe({ slot, material, colourHex }) {
          const name = lanes[slot - 1]?.name ?? '';
          if (!SAFE_NAME.test(name)) return [];
          const colour = colourHex === null ? [] : [`SET_COLOR LANE=${name} COLOR=${colourHex.slice(1)}`];
          return [`SET_MATERIAL LANE=${name} MATERIAL=${material}`, ...colour];
        },
        slotOf(tool) {
          const slots = lanes.flatMap(({ map }, index) => (map.includes(`T${tool}`) ? [index + 1] : []));
          return slots.length === 1 ? (slots[0] ?? null) : null;
        },
      };
    },
  };
};
