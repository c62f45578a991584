/** Chooses which plate of a job's part to print on a printer, and works out what that plate needs. */
import { distinct, lowestBy } from '../../lib/arrays.ts';
import { colourMatches } from '../filaments/matching.ts';
import type { PlateFilament } from '../files/schema.ts';
import { weightOf } from '../files/weight.ts';
import { filePenalty } from '../machines/sliced-for.ts';
import {
  canBeSameMaterial,
  entryOf,
  filamentsOf,
  findPart,
  findPlate,
  isInMaterial,
  type Library,
  type LibraryPlate,
  mainMaterial,
  materialOf,
  platesOf,
  withFile,
} from '../parts/plates.ts';
import { viewJob } from './figures.ts';
import { isSamePlate, type Member, type PartPlate, type PlateRef } from '../parts/schema.ts';
import { madeOf, suiting } from '../parts/stock.ts';
import type { Printer } from '../printers/schema.ts';
import type { Id } from '../text.ts';
import { isOwned, type Job, type JobMaterial, type JobView, waitingParts } from './schema.ts';

/**
 * What a job prints with one of its part's plates. A `JobView` has these fields for the job's own plate, and
 * so is a `JobPlate` too.
 */
export type JobPlate = Pick<
  JobView,
  'fileId' | 'plateIndex' | 'printerModel' | 'nozzleUm' | 'estimateSeconds' | 'partsPerPlate' | 'materials'
> &
  Readonly<{
    /** For each of `materials`, the tool of its counterpart among the job's. Absent if they are the job's own. */
    jobTools?: readonly (number | undefined)[];
    /** Present if the plate is mixed. Its time and materials are then those of all its members. */
    member?: Member;
  }>;

/** A material as far as a file describes it. */
export type PartialMaterial = Omit<JobMaterial, 'weightMg'> & Readonly<{ weightMg: number | null }>;

/**
 * The plates that a job can be printed with: its own, and the other plates of its part in the same material.
 * If the job is for an order or for stock, they must have the same colours too. A job that counts copies gets
 * a plate with another quantity only if neither quantity is a guess.
 */
export const jobPlatesOf = (library: Library, job: Job): JobPlate[] =>
  jobPlatesOfView(library, viewJob(library, job));

export function jobPlatesOfView(library: Library, job: JobView): JobPlate[] {
  const material = mainMaterial(job.materials) ?? materialOf(library, job);
  const part = findPart(library, job.part);
  const isGuess = (plate?: PartPlate) => plate?.quantityFrom === 'guess';
  const isConvertible = (plate: PartPlate) =>
    job.parts !== null ||
    plate.quantity === job.partsPerPlate ||
    !(isGuess(plate) || isGuess(entryOf(part, job)));
  const others = platesOf(library, part).filter(
    (plate) =>
      !isSamePlate(plate, job) &&
      isInMaterial(plate, material) &&
      isConvertible(plate) &&
      (plate.member === undefined || mayStartMixedPlate(plate.member, job)),
  );
  const hasSameColours = ({ materials }: JobPlate) =>
    materials.length + job.materials.length === 2 || suiting(job.materials)(madeOf(materials));
  const jobPlates = others.map((plate) => toPrintedPlate(job, plate));
  const ownPlate = entryOf(part, job)?.member ? jobPlateWithFile(library, job, job) : job;
  return [ownPlate, ...(isOwned(job) ? jobPlates.filter(hasSameColours) : jobPlates)];
}

/** Whether the job may start a mixed plate. */
export const mayStartMixedPlate = ({ state, jobs, heldBy }: Member, job: Pick<Job, 'id'>): boolean =>
  state === 'open' && heldBy === null && jobs.includes(job.id);

/** The library files that a job can be printed from. */
export const fileIdsOf = (library: Library, job: Job): Id[] =>
  distinct(jobPlatesOf(library, job).flatMap(({ fileId }) => fileId ?? []));

/** The plates whose model and nozzle suit the printer best, even if none fits. */
export const bestFor = (jobPlates: readonly JobPlate[], printer: Printer): readonly JobPlate[] =>
  lowestBy(jobPlates, (jobPlate) => filePenalty(jobPlate, printer));

