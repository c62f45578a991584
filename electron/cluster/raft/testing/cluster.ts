/** A simulated cluster, driven one event at a time. */
import { isMember } from '../configuration.ts';
import type { Configuration, Index, Message, NodeId } from '../types.ts';
import { Checker } from './checker.ts';
import { Clients, type Submitted } from './clients.ts';
import type { SimDisk } from './disk.ts';
import { type Packet, SimNetwork } from './network.ts';
import { type NodeSettings, SimNode, type World } from './node.ts';
import { Random } from './random.ts';
import { ensure } from './violation.ts';

export type ClusterSettings = Partial<Omit<NodeSettings, 'random' | 'fallbackConfiguration'>> &
  Readonly<{
    size: number;
    learners?: number;
    seed?: number;
    /** Initial disks by node id. Empty by default. */
    disks?: ReadonlyMap<NodeId, SimDisk>;
    observe?: World['observe'];
    /** Random source for timeouts. Derived from the seed by default. */
    timeoutRandom?: () => number;
  }>;

/** Selects the messages and disks that `settle` leaves pending. */
type HoldFilter = Readonly<{ packet?: (packet: Packet) => boolean; disk?: (id: NodeId) => boolean }>;

type Change = Readonly<{ voters: readonly NodeId[]; learners?: readonly NodeId[]; basedOn?: Index }>;

const defaults = {
  electionTicks: 10,
  heartbeatTicks: 2,
  learnerHeartbeatTicks: 4,
  idleHeartbeatTicks: 20,
  disconnectTicks: 3,
  maxAppendBytes: 1_000,
  maxInflightAppends: 8,
  maxInflightBytes: 10_000,
  stalledDiskTicks: 30,
  maxUncommittedBytes: 100_000,
  keepBehindSnapshot: 3,
  keepBehindSnapshotBytes: 1_000_000,
  catchUpBytes: 0,
  chunkBytes: 100,
};

const nameOf = (position: number): NodeId => `n${position + 1}`;

/** Nodes are named n1, n2, …: voters first, then learners, then later joiners. */
export class Cluster {
  readonly random: Random;
  readonly network: SimNetwork;
  readonly checker = new Checker();
  readonly clients = new Clients();
  readonly electionTicks: number;
  readonly observe: World['observe'];
  readonly #nodes: SimNode[] = [];
  readonly #settings: NodeSettings;
  readonly #disks: ReadonlyMap<NodeId, SimDisk>;

