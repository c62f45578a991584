/** The response of `GET /api/v2/dispatch`. */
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
