/**
 * This node's in-flight writes. Each has a sequence number in the node's session, so it can be resent to any
 * leader and is still applied only once. A write completes when its entry is applied locally.
 */
import type { Index } from '../../raft/types.ts';
import type { LogResult, LogInput } from '../state-machine/envelope.ts';
import { KeyReusedError, NotApplied, OutcomeUnknown } from '../errors.ts';
import { type ReplicaMetrics, NO_METRICS } from '../metrics.ts';
import { type Outcome, WINDOW } from '../state-machine/sessions.ts';
import type { ForwardedWrite } from '../wire.ts';
import type { Author, Principal } from '#shared/domain/access/permissions.ts';

/** A write that no leader has accepted by then fails as not applied. */
const ACCEPT_TIMEOUT_MS = 2_000;
/** A write that a leader may have accepted fails with an unknown outcome after this time. */
const OUTCOME_TIMEOUT_MS = 5_000;
/** An attempt that is not in the log by then is resent, since the transport may have dropped it. */
const RESEND_MS = 1_000;

/**
 * A batch is rejected if the window would exceed this many commands. Its result has one id per command, and
 * all of a session's results must fit in one snapshot line (`MAX_LINE_BYTES`).
 */
export const MAX_COMMANDS = 16_000;

/**
 * No further batch is sent once this many commands are in flight. The shop applies that many well within
 * `OUTCOME_TIMEOUT_MS`, even from several workstations, and held batches can still fail as not applied.
 * Single commands are limited only by `WINDOW`, so interactive users never queue behind a script.
 */
export const MAX_SENT = 2_000;

const OVERLOADED_MESSAGE = 'too many changes are pending on this workstation; try again';

/** The locally applied index and the last known log index. */
export type LogPosition = Readonly<{ applied: Index; last: Index }>;

export type WriteMetrics = Pick<ReplicaMetrics, 'recordWrite' | 'recordWriteFailure'>;

/** The idempotency key and author of a write. */
export type WriteContext = Author & Readonly<{ key?: string | undefined }>;

type Pending = {
  readonly seq: number;
  readonly key: string | undefined;
  readonly operator: string | undefined;
  readonly principal: Principal | undefined;
  readonly command: LogInput;
  /** Number of commands in this write. `before` counts those in all earlier writes. */
  readonly commands: number;
  readonly before: number;
  readonly since: number;
  readonly resolve: (result: LogResult) => void;
  readonly reject: (error: Error) => void;
  /** Number of times it was sent. */
  attempts: number;
  /** Attempts that were not rejected. If empty, the write is not in the log and cannot get there. */
  readonly open: Set<number>;
  /** When it was last sent to the current leader, or null if it needs sending. */
  sentAt: number | null;
  /**
   * The last log index `RESEND_MS` after sending; null until then. Unless lost, the write is at or before
   * this index.
   */
  expectedByIndex: Index | null;
};

export class PendingWrites {
  readonly #pending = new Map<number, Pending>();
  readonly #metrics: WriteMetrics;
  #next = 1;
  #commands = 0;

  constructor(metrics: WriteMetrics = NO_METRICS) {
    this.#metrics = metrics;
  }

  get size(): number {
    return this.#pending.size;
  }