  constructor({ size, learners = 0, seed = 1, disks, observe, timeoutRandom, ...settings }: ClusterSettings) {
    this.observe = observe;
    this.#disks = disks ?? new Map();
    this.random = new Random(seed);
    this.network = new SimNetwork(this.random);
    const ids = Array.from({ length: size + learners }, (_, i) => nameOf(i));
    const initial: Configuration = {
      voters: ids.slice(0, size),
      outgoing: [],
      learners: ids.slice(size),
    };
    this.#settings = {
      ...defaults,
      ...settings,
      fallbackConfiguration: initial,
      random: timeoutRandom ?? this.random.next,
    };
    this.electionTicks = this.#settings.electionTicks;
    this.checker.watch(this.#nodes, initial);
    while (this.#nodes.length < ids.length) this.join();
  }

  get nodes(): readonly SimNode[] {
    return this.#nodes;
  }

  /** Starts a new node with an empty disk, without adding it to the configuration. */
  join(): SimNode {
    const id = nameOf(this.#nodes.length);
    const node = new SimNode(id, this.#settings, this, this.#disks.get(id));
    this.#nodes.push(node);
    return node;
  }

  /** @throws Violation if there is no such node */
  node(id: NodeId): SimNode {
    const found = this.nodes.find((node) => node.id === id);
    ensure(found !== undefined, () => `no node ${id}`);
    return found;
  }

  get live(): readonly SimNode[] {
    return this.nodes.filter(({ up }) => up);
  }
  /** The running leader with the highest term. */
  get leader(): SimNode | null {
    return (
      this.nodes.filter(({ isLeader: leads }) => leads).sort((a, b) => b.view.term - a.view.term)[0] ?? null
    );
  }

  tick(...ids: readonly NodeId[]): void {
    for (const id of ids) this.node(id).step({ type: 'tick' });
  }

  /** Delivers one in-flight message. */
  deliver(position = 0): void {
    const packet = this.network.take(position);
    if (packet !== null)
      this.node(packet.to).step({ type: 'message', from: packet.from, message: packet.message });
  }

  /** Delivers a message directly, bypassing the network. */
  inject(from: NodeId, to: NodeId, message: Message): void {
    this.node(to).step({ type: 'message', from, message });
  }

  /**
   * @param askers peers with a client waiting for these commands
   * @returns the commands, whose outcome `clients` tracks
   */
  write(id: NodeId, count = 1, submitters: readonly NodeId[] = []): readonly string[] {
    return this.#propose(id, this.clients.write(id, count), submitters);
  }

  /** Like `write`, with the given commands, which must be unique. */
  submit(id: NodeId, commands: readonly string[]): void {
    this.#propose(id, this.clients.submit(id, commands));
  }

  #propose(
    id: NodeId,
    { ref, payloads, commands }: Submitted,
    submitters: readonly NodeId[] = [],
  ): readonly string[] {
    this.node(id).step({ type: 'propose', ref, payloads, submitters });
    return commands;
  }

  /** @returns the request's ref */
  read(id: NodeId): number {
    const ref = this.clients.read(id, this.checker.committed.length);
    this.node(id).step({ type: 'read', ref });
    return ref;
  }

  /** Requests a membership change and returns the request's ref. */
  reconfigure(id: NodeId, { voters, learners = [], basedOn }: Change): number {
    const ref = this.clients.change(id);
    const { configurationIndex } = this.node(id).view;
    const data = `change ${ref}`;
    this.node(id).step({
      type: 'reconfigure',
      ref,
      basedOn: basedOn ?? configurationIndex,
      voters,
      learners,
      data,
    });
    return ref;
  }

  /** Asks `id` to transfer leadership to `to`. */
  transfer(id: NodeId, to: NodeId): void {
    this.node(id).step({ type: 'transfer', to });
  }

  /** Cuts the node's power: unsynced writes may be lost (`SimDisk.crash`) and its connections close. */
  crash(id: NodeId, kept?: number): void {
    const node = this.node(id);
    if (!node.up) return;
    node.stop();
    node.disk.crash(this.random, kept);
    for (const other of this.nodes) if (other !== node) this.disconnect(id, other.id);
  }

  /** Like `crash`, but also corrupts the latest synced writes. */
  damage(id: NodeId, writes: number): void {
    this.crash(id);
    this.node(id).disk.damage(writes);
  }

  restart(id: NodeId): void {
    this.node(id).start();
  }

  /** Closes a connection: both nodes are notified and its in-flight messages are lost. */
  disconnect(a: NodeId, b: NodeId): void {
    this.network.drop(({ from, to }) => (from === a && to === b) || (from === b && to === a));
    this.node(a).step({ type: 'disconnected', peer: b });
    this.node(b).step({ type: 'disconnected', peer: a });
  }

  /** Partitions the node from all others. Only the others see a disconnect. */
  isolate(id: NodeId): void {
    for (const other of this.nodes) {
      if (other.id === id) continue;
      this.network.cutBoth(id, other.id);
      other.step({ type: 'disconnected', peer: id });
    }
  }

  /** Delivers messages, oldest first, and syncs disks until only held work remains. No time passes. */
  settle({ packet = () => false, disk: isDiskHeld = () => false }: HoldFilter = {}): void {
    for (let left = 100_000; left > 0; left--) {
      const next = this.network.inFlight.findIndex((one) => !packet(one));
      if (next !== -1) this.deliver(next);
      else {
        const busy = this.live.filter(({ id, disk }) => disk.busy && !isDiskHeld(id));
        if (busy.length === 0) return;
        for (const node of busy) {
          node.sync();
          node.syncSnapshot();
        }
      }
    }
    ensure(false, () => 'the cluster did not settle');
  }

  /** Ticks the given nodes (all by default), settling after each tick. */
  run(ticks: number, ids: readonly NodeId[] = this.nodes.map(({ id }) => id)): void {
    for (let i = 0; i < ticks; i++) {
      this.tick(...ids);
      this.settle();
    }
  }

  /** @throws Violation if the condition is not met within `ticks` */
  runUntil(condition: () => boolean, description: string, ticks = 20 * this.electionTicks): void {
    for (let i = 0; i < ticks && !condition(); i++) this.run(1);
    ensure(condition(), () => `not within ${ticks} ticks: ${description}`);
  }

  /** The running members, according to this node's configuration. */
  membersOf({ view }: SimNode): readonly SimNode[] {
    return this.live.filter(({ id }) => isMember(view.configuration, id));
  }

  /** Runs until all running members agree on a leader. */
  elect(): SimNode {
    const settled = () => {
      const { leader } = this;
      return leader !== null && this.membersOf(leader).every(({ view }) => view.leader === leader.id);
    };
    this.runUntil(settled, 'one leader known to all');
    const { leader } = this;
    ensure(leader !== null, () => 'a leader');
    return leader;
  }

  /** Elects this node by ticking only its clock. */
  electNode(id: NodeId): SimNode {
    const node = this.node(id);
    for (let i = 0; i < 4 * this.electionTicks && !node.isLeader; i++) {
      // Assumes that the others no longer have an active leader.
      this.run(1, [id]);
    }
    ensure(node.isLeader, () => `${id} was not elected`);
    return node;
  }
}
