/**
 * Works out what has to be sliced from the requests, orders, jobs and minimum stock. No queue of tasks is stored, so
 * none can go stale.
 */
import { distinct, distinctBy } from '../../lib/arrays.ts';
import { isSameValue } from '../canonical.ts';
import { type BedArea, clearedArea } from '../ejection/reach.ts';
import { isExperimental, isSlicerTooNew, neededVersion, SLICER_FACTS, slicerOf } from '../files/profiles.ts';
import type { LibraryFile } from '../files/schema.ts';
import { plateOf, waitingParts } from '../jobs/schema.ts';
import { fitsFile } from '../machines/sliced-for.ts';
import type { Job, Order, Part, Printer, Shop } from '../model.ts';
import { type OrderItem, partsToSlice } from '../orders/schema.ts';
import { viewJob } from '../jobs/figures.ts';
import { keepsStock } from '../catalogue/stocked.ts';
import { minimumsOf } from '../inventory/stock.ts';
import { setupOf } from '../parts/profiles.ts';
import {
  awaitsSlicing,
  defaultPlate,
  findPart,
  isInMaterial,
  type Library,
  type LibraryPlate,
  mainMaterial,
  withFile,
} from '../parts/plates.ts';
import {
  awaitsFile,
  awaitsReview,
  isOutdated,
  MAX_PART_PLATES,
  type PartChoice,
  type PartModel,
  type PartPlate,
  sourceOf,
} from '../parts/schema.ts';
import { isSameSetup } from '../parts/suggestions.ts';
import { type Id, inIdOrder } from '../text.ts';
import { doubtAbout, meshOf } from './models.ts';
import { attemptFor, hasFailed, type MixRequest, type SlicingState, type TaskKey } from './schema.ts';
import { canMix, type Mixable, mixableOf } from './mixing.ts';
import { bestReadiness, hasSlicer, type IsOnline, type SlicerReadiness } from './workstations.ts';

/** The most copies on one plate. PrusaSlicer takes minutes to arrange many more. */
const MAX_PLATE_COPIES = 100;

export type ModelPart = Part & Readonly<{ model: PartModel }>;
export const hasModel = (part: Part | undefined): part is ModelPart => Boolean(part?.model);

/**
 * How many parts are wanted of a model. `material` is null if any will do. `isRequest` means that a person
 * only wants to see the slice, as for a quote.
 */
export type Demand = Readonly<{
  part: ModelPart;
  material: string | null;
  quantity: number;
  order?: Order;
  isRequest?: true;
}>;

/** Whether a job can use a newly sliced plate. A job for a number of copies of one plate cannot. */
const takesAnyPlate = (job: Job) => job.parts !== null || plateOf(job).fileId === null;

/**
 * Everything that is wanted of the shop's models. Requests come first, because someone is waiting at the screen for
 * them.
 */
export function demandsOf(shop: Shop): Demand[] {
  if (![...shop.parts.values()].some(hasModel)) return [];
  const demands: Demand[] = [];
  const add = (id: Id | null, demand: Omit<Demand, 'part'>) => {
    const part = findPart(shop, id);
    if (hasModel(part) && demand.quantity > 0) demands.push({ ...demand, part });
  };
  for (const { id, requests } of shop.slicings.values())
    for (const { material, quantity } of requests) add(id, { material, quantity, isRequest: true });
  const orders = [...shop.orders.values()].filter(({ state }) => state === 'open');
  for (const order of orders.sort((a, b) => b.priority - a.priority || a.createdAt - b.createdAt))
    for (const item of order.items)
      add(item.part, { material: item.material, quantity: partsToSlice(order, item), order });
  for (const job of shop.jobs.values())
    if (job.completedAt === null && takesAnyPlate(job))
      add(job.part, {
        material: mainMaterial(job.materials),
        quantity: waitingParts(viewJob(shop, job)),
        order: shop.orders.get(job.order),
      });
  const products = [...shop.products.values()].filter(keepsStock);
  const stocked = distinct(products.flatMap(({ parts }) => parts.map(({ part }) => part)));
  for (const id of stocked.filter((part) => hasModel(shop.parts.get(part))))
    for (const { choice, quantity } of minimumsOf(shop, id, products).values())
      if (awaitsSlicing(shop, choice)) add(id, { material: choice.material, quantity });
  return demands;
}

/** Every profile, the oldest file first. */
export const profilesOf = ({ files }: Pick<Shop, 'files'>): LibraryFile[] =>
  [...files.values()]
    .filter(({ profile }) => profile !== null)
    .sort((a, b) => a.createdAt - b.createdAt || inIdOrder(a, b));

