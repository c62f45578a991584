/**
 * Chooses the job's own plate among those of its part. The job's materials and figures describe that plate.
 */
import type { z } from 'zod';
import { fullMaterial } from '../filaments/materials.ts';
import { omitUndefined } from '../fields.ts';
import { weightOf } from '../files/weight.ts';
import { putPlate } from '../parts/handlers.ts';
import {
  canBeSameMaterial,
  colourCount,
  defaultPlate,
  entryOf,
  findPart,
  getPart,
  hasMaterialOf,
  isInMaterial,
  latestRevision,
  latestVersion,
  type Library,
  libraryOf,
  type LibraryPlate,
  lookUpPart,
  mainMaterial,
  materialOf,
  partOf,
} from '../parts/plates.ts';
import { isSamePlate, type Part, type PlateRef, refOf } from '../parts/schema.ts';
import { MAX_COPIES } from '../quantities.ts';
import type { Refusal } from '../results.ts';
import { plateName, viewIn, withFigures } from './figures.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { fileColours } from './colours.ts';
import { type MaterialsInput, withMaterials } from './materials.ts';
import { expectedParts, requiredCopies } from './parts.ts';
import { isOwned, type JobMaterial, type JobView } from './schema.ts';
import {
  isCompleteMaterial,
  jobToolsOf,
  materialsOf,
  type PartialMaterial,
  type JobPlate,
  bestFor,
  chooseJobPlate,
  toJobPlate,
  jobPlatesOf,
} from './plates.ts';

/** `ID:PLATE`, for form values and keys. */
export const formatPlateRef = ({ fileId, plateIndex }: PlateRef) => `${fileId}:${plateIndex}`;

export function parsePlateRef(text: string) {
  const [, fileId, plate] = /^([0-9a-f]{64}):([1-9]\d{0,5})$/.exec(text) ?? [];
  return fileId === undefined ? undefined : { fileId, plateIndex: Number(plate) };
}

/** The job fields that a plate provides. There is at least one material, but its name and weight may be null. */
export function jobFromPlate(
  { file, plate, quantity, filaments }: Pick<LibraryPlate, 'file' | 'plate' | 'quantity' | 'filaments'>,
  anyColour = false,
) {
  return {
    file: plateName(file, plate.index),
    fileId: file.id,
    plateIndex: plate.index,
    printerModel: file.printerModel,
    nozzleUm: file.nozzleUm,
    estimateSeconds: plate.estimateSeconds,
    partsPerPlate: quantity,
    materials: materialsOf(filaments, { anyColour }),
  };
}

/** The fields that `job.create` needs in addition to this plate. A length gives the weight once the material is known. */
export const missingFromPlate = (plate: Pick<LibraryPlate, 'filaments'>) =>
  missingFrom(materialsOf(plate.filaments), plate);

function missingFrom(
  materials: readonly PartialMaterial[],
  { filaments }: Pick<LibraryPlate, 'filaments'>,
): ('material' | 'weightMg')[] {
  const lacksMaterial = ({ material, spool }: PartialMaterial) => material === null && spool === null;
  const lacksWeight = (entry: PartialMaterial, position: number) => {
    const filament = filaments[position];
    return entry.weightMg === null && !(lacksMaterial(entry) && filament && weightOf(filament, 'PLA'));
  };
  return [
    ...(materials.some(lacksMaterial) ? (['material'] as const) : []),
    ...(materials.some(lacksWeight) ? (['weightMg'] as const) : []),
  ];
}

/** The job fields of a create or edit command. */
type Body = Partial<Omit<JobView, 'materials'>> & Readonly<{ materials?: z.output<typeof MaterialsInput> }>;

/**
 * Completes a command with what its plate says. Fields in the command win, except for the plate's quantity.
 * @param job the job being edited, if any. It is filled in again only if its plate changes, and never gets another part.
 */
export function resolveFiles(draft: Draft, body: Body, job?: JobView): Body | Refusal {
  const jobPart = getPart(draft, job?.part);
  const { fileId = job?.fileId ?? null } = body;
  const plateIndex = body.plateIndex ?? (fileId === job?.fileId ? job.plateIndex : null);
  if (fileId === null && plateIndex === null && !body.part && !job?.fileId) return body;
  const keepsPlate =
    job !== undefined && isSamePlate(job, { fileId, plateIndex }) && (body.part ?? job.part) === job.part;
  // A finished job's plate may have been deleted, so it is not looked up.
  if (keepsPlate && job.completedAt !== null) return { ...body, part: job.part, plateIndex };
  const found = lookUpPart(draft, { part: body.part ?? jobPart?.id, fileId, plateIndex });
  if ('code' in found) return found;
  const { part, entry } = found;
  if (jobPart !== undefined && jobPart.id !== part.id)
    return { code: 'otherPart', params: { name: jobPart.name } };
  const material = body.material ?? mainMaterial(body.materials ?? []) ?? materialOn(draft, body.spool);
  const plate = defaultPlate(libraryOf(draft), { ...entry, part: part.id, material });
  if (plate === undefined)
    return { code: part.model ? 'notSlicedYet' : 'partFileDeleted', params: { name: part.name } };
  const refusal = checkQuantity(draft, part, plate, body.partsPerPlate);
  if (refusal !== null) return refusal;
  const ref = refOf(plate);
  const named = { ...body, ...ref, part: part.id, name: part.name };
  if (job !== undefined && isSamePlate(job, plate)) return named;
  return fillIn(draft, plate, job ? named : { ...named, namedPlate: entry && ref }, job);
}

