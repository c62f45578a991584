/**
 * Arranges waiting models on one plate, for a person to download and slice. Nothing is stored: when the sliced file
 * comes back, the names of its objects identify the parts.
 */
import { isSameValue } from '../canonical.ts';
import type { Mesh } from '../files/schema.ts';
import { byUrgency } from '../inventory/booking.ts';
import type { Order, Shop } from '../model.ts';
import { type OrderItem, partsToSlice } from '../orders/schema.ts';
import { canBeNamed, objectNamesOf } from '../parts/object-names.ts';
import { findPart } from '../parts/plates.ts';
import { coloursOf, MAX_MIXED_OBJECTS } from '../parts/schema.ts';
import type { Id } from '../text.ts';
import { MAX_MIXED_TRIANGLES } from './mixing.ts';
import { footprintOf, meshOf } from './models.ts';
import { arrangeModels, type PlacedFile, roomOn, type Size, SMALL_BED, TOWER_MM } from './packing.ts';
import { hasModel, type ModelPart, slicesToReview } from './tasks.ts';
import { lowerCase } from '../letter-case.ts';

type Records = Pick<Shop, 'orders' | 'parts' | 'files' | 'printers'>;

export type WaitingModel = Readonly<{
  order: Order;
  item: OrderItem;
  part: ModelPart;
  mesh: Mesh;
  quantity: number;
}>;

/**
 * Whether a model can go into a download. It cannot while it waits for a person's review, or if it is a project with
 * details that its mesh loses, which has to be sliced from the original file.
 */
function isReady(shop: Records, part: ModelPart, mesh: Mesh): boolean {
  const { doubts, reviewed } = part.model;
  const awaitsPerson = slicesToReview(shop, part).length > 0 || (doubts !== undefined && !reviewed);
  return (
    !part.model.withdrawn && !awaitsPerson && canBeNamed(part) && (mesh.loses ?? mesh.objects) === undefined
  );
}

/** The models that approved orders lack a plate for, the most urgent first. */
export function waitingModels(shop: Records): WaitingModel[] {
  const orders = [...shop.orders.values()].filter(
    ({ state, needsApproval }) => state === 'open' && !needsApproval,
  );
  return orders.sort(byUrgency).flatMap((order) =>
    order.items.flatMap((item) => {
      const quantity = partsToSlice(order, item);
      const part = quantity > 0 ? findPart(shop, item.part) : undefined;
      const mesh = part && meshOf(shop, part);
      return hasModel(part) && mesh && isReady(shop, part, mesh) ? { order, item, part, mesh, quantity } : [];
    }),
  );
}

const needsOf = ({ order, item, part: { model }, mesh }: WaitingModel) => [
  [
    order.priority,
    order.submittedBy,
    item.material,
    coloursOf(item).map((colour) => colour && lowerCase(colour)),
  ],
  [model.settings.supports, model.settings.infillPercent, mesh.bodies?.length ?? 1],
];

/** The smallest bed of the active printers, because it is not known which printer the person will slice for. */
function smallestBed({ printers }: Records): Size {
  const beds = [...printers.values()].flatMap(({ retired, widthMm: width, depthMm: depth }) =>
    !retired && width && depth ? { width, depth } : [],
  );
  return beds.sort((a, b) => a.width * a.depth - b.width * b.depth)[0] ?? SMALL_BED;
}

/**
 * Arranges a part's model with the others that wait in its filament, as far as they fit. Empty if it waits for no plate.
 * @param order whose colours count, if several wait for the part
 */
export function plateToDownload(
  shop: Records,
  part: Id,
  order?: Id,
  waiting = waitingModels(shop),
): PlacedFile[] {
  const lead = waiting.find(
    (model) => model.part.id === part && model.order.id === (order ?? model.order.id),
  );
  if (lead === undefined) return [];
  const alike = waiting.filter((model) => model !== lead && isSameValue(needsOf(model), needsOf(lead)));
  let objects = MAX_MIXED_OBJECTS;
  let triangles = MAX_MIXED_TRIANGLES;
  const models = [...Map.groupBy([lead, ...alike], (model) => model.part.id).values()].map(
    ([first = lead, ...more]) => {
      const wanted = more.reduce((sum, { quantity }) => sum + quantity, first.quantity);
      const affordable = Math.max(Number(first === lead), Math.floor(triangles / first.mesh.triangles));
      const count = Math.min(wanted, objects, affordable);
      objects -= count;
      triangles -= count * first.mesh.triangles;
      const { id, model } = first.part;
      return {
        ...first,
        size: footprintOf(first.mesh, model.settings),
        names: objectNamesOf(id, model, count),
      };
    },
  );
  const colours = lead.mesh.bodies?.length ?? 1;
  const tools = Array.from({ length: colours }, (_, tool) => tool);
  const bed = smallestBed(shop);
  const middle = [bed.width / 2, (bed.depth - (colours > 1 ? TOWER_MM : 0)) / 2] as const;
  const placed = arrangeModels(models, roomOn(bed, colours), middle);
  // A model that is too large for the smallest bed is downloaded alone.
  if (placed[0]?.length === 0) return [];
  return models.flatMap(
    (
      {
        part: {
          model: { meshId, settings },
        },
      },
      position,
    ) => {
      const copies = placed[position] ?? [];
      return copies.length > 0 ? { id: meshId ?? '', placement: settings, tools, copies } : [];
    },
  );
}
