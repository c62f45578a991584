/**
 * What a printer publishes (OpenBambuAPI, mqtt.md). Models and firmware versions differ, so every field is optional
 * and one of an unexpected type is ignored.
 */
import { z } from 'zod';
import { MAX_SKIPPED, MAX_STATUS_TEXT } from '#shared/contract/printer-status.ts';
import { isRecord } from '../../../platform/json.ts';

const MAX_ITEMS = 64;
const lenient = <S extends z.ZodType>(schema: S) => schema.optional().catch(undefined);
const object = <S extends z.ZodRawShape>(shape: S) => lenient(z.object(shape));
const list = <S extends z.ZodType>(item: S) => lenient(z.array(item).max(MAX_ITEMS));
const Text = lenient(z.string().transform((text) => text.slice(0, MAX_STATUS_TEXT)));
const Bits = lenient(z.string().regex(/^[0-9a-f]{1,64}$/i));
/** Many numbers come as strings. */
const Numeric = lenient(z.union([z.number(), z.string().min(1).transform(Number).pipe(z.number())]));
const Label = lenient(z.union([z.string().max(MAX_STATUS_TEXT), z.number().transform(String)]));
const Id = z.coerce.number().int().min(0).max(0xffff);
/** A boolean, a number or a name such as `HAS_SDCARD_NORMAL`, depending on the firmware. */
const Presence = lenient(
  z
    .union([z.boolean(), z.number(), z.string()])
    .transform((value) => !/^(false|0|NO_SDCARD)$/i.test(String(value))),
);

const TrayFields = z.object({
  id: lenient(Id),
  tray_type: Text,
  tray_color: Text,
  tray_info_idx: Text,
  tray_uuid: Text,
});
export type TrayFields = z.output<typeof TrayFields>;

/** A tray that has been emptied is sent as nothing but its id, and on newer firmware its state. */
const Tray = z.preprocess(
  (tray) =>
    isRecord(tray) &&
    Object.keys(tray).every((key) => key === 'id' || key === 'state') &&
    !isPresent(tray.state)
      ? { ...tray, tray_type: '', tray_color: '', tray_info_idx: '', tray_uuid: '' }
      : tray,
  TrayFields,
);
const isPresent = (state: unknown) => typeof state === 'number' && (state & 1) === 1;

const Unit = z.object({
  id: Id,
  /** Its lowest four bits are the kind of unit. */
  info: Bits,
  tray: list(Tray),
  /** The humidity level, from 1 (wet) to 5 (dry). */
  humidity: Numeric,
  /** The humidity in percent. */
  humidity_raw: Numeric,
  /** The minutes of drying that are left. */
  dry_time: Numeric,
  /** The reasons why the unit cannot dry. */
  dry_sf_reason: list(Numeric),
});
/** `unplugged` is not the printer's: see `keepUnplugged`. */
export type Unit = z.output<typeof Unit> & { unplugged?: boolean };

const Hotend = z.object({
  id: Id,
  diameter: Numeric,
  type: Text,
  /** The colour of the filament that it last held. */
  color_m: Text,
  /** On an H3C or P3C: its position in the rack, and the unit and tray whose filament is in it, a byte each. */
  addr_id: Numeric,
  snow: Numeric,
});
export type Hotend = z.output<typeof Hotend>;

