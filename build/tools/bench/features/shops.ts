/**
 * The shapes of shop, and how to fill one through the REST API of any released checkout. Records are numbered from 0: printer
 * `P0`, spool `S0`, `part0`, product `PD0` with `SKU-0`, the delivered order `H0` and the open order `N0`.
 */
import { DAY_MS } from '#shared/lib/time.ts';
import type { Api } from './api.ts';
import { packaged, plate } from './plates.ts';

const USUAL = { printers: 20, spools: 150, products: 100, openOrders: 100, prints: 2_000, submitters: 0 };
export type Shape = Readonly<typeof USUAL>;

export const SHAPES = {
  usual: USUAL,
  ten: { printers: 200, spools: 1_500, products: 1_000, openOrders: 1_000, prints: 20_000, submitters: 0 },
  'few-products': { ...USUAL, products: 5, openOrders: 1_000 },
  'peak-season': {
    printers: 42,
    spools: 500,
    products: 350,
    openOrders: 1_500,
    prints: 7_500,
    submitters: 0,
  },
  school: { ...USUAL, products: 10, openOrders: 10, submitters: 500 },
} as const satisfies Record<string, Shape>;
export type ShopName = keyof typeof SHAPES;

const HEX = {
  Black: '#000000',
  White: '#FFFFFF',
  Red: '#FF0000',
  Blue: '#0000FF',
  Green: '#00A000',
  Yellow: '#FFFF00',
};
export const COLOURS = Object.keys(HEX);
const MODELS = ['MK4S', 'XL'];
const PARTS_PER_PRODUCT = 3;
/** Further parts share their files, because thousands of uploads would take minutes. */
const PARTS_WITH_OWN_FILES = 600;
const PLATES_PER_PACKAGE = 50;
const ORDERS_PER_BATCH = 30;

export const range = (length: number, first = 0) => Array.from({ length }, (_, n) => first + n);
const colourOf = (n: number) => COLOURS[n % COLOURS.length];

export const lineOf = ({ products }: Shape, n: number, quantity = 1) => ({
  sku: `SKU-${n % products}`,
  colour: colourOf(n),
  quantity,
});

/** Printer n holds spool n, which has colour n. */
const addPrinters = (api: Api, { printers, spools }: Shape) =>
  api.batch([
    { type: 'settings.edit', hourlyRateCents: 50, powerWatts: 100, electricityCentsPerMwh: 30_000 },
    ...Object.entries(HEX).map(([colour, hex]) => ({
      type: 'filament.create',
      id: colour,
      material: 'PLA',
      colour,
      hex,
      priceCents: 2_000,
      netMg: 1e6,
    })),
    ...range(printers).map((n) => ({
      type: 'printer.create',
      id: `P${n}`,
      name: `Printer ${n}`,
      maker: 'Prusa',
      model: MODELS[n % 2],
      nozzlesUm: [400],
    })),
    ...range(spools).map((n) => ({
      type: 'spool.create',
      id: `S${n}`,
      filament: { id: colourOf(n) },
      totalMg: 3e6,
      remainingMg: 3e6,
    })),
    ...range(printers).map((n) => ({ type: 'spool.move', id: `S${n}`, printer: `P${n}` })),
  ]);

/** Each part has a plate for each model of printer. */
async function addParts(api: Api, { products }: Shape): Promise<void> {
  const count = PARTS_PER_PRODUCT * products;
  const commands = [];
  for (let first = 0; first < count; first = commands.length) {
    const isOwn = first < PARTS_WITH_OWN_FILES;
    const parts = range(isOwn ? 1 : Math.min(PLATES_PER_PACKAGE, count - first), first);
    const files = await Promise.all(
      MODELS.map((model) => {
        const plates = parts.map((n) => plate(String(n), model, 30 + (n % 90)));
        const name = `widget${first}_${model}.gcode${isOwn ? '' : '.3mf'}`;
        return api.post(`/files?name=${name}`, isOwn ? Buffer.concat(plates) : packaged(plates));
      }),
    );
    for (const n of parts) {
      const plates = files.map(({ id }) => ({ fileId: id, plate: n - first + 1, quantity: 1 }));
      commands.push({ type: 'part.create', id: `part${n}`, name: `Widget ${n}`, plates });
    }
  }
  await api.batch(commands);
}

export const partsOf = (product: number) =>
  range(PARTS_PER_PRODUCT, PARTS_PER_PRODUCT * product).map((n) => ({ part: `part${n}`, quantity: 1 }));

const addProducts = (api: Api, { products }: Shape) =>
  api.batch(
    range(products).map((n) => ({
      type: 'product.create',
      id: `PD${n}`,
      sku: `SKU-${n}`,
      name: `Product ${n}`,
      priceCents: 1_500,
      colours: COLOURS,
      parts: partsOf(n),
    })),
  );

/** Every print is dated now, because REST cannot date one back. */
async function addHistory(api: Api, shape: Shape): Promise<void> {
  const count = Math.ceil(shape.prints / PARTS_PER_PRODUCT);
  const printersPerColour = Math.floor(shape.printers / COLOURS.length);
  let turn = 0;
  for (let first = 0; first < count; first += ORDERS_PER_BATCH) {
    const orders = range(Math.min(ORDERS_PER_BATCH, count - first), first);
    await api.batch(
      orders.map((n) => ({
        type: 'order.create',
        id: `H${n}`,
        customer: `Customer ${n % (shape.prints / 4)}`,
        externalId: `old-${n}`,
        lines: [lineOf(shape, n)],
      })),
    );
    // Earlier checkouts search the whole archive after the first page.
    const { items } = await api.get<{ items: { id: string; order: string }[] }>(
      `/jobs?status=Queued&limit=${PARTS_PER_PRODUCT * orders.length}`,
    );
    const prints = items.flatMap(({ id, order }) => {
      const n = (Number(order.slice(1)) % COLOURS.length) + COLOURS.length * (turn++ % printersPerColour);
      return [
        { type: 'job.start', id, printer: `P${n}`, spool: `S${n}`, cleared: true },
        { type: 'job.finish', id },
        { type: 'printer.clear', id: `P${n}` },
      ];
    });
    await api.batch([...prints, ...orders.map((n) => ({ type: 'order.deliver', id: `H${n}` }))], 90);
  }
}

const addOpenOrders = (api: Api, shape: Shape) =>
  api.batch(
    range(shape.openOrders).map((n) => ({
      type: 'order.create',
      id: `N${n}`,
      customer: `Buyer ${n}`,
      dueAt: Date.now() + (2 + (n % 10)) * DAY_MS,
      lines: [lineOf(shape, n, 1 + (n % 2))],
    })),
    20,
  );

/** Sends a new file, and queues it. */
export async function submit(api: Api, label: string): Promise<void> {
  const { id } = await api.post(`/files?name=${label}.gcode`, plate(label));
  await api.post('/jobs', { fileId: id });
}

async function addSubmitters(api: Api, { submitters }: Shape): Promise<void> {
  for (const n of range(submitters)) await submit(await api.addSubmitter(`Pupil ${n}`), `project${n}`);
}

export async function fill(api: Api, shape: Shape): Promise<void> {
  for (const add of [addPrinters, addParts, addProducts, addHistory, addOpenOrders, addSubmitters])
    await add(api, shape);
}
