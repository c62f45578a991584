/** What is timed, in running order. Those that change the shop come after those that read it, and the newest come last. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Api } from './api.ts';
import {
  addSellersRecords,
  importListings,
  importStoreOrders,
  kitLine,
  orderOf,
  quoteAndAccept,
  refundOldOrder,
  replaceOldPart,
  revise,
  shipOnePart,
} from './selling.ts';
import { range, submit } from './shops.ts';
import type { Context, Step } from './step.ts';
import type { Window } from './window.ts';

/** The plan is renewed once in this time. */
const RESTING_MS = 65_000;

export type Feature = Readonly<{
  name: string;
  /** Not measured. A step that several features share runs once. */
  needs?: Step;
  /** A second time would be a different action. */
  once?: true;
}> &
  (
    | Readonly<{ run: Step }>
    /** `from` is the route that is open beforehand. */
    | Readonly<{ from: string | null; show: (window: Window, context: Context) => Promise<unknown> }>
  );

const rest = (name: string, run: Step): Feature => ({ name: `REST ${name}`, run });
const read = (name: string, path: string) => rest(name, ({ api }) => api.get(path));
const list = (name: string, path: string) => rest(name, ({ api }) => api.all(path));
const cli = (...args: string[]): Feature => ({
  name: `CLI ${args.join(' ')}`,
  run: (context) => context.cli(...args),
});
const ELSEWHERE = 'settings/about';
const screen = (name: string, route: string): Feature => ({
  name: `Screen ${name}`,
  from: ELSEWHERE,
  show: (window) => window.show(route),
});
const needing = (needs: Step, ...features: Feature[]) => features.map((feature) => ({ ...feature, needs }));

const weigh: Step = ({ api, next }) => api.post('/spools/S0/weigh', { remainingMg: 2e6 - next() * 1_000 });
const afterWeighing = (name: string, path: string) =>
  rest(`${name}, after a weighing`, (context) => weigh(context).then(() => context.api.get(path)));
const backUp: Step = ({ api }) => api.post('/backups/run');

async function printByHand({ api }: Context): Promise<void> {
  const { id } = await api.post('/jobs', { file: 'bracket.gcode', weightMg: 5_000, material: 'PLA' });
  await api.post(`/jobs/${id}/start`, { printer: 'P1', spool: 'S1', cleared: true });
  await api.post(`/jobs/${id}/finish`);
}

async function preflight({ api }: Context): Promise<void> {
  const { items } = await api.get<{ items: { id: string }[] }>('/jobs?status=Queued&limit=1');
  await api.get(`/jobs/${items[0]?.id}/preflight`);
}

async function asSubmitter(api: Api, label: string): Promise<void> {
  const submitter = await api.addSubmitter(label);
  await submit(submitter, label);
  await submitter.get('/jobs');
}

let oldOrders = '';

/** The first page of delivered orders is still live, and the second is archived. */
const findOldOrders: Step = async ({ api }) => {
  const { next } = await api.get<{ next: string }>('/orders?state=delivered');
  oldOrders = `/orders?state=delivered&cursor=${next}`;
};

export const FEATURES: readonly Feature[] = [
  afterWeighing('attention', '/attention'),
  read('attention', '/attention'),
  rest('estimate', (context) => context.api.post('/orders/estimate', orderOf(context))),
  read('forecast', '/forecast'),
  read('dispatch', '/dispatch'),
  read('queue', '/queue'),
  read('delivered order', '/orders?externalId=old-5'),
  read('open order', '/orders/N5'),
  read('page of open orders', '/orders?state=open'),
  ...needing(
    findOldOrders,
    rest('page of old orders', ({ api }) => api.get(oldOrders)),
  ),
  list('queued jobs', '/jobs?status=Queued'),
  list('jobs of an order', '/jobs?order=H5'),
  rest('preflight', preflight),
  list('printers', '/printers'),
  list('spools', '/spools'),
  list('products', '/products'),
  list('parts', '/parts'),
  list('files', '/files'),
  read('prints', '/prints'),
  read('activity', '/activity'),
  read('ledger', '/spools/S0/ledger'),
  read('journal', '/printers/P0/journal'),
  read('stock', '/stock'),
  read('shortages', '/shortages'),
  read('report', '/reports'),
  read('export', '/export'),
  read('export of orders', '/export/orders'),
  { ...rest('first backup', backUp), once: true },
  ...needing(backUp, rest('later backup', backUp)),

  cli('status'),
  cli('today'),
  cli('queue'),
  cli('orders', 'list'),
  cli('jobs', 'list'),
  cli('products', 'list'),
  cli('parts', 'list'),
  cli('spools', 'list'),

  { name: 'Screen first load', from: null, show: (window) => window.show('today') },
  { name: 'Screen Today, after a weighing', from: 'today', show: (_, context) => weigh(context) },
  screen('Products', 'products'),
  screen('Printers', 'printers'),
  screen('printer', 'printers/P0'),
  screen('Jobs', 'jobs'),
  screen('Timeline', 'jobs/timeline'),
  screen('Orders', 'orders'),
  screen('order', 'orders/N5'),
  screen('Filament', 'filament'),
  screen('Library', 'files'),
  screen('Reports', 'reports'),
  screen('Prints', 'prints'),
  screen('Activity', 'activity'),
  { name: 'Screen Today, idle for 65 s', from: 'today', show: () => sleep(RESTING_MS) },

  rest('weighing', weigh),
  rest('upload and queue', ({ api, next }) => submit(api, `upload${next()}`)),
  rest('print by hand', printByHand),
  rest('new order', (context) => context.api.post('/orders', orderOf(context))),
  {
    ...rest('order of 100 lines', (context) => context.api.post('/orders', orderOf(context, 100))),
    once: true,
  },
  rest('count of stock', ({ api, next }) =>
    api.post('/parts/part3/count', { stock: next(), material: 'PLA', colour: 'White' }),
  ),
  rest('import of 100 spools', ({ api, next }) => {
    const rows = range(100, 100 * next()).map((n) => `I${n},PLA,Black,1000`);
    return api.post('/import/spools', ['ID,Material,Colour,Total (g)', ...rows].join('\n'));
  }),

  ...needing(
    addSellersRecords,
    rest('order with options', ({ api }) =>
      api.post('/orders', { customer: 'Walk-in', lines: [kitLine(0)] }),
    ),
    rest('new version of a part', revise),
    rest('quote, accepted', quoteAndAccept),
    read('pick list for packing', '/pick-list'),
    read('to buy', '/to-buy'),
    read('profit', '/reports/profit?by=product'),
    read('profit by customer', '/reports/profit?by=customer'),
    read('stock of parts', '/part-stock'),
    rest('shipment of one part', shipOnePart),
    rest('return from an old order', replaceOldPart),
    rest('refund of an old order', refundOldOrder),
    { ...cli('orders', 'ship', 'R1'), once: true },
    screen('quote', 'orders/Q0'),
    screen('order that has shipped in part', 'orders/R0'),
    screen('Stock', 'stock'),
    { name: 'Screen packing', from: 'orders', show: (window) => window.press(/^Pack/) },
  ),
  { ...rest("import of a store's listings", importListings), once: true },
  { ...rest("import of a store's 200 orders", importStoreOrders), once: true },
  // A shop with a submitter requires approval, which changes the other features.
  rest('submitter', ({ api, next }) => asSubmitter(api, `submitter${next()}`)),
];
