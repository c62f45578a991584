/** Command handlers for stores. Those that need a store's keys are internal. */
import { z } from 'zod';
import { distinctBy } from '../../lib/arrays.ts';
import { DAY_MS } from '../../lib/time.ts';
import { logAccessEvent } from '../access/actor.ts';
import { newRecord, omitUndefined } from '../fields.ts';
import { accept, ById, command, edit, refuse } from '../handler.ts';
import { DeliveryProblem } from '../notifications/schema.ts';
import { lowerCase } from '../letter-case.ts';
import { resolveSkusOf } from '../orders/handlers.ts';
import { OptionName } from '../catalogue/option-input.ts';
import { hasUnknownSku, isActive } from '../orders/schema.ts';
import { Sku } from '../catalogue/schema.ts';
import { MAX_IGNORED } from '../settings/schema.ts';
import { Timestamp } from '../quantities.ts';
import { EncryptedSecret, storeSecret } from '../secrets/handlers.ts';
import type { Draft } from '../state/draft.ts';
import { Id, inIdOrder, sameText } from '../text.ts';
import {
  DEFAULT_STORE_SETTINGS,
  hostOf,
  isLasting,
  lastReadAt,
  NoticeReason,
  PaymentMethod,
  type Store,
  STORE_KINDS,
  storeFields,
  StoreSettings,
} from './schema.ts';

export const noSuchStore = (id: Id) => refuse({ code: 'notFound', params: { kind: 'store', id } });

/**
 * The time from which a new store is read: a day before its oldest open order that came from a file, or else a day ago.
 * The day allows for a wrong clock.
 */
function firstCursor(draft: Draft, kind: Store['kind'], at: number): number {
  let oldest = at;
  for (const order of draft.all('orders'))
    if (isActive(order) && order.externalId?.startsWith(`${kind}:`))
      oldest = Math.min(oldest, order.createdAt);
  return Math.max(0, oldest - DAY_MS);
}

function removeSecret(draft: Draft, { secretName }: Store): void {
  if (draft.get('secrets', secretName) !== undefined) draft.remove('secrets', secretName);
}

function withOrdersToImport(store: Store, refs: readonly string[]): Store {
  const chosen = new Set([...(store.orderRefsToImport ?? []), ...refs]);
  return {
    ...store,
    orderRefsToImport: [...chosen],
    preexistingOrderRefs: store.preexistingOrderRefs?.filter((ref) => !chosen.has(ref)) ?? null,
  };
}

/** Connects a store, or changes it. With new keys or a new address, reading continues where it was. */
export const saveStore = command(
  { permission: 'settings.manage' },
  ById.extend({
    settings: StoreSettings.partial(),
    orderRefsToImport: z.array(Id).optional(),
    connection: z.object({ kind: z.enum(STORE_KINDS), url: z.string(), secret: EncryptedSecret }).optional(),
  }),
  (draft, { id, settings, orderRefsToImport, connection }, meta) => {
    let store = draft.get('stores', id);
    if (connection !== undefined) {
      const { kind, url, secret } = connection;
      if (store !== undefined) removeSecret(draft, store);
      const refusal = storeSecret(draft, secret);
      if (refusal !== null) return refusal;
      const start = store ?? {
        id,
        settings: DEFAULT_STORE_SETTINGS,
        connectedAt: meta.at,
        cursor: firstCursor(draft, kind, meta.at),
      };
      store = newRecord(storeFields, { ...start, kind, url, secretName: secret.id, problem: null });
    }
    if (store === undefined) return noSuchStore(id);
    if (orderRefsToImport !== undefined) store = withOrdersToImport(store, orderRefsToImport);
    draft.put('stores', { ...store, settings: { ...store.settings, ...omitUndefined(settings) } });
    logAccessEvent(draft, meta, 'store.save', hostOf(store));
    return accept(id);
  },
);

export const removeStore = command({ permission: 'settings.manage' }, ById, (draft, { id }, meta) => {
  const store = draft.get('stores', id);
  if (store === undefined) return noSuchStore(id);
  removeSecret(draft, store);
  draft.remove('stores', id);
  logAccessEvent(draft, meta, 'store.remove', hostOf(store));
  return accept(id);
});

/**
 * The period whose orders the store hid before they were read. If a store shows 60 days and has not been read
 * for 70, that is the first 10 days.
 */
function missedBefore(store: Store, shownFrom: number): Store['missed'] {
  const from = lastReadAt(store);
  return from < shownFrom ? { from: store.missed?.from ?? from, to: shownFrom } : store.missed;
}

