/**
 * Fills in a job from library files. Values are copied when a file is chosen, so a finished job keeps them after
 * the file is deleted.
 */
import { z } from 'zod';
import { fullMaterial } from '../filaments/materials.ts';
import { omitUndefined } from '../fields.ts';
import { fileIdsOf } from '../files/handlers.ts';
import type { LibraryFile, Plate, PlateFilament } from '../files/schema.ts';
import { weightOf } from '../files/weight.ts';
import { isSameModel } from '../machines/models.ts';
import { PlateIndex } from '../quantities.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { fileColours } from './colours.ts';
import type { MaterialsInput } from './materials.ts';
import type { AlternateFile, Job, JobMaterial } from './schema.ts';
import { isComplete, materialsOf, type PartialMaterial } from './variants.ts';

export const MAX_ALTERNATE_FILES = 8;

const PlateRef = z.object({ fileId: Id, plateIndex: PlateIndex.optional() });
export type PlateRef = z.output<typeof PlateRef>;
export const AlternateFilesInput = z
  .array(PlateRef)
  .max(MAX_ALTERNATE_FILES, `must be at most ${MAX_ALTERNATE_FILES}`);

/** `ID:PLATE`, as used in forms and CSV cells. */
export const formatPlateRef = ({ fileId, plateIndex }: PlateRef) =>
  plateIndex === undefined ? fileId : `${fileId}:${plateIndex}`;

export function parsePlateRef(text: string): PlateRef | undefined {
  const [, fileId, plate] = /^([0-9a-f]{64}):([1-9]\d{0,5})$/.exec(text) ?? [];
  return fileId === undefined ? undefined : { fileId, plateIndex: Number(plate) };
}

const UNKNOWN_FILAMENT: PlateFilament = {
  tool: 0,
  material: null,
  colourHex: null,
  weightMg: null,
  lengthMm: null,
};
/** A plate's filaments, or one unknown filament if its file lists none. */
export const filamentsOf = ({ filaments }: Plate) => (filaments.length > 0 ? filaments : [UNKNOWN_FILAMENT]);

/** The plate with this number, or the first sliced one. */
export const findPlate = ({ plates }: LibraryFile, plateIndex?: number | null): Plate | undefined =>
  plates.find(({ index }) => index === (plateIndex ?? index));

/** The file's name, with the plate number if it has several: `box.gcode.3mf #2`. */
export const plateName = ({ name, plates }: LibraryFile, plateIndex: number): string =>
  plates.length > 1 ? `${name} #${plateIndex}` : name;

/** The job fields that a plate provides. There is at least one material, but its name and weight may be null. */
export function jobFromFile(file: LibraryFile, plate: Plate, anyColour = false) {
  return {
    file: plateName(file, plate.index),
    fileId: file.id,
    plateIndex: plate.index,
    printerModel: file.printerModel,
    nozzleUm: file.nozzleUm,
    estimateSeconds: plate.estimateSeconds,
    partsPerPlate: plate.objectCount ?? 1,
    materials: materialsOf(filamentsOf(plate), { anyColour }),
  };
}

/** The fields that `job.create` needs in addition to this plate. A length gives the weight once the material is known. */
export const missingFromPlate = (plate: Plate) => missingFrom(materialsOf(filamentsOf(plate)), plate);

function missingFrom(
  materials: readonly PartialMaterial[],
  { filaments }: Plate,
): ('material' | 'weightMg')[] {
  const lacksMaterial = ({ material, spool }: PartialMaterial) => material === null && spool === null;
  const lacksWeight = (entry: PartialMaterial, position: number) =>
    entry.weightMg === null &&
    !(lacksMaterial(entry) && weightOf(filaments[position] ?? UNKNOWN_FILAMENT, 'PLA'));
  return [
    ...(materials.some(lacksMaterial) ? (['material'] as const) : []),
    ...(materials.some(lacksWeight) ? (['weightMg'] as const) : []),
  ];
}

/** The job fields of a create or edit command. */
type Body = Partial<Omit<Job, 'materials' | 'alternateFiles'>> &
  Readonly<{ materials?: z.output<typeof MaterialsInput>; alternateFiles?: readonly PlateRef[] }>;
type Resolved = Omit<Body, 'alternateFiles'> & Partial<Pick<Job, 'alternateFiles'>>;

/**
 * Completes a command with what its files say. Fields in the command win.
 * @param job the job being edited, if any. It is filled in again only if its file or plate changes.
 */
export function resolveFiles(
  draft: Draft,
  { alternateFiles: refs, ...body }: Body,
  job?: Job,
): Resolved | Refusal {
  const main = resolveMainFile(draft, body, job);
  if ('code' in main) return main;
  const alternateFiles = refs === undefined ? (job?.alternateFiles ?? []) : resolveAlternates(draft, refs);
  if ('code' in alternateFiles) return alternateFiles;
  const { printerModel = job?.printerModel ?? null, nozzleUm = job?.nozzleUm ?? null } = main;
  return checkOnePerModel([{ printerModel, nozzleUm }, ...alternateFiles]) ?? { ...main, alternateFiles };
}

