/** Schemas of the job forms. */
import { z } from 'zod';
import { Commands } from '../../shared/domain/commands.ts';
import type { InputsOf } from '../../shared/domain/fields.ts';
import { jobFields } from '../../shared/domain/jobs/schema.ts';
import { Id } from '../../shared/domain/text.ts';
import { formSchema } from './entity-form.ts';
import { type Decimal, grams, optionalId, type Reason } from './values.ts';

/** The fields offered for a finished job. All are text, so the decimal separator does not matter. */
export const jobWords = formSchema(jobFields, '.').pick({ file: true, note: true, customer: true });

type Order = InputsOf<typeof jobFields>;
const isNamed = ({ spool, material }: Order) => spool !== null || material !== null;
const UNNAMED = { path: ['material'], params: { reason: 'empty' } satisfies Reason };
/** A job with a specific spool has no separate material or colour requirement. */
const asked = <O extends Order>(values: O): O =>
  values.spool === null ? values : { ...values, material: null, colour: null };

export function jobSchemas(decimal: Decimal) {
  const order = formSchema(jobFields, decimal);
  const used = grams(Commands['job.finish'].shape.usedMg.unwrap(), decimal);
  return {
    jobEdit: order.refine(isNamed, UNNAMED).transform(asked),
    jobCreate: order.extend({ id: optionalId }).refine(isNamed, UNNAMED).transform(asked),
    /** `retry` is a checkbox. */
    jobFail: z
      .object({ usedMg: used, retry: z.enum(['', 'yes']) })
      .transform(({ usedMg, retry }) => ({ usedMg, retry: retry === 'yes' })),
    jobChangeSpool: z.object({ usedMg: used, spool: Id }),
    /** Filament used by each running print, in fields `used0`, `used1`, … */
    jobCancel: (prints: readonly string[]) =>
      z.object(Object.fromEntries(prints.map((_, at) => [`used${at}`, used]))).transform((values) => ({
        used: prints.map((print, at) => ({ print, usedMg: values[`used${at}`] ?? 0 })),
      })),
  };
}