type Records = Pick<Shop, 'parts' | 'files' | 'printers' | 'slicings' | 'slicers'>;
type Wanted = Pick<Demand, 'part' | 'material'>;

/** The material for a model if nobody names one: that of its plates, or else of the first profile. Null without either. */
export function usualMaterial(
  shop: Pick<Shop, 'parts' | 'files'>,
  part: Part,
  [first] = profilesOf(shop),
): string | null {
  const usual =
    defaultPlate(shop, { part: part.id }) ?? slicesToReview(shop, part)[0] ?? (first && setupOf(first));
  return mainMaterial(usual?.filaments ?? []);
}

/** How many bodies a model has. Its profile needs a filament for each. */
const bodiesOf = (shop: Records, part: Part) => meshOf(shop, part)?.bodies?.length ?? 1;

/**
 * The profiles that suit a demand's material and bodies. If some of them fit the shop's printers, only those.
 */
function profilesFor(shop: Records, { part, material }: Wanted, all = profilesOf(shop)): LibraryFile[] {
  if (part.model.withdrawn) return [];
  const chosen = material ?? usualMaterial(shop, part, all);
  const profiles = all.filter(
    (file) =>
      setupOf(file).filaments.length === bodiesOf(shop, part) &&
      isInMaterial(setupOf(file), chosen) &&
      !isSlicerTooNew(slicerOf(file), file.slicerVersion),
  );
  const printers = [...shop.printers.values()].filter(({ retired }) => !retired);
  const fitting = profiles.filter((file) => printers.some((printer) => fitsFile(file, printer)));
  return fitting.length > 0 ? fitting : profiles;
}

export const slicesToReview = (library: Library, part: Part): LibraryPlate[] =>
  part.plates.flatMap((entry) => (awaitsReview(part, entry) ? (withFile(library, entry) ?? []) : []));

/** Whether a model has been sliced in this material, and waits only for approval. */
const hasSliceToReview = (
  library: Library,
  { part: id, material }: Pick<PartChoice, 'part' | 'material'>,
) => {
  const part = findPart(library, id);
  return part !== undefined && slicesToReview(library, part).some((plate) => isInMaterial(plate, material));
};

/**
 * The first step that the items in `among` wait for (a file, slicing or approval), and the items that wait
 * for it. Null if none waits for a plate.
 */
export function slicingStep(library: Library, order: Order, among: readonly OrderItem[]) {
  const waiting = among.filter((item) => partsToSlice(order, item) > 0);
  const unfilled = waiting.filter(({ part }) => awaitsFile(library.parts.get(part)));
  if (unfilled.length > 0) return { code: 'toFill', items: unfilled } as const;
  const items = waiting.filter((item) => !hasSliceToReview(library, item));
  if (items.length > 0) return { code: 'toSlice', items } as const;
  return waiting.length > 0 ? ({ code: 'toReview', items: waiting } as const) : null;
}

/**
 * One run of a slicer: a plate of up to `copies` within `area`. If `profile` is null, it converts a STEP file
 * instead.
 */
export type Task = Readonly<{
  part: ModelPart;
  profile: LibraryFile | null;
  copies: number;
  area: BedArea | null;
  /** For a mixed plate, the jobs on it. The first is the one for `part`. */
  members?: readonly Mixable[];
}>;

/** The area that two printers both clear. If they have none in common, the first printer's area. */
function overlap(a: BedArea, b: BedArea): BedArea {
  const minX = Math.max(a.minX, b.minX);
  const maxX = Math.min(a.maxX, b.maxX);
  const minY = Math.max(a.minY, b.minY);
  const maxY = Math.min(a.maxY, b.maxY);
  return minX < maxX && minY < maxY ? { minX, maxX, minY, maxY } : a;
}

/**
 * The area that all self-clearing printers which suit a profile can clear, since any of them may get its
 * plates. Null for the whole bed.
 */
export function areaFor({ printers }: Pick<Shop, 'printers'>, profile: LibraryFile): BedArea | null {
  const [first, ...others] = [...printers.values()]
    .filter((printer) => printer.selfClearing && !printer.retired && fitsFile(profile, printer))
    .sort(inIdOrder)
    .flatMap((printer) => clearedArea(printer, profile) ?? []);
  return first ? others.reduce(overlap, first) : null;
}

/**
 * Whether a plate was sliced for this area. An automatic slice that was made for another area, or never
 * checked, is replaced when it is next wanted. A person's own slice always passes.
 */
