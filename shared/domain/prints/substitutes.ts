/** What a print's parts are made of, and whether that is what its order or its minimum stock asked for. */
import { accept, ById, command, notFound, refuse } from '../handler.ts';
import { isOwned, type Job, type JobMaterial } from '../jobs/schema.ts';
import { hasColour } from '../jobs/suitability.ts';
import type { Content } from '../machines/slot-states.ts';
import type { MadeOf } from '../parts/schema.ts';
import { madeOf } from '../parts/stock.ts';
import type { Blocker } from '../preflight/schema.ts';
import { recountJobs } from './assignment.ts';

const isOtherFilament = ({ code }: Blocker) => code === 'colour' || code === 'material';

/** Whether a start despite these blockers makes parts that the job's order or minimum stock did not ask for. */
export const isSubstitute = (job: Job, blockers: readonly Blocker[]): boolean =>
  isOwned(job) && blockers.some(isOtherFilament);

/**
 * What a starting print's parts will be made of.
 * @param contentOf what a tool prints from, or null if that is unknown
 */
export function madeFrom(
  materials: readonly JobMaterial[],
  contentOf: (tool: number) => Content | null,
  blockers: readonly Blocker[],
): MadeOf {
  const isAsAsked = !blockers.some(isOtherFilament);
  return madeOf(
    materials.map(({ tool, material, colour, colourRequired, weightMg }) => {
      const required = colourRequired ? colour : null;
      const content = contentOf(tool);
      // Preflight also accepts a spool by the colour that its tray reports.
      const isKnown = content?.colour && (required === null || !isAsAsked || hasColour(required, content));
      const colours = isKnown ? content : { colour: required, hex: null };
      return { ...colours, material: content?.material ?? material, weightMg };
    }),
  );
}

export const acceptPrint = command(
  {
    permission: 'jobs.manage',
    summary: 'Count the parts of a print in another material or colour for its order, instead of for stock.',
    sets: ['prints.substitute'],
  },
  ById,
  (draft, { id }) => {
    const print = draft.getLiveOrArchived('prints', id);
    if (print === undefined) return notFound('prints', id);
    if (!draft.getLiveOrArchived('jobs', print.job ?? '')?.order)
      return refuse({ code: 'notForOrder', params: { print: id } });
    if (print.substitute) recountJobs(draft, print, { ...print, substitute: false });
    return accept(id);
  },
);
