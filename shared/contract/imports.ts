/** Response schema for `/api/v2/import`. */
import { z } from 'zod';
import { FILE_KINDS, type FileNote, MAX_LISTED, ORDER_PRESETS } from './import-export.ts';
import type { Problem } from './problem.ts';

const position = {
  line: z.int().optional(),
  /** The column name, or an offset in the line if the position is outside any column. */
  column: z.union([z.string(), z.number()]).nullish(),
  /** 1-based offset in the line. */
  character: z.int().optional(),
  /** A JSON path, such as `[3].filament.density`. */
  path: z.string().optional(),
};
/** `generated`: the id shown by a dry run may differ from the one finally assigned. */
const Row = z.object({
  ...position,
  id: z.string(),
  generated: z.boolean().optional(),
  number: z.string().optional().meta({ description: "A new order's number in the file." }),
});
const ChangedValue = z.object({
  field: z.string(),
  column: z.string(),
  before: z.unknown(),
  after: z.unknown(),
  cells: z.array(z.string()).meta({ description: 'Both values, as an export writes them.' }),
});
const Change = Row.extend({
  values: z.array(ChangedValue).optional().meta({ description: 'Dry runs only: the old and new values.' }),
});
const Note = z.object({ ...position, message: z.string() });
const count = z.int().nonnegative();

export const ImportResponse = z.object({
  kind: z.enum(FILE_KINDS).meta({ description: 'The kind of file, as given or detected.' }),
  preset: z
    .enum(ORDER_PRESETS)
    .optional()
    .meta({ description: 'Orders and products: the shop that exported the file, if it was recognised.' }),
  applied: z.boolean(),
  counts: z.object({ creates: count, changes: count, same: count, errors: count, warnings: count }),
  creates: z
    .array(Row)
    .max(MAX_LISTED)
    .meta({ description: 'The records created. Long lists are truncated.' }),
  changes: z.array(Change).max(MAX_LISTED),
  errors: z.array(Note).max(MAX_LISTED),
  warnings: z.array(Note).max(MAX_LISTED),
  ignored: z.array(z.string()).meta({ description: 'Column headers that were not recognised.' }),
  columns: z
    .array(z.object({ header: z.string(), field: z.string().nullable(), example: z.string() }))
    .optional()
    .meta({ description: 'Tables only: the field that each column goes to. Change it with `map`.' }),
  left: count.optional().meta({
    description:
      "Full exports and stores' products: records still to import. Send the file again with a new key.",
  }),
  leftOut: count.optional().meta({
    description: 'Records of a full or Spoolman export that were skipped. See `warnings` for the reasons.',
  }),
});
export type ImportResponse = z.output<typeof ImportResponse>;

type ProblemError = NonNullable<Problem['errors']>[number];

/** Converts file errors to the `errors` of a problem response. `path` spells out the full position. */
export function problemErrors(errors: readonly FileNote[]): ProblemError[] {
  return errors.map(({ message, line, column, character, path = '' }) => {
    if (line === undefined) return { path, message };
    const columnLabel = column === undefined || column === null ? '' : String(column);
    return {
      path: columnLabel === '' ? `line ${line}` : `line ${line}, ${columnLabel}`,
      message,
      line,
      // A numeric column is an offset in the line, which `character` already reports.
      ...(/^\d*$/.test(columnLabel) ? {} : { column: columnLabel }),
      ...(character === undefined ? {} : { character }),
    };
  });
}

/** `the file has one error` */
export const formatErrorCount = (errors: number) =>
  `the file has ${errors === 1 ? 'one error' : `${errors} errors`}`;
