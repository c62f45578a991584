/** Live printer data. It travels outside the log, and the latest value wins. Null means "not reported". */
import { z } from 'zod';
import { DetectorProblem } from '../domain/detector/schema.ts';
import { MAX_TOOLS } from '../domain/files/schema.ts';
import { OperatingSystem } from './network.ts';
import { MAX_ADDRESS, PRINTER_PROBLEMS } from '../domain/printers/connection-schema.ts';
import {
  Complaint,
  Machine,
  Marks,
  MAX_COMPLAINTS,
  PrinterFault,
  reportedText,
  TrayFacts,
} from '../domain/machines/schema.ts';

export { type Complaint, MAX_COMPLAINTS, type Nozzle, PrinterFault } from '../domain/machines/schema.ts';

export const MAX_STATUS_TEXT = 300;
const Text = reportedText(MAX_STATUS_TEXT);
const Amount = z.number().nonnegative().nullable();

/**
 * Only `idle` accepts a print. It means that nobody is using the printer, and says nothing about the plate. `busy`
 * covers preparing, cancelling, everything in `BusyWith`, and any state that the driver does not recognise. `off` means
 * that the printer's host answers, and that the printer itself is switched off.
 */
const REPORTED_STATES = ['offline', 'off', 'idle', 'busy', 'printing', 'paused', 'error'] as const;
export type ReportedState = (typeof REPORTED_STATES)[number];

/** Clients translate `code`. `detail` is the printer's own text, or empty. */
export const PrinterProblem = z.object({
  code: z.enum(PRINTER_PROBLEMS),
  detail: Text,
  blockedBy: OperatingSystem.optional().meta({
    description: "The workstation's operating system, if that may have blocked the connection.",
  }),
});
export type PrinterProblem = z.output<typeof PrinterProblem>;

/** In °C. A target of 0 means that the heater is off. */
export const Temperature = z.object({
  heater: z.enum(['nozzle', 'bed', 'chamber']),
  actual: z.number(),
  target: z.number().nullable(),
});
export type Temperature = z.output<typeof Temperature>;

const BUSY_KINDS = ['heating', 'homing', 'calibrating', 'filament', 'command', 'question', 'other'] as const;

/**
 * What a `busy` printer is doing. `filament` is loading or unloading, `command` is a macro or a console command, and
 * `question` waits for an answer at the printer. `text` is the printer's own, such as an unknown state, or empty.
 */
export const BusyWith = z.object({ kind: z.enum(BUSY_KINDS), text: Text });
export type BusyWith = z.output<typeof BusyWith>;

/** Where uploads are stored. */
export const Storage = z.object({ state: z.enum(['ready', 'missing', 'unusable']), freeBytes: Amount });
export type Storage = z.output<typeof Storage>;

export const Tray = TrayFacts.extend({
  feeding: z
    .boolean()
    .nullable()
    .meta({ description: "Whether this tray's filament is in the nozzle that prints." }),
});
export type Tray = z.output<typeof Tray>;

/** A tray about which the printer says nothing. */
export const unknownTray = (slot: number, label: string): Tray => ({
  slot,
  label,
  external: false,
  loaded: null,
  material: null,
  colourHex: null,
  profileId: null,
  tag: null,
  nozzles: null,
  feeding: null,
});

/** The printer's code and text in one line, such as `0300-4006: The nozzle is clogged.` Empty if it gave neither. */
export const faultDetail = (fault: PrinterFault | undefined): string =>
  [fault?.code, fault?.text].filter(Boolean).join(': ').slice(0, MAX_STATUS_TEXT);

export const MAX_SKIPPED = 200;

/** `sizeBytes` is that of the printer's copy, which its host may have processed. */
const FilePosition = z.object({ byte: z.number().nonnegative(), sizeBytes: z.number().positive() });

/** The values that a printer's controls accept. */
const Limits = z.object({
  nozzleC: z.number().nonnegative(),
  bedC: z.number().nonnegative().meta({ description: '0 without a heated bed.' }),
  speeds: z
    .array(z.int())
    .max(8)
    .meta({ description: "The printer's fixed speed levels, in percent. Empty if it has none." }),
});
export type Limits = z.output<typeof Limits>;

/** The limits for a printer that reports none. A hot end with a PTFE liner and a magnetic mat can stand these. */
export const SAFE_LIMITS: Limits = { nozzleC: 250, bedC: 100, speeds: [] };

