/** Reads one store's changes into the log. Any step may be repeated, by this workstation or another, without harm. */
import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { MAX_CHANGE_BYTES } from '#shared/contract/limits.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { State } from '#shared/domain/model.ts';
import { isActive } from '#shared/domain/orders/schema.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { Draft } from '#shared/domain/state/draft.ts';
import { admissionsFor, admitted } from '#shared/domain/stores/admit.ts';
import { passedLimit } from '#shared/domain/stores/limits.ts';
import { lastReadAt, type OrderLimit, type Store, StoreOrder } from '#shared/domain/stores/schema.ts';
import { findOrder, syncOrder } from '#shared/domain/stores/sync.ts';
import { createTranslator } from '#shared/i18n/translator.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '#shared/lib/time.ts';
import { Unavailable } from '../api/workstation-interface.ts';
import { DeliveryError } from '../notifications/sender.ts';
import { type Connector, orderFault } from './connector.ts';

/** A store may save a change a while after it has dated it, so each poll also reads this far back. */
const OVERLAP_MS = 2 * MINUTE_MS;
/** How often all waiting orders are compared, which finds those that were deleted, or changed without a new date. */
const AUDIT_MS = HOUR_MS;
/** Orders that share a disk sync. More would delay Raft's heartbeats while they are applied. */
const GROUP_SIZE = 5;

export type PollerPorts = Readonly<{
  shop: () => State;
  submit: (command: InternalCommand) => Promise<CommandResult>;
  barrier: () => Promise<void>;
  isLeader: () => boolean;
  /** Monotonic milliseconds. */
  now: () => number;
}>;

type Report = Omit<Extract<InternalCommand, { type: 'store.report' }>, 'type' | 'id' | 'secretName'>;

/** Returns the orders that are waiting in the store, and that the shop does not have. */
export function unknownOrders(shop: State, store: Pick<Store, 'id' | 'kind'>, orders: readonly StoreOrder[]) {
  const draft = new Draft(shop);
  return orders
    .map((order) => admitted(draft, order))
    .filter(({ status }) => status === 'paid' || status === 'unreadable')
    .filter((order) => findOrder(draft, store, order).order === undefined);
}

/** Oldest payment first, since that order should get the stock and lead the queue. */
export async function readWaiting(connector: Connector): Promise<StoreOrder[]> {
  const orders = new Map<string, StoreOrder>();
  for await (const page of connector.waiting()) for (const order of page) orders.set(order.ref, order);
  return [...orders.values()].sort((a, b) => a.paidAt - b.paidAt);
}

export class Poller {
  readonly #ports: PollerPorts;
  readonly #id: string;
  readonly #secretName: string;
  #auditedAt = -Infinity;
  /** Those of `admissionsFor` when the last comparison began. */
  #admissions = new Set<string>();
  /** The cursor, when it was first seen, and whether a whole poll has begun `OVERLAP_MS` after that. */
  #mark = { cursor: -1, at: 0, isSettled: false };

  constructor({ id, secretName }: Store, ports: PollerPorts) {
    this.#id = id;
    this.#secretName = secretName;
    this.#ports = ports;
  }

  /** @throws Unavailable if the store has been removed, or has other keys */
  get #store(): Store {
    const store = this.#ports.shop().stores.get(this.#id);
    if (store?.secretName !== this.#secretName) throw new Unavailable('The store has changed.');
    return store;
  }

