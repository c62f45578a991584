import { z } from 'zod';
import { DRIVER_KINDS } from '../drivers/manifests.ts';

/** A printer that announced itself. Announcements are not authenticated, so this is only a hint. */
export const DiscoveredPrinter = z.object({
  kind: z.enum(DRIVER_KINDS),
  url: z.string().max(200),
  name: z.string().max(80).meta({ description: 'Empty if the printer announces none.' }),
  serial: z
    .string()
    .regex(/^[\w-]{1,40}$/)
    .nullable(),
  id: z
    .string()
    .regex(/^[\w-]{1,64}$/)
    .optional()
    .meta({ description: "The server's own id, if it announces one." }),
});
export type DiscoveredPrinter = z.output<typeof DiscoveredPrinter>;