/**
 * Stores a job's `partsPerPlate` on its plate, if nobody has counted that plate and no order or product uses
 * the part. Otherwise a different quantity is refused, and has to be set on the part.
 */
function checkQuantity(draft: Draft, part: Part, plate: LibraryPlate, quantity?: number): Refusal | null {
  const entry = entryOf(part, plate);
  if (entry === undefined || quantity === undefined || quantity === entry.quantity) return null;
  const key = byPart(part.id);
  // A file that says 1 is not trusted, since its one object may be a set of many parts.
  const isCounted = entry.quantityFrom === 'person' || (entry.quantityFrom === 'file' && entry.quantity > 1);
  if (isCounted || draft.find('orders', key).length + draft.find('products', key).length > 0)
    return { code: 'plateQuantity', params: { name: part.name, quantity: entry.quantity } };
  putPlate(draft, part.id, { ...entry, quantity, quantityFrom: 'person' });
  return null;
}

function fillIn(draft: Draft, plate: LibraryPlate, body: Body, job?: JobView): Body | Refusal {
  const filled = { ...jobFromPlate(plate), ...omitUndefined(body) };
  if (body.materials !== undefined) {
    const withTools = body.materials.map((entry, n) => ({
      ...entry,
      tool: entry.tool ?? plate.filaments[n]?.tool,
    }));
    const isValid = new Set(withTools.map(({ tool }, n) => tool ?? n)).size === withTools.length;
    return { ...filled, materials: isValid ? withTools : body.materials };
  }
  const materials = completeMaterials(draft, plate, body, job);
  if (!materials.every(isCompleteMaterial))
    return {
      code: 'fileIncomplete',
      params: { file: plate.file.name, missing: missingFrom(materials, plate) },
    };
  // If the command's `material` served to choose the plate or to name a filament that the file does not, it is dropped
  // here, so that it is not also checked against the first material.
  const hasServedPurpose =
    plate.filaments.some(({ material }) => material === null) || isInMaterial(plate, body.material ?? null);
  return { ...filled, materials, material: hasServedPurpose ? undefined : body.material };
}

function materialOn(draft: Draft, spool?: string | null): string | null {
  const filament = draft.get('filaments', draft.get('spools', spool)?.filament);
  return filament ? fullMaterial(filament) : null;
}

/**
 * Applies the shorthand for a single material. If the plate has several filaments, `material` only fills in
 * those that the file does not name.
 */
function completeMaterials(
  draft: Draft,
  { filaments }: LibraryPlate,
  body: Body,
  job?: JobView,
): PartialMaterial[] {
  const old = job?.materials ?? [];
  const fallback = body.material ?? materialOn(draft, body.spool ?? old[0]?.spool);
  const shorthand: Body = filaments.length === 1 ? body : {};
  return materialsOf(
    filaments.map((filament) => ({
      ...filament,
      material: shorthand.material ?? filament.material ?? fallback,
    })),
    { materials: old, anyColour: job?.anyColour ?? draft.settings.anyColour },
    job && !isOwned(job) ? hasOwnColour(draft, job) : undefined,
  ).map((entry) => ({
    ...entry,
    material: shorthand.material ?? entry.material,
    weightMg: shorthand.weightMg ?? entry.weightMg,
    spool: shorthand.spool ?? entry.spool,
    ...(shorthand.colour && { colour: shorthand.colour, colourRequired: true }),
  }));
}

/**
 * Returns a function that says whether a material's colour survives a change of file. It does if a person or
 * the first copy chose it, and not if it came from the old file.
 */
function hasOwnColour(draft: Draft, job: JobView): (entry: JobMaterial) => boolean {
  const stated = fileColours(draft, job);
  return ({ tool, colour }) =>
    colour !== (stated.get(tool) ?? null) || job.askedColours.some((asked) => asked.tool === tool);
}

/** Makes a plate the job's own plate. */
function withJobPlate(draft: Draft, job: JobView, jobPlate: JobPlate): JobView {
  const { jobTools: _, materials, ...fields } = jobPlate;
  const tools = jobToolsOf(jobPlate);
  const { fileId, plateIndex } = jobPlate;
  return withFigures(libraryOf(draft), {
    ...job,
    ...fields,
    ...withMaterials(materials),
    file: viewIn(draft, { ...job, figures: { fileId, plateIndex } }).file || job.file,
    askedColours: job.askedColours.flatMap((asked) => {
      const entry = materials[tools.indexOf(asked.tool)];
      return entry ? { ...asked, tool: entry.tool } : [];
    }),
  });
}

