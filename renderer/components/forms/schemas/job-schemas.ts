/** Schemas of the job forms. */
import { z } from 'zod';
import { Commands } from '../../../../shared/domain/commands.ts';
import { jobFields } from '../../../../shared/domain/jobs/schema.ts';
import { Id } from '../../../../shared/domain/text.ts';
import { formSchema } from '../entity-form.ts';
import { type DecimalSeparator, grams, optionalId } from '../parse-input.ts';
import { materialList, SHORTHAND } from './material-list.ts';

/** The fields offered for a finished job. All are text, so the decimal separator does not matter. */
export const endedJobEdit = formSchema(jobFields, '.').pick({ file: true, note: true, customer: true });

export function jobSchemas(decimal: DecimalSeparator) {
  const order = formSchema(jobFields, decimal).omit(SHORTHAND);
  const used = grams(Commands['job.finish'].shape.usedMg.unwrap(), decimal);
  return {
    jobEdit: order.and(materialList(decimal)),
    jobCreate: order.extend({ id: optionalId }).and(materialList(decimal)),
    /** `retry` is a checkbox. */
    jobFail: z
      .object({ usedMg: used, retry: z.enum(['', 'yes']) })
      .transform(({ usedMg, retry }) => ({ usedMg, retry: retry === 'yes' })),
    jobChangeSpool: z.object({ usedMg: used, spool: Id }),
    /** Filament used by each running print, in fields `used0`, `used1`, … */
    jobCancel: (prints: readonly string[]) =>
      z.object(Object.fromEntries(prints.map((_, index) => [`used${index}`, used]))).transform((values) => ({
        used: prints.map((print, index) => ({ print, usedMg: values[`used${index}`] ?? 0 })),
      })),
  };
}
