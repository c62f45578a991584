/**
 * A simulated shop: the Raft core on simulated disks and network, with the real voter manager, policy and
 * roster on every machine. Time is virtual, in ms.
 */
import { isQuorum } from '../../../raft/configuration.ts';
import { Cluster } from '../../../raft/testing/cluster.ts';
import type { SimNode } from '../../../raft/testing/node.ts';
import { Random } from '../../../raft/testing/random.ts';
import type { PolicyRules } from '../../policy/types.ts';
import { findMember } from '../../roster/roster.ts';
import { EMPTY_ROSTER, type MemberRow, type Roster, type RosterCommand } from '../../roster/types.ts';
import { ShopMachine } from './machine.ts';
import { encodeRosterCommand, RosterHistory } from './roster-history.ts';
import type { MachineEvent } from './schedule.ts';

/** Matches the app's shutdown wait. */
const SHUTDOWN_WAIT_MS = 1_500;
/** An assumption: how often a machine stays awake for the few disk syncs that a handover takes. */
const SLEEP_HANDOVER_CHANCE = 0.8;
/** Entries between snapshots. */
const SNAPSHOT_INTERVAL = 2_000;

/** In one-second ticks. Ten times slower than the app, which is negligible when counting hours. */
const TIMING = {
  electionTicks: 5,
  heartbeatTicks: 1,
  learnerHeartbeatTicks: 3,
  idleHeartbeatTicks: 10,
  disconnectTicks: 1,
};
const SIZES = {
  maxAppendBytes: 256 * 1024,
  maxInflightAppends: 64,
  maxInflightBytes: 4 * 1024 * 1024,
  maxUncommittedBytes: 16 * 1024 * 1024,
};
const SNAPSHOTS = { keepBehindSnapshot: 1_000, chunkBytes: 50_000 };

type RosterRequest = Readonly<{ command: () => RosterCommand | null; isDone: (roster: Roster) => boolean }>;

export type ShopOptions = Readonly<{
  machines: number;
  /** The first this many machines are pinned as always on. */
  pinned: number;
  seed: number;
  rules: PolicyRules;
}>;

export class Shop {
  readonly cluster: Cluster;
  readonly machines: readonly ShopMachine[];
  readonly random: Random;
  now = 0;
  readonly #rosters: RosterHistory;
  /** Roster changes that are retried until they take effect. */
  #requests: RosterRequest[] = [];
  #commands = 0;

  readonly #rules: PolicyRules;

