/**
 * Command handlers for slicing. People request, approve and cancel it, and workstations claim tasks and
 * report their results.
 */
import { z } from 'zod';
import { HOUR_MS } from '../../lib/time.ts';
import { actorCan } from '../access/actor.ts';
import { isSameValue } from '../canonical.ts';
import { omitUndefined } from '../fields.ts';
import { MaterialName } from '../filaments/schema.ts';
import { addFile, addSender, Holder, NewFile } from '../files/handlers.ts';
import { isExperimental, isUnproven } from '../files/profiles.ts';
import { Sha256 } from '../files/schema.ts';
import { accept, ById, command, edit, forbidden, isResult, NO_PARAMS, refuse } from '../handler.ts';
import { setApproval } from '../jobs/handlers.ts';
import { isStarted } from '../orders/handlers.ts';
import { followSlicing } from '../orders/supply.ts';
import { liveJobs } from '../inventory/owned-jobs.ts';
import type { Order } from '../orders/schema.ts';
import { removePlates } from '../parts/delete-file.ts';
import { requirePart } from '../parts/handlers.ts';
import { libraryOf } from '../parts/plates.ts';
import { asProven, retryTests } from '../parts/profiles.ts';
import { atScale } from '../parts/scales.ts';
import {
  awaitsFile,
  isSamePlate,
  type Part,
  type PartPlate,
  refOf,
  scaleOf,
  Slice,
  SliceSettings,
  sourceOf,
} from '../parts/schema.ts';
import { hasLiveAttempt } from '../prints/schema.ts';
import { Count, Parts } from '../quantities.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { Id, inIdOrder } from '../text.ts';
import { saveSlicing, slicingOf } from './attempts.ts';
import { doubtAbout, meshOf } from './models.ts';
import { type Attempt, hasFailed, SliceProblem } from './schema.ts';
import { hasModel, keepsTo, type ModelPart, platesLike, slicesToReview } from './tasks.ts';
import { canSlice } from './workstations.ts';

/** A part keeps one request for each material, and an order rarely asks for more materials than this. */
const MAX_REQUESTS = 5;
const MAX_APPROVED_ORDERS = 100;
/**
 * How long a request is kept. Older ones are dropped, so that a new profile does not slice every model that
 * was ever quoted.
 */
const REQUEST_MS = HOUR_MS;

export function requireModel(draft: Draft, id: Id): ModelPart | CommandResult {
  const part = requirePart(draft, id);
  return isResult(part) || hasModel(part) ? part : refuse({ code: 'noModel', params: { name: part.name } });
}

export const slicePart = command(
  {
    permission: 'jobs.submit',
    summary: "Change how a part's model is sliced, slice it without an order, or try again after a failure.",
    sets: ['parts.model'],
  },
  ById.extend({
    settings: SliceSettings.partial().optional().meta({
      description:
        'Needs an operator. Plates that were sliced with other settings are no longer printed. Another scale makes a separate part, whose ID is returned.',
    }),
    quantity: Parts.optional().meta({ description: 'Slices for this many, as for a quote.' }),
    material: MaterialName.nullish().meta({ description: 'The material to slice `quantity` in.' }),
  }),
  (draft, { id, settings: given = {}, quantity, material = null }, meta) => {
    const named = requireModel(draft, id);
    if (isResult(named)) return named;
    const asked = { ...named.model.settings, ...omitUndefined(given) };
    const { scalePercent } = asked;
    if (!isSameValue(asked, named.model.settings) && !actorCan(draft, meta, 'jobs.manage'))
      return forbidden('jobs.manage');
    const isScaled = scalePercent !== scaleOf(named);
    // Scaling normally creates a new part. A personalised part has only one order, so it is scaled in place,
    // unless some of it has been printed.
    const jobs = isScaled && named.personal ? draft.find('jobs', byPart(named.id)) : [];
    if (isStarted(jobs) || jobs.some(({ coveredParts }) => coveredParts > 0))
      return refuse({ code: 'notShared', params: { name: named.name } });
    const part =
      isScaled && !named.personal
        ? requireModel(draft, atScale(draft, named, named.model, scalePercent).id)
        : named;
    if (isResult(part)) return part;
    const settings = { ...part.model.settings, ...omitUndefined(given) };
    if (!isSameValue(settings, part.model.settings)) {
      dropUnreviewed(draft, part);
      edit(draft, 'parts', part.id, { model: { ...part.model, settings, reviewed: false } });
    }
    for (const { id: other, requests } of [...draft.all('slicings')])
      if (requests.some(({ at }) => at < meta.at - REQUEST_MS) && other !== part.id)
        saveSlicing(draft, other, { requests: [] });
    if (quantity === undefined && Object.keys(given).length === 0 && actorCan(draft, meta, 'jobs.manage'))
      retryTests(draft);
    const { requests, attempts } = slicingOf(draft, part.id);
    const others = requests.filter((request) => request.material !== material);
    return saveSlicing(draft, part.id, {
      requests:
        quantity === undefined
          ? requests
          : [{ material, quantity, at: meta.at }, ...others].slice(0, MAX_REQUESTS),
      attempts: attempts.filter(({ problem }) => problem === null),
    });
  },
);

