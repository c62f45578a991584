/**
 * Asks how new files relate to an existing part: plates for other printers, the same shape sliced again, or a new
 * version.
 */
import type { SingleInput } from '../domain/commands.ts';
import { isOwned, waitingCopies } from '../domain/jobs/schema.ts';
import { jobPlatesOf } from '../domain/jobs/plates.ts';
import type { Job, Shop } from '../domain/model.ts';
import { type OrderItem, partsToSlice } from '../domain/orders/schema.ts';
import { isInMaterial, type LibraryPlate, platesOf } from '../domain/parts/plates.ts';
import { fileIdsIn, isSamePlate, type Part } from '../domain/parts/schema.ts';
import {
  type Match,
  matchOf,
  platesIfCurrent,
  type Suggestion,
  suggestions,
  withoutPrinter,
} from '../domain/parts/suggestions.ts';
import { distinct, sumBy } from '../lib/arrays.ts';
import { itemBase, type ItemOf } from './item.ts';
import {
  isOrderedOrSold,
  mayBeVersion,
  mayCorrectIn,
  namedPlate,
  oldPartsIn,
  type Records,
  revisionCommands,
} from './versions.ts';

type JobsOf = (part: Part) => readonly Job[];
type OldPartsOf = (part: Part) => number;

function jobsIn({ jobs }: Records): JobsOf {
  let byPart: Map<string | null, Job[]> | undefined;
  return ({ id }) => (byPart ??= Map.groupBy(jobs.values(), ({ part }) => part)).get(id) ?? [];
}

/**
 * Returns an item for each result of `suggestions`, and for each replaced plate that may be a new version. An
 * item carries the commands for each answer.
 */
export function suggestionItems(shop: Records): ItemOf<'samePart'>[] {
  const jobsOf = jobsIn(shop);
  const oldPartsOf = oldPartsIn(shop);
  const found = suggestions(shop, mayCorrectIn(shop));
  return [
    ...found.flatMap((matches) => suggestionItem(shop, matches, jobsOf, oldPartsOf)),
    ...shop.parts.values().flatMap((part) => replacedPlateItems(shop, part, oldPartsOf)),
  ];
}

/**
 * Returns the item that asks whether these parts are the same, even if their names do not suggest it.
 * @param parts the part with the older files comes first
 */
export function questionAbout(shop: Records, parts: readonly string[]): ItemOf<'samePart'> | undefined {
  const suggested = suggestionItems(shop).find((item) => item.parts.join() === parts.join());
  const [part, ...others] = parts.flatMap((id) => shop.parts.get(id) ?? []);
  if (suggested || !part || part.supersededBy || others.length === 0) return suggested;
  return [suggestionItem(shop, [matchOf(shop, part, others)], jobsIn(shop), oldPartsIn(shop))].flat()[0];
}

/**
 * A watched folder or a script replaces a plate without asking. This item asks afterwards whether the new
 * plate is a new version of the part, which would make its other plates and its stock outdated.
 */
function replacedPlateItems(shop: Records, part: Part, oldPartsOf: OldPartsOf): ItemOf<'samePart'>[] {
  if (!part.plates.some(({ mayBeNewVersion }) => mayBeNewVersion)) return [];
  const { id, name } = part;
  const all = platesOf(shop, part);
  const plates = all.filter(({ mayBeNewVersion }) => mayBeNewVersion);
  if (plates.length === 0) return [];
  const revise = (oldPartsGood: boolean): SingleInput[] => [
    { type: 'part.revise', id, plates: plates.map(namedPlate), oldPartsGood },
  ];
  return [
    {
      ...itemBase('samePart', 'task', { type: 'part', id, name }),
      id: `samePart/${id}/replaced`,
      action: 'merge',
      parts: [id],
      ...filesAndModels(plates),
      replaces: null,
      copies: 0,
      kept: all.length - plates.length,
      affectsWork: true,
      yes: plates.map((plate) => ({ type: 'part.setPlate', id, ...namedPlate(plate), sameShape: true })),
      no: [],
      version: { oldParts: oldPartsOf(part), good: revise(true), bad: revise(false) },
    },
  ];
}

const filesAndModels = (plates: readonly LibraryPlate[]) => ({
  files: distinct(plates.map(({ file }) => file)).map(({ id, name }) => ({ id, name })),
  models: distinct(plates.flatMap(({ file }) => file.printerModel ?? [])),
});

export const isWaiting = (job: Job) => job.completedAt === null && waitingCopies(job) > 0;