/** A closed box for spools, such as an AMS. */
export const FilamentUnit = z.object({
  id: z.int().nonnegative(),
  label: Text,
  slots: z.array(z.int().positive()).max(40),
  humidityPercent: Amount,
  humidityLevel: z.int().min(1).max(5).nullable().meta({ description: 'From 1 (dry) to 5 (wet).' }),
  dryingSeconds: Amount.meta({ description: 'The drying time left. 0 if the unit is not drying.' }),
  maxDryingC: Amount.meta({ description: 'Null if PrintRaft cannot start drying in this unit.' }),
});
export type FilamentUnit = z.output<typeof FilamentUnit>;

/** What a driver reads from a printer. */
export const PrinterReport = z.object({
  state: z.enum(REPORTED_STATES),
  problem: PrinterProblem.nullable().meta({
    description: 'Why the printer is offline or cannot take a print.',
  }),
  busyWith: BusyWith.nullable(),
  faults: z.array(PrinterFault).max(8).meta({ description: 'The most serious first.' }),
  file: Text.nullable().meta({ description: 'The current print, or the last one if `outcome` is set.' }),
  runId: Text.nullable().meta({ description: "The printer's own id for that print, if it has one." }),
  outcome: z.enum(['done', 'cancelled', 'failed']).nullable(),
  progress: z.number().min(0).max(1).nullable().meta({ description: 'From 0 to 1.' }),
  progressBasis: z.literal('bytes').optional().meta({
    description:
      '`progress` is the share of the file that has been read, on a printer without `filePosition`.',
  }),
  elapsedSeconds: Amount,
  remainingSeconds: Amount,
  layer: Amount,
  layers: Amount,
  filamentUsedMm: Amount.meta({
    description: "The printer's counter, as the file commands it: before `flow`, and with skipped objects.",
  }),
  filePosition: FilePosition.nullable().meta({
    description: 'How far the printer has read the file, if that is plain G-code.',
  }),
  plateIndex: z
    .int()
    .positive()
    .nullable()
    .meta({ description: 'The plate of a 3MF that is being printed, from 1.' }),
  flow: z.number().positive().nullable().meta({ description: 'The extrusion factor. 1 is 100%.' }),
  skipped: z.array(Text).max(MAX_SKIPPED).meta({
    description: "The objects that the print leaves out, by Klipper's names or by the file's numbers.",
  }),
  toolSlots: z.array(z.int().positive().nullable()).max(MAX_TOOLS).meta({
    description:
      "The slot that each of the print's tools feeds from. Empty unless a `mapped` printer reports it.",
  }),
  complaints: z.array(Complaint).max(MAX_COMPLAINTS).nullable().meta({
    description:
      'The latest distinct console errors during the print in `file`, oldest first. Null if no console is being read.',
  }),
  emptyTools: z.array(z.int().nonnegative()).max(MAX_TOOLS).meta({
    description: 'The tools whose enabled sensor detects no filament, counted from 0.',
  }),
  temperatures: z.array(Temperature).max(12),
  nozzles: Machine.shape.nozzles,
  storage: Storage.nullable(),
  trays: z.array(Tray).max(40),
  toolMapping: Machine.shape.toolMapping,
  unknownPart: Machine.shape.unknownPart,
  units: z.array(FilamentUnit).max(16),
  speedPercent: Amount,
  light: z.boolean().nullable(),
  limits: Limits,
});
export type PrinterReport = z.output<typeof PrinterReport>;

/** The report of a printer that has not answered. */
export const OFFLINE_REPORT: PrinterReport = {
  state: 'offline',
  problem: null,
  busyWith: null,
  faults: [],
  file: null,
  runId: null,
  outcome: null,
  progress: null,
  elapsedSeconds: null,
  remainingSeconds: null,
  layer: null,
  layers: null,
  filamentUsedMm: null,
  filePosition: null,
  plateIndex: null,
  flow: null,
  skipped: [],
  toolSlots: [],
  complaints: null,
  emptyTools: [],
  temperatures: [],
  nozzles: [],
  storage: null,
  trays: [],
  toolMapping: 'fixed',
  units: [],
  speedPercent: null,
  light: null,
  limits: SAFE_LIMITS,
};

/** A printer without usable storage cannot take a file, whichever driver reports that. */
export const storageProblem = ({ storage }: PrinterReport): PrinterProblem | null =>
  storage === null || storage.state === 'ready' ? null : { code: 'storageMissing', detail: '' };

