/**
 * Finds the jobs that wait for a colour only because their file names it. That colour may be a slicer's
 * default that nobody chose.
 */
import type { PlanInput } from '../dispatch/model.ts';
import { holdsStock, isOnHold, plateOf } from '../domain/jobs/schema.ts';
import { filamentSuits } from '../domain/jobs/suitability.ts';
import { unrecordedIn } from '../domain/machines/slot-states.ts';
import type { Job, JobMaterial } from '../domain/model.ts';
import { viewJob } from '../domain/jobs/figures.ts';
import { findPlate } from '../domain/parts/plates.ts';
import { SpoolFinder } from '../domain/preflight/spool-finder.ts';
import { itemBase, type ItemOf, SHOP } from './item.ts';
import { otherShade } from '../domain/filaments/shades.ts';

/**
 * Returns one question for each wanted colour that the shop does not stock, provided that it stocks the
 * material in another colour.
 */
export function colourItems(shop: PlanInput['shop']): ItemOf<'colour'>[] {
  const finder = new SpoolFinder(shop);
  const printers = [...shop.printers.values()].filter(({ retired }) => !retired);
  const unrecorded = printers.flatMap(unrecordedIn).filter((content) => content !== undefined);
  const stocked = [...shop.filaments.values(), ...unrecorded].filter(({ retired }) => !retired);
  const isStocked = (entry: JobMaterial) =>
    stocked.some((filament) => filamentSuits(entry, filament)) ||
    printers.some((printer) => finder.loadedIn(printer, entry).length > 0);
  const hasOtherColour = (entry: JobMaterial) => {
    const anyColour = { ...entry, colourRequired: false };
    return (
      finder.inShop(anyColour).length > 0 || unrecorded.some((content) => filamentSuits(anyColour, content))
    );
  };
  const waiting = [...shop.jobs.values()].flatMap((job) => {
    const entry = colouredByFile(shop, job).find(
      (material) => !isStocked(material) && hasOtherColour(material),
    );
    return entry ? { job, id: `colour/${entry.material}/${entry.colour}`, entry } : [];
  });
  return [...Map.groupBy(waiting, ({ id }) => id)].map(([id, group]) => ({
    ...itemBase('colour', 'task', SHOP),
    id,
    action: 'allowAnyColour',
    material: group[0]?.entry.material ?? null,
    colour: group[0]?.entry.colour ?? null,
    shade: group[0] && otherShade(shop.filaments.values(), group[0].entry)?.colour,
    jobs: group.map(({ job }) => ({ id: job.id, name: viewJob(shop, job).name })),
  }));
}

/** The materials of a waiting job whose colour is required only by its file. */
function colouredByFile({ files }: PlanInput['shop'], job: Job): JobMaterial[] {
  const { fileId, plateIndex } = plateOf(job);
  const file = files.get(fileId);
  const isDecided = job.ownColourRule || job.runningParts + job.goodParts > 0;
  if (!file || isDecided || !holdsStock(job) || isOnHold(job)) return [];
  const sliced = findPlate(file, plateIndex)?.filaments ?? [];
  return job.materials.filter(
    ({ colour, colourRequired }) => colourRequired && sliced.some(({ colourHex }) => colourHex === colour),
  );
}
