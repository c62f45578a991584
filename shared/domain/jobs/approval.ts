/** Approving and declining a submitter's job. */
import { z } from 'zod';
import { isSameValue } from '../canonical.ts';
import { MAX_TOOLS } from '../files/schema.ts';
import { accept, ById, command, edit, isResult, notFound, refuse } from '../handler.ts';
import { FilePlate, isSamePlate, MAX_PART_PLATES, type Part } from '../parts/schema.ts';
import { Count } from '../quantities.ts';
import { viewIn } from './figures.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, Note } from '../text.ts';
import { closeJob, setApproval } from './handlers.ts';
import { awaitsApproval, type Job, JobMaterial, type JobView } from './schema.ts';

/** The fields that decide what is printed, where and how often. */
const ReviewedJob = z.object({
  file: z.string(),
  fileId: z.string().nullable(),
  plateIndex: Count.nullable(),
  materials: z.array(z.object(JobMaterial.shape).omit({ otherColours: true, position: true })).max(MAX_TOOLS),
  copies: Count,
  printer: z.string().nullable(),
  otherPlates: z.array(z.object(FilePlate.shape)).max(MAX_PART_PLATES).default([]).meta({
    description: "The other plates of the job's part that no revision has replaced, in the part's order.",
  }),
});

/** What an approver sends as `reviewed`. */
export function reviewOf(job: JobView, part: Part | undefined) {
  const otherPlates = part?.plates.filter((plate) => !plate.replacedBy && !isSamePlate(plate, job));
  return ReviewedJob.safeParse({ ...job, otherPlates }).data;
}

const Approval = ById.extend({
  reviewed: ReviewedJob.optional().meta({
    description: 'The job as the approver saw it. The approval is refused if these fields have changed.',
  }),
});

/** Approving reserves the job's assigned spools, and is refused if they have too little left. */
export const approveJob = command(
  {
    permission: 'jobs.approve',
    summary: 'Approve a pending job and reserve its filament.',
    sets: ['jobs.approval'],
  },
  Approval,
  (draft, { id, reviewed }) => {
    const job = pendingJob(draft, id);
    if (isResult(job)) return job;
    if (
      reviewed !== undefined &&
      !isSameValue(reviewed, reviewOf(viewIn(draft, job), draft.get('parts', job.part)))
    )
      return refuse({ code: 'changedSince', params: { kind: 'job', id } });
    if (job.part !== null) edit(draft, 'parts', job.part, { unreviewed: false });
    return setApproval(draft, job, 'approved');
  },
);

/** Cancels the job. Its submitter can repeat it to ask again. */
export const declineJob = command(
  {
    permission: 'jobs.approve',
    summary: 'Decline a pending job, which cancels it.',
    sets: ['jobs.approval'],
  },
  ById.extend({ reason: Note.default('') }),
  (draft, { id, reason }, { at }) => {
    const job = pendingJob(draft, id);
    if (isResult(job)) return job;
    // A pending job can be printing, if an undo has resumed a print from before the edit that made it pending.
    if (job.running > 0) return refuse({ code: 'running', params: { job: id, field: 'approval' } });
    closeJob(draft, { ...job, approval: 'declined', declineReason: reason }, 'Cancelled', at);
    return accept(id);
  },
);

function pendingJob(draft: Draft, id: Id): Job | CommandResult {
  const job = draft.getLiveOrArchived('jobs', id);
  if (job === undefined) return notFound('jobs', id);
  return awaitsApproval(job) ? job : refuse({ code: 'notPending', params: { job: id } });
}

/**
 * Makes a job wait for approval again after a submitter has changed its plates. This applies to a finished
 * job too, since rejecting a part would reopen it.
 */
export function askForApproval(draft: Draft, id: Id): void {
  const job = draft.get('jobs', id);
  if (job !== undefined && job.approval !== 'declined') setApproval(draft, job, 'pending');
}
