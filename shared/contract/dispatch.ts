/** The response of `GET /api/v2/dispatch`. */
import { z } from 'zod';

const Reasons = z.array(z.object({ id: z.string(), code: z.string(), message: z.string() }));

export const DispatchStatus = z.object({
  paused: z.boolean(),
  printers: Reasons.meta({ description: 'Why each printer waits. One that is about to start is left out.' }),
  jobs: Reasons.meta({ description: 'Why each job waits.' }),
});
export type DispatchStatus = z.output<typeof DispatchStatus>;
