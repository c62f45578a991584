/** The access rules that depend on a job's state. Handlers check them in log order, so a concurrent change cannot evade them. */
import { forbidden, refuse } from '../handler.ts';
import { awaitsApproval, type Job } from './schema.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { can, OWNER, usesV1 } from '../access/permissions.ts';
import { isConnected } from '../machines/connected.ts';
import { byId } from '../text.ts';

/** Returns a refusal if the actor may not change the job or its prints, otherwise null. */
export function checkJobAccess(draft: Draft, job: Job, { actor }: Meta): CommandResult | null {
  const { principal = OWNER } = actor;
  if (usesV1(principal) && !isOpenToV1(draft, job))
    return refuse({ code: 'closedToV1', params: { job: job.id } });
  const connected =
    usesV1(principal) &&
    [...draft.printsOf(job.id)]
      .filter(({ outcome, printer }) => outcome === 'running' && isConnected(draft.get('printers', printer)))
      .map(({ printer }) => printer)
      .sort(byId)[0];
  if (connected) return refuse({ code: 'connectedToV1', params: { printer: connected } });
  const mayStop = principal.kind === 'v1' || can(draft.access, principal, 'prints.control');
  return job.running > 0 && !mayStop ? forbidden('prints.control') : null;
}

/** `/api/v1` may change a job only if there is no file to send to a printer and no real print to stop. */
const isOpenToV1 = (draft: Draft, job: Job) =>
  job.part === null &&
  !awaitsApproval(job) &&
  [...draft.printsOf(job.id)].every(({ outcome, recordOnly }) => outcome !== 'running' || recordOnly);