/**
 * Makes a job count parts instead of copies once it uses a plate of another size: 3 copies of a plate of 4 become 12
 * parts.
 */
export function countingPartsFor(
  draft: Draft,
  job: JobView,
  { partsPerPlate }: Pick<JobView, 'partsPerPlate'>,
): JobView {
  if (job.parts !== null || partsPerPlate === job.partsPerPlate) return job;
  return { ...job, parts: expectedParts(job, [...draft.printsOf(job.id)]) };
}

/** Gives a job that is assigned to a printer the plate for that printer, so that it reserves what that plate needs. */
export function withPrintersPlate(draft: Draft, job: JobView): JobView {
  const printer = draft.get('printers', job.printer);
  const jobPlate = printer ? chooseJobPlate(job, bestFor(jobPlatesOf(libraryOf(draft), job), printer)) : job;
  if (jobPlate === job || ('member' in jobPlate && jobPlate.member)) return job;
  const next = withJobPlate(draft, countingPartsFor(draft, job, jobPlate), jobPlate);
  return { ...next, copies: Math.min(MAX_COPIES, requiredCopies(next, [...draft.printsOf(job.id)])) };
}

/**
 * Returns the job as it would be printed after a change to its part: with the latest revision of its plate,
 * with another plate, or with none. The caller must recount its copies.
 */
export const withCurrentPlate = (draft: Draft, job: JobView): JobView =>
  withFigures(libraryOf(draft), onCurrentPlate(draft, job));

function onCurrentPlate(draft: Draft, given: JobView): JobView {
  const library = libraryOf(draft);
  // An order's job stays with its item's part, even if the plate that it named has moved to another part.
  const named = given.order === null ? given.namedPlate : null;
  const jobPart = (named && partOf(draft, named, given.part)) ?? findPart(library, given.part);
  const hasNoPlateLeft = given.order === null && !hasMaterialOf(library, jobPart, given);
  const found = (hasNoPlateLeft ? partOf(draft, given, given.part) : undefined) ?? jobPart;
  // A job for an order or for stock stays with its version of the part. Any other job moves to the latest version.
  const part = isOwned(given) ? found : latestVersion(library, found?.id);
  if (part === undefined) return { ...given, part: null, fileId: null, plateIndex: null };
  // When its part is merged, the job remembers its plate, so that it follows that plate if the parts are separated
  // again.
  const isMerged = given.namedPlate === null && part.id !== given.part;
  const entry = entryOf(part, given);
  const origin = entry ?? entryOf(library.parts.get(given.part), given);
  const namedPlate = isMerged && origin ? refOf(origin) : given.namedPlate;
  const job = withFigures(library, { ...given, part: part.id, namedPlate });
  const preferred = entry ?? namedPlate ?? job;
  const fixedColours = job.order === null ? undefined : colourCount(job.materials);
  const plate = defaultPlate(
    library,
    { ...preferred, part: part.id, material: mainMaterial(job.materials) },
    fixedColours,
  );
  if (plate === undefined) return { ...job, fileId: null, plateIndex: null };
  if (isSamePlate(plate, job)) return withPrintersPlate(draft, job);
  // After an import, the files arrive one by one. A PETG job does not take the PLA plate while its own may still come.
  const awaitsFiles = job.fileId === null && part.plates.some(({ fileId }) => !draft.get('files', fileId));
  if (awaitsFiles && !isInMaterial(plate, mainMaterial(job.materials))) return job;
  const isRevision = isSamePlate(plate, latestRevision(part, preferred));
  // A job for an order or for stock always keeps its colours, since those were asked for.
  const keepsColour = isRevision && !isOwned(job) ? hasOwnColour(draft, job) : undefined;
  const jobPlate = toJobPlate(job, inOwnMaterial(library, job, plate), keepsColour);
  return withPrintersPlate(
    draft,
    withJobPlate(draft, isRevision ? job : countingPartsFor(draft, job, jobPlate), jobPlate),
  );
}

/**
 * If a person chose PETG for a job whose plate was sliced for PLA, the job stays PETG on its next single-filament
 * plate.
 */
function inOwnMaterial(library: Library, job: JobView, plate: LibraryPlate): LibraryPlate {
  const slicedFor = job.fileId === null ? mainMaterial(plate.filaments) : materialOf(library, job);
  if (plate.filaments.length > 1 || canBeSameMaterial(slicedFor, mainMaterial(job.materials))) return plate;
  return {
    ...plate,
    filaments: plate.filaments.map((filament) => ({ ...filament, material: job.material })),
  };
}

/**
 * Returns a refusal if the job is open and its file has been deleted, which can happen when an undo reopens a
 * job.
 */
export function checkFilesExist(draft: Draft, job: JobView): Refusal | null {
  const isMissing = job.completedAt === null && job.fileId !== null && !draft.get('files', job.fileId);
  return isMissing ? { code: 'fileDeleted', params: { job: job.id } } : null;
}
