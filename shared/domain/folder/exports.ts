/**
 * Decides, plate by plate, whether a file in a watched folder is new work, a correction or a repeat.
 *
 * A plate with the same digest as an earlier one is a repeat, and gets no job. A plate that differs from the
 * earlier plate with the same number and printer model is that plate's revision, and gets a job only if no
 * copy is waiting. This can guess wrong: if plate 1 is deleted and plate 2 changes in the same export, the
 * changed plate is taken for a revision of plate 1.
 */
import { isUsedByOthers } from '../access/ownership.ts';
import { markQueued } from '../files/handlers.ts';
import type { LibraryFile } from '../files/schema.ts';
import { edit } from '../handler.ts';
import { askForApproval } from '../jobs/approval.ts';
import { holdFields, isOwned, type Job, plateOf, waitingCopies } from '../jobs/schema.ts';
import { jobPlatesOf } from '../jobs/plates.ts';
import { putPlate, replacePlate } from '../parts/handlers.ts';
import { entryOf, latestRevision, type LibraryPlate, libraryOf, partOf, withFile } from '../parts/plates.ts';
import { isSamePlate, type Part, type PartPlate, type PlateRef, refOf } from '../parts/schema.ts';
import { isSameSetup } from '../parts/suggestions.ts';
import { isUploading } from '../prints/attempts.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { type Id, inIdOrder } from '../text.ts';

/** A library plate, with the part that it belongs to. */
type OwnedPlate = LibraryPlate & Readonly<{ part: Part; entry: PartPlate }>;

/**
 * A plate with its part. Undefined for a plate of an earlier version, so a file that overwrites it counts as new work.
 */
function ownedPlate(draft: Draft, ref: PlateRef): OwnedPlate | undefined {
  const part = partOf(draft, ref);
  const entry = entryOf(part, ref);
  const plate = entry && withFile(libraryOf(draft), entry);
  return plate && part?.supersededBy === null ? { ...plate, part, entry } : undefined;
}

/**
 * Whether two plates are for the same printer model. The older may name none, if its file was read while it
 * was only half written.
 */
const isForSameModel = ({ file: a }: OwnedPlate, { file: b }: OwnedPlate) =>
  a.printerModel === null || a.printerModel === b.printerModel;

function isUnchanged(old: OwnedPlate, plate: OwnedPlate): boolean {
  const digest = old.plate.scan?.digest;
  return (
    isSamePlate(old, plate) ||
    (digest !== undefined && digest === plate.plate.scan?.digest && isForSameModel(old, plate))
  );
}

/**
 * Whether a plate is the only one of a part that nobody relies on, so that it can move to another part
 * without a person being asked.
 */
const isUnused = (draft: Draft, { part }: OwnedPlate) =>
  part.plates.length === 1 && !isUsedByOthers(draft, part, null);

/**
 * Compares a file with the last export under the same name, and records it as the latest. Returns the numbers
 * of the plates that need a job.
 * @param key an `exportKey`
 */
export function takeExport(draft: Draft, key: Id, file: LibraryFile): number[] {
  const findAll = (refs: readonly PlateRef[]) => refs.flatMap((ref) => ownedPlate(draft, ref) ?? []);
  const isSeen = draft.get('seenFiles', file.id) !== undefined;
  const plates = findAll(file.plates.map(({ index }) => ({ fileId: file.id, plateIndex: index })));
  const earlier = findAll(draft.get('seenFiles', key)?.plates ?? []);
  const shopJobs = [...draft.openJobs()].filter(({ part }) => !draft.get('parts', part)?.submittedBy);
  const known = [...earlier, ...findAll(shopJobs.sort(inIdOrder).map(plateOf))];
  // Only the earlier plates that are gone can have a revision. A plate that has merely been renumbered is not
  // replaced by the one that has its number now.
  const missing = earlier.filter((old) => !plates.some((plate) => isUnchanged(old, plate)));
  const newPlates: number[] = [];
  for (const plate of plates) {
    const identical = known.find((old) => isUnchanged(old, plate));
    const old = missing.find((candidate) => candidate.plateIndex === plate.plateIndex);
    if (identical) addAsRepeat(draft, identical, plate);
    else if (old ? reviseOverwritten(draft, old, plate, isSeen) : !isSeen) newPlates.push(plate.plateIndex);
  }
  // A slicer may export one plate of a project at a time, so the others are remembered.
  const notExported = missing.filter(
    (old) => !plates.some(({ plateIndex }) => plateIndex === old.plateIndex),
  );
  draft.put('seenFiles', { id: key, plates: [...plates, ...notExported].map(refOf) });
  return newPlates;
}

