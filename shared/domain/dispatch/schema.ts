/** The stored values of automatic dispatch. The planner is in `shared/dispatch/`. */
import { z } from 'zod';

const TimeOfDay = z.string().regex(/^(?:[01]\d|2[0-3]):[0-5]\d$/, 'must be a time like 08:30');

/** Periods that repeat every week, in the shop's time zone. */
export const WeeklyHours = z
  .array(
    z.strictObject({
      days: z
        .array(z.int().min(1).max(7))
        .min(1, 'must not be empty')
        .max(7)
        .meta({ description: 'The days on which the period begins. Monday is 1.' }),
      from: TimeOfDay,
      to: TimeOfDay.meta({
        description: 'The end of the period. A time that is not later than `from` is on the next day.',
      }),
    }),
  )
  .max(20, 'must be at most 20');
export type WeeklyHours = Readonly<z.output<typeof WeeklyHours>>;

/** The main reason why the planner chose a job. */
export const Decision = z.enum([
  'again',
  'waited',
  'priority',
  'due',
  'order',
  'overnight',
  'staffed',
  'colour',
  'usesUpSpool',
  'stock',
  'next',
]);
export type Decision = z.output<typeof Decision>;

/** A workstation and its computer's uptime. Unlike the clock, the uptime cannot be changed by anyone. */
export const ObservedBy = z.strictObject({ workstation: z.string().max(64), uptimeMs: z.number() });

/**
 * A confirmation that the plate is clear, from `printer.clear`, `job.start` or a print that ejected its part. It is a
 * lease that permits one start.
 */
export const Confirmation = z.strictObject({
  observedAt: z.number().meta({ description: 'When the printer was last seen, in epoch milliseconds.' }),
  observedBy: ObservedBy.nullable().meta({
    description: 'The workstation that saw the printer then. Null until the confirmation is first renewed.',
  }),
  usedBy: z.string().nullable().meta({ description: 'The print that this confirmation allowed to start.' }),
  voided: z.enum(['unobserved', 'restarted', 'controlOff']).nullable(),
  byEjection: z
    .literal(true)
    .optional()
    .meta({ description: 'An ejection confirmed the plate, and no person has seen it.' }),
});
export type Confirmation = Readonly<z.output<typeof Confirmation>>;

/** The record that a print from PrintRaft has succeeded on a printer with an experimental driver. */
export const Trial = z.strictObject({
  identity: z.string().nullable().meta({
    description:
      'The identity of the printer that made the successful print. The trial counts for no other printer.',
  }),
  onlyPrint: z
    .string()
    .nullable()
    .meta({ description: 'The only successful print so far. Null once a second has succeeded.' }),
  passed: z.boolean().meta({ description: 'False if a person has since called the only print a failure.' }),
});
