/** Makes each scale of a model a part. A scaled part keeps its work and its stock, and its file gets a part as drawn. */
import { newRecord } from '#shared/domain/fields.ts';
import type { Order, Part, Product } from '#shared/domain/model.ts';
import { nameAtScale } from '#shared/domain/parts/scales.ts';
import {
  AS_DRAWN,
  isSamePlate,
  partFields,
  type PartPlate,
  type PlateRef,
} from '#shared/domain/parts/schema.ts';
import { platesByScale } from '#shared/transfer/released-plates.ts';
import type { Fields, OldShop } from './old-shop.ts';

/** Leaves room in an id for a scale. */
const MAX_STEM = 50;

export function migrateScales(shop: OldShop): void {
  const added: Part[] = [];
  /** The plates that leave a part, with its model's file. */
  const moved = new Map<unknown, Readonly<{ plates: PartPlate[]; fileId: string }>>();
  shop.change('parts', (stored) => {
    const found = platesByScale(stored);
    if (found === undefined) return stored;
    const { own, byScale } = found;
    const {
      id,
      name,
      model = null,
      submittedBy = null,
      createdAt,
    } = stored as Partial<Part> & Pick<Part, 'id' | 'name' | 'createdAt'>;
    const kept = { ...stored, plates: byScale.get(own) };
    if (model === null) return kept;
    const asDrawn = { name, model: null };
    if (!byScale.has(AS_DRAWN.scalePercent)) byScale.set(AS_DRAWN.scalePercent, []);
    byScale.delete(own);
    for (const [scalePercent, plates] of byScale)
      added.push(
        newRecord(partFields, {
          id: `${id.slice(0, MAX_STEM)}-${String(scalePercent).replace('.', '_')}`,
          name: nameAtScale(asDrawn, scalePercent),
          distinct: true,
          plates,
          model: { ...model, settings: { ...model.settings, scalePercent }, reviewed: false },
          submittedBy,
          createdAt,
        }),
      );
    moved.set(id, { plates: [...byScale.values()].flat(), fileId: model.fileId });
    return { ...kept, name: nameAtScale(asDrawn, own) };
  });
  shop.rows('parts').push(...added);

  // What was ordered by such a plate is made at the part's scale, and must not follow the plate to another.
  function inScale<T extends PlateRef & Readonly<{ part: string | null }>>(choice: T): T {
    const { plates = [], fileId = null } = moved.get(choice.part) ?? {};
    return plates.some((plate) => isSamePlate(plate, choice))
      ? { ...choice, fileId, plateIndex: null }
      : choice;
  }
  if (added.every(({ plates }) => plates.length === 0)) return;
  shop.change('products', (product) => ({ ...product, parts: (product as Product).parts.map(inScale) }));
  shop.change('orders', (order): Fields => {
    const { lines, items = [] } = order as Partial<Order> & Pick<Order, 'lines'>;
    return { ...order, lines: lines.map(inScale), items: items.map(inScale) };
  });
}
