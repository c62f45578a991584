/**
 * A simulated network that drops, duplicates, delays and reorders messages. Links can be cut in one
 * direction.
 */
import type { Message, NodeId } from '../types.ts';
import type { Random } from './random.ts';

export type Packet = Readonly<{ from: NodeId; to: NodeId; message: Message }>;

/** Above this limit, the oldest packet is dropped. */
const MAX_IN_FLIGHT = 500;

export class SimNetwork {
  loss = 0;
  duplication = 0;
  readonly #random: Random;
  readonly #cuts = new Set<string>();
  #packets: Packet[] = [];

  constructor(random: Random) {
    this.#random = random;
  }

  get inFlight(): readonly Packet[] {
    return this.#packets;
  }

  send(packet: Packet): void {
    if (this.isCut(packet.from, packet.to) || this.#random.chance(this.loss)) return;
    this.#packets.push(packet);
    if (this.#random.chance(this.duplication)) this.#packets.push(packet);
    if (this.#packets.length > MAX_IN_FLIGHT) this.#packets.shift();
  }

  /** Removes and returns the packet at `position`; 0 is the oldest. */
  take(position: number): Packet | null {
    return this.#packets.splice(position, 1)[0] ?? null;
  }

  /** Drops the in-flight packets that match. */
  drop(matches: (packet: Packet) => boolean): void {
    this.#packets = this.#packets.filter((packet) => !matches(packet));
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.#cuts.has(`${from}>${to}`);
  }
  cut(from: NodeId, to: NodeId): void {
    this.#cuts.add(`${from}>${to}`);
  }
  cutBoth(a: NodeId, b: NodeId): void {
    this.cut(a, b);
    this.cut(b, a);
  }
  /** Cuts all links between the groups. */
  partition(...groups: readonly (readonly NodeId[])[]): void {
    for (const group of groups)
      for (const other of groups)
        if (group !== other) for (const from of group) for (const to of other) this.cut(from, to);
  }
  heal(): void {
    this.#cuts.clear();
  }
  healBoth(a: NodeId, b: NodeId): void {
    this.#cuts.delete(`${a}>${b}`);
    this.#cuts.delete(`${b}>${a}`);
  }
}
