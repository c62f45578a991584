/** A plate of a job's part as form values. */
import { jobFromPlate } from '#shared/domain/jobs/files.ts';
import type { LibraryPlate } from '#shared/domain/parts/plates.ts';
import { formatDurationInput, formatNumberInput } from '../format-input.ts';
import type { DecimalSeparator } from '../parse-input.ts';
import type { Values } from '../resolver.ts';
import { materialValues } from './material-list.ts';

/** The job fields that choosing a part fills in. */
export const PLATE_FIELDS: ReadonlySet<string> = new Set<keyof ReturnType<typeof jobFromPlate>>([
  'printerModel',
  'nozzleUm',
  'estimateSeconds',
  'materials',
]);

/** The form values for a plate. What its file does not state is blank. */
export function plateValues(plate: LibraryPlate, decimal: DecimalSeparator, anyColour: boolean): Values {
  const job = jobFromPlate(plate, anyColour);
  return {
    file: job.file,
    printerModel: job.printerModel ?? '',
    nozzleUm: formatNumberInput(job.nozzleUm, decimal, 1_000),
    estimateSeconds: job.estimateSeconds === null ? '' : formatDurationInput(job.estimateSeconds),
    partsPerPlate: String(job.partsPerPlate),
    ...materialValues(job.materials, decimal),
  };
}
