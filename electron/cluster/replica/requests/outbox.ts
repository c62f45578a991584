/**
 * Holds this node's pending writes and reads and routes them to the leader. Sends only to a reachable leader
 * with a quorum, so a request that times out unsent was definitely not applied.
 */
import { type ResultFor, type LogInput, compactCommand } from '../state-machine/envelope.ts';
import type { Transport } from '../../transport/types.ts';
import type { Index, NodeId } from '../../raft/types.ts';
import { LocalSession } from './local-session.ts';
import type { ProposalBatcher } from './proposal-batcher.ts';
import { PendingReads } from './pending-reads.ts';
import type { Outcome } from '../state-machine/sessions.ts';
import { type WriteContext, type LogPosition, PendingWrites, type WriteMetrics } from './pending-writes.ts';
import { type ForwardedWrite, splitIntoMessages, toProposal, type WireMessage } from '../wire.ts';

export type OutboxOptions = Readonly<{
  id: NodeId;
  boot: string;
  transport: Pick<Transport<WireMessage>, 'send'>;
  proposals: ProposalBatcher;
  /** Monotonic ms. */
  now: () => number;
  /** Returns the leader if it is reachable. If this node leads, it must also reach a quorum. */
  reachableLeader: () => NodeId | null;
  /** Whether writes are currently allowed. */
  mayWrite: () => boolean;
  /** Whether a session is open in the locally applied state. */
  hasSession: (id: string) => boolean;
  log: () => LogPosition;
  /** Requests a read index from the core. */
  requestReadIndex: (ref: number) => void;
  /** Interval in ms between requests to open the session. */
  openRetryMs: number;
  metrics: WriteMetrics;
}>;

export class Outbox {
  readonly reads = new PendingReads();
  readonly #options: OutboxOptions;
  readonly #writes: PendingWrites;
  readonly #session: LocalSession;
  #scheduled = false;
  #stopped = false;

  constructor(options: OutboxOptions) {
    this.#options = options;
    this.#writes = new PendingWrites(options.metrics);
    this.#session = new LocalSession(`${options.id}:${options.boot}`);
  }

  submit<C extends LogInput>(command: C, context: WriteContext): Promise<ResultFor<C>> {
    const result = this.#writes.add(command, context, this.#options.now());
    this.schedule();
    // The result type matches the command type, but the shared session table erases it.
    return result as Promise<ResultFor<C>>;
  }

  barrier(): Promise<void> {
    const done = this.reads.add(this.#options.now());
    this.schedule();
    return done;
  }

  /** Number of commands awaiting a result. */
  get waiting(): number {
    return this.#writes.size;
  }

  /** Whether the session belongs to this boot. */
  isOwnSession(session: string): boolean {
    return session === this.#session.id;
  }

  /** Handles the outcome of a locally applied command. */
  outcome(session: string, seq: number, outcome: Outcome): void {
    if (session === this.#session.id) this.#writes.applied(seq, outcome, this.#options.now());
  }

  /** Handles attempts that the recipient did not append. */
  onRejected(session: string, writes: readonly Readonly<{ seq: number; attempt: number }>[]): void {
    if (session !== this.#session.id) return;
    for (const { seq, attempt } of writes) this.#writes.onRejected(seq, attempt);
  }

  /** Called when entries up to `index` have been applied locally. */
  applied(index: Index): void {
    this.reads.applied(index);
    this.schedule();
  }

  /** Resends pending writes, because a snapshot may have skipped over their results. */
  onSnapshotInstalled(): void {
    this.#writes.resendAll();
    this.schedule();
  }

  leaderChanged(changed: boolean): void {
    if (changed) this.#writes.resendAll();
    this.#session.leaderChanged();
    this.schedule();
  }

  /**
   * Expires overdue requests and sends those that are due.
   * @param reason describes why no leader is available
   */
  tick(reason: () => string): void {
    const now = this.#options.now();
    this.#writes.expire(now, reason);
    this.reads.expire(now, reason);
    this.#flush();
  }

  /** Flushes on the next event loop turn, batching everything submitted until then. */
  schedule(): void {
    if (this.#scheduled || this.#stopped) return;
    this.#scheduled = true;
    setImmediate(() => {
      this.#scheduled = false;
      this.#flush();
    });
  }

  /** Rejects all pending requests. */
  stop(): void {
    this.#stopped = true;
    this.#writes.stop();
    this.reads.stop();
  }

  #flush(): void {
    if (this.#stopped) return;
    const session = this.#session.poll(this.#options.hasSession);
    if (session === 'ended') this.#writes.sessionEnded();
    // Fast path for idle ticks.
    if (session === 'open' && this.#writes.size === 0 && !this.reads.hasUnsent) return;
    const leader = this.#options.reachableLeader();
    if (leader === null) return;
    const now = this.#options.now();
    const ref = this.reads.takeDue(now);
    if (ref !== null) this.#options.requestReadIndex(ref);
    if (!this.#options.mayWrite()) return;
    if (session === 'open') this.#sendWrites(leader, now);
    else if (this.#session.due(now, this.#options.openRetryMs)) this.#openSession(leader);
  }

  #openSession(leader: NodeId): void {
    const { id, transport, proposals } = this.#options;
    const session = this.#session.id;
    if (leader === id) proposals.add([{ type: 'open', node: id, session }]);
    else transport.send(leader, { type: 'open', session });
  }

  #sendWrites(leader: NodeId, now: number): void {
    const { id, transport, proposals, log } = this.#options;
    const session = this.#session.id;
    for (const writes of splitIntoMessages(this.#writes.takeDue(now, log))) {
      if (leader !== id)
        transport.send(leader, { type: 'forward', session, writes: writes.map(compactWrite) });
      else
        proposals.add(
          writes.map((write) => toProposal(session, write)),
          () => this.onRejected(session, writes),
        );
    }
  }
}

const compactWrite = (write: ForwardedWrite): ForwardedWrite => ({
  ...write,
  command: compactCommand(write.command),
});
