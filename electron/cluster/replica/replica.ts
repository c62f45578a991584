/**
 * Drives the Raft core: turns ticks, messages, fsyncs and commands into inputs, and handles the resulting
 * effects. `components.ts` wires these together:
 * - `driver.ts` steps the core and `ticker.ts` advances its clock.
 * - `disk-queue.ts` and `commit-index-writer.ts` persist the log and the commit index.
 * - `state-machine/` applies committed entries.
 * - `snapshots/` writes, loads and transfers snapshots.
 * - `requests/` routes writes and reads to the leader and batches its proposals.
 * - `rollback/` detects data folders that were restored from an older copy.
 * - `status/` tracks the leader, peers, lag and divergence.
 * If any component fails, the replica rejects pending requests, disconnects and reports the cause.
 */
import type { CommandResult } from '#shared/domain/results.ts';
import type { LiveState } from '#shared/domain/model.ts';
import { addTo } from '#shared/lib/maps.ts';
import type { Address } from '../transport/types.ts';
import type { CoreView, Entry, Index, NodeId, Term } from '../raft/types.ts';
import type { Roster } from '../membership/roster/types.ts';
import { NotApplied } from './errors.ts';
import {
  type ResultFor,
  encodeEnvelope,
  isReadable,
  type LogInput,
  type Proposal,
} from './state-machine/envelope.ts';
import { LeaderTracker } from './status/leader-tracker.ts';
import { type ReplicaMetrics, NO_METRICS } from './metrics.ts';
import { defaultTiming, type ReplicaOptions, type Timing } from './options.ts';
import { createComponents, type ReplicaComponents } from './components.ts';
import { type Clock, Timestamper, systemClock } from './timestamper.ts';
import {
  FORKED_MESSAGE,
  FULL_MESSAGE,
  hasQuorum,
  PEER_STALLED_MESSAGE,
  type PeerStatus,
  type QuorumStatus,
  quorumStatus,
  type ReplicaStatus,
  SPLIT_MESSAGE,
  STALLED_MESSAGE,
  unavailableReason,
} from './status/status.ts';
import { rejectionFor, toProposal, type WireMessage } from './wire.ts';
import type { WriteContext } from './requests/pending-writes.ts';
import type { StateMachine } from './state-machine/state-machine.ts';

export { defaultTiming, type ReplicaOptions, type Timing } from './options.ts';

/** The voters and learners to replace the configuration at index `basedOn`. */
export type Reconfiguration = Readonly<{
  basedOn: Index;
  voters: readonly NodeId[];
  learners: readonly NodeId[];
}>;

/** Reference for inputs whose result is ignored. Proposal references start at 1. */
const NO_REF = 0;

export class Replica {
  readonly #options: ReplicaOptions;
  readonly #timing: Timing;
  readonly #clock: Clock;
  readonly #metrics: ReplicaMetrics;
  readonly #components: ReplicaComponents;
  readonly #timestamper: Timestamper;
  readonly #leadership: LeaderTracker;
  /** Dropped messages and snapshots, by reason. */
  readonly #dropped = new Map<string, number>();
  /** Time in ms since `#runPeriodicTasks`. */
  #sincePeriodicTasks = 0;
  #halted = false;
  #stopping: Promise<void> | null = null;

