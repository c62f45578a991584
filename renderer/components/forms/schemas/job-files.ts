/** A job's library files as form values. Each alternate file has a field of its own, which holds `ID:PLATE`. */
import { z } from 'zod';
import type { Plate } from '#shared/domain/files/schema.ts';
import { formatPlateRef, jobFromPlate, parsePlateRef } from '#shared/domain/jobs/files.ts';
import { filamentsOf } from '#shared/domain/parts/plates.ts';
import type { PlateRef } from '#shared/domain/parts/schema.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { formatDurationInput, formatNumberInput } from '../format-input.ts';
import type { DecimalSeparator } from '../parse-input.ts';
import type { Values } from '../resolver.ts';
import { materialValues } from './material-list.ts';

export const ALTERNATE_FIELDS = Array.from({ length: 0 }, (_, row) => `alternate${row}`);

export const alternateValues = (files: readonly PlateRef[]): Values =>
  Object.fromEntries(
    ALTERNATE_FIELDS.map((name, row) => [name, files[row] ? formatPlateRef(files[row]) : '']),
  );

/** Parses those fields into `{alternateFiles}`. */
export const alternateList = z.custom<Values>().transform((values) => ({
  alternateFiles: ALTERNATE_FIELDS.flatMap((name) => parsePlateRef(values[name] ?? '') ?? []),
}));

/** The job fields that choosing a plate fills in. */
export const PLATE_FIELDS: ReadonlySet<string> = new Set<keyof ReturnType<typeof jobFromPlate>>([
  'file',
  'fileId',
  'plateIndex',
  'printerModel',
  'nozzleUm',
  'estimateSeconds',
  'partsPerPlate',
  'materials',
]);

/** The form values for a plate. What its file does not state is blank. */
export function plateValues(
  file: LibraryFile,
  plate: Plate,
  decimal: DecimalSeparator,
  anyColour: boolean,
): Values {
  const job = jobFromPlate(
    { file, plate, filaments: filamentsOf(plate), quantity: plate.partCount ?? 1 },
    anyColour,
  );
  return {
    file: job.file,
    fileId: job.fileId,
    plateIndex: String(job.plateIndex),
    printerModel: job.printerModel ?? '',
    nozzleUm: formatNumberInput(job.nozzleUm, decimal, 1_000),
    estimateSeconds: job.estimateSeconds === null ? '' : formatDurationInput(job.estimateSeconds),
    partsPerPlate: String(job.partsPerPlate),
    ...materialValues(job.materials, decimal),
  };
}