/**
 * Moves a repeated export of a plate into that plate's part. The first export is still the one to print, so its
 * approval holds.
 */
function addAsRepeat(draft: Draft, original: OwnedPlate, copy: OwnedPlate): void {
  if (copy.part.id !== original.part.id && isUnused(draft, copy))
    putPlate(draft, original.part.id, { ...copy.entry, replacedBy: refOf(original) });
}

/** Makes a plate the revision of the one that it has overwritten, if no person need confirm that. Returns whether it needs a job. */
function reviseOverwritten(
  draft: Draft,
  overwritten: OwnedPlate,
  plate: OwnedPlate,
  isSeen: boolean,
): boolean {
  const old = ownedPlate(draft, latestRevision(overwritten.part, overwritten));
  if (old === undefined) return !isSeen;
  // A file that was seen before matters only if it brings back an earlier revision. That happens once, even
  // if two workstations report the file.
  const restoresRevision = isUnchanged(old, overwritten) && isSamePlate(latestRevision(old.part, plate), old);
  if (isSeen && !restoresRevision) return false;
  const jobs = draft.find('jobs', byPart(old.part.id));
  const waiting = jobs.filter((job) => waitsFor(draft, job, old));
  const isRevision = mayRevise(draft, old, plate);
  // In these cases the new plate gets a job of its own. The folder's old job is put on hold, so that it
  // neither starts nor repeats a failed print.
  if (!isRevision || waiting.length === 0)
    for (const job of jobs.filter((candidate) => isFromFolder(candidate) && usesPlate(draft, candidate, old)))
      edit(draft, 'jobs', job.id, holdFields(true));
  if (!isRevision) return !isSeen;
  replacePlate(draft, old.part.id, old, plate.entry);
  markQueued(draft, old);
  if (draft.settings.approvalRequired) for (const { id } of jobs) askForApproval(draft, id);
  return waiting.length === 0;
}

const isFromFolder = (job: Job) => job.submittedBy === null && !isOwned(job);

const usesPlate = (draft: Draft, job: Job, plate: PlateRef) =>
  job.completedAt === null &&
  jobPlatesOf(libraryOf(draft), job).some((jobPlate) => isSamePlate(jobPlate, plate));

const waitsFor = (draft: Draft, job: Job, plate: PlateRef) =>
  usesPlate(draft, job, plate) && (waitingCopies(job) > 0 || [...draft.printsOf(job.id)].some(isUploading));

/**
 * Whether an overwritten plate can be revised without asking. If only the folder's own jobs use it, any
 * export for the same printer model will do. If other work uses it too, the shop must not require approval,
 * and the export must have the same setup and number of plates.
 */
function mayRevise(draft: Draft, old: OwnedPlate, plate: OwnedPlate): boolean {
  const isTrusted = !draft.settings.approvalRequired;
  const isAlike = isSameSetup(old, plate) && old.file.plates.length === plate.file.plates.length;
  return (
    isForSameModel(old, plate) &&
    (plate.part.id === old.part.id || isUnused(draft, plate)) &&
    ((isTrusted && isAlike) || !isUsedByOthers(draft, old.part, null))
  );
}