  constructor(options: ReplicaOptions) {
    this.#options = options;
    this.#timing = options.timing ?? defaultTiming;
    this.#clock = options.clock ?? systemClock;
    this.#metrics = options.metrics ?? NO_METRICS;
    this.#timestamper = new Timestamper({ ...this.#clock, wall: options.timestamp ?? this.#clock.wall });
    this.#leadership = new LeaderTracker(this.#clock.monotonic());
    this.#components = createComponents(options, {
      tick: (ticks) => this.#tick(ticks),
      propose: (ref, bodies, submitters) => this.#propose(ref, bodies, submitters),
      reachableLeader: () => this.#reachableLeader(),
      isQuorumStalled: () => this.#isQuorumStalled(),
      leadership: (leader, term) => this.#onLeadershipChange(leader, term),
      dropped: (reason) => addTo(this.#dropped, reason, 1),
      failed: (cause) => this.#fail(cause),
    });
  }

  /** Starts the replica. Resolves with the transport's address once it is listening. */
  async start(): Promise<Address> {
    const { transport, restored, on } = this.#options;
    if (restored.snapshot !== null) this.#components.state.restore(restored.snapshot);
    const address = await transport.start({
      message: (from, message) => this.#receive(from, message),
      refused: on.refused,
      up: (peer, hello, remoteAddress) => {
        this.#components.guard.onPeerUp(peer, hello.boot);
        on.up(peer, hello, remoteAddress);
        this.#components.divergence.onPeerUp(peer);
        this.#components.exchange.onPeerUp(peer);
        this.#components.outbox.schedule();
        on.status();
      },
      down: (peer) => {
        this.#components.guard.onPeerDown(peer);
        this.#components.exchange.onPeerDown(peer);
        this.#components.divergence.onPeerDown();
        this.#components.driver.input({ type: 'disconnected', peer });
        on.status();
      },
    });
    if (this.#halted) return address;
    this.#components.ticker.start();
    return address;
  }

  /** Rejects pending requests, finishes the current disk write, and closes transport and storage. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  get shop(): LiveState {
    return this.#components.state.machine.shop;
  }
  /** The applied state. Do not retain it: a snapshot replaces it. */
  get state(): Pick<StateMachine, 'shop' | 'bootstrap' | 'freeze'> {
    return this.#components.state.machine;
  }
  /** The locally applied roster. */
  get roster(): Roster {
    return this.#components.state.machine.roster;
  }
  /** The locally applied log age in ms, used for expiry. */
  get age(): number {
    return this.#components.state.machine.age;
  }
  /** When the last applied command was logged, in epoch ms, or 0 if there is none. */
  get logTime(): number {
    return this.#components.state.machine.time;
  }
  /** What the connected peers' clocks show now, in epoch ms. */
  get peerClocks(): ReadonlyMap<NodeId, number> {
    return this.#components.exchange.peerClocks();
  }
  /** The last status of each connected peer. */
  get peers(): ReadonlyMap<NodeId, PeerStatus> {
    return this.#components.exchange.peers;
  }
  /** Connected peers that are neither forked nor stalled. */
  get healthyPeers(): ReadonlySet<NodeId> {
    return this.#components.exchange.healthyPeers();
  }
  /** The Raft core's state. Cheaper than `status`. */
  get core(): CoreView {
    return this.#components.driver.view();
  }
  get appliedIndex(): Index {
    return this.#components.state.machine.index;
  }
  /** Whether the state was converted from an older data format and a leader has yet to confirm or replace it. */
  get isProvisional(): boolean {
    return this.#components.state.isProvisional;
  }
  get appliedTerm(): Term {
    return this.#components.state.machine.term;
  }

  /** Rejects with NotApplied, OutcomeUnknown or KeyReusedError. */
  submit<C extends LogInput>(command: C, context: WriteContext = {}): Promise<ResultFor<C>> {
    return this.#halted ? Promise.reject(shutdownError()) : this.#components.outbox.submit(command, context);
  }

  /**
   * Locally applied results for idempotency keys that start with `prefix`, indexed by the rest of the key.
   */
  resultsByKeyPrefix(prefix: string): ReadonlyMap<string, CommandResult> {
    // Roster commands have no idempotency keys.
    return this.#components.state.machine.resultsByKeyPrefix(prefix) as ReadonlyMap<string, CommandResult>;
  }

  /** Resolves once every write acknowledged before the call is applied locally. Rejects with NotApplied. */
  barrier(): Promise<void> {
    if (this.#components.divergence.forked) return Promise.reject(new NotApplied(FORKED_MESSAGE));
    return this.#halted ? Promise.reject(shutdownError()) : this.#components.outbox.barrier();
  }

  /** The applied state as snapshot records, and all later entries. Null while a snapshot is being loaded. */
  copyLog(): Readonly<{ records: Iterable<string>; entries: readonly Entry[] }> | null {
    const { machine } = this.#components.state;
    const entries = this.#components.driver.entriesAfter(machine.index);
    return entries && { records: machine.freeze().records, entries };
  }

  // ---- Cluster control: requests that cannot be met now are ignored

  /** Proposes a configuration change. Ignored unless this node leads and no change is in progress. */
  reconfigure({ basedOn, voters, learners }: Reconfiguration): void {
    this.#components.driver.input({ type: 'reconfigure', ref: NO_REF, basedOn, voters, learners, data: '' });
  }

  /** Transfers leadership to a voter if this node leads (dissertation §3.10). */
  transferLeadership(to: NodeId): void {
    this.#components.driver.input({ type: 'transfer', to });
  }

  /** Call before system sleep, so that peers need not wait for an election timeout. */
  stepDown(): void {
    this.#components.driver.input({ type: 'stepDown' });
  }

  /** Call after system sleep: waits a full election timeout before campaigning. */
  deferElection(): void {
    this.#components.driver.input({ type: 'listen' });
  }

  status(): ReplicaStatus {
    const { transport } = this.#options;
    const { machine, snapshotIndex } = this.#components.state;
    const core = this.#components.driver.view();
    const connected = transport.connected();
    return {
      core,
      applied: this.#components.state.applied,
      lag: this.#components.lag.entries,
      behindMs: this.#components.lag.farBehindMs,
      isRejoining: this.#components.lag.isRejoining,
      // Lazy, because it is expensive and rarely read.
      get digest() {
        return machine.digest;
      },
      bootstrap: machine.bootstrap,
      connected,
      ...this.#quorum(this.healthyPeers),
      peers: this.peers,
      snapshotIndex,
      leaderlessMs: this.#leadership.leaderlessMs(this.#clock.monotonic()),
      hasSeenLeader: this.#leadership.hasSeenLeader,
      split: this.#components.divergence.split,
      forked: this.#components.divergence.forked,
      diverged: this.#components.guard.diverged,
      rolledBack: this.#components.guard.rolledBack,
      stalled: this.#components.isStalled(),
      diskFull: this.#components.isFull(),
      drops: { ...transport.drops(), ...Object.fromEntries(this.#dropped) },
      waiting: {
        answer: this.#components.outbox.waiting,
        append: this.#components.proposals.waiting,
        disk: this.#components.disk.queuedEntries,
      },
      backlogs: transport.backlogs(),
    };
  }

  // ---- Event handling

  #tick(ticks: number): void {
    this.#components.disk.advance(ticks * this.#timing.tick);
    this.#sincePeriodicTasks += ticks * this.#timing.tick;
    if (this.#sincePeriodicTasks >= this.#timing.status) {
      // Coalesced ticks may overshoot the interval.
      this.#sincePeriodicTasks %= this.#timing.status;
      this.#runPeriodicTasks();
    }
    for (let n = 0; n < ticks; n++) this.#components.driver.input({ type: 'tick' });
    this.#components.proposals.release();
    this.#components.ackGate.releaseReady();
    this.#components.outbox.tick(() => this.#unavailableReason());
  }

  #unavailableReason(): string {
    const { forked, split } = this.#components.divergence;
    if (forked) return FORKED_MESSAGE;
    if (this.#components.isFull()) return FULL_MESSAGE;
    if (this.#components.isStalled()) return STALLED_MESSAGE;
    if (this.#isQuorumStalled()) return PEER_STALLED_MESSAGE;
    if (split) return SPLIT_MESSAGE;
    return unavailableReason(this.#quorum(), this.#leadership.leader, this.#options.hasOtherVersions?.());
  }

  #receive(from: NodeId, message: WireMessage): void {
    const { transport, on } = this.#options;
    switch (message.type) {
      case 'history':
        return this.#components.guard.receive(from, message);
      case 'raft':
        if (!this.#components.guard.admits(from, message.message)) return;
        this.#components.driver.input({ type: 'message', from, message: message.message });
        return this.#components.ackGate.releaseReady();
      case 'open':
        return this.#components.proposals.add(
          [{ type: 'open', node: from, session: message.session }],
          undefined,
          from,
        );
      case 'forward':
        // The leader checks too, because the sender may not know of the split yet.
        if (this.#components.divergence.split) return transport.send(from, rejectionFor(message));
        return this.#components.proposals.add(
          message.writes.map((write) => toProposal(message.session, write)),
          () => transport.send(from, rejectionFor(message)),
          from,
        );
      case 'refused':
        return this.#components.outbox.onRejected(message.session, message.writes);
      case 'digest':
        return this.#components.divergence.receive(from, message.checkpoints, message.all);
      case 'status':
        this.#components.exchange.receive(from, message);
        if (from === this.#leadership.leader) this.#components.lag.recordLeaderApplied(message.applied);
        return on.status();
    }
  }

  #propose(ref: number, bodies: readonly Proposal[], submitters: readonly NodeId[]): void {
    // The core rejects proposals under backpressure, so do not waste time encoding them.
    if (this.#components.state.isBehind) return this.#components.proposals.notProposed(ref);
    const { machine } = this.#components.state;
    const { at, age } = this.#timestamper.next(machine.age);
    const timeZone = machine.shop.settings.size === 0 ? this.#options.timeZone?.() : undefined;
    const payloads = bodies.flatMap((body) => {
      const stamped = { at, age, body: body.type === 'open' ? { ...body, timeZone } : body };
      const data = encodeEnvelope(stamped);
      if (isReadable(data)) return [{ kind: 'command' as const, data }];
      // An invalid command would stop every node, so it is dropped. Its submitter gets a timeout.
      this.#components.dropped('invalid command');
      return [];
    });
    if (payloads.length === 0) return this.#components.proposals.notProposed(ref);
    this.#components.driver.input({ type: 'propose', ref, payloads, submitters });
  }

  /** Runs every `timing.status` ms. */
  #runPeriodicTasks(): void {
    const { id, on } = this.#options;
    // The log age must advance even without writes.
    if (this.#leadership.leader === id) this.#timestamper.advance(this.#components.state.machine.age);
    if (this.#leadership.leader === id && this.#components.isFull()) this.#handOver();
    this.#components.commitWriter.flushIfIdle();
    this.#components.exchange.sendDue();
    this.#components.guard.poll();
    on.status();
    on.periodicTick();
  }

  // ---- Leadership

  /**
   * Hands over if the others can elect a leader without this node's vote. The core does so only once they have
   * stored an entry that this disk has not, and an idle shop has none.
   */
  #handOver(): void {
    const { configuration, progress } = this.core;
    const healthy = this.healthyPeers;
    const { reachableVoters, majority } = this.#quorum(healthy);
    const matchOf = (id: NodeId) => progress.get(id)?.match ?? 0;
    const [to] = configuration.voters.filter((id) => healthy.has(id)).sort((a, b) => matchOf(b) - matchOf(a));
    if (to !== undefined && reachableVoters > majority) this.transferLeadership(to);
  }

  #onLeadershipChange(leader: NodeId | null, term: Term): void {
    const { elected } = this.#leadership;
    const changed = this.#leadership.update(leader, term, this.#clock.monotonic());
    if (changed)
      this.#components.lag.leaderChanged(leader === null ? undefined : this.peers.get(leader)?.applied);
    this.#components.outbox.leaderChanged(changed);
    if (this.#leadership.elected !== elected) this.#metrics.recordLeaderChange();
    this.#options.on.status();
  }

  #quorum(peers = this.#components.exchange.followers()): QuorumStatus {
    return quorumStatus(this.#components.driver.view().configuration, this.#options.id, peers);
  }

  #isQuorumStalled(): boolean {
    const followers = this.#components.exchange.followers();
    const healthy = this.healthyPeers;
    if (healthy.size === followers.size) return false;
    return hasQuorum(this.#quorum(followers)) && !hasQuorum(this.#quorum(healthy));
  }

  #reachableLeader(): NodeId | null {
    const { id, transport } = this.#options;
    const { leader } = this.#leadership;
    if (leader === null) return null;
    if (leader !== id) return transport.connected().has(leader) ? leader : null;
    return hasQuorum(this.#quorum()) ? leader : null;
  }

  // ---- Shutdown

  /** Stops all input and rejects pending requests. */
  #halt(): void {
    this.#halted = true;
    this.#components.ticker.stop();
    this.#components.driver.halt();
    this.#components.outbox.stop();
  }

  async #stop(): Promise<void> {
    const { transport, storage } = this.#options;
    if (!this.#halted) this.#components.commitWriter.flush();
    this.#halt();
    await transport.stop();
    await this.#components.state.stop();
    await this.#components.disk.idle();
    await storage.close();
  }

  /** Disconnects immediately, so that peers replace a failed leader without delay. */
  #fail(cause: unknown): void {
    if (this.#halted) return;
    this.#halt();
    void this.#options.transport.stop().catch(() => undefined);
    void this.#components.state.stop();
    this.#options.on.fatal(cause);
  }
}

function shutdownError(): Error {
  return new NotApplied('this workstation is shutting down');
}
