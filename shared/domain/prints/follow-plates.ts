/** Brings jobs and running prints up to date with their parts. It is not logged, so an undo is followed in the same way. */
import { needsApproval } from '../access/actor.ts';
import { isSameValue } from '../canonical.ts';
import { edit } from '../handler.ts';
import { withCurrentPlate } from '../jobs/files.ts';
import { setApproval } from '../jobs/handlers.ts';
import { releaseWaiting, reserveWaiting } from '../jobs/reservations.ts';
import type { Job } from '../model.ts';
import { entryOf, partOf } from '../parts/plates.ts';
import type { Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import type { Id } from '../text.ts';
import { runningPrints } from './lookup.ts';
import { replan } from './rejects.ts';

/** @param parts those that the command has changed */
export function followPlates(draft: Draft, parts: ReadonlySet<Id>, meta: Meta): void {
  const jobs = [...parts].flatMap((part) => draft.find('jobs', byPart(part)));
  for (const job of jobs) {
    const { part, name, followsFile } = withCurrentPlate(draft, job);
    if (job.completedAt !== null) {
      edit(draft, 'jobs', job.id, { part, name, followsFile });
      continue;
    }
    const platesBefore = draft.original('parts', job.part ?? '')?.plates;
    const hasOtherPlates = platesBefore && !isSameValue(platesBefore, draft.get('parts', part ?? '')?.plates);
    for (const print of runningPrints(draft, job))
      edit(draft, 'prints', print.id, { parts: entryOf(partOf(draft, print), print)?.quantity });
    changePlate(draft, job, withCurrentPlate(draft, job));
    const changed = draft.get('jobs', job.id);
    if (hasOtherPlates && changed?.completedAt === null && needsApproval(draft, meta))
      setApproval(draft, changed, 'pending');
  }
}

/** Stores an open job whose plate has other figures now, and recounts its copies and reservations. */
export function changePlate(draft: Draft, job: Job, changed: Job): void {
  releaseWaiting(draft, job);
  reserveWaiting(draft, changed);
  replan(draft, changed, changed, draft.at);
}
