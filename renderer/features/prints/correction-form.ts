/**
 * A print's figures as form values. `rows` lists the rows in order. A row's key is the position of its figure, or
 * starts with `new`.
 */
import { z } from 'zod';
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import type { Print, Printer } from '#shared/domain/model.ts';
import { isRemoved } from '#shared/domain/prints/correction.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { Mg, Seconds } from '#shared/domain/quantities.ts';
import { formatDurationInput, formatNumberInput } from '../../components/forms/format-input.ts';
import { type DecimalSeparator, duration, grams } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';

type Correction = Extract<SingleInput, { type: 'print.correct' }>;

export const OUTCOMES = ['done', 'failed', 'cancelled'] as const;

export const rowField = (row: string, field: 'spool' | 'usedMg' | 'tool') => `row${row}_${field}`;
export const parseRows = (rows = '') => rows.split(',').filter((row) => row !== '');

/** Rounds to the 0.1 g that a scale shows. */
export const gramsInput = (mg: number, decimal: DecimalSeparator) =>
  formatNumberInput(Math.round(mg / 100), decimal, 10);

/** The spool that is in a slot now. Without a slot, the printer's only spool. */
function spoolIn(printer: Printer | undefined, slot: number | null): string {
  const { loaded = [] } = printer ?? {};
  const [only, other] = loaded.filter((spool) => spool !== null);
  return (slot === null ? (other === undefined ? only : null) : loaded[slot - 1]) ?? '';
}

/** The form's initial values, with a proposal for each open question. */
export function correctionValues(
  print: Print,
  printer: Printer | undefined,
  decimal: DecimalSeparator,
): Values {
  const asks = usageQuestions(print).length > 0;
  const seconds = print.duration?.seconds ?? 0;
  const values: Values = {
    job: print.job ?? '',
    outcome: print.outcome === 'unknown' && asks ? 'done' : print.outcome,
    duration: seconds > 0 ? formatDurationInput(seconds) : '',
  };
  const rows: string[] = [];
  for (const [position, figure] of print.usage.entries()) {
    if (isRemoved(figure)) continue;
    const row = String(position);
    rows.push(row);
    values[rowField(row, 'spool')] =
      figure.spool ?? (asks && figure.usedMg > 0 ? spoolIn(printer, figure.slot) : '');
    values[rowField(row, 'usedMg')] = gramsInput(figure.usedMg, decimal);
  }
  if (print.usage.length === 0 && asks) {
    rows.push('new');
    values[rowField('new', 'spool')] = spoolIn(printer, null);
    values[rowField('new', 'usedMg')] = '';
  }
  return { ...values, rows: rows.join() };
}

/** Parses the form into a command. An amount that the person has not changed is left out, so it keeps its source. */
export function correctionSchema(print: Print, defaults: Values, decimal: DecimalSeparator) {
  return z.custom<Values>().transform((values, context): CommandInput => {
    const parseChanged = (name: string, schema: z.ZodType<number, string>) => {
      if (values[name] === defaults[name]) return undefined;
      const { data, error } = schema.safeParse(values[name] ?? '');
      for (const issue of error?.issues ?? []) context.addIssue({ ...issue, path: [name] });
      return data;
    };
    const usage = parseRows(values.rows).flatMap((row) => {
      const usedMg = parseChanged(rowField(row, 'usedMg'), grams(Mg, decimal));
      const figure = row.startsWith('new') ? null : Number(row);
      const tool = print.usage[figure ?? -1]?.tool ?? Number(values[rowField(row, 'tool')] ?? 0);
      const spool = values[rowField(row, 'spool')] ?? '';
      return figure === null && usedMg === undefined ? [] : [{ figure, tool, spool: spool || null, usedMg }];
    });
    const isEdited =
      usage.length !== print.usage.filter((figure) => !isRemoved(figure)).length ||
      usage.some(
        ({ figure, spool, usedMg }) => usedMg !== undefined || spool !== print.usage[figure ?? -1]?.spool,
      );
    const correction: Correction = {
      type: 'print.correct',
      id: print.id,
      ...(isEdited && { usage, seen: [...print.usage] }),
      durationSeconds: parseChanged('duration', duration(Seconds)),
      outcome: OUTCOMES.find((outcome) => outcome === values.outcome && outcome !== print.outcome),
      ...(usageQuestions(print).length > 0 && { reviewed: true }),
    };
    return withAssignment(print, correction, values.job ?? '');
  });
}

function withAssignment({ id, job, outcome }: Print, correction: Correction, chosen: string): CommandInput {
  const assignment = { type: 'print.assign', id, job: chosen || null } as const;
  if (outcome === 'running') return assignment;
  if (assignment.job === job) return correction;
  // A print that becomes a finished copy must not be counted for the job that it is leaving.
  const commands = correction.outcome === 'done' ? [assignment, correction] : [correction, assignment];
  return { type: 'batch', commands };
}
