/** Chooses which of a job's files to print on a printer, and works out what that file needs. */
import { colourMatches, materialFamily } from '../filaments/matching.ts';
import type { PlateFilament } from '../files/schema.ts';
import { weightOf } from '../files/weight.ts';
import { filePenalty } from '../machines/sliced-for.ts';
import type { Printer } from '../printers/schema.ts';
import type { AlternateFile, Job, JobMaterial } from './schema.ts';

/** The job fields that differ between its files. */
export type Variant = Pick<
  Job,
  'fileId' | 'plateIndex' | 'printerModel' | 'nozzleUm' | 'estimateSeconds' | 'partsPerPlate' | 'materials'
>;

/** A material as far as a file describes it. */
export type PartialMaterial = Omit<JobMaterial, 'weightMg'> & Readonly<{ weightMg: number | null }>;

/** Returns the file that suits the printer best, even if none fits. The main file wins a tie. */
export function variantFor(job: Job, printer: Printer): Variant {
  let best: AlternateFile | undefined;
  for (const file of job.alternateFiles)
    if (filePenalty(file, printer) < filePenalty(best ?? job, printer)) best = file;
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

/** Builds the variant for an alternate file. The job supplies whatever the file does not state. */
function variantOf(job: Job, { filaments, objectCount, ...file }: AlternateFile): Variant {
  const materials = materialsOf(filaments, job);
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

/** The colour that somebody chose for a filament. A slicer's default counts as none. */
export const statedColour = ({ colourHex, defaultColour }: PlateFilament): string | null =>
  defaultColour ? null : colourHex;

/** The job's materials with the colours that they had before a copy decided them. */
export const askedMaterials = ({
  materials,
  askedColours,
}: Pick<Job, 'materials' | 'askedColours'>): readonly JobMaterial[] =>
  materials.map((entry) => {
    const asked = askedColours.find(({ tool }) => tool === entry.tool);
    return asked ? { ...entry, colour: asked.colour, colourRequired: asked.colourRequired } : entry;
  });

type Chosen = Pick<Job, 'materials' | 'askedColours' | 'anyColour'>;

/** Each filament's counterpart among the job's materials, since two files of one part may number their tools differently. */
function counterpartsOf(filaments: readonly PlateFilament[], job: Chosen): (JobMaterial | undefined)[] {
  const asked = askedMaterials(job);
  const pairs: (number | undefined)[] = [];
  const tests: ((wanted: string | null, hex: string | null) => boolean)[] = [
    (wanted, hex) => wanted !== null && wanted === hex,
    (wanted, hex) => wanted !== null && hex !== null && colourMatches(wanted, { colour: hex, hex }),
    () => true,
  ];
  for (const accepts of tests)
    filaments.forEach((filament, position) => {
      const found = asked.findIndex(
        ({ material, colour }, index) =>
          !pairs.includes(index) &&
          canBeSame(filament.material, material) &&
          accepts(colour, statedColour(filament)),
      );
      if (found >= 0) pairs[position] ??= found;
    });
  return filaments.map((_, position) => job.materials[pairs[position] ?? -1]);
}

/** For each of a variant's materials, the tool of its counterpart among the job's. */
export function jobToolsOf(job: Job, { fileId, plateIndex, materials }: Variant): (number | undefined)[] {
  const file = job.alternateFiles.find((one) => one.fileId === fileId && one.plateIndex === plateIndex);
  const isOwn = file === undefined || materials === job.materials;
  return (isOwn ? materials : counterpartsOf(file.filaments, job)).map((entry) => entry?.tool);
}

/**
 * Converts a plate's filaments to materials.
 * @param job a filament takes the colour and spool of its counterpart among the job's materials
 */
export function materialsOf(
  filaments: readonly PlateFilament[],
  job: Partial<Chosen> = {},
): PartialMaterial[] {
  const { materials = [], askedColours = [], anyColour = false } = job;
  const counterparts = counterpartsOf(filaments, { materials, askedColours, anyColour });
  return filaments.map((filament, position) => {
    const counterpart = counterparts[position];
    const material = counterpart?.material ?? filament.material;
    const spool = counterpart?.spool ?? null;
    const colour = counterpart?.colour ?? statedColour(filament);
    return {
      tool: filament.tool,
      material,
      colour,
      colourRequired: counterpart?.colour
        ? counterpart.colourRequired
        : colour !== null && spool === null && !anyColour,
      weightMg: weightOf(filament, material) ?? counterpart?.weightMg ?? null,
      spool,
    };
  });
}

const canBeSame = (a: string | null, b: string | null) =>
  a === null || b === null || materialFamily(a) === materialFamily(b);
