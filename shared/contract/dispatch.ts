/** The responses of `GET /api/v2/dispatch` and `GET /api/v2/forecast`. */
import { z } from 'zod';
import { Reason } from './preflight.ts';

const Reasons = z.array(
  z.object({
    id: z.string(),
    code: z.string(),
    message: z.string(),
    nearest: z
      .object({ job: z.string(), printer: z.string(), blockers: z.array(Reason) })
      .optional()
      .meta({ description: 'A job and a printer that nearly suit each other, and what is in the way.' }),
  }),
);

export const DispatchStatus = z.object({
  paused: z.boolean(),
  printers: Reasons.meta({ description: 'Why each printer waits. One that is about to start is left out.' }),
  jobs: Reasons.meta({ description: 'Why each job waits.' }),
});
export type DispatchStatus = z.output<typeof DispatchStatus>;

export const JobForecasts = z.object({
  items: z.array(
    z.object({
      job: z.string(),
      dueAt: z.number().nullable(),
      finishAt: z
        .number()
        .nullable()
        .meta({ description: 'Null if there is an obstacle, or a copy has no print time.' }),
      approximate: z
        .boolean()
        .meta({ description: 'The forecast depends on a print whose end is a guess, such as a paused one.' }),
      late: z.boolean().meta({
        description: 'The job misses its due date, or is due within three days and has an obstacle.',
      }),
      lateSeconds: z.int().nullable().meta({
        description:
          'How late the job is. A lower bound if `finishAt` is null. Null if the job could still be on time.',
      }),
      next: z
        .object({
          printer: z.string(),
          startAt: z.number(),
          automatic: z
            .boolean()
            .meta({ description: 'The copy starts without a person, even to clear the plate.' }),
          byHand: z.boolean().meta({ description: 'A person has to start the copy.' }),
          changesSpool: z.boolean(),
        })
        .nullable()
        .meta({ description: "Where and when the job's next copy is expected to start." }),
      obstacle: z
        .object({ code: z.string(), message: z.string(), blockers: z.array(Reason) })
        .nullable()
        .meta({
          description:
            'Why not all copies are planned: `held`, `failedStarts`, `unapproved`, `blocked`, `paused`, `controlOff`, `clock`, `superseded`, or `beyond` the forecast.',
        }),
    }),
  ),
});
export type JobForecasts = z.output<typeof JobForecasts>;
