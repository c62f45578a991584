/** Initial values of the entity forms: those of a record, or of a new one if it is null. */
import { filamentFields, type Filament } from '#shared/domain/filaments/schema.ts';
import type { Printer } from '#shared/domain/printers/schema.ts';
import type { Spool } from '#shared/domain/spools/schema.ts';
import { formValues } from '../entity-form.ts';
import { type JobView, jobViewFields } from '#shared/domain/jobs/schema.ts';
import { printerFormFields, spoolFormFields } from './entity-schemas.ts';
import { materialValues } from './material-list.ts';
import type { DecimalSeparator } from '../parse-input.ts';

export const printerDefaults = (decimal: DecimalSeparator, printer: Printer | null) =>
  formValues(printerFormFields, decimal, printer);

export const filamentDefaults = (decimal: DecimalSeparator, filament: Filament | null) =>
  formValues(filamentFields, decimal, filament);

export const spoolDefaults = (decimal: DecimalSeparator, spool: Spool | null) =>
  formValues(spoolFormFields, decimal, spool);

export const jobDefaults = (decimal: DecimalSeparator, job: JobView | null) => ({
  ...formValues(jobViewFields, decimal, job),
  ...materialValues(job?.materials ?? [], decimal),
});
