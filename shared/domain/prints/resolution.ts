/** A person's answer to a print that stops early: why, whether it counts as a failure, and whether to print it again. */
import { z } from 'zod';
import { accept, ById, command, edit, NO_PARAMS, notFound, refuse } from '../handler.ts';
import type { Print } from '../model.ts';
import { countFailure, editConnection } from '../machines/connected.ts';
import type { Draft } from '../state/draft.ts';
import { stopPrint } from './attempts.ts';
import { isUndoneStart } from './lookup.ts';
import { BadParts } from './rejects.ts';
import type { Resolution } from './schema.ts';

/**
 * Whether a printer has reported that the print stopped early, and nobody has answered. Ending a print by hand counts
 * as an answer.
 */
export function isUnresolved(print: Print): boolean {
  const { outcome, resolution, rejects, outside, attempt } = print;
  if ((outcome !== 'failed' && outcome !== 'cancelled') || resolution !== null || rejects.length > 0)
    return false;
  return outside !== null || (attempt?.reason === null && !attempt.cancelsJob && !isUndoneStart(print));
}

const Answer = ById.extend({
  reason: BadParts.shape.reason,
  retry: z
    .boolean()
    .default(true)
    .meta({ description: 'Leaves the copy in the queue. Otherwise, its job is put on hold.' }),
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
    const isOpen = isRunning || print.outcome === 'unknown' || isUndoneStart(print) || isUnresolved(print);
    if (!isOpen || print.resolution !== null) return refuse({ code: 'alreadyDone', params: NO_PARAMS });
    if (isRunning && job !== null && attempt !== null) {
      const stopped = stopPrint.handle(draft, { id: job, print: id }, meta);
      if (!stopped.ok) return stopped;
    }
    edit(draft, 'prints', id, { resolution: { outcome, reason, retry } });
    if (!isRunning) carryOut(draft, id);
    draft.event = { action, printer, note: reason };
    return accept(id);
  });
}

export const failPrint = resolveAs(
  'failed',
  'Count a print on a connected printer as failed, once. A running one is stopped, unless it was started outside PrintRaft.',
);

export const cancelPrint = resolveAs(
  'cancelled',
  'Like `fail`, for a print that is stopped although nothing went wrong. A failure that the printer reports remains one.',
);

/** Call after each command. An answer about a running print takes effect when that ends, in whatever way. */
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
  const { reason, retry } = print.resolution;
  const isSettled = print.outcome === 'failed' || isUndoneStart(print);
  const outcome = isSettled ? print.outcome : print.resolution.outcome;
  const isNewFailure = outcome === 'failed' && !isSettled;
  const reasons = new Set([reason, print.failureReason].filter(Boolean));
  edit(draft, 'prints', id, { outcome, failureReason: [...reasons].join(': ') });

  const job = draft.get('jobs', print.job ?? '');
  if (job !== undefined) {
    const held = job.completedAt === null && (!retry || isBeingCancelled(draft, job.id));
    edit(draft, 'jobs', job.id, { failed: job.failed + Number(isNewFailure), held });
  }
  if (!isLatest(draft, print)) return;
  if (isNewFailure) countFailure(draft, print.printer);
  if (draft.get('printers', print.printer)?.connection?.failure?.code === 'printFailed')
    editConnection(draft, print.printer, { failure: null });
}

const isLatest = (draft: Draft, { printer, startedAt }: Print) =>
  ![...draft.all('prints')].some((other) => other.printer === printer && other.startedAt > startedAt);

const isBeingCancelled = (draft: Draft, job: string) =>
  [...draft.printsOf(job)].some(({ outcome, attempt }) => outcome === 'running' && attempt?.cancelsJob);