function resolveMainFile(draft: Draft, body: Resolved, job?: Job): Resolved | Refusal {
  const { fileId = job?.fileId ?? null, plateIndex = null } = body;
  if (fileId === null) {
    if (plateIndex !== null) return { code: 'noFile', params: {} };
    return job?.fileId ? { ...body, plateIndex: null, printerModel: body.printerModel ?? null } : body;
  }
  if (fileId === job?.fileId && (plateIndex ?? job.plateIndex) === job.plateIndex)
    return { ...body, plateIndex: job.plateIndex };
  const found = lookUp(draft, fileId, plateIndex);
  if ('code' in found) return found;
  const { file, plate } = found;
  const filled = { ...jobFromFile(file, plate), ...omitUndefined(body), plateIndex: plate.index };
  if (body.materials !== undefined) {
    const withTools = body.materials.map((entry, n) => ({
      ...entry,
      tool: entry.tool ?? plate.filaments[n]?.tool,
    }));
    const isValid = new Set(withTools.map(({ tool }, n) => tool ?? n)).size === withTools.length;
    return { ...filled, materials: isValid ? withTools : body.materials };
  }
  const materials = completeMaterials(draft, plate, body, job);
  if (!materials.every(isComplete))
    return { code: 'fileIncomplete', params: { file: file.name, missing: missingFrom(materials, plate) } };
  // Once `material` has filled the gaps, it need not agree with the first material too.
  const fillsGaps = filamentsOf(plate).some(({ material }) => material === null);
  return { ...filled, materials, material: fillsGaps ? undefined : body.material };
}

/** Applies the one-material shorthand. With several filaments, `material` only names those that the file does not. */
function completeMaterials(draft: Draft, plate: Plate, body: Body, job?: Job): PartialMaterial[] {
  const old = job === undefined ? [] : withoutFileColours(draft, job);
  const filaments = filamentsOf(plate);
  const spool = draft.get('spools', body.spool ?? old[0]?.spool ?? '');
  const assigned = spool && draft.get('filaments', spool.filament);
  const fallback = body.material ?? (assigned && fullMaterial(assigned)) ?? null;
  const only: Body = filaments.length === 1 ? body : {};
  return materialsOf(
    filaments.map((filament) => ({ ...filament, material: only.material ?? filament.material ?? fallback })),
    { materials: old, anyColour: job?.anyColour ?? draft.settings.anyColour },
  ).map((entry) => ({
    ...entry,
    material: only.material ?? entry.material,
    weightMg: only.weightMg ?? entry.weightMg,
    spool: only.spool ?? entry.spool,
    ...(only.colour && { colour: only.colour, colourRequired: true }),
  }));
}

/** A person's colours, and those of the copies so far, outlive a change of file. The old file's do not. */
function withoutFileColours(draft: Draft, job: Job): JobMaterial[] {
  const stated = fileColours(draft, job);
  return job.materials.map((entry) => {
    const isKept = job.askedColours.some(({ tool }) => tool === entry.tool);
    return entry.colour === stated.get(entry.tool) && !isKept ? { ...entry, colour: null } : entry;
  });
}

function lookUp(
  draft: Draft,
  id: Id,
  plateIndex?: number | null,
): { file: LibraryFile; plate: Plate } | Refusal {
  const file = draft.get('files', id);
  if (file === undefined) return { code: 'notFound', params: { kind: 'file', id } };
  const plate = findPlate(file, plateIndex);
  if (plate !== undefined) return { file, plate };
  return { code: 'noSuchPlate', params: { file: file.name, plates: file.plates.map(({ index }) => index) } };
}

function resolveAlternates(draft: Draft, refs: readonly PlateRef[]): AlternateFile[] | Refusal {
  const files: AlternateFile[] = [];
  for (const { fileId, plateIndex } of refs) {
    const found = lookUp(draft, fileId, plateIndex);
    if ('code' in found) return found;
    const { printerModel, nozzleUm } = found.file;
    const { index, estimateSeconds, objectCount, filaments } = found.plate;
    files.push({
      fileId,
      plateIndex: index,
      printerModel,
      nozzleUm,
      estimateSeconds,
      objectCount,
      filaments,
    });
  }
  return files;
}

/** A second file for the same model and nozzle would never be chosen. */
function checkOnePerModel(files: readonly Pick<Job, 'printerModel' | 'nozzleUm'>[]): Refusal | null {
  const isRepeated = files.some((file, position) =>
    files
      .slice(0, position)
      .some(
        ({ printerModel, nozzleUm }) =>
          nozzleUm === file.nozzleUm && isSameModel(printerModel ?? '', file.printerModel ?? ''),
      ),
  );
  return isRepeated ? { code: 'duplicateModel', params: {} } : null;
}

type FileFields = Pick<Job, 'fileId' | 'plateIndex' | 'alternateFiles'>;

/** The job's references to files that are still in the library. */
export function withoutDeletedFiles(
  draft: Draft,
  { fileId, plateIndex, alternateFiles }: FileFields,
): FileFields {
  const exists = (id: Id | null) => id !== null && draft.get('files', id) !== undefined;
  return {
    ...(exists(fileId) ? { fileId, plateIndex } : { fileId: null, plateIndex: null }),
    alternateFiles: alternateFiles.filter((file) => exists(file.fileId)),
  };
}

/** Returns a refusal if the job is open and one of its files has been deleted, which an undo could bring about. */
export function checkFilesExist(draft: Draft, job: Job): Refusal | null {
  const isMissing = job.completedAt === null && fileIdsOf(job).some((id) => !draft.get('files', id));
  return isMissing ? { code: 'fileDeleted', params: { job: job.id } } : null;
}
