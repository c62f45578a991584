/**
 * Chooses the parts that PrintRaft combines on one mixed plate. See
 * docs/development/orders-and-parts.md#mixed-plates.
 */
import type { BedArea } from '../ejection/reach.ts';
import { canSharePlate, isHeldOrPending } from '../jobs/mixing.ts';
import type { Job, LibraryFile } from '../model.ts';
import { canBeNamed } from '../parts/object-names.ts';
import { findPart, type Library, type LibraryPlate, platesOf } from '../parts/plates.ts';
import { MAX_MIXED_OBJECTS, type Part, type PartModel } from '../parts/schema.ts';
import type { Id } from '../text.ts';
import { footprintOf, meshOf } from './models.ts';
import { GAP_MM, Packing, roomOn, type Size, SMALL_BED } from './packing.ts';

/**
 * The most triangles on one plate, counting every copy. PrusaSlicer needs about a gigabyte of memory for this
 * many.
 */
export const MAX_MIXED_TRIANGLES = 3_000_000;

/** The parts of a job that could go on a mixed plate. */
export type Mixable = Readonly<{
  job: Job;
  part: Part & Readonly<{ model: PartModel }>;
  quantity: number;
  size: Size;
  triangles: number;
  /** The time and filament that these parts take on a plate of their own. */
  ms: number;
  mg: number;
}>;

/** Whether a mixed plate has been sliced for this job and has yet to be printed. */
const hasMixedPlate = ({ plates }: Part, job: Job) =>
  plates.some(({ member }) => member?.state === 'open' && member.jobs.includes(job.id));

/** How many of the waiting parts are left over after full plates, and so can be mixed: of 30 clips at 12 a plate, 6. */
function restOf(slices: readonly LibraryPlate[], waiting: number): number {
  const full = slices.find(({ slice }) => slice?.isFull);
  return full ? waiting % full.quantity : waiting;
}

/**
 * The parts of a job that can be mixed. Null unless the job belongs to an order and may start, and its model
 * has an approved slice of its own with this profile.
 * @param waiting how many parts the job has yet to start
 */
export function mixableOf(library: Library, job: Job, waiting: number, profile: Id): Mixable | null {
  const part = job.order === null || job.completedAt !== null ? undefined : findPart(library, job.part);
  const model = part?.model;
  if (!model || isHeldOrPending(job) || !canBeNamed(part) || hasMixedPlate(part, job)) return null;
  const mesh = meshOf(library, part);
  // A mesh with holes is not mixed, since the slicer repairs only a model that it slices alone.
  if (mesh === null || mesh.isOpen) return null;
  const slices = platesOf(library, part).filter(({ slice }) => slice?.profile === profile);
  const [alone] = slices;
  const quantity = restOf(slices, waiting);
  if (alone === undefined || quantity === 0 || slices.some(({ slice }) => slice?.standsAlone)) return null;
  // An order that accepts any colour must get all its parts in the same colour, so its leftover parts stay off a mixed
  // plate.
  if (quantity < waiting && job.materials.some(({ colourRequired }) => !colourRequired)) return null;
  const share = quantity / alone.quantity;
  return {
    job,
    part: { ...part, model },
    quantity,
    size: footprintOf(mesh, model.settings),
    triangles: mesh.triangles * quantity,
    ms: (alone.plate.estimateSeconds ?? 0) * 1_000 * share,
    mg: alone.filaments.reduce((mg, { weightMg }) => mg + (weightMg ?? 0), 0) * share,
  };
}

export const canMix = (a: Mixable, b: Mixable): boolean =>
  a.part.model.settings.supports === b.part.model.settings.supports &&
  a.part.model.settings.infillPercent === b.part.model.settings.infillPercent &&
  canSharePlate(a.job, b.job);

/** The size of a profile's bed, reduced to the `area` that its self-clearing printers can clear. */
export function bedOf({ plates: [plate] }: LibraryFile, area: BedArea | null): Size {
  const { widthMm, depthMm } = plate?.buildVolume ?? {};
  return {
    width: Math.min(widthMm ?? SMALL_BED.width, area ? area.maxX - area.minX : Infinity),
    depth: Math.min(depthMm ?? SMALL_BED.depth, area ? area.maxY - area.minY : Infinity),
  };
}

export type Limits = Readonly<{
  bed: Size;
  /** When the plate would start, in epoch ms. */
  startAt: number;
  /** When the plate should be finished, such as at closing time. */
  endBy: number;
  /** When the parts reach their orders if the plate ends at `endAt`. */
  readyAt: (endAt: number) => number;
  /** The filament that is available for the plate. */
  mg: number;
}>;

/**
 * Fills a plate in queue order. It stops before a member becomes late or the plate misses `endBy`: with 60
 * minutes left, it takes eight tags of 7 minutes.
 * @returns the members with `lead` first, or `lead` alone if nothing else fits
 */
export function fillPlate(lead: Mixable, queue: Iterable<Mixable>, limits: Limits): Mixable[] {
  const { bed, startAt, readyAt } = limits;
  const packing = new Packing(roomOn(bed, lead.job.materials.length), GAP_MM);
  const members: Mixable[] = [];
  let dueAt = Infinity;
  const total = { ms: 0, mg: 0, objects: 0, triangles: 0 };
  function add(member: Mixable): void {
    const { job, size, quantity, triangles, ms, mg } = member;
    const hasRoom =
      total.objects + quantity <= MAX_MIXED_OBJECTS && total.triangles + triangles <= MAX_MIXED_TRIANGLES;
    if (!hasRoom || members.some(({ part }) => part.id === member.part.id) || !packing.addAll(size, quantity))
      return;
    members.push(member);
    total.ms += ms;
    total.mg += mg;
    total.objects += quantity;
    total.triangles += triangles;
    // The due date of a job that is late in any case does not limit the plate.
    if (job.dueAt !== null && readyAt(startAt + total.ms) <= job.dueAt) dueAt = Math.min(dueAt, job.dueAt);
  }
  add(lead);
  for (const other of members.length > 0 ? queue : []) {
    if (!canMix(lead, other)) continue;
    const endAt = startAt + total.ms + other.ms;
    if (endAt > limits.endBy || readyAt(endAt) > dueAt || total.mg + other.mg > limits.mg) break;
    add(other);
    if (total.objects === MAX_MIXED_OBJECTS) break;
  }
  return members.length > 0 ? members : [lead];
}
