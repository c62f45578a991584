/** A seller's printers, products and orders. A few products make most of the sales, and most lines are for one. */
import type { Random } from '#electron/cluster/raft/testing/random.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import { file, fileId, plate } from '#shared/domain/testing/files.ts';
import { printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { Farm } from './farm.ts';

const PRINTERS = 12;
const PRODUCTS = 30;
const COLOURS = { Black: 50, White: 30, Blue: 20 };
const PLATE_SIZES = [1, 2, 4, 6, 12, 24];
const POPULARITY = Object.fromEntries(
  Array.from({ length: PRODUCTS }, (_, n) => [`S${n}`, Math.round(10_000 / (n + 1))]),
);

/** Every printer holds all three colours, and someone is there from 8 to 18 each day. */
export function openShop(random: Random): Farm {
  const farm = new Farm();
  farm.do({
    type: 'settings.edit',
    staffedHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: '08:00', to: '18:00' }],
  });
  for (let n = 0; n < PRINTERS; n++) {
    const id = `P${n}`;
    farm.do(printer(id, { maker: 'Bambu Lab', model: 'P1S', slots: 4, autoDispatch: true }), connect(id));
    for (const [slot, colour] of Object.keys(COLOURS).entries()) {
      farm.do(spool(`${id}-${colour}`, { totalMg: 5e7, remainingMg: 5e7 }, { colour }));
      farm.load(`${id}-${colour}`, id, slot + 1);
    }
  }
  for (const sku of Object.keys(POPULARITY)) {
    const quantity = PLATE_SIZES[random.int(PLATE_SIZES.length)] ?? 1;
    // A plate takes 2 to 8 hours. A third of the small things are sold in packs.
    const hours = 2 + 6 * random.next();
    const perUnit = quantity >= 12 && random.chance(1 / 3) ? quantity / 4 : 1;
    const filaments = [
      { tool: 0, material: 'PLA', colourHex: null, weightMg: Math.round(hours * 15_000), lengthMm: null },
    ];
    farm.do(
      file(sku, {
        printerModel: 'P1S',
        plates: [plate({ estimateSeconds: Math.round(hours * 3_600), filaments })],
      }),
      { type: 'part.create', id: sku, name: sku, plates: [{ fileId: fileId(sku), quantity }] },
      {
        type: 'product.create',
        sku,
        name: sku,
        colours: Object.keys(COLOURS),
        parts: [{ part: sku, quantity: perUnit }],
      },
    );
  }
  return farm;
}

export const orderLines = (random: Random) =>
  Array.from({ length: Number(random.weighted<string>({ 1: 50, 2: 30, 3: 20 })) }, () => ({
    sku: random.weighted<string>(POPULARITY),
    colour: random.weighted<string>(COLOURS),
    quantity: Number(random.weighted<string>({ 1: 75, 2: 18, 3: 4, 4: 3 })),
  }));
