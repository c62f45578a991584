/** Updates orders, their jobs and products when their parts are merged, split or renamed. */
import { distinct } from '../../lib/arrays.ts';
import { isSameValue } from '../canonical.ts';
import { edit } from '../handler.ts';
import { materialsOf } from '../jobs/plates.ts';
import {
  awaitsSlicing,
  canBeSameMaterial,
  colourCount,
  defaultPlate,
  isInMaterial,
  type Library,
  libraryBefore,
  libraryOf,
  type LibraryPlate,
  mainMaterial,
  partOfModel,
  platesOf,
} from '../parts/plates.ts';
import { type Colours, type PartChoice, refOf } from '../parts/schema.ts';
import { visibleFilaments, type Wanted } from '../parts/stock.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import type { Id } from '../text.ts';
import { inLatestVersion, withCurrentPart } from '../catalogue/choices.ts';
import {
  requiredColour,
  wantedBy,
  withColours,
  withFixedColours,
  withoutParts,
} from '../catalogue/colours.ts';
import type { OrderItem, OrderLine } from './schema.ts';
import type { Product } from '../catalogue/schema.ts';

/**
 * Like `withCurrentPart`, but also writes the choice's plate into it in two cases:
 * - After a merge, so that the plate leads the choice back to its own part if the merge is undone.
 * - After a split, so that the choice moves with its plate, if the old part has no other plate in the same
 *   material and with as many colours.
 */
function followPlate<T extends PartChoice>(draft: Draft, before: Library, choice: T): T {
  const next = withCurrentPart(draft, choice, before);
  const plate = defaultPlate(before, choice);
  // A personalised part is never merged or split, even if another buyer's part has the same plate.
  if (draft.get('parts', choice.part)?.personal) return next;
  if (plate === undefined || plate.member || partOfModel(draft, choice.fileId, next.part)) return next;
  const isMerged = choice.fileId === null && next.part !== choice.part;
  const isAlike = (candidate: LibraryPlate) =>
    isInMaterial(candidate, mainMaterial(plate.filaments)) &&
    colourCount(candidate.filaments) === colourCount(plate.filaments);
  return isMerged || !platesOf(libraryOf(draft), draft.get('parts', next.part)).some(isAlike)
    ? withCurrentPart(draft, { ...choice, ...refOf(plate) })
    : next;
}

/** The colours that a choice asked for, matched to the filaments of the plate that it has now. */
function coloursOnNewPlate(draft: Draft, asked: readonly Wanted[], choice: PartChoice): Colours {
  const materials = asked.map((material, tool) => ({
    ...material,
    tool,
    weightMg: material.weightMg ?? 0,
    spool: null,
  }));
  const { filaments } = defaultPlate(libraryOf(draft), choice) ?? {};
  const { anyColour } = draft.settings;
  return (filaments ? visibleFilaments(materialsOf(filaments, { materials, anyColour })) : asked).map(
    requiredColour,
  );
}

/**
 * Like `followPlate`, for a product's part. A product that names no material or colour takes its plate's. If that plate
 * was red PLA and the new one is black PETG, red PLA is written into the product.
 * @param isColourOpen whether each order line chooses the colour, so that none is written
 */
function followProductPart(
  draft: Draft,
  before: Library,
  choice: Product['parts'][number],
  isColourOpen: boolean,
) {
  const library = libraryOf(draft);
  const asked = wantedBy(before, choice, draft.settings.anyColour);
  const material = asked[0]?.material ?? null;
  const moved = inLatestVersion(draft, followPlate(draft, before, choice));
  // The material is settled first, because it decides the plate and so the plate's colour.
  const keepsMaterial =
    canBeSameMaterial(material, mainMaterial(wantedBy(library, moved, false))) &&
    !awaitsSlicing(library, moved);
  const next = keepsMaterial ? moved : { ...moved, material };
  const colours = coloursOnNewPlate(draft, asked, next);
  const keepsColour = !colours[0] || colours[0] === wantedBy(library, next, false)[0]?.colour;
  return isColourOpen || keepsColour ? next : withColours(next, colours);
}

/**
 * Like `followPlate`, for an order's line or item. The record also takes the part's new name, unless a person
 * gave the record a name of its own.
 */
function followLineOrItem<T extends OrderItem | OrderLine>(draft: Draft, before: Library, record: T): T {
  if (record.part === null) return record;
  const next = followPlate(draft, before, { ...record, part: record.part });
  const hasOwnName = record.name !== before.parts.get(record.part)?.name;
  const name = hasOwnName ? undefined : draft.get('parts', next.part)?.name;
  return { ...record, ...next, name: name ?? record.name };
}

/**
 * Gives an item that has moved to another plate the colours that it had: a red clip stays red on a plate that was
 * sliced in black. The plate decides only the colour of an additional filament, or all colours if the item had no
 * plate.
 * @param before the library before the move
 */
export function withSameColours(
  draft: Draft,
  before: Library,
  given: OrderItem,
  moved: OrderItem,
): OrderItem {
  const { anyColour } = draft.settings;
  if (defaultPlate(before, given) === undefined) return withFixedColours(libraryOf(draft), moved, anyColour);
  const colours = coloursOnNewPlate(draft, wantedBy(before, withoutParts(given), anyColour), moved);
  return { ...moved, colour: colours[0] ?? null, colours };
}

function followItem(draft: Draft, before: Library, item: OrderItem): OrderItem {
  const fixed = withFixedColours(before, item, draft.settings.anyColour);
  return withSameColours(draft, before, item, followLineOrItem(draft, before, fixed));
}

/**
 * Updates the products, orders and jobs that use the changed parts.
 * @param parts the parts that the command has changed
 */
export function followParts(draft: Draft, parts: ReadonlySet<Id>): void {
  if (parts.size === 0) return;
  const before = libraryBefore(draft);
  // Each record is updated only once, since `before` does not have the part that the record has moved to.
  const findAll = <T extends 'products' | 'orders' | 'jobs'>(table: T) =>
    distinct([...parts].flatMap((part) => draft.find(table, byPart(part))));
  // A product that is sold in several colours leaves its parts' colours open, so that each line can choose.
  for (const { id, parts, colours } of findAll('products'))
    edit(draft, 'products', id, {
      parts: parts.map((part) => followProductPart(draft, before, part, colours.length > 0)),
    });
  // Closed orders count too, because their jobs may still be printing or be reopened.
  const owners = findAll('jobs').flatMap(({ order }) => draft.get('orders', order) ?? []);
  for (const order of distinct([...findAll('orders'), ...owners])) {
    const items = order.items.map((item) => followItem(draft, before, item));
    if (isSameValue(items, order.items)) continue;
    edit(draft, 'orders', order.id, {
      items,
      lines: order.lines.map((line) => followLineOrItem(draft, before, line)),
    });
    for (const { jobs, part } of items) for (const job of jobs) edit(draft, 'jobs', job, { part });
  }
}
