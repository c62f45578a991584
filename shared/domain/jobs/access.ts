/** The access rules that depend on the job. Handlers check them in log order, so a concurrent change cannot evade them. */
import { forbidden, refuse } from '../handler.ts';
import { awaitsApproval, isOwned, type Job, type JobMaterial } from './schema.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import {
  type AccessTables,
  can,
  OWNER,
  type Permission,
  type Principal,
  principalId,
  usesV1,
} from '../access/permissions.ts';
import { actorCan } from '../access/actor.ts';
import { isSameValue } from '../canonical.ts';
import { colourMatches } from '../filaments/matching.ts';
import { canBeSame } from '../parts/plates.ts';
import { filamentSuits } from './suitability.ts';
import { askedMaterials } from './variants.ts';
import { isConnected } from '../machines/connected.ts';
import { byId } from '../text.ts';

/** Whether `principal` may repeat a job, and change it while it is not printing. */
export const canUseJob = (shop: AccessTables, principal: Principal, job: Job): boolean =>
  can(shop, principal, job.submittedBy === principalId(principal) ? 'jobs.submit' : 'jobs.manage');

/** Returns the permission that `principal` lacks to edit or cancel a job, or null. */
function missingJobPermission(shop: AccessTables, principal: Principal, job: Job): Permission | null {
  if (!canUseJob(shop, principal, job)) return 'jobs.manage';
  return job.running > 0 && !can(shop, principal, 'prints.control') ? 'prints.control' : null;
}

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
  const missing = principal.kind === 'v1' ? null : missingJobPermission(draft.access, principal, job);
  return missing === null ? null : forbidden(missing);
}

/**
 * Returns a refusal if an edit would have the job of an order or a product print something that was not asked for.
 * @param anyColour whether a person has said that any colour will do
 */
export function checkOwnedEdit(
  draft: Draft,
  job: Job,
  { materials }: Pick<Job, 'materials'>,
  anyColour: boolean,
  meta: Meta,
): CommandResult | null {
  if (!isOwned(job) || isSameValue(materials, job.materials)) return null;
  if (!actorCan(draft, meta, 'jobs.manage')) return forbidden('jobs.manage');
  const gives = (asked: JobMaterial, entry: JobMaterial) => {
    // An assigned spool lifts `colourRequired`, but the colour is still the one that was ordered.
    const colour = anyColour || (job.anyColour && !asked.colourRequired) ? null : asked.colour;
    const filament = draft.get('filaments', draft.get('spools', entry.spool ?? '')?.filament ?? '');
    if (filament) return filamentSuits({ ...asked, colour, colourRequired: true }, filament);
    const isColour = (name: string) =>
      entry.colourRequired && colourMatches(name, { colour: entry.colour ?? '', hex: null });
    return canBeSame(asked.material, entry.material) && (colour === null || isColour(colour));
  };
  const isKept = askedMaterials(job).every((asked) => materials.some((entry) => gives(asked, entry)));
  return isKept ? null : refuse({ code: 'ownedFilament', params: { job: job.id } });
}

/** `/api/v1` may change a job only if there is no file to send to a printer and no real print to stop. */
const isOpenToV1 = (draft: Draft, job: Job) =>
  job.part === null &&
  !awaitsApproval(job) &&
  [...draft.printsOf(job.id)].every(({ outcome, recordOnly }) => outcome !== 'running' || recordOnly);
