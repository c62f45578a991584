/** What a printer reports about its equipment. Null means "not reported". */
import { z } from 'zod';

/**
 * The name of the state, the blocker and the item on Today for a printer whose bed must be cleared before its
 * next print.
 */
export const NEEDS_CLEARING = 'plate' as const;

/** Text from a printer. Lone surrogates are replaced, because they would not survive the log's UTF-8. */
export const reportedText = (maximum = 300) =>
  z
    .string()
    .max(maximum)
    .overwrite((text) => text.toWellFormed());

const Text = reportedText();

export const Nozzle = z.object({
  diameterUm: z.int().positive().nullable(),
  type: Text.nullable().meta({ description: "The printer's own term, such as hardened_steel or HS01." }),
  side: z.enum(['left', 'right']).nullable(),
});
export type Nozzle = z.output<typeof Nozzle>;

/** One of a printer's slots: an AMS tray, a changer's gate or lane, a tool head's feed, or a spool holder. */
export const TrayFacts = z.object({
  slot: z.int().min(1).meta({ description: "Counts from 1, like a printer's slots." }),
  label: Text,
  external: z.boolean().meta({ description: 'A spool holder that bypasses the filament changer.' }),
  loaded: z
    .boolean()
    .nullable()
    .meta({ description: 'Whether the tray holds filament. Null without a sensor.' }),
  material: Text.nullable().meta({
    description: 'Null if the tray is empty or does not report its material.',
  }),
  colourHex: Text.nullable(),
  profileId: Text.nullable().meta({ description: "The maker's filament profile, such as GFA00." }),
  tag: Text.nullable().meta({ description: "The spool's RFID id, or `spoolman:` and its Spoolman id." }),
  nozzles: z
    .array(z.int().nonnegative())
    .max(16)
    .nullable()
    .meta({ description: "The nozzles that the tray can feed, as indexes into the report's `nozzles`." }),
});
export type TrayFacts = z.output<typeof TrayFacts>;

export const UnknownPart = z.enum(['model', 'changer']);

/**
 * The facts that change only when someone works on the printer. The owner records them once they have stopped
 * changing.
 */
export const Machine = z.object({
  nozzles: z.array(Nozzle).max(16).meta({
    description:
      'One for each extruder, in the printer’s order, and any that the printer can take from a rack.',
  }),
  trays: z.array(TrayFacts).max(40),
  toolMapping: z.enum(['fixed', 'mapped']).meta({
    description:
      'With `fixed`, tool n feeds from slot n + 1. With `mapped`, each start says which slots to use.',
  }),
  unknownPart: UnknownPart.optional().meta({
    description: 'What the driver does not know about this printer. Nothing then starts on it automatically.',
  }),
});
export type Machine = Readonly<z.output<typeof Machine>>;

/** A printer that is not connected, or reports nothing. */
export const UNKNOWN_MACHINE: Machine = { nozzles: [], trays: [], toolMapping: 'fixed' };

const FAULT_KINDS = [
  'runout',
  'filament',
  'temperature',
  'firmware',
  'emergencyStop',
  'attention',
  'other',
] as const;

/** What a printer can detect with its own camera, lidar or probe. `defect` is one that it does not name. */
export const CameraFinding = z.enum([
  'spaghetti',
  'collapse',
  'airPrinting',
  'clumping',
  'warping',
  'firstLayer',
  'defect',
  'objectOnBed',
  'pileUp',
]);
export type CameraFinding = z.output<typeof CameraFinding>;

/**
 * An error that the printer reports. Clients translate `kind`; `code` and `text` come from the printer, or are empty.
 */
export const PrinterFault = z.object({
  kind: z.enum(FAULT_KINDS),
  code: Text,
  text: Text,
  finding: CameraFinding.optional().meta({
    description: "What the printer's own camera or sensors detected.",
  }),
  past: z
    .literal(true)
    .optional()
    .meta({ description: 'The fault is over, and only explains how the last print ended.' }),
});
export type PrinterFault = z.output<typeof PrinterFault>;

export const MAX_MACS = 8;

/** What distinguishes printers that have the same identity. Each may be unknown, and each can change. */
export const Marks = z.strictObject({
  name: reportedText()
    .nullable()
    .meta({ description: "The printer's host name, or else the name that it was given." }),
  board: reportedText()
    .nullable()
    .meta({ description: "The serial number of the processor in the printer's computer." }),
  macs: z
    .array(reportedText())
    .max(MAX_MACS)
    .readonly()
    .meta({ description: "The MAC addresses of the printer's computer." }),
  instance: reportedText()
    .nullable()
    .meta({ description: 'Tells apart several printer servers on one computer.' }),
});
export type Marks = Readonly<z.output<typeof Marks>>;

export const NO_MARKS: Marks = { name: null, board: null, macs: [], instance: null };

export const MAX_COMPLAINTS = 16;

/** An error or an unknown command on the printer's console. Some firmware carries on after one. */
export const Complaint = z.object({
  text: Text,
  command: Text.nullable().meta({
    description: 'The command that the printer does not know, in upper case.',
  }),
  byte: z
    .number()
    .nonnegative()
    .nullable()
    .meta({ description: 'The `filePosition` when the message last appeared, which may lag a little.' }),
});
export type Complaint = z.output<typeof Complaint>;
