/**
 * The parts of OctoPrint's API that the driver reads (docs.octoprint.org/en/main/api). Version 2.0 answers in the
 * shapes of 1.x unless asked otherwise.
 */
import { z } from 'zod';
import { MAX_SKIPPED, type Temperature } from '#shared/contract/printer-status.ts';
import { Degrees, Nozzle, Positive, Progress, Seconds, Text, orNull } from '../fields.ts';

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

export const Printer = z.compile(
  z.object({
    state: z.object({ flags: z.record(z.string(), z.unknown()) }),
    temperature: orNull(Temperatures),
  }),
);
export type Printer = z.output<typeof Printer>;

const Byte = orNull(z.number().nonnegative());
const selection = {
  job: orNull(
    z
      .object({ file: z.object({ path: Text, name: Text, origin: Text, size: Positive }) })
      .transform(({ file: { path, name, origin, size } }) => ({
        file: path ?? name,
        sizeBytes: size,
        /** Version 1 calls the printer's own storage `sdcard`, and 2.0 `printer`. */
        isOnCard: origin !== null && origin !== 'local',
      })),
  ),
  progress: orNull(
    z.object({ completion: Progress, filepos: Byte, printTime: Seconds, printTimeLeft: Seconds }),
  ),
};

export const Job = z.compile(z.object({ ...selection, state: z.string(), error: Text }));
export type Job = z.output<typeof Job>;

/** A file's last print that has ended. `date` is its end in epoch seconds, and only a success has a `printTime`. */
const Last = z.object({ success: z.boolean(), date: Seconds, printTime: Seconds });
const Prints = orNull(z.object({ last: Last, success: orNull(z.int().nonnegative()) }));
export const LastPrint = z.object({ prints: Prints }).transform((file) => file.prints?.last ?? null);
export type LastPrint = z.output<typeof Last>;

/** A file or a folder. Its `children` are read one level at a time. */
export const Entry = z.object({
  path: Text,
  type: Text,
  prints: Prints,
  children: z.array(z.unknown()).catch([]),
});
export const FileList = z.object({ files: z.array(z.unknown()) });

/** The analysis is missing until OctoPrint has been idle for long enough. The Slicer Thumbnails plugin adds a picture. */
export const FileAnalysis = z.object({
  size: Byte,
  thumbnail: orNull(z.string().startsWith('plugin/')),
  gcodeAnalysis: orNull(
    z.object({
      estimatedPrintTime: Positive,
      filament: z.record(z.string(), orNull(z.object({ length: Positive }))).catch({}),
    }),
  ),
});

/** From the Cancel Objects plugin. Its list is empty unless a print runs. */
export const CancelledObjects = z
  .object({ list: z.array(z.object({ object: Text, cancelled: z.boolean() })).min(1) })
  .transform(({ list }) =>
    list.flatMap(({ object, cancelled }) => (cancelled && object ? [object] : [])).slice(0, MAX_SKIPPED),
  );

/**
 * The Cancel Objects plugin's list with positions. It learns an object's extent as it is printed, and until then has a
 * minimum above the maximum.
 */
const Extent = z.number().catch(0);
export const PluginObjects = z
  .object({
    list: z.array(
      z.object({
        id: z.int(),
        object: Text,
        ignore: orNull(z.boolean()),
        min_x: Extent,
        min_y: Extent,
        max_x: Extent,
        max_y: Extent,
      }),
    ),
  })
  .transform(({ list }) =>
    list.flatMap(({ object, ...rest }) => (object && !rest.ignore ? { ...rest, object } : [])),
  );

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
  heatedBed: orNull(z.boolean()),
  heatedChamber: orNull(z.boolean()),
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
  plugins: orNull(
    z.object({ discovery: orNull(z.object({ upnpUuid: Text })), cancelobject: orNull(z.object({})) }),
  ),
  webcam: orNull(z.object({ webcamEnabled: orNull(z.boolean()), snapshotUrl: Text, streamUrl: Text })),
});
export type Settings = z.output<typeof Settings>;

export const SerialPort = z
  .object({ current: z.object({ port: z.string(), baudrate: z.int() }) })
  .transform((body) => body.current);

export const ConnectionState = z
  .object({ current: z.object({ state: z.string() }) })
  .transform((body) => body.current.state);

export const Login = z.object({ name: z.string(), session: z.string() });

const Current = z.object({
  ...selection,
  state: z.object({ text: z.string() }),
  temps: orNull(z.array(Temperatures)),
  /** The terminal's new lines, if the user may see them. */
  logs: orNull(z.array(z.string())),
  /** The events on the temperature chart, such as `print` and `cancel`, in epoch seconds. */
  markings: orNull(z.array(z.object({ type: Text, time: z.number() }))),
});
export type Current = z.output<typeof Current>;

const PushedEvent = z.object({
  type: z.string(),
  payload: orNull(
    z.object({
      path: Text,
      reason: Text,
      error: Text,
      firmwareError: Text,
      fileposition: Byte,
      time: Seconds,
    }),
  ),
});
export type PushedEvent = z.output<typeof PushedEvent>;

/** `history` is the first `current` after the socket opens. */
export const Push = z.compile(
  z.object({ history: Current, current: Current, event: PushedEvent, reauthRequired: z.unknown() }).partial(),
);
export type Push = z.output<typeof Push>;
