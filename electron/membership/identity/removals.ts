/**
 * Makes revocations permanent from the moment a node learns of them. The log alone is not enough: the
 * transport listens during replay (at every start and after a resync), and early entries still trust removed
 * members and the CA key that they hold. The latest revocations are therefore also stored with the node's
 * identity.
 */
import { memberOf } from '../roster/roster.ts';
import { type KeyStore, NewerIdentityError } from './key-store.ts';
import type { Believed } from './trust.ts';

type Store = Pick<KeyStore, 'readRemovals' | 'writeRemovals'>;

export class Removals {
  readonly #store: Store;
  readonly #failed: (cause: unknown) => void;
  /** The roster as of the latest removal or CA rotation, or null if no member was ever removed. */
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
   * @param onError called for an unreadable file, which is then rebuilt from the log, and for a failed write,
   * which the next `update` retries
   */
  static async open(store: Store, failed: (cause: unknown) => void): Promise<Removals> {
    const kept = await store.readRemovals().catch((cause: unknown) => {
      if (cause instanceof NewerIdentityError) throw cause;
      failed(cause);
      return null;
    });
    return new Removals(store, kept, failed);
  }

  /** Returns the state to verify peers against while `roster` is current. */
  believed(roster: Believed): Believed {
    const newest = this.#newest;
    if (newest === null || !leadsTo(roster, newest)) return roster;
    // The log's version of a member wins. Removed members are still blocked by their tombstones.
    const others = newest.members.filter(({ id }) => memberOf(roster, id) === null);
    return { ...newest, members: [...roster.members, ...others] };
  }

  /** Records the current roster. Never throws. */
  note(roster: Believed): void {
    const isNews = this.#newest === null ? roster.tombstones.length > 0 : !leadsTo(roster, this.#newest);
    if (isNews) this.#newest = roster;
    if (this.#newest !== this.#onDisk) this.#writing = this.#writing.then(() => this.#write());
  }

  /** Resolves once pending writes have finished. */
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
 * Whether `later` has all the removals and CAs of `earlier`. If the log has diverged, as it can on a lone
 * workstation with a damaged disk, the log wins.
 */
function leadsTo(earlier: Believed, later: Believed): boolean {
  return (
    earlier.tombstones.every(({ id }, n) => id === later.tombstones[n]?.id) &&
    earlier.authorities.every(({ certificate }, n) => certificate === later.authorities[n]?.certificate)
  );
}
