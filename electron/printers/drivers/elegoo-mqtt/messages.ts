/** What a Centauri Carbon 2 says. A missing or garbled field is null, and leaves the others intact. */
import { z } from 'zod';
import type { PrinterProblemCode } from '#shared/domain/printers/connection-schema.ts';
import { DriverError } from '../driver.ts';
import { orNull, Text } from '../fields.ts';

export const METHOD = {
  attributes: 1001,
  status: 1002,
  start: 1020,
  pause: 1021,
  stop: 1022,
  resume: 1023,
  heat: 1028,
  light: 1029,
  history: 1036,
  files: 1044,
  fileDetails: 1046,
  deleteFiles: 1047,
  canvas: 2005,
  delta: 6000,
} as const;

const Numeric = z.union([z.number(), z.boolean(), z.string().trim().min(1)]).transform(Number);
const Value = orNull(Numeric.pipe(z.number()));
const Amount = orNull(Numeric.pipe(z.number().nonnegative()));
const Index = Numeric.pipe(z.int().min(0).max(63));
const Colour = orNull(z.string().transform((text) => /^#?([\da-f]{6})/i.exec(text)?.[1]?.toLowerCase()));
const section = <Shape extends z.ZodRawShape>(shape: Shape) =>
  z.object(shape).catch(z.object(shape).parse({}));
/** Leaves out the items that cannot be read. */
const list = <T>(item: z.ZodType<T>) =>
  z.array(orNull(item)).transform((items) => items.filter((parsed) => parsed !== null));

export const Result = z.record(z.string(), z.unknown());
export type Result = z.output<typeof Result>;

/** An answer, a delta, a `PONG` or the verdict on a registration, which is `error`. */
export const Message = z.object({ id: Value, method: Value, result: orNull(Result), error: Text });
export type Message = z.output<typeof Message>;

export const Serial = z.string().regex(/^[\w-]{1,40}$/);

export const Attributes = z.object({
  hostname: Text,
  machine_model: Text,
  software_version: section({ ota_version: Text }),
});

const HEATER = { temperature: Value, target: Value };

export const Status = z.object({
  machine_status: section({
    status: Value,
    sub_status: Value,
    progress: Amount,
    exception_status: list(Value).catch([]),
  }),
  print_status: section({
    state: Text,
    filename: Text,
    uuid: Text,
    current_layer: Amount,
    total_layer: Amount,
    print_duration: Amount,
    remaining_time_sec: Amount,
    filament_used: Amount,
  }),
  extruder: section({ ...HEATER, filament_detect_enable: Value, filament_detected: Value }),
  heater_bed: section(HEATER),
  ztemperature_sensor: section(HEATER),
  led: section({ status: Value }),
  external_device: section({ camera: Value }),
});
export type Status = z.output<typeof Status>;

const CanvasTray = z.object({ tray_id: Index, status: Value, filament_type: Text, filament_color: Colour });

const CanvasUnit = z
  .object({ canvas_id: Index.optional(), connected: Value, tray_list: list(CanvasTray).catch([]) })
  .refine(({ connected, tray_list }) => !connected || tray_list.length > 0);

/** Fails if a unit is unreadable. Leaving it out would let the printer choose the trays of a print. */
export const Canvas = z.object({
  active_canvas_id: Value,
  active_tray_id: Value,
  canvas_list: z
    .array(CanvasUnit)
    .transform((units) => units.map((unit, index) => ({ ...unit, canvas_id: unit.canvas_id ?? index }))),
});
export type Canvas = z.output<typeof Canvas>;

/** Oldest first. Times are epoch seconds. */
export const History = z.object({
  history_task_list: list(
    z.object({ task_id: Text, task_name: Text, task_status: Value, begin_time: Amount, end_time: Amount }),
  ).nullable(),
});

export const FileList = z.object({ file_list: list(z.object({ filename: Text })), total: Amount });

/** `total_filament_used` is in grams, and `name` is a material. */
export const FileDetails = z.object({
  size: Amount,
  layer: Amount,
  print_time: Amount,
  total_filament_used: Amount,
  color_map: list(z.object({ t: Index, name: Text, color: Colour })).catch([]),
});

/** The meanings are from the SDK. Any other code is a refusal. */
const ERRORS: Partial<Record<number, readonly [PrinterProblemCode, string?]>> = {
  109: ['trayMissing'],
  1000: ['wrongKey'],
  1001: ['unsupportedControl'],
  1004: ['storageFull'],
  1009: ['busy'],
  1010: ['notPrinting'],
  1021: ['fileMissing'],
  1026: ['notReady', 'Level the bed for this side of the plate'],
  9000: ['fileDiffers'],
  9002: ['storageFull'],
  9004: ['fileDiffers'],
};

/** Returns null for a success. */
export function errorOf(result: Result): DriverError | null {
  const code = Value.parse(result['error_code']);
  if (!code) return null;
  const [problem, detail] = ERRORS[code] ?? ['refused', `Error ${code}`];
  return new DriverError(problem, detail);
}
