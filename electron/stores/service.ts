/** Manages online stores on any workstation, and polls them on the leader. */
import { createHash, randomUUID } from 'node:crypto';
import { type StoreAction, StoreConnection, type StoreResult } from '#shared/contract/stores.ts';
import type { Author } from '#shared/domain/access/permissions.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { noSuchStore } from '#shared/domain/stores/handlers.ts';
import type { Store } from '#shared/domain/stores/schema.ts';
import { inIdOrder } from '#shared/domain/text.ts';
import { clamp } from '#shared/lib/numbers.ts';
import { MINUTE_MS, SECOND_MS } from '#shared/lib/time.ts';
import {
  type ChangeBatch,
  type RequestHandlers,
  Unavailable,
  UnknownOutcome,
} from '../api/workstation-interface.ts';
import type { SecretStore } from '../cluster/secrets/secret-store.ts';
import { DeliveryError, toDeliveryError } from '../notifications/sender.ts';
import { readJson } from '../platform/json.ts';
import type { Logger } from '../platform/logging/logger.ts';
import { DriverError } from '../printers/drivers/driver.ts';
import { HttpClient } from '../printers/drivers/http.ts';
import { type Connector, createSender } from './connector.ts';
import { Poller, type PollerPorts, readWaiting, unknownOrders } from './poller.ts';

const POLL_MS = 20 * SECOND_MS;
/** The longest wait that a store can ask for. */
const MAX_WAIT_MS = 10 * MINUTE_MS;
/** A small host takes long over a hundred orders. */
const TIMEOUT_MS = MINUTE_MS;

/** Loaded on first use, so that a shop without a store starts no slower. */
const CONNECTORS = { woocommerce: () => import('./woocommerce.ts'), shopify: () => import('./shopify.ts') };

export type StorePorts = Omit<PollerPorts, 'submit'> &
  Readonly<{
    submit: (command: InternalCommand, author?: Author) => Promise<CommandResult>;
    secrets: Pick<SecretStore, 'read' | 'commit'>;
    /** Whether to connect only to this computer. Without authentication, any local user can set a store's address. */
    loopbackOnly: boolean;
    log: Pick<Logger, 'error'>;
  }>;

type Worker = {
  readonly poller: Poller;
  dueAt: number;
  last: Promise<void>;
  isBusy: boolean;
  /** A product or a setting has changed, which is where people's answers are kept. */
  mayBeAnswered?: boolean;
  orderRefsToImport?: Store['orderRefsToImport'];
};

const DONE = { ok: true, stores: [], orders: [], problem: null } as const;

export class StoreService {
  readonly #ports: StorePorts;
  /** By the name of the store's secret, so that new keys start afresh. */
  readonly #workers = new Map<string, Worker>();
  readonly #stopping = new AbortController();
  #hasStarted = false;

  readonly handlers = {
    stores: (action, author, signal) => this.#manage(action, author, signal),
  } satisfies Partial<RequestHandlers>;

  constructor(ports: StorePorts) {
    this.#ports = ports;
  }

  start(): void {
    this.#hasStarted = true;
  }

  stop(): void {
    this.#stopping.abort();
  }

  changed({ changes }: Pick<ChangeBatch, 'changes'>): void {
    if (changes.some(({ table }) => table === 'products' || table === 'settings'))
      for (const worker of this.#workers.values()) worker.mayBeAnswered = true;
  }

  periodicTick(): void {
    const { shop, isLeader, now } = this.#ports;
    if (!this.#hasStarted || this.#stopping.signal.aborted || !isLeader()) return;
    for (const store of shop().stores.values()) {
      const worker = this.#workerOf(store);
      const { isBusy, dueAt, orderRefsToImport, mayBeAnswered, poller } = worker;
      if (isBusy) continue;
      worker.mayBeAnswered = false;
      const hasChosen =
        store.orderRefsToImport !== orderRefsToImport && Boolean(store.orderRefsToImport?.length);
      if (now() >= dueAt || hasChosen || (mayBeAnswered && poller.admitsMore())) void this.#poll(store);
    }
  }

  async #manage(request: StoreAction, author?: Author, signal?: AbortSignal): Promise<StoreResult> {
    const { shop, submit, barrier } = this.#ports;
    if (request.action === 'list') return { ...DONE, stores: [...shop().stores.values()].sort(inIdOrder) };
    if (request.action === 'test') {
      const { connection } = request;
      return this.#listOrders(
        { id: this.#idFor(connection), kind: connection.kind },
        () => connection,
        signal,
      );
    }
    await barrier();
    if (request.action === 'save') return this.#answer(await this.#save(request, author));
    const { action, id } = request;
    if (action === 'remove') return this.#answer(await submit({ type: 'store.remove', id }, author));
    const store = shop().stores.get(id);
    if (store === undefined) return this.#answer(noSuchStore(id));
    if (action === 'listOrders') return this.#listOrders(store, () => this.#connectionOf(store), signal);
    if (action === 'listListings') return this.#listListings(store, signal);
    await this.#poll(store);
    return this.#answer({ ok: true, id });
  }

  #answer(result: CommandResult): StoreResult {
    const store = result.ok ? this.#ports.shop().stores.get(result.id) : undefined;
    return result.ok ? { ...DONE, stores: store ? [store] : [] } : result;
  }

