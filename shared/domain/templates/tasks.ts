/**
 * Works out which models have to be made from templates. Like slicing tasks, they follow from the templates and the
 * open orders, and are not stored.
 */
import { distinct } from '../../lib/arrays.ts';
import type { Order, Part, Shop } from '../model.ts';
import { byUrgency } from '../inventory/booking.ts';
import { configure, optionContext } from '../catalogue/configure.ts';
import { buyersTexts, isWithheld } from '../catalogue/option-schema.ts';
import { ownItems } from '../orders/own-parts.ts';
import { type OrderItem, type OrderLine, partsToSlice } from '../orders/schema.ts';
import { awaitsFile } from '../parts/schema.ts';
import { attemptFor, hasFailed, type TaskKey } from '../slicing/schema.ts';
import type { Id } from '../text.ts';
import { type Recipe, recipeFor, sourceOfRecipe } from './recipe.ts';
import type { FillState } from './schema.ts';
import { trialsOf } from './trial.ts';

type Records = Pick<
  Shop,
  'parts' | 'files' | 'filaments' | 'settings' | 'products' | 'slicings' | 'renderers'
>;

/** A personalised part that an order waits for, and that has no file. */
export type Unfilled = Readonly<{ order: Order; line: OrderLine; item: OrderItem; part: Part }>;

export const unfilledIn = ({ parts }: Pick<Shop, 'parts'>, order: Order): Unfilled[] =>
  order.items.flatMap((item) => {
    const part = partsToSlice(order, item) > 0 ? parts.get(item.part) : undefined;
    const line = awaitsFile(part) ? order.lines.find(({ id }) => id === item.line) : undefined;
    return part && line ? { order, line, item, part } : [];
  });

/** A task to make a model: for an order's part or, if `order` is null, as a sample of the template. */
export type Rendering = Readonly<{ part: Part; order: Id | null; recipe: Recipe; key: TaskKey }>;

const rendering = (part: Part, order: Id | null, recipe: Recipe): Rendering => ({
  part,
  order,
  recipe,
  key: { part: part.id, profile: null, source: sourceOfRecipe(recipe) },
});

export const templateIdOf = ({ part }: Rendering): Id => part.personal?.of ?? part.id;

/**
 * If the product has replaced a line's original part with a template since the sale, the line's part is made from that
 * template.
 */
function withCurrentTemplate(shop: Records, { order, line, part }: Unfilled): Part {
  const { personal } = part;
  const product = shop.products.get(line.product);
  if (!personal || !product || product.parts.some((entry) => entry.part === personal.of)) return part;
  const [template, second] = configure(optionContext(shop), product, line).parts.filter(
    (entry) => shop.parts.get(entry.part)?.template,
  );
  // With several templates or personalised parts, nothing says which has replaced which.
  if (!template || second || ownItems(shop, order.items, line).length > 1) return part;
  return { ...part, personal: { ...personal, of: template.part, position: template.position } };
}

function renderingOf(shop: Records, unfilled: Unfilled): Rendering | FillState {
  const { order, line } = unfilled;
  const part = withCurrentTemplate(shop, unfilled);
  const template = shop.parts.get(part.personal?.of);
  const texts = buyersTexts(line);
  const withheld = texts.find(isWithheld);
  if (withheld) return { code: 'badValue', problem: { fault: 'withheld', option: withheld.option } };
  if (!template?.template && texts[0] && texts.every(({ value }) => value.trim() === ''))
    return { code: 'badValue', problem: { fault: 'empty', option: texts[0].option } };
  if (!template?.template) return { code: 'byHand' };
  const recipe = recipeFor(optionContext(shop), template, shop.products.get(line.product), line, part);
  if ('fault' in recipe) return { code: 'badValue', problem: recipe };
  return rendering(part, order.id, recipe);
}

/** The orders' models that can be made now, the most urgent first. Tasks that have failed are left out. */
export function renderingsOf(shop: Shop): Rendering[] {
  return [...shop.orders.values()]
    .flatMap((order) => unfilledIn(shop, order))
    .sort((a, b) => byUrgency(a.order, b.order))
    .flatMap((unfilled) => {
      const task = renderingOf(shop, unfilled);
      return 'code' in task || hasFailed(attemptFor(shop, task.key)) ? [] : task;
    });
}

/** The template's next sample. Undefined once it has them all. */
function nextSample(shop: Records, template: Part): Rendering | undefined {
  const next = trialsOf(template, shop.products.values()).find(({ sample }) => sample === undefined);
  return next && rendering(template, null, next.recipe);
}

/**
 * All rendering tasks. A template's samples come before its orders' models, since the samples show which
 * warnings are harmless.
 */
export function templateTasksOf(shop: Shop): Rendering[] {
  const samples = [...shop.parts.values()].flatMap((part) => {
    const task = part.template === null ? undefined : nextSample(shop, part);
    return task === undefined || hasFailed(attemptFor(shop, task.key)) ? [] : task;
  });
  const forOrders = renderingsOf(shop).map(
    (task) => samples.find(({ part }) => part.id === templateIdOf(task)) ?? task,
  );
  return distinct([...forOrders, ...samples]);
}

type IsOnline = (workstation: Id) => boolean;

function stateOf(shop: Records, task: Rendering, isOnline: IsOnline): FillState {
  const problem = attemptFor(shop, task.key)?.problem;
  if (problem) return { code: 'failed', problem };
  return { code: [...shop.renderers.keys()].some(isOnline) ? 'rendering' : 'noProgram' };
}

/**
 * What a personalised part without a file waits for.
 * @param isOnline whether the workstation with this id can be reached
 */
export function fillState(shop: Records, unfilled: Unfilled, isOnline: IsOnline): FillState {
  const task = renderingOf(shop, unfilled);
  return 'code' in task ? task : stateOf(shop, task, isOnline);
}

/** What a template's next sample waits for. Null once it has them all. */
export function trialState(shop: Records, template: Part, isOnline: IsOnline): FillState | null {
  const task = nextSample(shop, template);
  return task ? stateOf(shop, task, isOnline) : null;
}
