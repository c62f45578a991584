/**
 * The writes that this node has under way. Each has a sequence number in the node's session, is sent to
 * whoever leads, sent again to the next leader, and is answered when the entry is applied here: so
 * it is applied once, however often it was sent.
 */
import type { Index } from '../raft/types.ts';
import type { LogAnswer, LogInput } from './envelope.ts';
import { KeyUsedOtherwise, NotApplied, OutcomeUnknown } from './errors.ts';
import { type Meters, NO_METERS } from './meters.ts';
import { type Outcome, WINDOW } from './sessions.ts';
import type { Forwarded } from './wire.ts';

/** A write that no leader took within this time is refused. */
const TAKE_MS = 2_000;
/** A write that a leader may have taken is given up, outcome unknown, after this time. */
const OUTCOME_MS = 5_000;
/** A sending that is not in the log after this time is repeated: the link may have dropped it. */
const RESEND_MS = 1_000;

/**
 * A batch is refused that would bring a window to more commands than this. Its answer has an id for each, and all answers of a
 * session are one line of a snapshot, which must not outgrow `MAX_LINE_BYTES` (`storage/snapshot-file.ts`).
 */
export const MAX_COMMANDS = 16_000;

/**
 * Of those so many are sent at a time, and a batch that begins among them: what the shop does well within `OUTCOME_MS`, also if
 * several workstations send as much. Further batches wait here, where they can still be refused for certain. Single commands
 * are held back by neither bound, only by `WINDOW`: people at their screens do not queue behind a script.
 */
export const MAX_SENT = 2_000;

const TOO_MANY = 'too many changes are under way on this workstation; try again';

/** How far the log is applied here, and where it ends as far as this node knows. */
export type LogSeen = Readonly<{ applied: Index; last: Index }>;

export type WriteMeters = Pick<Meters, 'answered' | 'failed'>;

/** Under which key, and in whose name. */
export type By = Readonly<{ key?: string | undefined; operator?: string | undefined }>;

type Pending = {
  readonly seq: number;
  readonly key: string | undefined;
  readonly operator: string | undefined;
  readonly command: LogInput;
  /** How many commands it has, and how many were taken in before it. */
  readonly commands: number;
  readonly before: number;
  readonly since: number;
  readonly resolve: (answer: LogAnswer) => void;
  readonly reject: (error: Error) => void;
  /** Sendings so far. */
  attempts: number;
  /** Those of them that were not refused: while there is none, nothing is appended or still can be. */
  readonly open: Set<number>;
  /** When it was last sent to the leader of now; null when it has to be sent. */
  sentAt: number | null;
  /** Where the log ended `RESEND_MS` after that: unless it was lost, it lies up to there. Null before that time. */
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

  /** Takes a write in; it is sent with the next `due`. @param now monotonic ms */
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

  /** The lowest sequence number without an answer. */
  #low(): number {
    for (const seq of this.#pending.keys()) return seq;
    return this.#next;
  }

  /** The writes to be sent now; they count as sent. @param log asked only where one has waited for long */
  due(now: number, log: () => LogSeen): Forwarded[] {
    const low = this.#low();
    const writes: Forwarded[] = [];
    let ahead = 0;
    for (const pending of this.#pending.values()) {
      if (pending.commands > 1 && ahead >= MAX_SENT) continue;
      ahead += pending.commands;
      if (pending.sentAt !== null) {
        if (now - pending.sentAt < RESEND_MS) continue;
        // Time alone does not tell that it was lost: in a shop that is overloaded everything is late, and each copy would make it
        // later (congestion collapse, RFC 896). It was if the log is applied beyond where it would lie.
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

  /** What was sent may be lost, or its answer was not seen: everything is sent again. */
  sendAgain(): void {
    for (const pending of this.#pending.values()) pending.sentAt = null;
  }

  /**
   * That sending was not appended, for certain. A copy of it that is still under way does not exist: each
   * sending has a number of its own, and links deliver a message once at most.
   */
  refused(seq: number, attempt: number): void {
    const pending = this.#pending.get(seq);
    if (pending === undefined || !pending.open.delete(attempt)) return;
    // Sent again on the next tick at the earliest, or to the next leader.
    if (attempt === pending.attempts) pending.sentAt = null;
  }

  /** An entry of this session was applied here. @param now as for `add` */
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

  /** The session ended: its answers are gone. What was never appended can go into the next one. */
  sessionEnded(): void {
    for (const pending of this.#pending.values()) {
      if (pending.open.size === 0) continue;
      this.#give(pending, new OutcomeUnknown('it is not known whether the change was made'));
    }
  }

  /** Gives up what waited too long. @param reason why no leader takes writes, in words */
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

  /** The node stops: nothing is answered any more. */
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
