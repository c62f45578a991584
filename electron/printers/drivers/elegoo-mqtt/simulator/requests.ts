/** Every request that the maker's SDK, pycentauri or elegoo-homeassistant sends and this simulator carries out. */
import { z } from 'zod';

const Nothing = z.strictObject({});
const local = z.literal('local');
const Index = z.int().nonnegative();
const request = <Method extends number, Params extends z.ZodType>(method: Method, params: Params) =>
  z.strictObject({ id: z.int32(), method: z.literal(method), params });

/** pycentauri sends no config. */
const Config = z.strictObject({
  delay_video: z.boolean(),
  printer_check: z.boolean(),
  print_layout: z.enum(['A', 'B']),
  bedlevel_force: z.boolean(),
  slot_map: z.array(z.strictObject({ t: Index, canvas_id: Index, tray_id: Index })),
});
export type Config = z.output<typeof Config>;

const Targets = z
  .strictObject({ extruder: z.number().min(0).max(300), heater_bed: z.number().min(0).max(110) })
  .partial()
  .refine((targets) => Object.keys(targets).length > 0);

export const Request = z.discriminatedUnion('method', [
  request(1001, Nothing),
  request(1002, Nothing),
  request(1020, z.strictObject({ storage_media: local, filename: z.string(), config: Config.optional() })),
  request(1021, Nothing),
  request(1022, Nothing),
  request(1023, Nothing),
  request(1028, Targets),
  request(1029, z.strictObject({ power: z.literal([0, 1]) })),
  request(1036, Nothing),
  request(1044, z.strictObject({ storage_media: local, offset: Index, limit: Index })),
  request(1046, z.strictObject({ storage_media: local, filename: z.string() })),
  request(1047, z.strictObject({ storage_media: local, file_path: z.array(z.string()).min(1) })),
  request(2005, Nothing),
]);
export type Request = z.output<typeof Request>;

export const Ping = z.strictObject({ type: z.literal('PING') });
export const Registration = z.strictObject({
  client_id: z.string().regex(/^1_PC_\d+$/),
  request_id: z.string(),
});
export const Query = z.strictObject({ id: z.literal(0), method: z.literal(7000) });

export const ChunkHeaders = z.object({
  'content-type': z.literal('application/octet-stream'),
  'content-range': z.string().regex(/^bytes \d+-\d+\/\d+$/),
  'x-file-name': z.string().min(1),
  'x-file-md5': z.string().regex(/^[\da-f]{32}$/),
});
