/** Adds what the demo's shop lacks, so that a fixture has records in every table. Extend it with each new table. */
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { SESSION_PATH } from '#shared/contract/access.ts';
import { integrationAddress } from '#shared/contract/lan.ts';
import { RECENT_JOBS, RECENT_ORDERS } from '#shared/domain/state/archive-append.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import type { WooStore } from '#electron/stores/testing/woo-store.ts';
import { type Fields, KEYS } from '#electron/test/released/fixtures.ts';
import type { ShopApi } from '#electron/test/released/shop-api.ts';
import { until } from '#electron/test/support/until.ts';
import { sellAndTakeBack, startSelling } from './fill-sales.ts';
import type { OldBuild } from './old-build.ts';

export type Shop = Readonly<{
  api: ShopApi;
  build: OldBuild;
  store: WooStore;
  scratch: string;
  /** Answers every request with an error. */
  brokenUrl: string;
}>;
type Step = (shop: Shop) => Promise<unknown>;

const times = <T>(count: number, make: (n: number) => T) => Array.from({ length: count }, (_, n) => make(n));

/** An OBJ file. */
const tetrahedron = (mm: number) =>
  Buffer.from(`v 0 0 0\nv ${mm} 0 0\nv 0 ${mm} 0\nv 0 0 ${mm}\nf 1 3 2\nf 1 2 4\nf 2 3 4\nf 3 1 4\n`);

/** Resolves with the first item of a list whose JSON matches. */
function itemOf(api: ShopApi, path: string, pattern: RegExp): Promise<Fields> {
  const find = async () => (await api.list(path)).find((item) => pattern.test(JSON.stringify(item)));
  return until(`${path} has ${pattern}`, find, MINUTE_MS);
}

const fileNamed = async (api: ShopApi, name: string) =>
  String((await itemOf(api, '/files', new RegExp(`"name":"${name}"`)))['id']);
const partOf = async (api: ShopApi, fileId: string) =>
  String((await itemOf(api, '/parts', new RegExp(fileId)))['id']);

const storePath = async (api: ShopApi) =>
  `/stores/${String((await itemOf(api, '/stores', /woocommerce/))['id'])}`;

/** Resolves once an order has arrived, and the store has got its note that the parts are ready. */
async function writtenBack({ api, store }: Shop, order: number): Promise<void> {
  await until(`a note on order ${order}`, async () => {
    await api.send('POST', `${await storePath(api)}/poll`);
    return store.orders.get(order)?.notes.length === 1;
  });
}

const changeSettings: Step = async ({ api }) => {
  await api.send('PATCH', '/backups', { enabled: false, keep: 3 });
  await api.send('PATCH', '/settings', {
    timeZone: 'Europe/Berlin',
    staffedHours: [{ days: [1, 2, 3, 4, 5], from: '08:00', to: '17:00' }],
    failureLimit: 3,
  });
};

const addProducts: Step = async ({ api }) => {
  const spacer = await fileNamed(api, 'spacer.gcode');
  const clips = await fileNamed(api, 'cable-clips.gcode');
  const parts = [
    { fileId: spacer, quantity: 2, material: 'PLA', colour: 'Black' },
    { fileId: clips, quantity: 4 },
  ];
  await api.create('/products', {
    sku: 'KIT',
    name: 'Cable kit',
    priceCents: 890,
    aliases: ['KIT-1'],
    parts,
  });
  const product = { sku: 'SPACER', name: 'Spacer', priceCents: 120, minimumStock: 2 };
  await api.create('/products', { ...product, parts: [{ fileId: spacer, quantity: 1, material: 'PLA' }] });
  await api.send('POST', `/parts/${await partOf(api, spacer)}/count`, { stock: 150, material: 'PLA' });
};

const fillArchives: Step = async ({ api }) => {
  const jobs = times(RECENT_JOBS, (n) => [
    { type: 'job.create', id: `old-${n}`, file: 'sample.gcode', material: 'PLA', weightMg: 1_000 },
    { type: 'job.cancel', id: `old-${n}` },
  ]);
  const orders = times(RECENT_ORDERS + 5, (n) => [
    { type: 'order.create', id: `old-${n}`, customer: 'Market', lines: [{ sku: 'SPACER', quantity: 1 }] },
    { type: n % 3 === 0 ? 'order.cancel' : 'order.deliver', id: `old-${n}` },
  ]);
  for (const commands of [orders.flat(), jobs.flat()])
    await api.send('POST', '/commands', { type: 'batch', commands });
};