/** Records what a poll has found. A report about an earlier address or key is refused. */
export const reportStore = command(
  { permission: null },
  ById.extend({
    secretName: z.string(),
    cursor: Timestamp.optional(),
    problem: DeliveryProblem.nullable().optional(),
    preexistingOrderRefs: z.array(Id).optional(),
    /** The entries of the store's `orderRefsToImport` that have been dealt with. */
    importedOrderRefs: z.array(Id).optional(),
    /** How far back the store shows orders. It is given only if the store has just been read. */
    historyMs: z.int().positive().optional(),
  }),
  (
    draft,
    { id, secretName, cursor = 0, problem, preexistingOrderRefs, importedOrderRefs, historyMs },
    { at },
  ) => {
    const store = draft.get('stores', id);
    if (store?.secretName !== secretName) return noSuchStore(id);
    const chosen = new Set(store.orderRefsToImport);
    const done = new Set(importedOrderRefs);
    draft.put('stores', {
      ...store,
      cursor: Math.max(store.cursor, cursor),
      preexistingOrderRefs:
        store.preexistingOrderRefs ?? preexistingOrderRefs?.filter((ref) => !chosen.has(ref)) ?? null,
      orderRefsToImport: store.orderRefsToImport?.filter((ref) => !done.has(ref)) ?? null,
      ...(historyMs !== undefined && { readAt: at, missed: missedBefore(store, at - historyMs) }),
      ...(problem !== undefined && { problem: problem && { ...problem, since: store.problem?.since ?? at } }),
    });
    return accept(id);
  },
);

/** Records that an order's store has been told that its parts are ready. */
export const markWrittenBack = command({ permission: null }, ById, (draft, { id }) => {
  const source = draft.get('orders', id)?.source;
  return edit(draft, 'orders', id, { source: source && { ...source, readyWrittenBack: true } });
});

export const dismissNotices = command(
  { permission: 'jobs.manage', summary: "Dismiss what Today says about a store's orders." },
  z.object({ store: Id, notices: z.enum([...NoticeReason.options, 'missed']) }),
  (draft, { store: id, notices: reason }) => {
    const store = draft.get('stores', id);
    if (store === undefined) return accept(id);
    const notices = store.notices
      .map((notice) => (notice.reason === reason ? { ...notice, dismissed: true } : notice))
      .filter((notice) => !notice.dismissed || isLasting(notice));
    draft.put('stores', { ...store, notices, ...(reason === 'missed' && { missed: null }) });
    return accept(id);
  },
);

const withName = (names: readonly string[], name: string | undefined) =>
  name === undefined ? names : distinctBy([...names, name], lowerCase).slice(-MAX_IGNORED);

export const ignoreInOrders = command(
  {
    permission: 'jobs.manage',
    summary: 'Ignore an item or a field in the orders of all stores and files.',
  },
  z.object({
    sku: Sku.optional().meta({ description: 'An item that is not printed. Later orders leave it out.' }),
    option: OptionName.optional().meta({
      description: 'A field that means nothing for any product. The lines that waited for it are queued.',
    }),
  }),
  (draft, { sku, option }, meta) => {
    const { settings } = draft;
    draft.put('settings', {
      ...settings,
      ignoredSkus: withName(settings.ignoredSkus, sku),
      ignoredOptions: withName(settings.ignoredOptions, option),
    });
    const waiting = [...draft.all('orders')].filter(
      (order) => isActive(order) && order.lines.some(hasUnknownSku),
    );
    for (const order of waiting.sort(inIdOrder)) resolveSkusOf(draft, order, meta);
    return accept('');
  },
);

export const answerPaymentMethod = command(
  {
    permission: 'jobs.manage',
    summary:
      "Say whether the connected stores' orders with a payment method are printed before they are paid.",
  },
  z.object({
    method: PaymentMethod.meta({ description: 'The payment method, as the store names it.' }),
    printUnpaid: z.boolean(),
  }),
  (draft, { method, printUnpaid }) => {
    const { settings } = draft;
    const listed = (methods: readonly string[], has: boolean) =>
      has ? withName(methods, method) : methods.filter((other) => !sameText(other, method));
    draft.put('settings', {
      ...settings,
      methodsPrintedUnpaid: listed(settings.methodsPrintedUnpaid, printUnpaid),
      methodsPaidFirst: listed(settings.methodsPaidFirst, !printUnpaid),
    });
    return accept('');
  },
);