  /**
   * Queues a write for the next `due` call.
   * @param now monotonic ms
   */
  add(command: LogInput, context: WriteContext, now: number): Promise<LogResult> {
    const low = this.#low();
    const before = this.#commands;
    const commands = command.type === 'batch' ? command.commands.length : 1;
    const after = before + commands;
    const inWindow = after - (this.#pending.get(low)?.before ?? before);
    if (this.#next - low >= WINDOW || (commands > 1 && inWindow > MAX_COMMANDS)) {
      this.#metrics.recordWriteFailure('unavailable');
      return Promise.reject(new NotApplied(OVERLOADED_MESSAGE));
    }
    this.#commands = after;
    return new Promise((resolve, reject) => {
      const seq = this.#next++;
      this.#pending.set(seq, {
        seq,
        key: context.key,
        operator: context.operator,
        principal: context.principal,
        command,
        commands,
        before,
        since: now,
        resolve,
        reject,
        attempts: 0,
        open: new Set(),
        sentAt: null,
        expectedByIndex: null,
      });
    });
  }

  /** The lowest sequence number still awaiting a result. */
  #low(): number {
    for (const seq of this.#pending.keys()) return seq;
    return this.#next;
  }

  /**
   * Returns the writes to send now and marks them as sent.
   * @param log called only for overdue writes
   */
  takeDue(now: number, log: () => LogPosition): ForwardedWrite[] {
    const low = this.#low();
    const writes: ForwardedWrite[] = [];
    let ahead = 0;
    for (const pending of this.#pending.values()) {
      if (pending.commands > 1 && ahead >= MAX_SENT) continue;
      ahead += pending.commands;
      if (pending.sentAt !== null) {
        if (now - pending.sentAt < RESEND_MS) continue;
        // A timeout alone does not prove loss: under overload everything is late, and resending makes it
        // worse (congestion collapse, RFC 896). Resend only once the log is applied past where the write
        // would be.
        const { applied, last } = log();
        pending.expectedByIndex = Math.min(pending.expectedByIndex ?? last, last);
        if (applied < pending.expectedByIndex) continue;
      }
      pending.sentAt = now;
      pending.expectedByIndex = null;
      pending.attempts++;
      pending.open.add(pending.attempts);
      const { seq, key, operator, principal, command, attempts: attempt } = pending;
      writes.push({
        seq,
        attempt,
        low,
        command,
        key,
        principal,
        operator: operator === '' ? undefined : operator,
      });
    }
    return writes;
  }

  /** Marks all writes for resending, because an attempt or its result may have been lost. */
  resendAll(): void {
    for (const pending of this.#pending.values()) pending.sentAt = null;
  }

  /**
   * Records that an attempt was definitely not appended. No copy can still be in flight: attempts are
   * numbered and the transport delivers at most once.
   */
  onRejected(seq: number, attempt: number): void {
    const pending = this.#pending.get(seq);
    if (pending === undefined || !pending.open.delete(attempt)) return;
    // Sent again on the next tick at the earliest, or to the next leader.
    if (attempt === pending.attempts) pending.sentAt = null;
  }

  /**
   * Settles a write whose entry was applied locally.
   * @param now monotonic ms
   */
  applied(seq: number, outcome: Outcome, now: number): void {
    const pending = this.#pending.get(seq);
    if (pending === undefined) return;
    if (outcome.kind !== 'unknown') this.#metrics.recordWrite(now - pending.since);
    switch (outcome.kind) {
      case 'answered':
        this.#pending.delete(seq);
        return pending.resolve(outcome.answer);
      case 'keyReused':
        return this.#reject(
          pending,
          new KeyReusedError('this Idempotency-Key was already used for a different change'),
        );
      case 'unknown':
        return this.#reject(pending, new OutcomeUnknown('the change may or may not have been applied'));
    }
  }

  /** Fails writes whose results ended with the session. Those never appended carry over to the next one. */
  sessionEnded(): void {
    for (const pending of this.#pending.values()) {
      if (pending.open.size === 0) continue;
      this.#reject(pending, new OutcomeUnknown('the change may or may not have been applied'));
    }
  }

  /**
   * Rejects writes that have timed out.
   * @param reason describes why no leader accepts writes
   */
  expire(now: number, reason: () => string): void {
    let sent = 0;
    for (const pending of this.#pending.values()) {
      const waited = now - pending.since;
      if (pending.open.size > 0) sent += pending.commands;
      if (pending.open.size === 0 && waited >= ACCEPT_TIMEOUT_MS) {
        this.#reject(pending, new NotApplied(sent >= MAX_SENT ? OVERLOADED_MESSAGE : reason()));
      } else if (waited >= OUTCOME_TIMEOUT_MS) {
        this.#reject(
          pending,
          new OutcomeUnknown('timed out waiting for confirmation; the change may still be applied'),
        );
      } else if (waited < ACCEPT_TIMEOUT_MS) return;
    }
  }

  /** Rejects all pending writes at shutdown. */
  stop(): void {
    for (const pending of this.#pending.values()) {
      const error =
        pending.open.size === 0
          ? new NotApplied('this workstation is shutting down')
          : new OutcomeUnknown('this workstation shut down before the change was confirmed');
      this.#reject(pending, error);
    }
  }

  #reject(pending: Pending, error: Error): void {
    this.#pending.delete(pending.seq);
    if (error instanceof NotApplied) this.#metrics.recordWriteFailure('unavailable');
    if (error instanceof OutcomeUnknown) this.#metrics.recordWriteFailure('unknown');
    pending.reject(error);
  }
}
