/**
 * The heart: drives the consensus core. Turns what happens (a tick, a frame, an fsync, a user's
 * command) into inputs, and carries out the effects. `parts.ts` puts the parts together, each with one concern:
 *
 * - `driver.ts` steps the core, one input at a time, and hands out its effects in order, which
 *   `parts.ts` takes to the parts below; `ticks.ts` says when its time passes;
 * - `disk-queue.ts` makes them durable, many in one fsync, and `known-commit.ts` the commit index in a pause; `snapshot-chunks.ts` moves snapshots' bytes;
 * - `local-state.ts` applies what is committed to the state machine (`machine.ts`) and takes snapshots;
 * - `outbox.ts` brings this node's writes and reads to whoever leads and answers them;
 * - `witness.ts` has a lone voter wait for a second disk;
 * - `proposals.ts` gathers what this node, as leader, is to append; `stamps.ts` says when it was;
 * - `comparison.ts` compares what this replica holds with what the others do;
 * - `status-exchange.ts` tells the others how this node is, and hears how they are; `own-lag.ts` tells by that whether it is behind;
 * - `leadership.ts` and `status.ts` know who leads and how the node is.
 *
 * One of them failing stops the node: it answers what waits, leaves the others, and says why.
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

/** The voters and learners that are to be, in place of the configuration with that index. */
export type Reconfiguration = Readonly<{
  basedOn: Index;
  voters: readonly NodeId[];
  learners: readonly NodeId[];
}>;

/** The reference of what nobody waits for; proposals count theirs from 1. */
const NO_REF = 0;

export class Replica {
  readonly #options: ReplicaOptions;
  readonly #timing: Timing;
  readonly #clock: Clock;
  readonly #meters: Meters;
  readonly #parts: Parts;
  readonly #stamps: Stamps;
  readonly #leadership: Leadership;
  /** How often a message or a snapshot was dropped, by reason. */
  readonly #dropped = new Map<string, number>();
  /** Ms since `#beat`. */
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

  /** Starts taking part; resolves with the links' address once they listen. */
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

  /** Stops taking part: answers what waits, finishes the write under way, closes links and storage. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  get shop(): LiveState {
    return this.#parts.state.machine.shop;
  }
  /** Who belongs to the shop, as applied here. */
  get roster(): Roster {
    return this.#parts.state.machine.roster;
  }
  /** The log's age as applied here, ms: what things expire by. */
  get age(): number {
    return this.#parts.state.machine.age;
  }
  /** The version of the rules that the shop goes by. */
  get rules(): number {
    return this.#parts.state.machine.version;
  }
  /** The newest rules that each peer's program knows, as far as it ever said so. */
  get knownRules(): ReadonlyMap<NodeId, number> {
    return this.#parts.exchange.knownRules;
  }
  /** What each connected peer last said of itself. */
  get peers(): ReadonlyMap<NodeId, PeerStatus> {
    return this.#parts.exchange.peers;
  }
  /** The peers that are connected and help changes to be made. */
  get helpers(): ReadonlySet<NodeId> {
    return this.#parts.exchange.helpers();
  }
  /** A look into the core alone, which costs less than `status`. */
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

  /** What was answered to changes of the records under keys that begin so, as applied here, by the rest of the key. */
  answers(prefix: string): ReadonlyMap<string, Answer> {
    // Changes of who belongs have no keys.
    return this.#parts.state.machine.answers(prefix) as ReadonlyMap<string, Answer>;
  }

  /** Resolves once everything acknowledged before the call is applied here. Rejects with NotApplied. */
  barrier(): Promise<void> {
    if (this.#parts.comparison.forked) return Promise.reject(new NotApplied(FORKED));
    return this.#halted ? Promise.reject(stopping()) : this.#parts.outbox.barrier();
  }

  /** Tells a peer something beside Raft; lost where it is not connected. */
  tell(to: NodeId, aside: Aside): void {
    this.#options.links.send(to, { type: 'aside', aside });
  }

  // ---- who takes part: for whoever decides that; what cannot be done now is simply not done

  /** Asks for another configuration; nothing happens unless this node leads and none is on its way. */
  reconfigure({ basedOn, voters, learners }: Reconfiguration): void {
    this.#parts.driver.input({ type: 'reconfigure', ref: NO_REF, basedOn, voters, learners, data: '' });
  }

  /** From here on the shop goes by newer rules; nothing happens unless this node leads. */
  raise(to: number): void {
    const { role } = this.#parts.driver.view();
    if (role === 'leader' && to > this.rules) this.#parts.proposals.add([{ type: 'raise', to }]);
  }

  /** Hands the lead over to that voter, if this node has it (dissertation §3.10). */
  handOver(to: NodeId): void {
    this.#parts.driver.input({ type: 'transfer', to });
  }

  /** This computer is about to sleep: whoever stays should not have to wait for a leader that is gone. */
  stepDown(): void {
    this.#parts.driver.input({ type: 'stepDown' });
  }

  /** This computer was away: it listens for a whole election timeout before it asks for anything. */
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
      // Costs something, and few who ask how the node is look at it.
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

  // ---- what happens

  #tick(ticks: number): void {
    this.#parts.disk.pass(ticks * this.#timing.tick);
    this.#sinceBeat += ticks * this.#timing.tick;
    if (this.#sinceBeat >= this.#timing.status) {
      // Ticks that come together may be more than were wanted.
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
        // As the one that would append it, whatever the sender knows.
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
    // The core takes nothing while this node is behind; putting it into words would keep it behind for longer.
    if (this.#parts.state.isBehind) return this.#parts.proposals.notProposed(ref);
    const { machine } = this.#parts.state;
    const { at, age } = this.#stamps.next(machine.age);
    const payloads = bodies.map((body) => ({
      kind: 'command' as const,
      data: encodeEnvelope({ at, age, body }, machine.version),
    }));
    this.#parts.driver.input({ type: 'propose', ref, payloads, askers });
  }

  /** What is done every `timing.status`. */
  #beat(): void {
    const { id, on } = this.#options;
    // Time counts in a shop where nothing is written, too.
    if (this.#leadership.leader === id) this.#stamps.pass(this.#parts.state.machine.age);
    this.#parts.knownCommit.beat();
    this.#parts.exchange.beat();
    on.status();
    on.beat();
  }

  // ---- who leads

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

  // ---- the end

  /** Nothing goes in any more, and everything that waits is answered. */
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

  /** The others are left at once: to them a leader that fails is one that is gone. */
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
