/** Records the scan of a library file, and updates the jobs and prints that took their figures from its summary. */
import { addThumbnail } from '../files/handlers.ts';
import {
  FileMetadata,
  isUnread,
  lacksObjects,
  type Mesh,
  type Plate,
  Sha256,
  Thumbnails,
} from '../files/schema.ts';
import { weightOf } from '../files/weight.ts';
import { accept, command, edit, notFound } from '../handler.ts';
import { releasePrint, reservePrint } from '../jobs/reservations.ts';
import { findPlate, partsWith } from '../parts/plates.ts';
import { isSamePlate } from '../parts/schema.ts';
import { summariseMaterials } from '../jobs/figures.ts';
import { plateOf } from '../jobs/schema.ts';
import { byFile, byPart } from '../state/keys.ts';
import type { Job, Print } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { runningPrints } from './lookup.ts';
import { changePlate } from './follow-plates.ts';

/**
 * Records a file's scan. Only the first scan, objects and picture of each plate are kept, so every workstation that has
 * the file may send them.
 */
export const scanFile = command(
  { permission: null },
  FileMetadata.pick({ plates: true, mesh: true }).extend({ id: Sha256, thumbnails: Thumbnails.optional() }),
  (draft, { id, plates, mesh, thumbnails = [] }) => {
    draft.event = 'unlogged';
    for (const scanned of plates) {
      const file = draft.get('files', id);
      if (file === undefined) return notFound('files', id);
      const summary = findPlate(file, scanned.index);
      if (summary === undefined) continue;
      const replace = (plate: Plate) =>
        edit(draft, 'files', id, {
          plates: file.plates.map((existing) => (existing === summary ? plate : existing)),
        });
      const objects = scanned.scan?.objects;
      if (summary.hotendsUnread) {
        if (!scanned.hotendsUnread) replace(withHotends(summary, scanned));
      } else if (summary.scan === undefined) {
        // A plate whose summary was only read again comes without a scan.
        if (scanned.scan === undefined) continue;
        replace(scanned);
        followScan(draft, id, summary, scanned);
      } else if (lacksObjects(summary) && objects)
        replace({ ...summary, scan: { ...summary.scan, objects } });
    }
    for (const thumbnail of thumbnails) addThumbnail(draft, id, thumbnail);
    if (mesh) recordMesh(draft, id, mesh);
    return accept(id);
  },
);

/**
 * Copies each filament's nozzle, side and hotend from a fresh reading. The other figures stay, since a scan may have
 * corrected them.
 */
function withHotends({ hotendsUnread, ...plate }: Plate, read: Plate): Plate {
  const filaments = plate.filaments.map((filament) => {
    const { nozzleUm, side, hotend } = read.filaments.find(({ tool }) => tool === filament.tool) ?? {};
    return { ...filament, ...(nozzleUm && { nozzleUm }), ...(side && { side }), ...(hotend && { hotend }) };
  });
  return { ...plate, filaments };
}

/**
 * Stores the mesh of a 3MF project that an earlier release did not read. If slicing loses part of the
 * project, such as its painting, nobody has been told yet, so its slices need approval again.
 */
function recordMesh(draft: Draft, id: Id, mesh: Mesh): void {
  const file = draft.get('files', id);
  if (file === undefined || !isUnread(file)) return;
  edit(draft, 'files', id, { mesh });
  for (const { id: part, model, plates } of mesh.loses ? draft.find('parts', byFile(id)) : [])
    edit(draft, 'parts', part, {
      model: model && { ...model, reviewed: false },
      plates: plates.map((plate) =>
        plate.slice ? { ...plate, slice: { ...plate.slice, needsReview: true } } : plate,
      ),
    });
}

/**
 * Replaces a figure from the slicer's summary with the scanned one. A figure that differs from the summary's
 * was typed by a person, and stays.
 */
const follow = <T>(value: T, summary: T | null, scanned: T | null): T =>
  value === summary ? (scanned ?? value) : value;

function followWeight(
  weightMg: number,
  tool: number,
  material: string | null,
  plates: readonly Plate[],
): number {
  const [summary = null, scanned = null] = plates.map(({ filaments }) => {
    const filament = filaments.find((candidate) => candidate.tool === tool);
    return filament ? weightOf(filament, material) : null;
  });
  return follow(weightMg, summary, scanned);
}

function followScan(draft: Draft, fileId: Id, summary: Plate, scanned: Plate): void {
  const plate = { fileId, plateIndex: scanned.index };
  for (const job of partsWith(draft, plate).flatMap(({ id }) => draft.find('jobs', byPart(id)))) {
    for (const print of runningPrints(draft, job))
      if (isSamePlate(print, plate)) updatePrint(draft, print, job, summary, scanned);
    if (job.completedAt !== null || !isSamePlate(plateOf(job), plate)) continue;
    const materials = job.materials.map((entry) => ({
      ...entry,
      weightMg: followWeight(entry.weightMg, entry.tool, entry.material, [summary, scanned]),
    }));
    changePlate(draft, job, { ...job, materials });
  }
}

/** Gives a running print the scanned figures, since a person may start a print before its file has been scanned. */
function updatePrint(draft: Draft, print: Print, job: Job, summary: Plate, scanned: Plate): void {
  const materials = print.materials.map((entry) => {
    const { material } =
      job.materials.find(({ tool }) => tool === entry.tool) ?? summariseMaterials(job.materials);
    const weightMg = followWeight(entry.weightMg, entry.tool, material, [summary, scanned]);
    const plannedMg = entry.plannedMg && Math.max(0, entry.plannedMg + weightMg - entry.weightMg);
    return { ...entry, weightMg, plannedMg };
  });
  releasePrint(draft, print);
  reservePrint(draft, { materials });
  const estimateSeconds = scanned.estimateSeconds ?? print.estimateSeconds;
  edit(draft, 'prints', print.id, { materials, estimateSeconds });
}
