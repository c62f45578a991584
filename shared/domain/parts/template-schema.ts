/** What a part that is a template stores, and what may be wrong with a model that was made from one. */
import { z } from 'zod';
import { Sha256 } from '../files/schema.ts';
import { line, requiredLine } from '../text.ts';

export const MAX_TEMPLATE_LENGTH = 100_000;

export const TemplateSource = z
  .string()
  .regex(/\S/, 'must not be empty')
  .max(MAX_TEMPLATE_LENGTH, `must be at most ${MAX_TEMPLATE_LENGTH} characters`)
  .meta({ description: 'The text of an OpenSCAD file.' });

export const TemplateZip = Sha256.nullable().meta({
  description:
    "The ID of the ZIP file with the template's fonts, pictures and libraries, uploaded with `template=true`.",
});

export const TemplateColours = z
  .strictObject({
    parameter: z.string().regex(/^\w{1,100}$/, 'must be the name of a variable'),
    values: z
      .array(z.union([requiredLine(200), z.number()]))
      .length(2)
      .refine(([main, second]) => main !== second, 'must differ')
      .readonly(),
  })
  .meta({
    description:
      'The parameter that makes the template draw one colour at a time, and its value for each colour, the main one first.',
  });
export type TemplateColours = Readonly<z.output<typeof TemplateColours>>;

export const MAX_TEMPLATE_WARNINGS = 10;
export const TemplateWarnings = z
  .array(requiredLine(500))
  .max(MAX_TEMPLATE_WARNINGS)
  .readonly()
  .meta({ description: "In OpenSCAD's words." });

export const ModelDoubt = z.strictObject({
  code: z.enum(['pieces', 'inAir', 'notDrawn', 'warning']),
  detail: line(500).meta({ description: 'The number of pieces, the option with the text, or the warning.' }),
});
/** Why a model from a template may be a wrong part. */
export type ModelDoubt = Readonly<z.output<typeof ModelDoubt>>;
export const ModelDoubts = z.array(ModelDoubt).max(40).readonly();

export const TemplateSample = z.strictObject({
  source: z.string().meta({ description: 'Identifies the template and the values that it was made with.' }),
  fileId: Sha256,
  doubts: ModelDoubts,
  warnings: TemplateWarnings,
});
export type TemplateSample = Readonly<z.output<typeof TemplateSample>>;