/** One spare part costs as much as printing this many more plates. */
const SPARE_COST = 2;

/**
 * Scores making `parts` with plates like `first`, and the remainder with the best of `all`. Lower is better. For 10
 * parts, one plate of 12 scores 5 (1 plate and 2 spares), and two plates of 5 score 2.
 */
export function plateScore(first: JobPlate, all: readonly JobPlate[], parts: number): number {
  const cost = (wanted: number, { partsPerPlate }: JobPlate) => {
    const plates = Math.ceil(wanted / partsPerPlate);
    return plates + SPARE_COST * (plates * partsPerPlate - wanted);
  };
  const fullPlates = Math.floor(parts / first.partsPerPlate);
  // One full plate fewer is tried too, since another plate may then make the remainder without spares.
  const costs = [fullPlates, fullPlates - 1].flatMap((plates) => {
    const made = Math.min(parts, Math.max(1, plates) * first.partsPerPlate);
    return all.map((last) => cost(made, first) + cost(parts - made, last));
  });
  return Math.min(...costs);
}

/**
 * Chooses among plates that suit a printer equally: by `plateScore`, and then by the time for each part that is still
 * wanted. A job that counts copies keeps its own plate.
 */
export function chooseJobPlate(job: JobView, jobPlates: readonly JobPlate[]): JobPlate {
  if (job.parts === null && jobPlates.includes(job)) return job;
  const parts = Math.max(1, waitingParts(job));
  // A mixed plate is preferred if it makes all of the job's remaining parts, because other jobs count on it.
  const mixed = jobPlates.findLast(({ member, partsPerPlate }) => member && partsPerPlate >= parts);
  if (mixed) return mixed;
  const usable = lowestBy(jobPlates, ({ member }) => Number(member !== undefined));
  const cheapest = lowestBy(usable, (jobPlate) => plateScore(jobPlate, usable, parts));
  const secondsEach = ({ estimateSeconds, partsPerPlate }: JobPlate) =>
    (estimateSeconds ?? Infinity) / Math.min(partsPerPlate, parts);
  return lowestBy(cheapest, secondsEach)[0] ?? job;
}

function plateIn(library: Library, job: Job, plate: PlateRef): LibraryPlate | undefined {
  const entry = entryOf(findPart(library, job.part), plate);
  return entry && withFile(library, entry);
}

/**
 * What the job prints with this plate of a file. If its part no longer has that plate, the job's own figures are used.
 */
export function jobPlateWithFile(library: Library, stored: Job, { fileId, plateIndex }: PlateRef): JobPlate {
  const job = viewJob(library, stored);
  const ref = { fileId, plateIndex };
  const isOwn = isSamePlate(job, ref) && !entryOf(findPart(library, job.part), ref)?.member;
  const plate = isOwn ? undefined : plateIn(library, job, ref);
  return plate === undefined ? { ...job, ...ref } : toPrintedPlate(job, plate);
}

/** Like `toJobPlate`, with all of a mixed plate instead of the job's share. */
function toPrintedPlate(job: JobView, plate: LibraryPlate): JobPlate {
  const { member, file, plateIndex } = plate;
  const whole = member && findPlate(file, plateIndex);
  if (member === undefined || whole === undefined) return toJobPlate(job, plate);
  return { ...toJobPlate(job, { ...plate, plate: whole, filaments: filamentsOf(whole) }), member };
}

/**
 * What the job would print with another plate. A weight or a time that the plate's file does not state is scaled from
 * the job's: 40 g for 4 parts becomes 120 g for 12.
 * @param keepsColour as for `materialsOf`
 */
export function toJobPlate(job: JobView, plate: LibraryPlate, keepsColour?: KeepsColour): JobPlate {
  const { fileId, plateIndex, file, filaments, quantity } = plate;
  const scale = (value: number) => Math.ceil((value * quantity) / job.partsPerPlate);
  const scaled = job.materials.map((entry) => ({ ...entry, weightMg: scale(entry.weightMg) }));
  const materials = materialsOf(filaments, { ...job, materials: scaled }, keepsColour);
  return {
    fileId,
    plateIndex,
    printerModel: file.printerModel,
    nozzleUm: file.nozzleUm,
    estimateSeconds: plate.plate.estimateSeconds ?? (job.estimateSeconds && scale(job.estimateSeconds)),
    partsPerPlate: quantity,
    ...(materials.every(isCompleteMaterial)
      ? { materials, jobTools: counterpartsOf(filaments, job).map((entry) => entry?.tool) }
      : { materials: scaled }),
  };
}

