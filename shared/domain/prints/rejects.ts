/** Records bad parts and queues the plates that replace them. The filament they used stays deducted. */
import { z } from 'zod';
import { distinct, sumBy } from '../../lib/arrays.ts';
import { accept, ById, command, notFound, refuse } from '../handler.ts';
import { withCurrentPlate } from '../jobs/files.ts';
import { matchColours, releaseColours } from '../jobs/colours.ts';
import { adjustOpenJobs, repeatJob, unassignSpools } from '../jobs/handlers.ts';
import { countParts, expectedParts, finishedOutcome, goodPartsOn, ownShare } from '../jobs/parts.ts';
import { availableOn, releaseWaiting, reserveWaiting } from '../jobs/reservations.ts';
import { libraryOf } from '../parts/plates.ts';
import { viewIn, withFigures } from '../jobs/figures.ts';
import { isOwned, waitingCopies } from '../jobs/schema.ts';
import type { Job, JobView, Print } from '../model.ts';
import { Parts } from '../quantities.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byId, Id, line, requiredLine } from '../text.ts';
import { MAX_OBJECTS } from '../files/schema.ts';
import { goodObjectsOn, ownGoodObjectsOn, withBadObjects } from './members.ts';
import { upperCase } from '../letter-case.ts';

const MAX_REASON = 200;
export const RejectReason = requiredLine(MAX_REASON);
/** The reason for parts that the printer left out. */
export const SKIPPED = 'Skipped';

/** The fields of `job.finish` that report bad parts. */
export const BadParts = z.object({
  badParts: z.int('must be a whole number').min(0, 'must be at least 0').default(0),
  reason: line(MAX_REASON).default(''),
});

export const rejectParts = command(
  {
    permission: 'prints.control',
    summary: 'Reject finished parts and queue their replacements. This reopens a job that is done.',
  },
  ById.extend({
    print: Id.optional().meta({
      description: 'By default, parts are taken from the latest finished prints.',
    }),
    parts: Parts.optional().meta({ description: 'By default, all good parts of one print.' }),
    objects: z.array(requiredLine(80)).min(1).max(MAX_OBJECTS).optional().meta({
      description: "Instead of `parts`, for a mixed `print`: the names of any of its members' objects.",
    }),
    reason: RejectReason,
  }),
  (draft, { id, print, parts, objects, reason }, meta) => {
    const live = draft.get('jobs', id);
    const job = live ?? draft.getArchived('jobs', id);
    if (job === undefined) return notFound('jobs', id);
    if (objects && live) return rejectObjects(draft, job, print, objects, reason);
    if (job.status === 'Cancelled') return refuse({ code: 'jobEnded', params: { job: id } });
    if (live === undefined)
      return print === undefined && objects === undefined
        ? rejectArchived(draft, job, parts, meta)
        : refuse({ code: 'archived', params: { job: id } });
    const mixed = othersPrintFor(draft, job, print);
    if (mixed) return refuse({ code: 'whichParts', params: { print: mixed.id } });
    if (print !== undefined && draft.get('prints', print)?.job !== id)
      return refuse({ code: 'notOfJob', params: { job: id, kind: 'print', id: print } });
    return reject(draft, job, { print, parts, reason }, meta.at);
  },
);

/** The finished mixed print that another job has started, if that is where the parts to reject are. */
function othersPrintFor(draft: Draft, job: Job, chosen: Id | undefined): Print | undefined {
  if (chosen === undefined && job.goodParts > 0) return undefined;
  return [...draft.all('prints')].findLast(
    ({ id, outcome, job: starter, members }) =>
      (chosen ?? id) === id &&
      outcome === 'done' &&
      starter !== job.id &&
      members.some((member) => member.job === job.id),
  );
}

/**
 * Rejects objects of a mixed print by name. The job that started it may have been cancelled, while the other members'
 * parts still count.
 */
function rejectObjects(
  draft: Draft,
  job: Job,
  id: Id | undefined,
  objects: readonly string[],
  reason: string,
): CommandResult {
  if (id === undefined) return refuse({ code: 'choiceRequired', params: { job: job.id, detail: 'print' } });
  const print = draft.get('prints', id);
  if (print?.job !== job.id) return refuse({ code: 'notOfJob', params: { job: job.id, kind: 'print', id } });
  const good = print.outcome === 'done' ? goodObjectsOn(print) : [];
  const names = distinct(objects.map(upperCase));
  if (!names.every((name) => good.includes(name)))
    return refuse({ code: 'whichParts', params: { print: id } });
  const next = withBadObjects(print, names, reason);
  draft.put('prints', next);
  const failed = Number(next.outcome === 'failed');
  return replan(draft, job, { ...job, done: job.done - failed, failed: job.failed + failed }, draft.at);
}

/**
 * An archived job cannot return to the queue, so only its part counts change, and a new job replaces the parts that
 * its spares do not cover. The reason is kept in the activity log.
 */
function rejectArchived(draft: Draft, job: Job, requested: number | undefined, meta: Meta): CommandResult {
  const { id, goodParts, rejectedParts } = job;
  const parts = requested ?? Math.min(viewIn(draft, job).partsPerPlate, goodParts);
  if (goodParts === 0 || parts > goodParts)
    return refuse({ code: 'tooManyRejects', params: { job: id, goodParts } });
  setArchivedRejects(draft, job, rejectedParts + parts);
  return replaceArchivedParts(draft, job, parts, meta);
}

