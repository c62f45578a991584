/** The shop on its first day: three printers, a few products, and only some of its prices. */
import type { CommandInput } from '#shared/domain/commands.ts';
import { fileId } from '#shared/domain/testing/files.ts';
import { partOfFiles, plateFile } from '#shared/domain/testing/parts.ts';
import { printer, type ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import type { Random } from '../../../cluster/raft/testing/random.ts';
import { PACK_SIZE, WATTS } from './money.ts';
import { COLOURS, pileOf } from './piles.ts';
import { addDesign, PRICE_NAMES, type Prices, type World } from './world.ts';

export const OPENED_AT = Date.UTC(2027, 0, 20);
export const PRINTERS = ['P1', 'P2', 'P3'] as const;
export const SPOOL_KG = 100;
const BOUGHT_STOCK = 200;

type Product = Readonly<{
  priceCents: number;
  labourMinutes: number;
  magnets: number;
  /** How many of each design. */
  parts: Readonly<Record<string, number>>;
}>;

/** A `TAG` always carries its buyer's name. */
export const PRODUCTS: Readonly<Record<string, Product>> = {
  HOOK: { priceCents: 499, labourMinutes: 0, magnets: 0, parts: { hook: 1 } },
  BOX: { priceCents: 1_250, labourMinutes: 3, magnets: 4, parts: { box: 1, lid: 1 } },
  RACK: { priceCents: 2_000, labourMinutes: 10, magnets: 1, parts: { hook: 3, lid: 1 } },
  TAG: { priceCents: 900, labourMinutes: 2, magnets: 0, parts: { tag: 1 } },
};

/** Returns a new design, and the command that uploads its file. */
export function drawDesign(random: Random, name: string, perPlate = random.pick([1, 2, 3, 4, 6])) {
  const grams = random.between(20, 150);
  const minutes = random.between(30, 240);
  return {
    upload: plateFile(name, { quantity: perPlate, grams, seconds: minutes * 60 }),
    design: { fileId: fileId(name), perPlate, grams, minutes, isPersonal: false },
  };
}

export function openShop(shop: ShopFixture, random: Random): World {
  const prices = Object.fromEntries(PRICE_NAMES.map((name) => [name, null])) as Prices;
  const bought = { magnet: BOUGHT_STOCK, mailer: BOUGHT_STOCK };
  const world: World = {
    designs: {},
    mixedPlates: {},
    prints: [],
    orders: [],
    returnedScrap: pileOf(),
    bought,
    prices,
    firstPrices: prices,
  };
  for (const id of ['hook', 'box', 'lid', 'tag']) {
    const { upload, design } = drawDesign(random, id);
    shop.do(upload, partOfFiles(id, id));
    addDesign(world, { id, ...design });
  }
  for (const id of Object.keys(bought))
    shop.do({ type: 'part.create', id, name: id, bought: { packSize: PACK_SIZE, stock: BOUGHT_STOCK } });
  const totalMg = SPOOL_KG * 1_000_000;
  for (const id of PRINTERS)
    shop.do(
      printer(id),
      ...COLOURS.map((colour) => spool(`${id}-${colour}`, { totalMg, remainingMg: totalMg }, { colour })),
    );
  const products = Object.entries(PRODUCTS).map(
    ([sku, { priceCents, labourMinutes, magnets, parts }]): CommandInput => ({
      type: 'product.create',
      id: sku,
      sku,
      name: sku,
      priceCents,
      labourMinutes,
      colours: [...COLOURS],
      minimumStock: sku === 'HOOK' ? random.pick([0, 0, 3]) : 0,
      parts: Object.entries({ ...parts, ...(magnets > 0 && { magnet: magnets }) }).map(
        ([part, quantity]) => ({ part, quantity }),
      ),
    }),
  );
  shop.do(...products, {
    type: 'settings.edit',
    powerWatts: WATTS,
    packaging: [{ part: 'mailer', quantity: 1 }],
  });
  return world;
}
