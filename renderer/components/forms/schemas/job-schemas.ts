/** Schemas of the job forms. */
import { z } from 'zod';
import { Commands } from '#shared/domain/commands.ts';
import { formSchema } from '../entity-form.ts';
import { amount, type DecimalSeparator, grams, optionalId, WHOLE } from '../parse-input.ts';
import { jobViewFields } from '#shared/domain/jobs/schema.ts';
import { materialList, SHORTHAND, toolField } from './material-list.ts';
import { Parts } from '#shared/domain/quantities.ts';
import type { Values } from '../resolver.ts';

/** The fields offered for a finished job. All are text, so the decimal separator does not matter. */
export const endedJobEdit = formSchema(jobViewFields, '.').pick({ file: true, note: true, customer: true });

type Tools = readonly Readonly<{ tool: number }>[];

/** Once parts are given, the copies field is hidden and must not fail validation. */
const withoutHiddenCopies = (values: Values) => (values.parts?.trim() ? { ...values, copies: '1' } : values);

export function jobSchemas(decimal: DecimalSeparator) {
  const order = formSchema(jobViewFields, decimal).omit(SHORTHAND);
  const used = grams(Commands['job.finish'].shape.usedMg.unwrap(), decimal);
  /** The grams used of each material, in one `field` per tool. */
  const usage = (tools: Tools, field = 'usedMg') => ({
    shape: Object.fromEntries(tools.map(({ tool }) => [toolField(tool, field), used])),
    read: (values: Record<string, number>) =>
      tools.map(({ tool }) => ({ tool, usedMg: values[toolField(tool, field)] ?? 0 })),
  });
  const printUsage = (tools: Tools) => {
    const { shape, read } = usage(tools);
    return z.object(shape).transform((values) => ({ materials: read(values) }));
  };
  const materials = materialList(decimal);
  return {
    jobEdit: z.preprocess(withoutHiddenCopies, order.and(materials)),
    jobCreate: z.preprocess(withoutHiddenCopies, order.extend({ id: optionalId }).and(materials)),
    jobParts: order.pick({ parts: true, partsPerPlate: true }),
    jobFinish: (tools: Tools) =>
      printUsage(tools).and(
        z.object({
          badParts: amount(Commands['job.finish'].shape.badParts.unwrap(), WHOLE, decimal),
          reason: Commands['job.finish'].shape.reason,
        }),
      ),
    jobReject: z
      .object({
        badParts: amount(Parts, WHOLE, decimal),
        reason: Commands['job.reject'].shape.reason,
        print: optionalId,
      })
      .transform(({ badParts, ...body }) => ({ ...body, parts: badParts })),
    orderReject: z
      .object({
        badParts: amount(Parts, WHOLE, decimal),
        reason: Commands['order.reject'].shape.reason,
        item: z.string(),
      })
      .transform(({ badParts, reason, item }) => ({ item: Number(item), parts: badParts, reason })),
    jobFail: printUsage,
    /** Filament used by each running print, in fields `used0`, `used1`, … */
    jobCancel: (prints: readonly Readonly<{ id: string; materials: Tools }>[]) => {
      const usages = prints.map(({ id, materials }, index) => ({ id, ...usage(materials, `used${index}`) }));
      return z
        .object(Object.fromEntries(usages.flatMap(({ shape }) => Object.entries(shape))))
        .transform((values) => ({
          used: usages.map(({ id, read }) => ({ print: id, materials: read(values) })),
        }));
    },
  };
}
