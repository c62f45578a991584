/** The steps of the features that a seller uses: variants, quotes, shipments, and a store's files. */
import { dayOf } from '#shared/i18n/zoned-time.ts';
import { plate } from './plates.ts';
import { COLOURS, lineOf, partsOf, range, type Shape } from './shops.ts';
import type { Context, Step } from './step.ts';

/** A ready order has enough parts to be shipped in several parcels. */
const READY_PARTS = 10;
const LISTINGS = 100;
const STORE_ORDERS = 200;

export const orderOf = ({ shape, next }: Context, lines = 1) => ({
  customer: 'Walk-in',
  lines: range(lines, next()).map((n) => lineOf(shape, n)),
});

export const kitLine = (n: number) => ({
  sku: `KIT-${n}`,
  quantity: 2,
  values: [
    { option: 'Colour', value: 'Red' },
    { option: 'Size', value: 'M' },
  ],
});

/** A tenth as many as there are open orders. */
const some = ({ openOrders }: Shape) => range(Math.ceil(openOrders / 10));

/** Adds products with options and a bought part, the quotes `Q0`… for them, and the orders `R0`…, which are ready to pack. */
export const addSellersRecords: Step = async ({ api, shape }) => {
  const colours = { name: 'Colour', kind: 'colour', values: COLOURS.map((value) => ({ value })) };
  const sizes = {
    name: 'Size',
    kind: 'parts',
    values: ['S', 'M', 'L'].map((value, n) => ({ value, parts: [n] })),
  };
  await api.batch(
    some(shape).flatMap((n) => [
      {
        type: 'part.create',
        id: `screw${n}`,
        name: `Screw ${n}`,
        bought: { priceCents: 350, packSize: 100 },
      },
      {
        type: 'product.create',
        sku: `KIT-${n}`,
        name: `Kit ${n}`,
        priceCents: 2_500,
        parts: partsOf(n % shape.products),
        boughtParts: [{ part: `screw${n}`, quantity: 2 }],
        options: [colours, sizes],
      },
      { type: 'order.create', id: `Q${n}`, customer: `Enquirer ${n}`, quote: true, lines: [kitLine(n)] },
    ]),
  );
  const { id: fileId } = await api.post('/files?name=stocked.gcode', plate('stocked'));
  const stock = READY_PARTS * some(shape).length;
  await api.batch([
    { type: 'part.create', id: 'stocked', name: 'Stocked', plates: [{ fileId, quantity: 1 }] },
    { type: 'part.count', id: 'stocked', stock, material: 'PLA', colour: 'Black' },
    ...some(shape).map((n) => ({
      type: 'order.create',
      id: `R${n}`,
      customer: `Collector ${n}`,
      lines: [{ part: 'stocked', quantity: READY_PARTS, priceCents: 900 }],
    })),
  ]);
};

export async function revise({ api, next }: Context): Promise<void> {
  const n = next();
  const { id } = await api.post(`/files?name=revision${n}.gcode`, plate(`revision ${n}`));
  await api.post('/parts/part0/revise', { plates: [{ fileId: id }], oldPartsGood: true });
}

export async function quoteAndAccept(context: Context): Promise<void> {
  const { id } = await context.api.post('/orders', { ...orderOf(context), quote: true });
  await context.api.post(`/orders/${id}/accept`);
}

export const shipOnePart: Step = ({ api }) =>
  api.post('/orders/R0/ship', { lines: [{ line: 1, units: 1 }], postageCents: 450 });

/** Each call takes another of the oldest orders, which are archived. */
export const replaceOldPart: Step = ({ api, next }) =>
  api.post(`/orders/H${next()}/return`, { items: [{ item: 0, parts: 1 }], replace: true });

export const refundOldOrder: Step = ({ api, next }) => api.post(`/orders/H${next()}/refund`, { cents: 300 });

/** Shopify's export of products: listings that are named like parts, each in every colour. */
export const importListings: Step = ({ api, shape }) => {
  const rows = range(Math.min(LISTINGS, shape.products)).flatMap((n) =>
    COLOURS.map((colour) => `widget-${n},Widget ${n},Color,${colour},W${n}-${colour},12.00,active`),
  );
  const header = 'Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Price,Status';
  return api.post('/import/products', [header, ...rows].join('\n'));
};

/** Shopify's export of orders, each for one of the shop's products. */
export const importStoreOrders: Step = ({ api, shape }) => {
  const today = dayOf(Date.now(), 'UTC');
  const rows = range(STORE_ORDERS).map((n) => {
    const { sku, colour } = lineOf(shape, n);
    return `#${1_001 + n},paid,unfulfilled,${today} 00:00:00 +0000,1,Product - ${colour},15.00,${sku},Shopper ${n}`;
  });
  const header =
    'Name,Financial Status,Fulfillment Status,Created at,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Billing Name';
  return api.post('/import/orders', [header, ...rows].join('\n'));
};