  /** Rejects with the connector's error, or with that of a write. */
  async poll(connector: Connector): Promise<void> {
    const { preexistingOrderRefs, orderRefsToImport } = this.#store;
    if (preexistingOrderRefs === null || orderRefsToImport?.length) await this.#audit(connector);
    await this.#readChanges(connector);
    if (this.admitsMore() || this.#ports.now() - this.#auditedAt >= AUDIT_MS) await this.#audit(connector);
    await this.#writeBack(connector);
  }

  /** Whether an answer lets through what the last comparison had to leave in the store. */
  admitsMore(): boolean {
    return !this.#currentAdmissions().isSubsetOf(this.#admissions);
  }

  async report(report: Report): Promise<void> {
    await this.#ports.submit({ type: 'store.report', id: this.#id, secretName: this.#secretName, ...report });
  }

  #currentAdmissions(): Set<string> {
    return new Set(admissionsFor(new Draft(this.#ports.shop()), this.#id));
  }

  /** Call it before the cursor moves, which would cover up how long the store has not been read. */
  async #noteReading({ historyMs }: Connector): Promise<void> {
    if (historyMs !== undefined && Date.now() - lastReadAt(this.#store) >= DAY_MS)
      await this.report({ historyMs });
  }

  async #readChanges(connector: Connector): Promise<void> {
    const { cursor } = this.#store;
    const startedAt = this.#ports.now();
    if (cursor !== this.#mark.cursor) this.#mark = { cursor, at: startedAt, isSettled: false };
    const after = this.#mark.isSettled ? cursor : Math.max(0, cursor - OVERLAP_MS);
    for await (const orders of connector.changedAfter(after)) {
      await this.#noteReading(connector);
      await this.#syncAll(orders);
      // One order that is dated in the future must not hide the changes until then.
      const times = orders
        .map(({ modifiedAt }) => modifiedAt)
        .filter((time) => time < Date.now() + MINUTE_MS);
      const latest = Math.max(...times);
      if (latest > this.#store.cursor) await this.report({ cursor: latest });
    }
    this.#mark.isSettled = startedAt - this.#mark.at >= OVERLAP_MS;
  }

  async #audit(connector: Connector): Promise<void> {
    const { shop, now } = this.#ports;
    const { preexistingOrderRefs, orderRefsToImport, connectedAt } = this.#store;
    const admissions = this.#currentAdmissions();
    const waiting = await readWaiting(connector);
    if (preexistingOrderRefs === null) {
      // A store's times are in whole seconds.
      const paidEarlier = waiting.filter(({ paidAt }) => paidAt + SECOND_MS <= connectedAt);
      await this.report({
        preexistingOrderRefs: unknownOrders(shop(), this.#store, paidEarlier).map(({ ref }) => ref),
      });
    }
    await this.#syncAll(waiting);
    if (orderRefsToImport?.length) await this.report({ importedOrderRefs: [...orderRefsToImport] });
    const listed = new Set(waiting.map(({ ref }) => ref));
    for (const { state, source } of this.#awaitedOrders()) {
      if (!isActive({ state }) || listed.has(source.ref)) continue;
      const found = await connector.find(source.ref).catch(orderFault);
      if (found === null || found === 'deleted')
        await this.#sync({ ...source, status: found === null ? 'hidden' : 'cancelled', lines: [] });
      else if (!(found instanceof DeliveryError)) await this.#sync(found);
    }
    this.#admissions = admissions;
    this.#auditedAt = now();
  }

  async #writeBack(connector: Connector): Promise<void> {
    const { submit, barrier, isLeader } = this.#ports;
    const { writeBack, language } = this.#store.settings;
    let failure: DeliveryError | undefined;
    for (const { id, state, deliveredAt, source } of writeBack ? this.#awaitedOrders() : []) {
      // An order may be delivered before the next poll.
      const isReady =
        state === 'ready' || (state === 'delivered' && Date.now() - (deliveredAt ?? 0) < DAY_MS);
      if (!isReady || source.readyWrittenBack) continue;
      // Two workstations could both look, and then both write.
      await barrier();
      if (!isLeader()) return;
      const text = createTranslator({ language, locale: language }).t('stores.readyNote');
      const fault = await connector.tell(source.ref, text).catch(orderFault);
      if (fault) failure = fault;
      else await submit({ type: 'store.markWrittenBack', id });
    }
    if (failure) throw failure;
  }

  /** The orders that the store was waiting for when it last said. */
  #awaitedOrders() {
    return [...this.#ports.shop().orders.values()].flatMap(({ id, state, deliveredAt, source }) =>
      source?.store === this.#id && source.status === 'paid' ? { id, state, deliveredAt, source } : [],
    );
  }

  async #syncAll(orders: readonly StoreOrder[]): Promise<void> {
    for (let start = 0; start < orders.length; start += GROUP_SIZE) {
      await Promise.all(orders.slice(start, start + GROUP_SIZE).map((order) => this.#sync(order)));
      await yieldToEventLoop();
    }
  }

  /** An order that cannot be applied is reported as unreadable, so that it holds up no other and a person sees it. */
  async #sync(given: StoreOrder): Promise<void> {
    const order = admitted(new Draft(this.#ports.shop()), given);
    const failure = await this.#trySync(order);
    if (failure !== null)
      await this.#trySync({ ...order, ...failure, status: 'unreadable', lines: [], payment: undefined });
  }

  /** Returns null if the shop is now up to date with the order. A dry run keeps what changes nothing out of the log. */
  async #trySync(given: StoreOrder): Promise<Readonly<{ limit: OrderLimit | undefined }> | null> {
    const order = StoreOrder.safeParse(given).data;
    if (order === undefined) return { limit: passedLimit(given) };
    const body = { store: this.#store.id, order };
    if (Buffer.byteLength(JSON.stringify(body)) > MAX_CHANGE_BYTES) return { limit: 'tooLarge' };
    const meta = {
      at: Date.now(),
      index: 0,
      actor: { operator: '', workstation: '' },
    };
    const draft = new Draft(this.#ports.shop(), meta.at);
    const tried = syncOrder.handle(draft, body, meta);
    const isNews = tried.ok && draft.changes().length > 0;
    const result = isNews ? await this.#ports.submit({ type: 'order.sync', ...body }) : tried;
    return result.ok
      ? null
      : { limit: result.refusal.code === 'tooManyPlates' ? 'tooManyPlates' : undefined };
  }
}
