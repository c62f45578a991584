/** Gives a fixture's shop a history of prints, stock and money, on a printer that is worked by hand. */
import type { Fields } from '#electron/test/released/fixtures.ts';
import type { ShopApi } from '#electron/test/released/shop-api.ts';

const PRINTER = 'Bench';
const SPOOL = 'S-bench';
/** No other printer has this colour, so none starts these jobs by itself. */
const MINT = { material: 'PLA', colour: 'Mint' };

const run = (api: ShopApi, ...commands: object[]) =>
  api.send('POST', '/commands', { type: 'batch', commands });

/** Uploads a copy of the spacer under another name, and returns its id. */
async function upload(api: ShopApi, name: string): Promise<string> {
  const spacer = (await api.list('/files')).find((file) => file['name'] === 'spacer.gcode');
  const bytes = await api.bytes(`/files/${String(spacer?.['id'])}/content`);
  return api.create(`/files?name=${name}.gcode`, Buffer.concat([bytes, Buffer.from(`; ${name}\n`)]));
}

/** Adds a part and a product, both with `name` as their id. */
async function addProduct(api: ShopApi, name: string, perPlate: number, fields: object): Promise<void> {
  const plates = [{ fileId: await upload(api, name), quantity: perPlate }];
  const parts = [{ part: name, quantity: 1, ...MINT }];
  await run(
    api,
    { type: 'part.create', id: name, name, plates },
    { type: 'product.create', id: name, sku: name, name, parts, ...fields },
  );
}

const order = (api: ShopApi, id: string, sku: string, quantity: number, fields: object = {}) =>
  run(api, { type: 'order.create', id, customer: 'Garden centre', lines: [{ sku, quantity }], ...fields });

/** Prints a plate of the order's latest job, and leaves it on the printer. */
async function print(api: ShopApi, orderId: string, ending: object = { type: 'job.finish' }): Promise<void> {
  const [item] = (await api.get(`/orders/${orderId}`))['items'] as Fields[];
  const id = (item?.['jobs'] as string[]).at(-1);
  await run(api, { type: 'job.start', id, printer: PRINTER, spool: SPOOL, anyway: true });
  await run(api, { id, usedMg: 100_000, ...ending });
}

async function printAndClear(api: ShopApi, orderId: string, ending?: object): Promise<void> {
  await print(api, orderId, ending);
  await run(api, { type: 'printer.clear', id: PRINTER });
}

const FAILURE = { type: 'job.fail', usedMg: 40_000, reason: 'Came off the bed' };
const deliver = (api: ShopApi, id: string) => run(api, { type: 'order.deliver', id });
const reject = (api: ShopApi, id: string, parts: number) =>
  run(api, { type: 'order.reject', id, parts, reason: 'Cracked' });

const setMagnets = (api: ShopApi, boughtParts: readonly object[]) =>
  run(api, { type: 'product.edit', id: 'hook', boughtParts });

/** Sells 5 hooks through a store. After a failed print, plates of 4 make them and leave some in stock. */
async function sellHooks(api: ShopApi, id: string): Promise<void> {
  await setMagnets(api, [{ part: 'magnet', quantity: 2 }]);
  await order(api, id, 'hook', 5, { externalId: `etsy:${id}`, discountCents: 300, setupCents: 150 });
  await printAndClear(api, id, FAILURE);
  await printAndClear(api, id);
  if ((await api.get(`/orders/${id}`))['state'] === 'open') await printAndClear(api, id);
  await deliver(api, id);
  await run(api, { type: 'order.edit', id, refundedCents: 500 });
}

/** Run it before the archives are filled, so that its order, job and prints end up there. */
export async function startSelling({ api }: Readonly<{ api: ShopApi }>): Promise<void> {
  await api.send('PATCH', '/settings', {
    labourRateCents: 1_800,
    storeFees: [{ store: 'etsy', percent: 6.5, perOrderCents: 20 }],
  });
  const weights = { totalMg: 5_000_000, remainingMg: 5_000_000 };
  await run(
    api,
    { type: 'printer.create', id: PRINTER, maker: 'Prusa', model: 'MK4S', hourlyRateCents: 40 },
    { type: 'filament.create', id: 'F-mint', ...MINT, hex: '#3eb489' },
    { type: 'spool.create', id: SPOOL, filament: { id: 'F-mint' }, ...weights, priceCents: 10_000 },
    {
      type: 'part.create',
      id: 'magnet',
      name: 'Magnet',
      bought: { priceCents: 900, packSize: 50, stock: 100 },
    },
  );
  await addProduct(api, 'hook', 4, { priceCents: 650, labourMinutes: 3 });
  await sellHooks(api, 'hooks-archived');
  // In format 13, a new shop cannot import a product's bought parts from CSV.
  await setMagnets(api, []);
}

/** Each order's id says what became of it. */
export async function sellAndTakeBack({ api }: Readonly<{ api: ShopApi }>): Promise<void> {
  await sellHooks(api, 'hooks-delivered');

  await addProduct(api, 'pot', 4, { priceCents: 900 });
  for (const id of ['pots-cancelled-after-delivery', 'pots-replaced', 'pots-reopened']) {
    await order(api, id, 'pot', 8);
    while ((await api.get(`/orders/${id}`))['state'] === 'open') await printAndClear(api, id);
    await deliver(api, id);
  }
  await reject(api, 'pots-replaced', 1);
  await printAndClear(api, 'pots-replaced');
  await deliver(api, 'pots-replaced');
  await reject(api, 'pots-cancelled-after-delivery', 4);
  await run(api, { type: 'order.cancel', id: 'pots-cancelled-after-delivery' });
  await run(api, { type: 'part.count', id: 'pot', stock: 0, ...MINT });
  await reject(api, 'pots-reopened', 1);

  // A plate of 6 leaves 4 in stock, which the next version makes useless.
  await addProduct(api, 'latch', 6, { priceCents: 400 });
  await order(api, 'latches-delivered', 'latch', 2);
  await printAndClear(api, 'latches-delivered');
  await deliver(api, 'latches-delivered');
  const plates = [{ fileId: await upload(api, 'latch-v2'), quantity: 6 }];
  await run(api, { type: 'part.revise', id: 'latch', plates, oldPartsGood: false });

  await addProduct(api, 'tag', 1, { priceCents: 1_200, options: [{ name: 'Name', kind: 'text' }] });
  for (const id of ['tag-delivered', 'tag-cancelled', 'tag-ready']) {
    const lines = [{ sku: 'tag', quantity: 1, values: [{ option: 'Name', value: id }] }];
    await order(api, id, 'tag', 1, { lines });
    await run(api, { type: 'order.fill', id, line: 1, fileId: await upload(api, id) });
    await printAndClear(api, id);
  }
  await deliver(api, 'tag-delivered');
  await run(api, { type: 'order.cancel', id: 'tag-cancelled' });

  // Of 3 spare pegs and 2 that were counted, this order takes all, and its last plate stays on the printer.
  await addProduct(api, 'peg', 4, { priceCents: 250 });
  await order(api, 'pegs-ready', 'peg', 1);
  await printAndClear(api, 'pegs-ready');
  await run(api, { type: 'part.count', id: 'peg', stock: 5, ...MINT });
  await order(api, 'pegs-on-plate', 'peg', 8);
  await printAndClear(api, 'pegs-on-plate', FAILURE);
  await print(api, 'pegs-on-plate');
}