const NewAddress = z.object({
  url: z.string().max(MAX_ADDRESS),
  needsKey: z.boolean().meta({
    description:
      'The printer cannot prove who it is, so its stored key is not sent there. Give the key again.',
  }),
});
export type NewAddress = z.output<typeof NewAddress>;

/** What a printer's smart plug last said. */
export const PlugReading = z.object({
  on: z.boolean().nullable().meta({ description: 'Null while there is a `problem`.' }),
  watts: Amount,
  problem: PrinterProblem.nullable(),
});
export type PlugReading = z.output<typeof PlugReading>;

/** How often a running print is checked for a failure, unless the checks cannot keep up. */
export const CHECK_SECONDS = 30;

/** Why a print is not being watched. With `noPicture`, the camera sends none, or none that the detector can read. */
export const WATCH_PROBLEMS = ['detector', 'dark', 'frozen', 'noPicture'] as const;
export type WatchProblem = (typeof WATCH_PROBLEMS)[number];

/** How the failure detector is getting on with a print. */
export const Watch = z.object({
  state: z.enum(['watching', 'waiting', 'alarm', ...WATCH_PROBLEMS]).meta({
    description:
      '`waiting` lasts until the first score, and while the printer heats or is paused. `alarm` means that an alarm is not recorded yet.',
  }),
  detectorProblem: DetectorProblem.nullable(),
  everySeconds: z
    .number()
    .positive()
    .meta({ description: "The time between the detector's last two checks." }),
});
export type Watch = z.output<typeof Watch>;

/** What the connection adds to a report. */
export const ConnectionStatus = z.object({
  uploadProgress: z.number().min(0).max(1).nullable(),
  camera: z.boolean(),
  cameraObstacle: z.enum(['liveViewOff', 'unsupported']).nullable().meta({
    description:
      "Why the camera cannot be shown: it is switched off in the printer's settings, or its protocol is not supported.",
  }),
  simulated: z.boolean(),
  newAddress: NewAddress.nullish().meta({
    description: 'Where an unreachable printer was found. To accept, save the connection with `samePrinter`.',
  }),
  plug: PlugReading.nullish().meta({ description: 'Null without a plug, or until it has been asked.' }),
  watch: Watch.nullish().meta({
    description:
      'Absent or null without a failure detector, a camera or a print, and once the print has an alarm.',
  }),
  webUrl: z.string().max(MAX_ADDRESS).nullable().meta({ description: "The printer's own web page." }),
  // Not an enum, because a newer workstation may know more.
  controls: z
    .array(Text)
    .max(64)
    .meta({ description: 'The controls that this printer has, such as `pause`.' }),
});

export const NO_CONNECTION_STATUS: z.output<typeof ConnectionStatus> = {
  uploadProgress: null,
  camera: false,
  cameraObstacle: null,
  simulated: false,
  newAddress: null,
  plug: null,
  webUrl: null,
  controls: [],
};

/** A printer's latest report, as any workstation serves it. */
export const PrinterStatus = PrinterReport.extend({
  printer: Text,
  owner: Text.nullable().meta({ description: 'The id of the workstation that owns the connection.' }),
  updatedAt: z.number().nullable().meta({ description: "Epoch milliseconds on this workstation's clock." }),
  stale: z.boolean().meta({ description: 'The values are the last known ones, and may be out of date.' }),
  stateSince: z.number().optional().meta({
    description: 'When this workstation saw `state` change, in epoch milliseconds. Absent if it has not.',
  }),
  stalled: z.boolean().optional().meta({
    description: "The printer's reported state, or its silence, has blocked the next print for 20 s.",
  }),
  ...ConnectionStatus.shape,
});
export type PrinterStatus = z.output<typeof PrinterStatus>;

/** What a printer says about itself. */
export const PrinterInfo = z.object({
  identity: Text.nullable().meta({ description: 'A serial number or another id that survives restarts.' }),
  fingerprint: Text.nullable().meta({ description: 'The SHA-256 of a TLS certificate to pin.' }),
  marks: Marks.optional(),
  name: Text.nullable(),
  maker: Text.nullable(),
  model: Text.nullable(),
  version: Text.nullable(),
  nozzleUm: z.int().positive().nullable(),
  slots: z.int().positive().nullable(),
});
export type PrinterInfo = z.output<typeof PrinterInfo>;
