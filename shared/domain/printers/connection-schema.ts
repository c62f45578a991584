/** How PrintRaft reaches a printer. */
import { z } from 'zod';
import { Confirmation, Trial } from '../dispatch/schema.ts';
import { KnownCommands } from '../ejection/schema.ts';
import { FILE_FORMATS } from '../files/schema.ts';
import { Plug } from '../power/schema.ts';
import { Blocker } from '../preflight/schema.ts';
import { Count } from '../quantities.ts';
import { Machine, Marks, reportedText } from '../machines/schema.ts';

export const MAX_ADDRESS = 500;
export const MAX_LOOKALIKES = 10;

/** How a printer names a run. Any report may lack either field. */
export const RunIdentity = z.object({ file: reportedText().nullable(), runId: reportedText().nullable() });
export type RunIdentity = Readonly<z.output<typeof RunIdentity>>;

/** Why a printer cannot be reached, or why an operation on it failed. */
export const PRINTER_PROBLEMS = [
  'unreachable',
  'timeout',
  'wrongKey',
  'keyMissing',
  'serialMissing',
  'developerMode',
  'lanMode',
  'unsupportedModel',
  'identityChanged',
  'certificateChanged',
  'redirected',
  'badResponse',
  'loopbackOnly',
  'tooManyClients',
  'notReady',
  'switchedOff',
  'busy',
  'storageFull',
  'storageMissing',
  'fileDiffers',
  'unsupportedFile',
  'fileMissing',
  'trayMissing',
  'hotendMissing',
  'refused',
  'noEffect',
  'notStopped',
  'notConnected',
  'notPrinting',
  'controlOff',
  'duplicate',
  'noDriver',
  'unsupportedControl',
  'printing',
  'held',
  'plateNotClear',
  'plateUnknown',
  'wrongMaterial',
  'outOfRange',
  'unknownObject',
  'lastObject',
  'readOnly',
  'superseded',
  'noPlug',
  'plugUnreachable',
  'plugChanged',
  'plugLogin',
  'plugAnswer',
  'noRelay',
  'plugSwitching',
  'plugLoaded',
  'hot',
  'notKnownIdle',
] as const;
export type PrinterProblemCode = (typeof PRINTER_PROBLEMS)[number];

/** The problems that do not go away until a person changes a setting. */
export const SETUP_PROBLEMS: ReadonlySet<string> = new Set([
  'wrongKey',
  'keyMissing',
  'serialMissing',
  'lanMode',
  'unsupportedModel',
  'identityChanged',
  'certificateChanged',
]);

/**
 * All that the rules know about a driver. It is copied from the driver's manifest, so that a workstation without the
 * driver reaches the same results.
 */
export const Traits = z.strictObject({
  formats: z
    .array(z.enum(FILE_FORMATS))
    .readonly()
    .meta({ description: 'The files that the printer accepts.' }),
  uniqueIdentity: z.boolean().meta({
    description: 'No two printers report the same identity, as they would with a cloned SD card.',
  }),
  experimental: z.literal(true).optional().meta({
    description: 'The driver is untested on hardware. Automatic dispatch waits for one successful print.',
  }),
});
export type Traits = Readonly<z.output<typeof Traits>>;

const ATTEMPT_REASONS = [
  ...PRINTER_PROBLEMS,
  'notStarted',
  'declined',
  'wrongFile',
  'endUnseen',
  'historyUnread',
  'fileUnavailable',
  'plateOccupied',
  'dispatchStopped',
  'unobserved',
  'restarted',
  'disconnected',
  'printFailed',
  'preflight',
] as const;

/** Why a print did not start, failed or has an unknown outcome. `detail` is the printer's own text, or empty. */
export const AttemptReason = z.object({
  code: z.enum(ATTEMPT_REASONS),
  detail: reportedText(),
  blockers: z.array(Blocker).readonly().optional().meta({ description: 'Present if `code` is `preflight`.' }),
  fileRemains: z.literal(true).optional().meta({
    description: 'The file could not be deleted, so a delayed start may yet print it.',
  }),
});
export type AttemptReason = Readonly<z.output<typeof AttemptReason>>;

