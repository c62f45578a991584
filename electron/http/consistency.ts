/** The `consistency` query parameter that every read accepts. */
import { z } from 'zod';
import type { Workstation } from '../api/workstation-interface.ts';

export const Consistency = z.enum(['linearizable', 'local']).optional().meta({
  description:
    '`linearizable` (the default) includes every acknowledged write. `local` responds at once, even while the shop is read-only, but may be stale.',
});

/** Waits until the local replica has every acknowledged write, unless the read is `local`. @throws Unavailable */
export async function awaitConsistency(
  workstation: Workstation,
  consistency: z.output<typeof Consistency>,
): Promise<void> {
  if (consistency !== 'local') await workstation.barrier();
}
