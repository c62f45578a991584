/**
 * Replicated client sessions (Raft §8, dissertation §6.3). A duplicate command is applied once and gets the
 * original result. A leader change can reorder a session's commands, so a window of results is kept rather
 * than only the last sequence number.
 */
import { canonical } from '#shared/domain/canonical.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { type DigestItem, createDigestItem, type DigestSink } from './digest.ts';
import type { LogResult } from './envelope.ts';

/**
 * A command's result, a reused idempotency key, or `unknown` if this copy was skipped and no earlier result
 * is stored.
 */
export type Outcome =
  | Readonly<{ kind: 'answered'; answer: LogResult }>
  | Readonly<{ kind: 'keyReused' }>
  | Readonly<{ kind: 'unknown' }>;

/** Maximum number of results kept per session. */
export const WINDOW = 1_024;
/** Maximum number of sessions. The least recently used is evicted first. */
export const MAX_SESSIONS = 256;
/** Log age after which keys and unused sessions expire (24 h). */
export const EXPIRY_AGE = DAY_MS;
/** Last use is recorded coarsely, to avoid an update per command. */
const LAST_USE_RESOLUTION_MS = 60_000;

export type SessionRecord = Readonly<{
  id: string;
  node: string;
  low: number;
  usedAge: number;
  answers: readonly (readonly [seq: number, outcome: Outcome])[];
}>;

type Session = {
  node: string;
  low: number;
  usedAge: number;
  item: DigestItem;
  answers: Map<number, StoredOutcome>;
};

const header = (id: string, node: string, low: number, usedAge: number) =>
  JSON.stringify(['session', id, node, low, usedAge]);
const item = (id: string, seq: number, outcome: Outcome) => canonical(['answer', id, seq, outcome]);

/** Digest texts of a session and its results. */
export function* sessionItems(record: SessionRecord): Generator<string> {
  yield header(record.id, record.node, record.low, record.usedAge);
  for (const [seq, outcome] of record.answers) yield item(record.id, seq, outcome);
}

class StoredOutcome implements DigestItem {
  hash: string | null = null;
  slot = 0;
  readonly session: string;
  readonly seq: number;
  readonly outcome: Outcome;

  constructor(session: string, seq: number, outcome: Outcome) {
    this.session = session;
    this.seq = seq;
    this.outcome = outcome;
  }
  text(): string {
    return item(this.session, this.seq, this.outcome);
  }
}

export class Sessions {
  readonly #sessions = new Map<string, Session>();
  readonly #items: DigestSink;

  constructor(items: DigestSink) {
    this.#items = items;
  }

  has(id: string): boolean {
    return this.#sessions.has(id);
  }

  /** The node that owns the session. */
  nodeOf(id: string): string | null {
    return this.#sessions.get(id)?.node ?? null;
  }

  /** Opens a session, ending the node's earlier sessions and any expired ones. Idempotent. */
  open(id: string, node: string, age: number): void {
    if (this.#sessions.has(id)) return;
    for (const [other, session] of this.#sessions) {
      if (session.node === node || session.usedAge < age - EXPIRY_AGE) this.#end(other, session);
    }
    if (this.#sessions.size >= MAX_SESSIONS) this.#endLeastRecentlyUsed();
    const item = this.#header(id, node, 1, age);
    this.#sessions.set(id, { node, low: 1, usedAge: age, item, answers: new Map() });
  }

  /**
   * Runs `apply` once per sequence number and returns the stored outcome for duplicates. Returns `unknown`
   * without applying if the session is unknown or `seq` is below its window.
   */
  applyOnce(id: string, seq: number, low: number, age: number, apply: () => Outcome): Outcome {
    const session = this.#sessions.get(id);
    if (session === undefined) return { kind: 'unknown' };
    this.#touch(id, session, Math.max(session.low, low), age);
    if (seq < session.low) return { kind: 'unknown' };
    const first = session.answers.get(seq);
    if (first !== undefined) return first.outcome;
    const outcome = apply();
    this.#store(id, session, seq, outcome);
    if (session.answers.size > WINDOW) this.#touch(id, session, Math.min(...session.answers.keys()) + 1, age);
    return outcome;
  }

  records(): SessionRecord[] {
    return [...this.#sessions].map(([id, { node, low, usedAge, answers }]) => ({
      id,
      node,
      low,
      usedAge,
      answers: Array.from(answers, ([seq, { outcome }]) => [seq, outcome] as const),
    }));
  }

  /** Restores a session from a snapshot. */
  restore({ id, node, low, usedAge, answers }: SessionRecord): void {
    const item = this.#header(id, node, low, usedAge);
    const session: Session = { node, low, usedAge, item, answers: new Map() };
    this.#sessions.set(id, session);
    for (const [seq, outcome] of answers) this.#store(id, session, seq, outcome);
  }

  #store(id: string, session: Session, seq: number, outcome: Outcome): void {
    const stored = new StoredOutcome(id, seq, outcome);
    this.#items.add(stored);
    session.answers.set(seq, stored);
  }

  #header(id: string, node: string, low: number, usedAge: number): DigestItem {
    const item = createDigestItem(() => header(id, node, low, usedAge));
    this.#items.add(item);
    return item;
  }

  #touch(id: string, session: Session, low: number, age: number): void {
    const used = age - session.usedAge >= LAST_USE_RESOLUTION_MS ? age : session.usedAge;
    if (low === session.low && used === session.usedAge) return;
    this.#dropBelow(session, low);
    session.low = low;
    session.usedAge = used;
    this.#items.remove(session.item);
    session.item = this.#header(id, session.node, low, used);
  }

  /** Drops results below `low`, iterating over the gap or the stored results, whichever is smaller. */
  #dropBelow(session: Session, low: number): void {
    const drop = (seq: number) => {
      const stored = session.answers.get(seq);
      if (stored === undefined) return;
      session.answers.delete(seq);
      this.#items.remove(stored);
    };
    if (low - session.low <= session.answers.size) for (let seq = session.low; seq < low; seq++) drop(seq);
    else for (const seq of [...session.answers.keys()]) if (seq < low) drop(seq);
  }

  #end(id: string, session: Session): void {
    this.#items.remove(session.item);
    for (const stored of session.answers.values()) this.#items.remove(stored);
    this.#sessions.delete(id);
  }

  #endLeastRecentlyUsed(): void {
    let oldest: [string, Session] | undefined;
    for (const entry of this.#sessions) if (!oldest || entry[1].usedAge < oldest[1].usedAge) oldest = entry;
    if (oldest) this.#end(...oldest);
  }
}
