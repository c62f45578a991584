/**
 * In-process transport for tests, with configurable delays and partitions. Messages go through the same
 * encoding, validation and limits as on a socket, so nodes never share objects.
 */
import type { NodeId } from '../../raft/types.ts';
import { DropCounter } from '../drops.ts';
import { decodeBody, encodeFrame, HEADER_BYTES } from '../frames.ts';
import type { Address, DropCounts, Hello, TransportEvents, Transport, RejectionCode } from '../types.ts';

export type MemoryNetworkOptions<M> = Readonly<{
  decode: (value: unknown) => M | null;
  /** Latency in ms, evaluated per message. Order is preserved within a connection. */
  delay?: (from: NodeId, to: NodeId) => number;
  maxFrameBytes?: number;
  /** Maximum bytes in flight in each direction of a connection. */
  maxBacklogBytes?: number;
}>;

export type MemoryNetwork<M> = Readonly<{
  /** Creates a node's transport. It connects to every running node of the same shop and epoch. */
  createTransport: (self: Hello) => Transport<M>;
  /** Disconnects two nodes until `heal`, dropping messages in flight. */
  cut: (a: NodeId, b: NodeId) => void;
  heal: (a: NodeId, b: NodeId) => void;
}>;

export function createMemoryNetwork<M>(options: MemoryNetworkOptions<M>): MemoryNetwork<M> {
  const network = new Network(options);
  return {
    createTransport: (self) => new MemoryTransport(self, network),
    cut: (a, b) => network.cut(a, b),
    heal: (a, b) => network.heal(a, b),
  };
}

class Network<M> {
  readonly options: Required<MemoryNetworkOptions<M>>;
  readonly #running = new Map<NodeId, MemoryTransport<M>>();
  readonly #cuts = new Set<string>();
  #ports = 0;

  constructor(options: MemoryNetworkOptions<M>) {
    this.options = {
      delay: () => 0,
      maxFrameBytes: 1024 * 1024,
      maxBacklogBytes: 8 * 1024 * 1024,
      ...options,
    };
  }

  join(node: MemoryTransport<M>): Address {
    this.#running.set(node.self.node, node);
    for (const other of this.#running.values()) this.#connect(node, other);
    return { host: 'memory', port: ++this.#ports };
  }

  leave(node: MemoryTransport<M>): void {
    if (this.#running.get(node.self.node) === node) this.#running.delete(node.self.node);
  }

  cut(a: NodeId, b: NodeId): void {
    this.#cuts.add(pairKey(a, b));
    this.#running.get(a)?.closeConnection(b);
  }

  heal(a: NodeId, b: NodeId): void {
    this.#cuts.delete(pairKey(a, b));
    const first = this.#running.get(a);
    const second = this.#running.get(b);
    if (first !== undefined && second !== undefined) this.#connect(first, second);
  }

  #connect(a: MemoryTransport<M>, b: MemoryTransport<M>): void {
    if (a === b) return;
    setImmediate(() => {
      const running = [a, b].every((node) => this.#running.get(node.self.node) === node);
      if (!running || this.#cuts.has(pairKey(a.self.node, b.self.node))) return;
      if (a.connected().has(b.self.node)) return;
      const sameShop = a.self.clusterId === b.self.clusterId;
      if (!sameShop || a.self.epoch !== b.self.epoch) {
        for (const node of [a, b]) node.countRejection(sameShop ? 'other epoch' : 'other shop');
        return;
      }
      a.open(b);
      b.open(a);
    });
  }
}

/** One direction of a connection. */
type Pipe<M> = { to: MemoryTransport<M>; queue: Buffer[]; bytes: number; open: boolean };

class MemoryTransport<M> implements Transport<M> {
  readonly self: Hello;
  readonly #network: Network<M>;
  readonly #pipes = new Map<NodeId, Pipe<M>>();
  readonly #drops = new DropCounter();
  #events: TransportEvents<M> | null = null;

  constructor(self: Hello, network: Network<M>) {
    this.self = self;
    this.#network = network;
  }

  start(events: TransportEvents<M>): Promise<Address> {
    this.#events = events;
    return Promise.resolve(this.#network.join(this));
  }

  send(to: NodeId, message: M): void {
    const { delay, maxFrameBytes, maxBacklogBytes } = this.#network.options;
    const pipe = this.#pipes.get(to);
    if (pipe === undefined) {
      this.#drops.count('not connected', to, null);
      return;
    }
    const frame = encodeFrame(message);
    if (frame.length - HEADER_BYTES > maxFrameBytes) {
      this.#drops.count('message too large', to, null);
      return;
    }
    if (pipe.bytes >= maxBacklogBytes) {
      this.#drops.count('backlog full', to, null);
      return;
    }
    pipe.queue.push(frame);
    pipe.bytes += frame.length;
    // Every timer delivers the oldest frame, which preserves order.
    const ms = delay(this.self.node, to);
    if (ms > 0) setTimeout(() => this.#deliver(pipe), ms);
    else setImmediate(() => this.#deliver(pipe));
  }

  #deliver(pipe: Pipe<M>): void {
    const frame = pipe.queue.shift();
    if (frame === undefined || !pipe.open) return;
    pipe.bytes -= frame.length;
    pipe.to.#receive(this.self.node, frame);
  }

  #receive(from: NodeId, frame: Buffer): void {
    const decoded = decodeBody(frame.subarray(HEADER_BYTES));
    const message = decoded.ok ? this.#network.options.decode(decoded.value) : null;
    if (message === null) this.#drops.count('malformed message', from, null);
    else this.#events?.message(from, message);
  }

  connected(): ReadonlySet<NodeId> {
    return new Set(this.#pipes.keys());
  }

  disconnect(peer: NodeId, code: RejectionCode): void {
    const other = this.#close(peer)?.to;
    other?.rejectedBy(this.self.node, code);
  }

  rejectedBy(peer: NodeId, code: RejectionCode): void {
    this.#events?.refused?.(peer, code);
    this.#close(peer);
  }

  backlogs(): ReadonlyMap<NodeId, number> {
    return new Map([...this.#pipes].map(([peer, { bytes }]) => [peer, bytes]));
  }

  drops(): DropCounts {
    return this.#drops.counts();
  }

  stop(): Promise<void> {
    this.#events = null;
    this.#network.leave(this);
    for (const peer of [...this.#pipes.keys()]) this.closeConnection(peer);
    return Promise.resolve();
  }

  countRejection(reason: 'other shop' | 'other epoch'): void {
    this.#drops.count(reason, this.self.node, null);
  }

  open(peer: MemoryTransport<M>): void {
    this.#pipes.set(peer.self.node, { to: peer, queue: [], bytes: 0, open: true });
    this.#events?.up(peer.self.node, peer.self, 'memory');
  }

  /** Closes both ends of the connection to the peer. */
  closeConnection(peer: NodeId): void {
    const other = this.#close(peer)?.to;
    if (other !== undefined) other.#close(this.self.node);
  }

  #close(peer: NodeId): Pipe<M> | undefined {
    const pipe = this.#pipes.get(peer);
    if (pipe === undefined) return undefined;
    pipe.open = false;
    this.#pipes.delete(peer);
    this.#events?.down(peer);
    return pipe;
  }
}

function pairKey(a: NodeId, b: NodeId): string {
  return JSON.stringify([a, b].sort());
}
