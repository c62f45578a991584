/** The parts of Moonraker's API that PrintRaft reads. See https://moonraker.readthedocs.io/en/latest/web_api/. */
import { z } from 'zod';
import { MAX_SKIPPED } from '#shared/contract/printer-status.ts';
import { Degrees, Positive, Seconds, Text, orNull } from '../fields.ts';

const result = <T>(schema: z.ZodType<T>) => z.object({ result: schema }).transform((body) => body.result);
const Amount = orNull(z.number().nonnegative());
/** A retraction before the first extrusion makes the length negative. */
const Length = orNull(z.number().transform((mm) => Math.max(mm, 0)));
const Heater = z.object({ temperature: Degrees, target: Degrees });
const Dialogue = z.object({ is_active: orNull(z.boolean()) });

const OBJECTS = {
  webhooks: z.object({ state: Text, state_message: Text }),
  print_stats: z.object({
    state: Text,
    filename: Text,
    message: Text,
    print_duration: Seconds,
    total_duration: Seconds,
    filament_used: Length,
    info: orNull(z.object({ current_layer: Amount, total_layer: Amount })),
  }),
  virtual_sdcard: z.object({ progress: Amount, file_position: Amount, file_size: Positive }),
  gcode_move: z.object({ extrude_factor: Positive, speed_factor: Positive }),
  exclude_object: z.object({
    excluded_objects: orNull(
      z.array(Text).transform((names) => names.filter((name) => name !== null).slice(0, MAX_SKIPPED)),
    ),
  }),
  idle_timeout: z.object({ state: Text, printing_time: Seconds }),
  manual_probe: Dialogue,
  bed_screws: Dialogue,
  heater_bed: Heater,
  'heater_generic chamber': Heater,
  'temperature_sensor chamber': Heater,
};

/** The fields to read, by object. Klipper answers with nulls for an object that it does not have. */
export const FIELDS = Object.fromEntries(
  Object.entries(OBJECTS).map(([name, schema]) => [name, Object.keys(schema.shape)]),
);
/** The fields that change all the time, and tell of no event. */
const FIGURES = new Set([
  'temperature',
  'position',
  'progress',
  'file_position',
  'filament_used',
  'print_duration',
  'total_duration',
  'printing_time',
  'info',
]);

export const withoutFigures = (fields: typeof FIELDS): typeof FIELDS =>
  Object.fromEntries(
    Object.entries(fields).map(([name, all]) => [name, all.filter((field) => !FIGURES.has(field))]),
  );

export const Status = z.compile(z.object(OBJECTS).partial());
export type Status = z.output<typeof Status>;

export const RawStatus = z.record(z.string(), z.record(z.string(), z.unknown()).catch({}));
export type RawStatus = z.output<typeof RawStatus>;
export const QueryResult = z.compile(
  z.object({
    status: RawStatus,
    /** Klipper's monotonic clock, which counts the seconds since its host started. */
    eventtime: orNull(z.number().positive()),
  }),
);

export const Job = z.object({
  job_id: Text,
  filename: Text,
  status: Text,
  filament_used: Length,
  start_time: Seconds,
  end_time: Seconds,
  print_duration: Seconds,
  total_duration: Seconds,
});
export type Job = z.output<typeof Job>;
export const HistoryChange = z.object({ job: Job });
export const History = result(z.object({ jobs: z.array(Job) }));

export const ServerInfo = result(z.object({ klippy_state: z.string(), moonraker_version: Text }));
export const KlipperInfo = result(z.object({ hostname: Text, config_file: Text }));
export const SystemInfo = result(
  z.object({
    system_info: z.object({
      cpu_info: orNull(z.object({ serial_number: Text })),
      network: orNull(z.record(z.string(), z.object({ mac_address: Text }))),
    }),
  }),
).transform((body) => body.system_info);
export const DatabaseItem = result(z.object({ value: Text }));
export const Metadata = result(
  z.object({
    estimated_time: Seconds,
    gcode_end_byte: Positive,
    file_processors: orNull(z.array(z.string())),
  }),
);
/** Moonraker gives several materials as a list in JSON, and older versions as the slicer wrote them. */
const Materials = z.preprocess(
  (value) => (typeof value === 'string' ? value.replace(/["[\]]/g, '').split(/[;,]/) : value),
  z.array(Text).catch([]),
);
/** A file's metadata. Its lists are indexed by tool. */
export const FileMetadata = result(
  z.object({
    size: Amount,
    estimated_time: Positive,
    filament_total: Positive,
    filament_weight_total: Positive,
    filament_weights: z.array(Positive).catch([]),
    filament_type: Materials.catch([]),
    filament_colors: z.array(Text).catch([]),
    extruder_colors: z.array(Text).catch([]),
    referenced_tools: z.array(z.int().nonnegative()).catch([]),
    thumbnails: z.array(z.object({ width: Amount, height: Amount, relative_path: Text })).catch([]),
  }),
);
export type FileMetadata = z.output<typeof FileMetadata>;
export const Directory = result(z.object({ disk_usage: z.object({ free: Amount }) }));
export const GcodeStore = result(
  z.object({ gcode_store: z.array(z.object({ message: z.string(), type: Text, time: z.number() })) }),
);

export const PowerDevice = z.object({ device: z.string(), status: Text, type: Text });
export type PowerDevice = z.output<typeof PowerDevice>;
export const PowerDevices = result(z.object({ devices: z.array(PowerDevice) }));
/** The sections of `moonraker.conf`, as far as they concern power. */
const PowerConfig = z.record(
  z.string(),
  z.object({
    bound_services: orNull(z.array(z.string())),
    restart_klipper_when_powered: orNull(z.boolean()),
  }),
);
export type PowerConfig = z.output<typeof PowerConfig>;
export const ServerConfig = result(z.object({ config: PowerConfig }));

export const ObjectList = result(z.object({ objects: z.array(z.string()) }));

const Webcam = z.object({
  enabled: orNull(z.boolean()),
  service: Text,
  stream_url: Text,
  snapshot_url: Text,
});
export type Webcam = z.output<typeof Webcam>;
export const Webcams = result(z.object({ webcams: z.array(Webcam) }));

const Stored = z.object({ item: z.object({ path: z.string(), size: Amount }) });
export const Uploaded = z.union([Stored, result(Stored)]);

export const RpcMessage = z.compile(
  z.object({
    id: orNull(z.number()),
    result: z.unknown().optional(),
    error: orNull(z.object({ message: Text })),
    method: Text,
  }),
);
export type RpcMessage = z.output<typeof RpcMessage>;
