/**
 * Queues the job of an order or of a minimum stock. The job keeps the colours that were asked for, whichever
 * plate it uses.
 */
import { edit, refuse } from '../handler.ts';
import { createJob } from '../jobs/handlers.ts';
import { withMaterials } from '../jobs/materials.ts';
import { isOwned, type Job } from '../jobs/schema.ts';
import { libraryOf } from '../parts/plates.ts';
import type { PartChoice } from '../parts/schema.ts';
import { visibleFilaments } from '../parts/stock.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import type { Id } from '../text.ts';
import { jobInputsOf } from '../catalogue/choices.ts';
import { otherColoursMarker, wantedBy } from '../catalogue/colours.ts';

/**
 * Drops the actor's principal, and so their permission checks, for an action that the shop takes by itself as
 * a result of someone's command.
 */
export const asShop = (meta: Meta): Meta => ({
  ...meta,
  actor: { operator: meta.actor.operator, workstation: meta.actor.workstation },
});

export function addJob(
  draft: Draft,
  choice: PartChoice,
  inputs: Partial<Pick<Job, 'customer' | 'dueAt' | 'orderDueAt' | 'approval' | 'priority'>> & {
    parts: number;
  },
  owner: Partial<Pick<Job, 'order' | 'stockKey' | 'submittedBy'>>,
  meta: Meta,
): CommandResult {
  const body = createJob.schema.safeParse({ ...jobInputsOf(draft, choice), ...inputs }).data;
  if (body === undefined) return refuse({ code: 'tooManyPlates', params: { copies: inputs.parts } });
  const created = createJob.handle(draft, body, meta);
  const job = created.ok ? draft.get('jobs', created.id) : undefined;
  return job ? edit(draft, 'jobs', job.id, { ...owner, ...colouredAs(draft, job, choice) }) : created;
}

/** The fields that make a job print in the colours of a choice. */
export function colouredAs(draft: Draft, job: Job, choice: PartChoice) {
  const withOtherColours = otherColoursMarker(choice.part, draft.find('products', byPart(choice.part)));
  const wanted = wantedBy(libraryOf(draft), choice, draft.settings.anyColour);
  const visible = visibleFilaments(job.materials);
  return withMaterials(
    job.materials.map((entry) => {
      const position = visible.indexOf(entry);
      const { colour, colourRequired } = wanted[position] ?? entry;
      if (position < 0) return entry;
      return withOtherColours({ ...entry, colour, colourRequired, ...(visible.length > 1 && { position }) });
    }),
  );
}

/**
 * Tells a part's open jobs which other colours the part is sold in, so that a job for Black does not take
 * Galaxy Black if both are sold. Call this when those colours may have changed.
 */
export function updateOtherColours(draft: Draft, part: Id): void {
  const withOtherColours = otherColoursMarker(part, draft.find('products', byPart(part)));
  for (const job of draft.find('jobs', byPart(part)))
    if (isOwned(job) && job.completedAt === null)
      edit(draft, 'jobs', job.id, { materials: job.materials.map(withOtherColours) });
}