const ExternalPrint = z.strictObject({
  file: z.string().nullable(),
  startedAt: z.number(),
  print: z
    .string()
    .meta({ description: 'The print record of this run, which may be one that a person records by hand.' }),
});

/** How much of the printer's own history is recorded. The keys are opaque, and times are epoch milliseconds. */
const History = z.strictObject({
  since: z.number().meta({ description: 'When the printer was connected.' }),
  keys: z.array(z.string()).readonly().nullable().meta({
    description: "The keys of the newest entries in the printer's history. Null until the history is read.",
  }),
  endedAt: z.number().optional().meta({ description: 'When the last recorded entry ended.' }),
  skipped: z
    .array(z.string())
    .readonly()
    .optional()
    .meta({ description: 'The keys of older entries that are not recorded yet.' }),
  importSince: z.number().nullable().meta({ description: 'How far back a pending import goes.' }),
  importedKey: z.string().nullable().meta({ description: 'The oldest entry that was imported.' }),
});

export const HeaterTarget = z.strictObject({
  heater: z.enum(['nozzle', 'bed', 'chamber']),
  target: z.int().positive(),
});

const Preheat = z.strictObject({
  until: z.number().meta({ description: 'When the heaters are turned off, in epoch milliseconds.' }),
  targets: z
    .array(HeaterTarget)
    .readonly()
    .meta({ description: 'The heater targets that were asked for or left on, in °C.' }),
});
export type Preheat = Readonly<z.output<typeof Preheat>>;

export const Consent = z.strictObject({
  targets: z.array(z.number()).readonly().meta({
    description: "The highest target that each of the status's `temperatures` may have, in °C.",
  }),
  due: z
    .array(z.enum(['confirmation', 'print', 'speed']))
    .readonly()
    .meta({
      description:
        "The events after which `targets` must be read again: a person's confirmation or start, the end of a print that was sent, or a change of speed.",
    }),
  exceededBy: HeaterTarget.optional().meta({
    description:
      'A heater that someone has turned on or up since `targets` were read, even if it is off again.',
  }),
});
export type Consent = Readonly<z.output<typeof Consent>>;

const ToolMap = z.array(z.strictObject({ tool: Count, slot: Count.min(1) })).readonly();

/**
 * A filament changer's own map from tools to slots (`before`), and the map that PrintRaft has `sent` in its
 * place for a print.
 */
export const ReplacedMap = z.strictObject({ before: ToolMap, sent: ToolMap });
export type ReplacedMap = Readonly<z.output<typeof ReplacedMap>>;

