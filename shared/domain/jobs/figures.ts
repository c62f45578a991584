/** Computes a job's name and figures from its part and its plate. The job stores only what differs from them. */
import { sumBy } from '../../lib/arrays.ts';
import type { LibraryFile } from '../files/schema.ts';
import {
  entryOf,
  fileAsKnownTo,
  findPart,
  findPlate,
  type Library,
  libraryOf,
  shareOf,
} from '../parts/plates.ts';
import type { Part, PlateRef } from '../parts/schema.ts';
import type { Draft } from '../state/draft.ts';
import { FIGURES, type Figures, type Job, type JobMaterial, type JobView, plateOf } from './schema.ts';

/** The file's name, with the plate number if it has several: `box.gcode.3mf #2`. */
export const plateName = ({ name, plates }: LibraryFile, plateIndex: number): string =>
  plates.length > 1 ? `${name} #${plateIndex}` : name;

/** The total weight of the materials, and the material, colour and spool of the first. */
export function summariseMaterials(materials: readonly JobMaterial[]) {
  const { material = null, colour = null, spool = null } = materials[0] ?? {};
  return { weightMg: sumBy(materials, 'weightMg'), material, colour, spool };
}

/** What the library says of a plate. */
function libraryFigures(part: Part | undefined, file: LibraryFile | undefined, ref: PlateRef) {
  const plate = file && findPlate(file, ref.plateIndex);
  return {
    file: file ? plateName(fileAsKnownTo(part, entryOf(part, ref), file), ref.plateIndex ?? 1) : '',
    fileId: null,
    plateIndex: null,
    printerModel: file?.printerModel ?? null,
    nozzleUm: file?.nozzleUm ?? null,
    estimateSeconds: shareOf(entryOf(part, ref), plate?.estimateSeconds ?? null),
    partsPerPlate: entryOf(part, ref)?.quantity ?? 1,
    widthMm: null,
    depthMm: null,
    heightMm: null,
  };
}

type Viewed = Readonly<{ part: Part | undefined; file: LibraryFile | undefined; view: JobView }>;

/**
 * Caches each job's view. Records are immutable, so it holds while the job, its part and its file are the same objects.
 */
const views = new WeakMap<Job, Viewed>();

/**
 * The job with its name, its plate's figures and the summary of its materials. The result keeps its identity while its
 * values stay the same.
 */
export function viewJob(library: Library, job: Job): JobView;
export function viewJob(library: Library, job: Job | undefined): JobView | undefined;
export function viewJob(library: Library, job: Job | undefined): JobView | undefined {
  if (job === undefined) return undefined;
  const part = findPart(library, job.part);
  const file = library.files.get(job.figures.fileId);
  const last = views.get(job);
  if (last !== undefined && last.part === part && last.file === file) return last.view;
  const figures = { ...libraryFigures(part, file, plateOf(job)), ...job.figures };
  const added = {
    ...figures,
    name: part?.name ?? figures.name ?? figures.file,
    ...summariseMaterials(job.materials),
  };
  const known = last?.view ?? (job as JobView);
  const isSame = Object.entries(added).every(([name, value]) => known[name as keyof JobView] === value);
  const view = isSame ? known : { ...job, ...added };
  views.set(job, { part, file, view });
  return view;
}

/** Like `viewJob`, in a draft. */
export function viewIn(draft: Draft, job: Job): JobView;
export function viewIn(draft: Draft, job: Job | undefined): JobView | undefined;
export function viewIn(draft: Draft, job: Job | undefined): JobView | undefined {
  return viewJob(libraryOf(draft), job);
}

/**
 * Makes a job store the figures that `view` shows. An open job stores only those that differ from its plate's. An ended
 * job stores all, so that they survive the deletion of its file.
 */
export function withFigures(library: Library, view: JobView): JobView {
  const part = findPart(library, view.part);
  const computed: Figures = {
    ...libraryFigures(part, library.files.get(view.fileId), view),
    name: part ? view.name : view.file,
    // `partsPerPlate` is stored on the part's plate, so it never counts as differing.
    ...(entryOf(part, view) && { partsPerPlate: view.partsPerPlate }),
  };
  const isFixed = view.completedAt !== null && (view.part ?? view.fileId) !== null;
  const figures = figuresIn(view, (name) => isFixed || view[name] !== computed[name]);
  return viewJob(library, { ...view, figures });
}

/** The view's figures, as a job stores them. */
export const figuresIn = (
  view: Figures,
  isKept: (name: keyof Figures) => boolean = () => true,
): Job['figures'] => Object.fromEntries(FIGURES.filter(isKept).map((name) => [name, view[name]]));

/**
 * Returns a record of any table in the form that reads, exports and the activity log use. Only jobs differ
 * from their stored form.
 */
export const viewRecord = <R extends object | undefined>(library: Library, table: string, record: R): R =>
  table === 'jobs' ? (viewJob(library, record as Job | undefined) as R) : record;
