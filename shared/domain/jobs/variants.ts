/** Chooses which of a job's files to print on a printer, and works out what that file needs. */
import { materialFamily } from '../filaments/matching.ts';
import type { PlateFilament } from '../files/metadata.ts';
import { weightOf } from '../files/weight.ts';
import { matchModel } from '../printers/models.ts';
import type { Printer } from '../printers/schema.ts';
import type { AlternateFile, Job, JobMaterial } from './schema.ts';

/** The job fields that differ between its files. */
export type Variant = Pick<
  Job,
  'fileId' | 'plateIndex' | 'printerModel' | 'nozzleUm' | 'estimateSeconds' | 'partsPerPlate' | 'materials'
>;

/** A material as far as a file describes it. */
export type PartialMaterial = Omit<JobMaterial, 'weightMg'> & Readonly<{ weightMg: number | null }>;

function hasNozzle({ nozzlesUm, connection }: Printer, nozzleUm: number | null): boolean {
  const reported = connection?.machine.nozzles.flatMap(({ diameterUm }) => diameterUm ?? []) ?? [];
  const sizes = reported.length > 0 ? reported : nozzlesUm;
  return nozzleUm === null || sizes.length === 0 || sizes.includes(nozzleUm);
}

/** A wrong model is worse than a wrong nozzle, which is worse than a generic profile. */
const PENALTY = { same: 0, accepted: 1, nozzle: 2, other: 4 };

/** Returns the file that suits the printer best, even if none fits. The main file wins a tie. */
export function variantFor(job: Job, printer: Printer): Variant {
  const penalty = ({ printerModel, nozzleUm }: Job | AlternateFile) =>
    PENALTY[matchModel(printerModel, printer)] + (hasNozzle(printer, nozzleUm) ? 0 : PENALTY.nozzle);
  let best: AlternateFile | undefined;
  for (const file of job.alternateFiles) if (penalty(file) < penalty(best ?? job)) best = file;
  return best === undefined ? job : variantOf(job, best);
}

/** Returns the variant that has this plate. If the job no longer has it, the job supplies the rest. */
export function variantWithFile(
  job: Job,
  { fileId, plateIndex }: Pick<Job, 'fileId' | 'plateIndex'>,
): Variant {
  const isSame = (file: Job | AlternateFile) => file.fileId === fileId && file.plateIndex === plateIndex;
  const alternate = isSame(job) ? undefined : job.alternateFiles.find(isSame);
  return alternate === undefined ? { ...job, fileId, plateIndex } : variantOf(job, alternate);
}

/** The job supplies whatever the file does not state. */
function variantOf(job: Job, { filaments, objectCount, ...file }: AlternateFile): Variant {
  const materials = materialsOf(filaments, job.materials);
  return {
    ...file,
    estimateSeconds: file.estimateSeconds ?? job.estimateSeconds,
    partsPerPlate: objectCount ?? job.partsPerPlate,
    materials: materials.length > 0 && materials.every(isComplete) ? materials : job.materials,
  };
}

export const isComplete = (entry: PartialMaterial): entry is JobMaterial =>
  entry.weightMg !== null && (entry.material !== null || entry.spool !== null);

/** The fields of a new print that say what is on its plate. */
export function plateOf(job: Job, printer: Printer) {
  const variant = variantFor(job, printer);
  const { fileId, plateIndex, partsPerPlate, estimateSeconds } = variant;
  return {
    fileId,
    plateIndex,
    parts: partsPerPlate,
    estimateSeconds: variant === job ? null : estimateSeconds,
  };
}

/**
 * Converts a plate's filaments to materials. The slicer's colour is only a preference.
 * @param chosen the job's materials. A filament takes the colour and spool of its counterpart among them, since
 * two files of one part may number their tools differently.
 */
export function materialsOf(
  filaments: readonly PlateFilament[],
  chosen: readonly JobMaterial[] = [],
): PartialMaterial[] {
  const unpaired = new Set(chosen);
  const pair = ({ material }: PlateFilament, accepts: (entry: JobMaterial) => boolean) => {
    const found = [...unpaired].find((entry) => accepts(entry) && canBeSame(material, entry.material));
    if (found !== undefined) unpaired.delete(found);
    return found;
  };
  const byColour = filaments.map((filament) =>
    pair(filament, ({ colour }) => colour !== null && colour === filament.colourHex),
  );
  return filaments.map((filament, position) => {
    const counterpart = byColour[position] ?? pair(filament, () => true);
    const material = counterpart?.material ?? filament.material;
    return {
      tool: filament.tool,
      material,
      colour: counterpart?.colour ?? filament.colourHex,
      colourRequired: counterpart?.colourRequired ?? false,
      weightMg: weightOf(filament, material) ?? counterpart?.weightMg ?? null,
      spool: counterpart?.spool ?? null,
    };
  });
}

const canBeSame = (a: string | null, b: string | null) =>
  a === null || b === null || materialFamily(a) === materialFamily(b);
