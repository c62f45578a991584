/** What a new version of a part would change, and which plates the new version still lacks. */
import type { SingleInput } from '../domain/commands.ts';
import { partOnPlate } from '../domain/inventory/destinations.ts';
import { stockLevels, type StockRecords } from '../domain/inventory/levels.ts';
import { isOwned } from '../domain/jobs/schema.ts';
import { fitsFile } from '../domain/machines/sliced-for.ts';
import type { Order, Printer, Shop } from '../domain/model.ts';
import { isClosed } from '../domain/orders/schema.ts';
import { setupOf } from '../domain/parts/profiles.ts';
import { partName, versionMarkOf } from '../domain/parts/name.ts';
import {
  isInMaterial,
  latestVersion,
  type LibraryPlate,
  mainMaterial,
  platesOf,
} from '../domain/parts/plates.ts';
import { isScrappedVersion, isSamePlate, type Part } from '../domain/parts/schema.ts';
import { isSameSetup, type Match, platesIfCurrent } from '../domain/parts/suggestions.ts';
import { profilesOf } from '../domain/slicing/tasks.ts';
import { distinct, sumBy } from '../lib/arrays.ts';
import { itemBase, type ItemOf, type PrintSummary } from './item.ts';

export type Records = StockRecords;

export const namedPlate = ({ fileId, plateIndex }: LibraryPlate) => ({ fileId, plate: plateIndex });

/** Returns a function that finds a part's orders. The orders are indexed once, on first use. */
function ordersByPart({ orders }: Records): (part: Part) => readonly Order[] {
  let byPart: Map<string, Readonly<{ order: Order }>[]> | undefined;
  const uses = () =>
    orders
      .values()
      .flatMap((order) => distinct(order.items.map(({ part }) => part)).map((part) => ({ part, order })));
  return ({ id }) =>
    (byPart ??= Map.groupBy(uses(), ({ part }) => part)).get(id)?.map(({ order }) => order) ?? [];
}

const isSold = ({ products }: Records, { id }: Part) =>
  products.values().some(({ retired, parts }) => !retired && parts.some(({ part }) => part === id));

export const isOrderedOrSold = (shop: Records, part: Part): boolean =>
  isSold(shop, part) ||
  shop.orders
    .values()
    .some(
      (order) => !isClosed(order) && order.items.some((item) => item.part === part.id && item.wanted > 0),
    );

/**
 * Returns a function that says whether a model may be a correction of an older part with the same name. A
 * name alone says little: two customers may both send `part.stl`, and many shops keep a model beside its
 * plates. So a model that has been ordered counts only if one of its customers also ordered the older part.
 */
export function mayCorrectIn(shop: Records): (model: Part, older: Part) => boolean {
  const ordersOf = ordersByPart(shop);
  return (model, older) => {
    const customers = ordersOf(model).map(({ customer }) => customer);
    if (customers.length > 0) return ordersOf(older).some(({ customer }) => customers.includes(customer));
    return !isSold(shop, model) && (older.model !== null || isOrderedOrSold(shop, older));
  };
}

/**
 * Whether new files may be a new version of a part. Plates for other printers count as the same design, unless their
 * name has another version mark, such as `v2`.
 */
export function mayBeVersion(shop: Pick<Shop, 'parts' | 'files'>, { part, others }: Match): boolean {
  const current = platesOf(shop, part);
  const marks = [part.name, ...current.map(({ file }) => partName(file.name, file))].map(versionMarkOf);
  return others.some(
    (other) =>
      other.model !== null ||
      other.supersededBy !== null ||
      (current.length > 0 && !['', ...marks].includes(versionMarkOf(other.name))) ||
      platesOf(shop, other).some((plate) => current.some((old) => isSameSetup(old, plate))),
  );
}

/**
 * Returns a function that counts a part's copies that are on hand, or on a printer for an order or for stock.
 * Stock levels are computed once, on first use.
 */
