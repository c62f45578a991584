/**
 * Drives the Raft core: turns ticks, messages, fsyncs and commands into inputs, and handles the resulting
 * effects. `components.ts` wires these together:
 * - `driver.ts` steps the core and `ticker.ts` advances its clock.
 * - `disk-queue.ts` and `commit-index-writer.ts` persist the log and the commit index.
 * - `state-machine/` applies committed entries.
 * - `snapshots/` writes, loads and transfers snapshots.
 * - `requests/` routes writes and reads to the leader and batches its proposals.
 * - `status/` tracks the leader, peers, lag and divergence.
 * If any component fails, the replica rejects pending requests, disconnects and reports the cause.
 */
import type { Answer } from '../../shared/domain/answers.ts';
import type { LiveState } from '../../shared/domain/model.ts';
import type { Address } from '../links/types.ts';
import type { CoreView, Index, NodeId, Term } from '../raft/types.ts';
import type { Aside } from '../membership/asides.ts';
import type { Roster } from '../membership/roster/types.ts';
import { NotApplied } from './errors.ts';
import { type AnswerTo, encodeEnvelope, type LogInput, type Proposal } from './envelope.ts';
import { Leadership } from './leadership.ts';
import { type Meters, NO_METERS } from './meters.ts';
import { defaultTiming, type ReplicaOptions, type Timing } from './options.ts';
import { assemble, type Parts } from './parts.ts';
import { type Clock, Stamps, systemClock } from './stamps.ts';
import {
  FORKED,
  isMajority,
  OTHERS_STALLED,
  type PeerStatus,
  type Reach,
  reachOf,
  type ReplicaStatus,
  SPLIT,
  STALLED,
  whyNotNow,
} from './status.ts';
import { refusalOf, runOf, type WireMessage } from './wire.ts';
import type { By } from './submissions.ts';

