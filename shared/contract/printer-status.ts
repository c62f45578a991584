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
 * Only `idle` accepts a print, and it says nothing about the plate. `busy` covers preparing, cancelling, calibrating
 * and any state that the driver does not recognise.
 */
const REPORTED_STATES = ['offline', 'idle', 'busy', 'printing', 'paused', 'error'] as const;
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

/** How the label of a spool holder outside an AMS begins. */
export const EXTERNAL_TRAY = 'Ext';

/** A filament tray. `slot` counts from 1, like a printer's slots. `material` is null if the tray is empty. */
export const Tray = z.object({
  slot: z.int().min(1),
  label: Text,
  material: Text.nullable(),
  colourHex: Text.nullable(),
  profileId: Text.nullable().meta({ description: "The maker's filament profile, such as GFA00." }),
});
export type Tray = z.output<typeof Tray>;

const FAULT_KINDS = ['runout', 'filament', 'temperature', 'firmware', 'attention', 'other'] as const;

/** An error that the printer reports. Clients translate `kind`; `code` and `text` are the printer's, or empty. */
export const PrinterFault = z.object({ kind: z.enum(FAULT_KINDS), code: Text, text: Text });
export type PrinterFault = z.output<typeof PrinterFault>;

/** What a driver reads from a printer. */
export const PrinterReport = z.object({
  state: z.enum(REPORTED_STATES),
  problem: PrinterProblem.nullable().meta({ description: 'Why the printer is offline or ignores commands.' }),
  faults: z.array(PrinterFault).max(8),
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
  trays: z.array(Tray).max(40),
});
export type PrinterReport = z.output<typeof PrinterReport>;

/** The report of a printer that has not answered. */
export const OFFLINE_REPORT: PrinterReport = {
  state: 'offline',
  problem: null,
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
  trays: [],
};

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
