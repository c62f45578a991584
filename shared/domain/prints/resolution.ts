/** A person's answer to a print that stops early: why, whether it counts as a failure, and whether to print it again. */
import { z } from 'zod';
import { distinct } from '../../lib/arrays.ts';
import { accept, ById, command, edit, NO_PARAMS, notFound, refuse } from '../handler.ts';
import { holdFields } from '../jobs/schema.ts';
import type { Print } from '../model.ts';
import { editConnection } from '../machines/connected.ts';
import { keepsFailing } from '../preflight/automatic.ts';
import type { Draft } from '../state/draft.ts';
import { recountJobs } from './assignment.ts';
import { stopPrint } from './attempts.ts';
import { isUndoneStart } from './lookup.ts';
import { BadParts } from './rejects.ts';
import type { Resolution } from './schema.ts';
import { liftFailureHold } from './trouble.ts';
import { otherJobsOn } from './members.ts';

/**
 * Whether a printer has reported that the print stopped early, and nobody has said what to do about it.
 * Ending a print by hand counts as saying so.
 */
export function isUnresolved(print: Print): boolean {
  const { outcome, resolution, rejects, outside, attempt } = print;
  if ((outcome !== 'failed' && outcome !== 'cancelled') || resolution !== null || rejects.length > 0)
    return false;
  return outside !== null || (attempt?.reason === null && !attempt.cancelsJob && !isUndoneStart(print));
}

const Answer = ById.extend({
  reason: BadParts.shape.reason,
  retry: z.boolean().default(true).meta({
    description:
      'True leaves the copy in the queue, and ends a hold caused by failures, but not one set by a person. False puts the job on hold.',
  }),
});

function resolveAs(outcome: Resolution['outcome'], summary: string) {
  const action = outcome === 'failed' ? 'print.fail' : 'print.cancel';
  return command({ permission: 'prints.control', summary }, Answer, (draft, { id, reason, retry }, meta) => {
    const print = draft.get('prints', id);
    if (print === undefined) return notFound('prints', id);
    const { job, attempt, outside, printer } = print;
    if (attempt === null && outside === null)
      return refuse({ code: 'manualPrint', params: { job: job ?? '' } });
    if (print.outcome === 'done') return refuse({ code: 'printFinished', params: NO_PARAMS });
    const isRunning = print.outcome === 'running';
    const isAnswerable =
      isRunning || print.outcome === 'unknown' || isUndoneStart(print) || isUnresolved(print);
    if (!isAnswerable || print.resolution !== null) return refuse({ code: 'alreadyDone', params: NO_PARAMS });
    if (isRunning && job !== null && attempt !== null) {
      const stopped = stopPrint.handle(draft, { id: job, print: id }, meta);
      if (!stopped.ok) return stopped;
    }
    edit(draft, 'prints', id, { resolution: { outcome, reason, retry } });
    if (retry) liftFailureHold(draft, job);
    else holdJobOf(draft, print);
    if (!isRunning) carryOut(draft, id);
    draft.event = { action, printer, note: reason };
    return accept(id);
  });
}

/**
 * Puts the print's job on hold at once, so that no other copy starts while the print is stopping. For a mixed
 * plate, it holds every member's job.
 */
function holdJobOf(draft: Draft, print: Print): void {
  for (const job of [draft.get('jobs', print.job), ...otherJobsOn(draft, print)])
    if (job?.completedAt === null && (!job.held || keepsFailing(job, draft.settings)))
      edit(draft, 'jobs', job.id, { ...holdFields(true), heldBy: print.id });
}

export const failPrint = resolveAs(
  'failed',
  'Count a print on a connected printer as failed, once. A running one is stopped, unless it was started outside PrintRaft.',
);

export const cancelPrint = resolveAs(
  'cancelled',
  'Like `fail`, for a print that is stopped although nothing went wrong. A failure that the printer reports remains one.',
);

/**
 * Applies the answers that were given while a print was still running, once it has ended. Call this after
 * each command.
 */
export function carryOutResolutions(draft: Draft): void {
  for (const { table, id, before } of draft.touched())
    if (table === 'prints' && before?.outcome === 'running') carryOut(draft, id);
}

function carryOut(draft: Draft, id: string): void {
  const print = draft.get('prints', id);
  if (!print?.resolution || print.outcome === 'running') return;
  if (print.outcome === 'done') {
    edit(draft, 'prints', id, { resolution: null });
    return;
  }
  const { reason } = print.resolution;
  const isSettled = print.outcome === 'failed' || isUndoneStart(print);
  const outcome = isSettled ? print.outcome : print.resolution.outcome;
  const failureReason = distinct([reason, print.failureReason].filter(Boolean)).join(': ');
  recountJobs(draft, print, { ...print, outcome, failureReason });
  const connection = draft.get('printers', print.printer)?.connection;
  if (connection?.lastPrint === id && connection.failure?.code === 'printFailed')
    editConnection(draft, print.printer, { failure: null });
}
