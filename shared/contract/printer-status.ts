/** Live printer data. It travels outside the log, and the latest value wins. Null means "not reported". */
import { z } from 'zod';
import { PRINTER_PROBLEMS } from '../domain/printers/connection.ts';

export const MAX_STATUS_TEXT = 300;
/** Unpaired surrogates are replaced, because a peer closes a connection that carries one. */
const Text = z
  .string()
  .max(MAX_STATUS_TEXT)
  .overwrite((text) => text.replace(/\p{Surrogate}/gu, '\ufffd'));
const Amount = z.number().nonnegative().nullable();

/**
 * Only `idle` accepts a print. It means that nobody is using the printer, and says nothing about the plate. `busy`
 * covers preparing, cancelling, everything in `BusyWith`, and any state that the driver does not recognise. `off` means
 * that the printer's host answers, and that the printer itself is switched off.
 */
const REPORTED_STATES = ['offline', 'off', 'idle', 'busy', 'printing', 'paused', 'error'] as const;
export type ReportedState = (typeof REPORTED_STATES)[number];

/** Clients translate `code`. `detail` is the printer's own text, or empty. */
export const PrinterProblem = z.object({ code: z.enum(PRINTER_PROBLEMS), detail: Text });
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

export const Nozzle = z.object({
  diameterUm: z.int().positive().nullable(),
  type: Text.nullable().meta({ description: "The printer's own term, such as hardened_steel or HS01." }),
  side: z.enum(['left', 'right']).nullable(),
});
export type Nozzle = z.output<typeof Nozzle>;

/** Where uploads are stored. */
export const Storage = z.object({ state: z.enum(['ready', 'missing', 'unusable']), freeBytes: Amount });
export type Storage = z.output<typeof Storage>;

/** One of a printer's slots: an AMS tray, a changer's gate or lane, a tool head's feed, or a spool holder. */
export const Tray = z.object({
  slot: z.int().min(1).meta({ description: "Counts from 1, like a printer's slots." }),
  label: Text,
  external: z.boolean().meta({ description: 'A spool holder that bypasses the filament changer.' }),
  loaded: z.boolean().nullable().meta({ description: 'Whether it holds filament. Null without a sensor.' }),
  material: Text.nullable().meta({
    description: 'Null if the tray is empty or its filament is undescribed.',
  }),
  colourHex: Text.nullable(),
  profileId: Text.nullable().meta({ description: "The maker's filament profile, such as GFA00." }),
  tag: Text.nullable().meta({ description: "The spool's RFID id, or `spoolman:` and its Spoolman id." }),
  nozzles: z
    .array(z.int().nonnegative())
    .max(16)
    .nullable()
    .meta({ description: "The nozzles that it can feed, as indexes into the report's `nozzles`." }),
  feeding: z.boolean().nullable().meta({ description: 'Whether its filament is in the nozzle that prints.' }),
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

const FAULT_KINDS = ['runout', 'filament', 'temperature', 'firmware', 'attention', 'other'] as const;

/** An error that the printer reports. Clients translate `kind`; `code` and `text` are the printer's, or empty. */
export const PrinterFault = z.object({ kind: z.enum(FAULT_KINDS), code: Text, text: Text });
export type PrinterFault = z.output<typeof PrinterFault>;

/** The printer's code and text in one line, such as `0300-4006: The nozzle is clogged.` Empty if it gave neither. */
export const faultDetail = (fault: PrinterFault | undefined): string =>
  [fault?.code, fault?.text].filter(Boolean).join(': ').slice(0, MAX_STATUS_TEXT);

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
  elapsedSeconds: Amount,
  remainingSeconds: Amount,
  layer: Amount,
  layers: Amount,
  filamentUsedMm: Amount,
  temperatures: z.array(Temperature).max(12),
  nozzles: z.array(Nozzle).max(16).meta({ description: 'One for each extruder, in the printer’s order.' }),
  storage: Storage.nullable(),
  trays: z.array(Tray).max(40),
  toolMapping: z.enum(['fixed', 'mapped']).meta({
    description:
      'With `fixed`, tool n feeds from slot n + 1. With `mapped`, each start says which slots to use.',
  }),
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
  temperatures: [],
  nozzles: [],
  storage: null,
  trays: [],
  toolMapping: 'fixed',
};

/** A printer without usable storage cannot take a file, whichever driver reports that. */
export const storageProblem = ({ storage }: PrinterReport): PrinterProblem | null =>
  storage === null || storage.state === 'ready' ? null : { code: 'storageMissing', detail: '' };

/** What the connection adds to a report. */
export const ConnectionStatus = z.object({
  uploadProgress: z.number().min(0).max(1).nullable(),
  camera: z.boolean(),
  simulated: z.boolean(),
  // Not an enum, because a newer workstation may know more.
  controls: z
    .array(Text)
    .max(64)
    .meta({ description: 'The controls that this printer has, such as `pause`.' }),
});

export const NO_CONNECTION_STATUS: z.output<typeof ConnectionStatus> = {
  uploadProgress: null,
  camera: false,
  simulated: false,
  controls: [],
};

/** A printer's latest report, as any workstation serves it. */
export const PrinterStatus = PrinterReport.extend({
  printer: Text,
  owner: Text.nullable().meta({ description: 'The id of the workstation that owns the connection.' }),
  updatedAt: z.number().nullable().meta({ description: "Epoch milliseconds on this workstation's clock." }),
  stale: z.boolean().meta({ description: 'The values are the last known ones, and may be out of date.' }),
  ...ConnectionStatus.shape,
});
export type PrinterStatus = z.output<typeof PrinterStatus>;

/** What a printer says about itself. */
export const PrinterInfo = z.object({
  identity: Text.nullable().meta({ description: 'A serial number or another id that survives restarts.' }),
  fingerprint: Text.nullable().meta({ description: 'The SHA-256 of a TLS certificate to pin.' }),
  name: Text.nullable(),
  maker: Text.nullable(),
  model: Text.nullable(),
  version: Text.nullable(),
  nozzleUm: z.int().positive().nullable(),
  slots: z.int().positive().nullable(),
});
export type PrinterInfo = z.output<typeof PrinterInfo>;
