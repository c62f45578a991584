/**
 * The in-memory log (Raft §5.3). Holds the entries after a base, which starts at index 0, term 0 and advances
 * with compaction (Raft §7). Entries up to `snapshot.index` may be retained for lagging followers.
 */
import { InvariantError, invariant } from './invariant.ts';
import type { Entry, Index, Provisional, SnapshotMeta, Term } from './types.ts';

/** Approximate size of an entry without its data, in memory and on the wire. */
const ENTRY_OVERHEAD_BYTES = 64;

/** Estimates an entry's size for use in limits, at one byte per UTF-16 code unit. */
export function entryBytes({ payload }: Entry): number {
  switch (payload.kind) {
    case 'noop':
      return ENTRY_OVERHEAD_BYTES;
    case 'command':
      return ENTRY_OVERHEAD_BYTES + payload.data.length;
    case 'configuration': {
      const { voters, outgoing, learners } = payload.configuration;
      const members = voters.length + outgoing.length + learners.length;
      return ENTRY_OVERHEAD_BYTES * (1 + members) + payload.data.length;
    }
  }
}

export class Log {
  #base: Pick<SnapshotMeta, 'index' | 'term' | 'provisional'>;
  #entries: Entry[] = [];
  #snapshot: SnapshotMeta | null;

  /**
   * @param entries contiguous entries. Those covered by the snapshot are skipped, as is a tail with a lower
   * term than the snapshot, which a crash during installation can leave behind.
   * @throws InvariantError if they are not contiguous
   */
  constructor(snapshot: SnapshotMeta | null, entries: readonly Entry[]) {
    this.#snapshot = snapshot;
    this.#base = snapshot ?? { index: 0, term: 0 };
    const tail = entries.filter((entry) => entry.index > this.#base.index);
    if ((tail[0]?.term ?? Infinity) >= this.#base.term) this.append(tail);
  }

  /** The newest durable snapshot. */
  get snapshot(): SnapshotMeta | null {
    return this.#snapshot;
  }
  /** The index just before the first entry in memory. Only its term is known. */
  get baseIndex(): Index {
    return this.#base.index;
  }
  /** Set while the base is a converted snapshot, which its index and term do not identify. */
  get conversion(): Provisional | undefined {
    return this.#base.provisional;
  }
  get firstIndex(): Index {
    return this.#base.index + 1;
  }
  get lastIndex(): Index {
    return this.#base.index + this.#entries.length;
  }
  get lastTerm(): Term {
    return this.#entries.at(-1)?.term ?? this.#base.term;
  }

  /** Returns null if the index is compacted or beyond the end. */
  termAt(index: Index): Term | null {
    if (index === this.#base.index) return this.#base.term;
    return this.#entries[index - this.firstIndex]?.term ?? null;
  }

  /** Entries `from` to `to`, inclusive. They must be in memory. */
  between(from: Index, to: Index): readonly Entry[] {
    invariant(from >= this.firstIndex && to <= this.lastIndex, `entries ${from} to ${to} are not in memory`);
    const entries: Entry[] = [];
    for (let index = from; index <= to; index++) entries.push(this.#at(index));
    return entries;
  }

  /** Entries starting at `from`, up to `maxBytes`, but at least one if any exist. */
  batchFrom(from: Index, maxBytes: number): readonly Entry[] {
    invariant(from >= this.firstIndex, `entry ${from} is not in memory`);
    const entries: Entry[] = [];
    for (let index = from, bytes = 0; index <= this.lastIndex; index++) {
      const entry = this.#at(index);
      bytes += entryBytes(entry);
      if (bytes > maxBytes && entries.length > 0) break;
      entries.push(entry);
    }
    return entries;
  }

  /**
   * The last index ≤ `index` whose term is ≤ `term`. A log ending in (index, term) cannot match this one
   * beyond it (fast backtracking, Raft §5.3). Returns an index below the base if that entry is compacted.
   */
  findConflictByTerm(index: Index, term: Term): Index {
    if (index < this.#base.index) return index;
    let low = this.#base.index - 1;
    let high = Math.min(index, this.lastIndex);
    // Terms never decrease along the log, so binary search works.
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.termAt(middle) ?? Infinity) <= term) low = middle;
      else high = middle - 1;
    }
    return Math.max(0, low);
  }

  /** @throws InvariantError unless the entries directly follow the last one */
  append(entries: readonly Entry[]): void {
    for (const entry of entries) {
      invariant(entry.index === this.lastIndex + 1, `entry ${entry.index} does not follow ${this.lastIndex}`);
      invariant(entry.term >= this.lastTerm, `entry ${entry.index} has a lower term than its predecessor`);
      this.#entries.push(entry);
    }
  }

  /** Drops this index and all after it. */
  truncateFrom(index: Index): void {
    invariant(index >= this.firstIndex, `cannot truncate at ${index}, first index is ${this.firstIndex}`);
    this.#entries.length = Math.min(this.#entries.length, index - this.firstIndex);
  }

  /** Records a newer snapshot and drops the entries up to `index`, which it must cover. */
  compact(snapshot: SnapshotMeta, index: Index): void {
    invariant(
      this.termAt(snapshot.index) === snapshot.term,
      `snapshot ${snapshot.index} does not match the log`,
    );
    invariant(index <= snapshot.index, `snapshot ${snapshot.index} does not cover ${index}`);
    this.#snapshot = snapshot;
    const term = this.termAt(index);
    invariant(term !== null, `no term at ${index}`);
    this.#entries.splice(0, index - this.#base.index);
    if (index > this.#base.index) this.#base = { index, term };
  }

  /** The lowest index such that the entries after it, up to `to`, are in memory and within both limits. */
  tailStart(to: Index, { entries, bytes }: Readonly<{ entries: number; bytes: number }>): Index {
    const lowest = Math.max(this.#base.index, to - entries);
    let index = to;
    for (let total = 0; index > lowest; index--) {
      total += entryBytes(this.#at(index));
      if (total > bytes) break;
    }
    return index;
  }

  /** Replaces the whole log with the snapshot. */
  reset(snapshot: SnapshotMeta): void {
    this.#snapshot = snapshot;
    this.#base = snapshot;
    this.#entries = [];
  }

  #at(index: Index): Entry {
    const entry = this.#entries[index - this.firstIndex];
    if (entry === undefined) throw new InvariantError(`entry ${index} is not in memory`);
    return entry;
  }
}
