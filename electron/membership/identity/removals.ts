/**
 * A removal that a workstation has heard of holds from then on. Its log alone cannot see to that: links listen while it is gone
 * through, at every start and after the records were put aside, and it tells the shop's past first, in which the removed belong
 * and the key that they took along signs. So the newest removals are kept beside the workstation's identity, too.
 */
import { memberOf } from '../roster/roster.ts';
import { type KeyStore, NewerIdentityError } from './key-store.ts';
import type { Believed } from './trust.ts';

type Store = Pick<KeyStore, 'readRemovals' | 'writeRemovals'>;

export class Removals {
  readonly #store: Store;
  readonly #failed: (cause: unknown) => void;
  /** The roster as of the newest removal or authority; null: nobody was ever removed. */
  #newest: Believed | null;
  #onDisk: Believed | null;
  #writing: Promise<void> = Promise.resolve();

  private constructor(store: Store, kept: Believed | null, failed: (cause: unknown) => void) {
    this.#store = store;
    this.#failed = failed;
    this.#newest = kept;
    this.#onDisk = kept;
  }

  /**
   * Rejects with NewerIdentityError.
   * @param failed told of a file that cannot be read, which the log then fills anew, and of a write that failed, which is tried
   * again with the next `note`
   */
  static async open(store: Store, failed: (cause: unknown) => void): Promise<Removals> {
    const kept = await store.readRemovals().catch((cause: unknown) => {
      if (cause instanceof NewerIdentityError) throw cause;
      failed(cause);
      return null;
    });
    return new Removals(store, kept, failed);
  }

  /** What links are judged by while that is the roster in force. */
  believed(roster: Believed): Believed {
    const newest = this.#newest;
    if (newest === null || !leadsTo(roster, newest)) return roster;
    // The log's word on a member counts; those of them that are gone have their tombstones.
    const others = newest.members.filter(({ id }) => memberOf(roster, id) === null);
    return { ...newest, members: [...roster.members, ...others] };
  }

  /** That roster is in force now. Never throws. */
  note(roster: Believed): void {
    const isNews = this.#newest === null ? roster.tombstones.length > 0 : !leadsTo(roster, this.#newest);
    if (isNews) this.#newest = roster;
    if (this.#newest !== this.#onDisk) this.#writing = this.#writing.then(() => this.#write());
  }

  /** Resolves when nothing is being written any more. */
  written(): Promise<void> {
    return this.#writing;
  }

  async #write(): Promise<void> {
    const newest = this.#newest;
    if (newest === null || newest === this.#onDisk) return;
    try {
      await this.#store.writeRemovals(newest);
      this.#onDisk = newest;
    } catch (cause) {
      this.#failed(cause);
    }
  }
}

/**
 * Whether the later roster has all removals and authorities of the earlier one. Where a log went another way, as that of a lone
 * workstation may whose disk was damaged, the log decides.
 */
function leadsTo(earlier: Believed, later: Believed): boolean {
  return (
    earlier.tombstones.every(({ id }, n) => id === later.tombstones[n]?.id) &&
    earlier.authorities.every(({ certificate }, n) => certificate === later.authorities[n]?.certificate)
  );
}
