/** Makes each scale of a model a part. A scaled part keeps its work and its stock, and its file gets a part as drawn. */
import { getOrAdd } from '../../lib/maps.ts';
import {
  entryOf,
  isSamePlate,
  latestRevision,
  type Part,
  type PartPlate,
  type PlateRef,
} from '../library/plates.ts';
import { NO_COST } from '../library/stock.ts';
import type { Fields, OldShop } from '../old-shop.ts';

/** A part could change its scale, and a plate that a person had sliced then noted its own. */
type ScaledPlate = PartPlate & Readonly<{ scalePercent?: number }>;
type Choice = PlateRef & Readonly<{ part: string | null }>;

/** Leaves room in an id for a scale. */
const MAX_STEM = 50;
const MAX_NAME = 300;
const AS_DRAWN = 100;
/** A model that was drawn in inches or metres is not larger than it was meant to be. */
const UNNAMED_SCALES = new Set([AS_DRAWN, 2_540, 100_000]);

const UNUSED = { stock: [], printed: 0, printCost: NO_COST, unreviewed: false, mergedInto: null };

/** Such as `gear 200%`. */
function nameAtScale(name: string, scalePercent: number): string {
  const named = `${name} ${scalePercent}%`;
  return UNNAMED_SCALES.has(scalePercent) || named.length > MAX_NAME ? name : named;
}

/** A part's plates by their scale. A replaced one goes with its revision. */
function platesByScale(part: Part, own: number): Map<number, PartPlate[]> {
  const byScale = new Map<number, PartPlate[]>([[own, []]]);
  for (const { scalePercent: _, ...plate } of part.plates as ScaledPlate[]) {
    const latest: ScaledPlate | undefined = entryOf(part, latestRevision(part, plate));
    getOrAdd(byScale, (part.model && latest?.scalePercent) ?? own, () => []).push(plate);
  }
  return byScale;
}

export function migrateScales(shop: OldShop): void {
  const added: (Part & Fields)[] = [];
  /** The plates that leave a part, with its model's file. */
  const moved = new Map<unknown, Readonly<{ plates: PartPlate[]; fileId: string }>>();
  shop.change('parts', (stored) => {
    const { id, name, model, submittedBy = null, createdAt } = stored as Part;
    const own = model?.settings.scalePercent ?? AS_DRAWN;
    const byScale = platesByScale(stored as Part, own);
    const kept = { ...stored, plates: byScale.get(own) };
    if (model === null) return kept;
    if (!byScale.has(AS_DRAWN)) byScale.set(AS_DRAWN, []);
    byScale.delete(own);
    for (const [scalePercent, plates] of byScale)
      added.push({
        ...UNUSED,
        id: `${id.slice(0, MAX_STEM)}-${String(scalePercent).replace('.', '_')}`,
        name: nameAtScale(name, scalePercent),
        distinct: true,
        plates,
        model: { ...model, settings: { ...model.settings, scalePercent }, reviewed: false },
        submittedBy,
        createdAt,
      });
    moved.set(id, { plates: [...byScale.values()].flat(), fileId: model.fileId });
    return { ...kept, name: nameAtScale(name, own) };
  });
  shop.rows('parts').push(...added);

  // What was ordered by such a plate is made at the part's scale, and must not follow the plate to another.
  function inScale(choice: Choice): Choice {
    const { plates = [], fileId = null } = moved.get(choice.part) ?? {};
    return plates.some((plate) => isSamePlate(plate, choice))
      ? { ...choice, fileId, plateIndex: null }
      : choice;
  }
  if (added.every(({ plates }) => plates.length === 0)) return;
  shop.change('products', (product) => ({ ...product, parts: (product['parts'] as Choice[]).map(inScale) }));
  shop.change('orders', (order) => ({
    ...order,
    lines: (order['lines'] as Choice[]).map(inScale),
    items: (order['items'] as Choice[]).map(inScale),
  }));
}
