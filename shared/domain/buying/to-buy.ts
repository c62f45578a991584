/** The filament and bought parts that will run out, and how many to order. */
import type { Filament, Part, Shop } from '../model.ts';
import { boughtLevel, boughtPartsNeeded } from '../inventory/levels.ts';
import { USUAL_SPOOL_MG, usualSpoolMg } from '../spools/usual-spool.ts';
import { shortagesOf, stockOf } from '../spools/stock.ts';
import type { RecentUse } from './recent-use.ts';

/**
 * A filament or part is listed once its stock would last less than 2 weeks. The suggested amount lasts for 4.
 */
const WARNING_WEEKS = 2;
const SUPPLY_WEEKS = 4;

type Level = Readonly<{
  /** The stock that is left once open work has had its share. Negative if there is too little. */
  free: number;
  perWeek: number;
  reorderBelow: number;
  /** The amount in one spool or pack. */
  packSize: number;
  onOrder: number;
}>;

type Subject =
  | Readonly<{ kind: 'filament'; filament: Filament }>
  | Readonly<{ kind: 'part'; part: Part }>
  /** A material and colour that waiting jobs need, and that the shop has no filament record for. */
  | Readonly<{ kind: 'material'; material: string; colour: string | null }>;

/** Amounts are pieces for a part, and otherwise milligrams. */
type Figures = Level &
  Readonly<{
    /** How long `free` lasts. Null if none has been used lately. */
    daysLeft: number | null;
    /** Whole spools or packs, beyond those on order. */
    packsToOrder: number;
  }>;

export type Purchase = Subject & Figures;

function purchaseOf<const S extends Subject>(subject: S, level: Level) {
  const { free, perWeek, reorderBelow, packSize, onOrder } = level;
  const lacksFor = (weeks: number) => Math.max(reorderBelow, perWeek * weeks) - free - onOrder;
  const packsToOrder = lacksFor(WARNING_WEEKS) > 0 ? Math.ceil(lacksFor(SUPPLY_WEEKS) / packSize) : 0;
  if (packsToOrder === 0 && onOrder === 0) return [];
  const daysLeft = free < 0 ? 0 : perWeek > 0 ? Math.floor((7 * free) / perWeek) : null;
  const figures: Figures = { ...level, daysLeft, packsToOrder };
  return [{ ...subject, ...figures }];
}

const spoolsOf = ({ spools }: Pick<Shop, 'spools'>, { id }: Pick<Filament, 'id'>) =>
  [...spools.values()].filter(({ filament }) => filament === id);

/** How many spools are still to arrive: those that were ordered, less those that have been added since. */
export const spoolsOnOrder = (shop: Pick<Shop, 'spools'>, { id, ordered }: Filament): number => {
  if (ordered === null) return 0;
  const arrived = spoolsOf(shop, { id }).filter(({ createdAt }) => createdAt > ordered.at);
  return Math.max(0, ordered.spools - arrived.length);
};

/** Whether the spools on order hold at least `mg`. */
export function isOnOrder(shop: Pick<Shop, 'spools'>, filament: Filament | undefined, mg: number): boolean {
  return (
    filament !== undefined &&
    spoolsOnOrder(shop, filament) * usualSpoolMg(spoolsOf(shop, filament), filament) >= mg
  );
}

type Inventory = Pick<Shop, 'filaments' | 'spools' | 'jobs' | 'printers'>;

export function filamentToBuy(shop: Inventory, use: RecentUse): Purchase[] {
  const rates = new Map(use.filaments);
  const spools = Map.groupBy(shop.spools.values(), ({ filament }) => filament);
  const stocked = stockOf(shop).flatMap(({ filament, freeMg, shortMg }) => {
    if (filament.retired) return [];
    const packSize = usualSpoolMg(spools.get(filament.id) ?? [], filament);
    return purchaseOf(
      { kind: 'filament', filament },
      {
        free: shortMg > 0 ? -shortMg : Math.max(0, freeMg),
        perWeek: rates.get(filament.id) ?? 0,
        reorderBelow: filament.reorderBelowMg ?? 0,
        packSize,
        onOrder: spoolsOnOrder(shop, filament) * packSize,
      },
    );
  });
  const others = shortagesOf(shop).flatMap(({ filament, material, colour, shortMg }) =>
    filament === null
      ? purchaseOf(
          { kind: 'material', material, colour },
          { free: -shortMg, perWeek: 0, reorderBelow: 0, packSize: USUAL_SPOOL_MG, onOrder: 0 },
        )
      : [],
  );
  return [...others, ...stocked];
}

/**
 * Whether more of a bought part was shipped than was in stock, with nothing on order to explain it. In that
 * case the count was wrong, and the next purchase need not make up for it.
 */
const isMiscounted = (bought: Part['bought']) => bought !== null && bought.stock < 0 && bought.onOrder === 0;

/** Returns the command that sets how many of a bought part are on order. */
export function putOnOrder({ id, bought }: Part, onOrder: number) {
  return {
    type: 'part.edit',
    id,
    bought: isMiscounted(bought) ? { onOrder, stock: 0 } : { onOrder },
  } as const;
}

export function partsToBuy(shop: Pick<Shop, 'parts' | 'orders'>, use: RecentUse) {
  const rates = new Map(use.parts);
  let needed: ReadonlyMap<string, number> | undefined;
  return [...shop.parts.values()].flatMap((part) => {
    if (part.bought === null || part.bought.retired) return [];
    const { reorderBelow, packSize, onOrder, stock } = part.bought;
    const wanted = (needed ??= boughtPartsNeeded(shop.orders.values())).get(part.id) ?? 0;
    // If parts were shipped before their arrival from the supplier was recorded, they are taken out of that
    // delivery.
    const owed = isMiscounted(part.bought) ? 0 : Math.max(0, -stock);
    const free = boughtLevel(part.bought, wanted).onHand - wanted - owed;
    const perWeek = rates.get(part.id) ?? 0;
    return purchaseOf({ kind: 'part', part }, { free, perWeek, reorderBelow, packSize, onOrder });
  });
}

const daysLasting = ({ daysLeft, free }: Purchase) => (free < 0 ? -1 : (daysLeft ?? 7 * WARNING_WEEKS));
const fullness = ({ free, reorderBelow }: Purchase) => Math.max(0, free) / (reorderBelow || Infinity);

/** The most urgent first. What has been ordered in full comes last. */
export const byUrgency = (a: Purchase, b: Purchase): number =>
  Number(a.packsToOrder === 0) - Number(b.packsToOrder === 0) ||
  daysLasting(a) - daysLasting(b) ||
  fullness(a) - fullness(b);

export const toBuy = (shop: Inventory & Pick<Shop, 'parts' | 'orders'>, use: RecentUse): Purchase[] =>
  [...filamentToBuy(shop, use), ...partsToBuy(shop, use)].sort(byUrgency);
