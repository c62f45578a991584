/** Records the scan of a library file, and updates the jobs and prints that took their figures from its summary. */
import { z } from 'zod';
import { isSameValue } from '../canonical.ts';
import { FileMetadata, type Plate, Sha256, Thumbnails } from '../files/schema.ts';
import { weightOf } from '../files/weight.ts';
import { accept, command, edit, notFound } from '../handler.ts';
import { addThumbnail, fileIdsOf } from '../files/handlers.ts';
import { findPlate } from '../jobs/files.ts';
import { withMaterials } from '../jobs/materials.ts';
import { releasePrint, releaseWaiting, reservePrint, reserveWaiting } from '../jobs/reservations.ts';
import { type Variant, variantWithFile } from '../jobs/variants.ts';
import type { Job, Print } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, inIdOrder } from '../text.ts';
import { runningPrints } from './lookup.ts';
import { replan } from './rejects.ts';

/** The first scan of a plate stands, and so does its first picture, so every workstation that has the file may send one. */
export const scanFile = command(
  { permission: null },
  z.object({ id: Sha256, plates: FileMetadata.shape.plates, thumbnails: Thumbnails.optional() }),
  (draft, { id, plates, thumbnails = [] }) => {
    draft.event = 'unlogged';
    for (const scanned of plates) {
      const file = draft.get('files', id);
      if (file === undefined) return notFound('files', id);
      const summary = findPlate(file, scanned.index);
      if (summary === undefined || summary.scan !== undefined) continue;
      edit(draft, 'files', id, { plates: file.plates.map((one) => (one === summary ? scanned : one)) });
      const jobs = [...draft.openJobs()].filter((job) => fileIdsOf(job).includes(id));
      for (const job of jobs.sort(inIdOrder)) updateJob(draft, job, withPlate(job, id, summary, scanned));
    }
    for (const thumbnail of thumbnails) addThumbnail(draft, id, thumbnail);
    return accept(id);
  },
);

/** A figure that differs from the summary's was typed by a person, and stays. */
const follow = <T>(value: T, summary: T | null, scanned: T | null): T =>
  value === summary ? (scanned ?? value) : value;

function withPlate(job: Job, fileId: Id, summary: Plate, scanned: Plate): Job {
  const { index, estimateSeconds, objectCount, filaments } = scanned;
  const isSame = (one: Pick<Job, 'fileId' | 'plateIndex'>) =>
    one.fileId === fileId && one.plateIndex === index;
  const alternateFiles = job.alternateFiles.map((one) =>
    isSame(one) ? { ...one, estimateSeconds, objectCount, filaments } : one,
  );
  if (!isSame(job)) return { ...job, alternateFiles };
  const materials = job.materials.map((entry) => {
    const weightOn = (plate: Plate) => {
      const filament = plate.filaments.find(({ tool }) => tool === entry.tool);
      return filament ? weightOf(filament, entry.material) : null;
    };
    return { ...entry, weightMg: follow(entry.weightMg, weightOn(summary), weightOn(scanned)) };
  });
  return {
    ...job,
    ...withMaterials(materials),
    alternateFiles,
    estimateSeconds: follow(job.estimateSeconds, summary.estimateSeconds, estimateSeconds),
    partsPerPlate: follow(job.partsPerPlate, summary.objectCount ?? 1, objectCount),
  };
}

function updateJob(draft: Draft, job: Job, changed: Job): void {
  if (isSameValue(job, changed)) return;
  for (const print of runningPrints(draft, job)) updatePrint(draft, print, job, changed);
  releaseWaiting(draft, job);
  reserveWaiting(draft, changed);
  replan(draft, changed, changed, draft.at);
}

/** A person may start a print before its file has been scanned. */
function updatePrint(draft: Draft, print: Print, job: Job, changed: Job): void {
  const before = variantWithFile(job, print);
  const after = variantWithFile(changed, print);
  const materials = print.materials.map((entry) => {
    const weightIn = (variant: Variant) =>
      variant.materials.find(({ tool }) => tool === entry.tool)?.weightMg ?? null;
    const weightMg = follow(entry.weightMg, weightIn(before), weightIn(after));
    const plannedMg = entry.plannedMg && Math.max(0, entry.plannedMg + weightMg - entry.weightMg);
    return { ...entry, weightMg, plannedMg };
  });
  releasePrint(draft, print);
  reservePrint(draft, { materials });
  edit(draft, 'prints', print.id, {
    materials,
    parts: follow(print.parts, before.partsPerPlate, after.partsPerPlate),
    estimateSeconds: print.estimateSeconds && after.estimateSeconds,
  });
}
