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

/** @param isWhole whether the spares are all that the job lacks */
function suits({ materials, anyColour, order }: Job, made: MadeOf, isWhole: boolean): boolean {
  // An assigned spool lifts the colour of the job, but not that of its order.
  const wanted = materials.map((entry) =>
    entry.spool === null || anyColour ? entry : { ...entry, colourRequired: true },
  );
  const isUndecided =
    order !== null && visibleFilaments(wanted).some(({ colourRequired }) => !colourRequired);
  return (isWhole || !isUndecided || made.colours.length === 0) && suiting(wanted)(made);
}

/**
 * Takes a plate's parts off the waiting ones of its job, and of those that can use the rest. Orders come before the job
 * for stock even on its own plate.
 * @param job with the colours that the print decides
 * @returns the other jobs that get parts
 */
export function sharePlate(model: Model, match: Match, job: Job): Id[] {
  const { work, jobPlate } = match.fit;
  const own = job.stockKey === null ? Math.min(work.waiting, jobPlate.partsPerPlate) : 0;
  let spares = jobPlate.partsPerPlate - own;
  const served: Id[] = [];
  let made: MadeOf | undefined;
  for (const other of work.peers) {
    if (spares === 0) break;
    const isBehind = job.stockKey !== null && other.job.stockKey !== null;
    if (other === work || other.waiting === 0 || isBehind) continue;
    if (!suits(other.job, (made ??= madeBy(match)), spares >= other.waiting)) continue;
    const parts = Math.min(spares, other.waiting);
    takeParts(model, other, parts, other.job);
    served.push(other.job.id);
    spares -= parts;
  }
  takeParts(model, work, own + spares, job);
  return served;
}
