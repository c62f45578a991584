/**
 * Takes the copies of plates' figures out of format 12's jobs. Each job still shows what it showed. The activity log and
 * exports stay as they are, since they list jobs as people see them.
 */
import {
  byId,
  entryOf,
  findPart,
  findPlate,
  type Library,
  type Part,
  plateName,
  type PlateRef,
} from '../library/plates.ts';
import type { Fields, OldShop } from '../old-shop.ts';
import type { Context } from '../types.ts';

type OldJob = Fields & PlateRef & Readonly<{ name: string; file: string; part: string | null }>;

export function migrateJobs(shop: OldShop, { isExport }: Context): void {
  if (isExport) return;
  copyEstimates(shop);
  const library: Library = { parts: byId(shop.rows('parts')), files: byId(shop.rows('files')) };
  shop.change('jobs', (job) => withFigures(library, job as OldJob));
}

/** An open job keeps the figures that its plate does not give. An ended one keeps all, so that it outlives its file. */
function withFigures(library: Library, old: OldJob): Fields {
  const job: OldJob = { ...old, name: old.name || old.file };
  const computed = computedFigures(library, findPart(library, job.part), job);
  const isFixed = job['completedAt'] !== null && (job.part ?? job.fileId) !== null;
  const kept = Object.keys(computed).filter((name) => isFixed || job[name] !== computed[name]);
  // These four summed up `materials`.
  const { weightMg, material, colour, spool, ...fields } = job;
  return {
    ...Object.fromEntries(Object.entries(fields).filter(([name]) => !(name in computed))),
    figures: Object.fromEntries(kept.map((name) => [name, job[name]])),
  };
}

/** Every figure, as format 13 shows it for a job that does not store it. */
function computedFigures(library: Library, part: Part | undefined, job: OldJob): Fields {
  const file = library.files.get(job.fileId);
  const sender = file?.senders?.find(({ id }) => id === part?.submittedBy);
  return {
    name: part ? job.name : job.file,
    file: file ? plateName({ ...file, name: sender?.name ?? file.name }, job.plateIndex ?? 1) : '',
    fileId: null,
    plateIndex: null,
    printerModel: file?.printerModel ?? null,
    nozzleUm: file?.nozzleUm ?? null,
    estimateSeconds: findPlate(library, job)?.estimateSeconds ?? null,
    // A quantity is stored only on the plate.
    partsPerPlate: entryOf(part, job) ? job['partsPerPlate'] : 1,
    widthMm: null,
    depthMm: null,
    heightMm: null,
  };
}

/** A print of its job's own plate had no estimate. An ended job goes on supplying one, but an open job's is computed. */
function copyEstimates(shop: OldShop): void {
  const open = shop.rows('jobs').filter((job) => job['completedAt'] === null);
  const estimates = new Map(open.map((job) => [job['id'], job['estimateSeconds']]));
  for (const print of shop.rows('prints')) print['estimateSeconds'] ??= estimates.get(print['job']) ?? null;
}
