/** Test nodes that record their transport's events, over TLS or in memory. */
import { createMemoryNetwork } from './memory.ts';
import { createTlsTransport, type TlsTransport, type TlsTransportOptions } from '../tls-transport.ts';
import type { Address, Hello, Transport, Peer } from '../types.ts';
import { TestShop } from './shop.ts';

export const MAX_FRAME = 64 * 1024;
export const MAX_BACKLOG = 256 * 1024;

/** Any object with a `type`. */
export type TestMessage = Readonly<{ type: string }> & Readonly<Record<string, unknown>>;

export function decodeTestMessage(value: unknown): TestMessage | null {
  if (typeof value !== 'object' || value === null || !('type' in value)) return null;
  return typeof value.type === 'string' ? (value as TestMessage) : null;
}

export const createHello = (node: string, overrides: Partial<Hello> = {}): Hello => ({
  clusterId: 'cluster-1',
  epoch: 0,
  node,
  name: `Bench ${node}`,
  http: { host: '127.0.0.1', port: 5100 },
  boot: { counter: 1, nonce: `boot of ${node}` },
  peerAddress: { port: 7100 },
  quitting: false,
  ...overrides,
});

export type RecordedEvent =
  | Readonly<{ type: 'up'; peer: string; hello: Hello }>
  | Readonly<{ type: 'down'; peer: string }>
  | Readonly<{ type: 'refused'; peer: string | null; code: string }>
  | Readonly<{ type: 'message'; from: string; message: TestMessage }>;

/** A transport and all its events, in order. */
export class TestNode<L extends Transport<TestMessage> = Transport<TestMessage>> {
  readonly transport: L;
  readonly events: RecordedEvent[] = [];
  /** The received messages only. */
  readonly messages: TestMessage[] = [];
  readonly #waiting = new Set<() => void>();

  constructor(transport: L) {
    this.transport = transport;
  }

  start(): Promise<Address> {
    return this.transport.start({
      // Normalise the port, which the operating system picks.
      up: (peer, hello) =>
        this.#record({ type: 'up', peer, hello: { ...hello, peerAddress: { port: 7100 } } }),
      refused: (peer, code) => this.#record({ type: 'refused', peer, code }),
      down: (peer) => this.#record({ type: 'down', peer }),
      message: (from, message) => this.#record({ type: 'message', from, message }),
    });
  }

  #record(event: RecordedEvent): void {
    this.events.push(event);
    if (event.type === 'message') this.messages.push(event.message);
    for (const check of [...this.#waiting]) check();
  }

  /** Resolves once the condition holds. It is checked after each event. */
  until(condition: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      const check = () => {
        if (!condition()) return;
        this.#waiting.delete(check);
        resolve();
      };
      this.#waiting.add(check);
      check();
    });
  }

  untilConnected(...peers: string[]): Promise<void> {
    return this.until(() => peers.every((peer) => this.transport.connected().has(peer)));
  }

  untilMessages(count: number): Promise<void> {
    return this.until(() => this.messages.length >= count);
  }
}

/** A network of nodes that know each other. A restarted node keeps its address. */
export type TestNet<L extends Transport<TestMessage> = Transport<TestMessage>> = Readonly<{
  start: (
    node: string,
    hello?: Partial<Hello>,
    options?: Partial<TlsTransportOptions<TestMessage>>,
  ) => Promise<TestNode<L>>;
  stop: () => Promise<void>;
}>;

/** Tests open hundreds of unauthenticated connections from one address. */
const UNLIMITED = { burst: 1_000_000, perSecond: 1_000_000 };

export type TlsNet = TestNet<TlsTransport<TestMessage>> &
  Readonly<{ addresses: ReadonlyMap<string, Address>; shop: TestShop }>;

export function tlsNet(): TlsNet {
  const addresses = new Map<string, Address>();
  const nodes: TestNode[] = [];
  const shop = new TestShop();
  return {
    addresses,
    shop,
    async start(node, hello, options) {
      const peers = (): Peer[] =>
        [...addresses].filter(([id]) => id !== node).map(([id, address]) => ({ id, addresses: [address] }));
      const self = createHello(node, hello);
      const started = new TestNode(
        createTlsTransport({
          self: () => self,
          identity: await shop.issueIdentity(node, self),
          verify: shop.verify,
          listen: addresses.get(node) ?? { host: '127.0.0.1', port: 0 },
          peers,
          decode: decodeTestMessage,
          maxFrameBytes: MAX_FRAME,
          maxBacklogBytes: MAX_BACKLOG,
          accept: UNLIMITED,
          unauthenticatedBudget: UNLIMITED,
          ...options,
        }),
      );
      nodes.push(started);
      addresses.set(node, await started.start());
      return started;
    },
    async stop() {
      await Promise.all(nodes.map(({ transport }) => transport.stop()));
    },
  };
}

export function memoryNet(): TestNet {
  const network = createMemoryNetwork({
    decode: decodeTestMessage,
    maxFrameBytes: MAX_FRAME,
    maxBacklogBytes: MAX_BACKLOG,
  });
  const nodes: TestNode[] = [];
  return {
    async start(node, hello) {
      const started = new TestNode(network.createTransport(createHello(node, hello)));
      nodes.push(started);
      await started.start();
      return started;
    },
    async stop() {
      await Promise.all(nodes.map(({ transport }) => transport.stop()));
    },
  };
}