export const isCompleteMaterial = (entry: PartialMaterial): entry is JobMaterial =>
  entry.weightMg !== null && (entry.material !== null || entry.spool !== null);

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

/**
 * The position of the filament for the part's body, which is the one that is used at least twice as much as
 * any other, or -1. A smaller difference may be due to purging.
 */
function bodyOf(filaments: readonly (PlateFilament | PartialMaterial)[]): number {
  const weights = filaments.map((filament) => weightOf({ lengthMm: null, ...filament }, 'PLA') ?? 0);
  return weights.findIndex((weight, n) =>
    weights.every((other, m) => m === n || (weight > 0 && weight >= 2 * other)),
  );
}

/** Each filament's counterpart among the job's materials, since two files of one part may number their tools differently. */
function counterpartsOf(filaments: readonly PlateFilament[], job: Chosen): (JobMaterial | undefined)[] {
  const asked = askedMaterials(job);
  const pairs: (number | undefined)[] = [];
  const tests: ((wanted: string | null, hex: string | null) => boolean)[] = [
    (wanted, hex) => wanted !== null && wanted === hex,
    (wanted, hex) => wanted !== null && hex !== null && colourMatches(wanted, { colour: hex, hex }),
    () => true,
  ];
  // The plate's body is paired with the job's body first, even if the plate has it in the colour of the job's
  // lettering.
  const body = bodyOf(filaments);
  const jobBody = bodyOf(asked);
  const byPosition = filaments.map((filament) =>
    asked.findIndex(({ position }) => position !== undefined && position === filament.position),
  );
  if (!byPosition.includes(-1)) return byPosition.map((found) => job.materials[found]);
  if (body >= 0 && jobBody >= 0 && canBeSameMaterial(mainMaterial(filaments), mainMaterial(asked)))
    pairs[body] = jobBody;
  for (const accepts of tests)
    filaments.forEach((filament, position) => {
      const found = asked.findIndex(
        ({ material, colour }, index) =>
          !pairs.includes(index) &&
          canBeSameMaterial(filament.material, material) &&
          accepts(colour, statedColour(filament)),
      );
      if (found >= 0) pairs[position] ??= found;
    });
  return filaments.map((_, position) => job.materials[pairs[position] ?? -1]);
}

/** For each of a plate's materials, the tool of its counterpart among the job's. */
export const jobToolsOf = ({ jobTools, materials }: JobPlate) =>
  jobTools ?? materials.map(({ tool }) => tool);

type KeepsColour = (entry: JobMaterial) => boolean;

/**
 * Converts a plate's filaments to materials.
 * @param job each filament takes the colour and spool of its counterpart among this job's materials
 * @param keepsColour returns false for a counterpart whose colour the plate's should replace
 */
export function materialsOf(
  filaments: readonly PlateFilament[],
  job: Partial<Chosen> = {},
  keepsColour: KeepsColour = () => true,
): PartialMaterial[] {
  const { materials = [], askedColours = [], anyColour = false } = job;
  const counterparts = counterpartsOf(filaments, { materials, askedColours, anyColour });
  return filaments.map((filament, position) => {
    const counterpart = counterparts[position];
    const material = counterpart?.material ?? filament.material;
    const spool = counterpart?.spool ?? null;
    const kept = counterpart && keepsColour(counterpart) ? counterpart : undefined;
    const colourPosition = kept?.position ?? filament.position;
    const colour = kept ? kept.colour : statedColour(filament);
    return {
      tool: filament.tool,
      material,
      colour,
      colourRequired: kept?.colourRequired ?? (colour !== null && spool === null && !anyColour),
      ...(kept?.otherColours && { otherColours: kept.otherColours }),
      ...(colourPosition !== undefined && { position: colourPosition }),
      weightMg: weightOf(filament, material) ?? counterpart?.weightMg ?? null,
      spool,
    };
  });
}
