/** The Snapmaker U1, which has a slot for each head. See `klippy/extras/print_task_config.py` in Snapmaker/u1-klipper. */
import { z } from 'zod';
import type { BusyWith } from '#shared/contract/printer-status.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { Text, orNull } from '../../fields.ts';
import { type FindChanger, Flag, Integer, hexOf, listOf, pauseFault, trayOf } from './changer.ts';

/**
 * The name and kind of each `main_state`, from `machine_state_manager.py`. Some calibrations wait for a person, with no
 * command running.
 */
const STATES: readonly (readonly [string, BusyWith['kind'] | null])[] = [
  ['IDLE', null],
  ['PRINTING', 'other'],
  ['XYZ_OFFSET_CALIBRATE', 'calibrating'],
  ['BED_LEVELING', 'calibrating'],
  ['FLOW_CALIBRATION', 'calibrating'],
  ['SHAPER_CALIBRATE', 'calibrating'],
  ['UPGRADING', 'other'],
  ['ABNORMAL', 'other'],
  ['SCREWS_TILT_ADJUST', 'calibrating'],
  ['AUTO_LOAD', 'filament'],
  ['AUTO_UNLOAD', 'filament'],
  ['MANUAL_LOAD', 'filament'],
  ['PARK_POINT_MANUAL_CALIBRATION', 'calibrating'],
  ['HOMING_ORIGIN_CALIBRATION', 'calibrating'],
];

/** The bytes of an RFID tag's id, or 0 without a tag. */
const CardId = orNull(
  z
    .array(z.int().min(0).max(255))
    .max(16)
    .refine((bytes) => bytes.some((byte) => byte !== 0))
    .transform((bytes) => Buffer.from(bytes).toString('hex').toUpperCase()),
);
const OBJECTS = {
  print_task_config: z.object({
    filament_exist: listOf(Flag),
    filament_type: listOf(Text),
    filament_color_rgba: listOf(Text),
    extruder_map_table: listOf(Integer),
  }),
  filament_detect: z.object({ info: listOf(z.object({ CARD_UID: CardId })) }),
  machine_state_manager: z.object({ main_state: z.union([z.int(), Text]) }),
  print_stats: z.object({ exception: orNull(z.object({ id: Integer, code: Integer, message: Text })) }),
  toolhead: z.object({ extruder: Text }),
};
const Status = z.object(OBJECTS).partial();

export const findSnapmakerU1: FindChanger = ({ objects, extruders }) => {
  if (!objects.includes('print_task_config')) return null;
  return {
    fields: Object.fromEntries(
      Object.entries(OBJECTS).map(([name, { shape }]) => [name, Object.keys(shape)]),
    ),
    read(raw) {
      const { print_task_config: task, ...status } = Status.parse(raw);
      if (!task?.filament_exist.length || task.extruder_map_table.length === 0) return null;
      const active = status.toolhead?.extruder ?? null;
      const { id, code, message } = status.print_stats?.exception ?? {};
      return {
        trays: task.filament_exist.map((loaded, head) => {
          const material = task.filament_type[head]?.replace(/^NONE$/, '') || null;
          return trayOf(head, `Head ${head + 1}`, {
            loaded,
            material,
            // Filament that nobody has described reads as white.
            colourHex: material === null ? null : hexOf(task.filament_color_rgba[head]),
            tag: status.filament_detect?.info[head]?.CARD_UID ?? null,
            nozzles: head < extruders.length ? [head] : null,
            feeding: active === null ? null : active === extruders[head] && loaded,
          });
        }),
        isBypassed: false,
        busyWith: busyWith(status.machine_state_manager?.main_state ?? null),
        fault: message ? pauseFault(message, [id, code].filter(Number.isInteger).join('-')) : null,
        commands: (map) => [
          ...map.map(
            ({ tool, slot }) => `SET_PRINT_EXTRUDER_MAP CONFIG_EXTRUDER=${tool} MAP_EXTRUDER=${slot - 1}`,
          ),
          // The start macro feeds and heats only the extruders listed here.
          `SET_PRINT_USED_EXTRUDERS EXTRUDERS=${distinct(map.map(({ slot }) => slot - 1))
            .sort()
            .join()}`,
        ],
        slotOf(tool) {
          const head = task.extruder_map_table[tool] ?? null;
          return head === null ? null : head + 1;
        },
      };
    },
  };
};

function busyWith(state: number | string | null): BusyWith | null {
  if (state === null) return null;
  const [text, kind] = STATES.find(([name], index) => state === index || state === name) ?? [
    String(state),
    'other',
  ];
  return kind && { kind, text };
}
