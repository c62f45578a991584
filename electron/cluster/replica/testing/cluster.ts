/**
 * Real replicas with fake timers, an interceptable in-memory transport and storage that survives restarts.
 * The event loop runs between time steps, so tests never wait in real time.
 */
import { setImmediate as turn } from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';
import { createMemoryNetwork } from '../../transport/testing/memory.ts';
import type { Transport } from '../../transport/types.ts';
import type { NodeId } from '../../raft/types.ts';
import { type ReplicaOptions, defaultTiming, Replica, type Timing } from '../replica.ts';
import { systemClock } from '../timestamper.ts';
import { parseWire, type WireMessage } from '../wire.ts';
import { firstEntry, TestNode } from './node.ts';

/** Delivers a message, drops it, or delays it by `later` ms. */
type Delivery = 'pass' | 'lose' | Readonly<{ later: number }>;
type Interceptor = (from: NodeId, to: NodeId, message: WireMessage) => Delivery;

const STEP_MS = 10;
const TURNS = 6;

/** Starts a cluster on fake timers and stops it when the test ends. */
export async function openShop(timing: Partial<Timing> = {}, ids = ['a', 'b', 'c']): Promise<TestCluster> {
  // Fake `performance` too, so that time slices do not depend on machine speed.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
  const cluster = new TestCluster(ids, { ...defaultTiming, ...timing });
  onTestFinished(async () => {
    for (const id of ids) await cluster.node(id).replica?.stop();
    vi.useRealTimers();
  });
  for (const id of ids) await cluster.start(id);
  return cluster;
}

export class TestCluster {
  now = 1_000;
  /** Offset in ms of each node's wall clock from `now`. */
  readonly clocksAhead = new Map<NodeId, number>();
  readonly #ids: readonly NodeId[];
  readonly #timing: Timing;
  readonly #nodes: Map<NodeId, TestNode>;
  readonly #network = createMemoryNetwork<WireMessage>({ decode: parseWire });
  readonly #transports = new Map<NodeId, Transport<WireMessage>>();
  readonly #interceptors = new Set<Interceptor>();
  #boots = 0;
  #seed = 1;

  constructor(ids: readonly NodeId[], timing: Timing) {
    this.#ids = ids;
    this.#timing = timing;
    this.#nodes = new Map(ids.map((id) => [id, new TestNode(id, firstEntry(ids))]));
  }

  node(id: NodeId): TestNode {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`no node ${id}`);
    return node;
  }

  /** Starts or restarts a node from its storage. */
  async start(id: NodeId): Promise<void> {
    const node = this.node(id);
    const boot = { counter: this.#boots, nonce: String(this.#boots) };
    const hello = { clusterId: 'cluster-1', epoch: 0, node: id, name: id, http: null, boot };
    const transport = this.#withInterceptors(
      id,
      this.#network.createTransport({ ...hello, peerAddress: { port: 7100 }, quitting: false }),
    );
    this.#transports.set(id, transport);
    const options: ReplicaOptions = {
      id,
      boot: String(++this.#boots),
      storage: node.storage,
      restored: node.storage.restored(),
      fallbackConfiguration: { voters: this.#ids, outgoing: [], learners: [] },
      transport,
      timing: this.#timing,
      clock: {
        ...systemClock,
        wall: () => this.now + (this.clocksAhead.get(id) ?? 0),
        monotonic: () => this.now,
      },
      // Seeded, so that runs are deterministic.
      random: () => (this.#seed = (this.#seed * 48_271) % 0x7fffffff) / 0x7fffffff,
      on: node.events,
    };
    node.fatal = null;
    node.replica = new Replica(options);
    await node.replica.start();
  }

  async stop(id: NodeId): Promise<void> {
    const { replica } = this.node(id);
    this.node(id).replica = null;
    await replica?.stop();
  }

  isolate(id: NodeId): void {
    for (const other of this.#ids) if (other !== id) this.#network.cut(id, other);
  }

  rejoin(id: NodeId): void {
    for (const other of this.#ids) if (other !== id) this.#network.heal(id, other);
  }

  /** Sends a message as `from`, as another boot of that node might. */
  sendAs(from: NodeId, to: NodeId, message: WireMessage): void {
    this.#transports.get(from)?.send(to, message);
  }

  /**
   * Passes every message through `interceptor`.
   * @returns a function that removes it
   */
  intercept(interceptor: Interceptor): () => void {
    this.#interceptors.add(interceptor);
    return () => {
      this.#interceptors.delete(interceptor);
    };
  }

  /** Advances time. */
  async run(ms: number): Promise<void> {
    for (const end = this.now + ms; this.now < end;) {
      this.now += STEP_MS;
      vi.advanceTimersByTime(STEP_MS);
      for (let n = 0; n < TURNS; n++) await turn();
    }
  }

  /** Advances time until the condition holds. */
  async until(description: string, condition: () => boolean, limitMs = 10_000): Promise<void> {
    const end = this.now + limitMs;
    while (!condition()) {
      if (this.now >= end) throw new Error(`not within ${limitMs} ms: ${description}`);
      await this.run(STEP_MS);
    }
  }

  /**
   * Advances time until the promise settles.
   * @returns its value or rejection error
   */
  async settled<T>(promise: Promise<T>): Promise<T | Error> {
    let settled = false;
    const result = promise
      .catch((cause: unknown) => (cause instanceof Error ? cause : new Error(String(cause))))
      .finally(() => {
        settled = true;
      });
    await this.until('an answer', () => settled);
    return result;
  }

  /** The leader if there is exactly one, otherwise null. */
  leader(): NodeId | null {
    const leaders = this.#ids.filter((id) => this.node(id).replica?.status().core.role === 'leader');
    return leaders.length === 1 ? (leaders[0] ?? null) : null;
  }

  /**
   * Advances time until there is a leader and every running node has a session.
   * @returns the leader
   */
  async ready(): Promise<NodeId> {
    await this.until('a leader', () => this.leader() !== null);
    for (const id of this.#ids) {
      const { replica } = this.node(id);
      if (replica !== null) await this.settled(replica.barrier());
    }
    await this.run(500);
    return this.leader() ?? this.ready();
  }

  /** The running nodes that do not lead. */
  followers(): NodeId[] {
    const leader = this.leader();
    return this.#ids.filter((id) => id !== leader && this.node(id).replica !== null);
  }

  #withInterceptors(id: NodeId, transport: Transport<WireMessage>): Transport<WireMessage> {
    return {
      start: (events) => transport.start(events),
      stop: () => transport.stop(),
      connected: () => transport.connected(),
      disconnect: (peer, code) => transport.disconnect(peer, code),
      drops: () => transport.drops(),
      backlogs: () => transport.backlogs(),
      send: (to, message) => {
        const deliveries = Array.from(this.#interceptors, (interceptor) => interceptor(id, to, message));
        const delivery = deliveries.find((candidate) => candidate !== 'pass') ?? 'pass';
        if (delivery === 'pass') transport.send(to, message);
        else if (delivery !== 'lose') setTimeout(() => transport.send(to, message), delivery.later);
      },
    };
  }
}