const Print = z.object({
  command: Text,
  sequence_id: Numeric,
  result: Text,
  reason: Text,
  /** Why a command was refused, numbered like `print_error`. */
  err_code: Numeric,
  /** 0 for a full status and 1 for a delta. The H2D leaves it out. */
  msg: Numeric,
  /** Feature flags. */
  fun: Bits,
  gcode_state: Text,
  /** `system` during the printer's own calibration. */
  print_type: Text,
  /** The current stage, such as homing. */
  stg_cur: Numeric,
  ams_status: Numeric,
  /** 0 if the extruder's sensor detects no filament. */
  hw_switch_state: Numeric,
  upgrade_state: object({ status: Text, dis_state: Numeric }),
  sdcard: Presence,
  home_flag: Numeric,
  aux: Bits,
  subtask_name: Text,
  gcode_file: Text,
  task_id: Label,
  subtask_id: Label,
  /** When the print started, in epoch seconds. */
  gcode_start_time: Label,
  plate_idx: lenient(Id),
  /** The unit and the tray of each tool, a byte each. The A1 and P1 leave it out. */
  mapping: list(z.int()),
  /** The `identify_id` of each skipped object. */
  s_obj: lenient(z.array(z.coerce.number().int()).transform((ids) => ids.slice(0, MAX_SKIPPED))),
  /** Settings. */
  cfg: Bits,
  /** These five belong to `project_file`. */
  url: Text,
  param: Text,
  use_ams: lenient(z.boolean()),
  ams_mapping: list(z.int()),
  ams_mapping2: list(z.object({ ams_id: z.int(), slot_id: z.int() })),
  mc_percent: Numeric,
  /** The time that is left, in minutes. */
  mc_remaining_time: Numeric,
  layer_num: Numeric,
  total_layer_num: Numeric,
  print_error: Numeric,
  fail_reason: Numeric,
  hms: list(z.object({ attr: Numeric, code: Numeric })),
  nozzle_diameter: Numeric,
  nozzle_type: Text,
  nozzle_temper: Numeric,
  nozzle_target_temper: Numeric,
  bed_temper: Numeric,
  bed_target_temper: Numeric,
  chamber_temper: Numeric,
  /** The speed level, from 1 (silent) to 4 (ludicrous). */
  spd_lvl: Numeric,
  lights_report: list(z.object({ node: Text, mode: Text })),
  /** Each `temp` holds the target in its upper 16 bits. */
  device: object({
    ctc: object({ info: object({ temp: Numeric }) }),
    /** Bits 4–7 of `state` are the active extruder. `hnow` is its nozzle, and `snow` its unit and tray, a byte each. */
    extruder: object({
      state: Numeric,
      info: list(z.object({ id: Id, temp: Numeric, hnow: Numeric, snow: Numeric })),
    }),
    /** `src_id` and `tar_id` are the rack positions before and after the last change of hotends. */
    nozzle: object({ info: list(Hotend), src_id: Numeric, tar_id: Numeric }),
  }),
  ipcam: object({ rtsp_url: Text }),
  ams: object({
    ams: list(Unit),
    ams_exist_bits: Bits,
    tray_exist_bits: Bits,
    tray_reading_bits: Bits,
    tray_now: Numeric,
    power_on_flag: lenient(z.boolean()),
  }),
  vt_tray: lenient(Tray),
  vir_slot: list(Tray),
});
/** A status, a delta or the answer to a command. */
export type Print = z.output<typeof Print>;

export const Message = z.compile(
  z.object({
    print: lenient(Print),
    system: lenient(
      Print.pick({ command: true, sequence_id: true, result: true, reason: true, err_code: true }),
    ),
    info: object({
      module: list(
        z.object({ name: Text, sw_ver: Text, hw_ver: Text, product_name: Text, project_name: Text }),
      ),
    }),
  }),
);
export type Message = z.output<typeof Message>;

export const isStatus = ({ command = 'push_status' }: Print) => command === 'push_status';

export const isFullStatus = (print: Print) =>
  isStatus(print) &&
  print.gcode_state !== undefined &&
  (print.msg === undefined ? print.subtask_name !== undefined : print.msg === 0);

export const isRefusal = ({ result = '' }: Print) => /^(fail|error)/i.test(result);

export const isAtRest = ({ gcode_state = '' }: Print) => ['IDLE', 'FINISH', 'FAILED'].includes(gcode_state);
export const isRunning = ({ gcode_state }: Print) => gcode_state === 'RUNNING' || gcode_state === 'PAUSE';
export const isActive = ({ gcode_state = '' }: Print) =>
  ['PREPARE', 'SLICING', 'RUNNING', 'PAUSE'].includes(gcode_state);
export const amount = (value: number | undefined, factor = 1) =>
  value !== undefined && value >= 0 && value < 1e9 ? value * factor : null;

export const bitsOf = (hex: string, first: number, count: number) =>
  Number(BigInt.asUintN(count, BigInt(`0x${hex}`) >> BigInt(first)));
export const hasBit = (hex: string, bit: number) => bitsOf(hex, bit, 1) === 1;

const isKeyedList = (value: unknown): value is { id: unknown }[] =>
  Array.isArray(value) && value.length > 0 && value.every((item) => isRecord(item) && 'id' in item);

/** Applies a message to the status. A delta's lists hold only the units and trays that changed. */
export function mergeStatus(status: Print, update: Print): Print {
  const isDelta = !isFullStatus(update);
  const merge = (old: unknown, next: unknown): unknown => {
    if (isDelta && isKeyedList(old) && isKeyedList(next)) {
      const items = new Map<unknown, unknown>(old.map((item) => [item.id, item]));
      for (const item of next) items.set(item.id, merge(items.get(item.id), item));
      return [...items.values()].slice(0, MAX_ITEMS);
    }
    if (!isRecord(old) || !isRecord(next)) return next ?? old;
    const merged = { ...old };
    for (const [key, value] of Object.entries(next)) merged[key] = merge(old[key], value);
    return merged;
  };
  return merge(status, update) as Print;
}