function suggestionItem(
  shop: Records,
  matches: Suggestion,
  jobsOf: JobsOf,
  oldPartsOf: OldPartsOf,
): ItemOf<'samePart'> | [] {
  const [first] = matches;
  if (first === undefined) return [];
  const { id, name } = first.part;
  const parts = matches.flatMap(({ part, others }) => [part, ...others]);
  const others = matches.flatMap((match) => match.others);
  const models = others.flatMap(({ model }) => shop.files.get(model?.fileId) ?? []);
  const added = others.flatMap((part) => platesIfCurrent(shop, part).filter(({ slice }) => !slice));
  const replacing = matches.flatMap(({ revisions }) => revisions.flatMap((versions) => versions.slice(1)));
  const affected = matches.map((match) => affectedJobsOf(shop, match, jobsOf));
  const isVersion = matches.some((match) => mayBeVersion(shop, match));
  const waiting =
    models.length > 0 ? jobsOf(first.part).filter(isWaiting) : affected.flatMap((entry) => entry.waiting);
  const copies = sumBy(waiting, waitingCopies);
  const suppliesAnOrder = matches.some((match) => suppliesOrder(shop, match));
  const isVersionOfWantedPart = isVersion && matches.some(({ part }) => isOrderedOrSold(shop, part));
  const isTask = copies > 0 || suppliesAnOrder || isVersionOfWantedPart;
  const canMerge =
    parts.filter(({ model }) => model).length <= matches.length &&
    others.every(({ supersededBy }) => !supersededBy);
  const cancellations = affected.flatMap(cancelExtraCommands);
  const revise = (oldPartsGood: boolean) => [
    ...cancellations,
    ...matches.flatMap((match) => revisionCommands(shop, match, oldPartsGood)),
  ];
  const { files, models: printerModels } = filesAndModels(added);
  return {
    ...itemBase('samePart', isTask ? 'task' : 'notice', { type: 'part', id, name }),
    ...(models.length > 0 && { id: `samePart/${id}/model` }),
    action: 'merge',
    parts: parts.map((part) => part.id),
    files: [...models.map((file) => ({ id: file.id, name: file.name })), ...files],
    models: printerModels,
    replaces:
      (models.length > 0 ? shop.files.get(fileIdsIn(first.part)[0]) : first.revisions[0]?.[0]?.file)?.name ??
      null,
    copies,
    kept: platesOf(shop, first.part).filter(
      (plate) => !first.revisions.flat().some((revision) => isSamePlate(revision, plate)),
    ).length,
    affectsWork: isTask || (added.length > replacing.length && parts.flatMap(jobsOf).some(isWaiting)),
    yes: canMerge ? [...cancellations, ...matches.flatMap((match) => mergeCommands(shop, match))] : [],
    no: others.flatMap((other) =>
      other.supersededBy ? [] : { type: 'part.edit', id: other.id, distinct: true },
    ),
    version: isVersion
      ? {
          oldParts: sumBy(matches, ({ part }) => oldPartsOf(part)),
          good: revise(true),
          bad: revise(false),
        }
      : null,
  };
}

/** Whether an order waits for the part's model to be sliced, in the material of one of the new plates. */
function suppliesOrder(shop: Pick<Shop, 'parts' | 'files' | 'orders'>, { part, others }: Match): boolean {
  const added = others.flatMap((other) => platesOf(shop, other));
  const isSupplied = (item: OrderItem) =>
    item.part === part.id && added.some((plate) => isInMaterial(plate, item.material));
  return (
    part.model !== null &&
    [...shop.orders.values()].some((order) =>
      order.items.some((item) => isSupplied(item) && partsToSlice(order, item) > 0),
    )
  );
}

function mergeCommands(shop: Records, { part, others, revisions }: Match): SingleInput[] {
  const { id } = part;
  const revise = (versions: readonly LibraryPlate[]) =>
    versions.flatMap((plate, position): SingleInput | [] => {
      const old = versions[position - 1];
      return old
        ? { type: 'part.setPlate', id, ...namedPlate(plate), replaces: namedPlate(old), sameShape: true }
        : [];
    });
  const name = withoutPrinter(shop, part);
  const merge = { id, parts: others.map((other) => other.id), ...(name !== part.name && { name }) };
  return [{ type: 'part.merge', ...merge }, ...revisions.flatMap(revise)];
}

/**
 * The `waiting` jobs would print a plate that is being replaced. The `extra` jobs exist only because adding a
 * file creates a job.
 */
type AffectedJobs = Readonly<{ waiting: readonly Job[]; extra: readonly Job[] }>;

/**
 * Whether a job is just the single copy that is queued when a file is dropped, sent by a slicer or found in a
 * watched folder. A job with more copies or a customer is a person's request.
 */
const cameWithFile = (job: Job) =>
  job.status !== 'Cancelled' &&
  !isOwned(job) &&
  job.copies === 1 &&
  job.parts === null &&
  job.customer === '';

function affectedJobsOf(
  shop: Pick<Shop, 'parts' | 'files' | 'orders'>,
  match: Match,
  jobsOf: JobsOf,
): AffectedJobs {
  const { part, others, revisions } = match;
  const jobs = [part, ...others].flatMap(jobsOf);
  const waiting = new Set<Job>();
  // If the new plate supplies an order, that order gets its own job, so the one that came with the file is extra.
  const extra = new Set(suppliesOrder(shop, match) ? others.flatMap(jobsOf).filter(cameWithFile) : []);
  for (const versions of revisions) {
    const outdated: Job[] = [];
    for (const plate of versions) {
      const jobsOfPlate = jobs.filter((job) =>
        jobPlatesOf(shop, job).some((used) => isSamePlate(used, plate)),
      );
      for (const job of jobsOfPlate)
        if (cameWithFile(job) && outdated.some(({ createdAt }) => createdAt <= job.createdAt)) extra.add(job);
      if (plate !== versions.at(-1))
        outdated.push(...jobsOfPlate.filter((job) => isWaiting(job) && !extra.has(job)));
    }
    for (const job of outdated) waiting.add(job);
  }
  return { waiting: [...waiting], extra: [...extra] };
}

/**
 * Keeps a corrected file from adding to the work. If 5 copies wait and the correction came with a job for 1, that job
 * is cancelled. If it has started already, the 5 become 4.
 */
function cancelExtraCommands({ waiting, extra }: AffectedJobs): SingleInput[] {
  const unstarted = extra.filter(isWaiting);
  const commands = unstarted.map(({ id }): SingleInput => ({ type: 'job.cancel', id }));
  const job = waiting.find((candidate) => !isOwned(candidate) && candidate.parts === null);
  if (job === undefined || unstarted.length === extra.length) return commands;
  const copies = job.copies - Math.min(extra.length - unstarted.length, waitingCopies(job));
  return [
    ...commands,
    copies === 0 ? { type: 'job.cancel', id: job.id } : { type: 'job.edit', id: job.id, copies },
  ];
}