/**
 * Deletes the slices that still wait for approval, once a person has changed the settings instead of
 * approving them.
 */
function dropUnreviewed(draft: Draft, { id }: ModelPart): void {
  const current = () => draft.get('parts', id) as ModelPart;
  const printing = [...draft.all('prints')].filter(hasLiveAttempt).map(({ fileId }) => fileId);
  for (const { fileId } of slicesToReview(libraryOf(draft), current())) {
    if (printing.includes(fileId)) continue;
    draft.remove('files', fileId);
    removePlates(draft, current(), fileId);
  }
}

export const approveSlice = command(
  {
    permission: 'jobs.approve',
    summary:
      "Approve the first slice of a part's model. Later slices with the same settings need no approval, nor do the submitters' jobs that this approval queues.",
  },
  ById.extend({
    settings: SliceSettings.optional().meta({
      description: 'The settings as the approver saw them. The approval is refused if they have changed.',
    }),
    orders: z.array(Id).max(MAX_APPROVED_ORDERS).optional().meta({
      description: "The submitters' orders that the approver saw. By default, all that wait for the slice.",
    }),
  }),
  (draft, { id, settings, orders }, meta) => {
    const part = requireModel(draft, id);
    if (isResult(part)) return part;
    if (settings !== undefined && !isSameValue(settings, part.model.settings))
      return refuse({ code: 'changedSince', params: { kind: 'part', id: part.name } });
    const slices = slicesToReview(libraryOf(draft), part);
    if (slices.length === 0) return refuse({ code: 'alreadyDone', params: NO_PARAMS });
    edit(draft, 'parts', part.id, { model: { ...part.model, reviewed: true } });
    for (const { slice, file } of slices)
      if (slice?.isUnproven) proveProfile(draft, slice.profile, file.slicerVersion ?? '');
    for (const order of draft.find('orders', byPart(part.id)))
      if (order.needsApproval && (orders?.includes(order.id) ?? true))
        queueApproved(draft, order, part.id, meta);
    return accept(part.id);
  },
);

/**
 * Records that a person has approved the first plate that this slicer version made with a profile. The profile's other
 * plates from that version stop being unproven.
 */
function proveProfile(draft: Draft, id: Id, version: string): void {
  const profile = draft.get('files', id);
  if (profile && isUnproven(profile, version))
    edit(draft, 'files', id, { approvedVersions: [...profile.approvedVersions, version] });
  const isProven = ({ slice, fileId }: PartPlate) =>
    slice?.isUnproven &&
    slice.profile === id &&
    (draft.get('files', fileId)?.slicerVersion ?? '') === version;
  for (const { id: part, plates } of [...draft.all('parts')].sort(inIdOrder))
    if (plates.some(isProven))
      edit(draft, 'parts', part, {
        plates: plates.map((entry) => (isProven(entry) ? asProven(entry) : entry)),
      });
}