/**
 * Queues a new job for the parts that an archived job has lost, unless its spares cover them.
 * @param job as it was before the loss
 */
export function replaceArchivedParts(draft: Draft, job: Job, parts: number, meta: Meta): CommandResult {
  const { id, goodParts } = job;
  const spares = Math.max(0, goodParts - (job.parts ?? goodParts));
  // An order or a minimum stock replaces its own parts.
  if (parts <= spares || isOwned(job) || job.status === 'Cancelled') return accept(id);
  const replacement = repeatJob.handle(draft, { job: id, parts: parts - spares }, meta);
  if (!replacement.ok) return replacement;
  matchColours(draft, replacement.id, job);
  return { ...replacement, id, ids: [id, replacement.id] };
}

/** Sets how many of an archived job's parts are bad. The rest are good. */
export function setArchivedRejects(draft: Draft, job: Job, rejectedParts: number): void {
  const goodParts = job.goodParts + job.rejectedParts - rejectedParts;
  draft.updateArchived('jobs', job, { ...job, goodParts, rejectedParts });
}

/**
 * Counts the parts of a print that has just finished.
 * @param before the job before the print finished. If it was on hold and bad parts keep it open, it stays on
 * hold.
 */
export function finishParts(
  draft: Draft,
  before: Job,
  print: Print,
  { badParts, reason }: z.output<typeof BadParts>,
  at: number,
): CommandResult {
  const job = draft.get('jobs', before.id);
  if (job === undefined || badParts === 0) return recountParts(draft, before.id, at);
  return reject(draft, { ...job, held: before.held }, { print: print.id, parts: badParts, reason }, at);
}

const ownGoodPartsOn = (print: Print) => goodPartsOn(ownShare(print));

type Rejection = Readonly<{ print: Id | undefined; parts: number | undefined; reason: string }>;

function reject(draft: Draft, job: Job, { print, parts, reason }: Rejection, at: number): CommandResult {
  const prints = [...draft.printsOf(job.id)];
  const sources = prints
    .filter(({ id, outcome }) => outcome === 'done' && (print === undefined || id === print))
    .sort((a, b) => (b.endedAt ?? 0) - (a.endedAt ?? 0) || byId(b.id, a.id));
  const goodParts = sumBy(sources, ownGoodPartsOn);
  const [latest] = sources;
  if (latest === undefined || (parts ?? 0) > goodParts)
    return refuse({ code: 'tooManyRejects', params: { job: job.id, goodParts } });
  let left = parts ?? ownGoodPartsOn(latest);
  let next = job;
  for (const source of sources) {
    if (left === 0) break;
    const taken = Math.min(left, ownGoodPartsOn(source));
    left -= taken;
    const { rejects } =
      source.members.length > 0
        ? withBadObjects(source, ownGoodObjectsOn(source).slice(0, taken), reason)
        : { rejects: [...source.rejects, { parts: taken, reason }] };
    const outcome = finishedOutcome({ parts: source.parts, rejects });
    draft.put('prints', { ...source, rejects, outcome });
    // A count of plates cannot express a partly bad plate, so from now on the job counts parts.
    if (outcome === 'done') next = { ...next, parts: job.parts ?? expectedParts(viewIn(draft, job), prints) };
    else next = { ...next, done: next.done - 1, failed: next.failed + 1 };
  }
  return replan(draft, job, next, at);
}

/**
 * Updates a job's parts and plates after one of its prints has started or ended.
 * @param dropMissing lowers the parts wanted instead of adding plates
 */
export function recountParts(draft: Draft, id: Id, at: number, dropMissing = false): CommandResult {
  const job = draft.get('jobs', id);
  if (job === undefined) return notFound('jobs', id);
  if (!dropMissing || job.parts === null) return replan(draft, job, job, at);
  const parts = Math.min(job.parts, expectedParts(viewIn(draft, job), [...draft.printsOf(id)]));
  return replan(draft, job, { ...job, parts }, at);
}

/** Replaces `job` with `changed`, recounted, and updates what is reserved for it. This can reopen the job. */
export function replan(draft: Draft, job: Job, changed: Job, at: number): CommandResult {
  const prints = [...draft.printsOf(job.id)];
  let next = countParts(viewIn(draft, releaseColours(draft, changed)), prints, at);
  if (job.completedAt !== null && next.completedAt === null)
    next = countParts(withCurrentPlate(draft, next), prints, at);
  if (waitingCopies(next) !== waitingCopies(job) || next.completedAt !== job.completedAt) {
    releaseWaiting(draft, job);
    if (job.completedAt === null) adjustOpenJobs(draft, job.printer, -1);
    if (waitingCopies(next) > waitingCopies(job)) next = withoutUnavailable(draft, next);
    if (next.completedAt === null) adjustOpenJobs(draft, next.printer, 1);
    reserveWaiting(draft, next);
  }
  draft.put('jobs', next.completedAt === job.completedAt ? next : withFigures(libraryOf(draft), next));
  return accept(job.id);
}

/**
 * The job without any assigned printer or spool that it can no longer use. Otherwise, reopening it for bad
 * parts could be refused.
 */
function withoutUnavailable(draft: Draft, job: JobView): JobView {
  const printer = draft.get('printers', job.printer);
  return {
    ...job,
    ...unassignSpools(
      draft,
      job,
      (spool, mg) => spool.retired || availableOn(draft, spool, job) < waitingCopies(job) * mg,
    ),
    printer: printer?.retired === false ? printer.id : null,
  };
}
