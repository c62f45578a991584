/**
 * Holds this node's pending writes and reads and routes them to the leader. Sends only to a reachable leader
 * with a quorum, so a request that times out unsent was definitely not applied.
 */
import { type AnswerTo, type LogInput, short } from './envelope.ts';
import type { Links } from '../links/types.ts';
import type { Index, NodeId } from '../raft/types.ts';
import { OwnSession } from './own-session.ts';
import type { Proposals } from './proposals.ts';
import { Reads } from './reads.ts';
import type { Outcome } from './sessions.ts';
import { type By, type LogSeen, Submissions, type WriteMeters } from './submissions.ts';
import { type Forwarded, inMessages, runOf, type WireMessage } from './wire.ts';

export type OutboxOptions = Readonly<{
  id: NodeId;
  boot: string;
  links: Pick<Links<WireMessage>, 'send'>;
  proposals: Proposals;
  /** Monotonic ms. */
  now: () => number;
  /** Returns the leader if it is reachable. If this node leads, it must also reach a quorum. */
  leaderInReach: () => NodeId | null;
  /** Whether writes are currently allowed. */
  mayWrite: () => boolean;
  /** Whether a session is open in the locally applied state. */
  hasSession: (id: string) => boolean;
  log: () => LogSeen;
  /** Requests a read index from the core. */
  askRead: (ref: number) => void;
  /** Interval in ms between requests to open the session. */
  openEvery: number;
  meters: WriteMeters;
}>;

export class Outbox {
  readonly reads = new Reads();
  readonly #options: OutboxOptions;
  readonly #submissions: Submissions;
  readonly #session: OwnSession;
  #scheduled = false;
  #stopped = false;

  constructor(options: OutboxOptions) {
    this.#options = options;
    this.#submissions = new Submissions(options.meters);
    this.#session = new OwnSession(`${options.id}:${options.boot}`);
  }

  submit<C extends LogInput>(command: C, by: By): Promise<AnswerTo<C>> {
    const answer = this.#submissions.add(command, by, this.#options.now());
    this.schedule();
    // The result type matches the command type, but the shared session table erases it.
    return answer as Promise<AnswerTo<C>>;
  }

  barrier(): Promise<void> {
    const done = this.reads.add(this.#options.now());
    this.schedule();
    return done;
  }

  /** Number of commands awaiting a result. */
  get waiting(): number {
    return this.#submissions.size;
  }

  /** Whether the session belongs to this boot. */
  isOwn(session: string): boolean {
    return session === this.#session.id;
  }

  /** Handles the outcome of a locally applied command. */
  outcome(session: string, seq: number, outcome: Outcome): void {
    if (session === this.#session.id) this.#submissions.applied(seq, outcome, this.#options.now());
  }

  /** Handles attempts that the recipient did not append. */
  refused(session: string, writes: readonly Readonly<{ seq: number; attempt: number }>[]): void {
    if (session !== this.#session.id) return;
    for (const { seq, attempt } of writes) this.#submissions.refused(seq, attempt);
  }

  /** Called when entries up to `index` have been applied locally. */
  applied(index: Index): void {
    this.reads.applied(index);
    this.schedule();
  }

  /** Resends pending writes, because a snapshot may have skipped over their results. */
  replaced(): void {
    this.#submissions.sendAgain();
    this.schedule();
  }

  leaderChanged(another: boolean): void {
    if (another) this.#submissions.sendAgain();
    this.#session.leaderChanged();
    this.schedule();
  }

  /**
   * Expires overdue requests and sends those that are due.
   * @param reason describes why no leader is available
   */
  tick(why: () => string): void {
    const now = this.#options.now();
    this.#submissions.expire(now, why);
    this.reads.expire(now, why);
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
    this.#submissions.stop();
    this.reads.stop();
  }

  #flush(): void {
    if (this.#stopped) return;
    const session = this.#session.look(this.#options.hasSession);
    if (session === 'ended') this.#submissions.sessionEnded();
    // Fast path for idle ticks.
    if (session === 'open' && this.#submissions.size === 0 && !this.reads.isAsking) return;
    const leader = this.#options.leaderInReach();
    if (leader === null) return;
    const now = this.#options.now();
    const ref = this.reads.due(now);
    if (ref !== null) this.#options.askRead(ref);
    if (!this.#options.mayWrite()) return;
    if (session === 'open') this.#sendWrites(leader, now);
    else if (this.#session.due(now, this.#options.openEvery)) this.#openSession(leader);
  }

  #openSession(leader: NodeId): void {
    const { id, links, proposals } = this.#options;
    const session = this.#session.id;
    if (leader === id) proposals.add([{ type: 'open', node: id, session }]);
    else links.send(leader, { type: 'open', session });
  }

  #sendWrites(leader: NodeId, now: number): void {
    const { id, links, proposals, log } = this.#options;
    const session = this.#session.id;
    for (const writes of inMessages(this.#submissions.due(now, log))) {
      if (leader !== id) links.send(leader, { type: 'forward', session, writes: writes.map(shortened) });
      else
        proposals.add(
          writes.map((write) => runOf(session, write)),
          () => this.refused(session, writes),
        );
    }
  }
}

const shortened = (write: Forwarded): Forwarded => ({ ...write, command: short(write.command) });
