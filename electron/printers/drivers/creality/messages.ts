/** What the printer sends: flat objects without an envelope, in which any number may be a string. */
import { z } from 'zod';
import { orNull, Text } from '../fields.ts';

const Numeric = z.union([z.number(), z.string().trim().min(1).transform(Number).pipe(z.number())]);
const Value = orNull(Numeric);
const Amount = orNull(Numeric.pipe(z.number().nonnegative()));
const Index = (min: number, max: number) => Numeric.pipe(z.int().min(min).max(max));

/** Leaves out the items that do not match. */
const listOf = <T>(item: z.ZodType<T>) =>
  z.array(orNull(item)).transform((items) => items.filter((parsed) => parsed !== null));

/** The name that an upload has, or else the whole path, as on a USB drive. */
export const nameOf = (path: string): string => path.replace(/^.*?\/gcodes\//, '');

/** The values of `state`, as Creality Print names them. `starting` is from the capture. */
export const STATE = {
  idle: 0,
  printing: 1,
  complete: 2,
  failed: 3,
  aborted: 4,
  paused: 5,
  pausing: 6,
  stopping: 7,
  resuming: 8,
  starting: 9,
} as const;

const Status = z.object({
  state: Value,
  /** 0 at rest, 1 during a print or a self-test, 7 while homing, and 10 or 11 while moving filament. */
  deviceState: Value,
  /** From 101 to 107 while the CFS loads. */
  feedState: Value,
  upgradeStatus: Value,
  /** 1 while it offers to resume after a power cut. */
  repoPlrStatus: Value,
  /** 1 without filament. */
  materialStatus: Value,
  cfsConnect: Value,
  err: orNull(z.object({ errcode: Value, key: Value, value: Text })),
  printFileName: Text,
  /** Epoch seconds, and the run's id in the history. */
  printStartTime: Amount,
  printProgress: Amount,
  printJobTime: Amount,
  printLeftTime: Amount,
  usedMaterialLength: Amount,
  layer: Amount,
  TotalLayer: Amount,
  nozzleTemp: Value,
  targetNozzleTemp: Value,
  maxNozzleTemp: Amount,
  bedTemp0: Value,
  targetBedTemp0: Value,
  maxBedTemp: Amount,
  boxTemp: Value,
  targetBoxTemp: Value,
  maxBoxTemp: Amount,
  curFeedratePct: Amount,
  curFlowratePct: Amount,
  lightSw: Value,
  video: Value,
  webrtcSupport: Value,
  model: Text,
  modelVersion: Text,
  hostname: Text,
  deviceName: Text,
});
export type Status = Readonly<z.output<typeof Status>>;
export const NO_STATUS: Status = Status.parse({});

export const Frame = z.record(z.string(), z.unknown());
export type Frame = Readonly<z.output<typeof Frame>>;

/** Only the first frame is complete. A garbled value becomes null, because the old one no longer holds. */
export const changesIn = (frame: Frame): Partial<Status> =>
  Object.fromEntries(Object.entries(Status.parse(frame)).filter(([key]) => key in frame));

const Material = z.object({ id: Index(0, 3), type: Text, color: Text, state: Value, selected: Value });
export type Material = z.output<typeof Material>;

/** The answer to `boxsInfo`. Box 0 is the spool holder. */
export const Boxes = z.object({
  materialBoxs: listOf(
    z.object({ id: Index(0, 4), state: Value, humidity: Amount, materials: listOf(Material).catch([]) }),
  ),
  colorMatch: listOf(z.object({ id: z.string(), boxId: Numeric, materialId: Numeric })).catch([]),
  /** 0 if the print does not use the CFS. */
  enable: Value,
});
export type Boxes = z.output<typeof Boxes>;

const Entry = z.object({
  id: Numeric,
  filename: z.string().max(300).transform(nameOf),
  starttime: Amount,
  usagetime: Amount,
  usagematerial: Amount,
  /** 1 for success. It is 0 while the print runs too. */
  printfinish: Value,
});
export type Entry = z.output<typeof Entry>;

/** The answer to `reqHistory`, newest first. */
export const History = listOf(Entry);

const ListedFile = z.object({
  path: z.string(),
  file_size: Amount,
  timeCost: Amount,
  /** The slot of each tool, such as `T1A=T2B T1B=T1A`. Null if the firmware does not tell. */
  match: orNull(z.string()),
});
export type ListedFile = z.output<typeof ListedFile>;

/** Older firmware lists files as `folder:name:size:…;`. */
const OldList = z.object({ fileInfo: z.string() }).transform(({ fileInfo }) =>
  fileInfo.split(';').flatMap((line) => {
    const [folder, name, size] = line.split(':');
    return name === undefined ? [] : ListedFile.parse({ path: `${folder}/${name}`, file_size: size });
  }),
);

/** The answer to `reqGcodeFile`. */
export const FileList = z.union([
  z.object({ retGcodeFileInfo2: listOf(ListedFile) }).transform((frame) => frame.retGcodeFileInfo2),
  z.object({ retGcodeFileInfo: OldList }).transform((frame) => frame.retGcodeFileInfo),
]);

/** `GET /info`. The address is that of the interface in use. */
export const Info = z.object({ mac: Text, model: Text });

/** An upload succeeded if this is 200. */
export const UploadAnswer = z.object({ code: Numeric, message: Text });
