/** What keeps a job from starting, apart from how well it fits one printer. */
import { awaitsApproval, waitingCopies } from '../jobs/schema.ts';
import type { Job, Printer } from '../model.ts';
import type { Settings } from '../settings/schema.ts';
import { needsSlicing } from './blockers.ts';
import type { Blocker } from './schema.ts';
import type { ShopFacts } from './facts.ts';
import type { Requirements } from './requirements.ts';

/** The job's own blockers. `job.start` refuses each of them with a code of its own. */
export function jobBlockers(job: Job, { isSent }: Requirements, { printerControl }: Settings): Blocker[] {
  const blockers: Blocker[] = [];
  if (job.completedAt !== null || waitingCopies(job) === 0) blockers.push({ code: 'noCopies' });
  else if (awaitsApproval(job)) blockers.push({ code: 'unapproved' });
  else if (job.held) blockers.push({ code: 'held' });
  if (isSent && !printerControl) blockers.push({ code: 'controlOff' });
  return blockers;
}

/** Returns why the job's files suit none of the printers, whatever is fitted or loaded, or else null. */
export function slicingBlocker(facts: ShopFacts, job: Job, printers: readonly Printer[]): Blocker | null {
  let nearest: Blocker | null = null;
  for (const printer of printers) {
    const blocker = facts.compatibility(job, printer).blockers.find(needsSlicing);
    if (blocker === undefined) return null;
    if (nearest === null || nearest.code === 'model') nearest = blocker;
  }
  return nearest?.code === 'model' ? { ...nearest, has: null } : nearest;
}
