/**
 * Tracks what is on disk and which messages are waiting for it. Nothing is acknowledged, voted or counted
 * before it is durable (Raft §5, fig. 2: "updated on stable storage before responding to RPCs"). Writes are
 * numbered and complete in order; each records the log's last index.
 */
import { invariant } from './invariant.ts';
import type { Index, Message, NodeId } from './types.ts';

export type Outgoing = Readonly<{ to: NodeId; message: Message }>;

type PendingWrite = {
  readonly write: number;
  lastIndexAfter: Index;
  readonly held: Outgoing[];
  /** Tick at which the write was requested. */
  readonly since: number;
};

export class Durability {
  #stable: Index;
  #lastWrite = 0;
  /** Ticks since the start. */
  #now = 0;
  /** Tick at which a write last completed. */
  #persistedAt = 0;
  #pending: PendingWrite[] = [];
  /** First index changed since the last write; null if the log is unchanged. */
  #changedFrom: Index | null = null;
  #changed = false;
  #held: Outgoing[] = [];

  constructor(stable: Index) {
    this.#stable = stable;
  }

  /** Highest index of the current log that is on disk. */
  get stable(): Index {
    return this.#stable;
  }

  /** Age in ticks of the oldest pending write; 0 if there is none. */
  get waitedTicks(): number {
    return this.#now - (this.#pending[0]?.since ?? this.#now);
  }

  /** The part of `waitedTicks` in which no write completed. Tells a stalled disk from a slow one. */
  get stalledTicks(): number {
    return Math.min(this.waitedTicks, this.#now - this.#persistedAt);
  }

  tick(): void {
    this.#now += 1;
  }

  /** Call when the term or vote changes, or to persist the commit index. */
  hardStateChanged(): void {
    this.#changed = true;
  }

  appendedFrom(index: Index): void {
    this.#changed = true;
    this.#changedFrom = Math.min(this.#changedFrom ?? index, index);
  }

  /**
   * Call when entries from `index` on are truncated. A pending write may still contain them, and its
   * completion must not mark their replacements as stable (ABA problem).
   */
  truncatedFrom(index: Index): void {
    this.appendedFrom(index);
    this.#stable = Math.min(this.#stable, index - 1);
    for (const write of this.#pending) write.lastIndexAfter = Math.min(write.lastIndexAfter, index - 1);
  }

  /** A durable snapshot covers everything up to `index`. */
  covered(index: Index): void {
    this.#stable = Math.max(this.#stable, index);
  }

  /** Call when a snapshot ending at `index` replaces the log. */
  replaced(index: Index): void {
    this.#changedFrom = null;
    this.truncatedFrom(index + 1);
    this.covered(index);
  }

  /** Holds a message until all changes so far are durable. */
  hold(to: NodeId, message: Message): void {
    enqueue(this.#held, to, message);
  }

  /** Whether a message of this type is waiting for a pending write. */
  holds(type: Message['type']): boolean {
    return this.#pending.some(({ held }) => held.some(({ message }) => message.type === type));
  }

  /**
   * Ends a step. Returns the write to issue, if any, and the messages that can be sent now. `firstIndex` is
   * `lastIndex + 1` if only the hard state changed.
   * @param lastIndex the log's current last index
   */
  finishStep(lastIndex: Index): Readonly<{
    write: Readonly<{ write: number; firstIndex: Index }> | null;
    free: readonly Outgoing[];
  }> {
    const held = this.#held;
    this.#held = [];
    if (!this.#changed) {
      const last = this.#pending.at(-1);
      if (last === undefined) return { write: null, free: held };
      for (const { to, message } of held) enqueue(last.held, to, message);
      return { write: null, free: [] };
    }
    const firstIndex = this.#changedFrom ?? lastIndex + 1;
    this.#changed = false;
    this.#changedFrom = null;
    this.#lastWrite += 1;
    this.#pending.push({ write: this.#lastWrite, lastIndexAfter: lastIndex, held, since: this.#now });
    return { write: { write: this.#lastWrite, firstIndex }, free: [] };
  }

  /** Marks all writes up to `write` as durable and returns the messages held for them. */
  persisted(write: number): readonly Outgoing[] {
    invariant(write <= this.#lastWrite, `write ${write} was never requested`);
    const done = this.#pending.filter((pending) => pending.write <= write);
    this.#pending = this.#pending.slice(done.length);
    if (done.length > 0) this.#persistedAt = this.#now;
    for (const { lastIndexAfter } of done) this.#stable = Math.max(this.#stable, lastIndexAfter);
    const free: Outgoing[] = [];
    for (const { held } of done) for (const { to, message } of held) enqueue(free, to, message);
    return free;
  }
}

/** Coalesces consecutive acknowledgements into the highest, so that they do not pile up under load. */
function enqueue(held: Outgoing[], to: NodeId, message: Message): void {
  const last = held.at(-1);
  if (
    message.type === 'appendReply' &&
    last?.message.type === 'appendReply' &&
    last.to === to &&
    last.message.term === message.term
  ) {
    if (last.message.match < message.match) held.splice(-1, 1, { to, message });
  } else held.push({ to, message });
}
