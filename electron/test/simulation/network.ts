/**
 * A simulated LAN. Messages are encoded and validated as on a socket, and can be lost, duplicated, delayed,
 * reordered or blocked in one direction. A two-way cut closes the connection after a delay.
 */
import { decodeBody, encodeFrame, HEADER_BYTES } from '../../cluster/transport/frames.ts';
import type { Hello, TransportEvents, Transport } from '../../cluster/transport/types.ts';
import type { Random } from '../../cluster/raft/testing/random.ts';
import type { NodeId } from '../../cluster/raft/types.ts';
import { parseWire, type WireMessage } from '../../cluster/replica/wire.ts';
import type { Timeline } from './timeline.ts';

/** The network endpoint of one boot of a node. */
export type Endpoint = {
  readonly hello: Hello;
  /** Only endpoints with the same data format connect. */
  readonly format: number;
  readonly events: TransportEvents<WireMessage>;
  readonly connected: Set<NodeId>;
  /** Runs `work` once the node is awake. */
  readonly whenAwake: (work: () => void) => void;
};

const DETECTION_MS = { from: 100, to: 800 };
/** Longer than the resend timeout of a write. */
const LATE_MS = 3_000;
const SILENT_MS = 1_500;
const CONNECT_MS = { from: 5, to: 100 };

export class SimNetwork {
  loss = 0;
  duplication = 0;
  /** Maximum latency in ms. Drawn per message, so messages are reordered. */
  delay = 2;
  /** Probability that a message is delayed by seconds. */
  stragglers = 0;
  delivered = 0;
  lost = 0;
  duplicated = 0;
  readonly #timeline: Timeline;
  readonly #random: Random;
  readonly #endpoints = new Map<NodeId, Endpoint>();
  readonly #sentAt = new Map<NodeId, number>();
  readonly #cuts = new Set<string>();

  constructor(timeline: Timeline, random: Random) {
    this.#timeline = timeline;
    this.#random = random;
  }

  links(hello: Hello, format: number, whenAwake: Endpoint['whenAwake']): Transport<WireMessage> {
    const id = hello.node;
    let endpoint: Endpoint | null = null;
    return {
      start: (events) => {
        endpoint = { hello, format, events, connected: new Set(), whenAwake };
        this.#endpoints.set(id, endpoint);
        for (const other of this.#endpoints.keys()) this.#connectLater(id, other);
        return Promise.resolve({ host: 'simulated', port: 7_100 });
      },
      send: (to, message) => {
        if (endpoint !== null && this.#endpoints.get(id) === endpoint) this.#send(endpoint, to, message);
      },
      connected: () => endpoint?.connected ?? new Set(),
      disconnect: (peer) => {
        this.#close(id, peer);
        this.#connectLater(id, peer);
      },
      drops: () => ({}),
      backlogs: () => new Map(),
      stop: () => {
        if (endpoint !== null && this.#endpoints.get(id) === endpoint) this.unplug(id);
        return Promise.resolve();
      },
    };
  }

  /** Removes a node. Peers notice immediately, as when a process exits. */
  unplug(id: NodeId): void {
    for (const other of this.#endpoints.get(id)?.connected ?? []) this.#close(id, other);
    this.#endpoints.delete(id);
  }

  /** Blocks traffic in one direction. */
  cut(from: NodeId, to: NodeId): void {
    this.#cuts.add(`${from}>${to}`);
    this.#timeline.after(this.#random.between(DETECTION_MS.from, DETECTION_MS.to), () => {
      if (this.#isCut(from, to) && this.#isCut(to, from)) this.#close(from, to);
    });
  }

  cutBoth(a: NodeId, b: NodeId): void {
    this.cut(a, b);
    this.cut(b, a);
  }

  heal(): void {
    this.#cuts.clear();
    const ids = [...this.#endpoints.keys()];
    for (const a of ids) for (const b of ids) if (a < b) this.#connectLater(a, b);
  }

  /** Closes the connection. The nodes reconnect later. */
  disconnect(a: NodeId, b: NodeId): void {
    this.#close(a, b);
    this.#connectLater(a, b);
  }

  /** False for a frozen node, whose connections stay open. */
  isResponsive(id: NodeId): boolean {
    return this.#timeline.now - (this.#sentAt.get(id) ?? -Infinity) < SILENT_MS;
  }

  #isCut(from: NodeId, to: NodeId): boolean {
    return this.#cuts.has(`${from}>${to}`);
  }

  #connectLater(a: NodeId, b: NodeId): void {
    if (a === b) return;
    this.#timeline.after(this.#random.between(CONNECT_MS.from, CONNECT_MS.to), () => {
      const first = this.#endpoints.get(a);
      const second = this.#endpoints.get(b);
      if (first === undefined || second === undefined || first.connected.has(b)) return;
      if (first.format !== second.format || this.#isCut(a, b) || this.#isCut(b, a)) return;
      first.connected.add(b);
      second.connected.add(a);
      first.whenAwake(() => first.events.up(b, second.hello, 'simulated'));
      second.whenAwake(() => second.events.up(a, first.hello, 'simulated'));
    });
  }

  #close(a: NodeId, b: NodeId): void {
    for (const [id, peer] of [
      [a, b],
      [b, a],
    ] as const) {
      const endpoint = this.#endpoints.get(id);
      if (endpoint?.connected.delete(peer) === true) endpoint.whenAwake(() => endpoint.events.down(peer));
    }
  }

  #send(from: Endpoint, to: NodeId, message: WireMessage): void {
    const id = from.hello.node;
    this.#sentAt.set(id, this.#timeline.now);
    if (!from.connected.has(to)) return;
    if (this.#isCut(id, to) || this.#random.chance(this.loss)) {
      this.lost += 1;
      return;
    }
    const frame = encodeFrame(message);
    // The real transport never duplicates, which forwarded writes rely on. Only Raft messages tolerate it.
    const copies = message.type === 'raft' && this.#random.chance(this.duplication) ? 2 : 1;
    this.duplicated += copies - 1;
    for (let copy = 0; copy < copies; copy++)
      this.#timeline.after(
        this.#random.between(0, this.#random.chance(this.stragglers) ? LATE_MS : this.delay),
        () => {
          const endpoint = this.#endpoints.get(to);
          if (endpoint === undefined || this.#endpoints.get(id) !== from || this.#isCut(id, to)) return;
          endpoint.whenAwake(() => {
            // Deliver nothing after the connection has been reported down.
            if (this.#endpoints.get(to) !== endpoint || !endpoint.connected.has(id)) return;
            const decoded = decodeBody(frame.subarray(HEADER_BYTES));
            const received = decoded.ok ? parseWire(decoded.value) : null;
            if (received === null) throw new Error(`sent an undecodable ${message.type} message`);
            this.delivered += 1;
            endpoint.events.message(id, received);
          });
        },
      );
  }
}
