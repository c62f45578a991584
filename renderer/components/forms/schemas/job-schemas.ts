/** Schemas of the job forms. */
import { z } from 'zod';
import { Commands } from '../../../../shared/domain/commands.ts';
import type { InputsOf } from '../../../../shared/domain/fields.ts';
import { jobFields } from '../../../../shared/domain/jobs/schema.ts';
import { Id } from '../../../../shared/domain/text.ts';
import { formSchema } from '../entity-form.ts';
import { type DecimalSeparator, grams, optionalId, type Reason } from '../parse-input.ts';

/** The fields offered for a finished job. All are text, so the decimal separator does not matter. */
export const endedJobEdit = formSchema(jobFields, '.').pick({ file: true, note: true, customer: true });

type Order = InputsOf<typeof jobFields>;
const hasSource = ({ spool, material }: Order) => spool !== null || material !== null;
const MISSING_SOURCE = { path: ['material'], params: { reason: 'empty' } satisfies Reason };
/** A job with a specific spool has no separate material or colour requirement. */
const normaliseSource = <O extends Order>(values: O): O =>
  values.spool === null ? values : { ...values, material: null, colour: null };

export function jobSchemas(decimal: DecimalSeparator) {
  const order = formSchema(jobFields, decimal);
  const used = grams(Commands['job.finish'].shape.usedMg.unwrap(), decimal);
  return {
    jobEdit: order.refine(hasSource, MISSING_SOURCE).transform(normaliseSource),
    jobCreate: order.extend({ id: optionalId }).refine(hasSource, MISSING_SOURCE).transform(normaliseSource),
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
