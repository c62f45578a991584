/** Questions about parts, and the models that work waits for. */
import type { Health } from '../contract/health.ts';
import type { SingleInput } from '../domain/commands.ts';
import { isOwned, waitingCopies } from '../domain/jobs/schema.ts';
import { variantsOf } from '../domain/jobs/variants.ts';
import type { Job, Shop } from '../domain/model.ts';
import { textsFor } from '../domain/orders/own-parts.ts';
import { neededParts, type OrderItem, partsToSlice } from '../domain/orders/schema.ts';
import { findPart, isInMaterial, type LibraryPlate, platesOf } from '../domain/parts/plates.ts';
import { isSamePlate, type Part } from '../domain/parts/schema.ts';
import { type Match, type Suggestion, suggestions } from '../domain/parts/suggestions.ts';
import { type Demand, demandsOf, slicesToReview, slicingState } from '../domain/slicing/tasks.ts';
import { distinct, sumBy } from '../lib/arrays.ts';
import { about, type AttentionItem, type ItemOf, type Subject } from './item.ts';
import { modelSubmission } from './submission.ts';

const subjectOf = ({ id, name }: Part): Subject => ({ type: 'part', id, name });

/** Today leaves a suggestion to the library unless the answer changes what is printed. */
export function partItems(shop: Shop, health: Health | null = null): AttentionItem[] {
  const suggested = suggestionItems(shop).filter(({ affectsWork }) => affectsWork);
  // A sliced file that has come back for a model leaves only the question whether it is the right one.
  const toSlice = sliceItems(shop, health).filter(
    ({ subject }) => !suggested.some((one) => one.subject.id === subject.id),
  );
  return [...suggested, ...toSlice, ...quantityItems(shop)];
}

/** The workstations that can be reached, as `slicingState` takes them. */
export const onlineIn = (health: Health | null) => (id: string) =>
  health?.members.some((member) => member.id === id && (member.self || member.reachable)) ?? true;

/** Returns an item for each model and material that orders, jobs or minimum stocks wait for. */
function sliceItems(shop: Shop, health: Health | null): ItemOf<'toSlice'>[] {
  const wanted = demandsOf(shop).filter(({ isRequest }) => !isRequest);
  const keyOf = ({ part, material, order }: Demand) =>
    `${part.id}/${material}${order?.needsApproval ? `/${order.id}` : ''}`;
  return [...Map.groupBy(wanted, keyOf)].flatMap(([key, demands]) => {
    const [first] = demands;
    const [state] = demands.flatMap((demand) => slicingState(shop, demand, onlineIn(health)) ?? []);
    if (!first || !state) return [];
    return {
      ...about('toSlice', state.code === 'slicing' ? 'notice' : 'task', subjectOf(first.part)),
      id: `toSlice/${key}`,
      action: state.code === 'review' ? 'review' : 'openPart',
      material: first.material,
      state,
      ...(first.part.personal && first.order && { texts: textsFor(first.order, first.part.id) }),
      submission: submissionOf(shop, first, sumBy(demands, 'quantity')),
      orders: distinct(demands.flatMap(({ order }) => order ?? [])).map(({ id, customer }) => ({
        id,
        name: customer,
      })),
    };
  });
}

function submissionOf(shop: Shop, { part, material, order }: Demand, quantity: number) {
  if (!order?.needsApproval) return null;
  const slice = slicesToReview(shop, part).find((plate) => isInMaterial(plate, material));
  return { ...modelSubmission(shop, order, quantity, slice), order: order.id };
}

/** Returns an item for each part with a guessed quantity that matters: to an open order, a product or a job's choice of plates. */
function quantityItems(shop: Shop): AttentionItem[] {
  const ordered = [...shop.orders.values()].flatMap((order) =>
    order.state === 'open' ? order.items.filter((item) => neededParts(order, item) > 0) : [],
  );
  const sold = [...shop.products.values()].flatMap(({ retired, parts }) => (retired ? [] : parts));
  const hasChoice = ({ part }: Job) =>
    distinct(platesOf(shop, findPart(shop, part)).map(({ quantity }) => quantity)).length > 1;
  const queued = [...shop.jobs.values()].filter((job) => isWaiting(job) && hasChoice(job));
  const parts = distinct([...ordered, ...sold, ...queued].flatMap(({ part }) => findPart(shop, part) ?? []));
  return parts.flatMap((part) => {
    const guessed = platesOf(shop, part).find(({ quantityFrom }) => quantityFrom === 'guess');
    if (guessed === undefined) return [];
    const { file, plateIndex } = guessed;
    const source = { id: file.id, name: file.name };
    return {
      ...about('quantity', 'task', subjectOf(part)),
      action: 'setQuantity',
      source,
      plateIndex,
      model: file.printerModel,
    };
  });
}

type JobsOf = (part: Part) => readonly Job[];

