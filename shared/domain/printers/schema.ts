import { z } from 'zod';
import { distinct } from '../../lib/arrays.ts';
import { printerEjectionFields } from '../ejection/schema.ts';
import { input, managed, type RecordOf } from '../fields.ts';
import { MaterialName } from '../filaments/schema.ts';
import { Count, Length, Nozzle, Price, Slots, Watts } from '../quantities.ts';
import { line, Note, requiredLine, Tags } from '../text.ts';
import { Connection } from './connection-schema.ts';
import { NEEDS_CLEARING, PrinterFault } from '../machines/schema.ts';

const PRINTER_STATES = ['ready', NEEDS_CLEARING, 'maintenance'] as const;

export const USAGE_FROM = ['auto', 'prints', 'reports'] as const;

const Nozzles = z.array(Nozzle).max(16, 'must be at most 16 nozzles');
const Models = z.array(requiredLine(80)).max(20, 'must be at most 20').transform(distinct);
const Materials = z.array(MaterialName).max(40, 'must be at most 40 materials').transform(distinct);

/** What a person has said that a slot holds, when it has no spool record. */
const StatedFilament = z.strictObject({ slot: Count, material: z.string(), colour: z.string() }).readonly();

export const printerFields = {
  id: managed(z.string(), { csv: ['ID', 'printer', 'printer id', 'printer_id'] }),
  name: input(line(64).default(''), {
    csv: ['Name', 'printer name'],
    description: 'The name that people see. An empty name is replaced with the ID.',
  }),
  maker: input(requiredLine(80), { csv: ['Maker', 'vendor', 'brand', 'company', 'manufacturer'] }),
  model: input(requiredLine(80), { csv: ['Model'] }),
  note: input(Note.default(''), { csv: ['Note', 'comment', 'notes'] }),
  // The build volume; null if unknown.
  widthMm: input(Length.nullable().default(null), { csv: ['Width (mm)', 'width', 'width_mm'] }),
  depthMm: input(Length.nullable().default(null), { csv: ['Depth (mm)', 'depth', 'depth_mm'] }),
  heightMm: input(Length.nullable().default(null), { csv: ['Height (mm)', 'height', 'height_mm'] }),
  /** Nozzle diameters; empty if unknown. */
  nozzlesUm: input(Nozzles.default([]), {
    unit: 'um',
    csv: ['Nozzles (mm)', 'nozzles', 'nozzle', 'nozzles_mm'],
  }),
  /** Number of spools the printer can hold. */
  slots: input(Slots.default(1), { csv: ['Slots'] }),
  /** The bed surface. Read it with `bedSurfaceOf`. */
  plate: input(line(40).default(''), { csv: ['Plate'] }),
  /** Allowed materials; an empty list allows all. */
  materials: input(Materials.default([]), { csv: ['Materials'] }),
  tags: input(Tags.default([]), { csv: ['Tags'] }),
  group: input(line(40).default(''), { csv: ['Group'] }),
  autoDispatch: input(z.boolean().default(false), {
    description:
      'Whether a job starts by itself once the plate is confirmed clear. Needs a connection, and one successful print if its driver is experimental.',
    csv: ['Automatic dispatch'],
  }),
  slicerModels: input(Models.default([]), {
    description: 'The printer also accepts files sliced for these models.',
    csv: ['Slicer models'],
  }),
  hourlyRateCents: input(Price.nullable().default(null), {
    description: "Cost of one hour of printing. Null uses the shop's setting.",
    unit: 'cents',
    csv: ['Hourly rate'],
  }),
  powerWatts: input(Watts.nullable().default(null), {
    description: "Average power while printing. Null uses the shop's setting.",
    csv: ['Power (W)'],
  }),
  usageFrom: input(z.enum(USAGE_FROM).default('auto'), {
    description:
      "What is deducted from its spools while it has no connection: the `prints` that are recorded, or its Spoolman client's `reports`, never both. `auto` is `prints` until the first report, which changes it to `reports`.",
    csv: ['Usage from'],
  }),
  pauseOnAlarm: input(z.boolean().default(false), {
    description: 'Whether PrintRaft pauses a print that seems to have failed. It never cancels one.',
    csv: ['Pause on alarm'],
  }),
  ...printerEjectionFields,

  retired: managed(z.boolean().default(false), { csv: ['Retired', 'archived'] }),
  state: managed(z.enum(PRINTER_STATES).default('ready'), {
    description:
      'Whether the plate or maintenance blocks the next print. The printer is printing if `print` is set.',
    csv: ['State'],
    exportOnly: true,
  }),
  loaded: managed(z.array(z.string().nullable()).default([]), {
    description: 'The spool in each slot. Trailing empty slots are omitted.',
    derived: true,
  }),
  stated: managed(z.array(StatedFilament).default([]), {
    description: 'What people have said that slots without a spool hold. See `printer.setFilament`.',
    derived: true,
  }),
  print: managed(z.string().nullable().default(null), { description: 'The running print.', derived: true }),
  /** The fault is not part of the connection, so that removing the connection does not release the printer. */
  fault: managed(PrinterFault.nullable().default(null), {
    description: 'A heater or firmware fault. It holds the printer until a person releases it.',
    derived: true,
  }),
  connection: managed(Connection.nullable().default(null), {
    description: 'Null if prints are recorded by hand.',
    derived: true,
  }),
  printedSeconds: managed(Count.default(0), {
    description: 'Total print time, for maintenance tasks.',
    derived: true,
  }),
  /** Number of queued or running jobs assigned to this printer. */
  openJobs: managed(Count.default(0), { derived: true, csv: ['Open jobs'], exportOnly: true }),
  createdAt: managed(z.number(), { unit: 'epochMs', csv: ['Created (UTC)', 'created'], exportOnly: true }),
};

export type Printer = RecordOf<typeof printerFields>;