export const Connection = z.strictObject({
  kind: z.string().meta({ description: 'The driver. A workstation with an older version may not have it.' }),
  traits: Traits,
  url: z.string(),
  cameraUrl: z
    .string()
    .nullable()
    .meta({ description: "The camera's URL, with its path and query shown as `***`." }),
  cameraPathSecretNames: z
    .array(z.string())
    .optional()
    .meta({ description: 'The names of the secrets that, joined, take the place of `***`.' }),
  cameraSecretName: z
    .string()
    .nullable()
    .meta({ description: "The name of the camera's stored login, if any." }),
  startOptions: z.record(z.string(), z.string()).readonly().optional().meta({
    description: "The start options that the shop has chosen, if any. The others have their model's default.",
  }),
  secretName: z.string().nullable().meta({ description: 'The name of the stored key, if there is one.' }),
  identity: z.string().nullable().meta({ description: 'The pinned serial number or other id.' }),
  fingerprint: z.string().nullable().meta({ description: 'The SHA-256 of the pinned certificate.' }),
  marks: Marks.meta({ description: 'What distinguishes this printer from another with the same identity.' }),
  lookalikes: z
    .array(z.string())
    .readonly()
    .meta({
      description: `The printers that cannot be told apart from this one, up to ${MAX_LOOKALIKES}. This is only a warning.`,
    }),
  identityInDoubt: z.boolean().meta({
    description:
      'The printer may have swapped addresses with one of `lookalikes`. Nothing starts until `printer.recognise`.',
  }),
  recognisedAt: z.number().meta({
    description:
      'When the printer gained `lookalikes` or was last told apart from them, in epoch milliseconds. 0 if never.',
  }),
  identified: z.boolean().meta({ description: 'The printer has described itself at this address.' }),
  machine: Machine.meta({ description: 'What the printer last reported about its nozzles and slots.' }),
  commands: KnownCommands.optional().meta({
    description: "The printer's G-code commands, if it lists them. Only backups include this long list.",
  }),
  knownFaults: z.array(z.string()).readonly().meta({
    description: 'Opaque keys of the faults that have latched and that the printer may still report.',
  }),
  vacated: z.array(z.string()).readonly().optional().meta({
    description: 'The labels of the trays that still report a spool that was unloaded in the records.',
  }),
  preheat: Preheat.optional().meta({
    description: 'The heat that PrintRaft has yet to turn off, from a preheat or from the end of its print.',
  }),
  consent: Consent.optional().meta({
    description: 'The heater targets that do not prevent an automatic start.',
  }),
  replacedMap: ReplacedMap.optional().meta({ description: 'A tool map that PrintRaft has yet to put back.' }),
  mapRefused: z.literal(true).optional().meta({
    description:
      'The filament changer refused to have its original tool map restored. `printer.dismiss` clears this.',
  }),
  plug: Plug.optional().meta({ description: 'The smart plug that feeds the printer, if any.' }),
  faultRuns: z
    .array(z.string())
    .readonly()
    .meta({ description: "The printer's ids for the last runs that a fault ended." }),
  revision: Count.meta({
    description: 'Increases whenever a person saves the connection, unless only start options change.',
  }),
  owner: z.string().nullable().meta({ description: 'The id of the workstation that talks to the printer.' }),
  generation: Count.meta({ description: 'Increases with each owner and each revision.' }),
  owedFiles: z.array(z.string()).readonly().meta({ description: 'Uploads that have yet to be deleted.' }),
  shown: z
    .union([RunIdentity.extend({ wasStopped: z.literal(true).optional() }), z.literal('nothing')])
    .nullable()
    .meta({ description: 'The run that the printer was last known to show. Null until its first report.' }),
  history: History,
  external: ExternalPrint.nullable().meta({
    description: 'A running print that was started at the printer.',
  }),
  lastPrint: z.string().nullable().meta({
    description: 'The print that last used the plate, or an opaque id if it was started at the printer.',
  }),
  confirmation: Confirmation.nullable().meta({
    description: 'The confirmation that the plate is clear after `lastPrint`.',
  }),
  trial: Trial.optional().meta({
    description:
      'The record of a successful print, which automatic dispatch needs if the driver is experimental.',
  }),
  failures: Count.meta({ description: 'Failed prints and failed automatic starts in a row.' }),
  failure: AttemptReason.extend({ job: z.string() })
    .nullable()
    .meta({ description: 'Why the last print failed or did not start.' }),
});
export type Connection = Readonly<z.output<typeof Connection>>;

/** The activities of connected printers. None can be undone. Their note is the file's name, the address or the fault. */
export const PRINTER_ACTIONS = [
  'printer.connect',
  'printer.startOptions',
  'printer.disconnect',
  'printer.recognise',
  'printer.setPlug',
  'printer.removePlug',
  'printer.switchOff',
  'printer.wake',
  'printer.runStart',
  'printer.runEnd',
  'print.release',
  'print.unknown',
  'print.done',
  'print.cancelled',
  'print.failed',
  'print.fail',
  'print.cancel',
  'print.alarm',
  'print.dismissAlarm',
  'printer.confirm',
  'printer.refill',
  'printer.setFilament',
  'printer.clearFilament',
  'printer.fault',
  'printer.release',
  'printer.confirmSpool',
  'printer.pause',
  'printer.resume',
  'printer.cancel',
  'printer.control',
  'job.dispatch',
  'job.stop',
  'job.requeue',
] as const;
export type PrinterAction = (typeof PRINTER_ACTIONS)[number];
