/** Shares a booked plate's spares among the other jobs of its part, as `allocate` will once it has started. */
import { contentOf } from '../domain/machines/slot-states.ts';
import type { Job } from '../domain/model.ts';
import type { MadeOf } from '../domain/parts/schema.ts';
import { madeOf, suiting, visibleFilaments } from '../domain/parts/stock.ts';
import type { Id } from '../domain/text.ts';
import { type Model, takeParts } from './model.ts';
import type { Match } from './supply.ts';

function madeBy({ fit, supplies }: Match): MadeOf {
  return madeOf(
    fit.jobPlate.materials.map((entry) => {
      const filament = supplies.find(({ need }) => need.tools.includes(entry.tool))?.spool.filament;
      const content = filament?.material ? contentOf(filament) : null;
      return content?.colour ? { ...entry, colour: content.colour, hex: content.hex } : entry;
    }),
  );
}

/**
 * Whether a job can use a plate's spares. An order for 5 that may have any colour, as long as all 5 match,
 * does not take 3 red spares, because the other 2 would then have to be red.
 * @param coversAll whether there are enough spares for all that the job still needs
 */
function suits({ materials, anyColour, order }: Job, made: MadeOf, coversAll: boolean): boolean {
  // Assigning a spool turns off a job's `colourRequired`, but spares for its order must still have the
  // ordered colour.
  const wanted = materials.map((entry) =>
    entry.spool === null || anyColour ? entry : { ...entry, colourRequired: true },
  );
  const isUndecided =
    order !== null && visibleFilaments(wanted).some(({ colourRequired }) => !colourRequired);
  return (coversAll || !isUndecided || made.colours.length === 0) && suiting(wanted)(made);
}

/**
 * Shares out a plate's parts. Of a plate of 24 for an order of 6, the next order can take 10 and the job for
 * stock the last 8. Orders come first even on a plate that is printed for stock.
 * @param job the job's record, with any open colour set to the one that this print uses
 * @returns the other jobs that get parts
 */
export function sharePlate(model: Model, match: Match, job: Job): Id[] {
  const { jobState, jobPlate } = match.fit;
  const ownParts = job.stockKey === null ? Math.min(jobState.unbookedParts, jobPlate.partsPerPlate) : 0;
  let spares = jobPlate.partsPerPlate - ownParts;
  const served: Id[] = [];
  let made: MadeOf | undefined;
  for (const other of jobState.samePartJobs) {
    if (spares === 0) break;
    const areBothForStock = job.stockKey !== null && other.job.stockKey !== null;
    if (other === jobState || other.unbookedParts === 0 || areBothForStock) continue;
    if (!suits(other.job, (made ??= madeBy(match)), spares >= other.unbookedParts)) continue;
    const parts = Math.min(spares, other.unbookedParts);
    takeParts(model, other, parts, other.job);
    served.push(other.job.id);
    spares -= parts;
  }
  takeParts(model, jobState, ownParts + spares, job);
  return served;
}
