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
 * Whether a job can use a plate's spares. An order for 5 in any one colour does not take 3 red spares, which would fix
 * its colour.
 * @param coversAll whether the spares are all that the job still needs
 */
function suits({ materials, anyColour, order }: Job, made: MadeOf, coversAll: boolean): boolean {
  // A job with an assigned spool does not require its colour, but its order still does.
  const wanted = materials.map((entry) =>
    entry.spool === null || anyColour ? entry : { ...entry, colourRequired: true },
  );
  const isUndecided =
    order !== null && visibleFilaments(wanted).some(({ colourRequired }) => !colourRequired);
  return (coversAll || !isUndecided || made.colours.length === 0) && suiting(wanted)(made);
}

/**
 * Shares out a plate's parts. Of a plate of 24 for an order of 6, the next order can take 10 and the job for stock the
 * last 8. Orders come first even on a plate that is printed for stock.
 * @param job the job's record with the colours that this print fixes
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