  /** The id follows from the address, so that connecting a store again adds no second one. */
  #idFor({ url }: StoreConnection): string {
    const { stores } = this.#ports.shop();
    const existing = [...stores.values()].find((store) => store.url === url);
    const id = createHash('sha256').update(url).digest('hex').slice(0, 8);
    // The store with that id may have moved to another address.
    return existing?.id ?? (stores.has(id) ? randomUUID().slice(0, 8) : id);
  }

  async #save(
    { id, change }: Extract<StoreAction, { action: 'save' }>,
    author?: Author,
  ): Promise<CommandResult> {
    const { shop, submit, secrets } = this.#ports;
    const { connection, orderRefsToImport, ...settings } = change;
    const command = {
      type: 'store.save',
      settings,
      ...(orderRefsToImport && { orderRefsToImport }),
    } as const;
    if (id !== undefined && !shop().stores.has(id)) return noSuchStore(id);
    if (connection === undefined) return submit({ ...command, id: id ?? '' }, author);
    const { kind, url } = connection;
    return secrets.commit(`store.${randomUUID()}`, JSON.stringify(connection), (secret) =>
      submit({ ...command, id: id ?? this.#idFor(connection), connection: { kind, url, secret } }, author),
    );
  }

  async #listOrders(
    store: Pick<Store, 'id' | 'kind'>,
    connection: () => StoreConnection | Promise<StoreConnection>,
    signal?: AbortSignal,
  ): Promise<StoreResult> {
    try {
      const waiting = await this.#withConnector(await connection(), readWaiting, signal);
      const orders = unknownOrders(this.#ports.shop(), store, waiting).map(
        ({ ref, number, customer, paidAt, lines }) => ({
          ref,
          number,
          customer,
          paidAt,
          lines: lines.map(({ title, quantity }) => ({ title, quantity })),
        }),
      );
      return { ...DONE, orders };
    } catch (cause) {
      return { ...DONE, problem: toDeliveryError(cause).problem };
    }
  }

  async #listListings(store: Store, signal?: AbortSignal): Promise<StoreResult> {
    try {
      const connection = await this.#connectionOf(store);
      return {
        ...DONE,
        listings: await this.#withConnector(connection, ({ listings }) => listings(), signal),
      };
    } catch (cause) {
      return { ...DONE, problem: toDeliveryError(cause).problem };
    }
  }

  #workerOf(store: Store): Worker {
    const worker = this.#workers.get(store.secretName) ?? {
      poller: new Poller(store, this.#ports),
      dueAt: -Infinity,
      last: Promise.resolve(),
      isBusy: false,
    };
    this.#workers.set(store.secretName, worker);
    return worker;
  }

  /** Polls once any earlier poll of the store has ended. Never rejects. */
  #poll(store: Store): Promise<void> {
    const worker = this.#workerOf(store);
    const run = async () => {
      worker.isBusy = true;
      worker.orderRefsToImport = store.orderRefsToImport;
      const waitMs = await this.#tryPoll(store, worker.poller).catch((cause: unknown) => {
        // Losing the majority is expected.
        if (!(cause instanceof Unavailable || cause instanceof UnknownOutcome))
          this.#ports.log.error({ err: cause }, 'Could not poll a store.');
        return 0;
      });
      worker.dueAt = this.#ports.now() + clamp(waitMs, POLL_MS, MAX_WAIT_MS);
      worker.isBusy = false;
    };
    worker.last = worker.last.then(run);
    return worker.last;
  }

  /** Records whether the store has a problem, and returns how long it has asked us to wait. */
  async #tryPoll(store: Store, poller: Poller): Promise<number> {
    await this.#ports.barrier();
    let failure: DeliveryError | undefined;
    try {
      await this.#withConnector(await this.#connectionOf(store), (connector) => poller.poll(connector));
    } catch (cause) {
      if (!(cause instanceof DeliveryError || cause instanceof DriverError)) throw cause;
      failure = toDeliveryError(cause);
    }
    const problem = failure?.problem ?? null;
    const known = this.#ports.shop().stores.get(store.id)?.problem;
    if (problem?.code !== known?.code && !this.#stopping.signal.aborted) await poller.report({ problem });
    return failure?.retryAfterMs ?? 0;
  }

  async #connectionOf({ secretName }: Store): Promise<StoreConnection> {
    const stored = await this.#ports.secrets.read(secretName).catch(() => {
      throw new DeliveryError('keyMissing');
    });
    const connection = StoreConnection.safeParse(readJson(stored ?? '')).data;
    if (connection === undefined) throw new DeliveryError('secretMissing');
    return connection;
  }

  /** The client follows no redirect, so the keys go nowhere else. */
  async #withConnector<T>(
    connection: StoreConnection,
    task: (connector: Connector) => Promise<T>,
    caller?: AbortSignal,
  ): Promise<T> {
    const { connect } = await CONNECTORS[connection.kind]();
    const session = new AbortController();
    const close = () => session.abort();
    this.#stopping.signal.addEventListener('abort', close);
    const { loopbackOnly } = this.#ports;
    const signal = caller ? AbortSignal.any([session.signal, caller]) : session.signal;
    const http = new HttpClient(
      { url: connection.url, secret: '', loopbackOnly, signal, timeoutMs: TIMEOUT_MS },
      { 'user-agent': 'PrintRaft', accept: 'application/json', 'cache-control': 'no-cache' },
    );
    return task(connect(createSender(http), connection)).finally(() => {
      this.#stopping.signal.removeEventListener('abort', close);
      close();
    });
  }
}