export function oldPartsIn(shop: Records): (part: Part) => number {
  let levelsOf: ReturnType<typeof stockLevels> | undefined;
  return (part) => sumBy((levelsOf ??= stockLevels(shop))(part), ({ onHand, printing }) => onHand + printing);
}

/** Returns an item for a running print of a version that has been replaced, unless its parts can still be sold. */
export function oldVersionItem(
  shop: Shop,
  printer: Printer,
  summary: PrintSummary | null,
): ItemOf<'oldVersion'> | null {
  const print = shop.prints.get(summary?.id);
  const job = shop.jobs.get(print?.job);
  if (!summary || !print || !job || print.resolution !== null || print.attempt?.cancelRequested) return null;
  const part = partOnPlate(shop, print, job);
  // A mixed plate is left to finish, because other orders need the rest of it.
  if (part === undefined || print.members.length > 1 || !isScrappedVersion(part)) return null;
  return {
    ...itemBase('oldVersion', 'task', { type: 'printer', id: printer.id, name: printer.name }),
    action: print.attempt === null ? 'cancel' : 'stop',
    print: summary,
    toDiscard: isOwned(job) ? print.parts : 0,
  };
}

/**
 * The commands that make the new files the part's next version. Of several corrected files, the last becomes
 * the current version, and the others become earlier versions.
 */
export function revisionCommands(
  shop: Records,
  { part, others, revisions }: Match,
  oldPartsGood: boolean,
): SingleInput[] {
  const withModel = others.findLast(({ model }) => model !== null);
  const outdated = revisions.flatMap((versions) => versions.slice(0, -1));
  const isLatest = (other: Part) =>
    other.model
      ? other === withModel
      : platesIfCurrent(shop, other).some((plate) => !outdated.some((old) => isSamePlate(old, plate)));
  const plates = others
    .filter((other) => isLatest(other) && !other.model)
    .flatMap((other) => platesIfCurrent(shop, other));
  const files = {
    ...(withModel?.model && { model: withModel.model.fileId }),
    plates: plates.map(namedPlate),
  };
  return [...others.filter((other) => !isLatest(other)), part].map(({ id }) => ({
    type: 'part.revise',
    id,
    ...files,
    oldPartsGood,
  }));
}

/**
 * Returns an item for each queued part that lacks a plate for a printer on which an earlier version could
 * print.
 */
export function newPlateItems(shop: Shop): ItemOf<'newPlates'>[] {
  const earlier = [...shop.parts.values()].filter(({ supersededBy }) => supersededBy !== null);
  if (earlier.length === 0) return [];
  const printers = [...shop.printers.values()].filter(({ retired }) => !retired);
  const profiles = profilesOf(shop).map(setupOf);
  const queued = new Set(
    shop.jobs.values().flatMap(({ part, completedAt }) => (completedAt === null ? [part] : [])),
  );
  return [...Map.groupBy(earlier, ({ id }) => latestVersion(shop, id))].flatMap(([part, versions]) => {
    const plates = platesOf(shop, part);
    // A model without any plate is on Today already.
    if (part === undefined || plates.length === 0 || !queued.has(part.id)) return [];
    const usable = part.model ? [...plates, ...profiles] : plates;
    const lacking = versions
      .flatMap((old) => platesIfCurrent(shop, old))
      .filter(({ file, filaments }) =>
        printers.some(
          (printer) =>
            fitsFile(file, printer) &&
            !usable.some(
              (candidate) =>
                fitsFile(candidate.file, printer) && isInMaterial(candidate, mainMaterial(filaments)),
            ),
        ),
      );
    const models = distinct(lacking.flatMap(({ file }) => file.printerModel ?? []));
    if (models.length === 0) return [];
    return {
      ...itemBase('newPlates', 'task', { type: 'part', id: part.id, name: part.name }),
      action: 'openPart',
      models,
    };
  });
}
