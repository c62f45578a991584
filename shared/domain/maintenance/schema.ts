import { z } from 'zod';
import { input, managed, type RecordOf } from '../fields.ts';
import { Count, Interval } from '../quantities.ts';
import { Note, requiredLine } from '../text.ts';

/** The completions that a task keeps. Older ones remain in the activity log. */
export const MAX_LOG_ENTRIES = 25;

const LogEntry = z.strictObject({
  at: z.number().meta({ description: 'Epoch milliseconds.' }),
  operator: z.string(),
  printedSeconds: Count.meta({ description: "The printer's total at the time." }),
  note: z.string(),
});

export const taskFields = {
  id: managed(z.string()),
  printer: managed(z.string()),
  name: input(requiredLine(80)),
  everyHours: input(Interval.nullable().default(null), { description: 'Due after this many print hours.' }),
  everyDays: input(Interval.nullable().default(null), { description: 'Due after this many days.' }),
  note: input(Note.default('')),
  sinceAt: managed(z.number(), { description: 'When the current interval began, in epoch milliseconds.' }),
  sinceSeconds: managed(z.int().default(0), { description: "The printer's `printedSeconds` at `sinceAt`." }),
  log: managed(z.array(LogEntry.readonly()).default([]), {
    description: `The last ${MAX_LOG_ENTRIES} completions, newest first.`,
  }),
  retired: managed(z.boolean().default(false)),
  createdAt: managed(z.number(), { unit: 'epochMs' }),
};

/** Recurring maintenance of one printer. It is due when either interval has passed, and never if it has neither. */
export type Task = RecordOf<typeof taskFields>;
