/** The parts of PrusaLink's API that the driver reads (spec/openapi.yaml in prusa3d/Prusa-Link-Web). */
import { z } from 'zod';
import { Degrees, Nozzle, Progress, Seconds, Text, orNull } from '../fields.ts';

export const Version = z.object({
  text: Text,
  server: Text,
  original: Text,
  hostname: Text,
  nozzle_diameter: Nozzle,
});

export const Info = z.object({ serial: Text, name: Text, nozzle_diameter: Nozzle, mmu: orNull(z.boolean()) });

const Storage = z.object({
  path: z.string(),
  read_only: orNull(z.boolean()),
  available: orNull(z.boolean()),
});

/** The name of the first storage that takes uploads. Buddy's status has one object, and the Pi's has a list. */
const WritableStorage = z.union([Storage, z.array(Storage)]).transform((storages) => {
  const writable = [storages].flat().find((storage) => !storage.read_only && storage.available !== false);
  return writable?.path.match(/[\w-]+/)?.[0] ?? null;
});

export const StorageList = z.object({ storage_list: WritableStorage }).transform((body) => body.storage_list);

export const Cameras = z.object({ camera_list: z.array(z.unknown()).min(1) });

const JobProgress = z.object({
  id: z.int(),
  progress: Progress,
  time_remaining: Seconds,
  time_printing: Seconds,
});

export const Status = z.object({
  printer: z.object({
    state: z.string(),
    temp_nozzle: Degrees,
    target_nozzle: Degrees,
    temp_bed: Degrees,
    target_bed: Degrees,
    status_printer: orNull(z.object({ ok: z.boolean(), message: Text })),
  }),
  job: orNull(JobProgress),
  storage: orNull(WritableStorage),
});
export type Status = z.output<typeof Status>;

export const Job = JobProgress.extend({
  state: Text,
  // On Buddy, `name` is the short 8.3 name.
  file: orNull(
    z.object({ display_name: Text, name: Text }).transform((file) => file.display_name ?? file.name),
  ),
});
export type Job = z.output<typeof Job>;
