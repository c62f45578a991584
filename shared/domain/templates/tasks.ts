/** What has to be made from templates follows from the open orders, like what has to be sliced. */
import { memoize } from '../memoize.ts';
import type { Order, Part, Shop } from '../model.ts';
import { byUrgency } from '../inventory/booking.ts';
import { configure, optionContext } from '../catalogue/configure.ts';
import { buyersTexts, isWithheld } from '../catalogue/option-schema.ts';
import { ownItems } from '../orders/own-parts.ts';
import { type OrderItem, type OrderLine, partsToSlice } from '../orders/schema.ts';
import { awaitsFile } from '../parts/schema.ts';
import { attemptFor, hasFailed, type TaskKey } from '../slicing/schema.ts';
import { fnv1a } from '../state/fnv.ts';
import type { Id } from '../text.ts';
import { type Recipe, recipeFor } from './recipe.ts';
import type { FillState } from './schema.ts';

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

export type Rendering = Readonly<{ part: Part; order: Id; recipe: Recipe; key: TaskKey }>;

const hashOf = memoize(fnv1a);

/** If the product has replaced the part that a line was sold with by a template, the line's part is made from that. */
function withPresentOrigin(shop: Records, { order, line, part }: Unfilled): Part {
  const { personal } = part;
  const product = shop.products.get(line.product);
  if (!personal || !product || product.parts.some((one) => one.part === personal.of)) return part;
  const [template, second] = configure(optionContext(shop), product, line).parts.filter(
    (one) => shop.parts.get(one.part)?.template,
  );
  // With several, nothing says which has replaced which.
  if (!template || second || ownItems(shop, order.items, line).length > 1) return part;
  return { ...part, personal: { ...personal, of: template.part, position: template.position } };
}

/** Another template or other values make another task, so correcting either leaves a failure behind. */
function renderingOf(shop: Records, unfilled: Unfilled): Rendering | FillState {
  const { order, line } = unfilled;
  const part = withPresentOrigin(shop, unfilled);
  const source = shop.parts.get(part.personal?.of)?.template;
  const texts = buyersTexts(line);
  const withheld = texts.find(isWithheld);
  if (withheld) return { code: 'badValue', problem: { fault: 'withheld', option: withheld.option } };
  if (!source && texts[0] && texts.every(({ value }) => value.trim() === ''))
    return { code: 'badValue', problem: { fault: 'empty', option: texts[0].option } };
  if (!source) return { code: 'byHand' };
  const recipe = recipeFor(optionContext(shop), source, shop.products.get(line.product), line, part);
  if ('fault' in recipe) return { code: 'badValue', problem: recipe };
  const key = {
    part: part.id,
    profile: null,
    source: `${hashOf(source)}/${fnv1a(JSON.stringify(recipe.values))}`,
  };
  return { part, order: order.id, recipe, key };
}

/** What can be made now, the most urgent first. Tasks that have failed are left out. */
export function renderingsOf(shop: Shop): Rendering[] {
  return [...shop.orders.values()]
    .flatMap((order) => unfilledIn(shop, order))
    .sort((a, b) => byUrgency(a.order, b.order))
    .flatMap((unfilled) => {
      const task = renderingOf(shop, unfilled);
      return 'code' in task || hasFailed(attemptFor(shop, task.key)) ? [] : task;
    });
}

/** @param isOnline whether the workstation with this id can be reached */
export function fillState(
  shop: Records,
  unfilled: Unfilled,
  isOnline: (workstation: Id) => boolean,
): FillState {
  const task = renderingOf(shop, unfilled);
  if ('code' in task) return task;
  const problem = attemptFor(shop, task.key)?.problem;
  if (problem) return { code: 'failed', problem };
  return { code: [...shop.renderers.keys()].some(isOnline) ? 'rendering' : 'noProgram' };
}