/** Returns an item for each of `suggestions`, with the commands for either answer. */
export function suggestionItems(
  shop: Pick<Shop, 'parts' | 'files' | 'jobs' | 'orders'>,
): ItemOf<'samePart'>[] {
  const found = suggestions(shop);
  const jobs = Map.groupBy(found.length > 0 ? shop.jobs.values() : [], ({ part }) => part);
  return found.flatMap((matches) => suggestionItem(shop, matches, ({ id }) => jobs.get(id) ?? []));
}

const isWaiting = (job: Job) => job.completedAt === null && waitingCopies(job) > 0;

function suggestionItem(
  shop: Pick<Shop, 'parts' | 'files' | 'orders'>,
  matches: Suggestion,
  jobsOf: JobsOf,
): ItemOf<'samePart'> | [] {
  const [first] = matches;
  if (first === undefined) return [];
  const parts = matches.flatMap(({ part, others }) => [part, ...others]);
  const others = matches.flatMap((match) => match.others);
  const added = others.flatMap((part) => platesOf(shop, part));
  const replacing = matches.flatMap(({ revisions }) => revisions.flatMap((versions) => versions.slice(1)));
  const work = matches.map((match) => workOf(shop, match, jobsOf));
  const copies = sumBy(
    work.flatMap(({ waiting }) => waiting),
    waitingCopies,
  );
  const isAwaited = matches.some((match) => suppliesOrder(shop, match));
  return {
    ...about('samePart', copies > 0 || isAwaited ? 'task' : 'notice', subjectOf(first.part)),
    action: 'merge',
    parts: parts.map(({ id }) => id),
    files: distinct(added.map(({ file }) => file)).map(({ id, name }) => ({ id, name })),
    models: distinct(added.flatMap(({ file }) => file.printerModel ?? [])),
    replaces: first.revisions[0]?.[0]?.file.name ?? null,
    copies,
    kept: platesOf(shop, first.part).filter(
      (plate) => !first.revisions.flat().some((one) => isSamePlate(one, plate)),
    ).length,
    affectsWork:
      copies > 0 || isAwaited || (added.length > replacing.length && parts.flatMap(jobsOf).some(isWaiting)),
    yes: [...work.flatMap(withdrawals), ...matches.flatMap(mergeCommands)],
    no: others.map(({ id }) => ({ type: 'part.edit', id, distinct: true })),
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

function mergeCommands({ part: { id }, others, revisions }: Match): SingleInput[] {
  const named = ({ fileId, plateIndex }: LibraryPlate) => ({ fileId, plate: plateIndex });
  const revise = (versions: readonly LibraryPlate[]) =>
    versions.flatMap((plate, position): SingleInput | [] => {
      const old = versions[position - 1];
      return old ? { type: 'part.setPlate', id, ...named(plate), replaces: named(old) } : [];
    });
  return [{ type: 'part.merge', id, parts: others.map((other) => other.id) }, ...revisions.flatMap(revise)];
}

/** `waiting` would print a plate that is replaced. `extra` only came with the files that replace it. */
type Work = Readonly<{ waiting: readonly Job[]; extra: readonly Job[] }>;

/** Whether a job is as a drop, a slicer or the watched folder creates it. With any other, somebody asked for more. */
const cameWithFile = (job: Job) =>
  job.status !== 'Cancelled' &&
  !isOwned(job) &&
  job.copies === 1 &&
  job.parts === null &&
  job.customer === '';

function workOf(shop: Pick<Shop, 'parts' | 'files' | 'orders'>, match: Match, jobsOf: JobsOf): Work {
  const { part, others, revisions } = match;
  const jobs = [part, ...others].flatMap(jobsOf);
  const waiting = new Set<Job>();
  // The order gets a job of its own.
  const extra = new Set(suppliesOrder(shop, match) ? others.flatMap(jobsOf).filter(cameWithFile) : []);
  for (const versions of revisions) {
    const outdated: Job[] = [];
    for (const plate of versions) {
      const own = jobs.filter((job) => variantsOf(shop, job).some((used) => isSamePlate(used, plate)));
      for (const job of own)
        if (cameWithFile(job) && outdated.some(({ createdAt }) => createdAt <= job.createdAt)) extra.add(job);
      if (plate !== versions.at(-1)) outdated.push(...own.filter((job) => isWaiting(job) && !extra.has(job)));
    }
    for (const job of outdated) waiting.add(job);
  }
  return { waiting: [...waiting], extra: [...extra] };
}

/** A correction is not more work: its own job is cancelled, or counts as a waiting copy if it has started. */
function withdrawals({ waiting, extra }: Work): SingleInput[] {
  const unstarted = extra.filter(isWaiting);
  const commands = unstarted.map(({ id }): SingleInput => ({ type: 'job.cancel', id }));
  const job = waiting.find((one) => !isOwned(one) && one.parts === null);
  if (job === undefined || unstarted.length === extra.length) return commands;
  const copies = job.copies - Math.min(extra.length - unstarted.length, waitingCopies(job));
  return [
    ...commands,
    copies === 0 ? { type: 'job.cancel', id: job.id } : { type: 'job.edit', id: job.id, copies },
  ];
}
