/**
 * Compares the model, nozzle and format that a file was sliced for with a printer's. A value that either side
 * does not state counts as fitting.
 */
import { matchModel } from './models.ts';
import type { Printer } from '../printers/schema.ts';
import type { FileMetadata } from '../files/schema.ts';
import type { Traits } from '../printers/connection-schema.ts';

export const fitsModel = (slicedFor: string | null, printer: Printer): boolean =>
  matchModel(slicedFor, printer) !== 'other';

export const fitsNozzle = (wantsUm: number | null, hasUm: readonly number[]): boolean =>
  wantsUm === null || hasUm.length === 0 || hasUm.includes(wantsUm);

/** A wrong model is worse than a wrong nozzle, which is worse than a generic profile. */
const PENALTY = { same: 0, accepted: 1, nozzle: 2, other: 4 };

type Setup = Pick<FileMetadata, 'printerModel' | 'nozzleUm'>;

/**
 * Ranks a part's plates for a printer, lowest first. Any of the printer's nozzles counts, since it is not yet
 * known which the plate will use.
 */
export function filePenalty({ printerModel, nozzleUm }: Setup, printer: Printer): number {
  const reported = printer.connection?.machine.nozzles.flatMap(({ diameterUm }) => diameterUm ?? []) ?? [];
  const hasNozzle = fitsNozzle(nozzleUm, reported.length > 0 ? reported : printer.nozzlesUm);
  return PENALTY[matchModel(printerModel, printer)] + (hasNozzle ? 0 : PENALTY.nozzle);
}

/** Whether a file suits the printer's model and one of its nozzles. */
export const fitsFile = (file: Setup, printer: Printer) => filePenalty(file, printer) < PENALTY.nozzle;

type Format = FileMetadata['format'];

/** The format in which a file is sent to a printer, or null if it cannot be. Packages are unpacked where necessary. */
export function uploadFormat({ formats }: Traits, format: Format): Format | null {
  if (formats.some((accepted) => accepted === format)) return format;
  return format !== 'bgcode' && formats.includes('gcode') ? 'gcode' : null;
}
