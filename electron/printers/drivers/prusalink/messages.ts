/** The parts of PrusaLink's API that the driver reads (spec/openapi.yaml in prusa3d/Prusa-Link-Web). */
import { z } from 'zod';
import { MAX_STATUS_TEXT, type Storage } from '#shared/contract/printer-status.ts';
import { MAX_TOOLS, PlateFilament } from '#shared/domain/files/schema.ts';
import { Degrees, Nozzle, Progress, Seconds, Text, orNull } from '../fields.ts';

export const Version = z.object({
  text: Text,
  server: Text,
  original: Text,
  hostname: Text,
  nozzle_diameter: Nozzle,
});
export type Version = z.output<typeof Version>;

export const Info = z.object({ serial: Text, name: Text, nozzle_diameter: Nozzle, mmu: orNull(z.boolean()) });
export const NO_INFO = Info.parse({});

const Drive = z.object({
  path: z.string(),
  read_only: orNull(z.boolean()),
  available: orNull(z.boolean()),
  free_space: orNull(z.number().nonnegative()),
});

/** Where uploads go. `name` is the first segment of a file's path. */
export type UploadStorage = Storage & Readonly<{ name: string | null }>;

/** The first drive that takes uploads. Buddy's status has one object, and the Pi's has a list. */
const UploadStorage = z.union([Drive, z.array(Drive)]).transform((given): UploadStorage => {
  const present = [given].flat().filter(({ available }) => available !== false);
  const drive = present.find(({ read_only }) => !read_only);
  if (drive === undefined)
    return { name: null, state: present.length > 0 ? 'unusable' : 'missing', freeBytes: null };
  return { name: /[\w-]+/.exec(drive.path)?.[0] ?? null, state: 'ready', freeBytes: drive.free_space };
});

export const StorageList = z.object({ storage_list: UploadStorage }).transform((body) => body.storage_list);

const perTool = <T>(item: z.ZodType<T>) => orNull(z.array(orNull(item)).max(MAX_TOOLS));
const Material = orNull(PlateFilament.shape.material);
const Amount = z.number().min(0).max(1e8);

/** The Pi's plain values are sums, which serve if it gives no lists. */
const Meta = z
  .object({
    estimated_print_time: orNull(Amount),
    filament_type: Text,
    'filament_type per tool': perTool(Text),
    'filament used [mm]': orNull(Amount),
    'filament used [mm] per tool': perTool(Amount),
    'filament used [g]': orNull(Amount),
    'filament used [g] per tool': perTool(Amount),
  })
  .transform((meta) => {
    const lengths = meta['filament used [mm] per tool'] ?? [meta['filament used [mm]']];
    const grams = meta['filament used [g] per tool'] ?? [meta['filament used [g]']];
    const filaments = Array.from({ length: Math.max(lengths.length, grams.length) }, (_, tool) => ({
      tool,
      material: Material.parse(meta['filament_type per tool']?.[tool] ?? meta.filament_type),
      colourHex: null,
      // A profile without a density weighs nothing.
      weightMg: Math.round((grams[tool] ?? 0) * 1000) || null,
      lengthMm: lengths[tool] ?? null,
    }));
    return {
      estimateSeconds: Math.round(meta.estimated_print_time ?? 0) || null,
      filaments: filaments.filter(({ weightMg, lengthMm }) => weightMg !== null || (lengthMm ?? 0) > 0),
    };
  });

const Ref = orNull(z.string().startsWith('/'));

export const FileInfo = z.object({
  display_name: Text,
  size: orNull(z.int()),
  refs: orNull(z.object({ download: Ref, thumbnail: Ref })),
  meta: orNull(Meta),
});
export type FileInfo = z.output<typeof FileInfo>;

/**
 * A job's file, and its `path` below /api/v1/files. Buddy gives the folder. The Pi gives the whole path, which begins
 * with the title of the storage.
 */
export const JobFile = z
  .object({ file: FileInfo.extend({ name: z.string(), path: z.string() }) })
  .transform(({ file: { name, path, ...info } }) => {
    const [, title = '', ...rest] = (path.endsWith(`/${name}`) ? path : `${path}/${name}`).split(/\/+/);
    const storage = title === 'usb' ? title : /^sd ?card$/i.test(title) ? 'sdcard' : 'local';
    return { ...info, path: [storage, ...rest].join('/') };
  });
export type JobFile = z.output<typeof JobFile>;

export const Cameras = z.object({ camera_list: z.array(z.unknown()).min(1) });

const JobProgress = z.object({
  // The job's id. The Pi has none until it has read the last one from the printer.
  id: orNull(z.int()),
  progress: Progress,
  time_remaining: Seconds,
  time_printing: Seconds,
});

export const Status = z.compile(
  z.object({
    printer: z.object({
      state: z.string().transform((state) => state.slice(0, MAX_STATUS_TEXT)),
      temp_nozzle: Degrees,
      target_nozzle: Degrees,
      temp_bed: Degrees,
      target_bed: Degrees,
      /** The active tool's flow factor, in percent. */
      flow: orNull(z.number().positive()),
      speed: orNull(z.number().positive()),
      status_printer: orNull(z.object({ ok: z.boolean(), message: Text })),
    }),
    job: orNull(JobProgress),
    storage: orNull(UploadStorage),
    transfer: orNull(z.object({})),
  }),
);
export type Status = z.output<typeof Status>;

export const Job = JobProgress.extend({
  state: Text,
  // On Buddy, `name` is the short 8.3 name.
  file: orNull(
    z.object({ display_name: Text, name: Text }).transform((file) => file.display_name ?? file.name),
  ),
});
export type Job = z.output<typeof Job>;
