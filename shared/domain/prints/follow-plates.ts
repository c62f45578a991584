/**
 * Brings jobs and running prints up to date with their parts. These changes are not logged, so after an undo
 * they are simply worked out again.
 */
import { needsApproval } from '../access/actor.ts';
import { edit } from '../handler.ts';
import { withCurrentPlate } from '../jobs/files.ts';
import { askForApproval } from '../jobs/approval.ts';
import { releaseWaiting, reserveWaiting } from '../jobs/reservations.ts';
import type { Job, JobView } from '../model.ts';
import {
  entryOf,
  getPart,
  hasOtherPlates,
  type Library,
  libraryBefore,
  libraryOf,
  partOf,
  platesOf,
} from '../parts/plates.ts';
import { isSamePlate } from '../parts/schema.ts';
import { viewIn, viewJob } from '../jobs/figures.ts';
import { plateOf } from '../jobs/schema.ts';
import type { Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import type { Id } from '../text.ts';
import { isUploading, withdrawUpload } from './attempts.ts';
import { runningPrints } from './lookup.ts';
import { replan } from './rejects.ts';

/**
 * Updates the jobs of the changed parts.
 * @param parts the parts that the command has changed
 * @param isUndo whether the command was an undo, which may give a job a plate that has been replaced or moved
 * since
 */
export function followPlates(draft: Draft, parts: ReadonlySet<Id>, meta: Meta, isUndo: boolean): void {
  markUnreviewed(draft, parts, meta);
  const ids = new Set([...parts].flatMap((part) => draft.find('jobs', byPart(part))).map(({ id }) => id));
  if (isUndo) for (const { table, id } of draft.touched()) if (table === 'jobs') ids.add(id);
  if (ids.size === 0) return;
  const before = libraryBefore(draft);
  const formerParts = new Map(
    draft.touched().flatMap((change) => (change.table === 'jobs' ? [[change.id, change.before?.part]] : [])),
  );
  for (const id of ids) {
    const job = draft.get('jobs', id);
    if (job === undefined || (job.part ?? plateOf(job).fileId) === null) continue;
    const next = withCurrentPlate(draft, lastView(draft, job, before, formerParts.get(id) ?? job.part));
    const { part, namedPlate } = next;
    if (job.completedAt === null) followOpenJob(draft, job, next);
    else edit(draft, 'jobs', id, { part, namedPlate });
    const asked = draft.original('jobs', id)?.part ?? job.part;
    const isChanged = hasOtherPlates(draft.original('parts', asked), draft.get('parts', part));
    if (isChanged && needsApproval(draft, meta)) askForApproval(draft, id);
  }
}

/** The job's view. If the command has taken away its plate or its part, it has the figures from before the command. */
function lastView(draft: Draft, job: Job, before: Library, formerPart: Id | null): JobView {
  if (entryOf(getPart(draft, job.part), plateOf(job))) return viewIn(draft, job);
  return { ...viewJob(before, { ...job, part: formerPart }), part: job.part };
}

/**
 * Marks the parts whose plates a submitter has changed as unreviewed. A job for one plate may be printed with
 * any other plate of its part, or with a slice of its model, so those need approval too.
 */
function markUnreviewed(draft: Draft, ids: ReadonlySet<Id>, meta: Meta): void {
  const parts = [...ids].flatMap((id) => draft.get('parts', id) ?? []);
  const isUnreviewed = needsApproval(draft, meta) || parts.some(({ unreviewed }) => unreviewed);
  for (const part of isUnreviewed ? parts : []) {
    const choices = part.plates.length + (part.model ? 1 : 0);
    if (choices > 1 && hasOtherPlates(draft.original('parts', part.id), part))
      edit(draft, 'parts', part.id, { unreviewed: true });
  }
}

function followOpenJob(draft: Draft, job: Job, next: Job): void {
  // A mixed print is left alone, since other jobs count on it too.
  const prints = runningPrints(draft, job).filter(({ members }) => members.length === 0);
  for (const print of prints)
    edit(draft, 'prints', print.id, { parts: entryOf(partOf(draft, print, next.part), print)?.quantity });
  changePlate(draft, job, next);
  const part = draft.get('parts', next.part);
  for (const print of runningPrints(draft, job))
    if (
      isUploading(print) &&
      print.members.length === 0 &&
      !platesOf(libraryOf(draft), part).some((plate) => isSamePlate(plate, print))
    )
      withdrawUpload(draft, print);
}

/** Stores an open job whose plate has other figures now, and recounts its copies and reservations. */
export function changePlate(draft: Draft, job: Job, changed: Job): void {
  releaseWaiting(draft, job);
  reserveWaiting(draft, changed);
  replan(draft, changed, changed, draft.at);
}
