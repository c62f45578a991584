/**
 * A job's materials as form values. Forms and drafts hold only flat text, so `tools` lists the rows, such as
 * `0,2`, and each row's fields are named after its tool.
 */
import { z } from 'zod';
import { type JobMaterial, jobViewFields } from '#shared/domain/jobs/schema.ts';
import { formSchema } from '../entity-form.ts';
import { formatNumberInput } from '../format-input.ts';
import type { DecimalSeparator, Reason } from '../parse-input.ts';
import type { Values } from '../resolver.ts';

const ROW_FIELDS = ['material', 'colour', 'colourRequired', 'weightMg', 'spool'] as const;

/** The job fields that the list replaces in a form. */
export const SHORTHAND = { material: true, colour: true, weightMg: true, spool: true } as const;

/** The form name of one tool's field. Tool 0 has the plain name, which is the one that refusals use. */
export const toolField = (tool: number, field: string) => (tool === 0 ? field : `tool${tool}_${field}`);

export const parseTools = (tools = '0'): number[] => tools.split(',').map(Number);

/** A material whose details may still be unknown. */
type PartialMaterial = Readonly<{ tool: number }> & { [K in keyof JobMaterial]?: JobMaterial[K] | null };

/** Returns the form values of these materials, or of one blank row if there are none. */
export function materialValues(materials: readonly PartialMaterial[], decimal: DecimalSeparator): Values {
  const rows: readonly PartialMaterial[] = materials.length > 0 ? materials : [{ tool: 0 }];
  const values: Values = { tools: rows.map(({ tool }) => tool).join() };
  for (const { tool, material, colour, colourRequired, weightMg, spool } of rows) {
    const row = {
      material,
      colour,
      // A colour that a person types is required unless they say otherwise.
      colourRequired: colourRequired || !colour ? 'yes' : '',
      weightMg: formatNumberInput(weightMg ?? null, decimal, 1_000),
      spool,
    };
    for (const field of ROW_FIELDS) values[toolField(tool, field)] = row[field] ?? '';
  }
  return values;
}

/** The names of all form fields that make up this list. */
export const materialFieldNames = (materials: readonly JobMaterial[]): string[] => [
  'tools',
  ...materials.flatMap(({ tool }) => ROW_FIELDS.map((field) => toolField(tool, field))),
];

/** Parses the rows of a form into `{materials}`, and reports each issue on its own field. */
export function materialList(decimal: DecimalSeparator) {
  const row = formSchema(jobViewFields, decimal).pick(SHORTHAND);
  return z.custom<Values>().transform((values, context) => ({
    materials: parseTools(values.tools).flatMap((tool): JobMaterial[] => {
      const text = (field: string) => values[toolField(tool, field)] ?? '';
      const spool = text('spool');
      // A specific spool replaces the material and colour, whose fields are then hidden.
      const material = spool === '' ? text('material') : '';
      const colour = spool === '' ? text('colour') : '';
      if (spool === '' && material.trim() === '') {
        const params: Reason = { reason: 'empty' };
        context.addIssue({ code: 'custom', path: [toolField(tool, 'material')], params });
      }
      const { data, error } = row.safeParse({ material, colour, spool, weightMg: text('weightMg') });
      for (const issue of error?.issues ?? [])
        context.addIssue({ ...issue, path: [toolField(tool, String(issue.path[0]))] });
      if (data === undefined) return [];
      return [{ tool, ...data, colourRequired: data.colour !== null && text('colourRequired') === 'yes' }];
    }),
  }));
}
