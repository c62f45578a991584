/** The items about parts: files that may be the same part, models to slice, and guessed quantities. */
import type { Health } from '../contract/health.ts';
import type { Job, Shop } from '../domain/model.ts';
import { textsFor } from '../domain/orders/own-parts.ts';
import { neededParts } from '../domain/orders/schema.ts';
import { findPart, isInMaterial, platesOf } from '../domain/parts/plates.ts';
import type { Part } from '../domain/parts/schema.ts';
import { type Demand, demandsOf, profilesOf, slicesToReview, slicingState } from '../domain/slicing/tasks.ts';
import { bestReadiness } from '../domain/slicing/workstations.ts';
import { distinct, sumBy } from '../lib/arrays.ts';
import { itemBase, type AttentionItem, type ItemOf, SHOP, type Subject } from './item.ts';
import { isWaiting, suggestionItems } from './same-part.ts';
import { modelSubmission } from './submission.ts';
import { newPlateItems } from './versions.ts';

const subjectOf = ({ id, name }: Part): Subject => ({ type: 'part', id, name });

/**
 * Today asks whether files are the same part only if the answer changes what is printed. The Library asks the
 * other such questions.
 */
export function partItems(shop: Shop, health: Health | null = null): AttentionItem[] {
  const suggested = suggestionItems(shop).filter(({ affectsWork }) => affectsWork);
  // If a new sliced file may belong to a model, Today asks about that file, and does not also ask for the model to be
  // sliced.
  const toSlice = sliceItems(shop, health).filter(
    ({ subject }) => !suggested.some((suggestion) => suggestion.subject.id === subject.id),
  );
  return [
    ...suggested,
    ...toSlice,
    ...profileItems(shop, health, toSlice),
    ...newPlateItems(shop),
    ...quantityItems(shop),
  ];
}

/** Returns a function that says whether a workstation can be reached. Without `health`, all can. */
export const onlineIn = (health: Health | null) => (id: string) =>
  health?.members.some((member) => member.id === id && (member.self || member.reachable)) ?? true;

/** Returns an item for each model and material that orders, jobs or minimum stocks wait for. */
function sliceItems(shop: Shop, health: Health | null): ItemOf<'toSlice'>[] {
  const demanded = demandsOf(shop).filter(({ isRequest }) => !isRequest);
  const keyOf = ({ part, material, order }: Demand) =>
    `${part.id}/${material}${order?.needsApproval ? `/${order.id}` : ''}`;
  return [...Map.groupBy(demanded, keyOf)].flatMap(([key, demands]) => {
    const [first] = demands;
    const [state] = demands.flatMap((demand) => slicingState(shop, demand, onlineIn(health)) ?? []);
    if (!first || !state) return [];
    return {
      ...itemBase('toSlice', state.code === 'slicing' ? 'notice' : 'task', subjectOf(first.part)),
      id: `toSlice/${key}`,
      action: state.code === 'review' ? 'review' : 'openPart',
      material: first.material,
      state,
      ...(first.part.personal && first.order && { texts: textsFor(first.order, first.part.id) }),
      ...(first.part.model.doubts && !first.part.model.reviewed && { doubts: first.part.model.doubts }),
      submission: submissionOf(shop, first, sumBy(demands, 'quantity')),
      orders: distinct(demands.flatMap(({ order }) => order ?? [])).map(({ id, customer }) => ({
        id,
        name: customer,
      })),
    };
  });
}

/** Returns an item for each profile that has failed its test, unless a model's item says so already. */
function profileItems(
  shop: Shop,
  health: Health | null,
  toSlice: readonly ItemOf<'toSlice'>[],
): ItemOf<'failedProfile'>[] {
  if (!shop.slicers.values().some(({ tests }) => tests.some(({ problem }) => problem))) return [];
  return profilesOf(shop).flatMap((file) => {
    const { id, name } = file;
    const readiness = bestReadiness(shop, file, onlineIn(health));
    if (
      readiness.code !== 'failed' ||
      toSlice.some(({ state }) => state.code === 'failed' && state.profile === id)
    )
      return [];
    return {
      ...itemBase('failedProfile', 'task', SHOP),
      id: `failedProfile/${id}`,
      action: 'testProfile',
      profile: { id, name },
      problem: readiness.problem,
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
  const hasGuess = (part?: Part) => part?.plates.some(({ quantityFrom }) => quantityFrom === 'guess');
  const ordered = [...shop.orders.values()].flatMap((order) =>
    order.state === 'open' ? order.items.filter((item) => neededParts(order, item) > 0) : [],
  );
  const sold = [...shop.products.values()].flatMap(({ retired, parts }) => (retired ? [] : parts));
  const hasChoice = ({ part }: Job) =>
    distinct(platesOf(shop, findPart(shop, part)).map(({ quantity }) => quantity)).length > 1;
  const queued = [...shop.jobs.values()].filter(
    (job) => hasGuess(findPart(shop, job.part)) && isWaiting(job) && hasChoice(job),
  );
  const parts = distinct([...ordered, ...sold, ...queued].flatMap(({ part }) => findPart(shop, part) ?? []));
  return parts.filter(hasGuess).flatMap((part) => {
    const guessed = platesOf(shop, part).find(({ quantityFrom }) => quantityFrom === 'guess');
    if (guessed === undefined) return [];
    const { file, plateIndex } = guessed;
    const source = { id: file.id, name: file.name };
    return {
      ...itemBase('quantity', 'task', subjectOf(part)),
      action: 'setQuantity',
      source,
      plateIndex,
      model: file.printerModel,
    };
  });
}
