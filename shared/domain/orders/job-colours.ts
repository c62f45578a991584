/** Gives the jobs of orders and stock the colours that were asked for. They keep them when their plate changes. */
import { edit } from '../handler.ts';
import { withMaterials } from '../jobs/materials.ts';
import { isOwned, type Job } from '../jobs/schema.ts';
import { libraryOf } from '../parts/plates.ts';
import type { PartChoice } from '../parts/schema.ts';
import { visibleFilaments } from '../parts/stock.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import type { Id } from '../text.ts';
import { keptApart, wantedBy } from './colours.ts';

/** The fields that make a job print in the colours of a choice. */
export function colouredAs(draft: Draft, job: Job, choice: PartChoice) {
  const apart = keptApart(choice.part, draft.find('products', byPart(choice.part)));
  const wanted = wantedBy(libraryOf(draft), choice, draft.settings.anyColour);
  const visible = visibleFilaments(job.materials);
  return withMaterials(
    job.materials.map((entry) => {
      const position = visible.indexOf(entry);
      const { colour, colourRequired } = wanted[position] ?? entry;
      if (position < 0) return entry;
      return apart({ ...entry, colour, colourRequired, ...(visible.length > 1 && { position }) });
    }),
  );
}

/** Call it when the colours in which a part is sold may have changed. */
export function keepApart(draft: Draft, part: Id): void {
  const apart = keptApart(part, draft.find('products', byPart(part)));
  for (const job of draft.find('jobs', byPart(part)))
    if (isOwned(job) && job.completedAt === null)
      edit(draft, 'jobs', job.id, { materials: job.materials.map(apart) });
}
