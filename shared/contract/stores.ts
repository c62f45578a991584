/** Requests that manage online stores. A store's keys can be set, but are never returned. */
import { z } from 'zod';
import { SHAPES } from '../domain/entities.ts';
import { DeliveryProblem } from '../domain/notifications/schema.ts';
import type { Refusal } from '../domain/results.ts';
import { type Store, STORE_KINDS, StoreSettings } from '../domain/stores/schema.ts';
import { Id, line, requiredLine } from '../domain/text.ts';
import { stores } from '../i18n/en/stores.ts';
import { ENGLISH, type Translator } from '../i18n/translator.ts';
import { formatDeliveryProblem } from './channels.ts';
import type { Listing } from './listings.ts';
import { returns, serviceRequest } from './request-row.ts';

/** Takes what a person may copy from the browser, such as the address of an admin page, for the store's own. */
const baseOf = (text: string) =>
  (/^\w+:\/\//.test(text) ? text : `https://${text}`)
    .replace(/^https:\/\/admin\.shopify\.com\/store\/([\w-]+).*/i, 'https://$1.myshopify.com')
    .replace(/(?:(?<!\/)\/(?:wp-admin|wp-json|admin)(?:\/.*)?|\/*(?:[?#].*)?)$/, '')
    .replace(/^\w+:\/\/[^/]+/, (origin) => origin.toLowerCase());

const isHttps = (url: string) => /^https:\/\/[^/@]+(?:\/|$)/.test(url) && z.url().safeParse(url).success;

export const StoreConnection = z.strictObject({
  kind: z.enum(STORE_KINDS).meta({ description: 'Shopify is experimental.' }),
  url: requiredLine(500)
    .overwrite(baseOf)
    .refine(isHttps, { error: 'must start with https://', params: { reason: 'httpsAddress' } }),
  key: line(500).default('').meta({
    description:
      "WooCommerce's consumer key, or a Shopify app's client ID. Empty with a Shopify access token.",
  }),
  secret: requiredLine(500).meta({ description: 'The consumer secret, client secret or access token.' }),
});
export type StoreConnection = z.output<typeof StoreConnection>;

const StoreChange = z.strictObject({
  ...StoreSettings.partial().shape,
  orderRefsToImport: z.array(Id).max(5_000).optional().meta({
    description: 'The `ref` of each order to take over although it was paid before the store was connected.',
  }),
  connection: StoreConnection.optional(),
});

const StoreView = z
  .object(SHAPES.stores)
  .omit({ secretName: true, settings: true })
  .extend(StoreSettings.shape);
const viewStore = ({ secretName, settings, ...store }: Store) => ({ ...store, ...settings });

/** An order that is paid and not shipped, and that PrintRaft does not have. */
const WaitingOrder = z.object({
  ref: z.string(),
  number: z.string(),
  customer: z.string(),
  paidAt: z.number(),
  lines: z.array(z.object({ title: z.string(), quantity: z.int() })),
});
export type WaitingOrder = z.output<typeof WaitingOrder>;

const StoreTest = z.object({
  ok: z.boolean(),
  problem: DeliveryProblem.extend({ message: z.string() }).nullable(),
  orders: z
    .array(WaitingOrder)
    .meta({ description: "The store's orders that are paid, not shipped and not in PrintRaft." }),
});

export const StoreAction = z.discriminatedUnion('action', [
  z.object({ action: z.literal('list') }),
  /** Without an id, it adds a store, or changes the one with the same address. */
  z.object({ action: z.literal('save'), id: Id.optional(), change: StoreChange }),
  z.object({ action: z.literal('test'), connection: StoreConnection }),
  z.object({ action: z.enum(['remove', 'poll', 'listOrders', 'listListings']), id: Id }),
]);
export type StoreAction = z.output<typeof StoreAction>;

/** `stores` has the one that was saved or polled, or all of them. `problem` is why `orders` or `listings` could not be listed. */
export type StoreResult = Readonly<
  | {
      ok: true;
      stores: readonly Store[];
      orders: readonly WaitingOrder[];
      listings?: readonly Listing[];
      problem: DeliveryProblem | null;
    }
  | { ok: false; refusal: Refusal }
>;

const hasOwnText = (code: string): code is keyof typeof stores.problems =>
  Object.hasOwn(stores.problems, code);

export const formatStoreProblem = (translator: Translator, problem: DeliveryProblem): string =>
  hasOwnText(problem.code)
    ? translator.t(`stores.problems.${problem.code}`)
    : formatDeliveryProblem(translator, problem);

const PATH = '/api/v2/stores';
type Done = Extract<StoreResult, { ok: true }>;

const WITH_STORE = {
  response: StoreView,
  toBody: (result: Done) => result.stores.map(viewStore)[0],
  problems: [404, 409, 504],
};
const WITH_ORDERS = {
  response: StoreTest,
  toBody: ({ problem, orders }: Done) => ({
    ok: problem === null,
    problem: problem && { ...problem, message: formatStoreProblem(ENGLISH, problem) },
    orders,
  }),
  problems: [404],
};

export const storesRequest = serviceRequest({
  params: StoreAction,
  result: returns<StoreResult>(),
  permission: 'settings.manage',
  confirmAdmin: ({ action }) => action !== 'list' && action !== 'listListings',
  routes(add) {
    add({
      method: 'GET',
      path: PATH,
      summary: 'List the online stores, with their problems.',
      isLocalRead: true,
      toParams: () => ({ action: 'list' }),
      response: z.object({ items: z.array(StoreView) }),
      toBody: (result) => ({ items: result.stores.map(viewStore) }),
    });
    add({
      ...WITH_STORE,
      method: 'POST',
      path: PATH,
      summary: 'Connect an online store. Its paid orders then arrive by themselves.',
      description: 'The store need not be online. If it is connected already, it gets the new keys.',
      creates: true,
      body: StoreChange.omit({ connection: true }).extend(StoreConnection.shape),
      toParams: (_, { kind, url, key, secret, ...change }) => ({
        action: 'save',
        change: { ...change, connection: { kind, url, key, secret } },
      }),
    });
    add({
      ...WITH_STORE,
      method: 'PATCH',
      path: `${PATH}/:id`,
      summary: 'Change a store, or choose among its earlier orders.',
      body: StoreChange,
      toParams: (id, change) => ({ action: 'save', id, change }),
    });
    add({
      method: 'DELETE',
      path: `${PATH}/:id`,
      summary: 'Disconnect a store and delete its keys. Its orders stay.',
      toParams: (id) => ({ action: 'remove', id }),
      response: 'empty',
      problems: [404, 504],
    });
    add({
      ...WITH_STORE,
      method: 'POST',
      path: `${PATH}/:id/poll`,
      summary: "Read a store's changes now.",
      toParams: (id) => ({ action: 'poll', id }),
    });
    add({
      ...WITH_ORDERS,
      method: 'GET',
      path: `${PATH}/:id/orders`,
      summary: "List a store's waiting orders that PrintRaft does not have.",
      toParams: (id) => ({ action: 'listOrders', id }),
    });
    add({
      ...WITH_ORDERS,
      method: 'POST',
      path: '/api/v2/store-tests',
      summary: "Try a store's keys from this workstation without saving them.",
      description: 'A failed test is a 200 with `ok: false`.',
      body: StoreConnection,
      toParams: (_, connection) => ({ action: 'test', connection }),
    });
  },
});