  /** Starts with all machines off and only the first as a member. */
  constructor({ machines, pinned, seed, rules }: ShopOptions) {
    this.#rules = rules;
    this.random = new Random(seed);
    this.cluster = new Cluster({ size: 1, seed, ...TIMING, ...SIZES, ...SNAPSHOTS });
    while (this.cluster.nodes.length < machines) this.cluster.join();
    for (const node of this.cluster.nodes) node.stop();
    const initial = { ...EMPTY_ROSTER, members: [initialMember(this.cluster.nodes[0]?.id ?? '')] };
    this.#rosters = new RosterHistory(this.cluster.checker, initial);
    this.machines = this.cluster.nodes.map((node) => this.#createMachine(node));
    for (const { id } of this.machines.slice(0, pinned)) this.#requestPin(id);
  }

  /** The leader, if it can reach a quorum and has committed in its term. */
  get writer(): ShopMachine | null {
    const leader = this.machines.find((machine) => {
      const { view, isLeader: leads } = machine.node;
      const reachable = new Set([machine.id, ...this.connected(machine)]);
      return (
        machine.isOn &&
        leads &&
        view.committedInTerm &&
        isQuorum(view.configuration, (id) => reachable.has(id))
      );
    });
    return leader ?? null;
  }

  connected(machine: ShopMachine): ReadonlySet<string> {
    if (!machine.isReachable) return new Set();
    const others = this.machines.filter((other) => other !== machine && other.isReachable);
    return new Set(others.map(({ id }) => id));
  }

  rosterOf({ node }: ShopMachine): Roster {
    return this.#rosters.at(node.machine.index);
  }

  applyEvent({ machine: n, kind }: MachineEvent): void {
    const machine = this.machines[n];
    if (machine === undefined) return;
    switch (kind) {
      case 'on':
        machine.boot();
        this.#connect(machine);
        return this.#requestArrival(machine);
      case 'shutDown':
        machine.shutdownDeadline = this.now + SHUTDOWN_WAIT_MS;
        return this.#broadcastQuitting(machine, true);
      case 'crash':
        return this.#crash(machine);
      case 'sleep':
        this.#broadcastQuitting(machine, true);
        if (this.random.chance(SLEEP_HANDOVER_CHANCE)) this.poll();
        machine.node.step({ type: 'stepDown' });
        this.cluster.settle();
        this.#disconnect(machine);
        machine.power = 'asleep';
        return;
      case 'wake':
        machine.power = 'on';
        machine.node.step({ type: 'listen' });
        machine.voterManager.setQuitting(machine.id, false);
        return this.#connect(machine);
      case 'unplug':
        if (!machine.isReachable) return;
        this.#disconnect(machine);
        machine.plugged = false;
        return;
      case 'plug':
        machine.plugged = true;
        if (machine.isOn) this.#connect(machine);
        return;
      case 'remove':
        this.#requests.push({
          command: () => ({ type: 'roster.remove', id: machine.id, reason: 'removed' }),
          isDone: (roster) => findMember(roster, machine.id) === null,
        });
    }
  }

  /** Advances Raft by one tick on every machine that is awake. */
  tick(): void {
    for (const { isOn, node } of this.machines) if (isOn) node.step({ type: 'tick' });
    this.cluster.settle();
    for (const { node } of this.machines)
      if (node.machine.index - (node.disk.snapshot?.meta.index ?? 0) >= SNAPSHOT_INTERVAL) node.compact();
  }

  /** Runs the voter managers, pending shutdowns and roster requests. */
  poll(): void {
    for (const machine of this.machines) if (machine.isOn) machine.voterManager.tick();
    this.cluster.settle();
    for (const machine of this.machines) {
      const { shutdownDeadline } = machine;
      if (shutdownDeadline === null) continue;
      if (machine.voterManager.hasReplacement && this.now < shutdownDeadline) continue;
      machine.shutdownDeadline = null;
      this.#powerOff(machine);
    }
    this.#submitRequests();
  }

  get isAnyShuttingDown(): boolean {
    return this.machines.some(({ shutdownDeadline }) => shutdownDeadline !== null);
  }

  #createMachine(node: SimNode): ShopMachine {
    const own = (): ShopMachine => machine;
    const machine = new ShopMachine(node, {
      self: node.id,
      view: () => node.view,
      appliedTerm: () => this.cluster.checker.committed[node.machine.index - 1]?.term ?? 0,
      roster: () => this.rosterOf(own()),
      connected: () => this.connected(own()),
      damaged: (peer) => this.cluster.node(peer).view.damaged,
      stalled: () => false,
      reconfigure: (change) => void this.cluster.reconfigure(node.id, change),
      transferLeadership: (to) => this.cluster.transfer(node.id, to),
      sample: (online) => this.#append(own(), { type: 'roster.recordPresence', online }),
      now: () => this.now,
      rules: this.#rules,
    });
    return machine;
  }

  #broadcastQuitting(machine: ShopMachine, quitting: boolean): void {
    machine.voterManager.setQuitting(machine.id, quitting);
    for (const other of this.machines)
      if (this.connected(machine).has(other.id)) other.voterManager.setQuitting(machine.id, quitting);
  }

  /** Connects the machine to all reachable peers and exchanges hellos. */
  #connect(machine: ShopMachine): void {
    for (const other of this.machines) {
      if (!this.connected(machine).has(other.id)) continue;
      this.cluster.network.healBoth(machine.id, other.id);
      for (const [to, from] of [
        [machine, other],
        [other, machine],
      ] as const)
        if (from.shutdownDeadline === null) to.voterManager.markRestarted(from.id);
        else to.voterManager.setQuitting(from.id, true);
    }
  }

  #disconnect(machine: ShopMachine): void {
    this.cluster.isolate(machine.id);
    for (const { id } of this.machines)
      if (id !== machine.id) machine.node.step({ type: 'disconnected', peer: id });
  }

  /** Crashes the machine with only some messages delivered and some writes synced. */
  #crash(machine: ShopMachine): void {
    const { cluster, random } = this;
    if (random.chance(0.5))
      for (let left = random.int(20); left > 0; left--) {
        if (random.chance(0.3)) random.pick(cluster.nodes).sync(1);
        else cluster.deliver(0);
      }
    this.#powerOff(machine);
    cluster.settle();
  }

  #powerOff(machine: ShopMachine): void {
    machine.shutdownDeadline = null;
    machine.power = 'off';
    machine.plugged = true;
    this.cluster.crash(machine.id);
  }

  #requestArrival(machine: ShopMachine): void {
    const { id, boots } = machine;
    const boot = { counter: boots, nonce: `${id}.${boots}` };
    this.#requests.push({
      command: () => {
        const { writer } = this;
        if (writer === null || machine.boots !== boots) return null;
        const isMember = findMember(this.rosterOf(writer), id) !== null;
        if (isMember) return { type: 'roster.register', id, boot, addresses: [], http: null };
        const consent = { kind: 'approval' as const, by: writer.id };
        return { type: 'roster.admit', member: { id, name: id, key: keyOf(id), addresses: [] }, consent };
      },
      isDone: (roster) =>
        machine.boots !== boots ||
        findMember(roster, id)?.boot?.counter === boots ||
        roster.tombstones.some((tombstone) => tombstone.id === id),
    });
  }

  #requestPin(id: string): void {
    this.#requests.push({
      command: () => ({ type: 'roster.pin', id, pinned: true }),
      isDone: (roster) => findMember(roster, id)?.pinned === true,
    });
  }

  /** Has no effect unless the machine is the leader. */
  #append({ id }: ShopMachine, command: RosterCommand): void {
    this.cluster.submit(id, [encodeRosterCommand(command, this.now, ++this.#commands)]);
  }

  #submitRequests(): void {
    const { writer } = this;
    if (writer === null || this.#requests.length === 0) return;
    this.#requests = this.#requests.filter(({ isDone }) => !isDone(this.rosterOf(writer)));
    for (const { command } of this.#requests) {
      const next = command();
      if (next !== null) this.#append(writer, next);
    }
    this.cluster.settle();
  }
}

function initialMember(id: string): MemberRow {
  const none = { addresses: [], http: null, leaving: null, boot: null };
  return { id, name: id, key: keyOf(id), admittedAt: 0, pinned: false, ...none };
}

function keyOf(id: string): string {
  return `key-of-${id}`.padEnd(16, '-');
}