export const keepsTo = ({ slice }: PartPlate, area: BedArea | null): boolean =>
  slice === undefined || (slice.area !== undefined && isSameValue(slice.area, area));

/** The plates that are in use for the printers and the material of a profile. */
export const platesLike = (library: Library, part: Part, profile: LibraryFile): LibraryPlate[] =>
  part.plates
    .flatMap((entry) =>
      entry.replacedBy || entry.member || isOutdated(part, entry) ? [] : (withFile(library, entry) ?? []),
    )
    .filter((plate) => plate.slice?.profile === profile.id || isSameSetup(plate, setupOf(profile)));

/**
 * How many copies a new plate with this profile should have, or null if none is needed, as when a person has sliced
 * one. With 30 clips wanted and 12 on a full plate, the answer is 12. Once only 6 are wanted, it is 6.
 */
function copiesFor(
  shop: Records,
  { part, quantity, isRequest }: Demand,
  profile: LibraryFile,
): number | null {
  const area = areaFor(shop, profile);
  // A request prints nothing, so a plate for any area will do.
  const plates = platesLike(shop, part, profile).filter((plate) => isRequest ?? keepsTo(plate, area));
  const capacities = plates.flatMap((plate) => (plate.slice?.isFull ? plate.quantity : []));
  const copies = Math.min(quantity, MAX_PLATE_COPIES, ...capacities);
  const hasRoom = part.plates.filter(({ member }) => !member).length < MAX_PART_PLATES / 2;
  return plates.some((plate) => !plate.slice || plate.quantity === copies || !hasRoom) ? null : copies;
}

export const keyOf = ({ part, profile, members }: Pick<Task, 'part' | 'profile' | 'members'>): TaskKey => ({
  ...(members && { isMix: true }),
  part: part.id,
  profile: profile?.id ?? null,
  source: sourceOf(part.model),
});

const attemptAt = (shop: Pick<Shop, 'slicings'>, task: Pick<Task, 'part' | 'profile'>) =>
  attemptFor(shop, keyOf(task));

/**
 * The jobs of a mix request that still wait for the same number of parts. Empty unless they include its first job and
 * at least one more.
 */
export function membersOfMix(
  shop: Pick<Shop, 'parts' | 'files' | 'jobs'>,
  { profile, members }: MixRequest,
): Mixable[] {
  const [lead, ...others] = members.map(({ job: id, quantity }) => {
    const job = shop.jobs.get(id);
    const mixable = job && mixableOf(shop, job, waitingParts(viewJob(shop, job)), profile);
    return mixable?.quantity === quantity ? mixable : undefined;
  });
  const alike = others.flatMap((other) => (lead && other && canMix(lead, other) ? other : []));
  return lead && alike.length > 0 ? [lead, ...alike] : [];
}

const mixTasksOf = (shop: Shop): Task[] =>
  [...shop.slicings.values()].flatMap(({ mix }) => {
    const profile = shop.files.get(mix?.profile);
    const members = mix && !mix.hasFailed && profile?.profile ? membersOfMix(shop, mix) : [];
    const [lead] = members;
    return lead && profile
      ? { part: lead.part, profile, copies: lead.quantity, area: areaFor(shop, profile), members }
      : [];
  });

/** What can be sliced now, the most urgent first. Tasks that have failed are left out. */
export function tasksOf(shop: Shop): Task[] {
  const conversions = [...shop.parts.values()]
    .filter(hasModel)
    .filter((part) => shop.files.has(part.model.fileId) && meshOf(shop, part) === null)
    .map((part) => ({ part, profile: null, copies: 1, area: null }));
  const profiles = profilesOf(shop);
  const demands = distinctBy(demandsOf(shop), ({ part, material, quantity, isRequest }) =>
    [part.id, material, quantity, isRequest].join(),
  );
  const plates = demands.flatMap((demand) =>
    (meshOf(shop, demand.part) ? profilesFor(shop, demand, profiles) : []).flatMap((profile) => {
      const copies = copiesFor(shop, demand, profile);
      return copies === null ? [] : { part: demand.part, profile, copies, area: areaFor(shop, profile) };
    }),
  );
  const tasks = distinctBy<Task>(
    [...mixTasksOf(shop), ...conversions, ...plates],
    ({ part, profile }) => `${part.id}/${profile?.id}`,
  );
  return tasks.filter((task) => !hasFailed(attemptAt(shop, task)));
}