export { defaultTiming, type ReplicaOptions, type Timing } from './options.ts';
export type { PeerStatus, ReplicaStatus } from './status.ts';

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
  readonly #meters: Meters;
  readonly #parts: Parts;
  readonly #stamps: Stamps;
  readonly #leadership: Leadership;
  /** Dropped messages and snapshots, by reason. */
  readonly #dropped = new Map<string, number>();
  /** Time in ms since `#runPeriodicTasks`. */
  #sinceBeat = 0;
  #halted = false;
  #stopping: Promise<void> | null = null;

  constructor(options: ReplicaOptions) {
    this.#options = options;
    this.#timing = options.timing ?? defaultTiming;
    this.#clock = options.clock ?? systemClock;
    this.#meters = options.meters ?? NO_METERS;
    this.#stamps = new Stamps(this.#clock);
    this.#leadership = new Leadership(this.#clock.monotonic());
    this.#parts = assemble(options, {
      tick: (ticks) => this.#tick(ticks),
      propose: (ref, bodies, askers) => this.#propose(ref, bodies, askers),
      leaderInReach: () => this.#leaderInReach(),
      lacksDisks: () => this.#lacksDisks(),
      leadership: (leader, term) => this.#leads(leader, term),
      dropped: (reason) => this.#dropped.set(reason, (this.#dropped.get(reason) ?? 0) + 1),
      failed: (cause) => this.#fail(cause),
    });
  }

  /** Starts the replica. Resolves with the transport's address once it is listening. */
  async start(): Promise<Address> {
    const { links, restored, on } = this.#options;
    if (restored.snapshot !== null) this.#parts.state.restore(restored.snapshot);
    const address = await links.start({
      message: (from, message) => this.#receive(from, message),
      refused: on.refused,
      up: (peer, hello, remoteAddress) => {
        on.up(peer, hello, remoteAddress);
        this.#parts.comparison.up(peer);
        this.#parts.exchange.up(peer);
        this.#parts.outbox.schedule();
        on.status();
      },
      down: (peer) => {
        this.#parts.exchange.down(peer);
        this.#parts.comparison.down();
        this.#parts.driver.input({ type: 'disconnected', peer });
        on.status();
      },
    });
    if (this.#halted) return address;
    this.#parts.ticks.start();
    return address;
  }

  /** Rejects pending requests, finishes the current disk write, and closes transport and storage. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  get shop(): LiveState {
    return this.#parts.state.machine.shop;
  }
  /** The locally applied roster. */
  get roster(): Roster {
    return this.#parts.state.machine.roster;
  }
  /** The locally applied log age in ms, used for expiry. */
  get age(): number {
    return this.#parts.state.machine.age;
  }
  /** The shop's active rules version. */
  get rules(): number {
    return this.#parts.state.machine.version;
  }
  /** The highest rules version that each peer has reported it supports. */
  get knownRules(): ReadonlyMap<NodeId, number> {
    return this.#parts.exchange.knownRules;
  }
  /** The last status of each connected peer. */
  get peers(): ReadonlyMap<NodeId, PeerStatus> {
    return this.#parts.exchange.peers;
  }
  /** Connected peers that are neither forked nor stalled. */
  get helpers(): ReadonlySet<NodeId> {
    return this.#parts.exchange.helpers();
  }
  /** The Raft core's state. Cheaper than `status`. */
  get core(): CoreView {
    return this.#parts.driver.view();
  }
  get appliedIndex(): Index {
    return this.#parts.state.machine.index;
  }
  get appliedTerm(): Term {
    return this.#parts.state.machine.term;
  }

  /** Rejects with NotApplied, OutcomeUnknown or KeyUsedOtherwise. */
  submit<C extends LogInput>(command: C, by: By = {}): Promise<AnswerTo<C>> {
    if (this.#halted) return Promise.reject(stopping());
    return this.#parts.outbox.submit(command, by);
  }

  /**
   * Locally applied results for idempotency keys that start with `prefix`, indexed by the rest of the key.
   */
  answers(prefix: string): ReadonlyMap<string, Answer> {
    // Roster commands have no idempotency keys.
    return this.#parts.state.machine.answers(prefix) as ReadonlyMap<string, Answer>;
  }

  /** Resolves once every write acknowledged before the call is applied locally. Rejects with NotApplied. */
  barrier(): Promise<void> {
    if (this.#parts.comparison.forked) return Promise.reject(new NotApplied(FORKED));
    return this.#halted ? Promise.reject(stopping()) : this.#parts.outbox.barrier();
  }

  /** Sends a control message. It is dropped if the peer is not connected. */
  tell(to: NodeId, aside: Aside): void {
    this.#options.links.send(to, { type: 'aside', aside });
  }

  // ---- Cluster control: requests that cannot be met now are ignored

  /** Proposes a configuration change. Ignored unless this node leads and no change is in progress. */
  reconfigure({ basedOn, voters, learners }: Reconfiguration): void {
    this.#parts.driver.input({ type: 'reconfigure', ref: NO_REF, basedOn, voters, learners, data: '' });
  }

  /** Upgrades the shop's rules version. Ignored unless this node leads. */
  raise(to: number): void {
    const { role } = this.#parts.driver.view();
    if (role === 'leader' && to > this.rules) this.#parts.proposals.add([{ type: 'raise', to }]);
  }

  /** Transfers leadership to a voter if this node leads (dissertation §3.10). */
  handOver(to: NodeId): void {
    this.#parts.driver.input({ type: 'transfer', to });
  }

  /** Call before system sleep, so that peers need not wait for an election timeout. */
  stepDown(): void {
    this.#parts.driver.input({ type: 'stepDown' });
  }

  /** Call after system sleep: waits a full election timeout before campaigning. */
  listen(): void {
    this.#parts.driver.input({ type: 'listen' });
  }

  status(): ReplicaStatus {
    const { links } = this.#options;
    const { machine, snapshotIndex } = this.#parts.state;
    const core = this.#parts.driver.view();
    const connected = links.connected();
    return {
      core,
      applied: machine.index,
      lag: this.#parts.lag.entries,
      behindMs: this.#parts.lag.farMs,
      // Lazy, because it is expensive and rarely read.
      get digest() {
        return machine.digest;
      },
      founding: machine.founding,
      connected,
      ...this.#reach(this.helpers),
      peers: this.peers,
      snapshotIndex,
      leaderlessMs: this.#leadership.leaderlessMs(this.#clock.monotonic()),
      settled: this.#leadership.settled,
      split: this.#parts.comparison.split,
      forked: this.#parts.comparison.forked,
      stalled: this.#parts.isStalled(),
      drops: { ...links.drops(), ...Object.fromEntries(this.#dropped) },
      waiting: {
        answer: this.#parts.outbox.waiting,
        append: this.#parts.proposals.waiting,
        disk: this.#parts.disk.waiting,
      },
      backlogs: links.backlogs(),
    };
  }

  // ---- Event handling

  #tick(ticks: number): void {
    this.#parts.disk.pass(ticks * this.#timing.tick);
    this.#sinceBeat += ticks * this.#timing.tick;
    if (this.#sinceBeat >= this.#timing.status) {
      // Coalesced ticks may overshoot the interval.
      this.#sinceBeat %= this.#timing.status;
      this.#beat();
    }
    for (let n = 0; n < ticks; n++) this.#parts.driver.input({ type: 'tick' });
    this.#parts.proposals.release();
    this.#parts.witness.look();
    this.#parts.outbox.tick(() => this.#whyNot());
  }

  #whyNot(): string {
    const { forked, split } = this.#parts.comparison;
    if (forked) return FORKED;
    if (this.#parts.isStalled()) return STALLED;
    if (this.#lacksDisks()) return OTHERS_STALLED;
    return split ? SPLIT : whyNotNow(this.#reach(), this.#leadership.leader);
  }

  #receive(from: NodeId, message: WireMessage): void {
    const { links, on } = this.#options;
    switch (message.type) {
      case 'raft':
        this.#parts.driver.input({ type: 'message', from, message: message.message });
        return this.#parts.witness.look();
      case 'open':
        return this.#parts.proposals.add(
          [{ type: 'open', node: from, session: message.session }],
          undefined,
          from,
        );
      case 'forward':
        // The leader checks too, because the sender may not know of the split yet.
        if (this.#parts.comparison.split) return links.send(from, refusalOf(message));
        return this.#parts.proposals.add(
          message.writes.map((write) => runOf(message.session, write)),
          () => links.send(from, refusalOf(message)),
          from,
        );
      case 'refused':
        return this.#parts.outbox.refused(message.session, message.writes);
      case 'aside':
        return on.aside(from, message.aside);
      case 'digest':
        return this.#parts.comparison.heard(from, message.checkpoints, message.all);
      case 'status':
        this.#parts.exchange.heard(from, message);
        if (from === this.#leadership.leader) this.#parts.lag.heard(message.applied);
        return on.status();
    }
  }

  #propose(ref: number, bodies: readonly Proposal[], askers: readonly NodeId[]): void {
    // The core rejects proposals under backpressure, so do not waste time encoding them.
    if (this.#parts.state.isBehind) return this.#parts.proposals.notProposed(ref);
    const { machine } = this.#parts.state;
    const { at, age } = this.#stamps.next(machine.age);
    const payloads = bodies.map((body) => ({
      kind: 'command' as const,
      data: encodeEnvelope({ at, age, body }, machine.version),
    }));
    this.#parts.driver.input({ type: 'propose', ref, payloads, askers });
  }

  /** Runs every `timing.status` ms. */
  #beat(): void {
    const { id, on } = this.#options;
    // The log age must advance even without writes.
    if (this.#leadership.leader === id) this.#stamps.pass(this.#parts.state.machine.age);
    this.#parts.knownCommit.beat();
    this.#parts.exchange.beat();
    on.status();
    on.beat();
  }

  // ---- Leadership

  #leads(leader: NodeId | null, term: Term): void {
    const { elected } = this.#leadership;
    const another = this.#leadership.is(leader, term, this.#clock.monotonic());
    if (another) this.#parts.lag.leaderChanged(leader === null ? undefined : this.peers.get(leader)?.applied);
    this.#parts.outbox.leaderChanged(another);
    if (this.#leadership.elected !== elected) this.#meters.led();
    this.#options.on.status();
  }

  #reach(peers = this.#parts.exchange.followers()): Reach {
    return reachOf(this.#parts.driver.view().configuration, this.#options.id, peers);
  }

  #lacksDisks(): boolean {
    const [followers, helpers] = [this.#parts.exchange.followers(), this.helpers];
    if (helpers.size === followers.size) return false;
    return isMajority(this.#reach(followers)) && !isMajority(this.#reach(helpers));
  }

  #leaderInReach(): NodeId | null {
    const { id, links } = this.#options;
    const { leader } = this.#leadership;
    if (leader === null) return null;
    if (leader !== id) return links.connected().has(leader) ? leader : null;
    return isMajority(this.#reach()) ? leader : null;
  }

  // ---- Shutdown

  /** Stops all input and rejects pending requests. */
  #halt(): void {
    this.#halted = true;
    this.#parts.ticks.stop();
    this.#parts.driver.halt();
    this.#parts.outbox.stop();
  }

  async #stop(): Promise<void> {
    const { links, storage } = this.#options;
    if (!this.#halted) this.#parts.knownCommit.flush();
    this.#halt();
    await links.stop();
    await this.#parts.state.stop();
    await this.#parts.disk.idle();
    await storage.close();
  }

  /** Disconnects immediately, so that peers replace a failed leader without delay. */
  #fail(cause: unknown): void {
    if (this.#halted) return;
    this.#halt();
    void this.#options.links.stop().catch(() => undefined);
    void this.#parts.state.stop();
    this.#options.on.fatal(cause);
  }
}

function stopping(): Error {
  return new NotApplied('this workstation is shutting down');
}
