/**
 * This node's in-flight writes. Each has a sequence number in the node's session, so it can be resent to any
 * leader and is still applied only once. A write completes when its entry is applied locally.
 */
import type { Index } from '../raft/types.ts';
import type { LogAnswer, LogInput } from './envelope.ts';
import { KeyUsedOtherwise, NotApplied, OutcomeUnknown } from './errors.ts';
import { type Meters, NO_METERS } from './meters.ts';
import { type Outcome, WINDOW } from './sessions.ts';
import type { Forwarded } from './wire.ts';

/** A write that no leader has accepted by then fails as not applied. */
const TAKE_MS = 2_000;
/** A write that a leader may have accepted fails with an unknown outcome after this time. */
const OUTCOME_MS = 5_000;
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

const TOO_MANY = 'too many changes are under way on this workstation; try again';

/** The locally applied index and the last known log index. */
export type LogSeen = Readonly<{ applied: Index; last: Index }>;

export type WriteMeters = Pick<Meters, 'answered' | 'failed'>;

/** The idempotency key and operator of a write. */
export type By = Readonly<{ key?: string | undefined; operator?: string | undefined }>;

type Pending = {
  readonly seq: number;
  readonly key: string | undefined;
  readonly operator: string | undefined;
  readonly command: LogInput;
  /** Number of commands in this write. `before` counts those in all earlier writes. */
  readonly commands: number;
  readonly before: number;
  readonly since: number;
  readonly resolve: (answer: LogAnswer) => void;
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
  within: Index | null;
};

export class Submissions {
  readonly #pending = new Map<number, Pending>();
  readonly #meters: WriteMeters;
  #next = 1;
  #commands = 0;

  constructor(meters: WriteMeters = NO_METERS) {
    this.#meters = meters;
  }

  get size(): number {
    return this.#pending.size;
  }

  /**
   * Queues a write for the next `due` call.
   * @param now monotonic ms
   */
  add(command: LogInput, by: By, now: number): Promise<LogAnswer> {
    const low = this.#low();
    const before = this.#commands;
    const commands = command.type === 'batch' ? command.commands.length : 1;
    const after = before + commands;
    const inWindow = after - (this.#pending.get(low)?.before ?? before);
    if (this.#next - low >= WINDOW || (commands > 1 && inWindow > MAX_COMMANDS)) {
      this.#meters.failed('unavailable');
      return Promise.reject(new NotApplied(TOO_MANY));
    }
    this.#commands = after;
    return new Promise((resolve, reject) => {
      const seq = this.#next++;
      this.#pending.set(seq, {
        seq,
        key: by.key,
        operator: by.operator,
        command,
        commands,
        before,
        since: now,
        resolve,
        reject,
        attempts: 0,
        open: new Set(),
        sentAt: null,
        within: null,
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
  due(now: number, log: () => LogSeen): Forwarded[] {
    const low = this.#low();
    const writes: Forwarded[] = [];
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
        pending.within = Math.min(pending.within ?? last, last);
        if (applied < pending.within) continue;
      }
      pending.sentAt = now;
      pending.within = null;
      pending.attempts++;
      pending.open.add(pending.attempts);
      const { seq, key, operator, command, attempts: attempt } = pending;
      writes.push({ seq, attempt, low, command, key, operator: operator === '' ? undefined : operator });
    }
    return writes;
  }

  /** Marks all writes for resending, because an attempt or its result may have been lost. */
  sendAgain(): void {
    for (const pending of this.#pending.values()) pending.sentAt = null;
  }

  /**
   * Records that an attempt was definitely not appended. No copy can still be in flight: attempts are
   * numbered and the transport delivers at most once.
   */
  refused(seq: number, attempt: number): void {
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
    if (outcome.kind !== 'unknown') this.#meters.answered(now - pending.since);
    switch (outcome.kind) {
      case 'answered':
        this.#pending.delete(seq);
        return pending.resolve(outcome.answer);
      case 'keyReused':
        return this.#give(pending, new KeyUsedOtherwise('this Idempotency-Key was used for another change'));
      case 'unknown':
        return this.#give(pending, new OutcomeUnknown('it is not known whether the change was made'));
    }
  }

  /** Fails writes whose results ended with the session. Those never appended carry over to the next one. */
  sessionEnded(): void {
    for (const pending of this.#pending.values()) {
      if (pending.open.size === 0) continue;
      this.#give(pending, new OutcomeUnknown('it is not known whether the change was made'));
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
      if (pending.open.size === 0 && waited >= TAKE_MS) {
        this.#give(pending, new NotApplied(sent >= MAX_SENT ? TOO_MANY : reason()));
      } else if (waited >= OUTCOME_MS) {
        this.#give(
          pending,
          new OutcomeUnknown(
            'this workstation saw no confirmation in time; the change may be made all the same',
          ),
        );
      } else if (waited < TAKE_MS) return;
    }
  }

  /** Rejects all pending writes at shutdown. */
  stop(): void {
    for (const pending of this.#pending.values()) {
      const error =
        pending.open.size === 0
          ? new NotApplied('this workstation is shutting down')
          : new OutcomeUnknown('this workstation shut down before the change was confirmed');
      this.#give(pending, error);
    }
  }

  #give(pending: Pending, error: Error): void {
    this.#pending.delete(pending.seq);
    if (error instanceof NotApplied) this.#meters.failed('unavailable');
    if (error instanceof OutcomeUnknown) this.#meters.failed('unknown');
    pending.reject(error);
  }
}