const connectStore: Step = async (shop) => {
  const { api, store } = shop;
  const line = { name: 'Spacer', sku: 'SPACER', quantity: 2 };
  for (let n = 0; n < 4; n += 1) store.place([line], { paidAt: Date.now() - HOUR_MS });
  await api.create('/stores', { ...store.connection, writeBack: true });
  await api.send('POST', '/commands', { type: 'store.ignore', sku: 'GIFT' });
  await writtenBack(shop, store.place([line], { paidAt: Date.now() + 2_000 }));
};

/** Of the four earlier orders, the first arrives and the second has yet to. */
const followStore: Step = async (shop) => {
  const { api, store } = shop;
  const [first = 0, second] = store.orders.keys();
  const path = await storePath(api);
  store.place([{ name: 'Cable kit', sku: 'KIT', quantity: 3, attributes: { Colour: 'Black' } }]);
  store.place([{ name: 'Vase', sku: 'VASE', quantity: 1, texts: { Name: 'Kim' } }]);
  store.place([{ name: 'Spacer', sku: 'SPACER', quantity: 1 }], { status: 'awaiting-stock' });
  await api.send('PATCH', path, { orderRefsToImport: [String(first)] });
  await writtenBack(shop, first);
  store.fault = 'down';
  await api.send('PATCH', path, { orderRefsToImport: [String(second)] });
  await itemOf(api, '/stores', /"problem":\{/);
};

const addCamera: Step = async ({ api, brokenUrl }) => {
  const { kind, url } = (await api.get('/printers/XL-1'))['connection'] as Fields;
  const cameraUrl = `${brokenUrl}/snapshot.jpg?${KEYS.cameraQuery}`;
  await api.send('PUT', '/printers/XL-1/connection', { kind, url, secret: KEYS.printerKey, cameraUrl });
  await api.send('PUT', '/secrets/door-code', { value: '4711' });
};

const useSpoolman: Step = async ({ api }) => {
  const { token } = await api.send('POST', '/tokens', { name: 'Scale', scope: 'spoolman' });
  const address = `${integrationAddress(api.url, 'spoolman', String(token))}/api/v1`;
  for (const [method, path, body] of [
    ['POST', '/field/spool/dried', { name: 'Dried', field_type: 'boolean' }],
    ['POST', '/setting/round_prices', 'true'],
    ['PATCH', '/spool/3', { extra: { dried: 'true' } }],
    ['PUT', '/spool/3/use', { use_weight: 1.5 }],
  ] as const) {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(address + path, { method, headers, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
  }
};

/** The folder gets a revision of the spacer, a model, and a file that it rejects. */
const watchFolder: Step = async ({ api, scratch }) => {
  const path = join(scratch, 'exports');
  const original = await api.bytes(`/files/${await fileNamed(api, 'spacer.gcode')}/content`);
  await mkdir(path);
  await writeFile(join(path, 'spacer-v2.gcode'), Buffer.concat([original, Buffer.from('; revised\n')]));
  await writeFile(join(path, 'broken.3mf'), 'not a model');
  await writeFile(join(path, 'wedge.obj'), tetrahedron(20));
  await api.send('PUT', '/folder', { path, includeExisting: true });
};

const revisePart: Step = async ({ api }) => {
  const before = await fileNamed(api, 'spacer.gcode');
  const fileId = await fileNamed(api, 'spacer-v2.gcode');
  await api.send('POST', `/parts/${await partOf(api, before)}/setPlate`, {
    fileId,
    replaces: { fileId: before },
  });
};

/** Needs PrusaSlicer. One model gives a plate, and the other fits no printer. */
const sliceModel: Step = async ({ api }) => {
  const { material } = await api.send('POST', '/profiles', {
    fileId: await fileNamed(api, 'corner-bracket.gcode'),
  });
  const path = `/parts/${await partOf(api, await fileNamed(api, 'bookend.obj'))}`;
  await api.send('POST', `${path}/slice`, { quantity: 1, settings: { scalePercent: 10 } });
  await itemOf(api, '/parts', /"slice":\{/);
  const fileId = await api.create('/files?name=huge.obj', tetrahedron(900));
  await api.create('/orders', { customer: 'Museum', lines: [{ fileId, quantity: 1, material }] });
  await itemOf(api, '/attention', /"toSlice".*"failed"/);
};

/** Needs OpenSCAD, which a workstation looks for once the shop has a template. */
const addTemplate: Step = async ({ api }) => {
  const source = 'name = "Kim";\ncube([40, 12, 2]);\nlinear_extrude(3) text(name);\n';
  await api.send('POST', '/commands', { type: 'part.addTemplate', id: 'sign', name: 'Sign', source });
};

/** The channel fails, so its events wait. Maintenance that is due raises an alert. */
const notify: Step = async ({ api, brokenUrl }) => {
  await api.send('PUT', '/channels/hook', {
    name: 'Hook',
    events: ['job.created', 'print.started', 'print.finished', 'maintenance.due'],
    destination: {
      kind: 'webhook',
      url: `${brokenUrl}/hook`,
      secret: `whsec_${btoa('a key for tests and nothing else')}`,
    },
  });
  await api.create('/tasks', {
    printer: 'XL-1',
    name: 'Dust off',
    everyDays: 1,
    sinceAt: Date.now() - 3 * DAY_MS,
  });
};

const workInShop: Step = async ({ api, build }) => {
  await build.actOnPrinter('MK4S-2', 'runout');
  await itemOf(api, '/printer-statuses', /"paused"/);
  const lines = [{ sku: 'KIT', quantity: 2 }];
  await api.create('/orders', { customer: 'Müller & Söhne', externalId: 'R-7', note: '„Eilig“', lines });
  await api.send('POST', '/spools/S-0003/weigh', { remainingMg: 412_000, note: 'Stocktaking' });
  await api.send('PATCH', '/printers/MK4S-1', { hourlyRateCents: 55, tags: ['textured'] });
  await api.send('POST', '/jobs/J-0066/hold', { held: true });
};

/** Returns an admin's token, and the cookie of an admin's browser. */
export async function addPeople({ api }: Shop) {
  await api.create('/users', { ...KEYS.admin, role: 'admin' });
  await api.create('/users', { name: 'Operator', role: 'operator', pin: '2468' });
  await api.send(
    'DELETE',
    `/users/${await api.create('/users', { name: 'Intern', role: 'operator', pin: '1357' })}`,
  );
  const { token } = await api.send('POST', '/tokens', { name: 'Scripts', scope: 'admin' });
  const response = await fetch(api.url + SESSION_PATH, {
    method: 'POST',
    headers: { origin: api.url, 'content-type': 'application/json' },
    body: JSON.stringify({ method: 'password', ...KEYS.admin }),
  });
  return { token: String(token), cookie: response.headers.getSetCookie()[0]?.split(';')[0] };
}

/** What a snapshot covers, what only the log holds, and what the CSV exports lack because they cannot carry it. */
export const STEPS = {
  inSnapshot: [
    changeSettings,
    watchFolder,
    addProducts,
    startSelling,
    fillArchives,
    connectStore,
    addTemplate,
    sliceModel,
    useSpoolman,
  ],
  inLog: [notify, addCamera, followStore, revisePart, workInShop],
  afterCsv: [sellAndTakeBack],
};

/** Starts a print that takes a few seconds, and returns its id. */
export async function startLastPrint({ api }: Shop): Promise<string> {
  const fileId = await fileNamed(api, 'spacer-v2.gcode');
  const [spool] = (await api.get('/printers/Voron-24'))['loaded'] as string[];
  const { material } = await api.get(`/filaments/${String((await api.get(`/spools/${spool}`))['filament'])}`);
  const job = await api.create('/jobs', { fileId, printer: 'Voron-24', spool, material });
  await api.send('POST', `/jobs/${job}/start`, { printer: 'Voron-24', cleared: true, anyway: true });
  return String((await api.get('/printers/Voron-24'))['print']);
}
