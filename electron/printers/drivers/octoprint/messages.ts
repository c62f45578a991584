/**
 * The parts of OctoPrint's API that the driver reads (docs.octoprint.org/en/main/api). Version 2.0 answers in the
 * shapes of 1.x unless asked otherwise.
 */
import { z } from 'zod';
import type { Temperature } from '../../../../shared/contract/printer-status.ts';
import { Degrees, Nozzle, Progress, Seconds, Text, orNull } from '../fields.ts';

export const MAX_TOOLS = 10;
const HEATERS = [
  ...Array.from({ length: MAX_TOOLS }, (_, tool) => [`tool${tool}`, 'nozzle'] as const),
  ['bed', 'bed'],
  ['chamber', 'chamber'],
] as const;

const Heater = orNull(z.object({ actual: Degrees, target: Degrees }));
const Temperatures = z.record(z.string(), z.unknown()).transform((heaters) =>
  HEATERS.flatMap(([key, heater]): Temperature[] => {
    const { actual = null, target = null } = Heater.parse(heaters[key]) ?? {};
    return actual === null ? [] : [{ heater, actual, target }];
  }),
);

export const Version = z.object({ server: Text, text: Text });

export const Printer = z.object({
  state: z.object({ flags: z.record(z.string(), z.unknown()) }),
  temperature: orNull(Temperatures),
});
export type Printer = z.output<typeof Printer>;

const selection = {
  job: orNull(
    z
      .object({ file: z.object({ path: Text, name: Text }) })
      .transform(({ file }) => ({ file: file.path ?? file.name })),
  ),
  progress: orNull(z.object({ completion: Progress, printTime: Seconds, printTimeLeft: Seconds })),
};

export const Job = z.object({ ...selection, state: z.string(), error: Text });
export type Job = z.output<typeof Job>;

/** Whether a file's last print succeeded, or null if none has ended. */
export const LastPrint = z
  .object({ prints: orNull(z.object({ last: z.object({ success: z.boolean() }) })) })
  .transform((file) => file.prints?.last.success ?? null);

/** `hash` is the SHA-1 of the stored file. */
export const FileDetails = z.object({
  size: orNull(z.int().nonnegative()),
  hash: orNull(z.string().regex(/^[\da-f]{40}$/)),
});
export type FileDetails = z.output<typeof FileDetails>;

export const FreeBytes = z.object({ free: z.number().nonnegative() }).transform((body) => body.free);

/** The firmware's error, if that cancelled the last print. OctoPrint forgets it when the next one starts. */
export const CancellingError = z
  .object({ error: Text, consequence: Text })
  .transform(({ error, consequence }) => (consequence === 'cancel' ? error : null));

const StoredFile = z.object({ path: Text, name: Text }).transform((file) => file.path ?? file.name);
export const UploadedPath = z.union([
  z.object({ files: z.object({ local: StoredFile }) }).transform((body) => body.files.local),
  z.object({ file: StoredFile }).transform((body) => body.file),
]);

const Profile = z.object({
  current: orNull(z.boolean()),
  model: Text,
  extruder: orNull(
    z.object({
      count: orNull(z.int().positive()),
      nozzleDiameter: Nozzle,
      sharedNozzle: orNull(z.boolean()),
    }),
  ),
});
export type Profile = z.output<typeof Profile>;
export const CurrentProfile = z
  .object({ profiles: z.record(z.string(), Profile) })
  .transform(({ profiles }) => Object.values(profiles).find((profile) => profile.current) ?? null);

export const Settings = z.object({
  appearance: orNull(z.object({ name: Text })),
  plugins: orNull(z.object({ discovery: orNull(z.object({ upnpUuid: Text })) })),
  webcam: orNull(z.object({ webcamEnabled: orNull(z.boolean()), snapshotUrl: Text, streamUrl: Text })),
});
export type Settings = z.output<typeof Settings>;

export const Login = z.object({ name: z.string(), session: z.string() });

const Current = z.object({
  ...selection,
  state: z.object({ text: z.string() }),
  temps: orNull(z.array(Temperatures)),
  /** The terminal's new lines, if the user may see them. */
  logs: orNull(z.array(z.string())),
});
export type Current = z.output<typeof Current>;

const PushedEvent = z.object({
  type: z.string(),
  payload: orNull(z.object({ path: Text, reason: Text, error: Text, firmwareError: Text })),
});
export type PushedEvent = z.output<typeof PushedEvent>;

/** `history` is the first `current` after the socket opens. */
export const Push = z
  .object({ history: Current, current: Current, event: PushedEvent, reauthRequired: z.unknown() })
  .partial();
export type Push = z.output<typeof Push>;
