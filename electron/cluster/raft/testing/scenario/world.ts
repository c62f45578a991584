/** The state of a running scenario: its cluster, held messages and disks, and output. */
import type { Configuration, Entry, NodeId } from '../../types.ts';
import { Cluster, type ClusterSettings } from '../cluster.ts';
import { SimDisk } from '../disk.ts';
import type { Packet } from '../network.ts';
import type { SimNode } from '../node.ts';
import { type MessageFilter, ScenarioError } from './arguments.ts';
import { formatEffect } from './format.ts';

/** A node's initial disk contents. */
export type DiskContents = Readonly<{
  term: number;
  vote: NodeId | null;
  commit: number;
  log: readonly Readonly<{ term: number; configuration: Configuration | null }>[];
  damaged: boolean;
}>;

export class ScenarioWorld {
  /** Output not yet collected. */
  lines: string[] = [];
  readonly heldDisks = new Set<NodeId>();
  readonly held: MessageFilter[] = [];
  readonly #disks = new Map<NodeId, SimDisk>();
  readonly #requestLabels = new Map<number, string>();
  #settings: ClusterSettings | null = null;
  #cluster: Cluster | null = null;

  /** Sets the cluster's size and options. */
  configure(settings: ClusterSettings): void {
    if (this.#settings !== null) throw new ScenarioError('nodes are already defined');
    this.#settings = settings;
  }

  /** Sets a node's initial disk. Any other command starts the nodes. */
  setDisk(id: NodeId, { term, vote, commit, log, damaged }: DiskContents): void {
    if (this.#cluster !== null) throw new ScenarioError('the nodes have started: disks can no longer be set');
    const disk = new SimDisk();
    const entries = log.map((entry, i): Entry => {
      const data = `${i + 1}/t${entry.term}`;
      const { configuration } = entry;
      const payload =
        configuration === null
          ? { kind: 'command' as const, data }
          : { kind: 'configuration' as const, configuration, data };
      return { index: i + 1, term: entry.term, payload };
    });
    disk.push({ write: 0, hardState: { term, vote, commit }, firstIndex: 1, entries });
    disk.sync(1);
    disk.damaged = damaged;
    this.#disks.set(id, disk);
  }

  /** @throws ScenarioError before `nodes` */
  get cluster(): Cluster {
    if (this.#settings === null) throw new ScenarioError('a scenario begins with “nodes”');
    this.#cluster ??= new Cluster({
      ...this.#settings,
      disks: this.#disks,
      // Always use the shortest timeout, so that the scenario controls the timing.
      timeoutRandom: () => 0,
      observe: (node, effect) => {
        const line = formatEffect(node, effect, (ref) => this.#requestLabels.get(ref) ?? `question ${ref}`);
        if (line !== null) this.lines.push(line);
      },
    });
    return this.#cluster;
  }

  /** @throws ScenarioError if there is no such node */
  node(id: NodeId): SimNode {
    const found = this.cluster.nodes.find((node) => node.id === id);
    if (found === undefined) throw new ScenarioError(`unknown node ${id}`);
    return found;
  }

  /** Labels the next request in the output. */
  labelNextRequest(name: string): void {
    this.#requestLabels.set(this.cluster.clients.nextRef, name);
  }

  /** Matching in-flight messages, oldest first. */
  matchingPackets(filter: MessageFilter): readonly Packet[] {
    return this.cluster.network.inFlight.filter((packet) => matchesFilter(filter, packet));
  }

  deliver(packet: Packet): void {
    this.cluster.deliver(this.cluster.network.inFlight.indexOf(packet));
  }

  /** Delivers and syncs everything that is not held, oldest first. */
  settle(): void {
    this.cluster.settle({
      packet: (packet) => this.held.some((filter) => matchesFilter(filter, packet)),
      disk: (id) => this.heldDisks.has(id),
    });
  }
}

function matchesFilter({ from, to, type }: MessageFilter, packet: Packet): boolean {
  return (
    (from ?? packet.from) === packet.from &&
    (to ?? packet.to) === packet.to &&
    (type ?? packet.message.type) === packet.message.type
  );
}