/** Queues a submitter's parts that have waited for the slice, and approves their new jobs. */
function queueApproved(draft: Draft, order: Order, part: Id, meta: Meta): void {
  const earlier = order.items.flatMap(({ jobs }) => jobs);
  const items = order.items.map((item) =>
    item.part === part ? followSlicing(draft, order, item, meta) : item,
  );
  edit(draft, 'orders', order.id, { items });
  for (const job of items.flatMap(({ jobs }) => liveJobs(draft, jobs)))
    if (!earlier.includes(job.id)) setApproval(draft, job, 'approved');
}

export const cancelSlicing = command(
  {
    permission: 'jobs.manage',
    summary: "Stop slicing a part's model, until `slice` is sent or more of the part is ordered.",
    batchable: false,
  },
  ById,
  (draft, { id }, { index }) => {
    const part = requireModel(draft, id);
    if (isResult(part)) return part;
    const profiles = [...draft.all('files')].filter(({ profile }) => profile !== null).sort(inIdOrder);
    const attempts = [null, ...profiles].map((profile): Attempt => ({
      profile: profile?.id ?? null,
      source: sourceOf(part.model),
      holder: '',
      renewedAt: index,
      percent: 0,
      problem: { code: 'cancelled', detail: '' },
    }));
    return saveSlicing(draft, part.id, { requests: [], attempts });
  },
);

export const OfTask = z.object({
  part: Id,
  profile: Sha256.nullable(),
  source: Slice.shape.source,
  holder: Holder,
  /** Present if the task is the mixed plate in the part's `mix`. */
  isMix: z.literal(true).optional(),
});
type OfTask = z.output<typeof OfTask>;

export const STALE = refuse({ code: 'staleReport', params: NO_PARAMS });

/**
 * Returns a task's part, its attempt, and the attempts with other profiles. Undefined if the part is deleted, or its
 * model or settings have changed since the task began.
 */
function findTask(draft: Draft, { part: id, profile, source }: OfTask) {
  const part = draft.get('parts', id);
  if (
    part === undefined ||
    !(part.model ? sourceOf(part.model) === source : awaitsFile(part) || part.template)
  )
    return undefined;
  const current = slicingOf(draft, id).attempts.filter((earlier) => earlier.source === source);
  const attempt = current.find((candidate) => candidate.profile === profile);
  return { part, attempt, others: current.filter((earlier) => earlier !== attempt) };
}

export function findClaim(draft: Draft, task: OfTask) {
  const found = findTask(draft, task);
  const attempt = found?.attempt;
  return found && attempt?.holder === task.holder && attempt.problem === null
    ? { ...found, attempt }
    : undefined;
}

/**
 * Claims a task or renews the claim. It takes over another workstation's claim only if that claim's
 * `renewedAt` still equals `replaces`.
 */
export const claimSlice = command(
  { permission: null },
  OfTask.extend({ percent: Count.max(100), replaces: Count.nullable() }),
  (draft, { replaces, percent, ...task }, { index }) => {
    const found = findTask(draft, task);
    if (found === undefined || hasFailed(found.attempt)) return STALE;
    const { attempt, others } = found;
    if (attempt && attempt.holder !== task.holder && attempt.renewedAt !== replaces) return STALE;
    const { part, isMix: _isMix, ...claim } = task;
    return saveSlicing(draft, part, {
      attempts: [...others, { ...claim, renewedAt: index, percent, problem: null }],
    });
  },
);

/**
 * Marks a part's plates from this profile as outdated if they were never checked against the bed. Call it when a single
 * copy has turned out not to fit, since those plates cannot fit either.
 */
