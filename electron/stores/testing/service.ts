import https from 'node:https';
import { onTestFinished, vi } from 'vitest';
import { formatItem } from '#shared/attention/messages.ts';
import { storeItems } from '#shared/attention/stores.ts';
import { StoreAction } from '#shared/contract/stores.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { OrderShop, product } from '#shared/domain/testing/orders.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { StoreService } from '../service.ts';

/** A shop that sells `LID`, with a leader's service that trusts `cert`. Secrets are only encoded, and the test polls. */
export function createStoreShop(cert: string) {
  const { request } = https;
  const trusting = (options: https.RequestOptions) => request({ ...options, ca: cert });
  const spy = vi.spyOn(https, 'request').mockImplementation(trusting as typeof request);
  onTestFinished(() => spy.mockRestore());
  const shop = new OrderShop().do(product());
  // Each command moves the shop's clock on by a millisecond, and it must not overtake the store's.
  shop.advance(Date.now() - shop.now - 10);
  const entries: unknown[] = [];
  const clock = { ms: 0 };
  const createService = () =>
    new StoreService({
      shop: () => shop,
      submit: (command) => {
        entries.push(command);
        return Promise.resolve(shop.try(command));
      },
      barrier: () => Promise.resolve(),
      isLeader: () => true,
      now: () => clock.ms,
      secrets: {
        read: (name) => Promise.resolve(atob(shop.secrets.get(name)?.ciphertext ?? '') || null),
        commit: (id, value, submit) => submit({ id, keyId: '0'.repeat(64), ciphertext: btoa(value) }),
      },
      loopbackOnly: true,
      log: {
        error(cause: unknown) {
          throw new Error('The service logged an error.', { cause });
        },
      },
    });
  let service = createService();
  const send = (action: unknown, signal?: AbortSignal) =>
    service.handlers.stores(StoreAction.parse(action), {}, signal);
  async function poll() {
    for (const id of shop.stores.keys()) await send({ action: 'poll', id });
  }
  return {
    shop,
    entries,
    clock,
    send,
    poll,
    /** Changes a product, and then lets the service do what is due without the clock having moved. */
    answer: (command: CommandInput) => {
      shop.do(command);
      service.start();
      service.changed({
        changes: [...shop.products.values()].map((entity) => ({ table: 'products', id: entity.id, entity })),
      });
      service.periodicTick();
    },
    failOver: () => void (service = createService()),
    connect: async (connection: object, change: object = {}) => {
      await send({ action: 'save', change: { connection, ...change } });
      await poll();
    },
    /** What Today says about the stores. */
    today: (laterMs = 0) =>
      storeItems(shop, shop.now + laterMs).map((item) => Object.values(formatItem(ENGLISH, item)).join(' ')),
    /** Each order's external id, state and lines. */
    orders: () =>
      Array.from(shop.orders.values(), ({ externalId, state, lines }) =>
        [
          externalId,
          state,
          ...lines.map((line) => [line.quantity, line.sku, line.colour].join(' ').trim()),
        ].join(', '),
      ),
  };
}