/**
 * The profiles with which a plate for this demand is still to be sliced. A profile drops out once the plate exists, the
 * attempt has a problem, or no workstation that could slice with it is online.
 */
const pendingProfiles = (shop: Records, demand: Demand, isOnline: IsOnline) =>
  (meshOf(shop, demand.part) ? profilesFor(shop, demand) : []).filter(
    (profile) =>
      copiesFor(shop, demand, profile) !== null &&
      !attemptAt(shop, { part: demand.part, profile })?.problem &&
      hasSlicer(shop, profile, isOnline),
  );

/** Whether a printer will get a plate that suits this many of a job's parts. */
export function isPlateComing(
  shop: Records,
  job: Job,
  quantity: number,
  printer: Printer,
  isOnline: IsOnline,
): boolean {
  const part = findPart(shop, job.part);
  if (!hasModel(part) || !takesAnyPlate(job)) return false;
  const demand = { part, material: mainMaterial(job.materials), quantity };
  return pendingProfiles(shop, demand, isOnline).some((profile) => fitsFile(profile, printer));
}

/**
 * Says what a model waits for. Null once it has a plate in the material, and no other is being sliced or waits for approval.
 * @param isOnline whether the workstation with this id can be reached
 */
export function slicingState(
  shop: Shop,
  wanted: Wanted & Partial<Demand>,
  isOnline: IsOnline,
): SlicingState | null {
  const { part, material, quantity } = wanted;
  if (hasSliceToReview(shop, { part: part.id, material })) {
    const isUnproven = slicesToReview(shop, part).some(({ slice }) => slice?.isUnproven);
    const doubt = doubtAbout(meshOf(shop, part), part.model.settings);
    return { code: 'review', doubt: doubt ?? (isUnproven ? 'unproven' : undefined) };
  }
  const isPending = quantity && pendingProfiles(shop, { ...wanted, quantity }, isOnline).length > 0;
  if (!isPending && !awaitsSlicing(shop, { part: part.id, material })) return null;
  if (part.model.withdrawn) return { code: 'failed', problem: { code: 'oldModel', detail: '' } };
  // A part that was imported from a full export may not have its files yet.
  if (!shop.files.has(part.model.fileId)) return { code: 'failed', problem: { code: 'noFile', detail: '' } };
  const profiles = profilesFor(shop, wanted);
  if (profiles.length === 0)
    return { code: 'noProfile', ...(bodiesOf(shop, part) > 1 && { colours: bodiesOf(shop, part) }) };
  const steps = (meshOf(shop, part) ? profiles : [null]).map((profile) => ({
    ...attemptAt(shop, { part, profile }),
    file: profile,
  }));
  const stepsWithoutProblem = steps
    .filter(({ problem }) => !problem)
    .map((step) => ({ ...step, readiness: bestReadiness(shop, step.file, isOnline) }));
  if (
    stepsWithoutProblem.some(
      ({ readiness }) => readiness.code === 'ready' || (readiness.code === 'untested' && !readiness.problem),
    )
  )
    return { code: 'slicing', percent: Math.max(...stepsWithoutProblem.map(({ percent = 0 }) => percent)) };
  // If a new profile failed its test, the profile that it was to replace is still in the list. That older
  // profile's problem is reported first.
  const failed = steps.find(({ problem }) => problem);
  const next =
    stepsWithoutProblem.find(({ readiness }) => readiness.code !== 'failed') ??
    (failed ? undefined : stepsWithoutProblem[0]);
  if (next) return stateWithout(next.file, next.readiness);
  return failed?.problem
    ? {
        code: 'failed',
        problem: failed.problem,
        ...(failed.problem.report && failed.file && { profile: failed.file.id }),
      }
    : null;
}

/** Why no workstation slices with a profile. */
function stateWithout(profile: LibraryFile | null, readiness: SlicerReadiness): SlicingState {
  const slicer = slicerOf(profile);
  if ('problem' in readiness && readiness.problem && profile)
    return { code: 'failed', problem: readiness.problem, profile: profile.id, isTest: true };
  if (profile === null)
    return { code: 'noSlicer', slicer, version: SLICER_FACTS[slicer].newest ?? null, isStep: true };
  if (readiness.code !== 'wrongVersion')
    return { code: 'noSlicer', slicer, version: isExperimental(profile) ? neededVersion(profile) : null };
  return isSlicerTooNew(slicer, readiness.version)
    ? { code: 'noSlicer', slicer, version: SLICER_FACTS[slicer].newest ?? null, isTooNew: true }
    : { code: 'noSlicer', slicer, version: neededVersion(profile) };
}
