/** A product's parts as form values. `rows` lists their keys, such as `0,2`, and each row's fields are named after its key. */
import { z } from 'zod';
import { MaterialName } from '#shared/domain/filaments/schema.ts';
import { missingFromPlate } from '#shared/domain/jobs/files.ts';
import { findPlate } from '#shared/domain/parts/plates.ts';
import type { LibraryFile, Shop } from '#shared/domain/model.ts';
import { Colour, type Design, PartsPerProduct } from '#shared/domain/orders/schema.ts';
import { PositiveMg } from '#shared/domain/quantities.ts';
import { formatNumberInput } from '../../components/forms/format-input.ts';
import {
  amount,
  blankAsNull,
  type DecimalSeparator,
  grams,
  type Reason,
  WHOLE,
} from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';

export const rowField = (row: number, field: string) => `part${row}_${field}`;

export const parseRows = (rows = ''): number[] => (rows === '' ? [] : rows.split(',').map(Number));

type Row = Partial<Design> & Readonly<{ quantity?: number }>;

export function rowValues(row: number, part: Row, decimal: DecimalSeparator): Values {
  const texts = {
    fileId: part.fileId ?? '',
    plateIndex: String(part.plateIndex ?? ''),
    quantity: String(part.quantity ?? 1),
    colour: part.colour ?? '',
    material: part.material ?? '',
    weightMg: formatNumberInput(part.weightMg ?? null, decimal, 1_000),
  };
  return Object.fromEntries(Object.entries(texts).map(([field, text]) => [rowField(row, field), text]));
}

/** The values of these parts, or of one blank row if there are none. */
export function partValues(parts: readonly Row[], decimal: DecimalSeparator): Values {
  const rows = parts.length > 0 ? parts : [{}];
  return rows.reduce<Values>((values, part, row) => ({ ...values, ...rowValues(row, part, decimal) }), {
    rows: [...rows.keys()].join(),
  });
}

/** What a person has to enter because the plate's file does not state it. */
export function lackingFields(files: Shop['files'], fileId: string, plateIndex: string) {
  const file = files.get(fileId);
  const plate = file && findPlate(file, Number(plateIndex) || null);
  return plate ? missingFromPlate(plate) : [];
}

/** Parses the rows into `{parts}`, and reports each issue on its own field. */
export function partList(files: Shop['files'], decimal: DecimalSeparator) {
  const schema = z.object({
    fileId: z.string(),
    plateIndex: z.string().transform((text) => Number(text) || null),
    quantity: amount(PartsPerProduct, WHOLE, decimal),
    colour: blankAsNull(Colour),
    material: blankAsNull(MaterialName),
    weightMg: blankAsNull(grams(PositiveMg, decimal)),
  });
  const params: Reason = { reason: 'empty' };
  return z.custom<Values>().transform((values, context) => ({
    parts: parseRows(values.rows).flatMap((row) => {
      const text = (field: string) => values[rowField(row, field)] ?? '';
      for (const field of ['fileId', ...lackingFields(files, text('fileId'), text('plateIndex'))])
        if (text(field).trim() === '')
          context.addIssue({ code: 'custom', path: [rowField(row, field)], params });
      const { data, error } = schema.safeParse(
        Object.fromEntries(Object.keys(schema.shape).map((field) => [field, text(field)])),
      );
      for (const issue of error?.issues ?? [])
        context.addIssue({ ...issue, path: [rowField(row, String(issue.path[0]))] });
      return data ?? [];
    }),
  }));
}

/** A row for each of the file's plates. */
export const platesOf = ({ id, plates }: LibraryFile): Row[] =>
  plates.map(({ index }) => ({ fileId: id, plateIndex: index }));