function withdrawUnchecked(draft: Draft, { id, plates }: Part, profile: Id | null): void {
  const withdraw = ({ slice, ...entry }: PartPlate): PartPlate =>
    slice?.profile === profile && slice.area === undefined
      ? { ...entry, slice: { ...slice, source: 'unchecked' } }
      : { ...entry, ...(slice && { slice }) };
  edit(draft, 'parts', id, { plates: plates.map(withdraw) });
}

export const failSlice = command(
  { permission: null },
  OfTask.extend({ problem: SliceProblem }),
  (draft, body) => {
    const found = findClaim(draft, body);
    if (found === undefined) return STALE;
    const { mix } = slicingOf(draft, body.part);
    // A failed mixed plate is not recorded as a problem of its parts. Each is printed on its own plate
    // instead.
    if (body.isMix && body.problem.code !== 'unavailable')
      return saveSlicing(draft, body.part, {
        attempts: found.others,
        mix: mix && { ...mix, hasFailed: true },
      });
    if (body.problem.code === 'offBed') withdrawUnchecked(draft, found.part, body.profile);
    return saveSlicing(draft, body.part, {
      attempts: [...found.others, { ...found.attempt, problem: body.problem }],
    });
  },
);

/**
 * Adds the sliced file to the library and to its part in one step. Only the workstation that holds the claim
 * can do so, which keeps the part from getting the plate twice.
 */
export const finishSlice = command(
  { permission: null },
  OfTask.extend({
    file: NewFile,
    quantity: Parts,
    ...Slice.pick({ isFull: true, warnings: true, standsAlone: true }).shape,
    area: Slice.shape.area,
    /** Why the plate has only one copy, if a later try may fit more. */
    problem: SliceProblem.optional(),
  }),
  (draft, { file, quantity, isFull, warnings, standsAlone, area = null, problem, ...task }, meta) => {
    const found = findClaim(draft, task);
    if (found === undefined || !hasModel(found.part)) return STALE;
    const { part, attempt, others } = found;
    const profile = draft.get('files', task.profile);
    // The file may be in the library already, if another part with the same geometry was sliced into the same
    // plate.
    if (task.profile !== null && (!profile?.profile || draft.isTaken('files', file.id))) return STALE;
    if (profile && isExperimental(profile) && !canSlice(draft.get('slicers', task.holder), profile))
      return STALE;
    draft.event = 'unlogged';
    addFile.handle(draft, file, meta);
    // A converted STEP file may be in the library already from another sender, so the part's submitter is
    // added.
    if (part.submittedBy !== null)
      addSender(draft, file.id, { id: part.submittedBy, name: file.name, at: meta.at });
    saveSlicing(draft, part.id, { attempts: problem ? [...others, { ...attempt, problem }] : others });
    if (profile === undefined)
      return edit(draft, 'parts', part.id, { model: { ...part.model, meshId: file.id } });
    // The plate has the profile's end G-code, so it ejects its parts if the profile does.
    edit(draft, 'files', file.id, { ejects: profile.ejects, inheritsEjection: profile.ejects });
    const doubt = doubtAbout(meshOf(libraryOf(draft), part), part.model.settings);
    const needsReview =
      profile.profile === 'review' || doubt !== undefined || part.personal?.isRendered === true;
    const plate: PartPlate = {
      fileId: file.id,
      plateIndex: 1,
      quantity,
      quantityFrom: 'file',
      weightMg: null,
      replacedBy: null,
      slice: {
        profile: profile.id,
        source: task.source,
        isFull,
        area,
        needsReview,
        ...(isUnproven(profile, file.metadata.slicerVersion) && { isUnproven: true }),
        warnings,
        ...(standsAlone && { standsAlone }),
      },
    };
    const stale = platesLike(libraryOf(draft), part, profile).filter(
      (candidate) => !keepsTo(candidate, area),
    );
    const plates = part.plates.map((entry) =>
      stale.some((stalePlate) => isSamePlate(stalePlate, entry))
        ? { ...entry, replacedBy: refOf(plate) }
        : entry,
    );
    return edit(draft, 'parts', part.id, { plates: [...plates, plate] });
  },
);
