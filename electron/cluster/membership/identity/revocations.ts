/**
 * Makes revocations permanent from the moment a node learns of them. The log alone is not enough: the
 * transport listens during replay (at every start and after a resync), and early entries still trust removed
 * members and the CA key that they hold. The latest revocations are therefore also stored with the node's
 * identity.
 */
import { findMember } from '../roster/roster.ts';
import { type KeyStore, NewerIdentityError } from './key-store.ts';
import type { TrustState } from './trust.ts';

type Store = Pick<KeyStore, 'readRemovals' | 'writeRemovals'>;

export class RevocationCache {
  readonly #store: Store;
  readonly #onError: (cause: unknown) => void;
  /** The roster as of the latest removal or CA rotation, or null if no member was ever removed. */
  #newest: TrustState | null;
  #onDisk: TrustState | null;
  #writing: Promise<void> = Promise.resolve();

  private constructor(store: Store, stored: TrustState | null, onError: (cause: unknown) => void) {
    this.#store = store;
    this.#onError = onError;
    this.#newest = stored;
    this.#onDisk = stored;
  }

  /**
   * Rejects with NewerIdentityError.
   * @param onError called for an unreadable file, which is then rebuilt from the log, and for a failed write,
   * which the next `update` retries
   */
  static async open(store: Store, onError: (cause: unknown) => void): Promise<RevocationCache> {
    const stored = await store.readRemovals().catch((cause: unknown) => {
      if (cause instanceof NewerIdentityError) throw cause;
      onError(cause);
      return null;
    });
    return new RevocationCache(store, stored, onError);
  }

  /** The removals that are known to be committed. */
  get tombstones(): TrustState['tombstones'] {
    return this.#newest?.tombstones ?? [];
  }

  /** Returns the state to verify peers against while `roster` is current. */
  trustState(roster: TrustState): TrustState {
    const newest = this.#newest;
    if (newest === null || !isPrefixOf(roster, newest)) return roster;
    // The log's version of a member wins. Removed members are still blocked by their tombstones.
    const others = newest.members.filter(({ id }) => findMember(roster, id) === null);
    return { ...newest, members: [...roster.members, ...others] };
  }

  /** Records the current roster. Never throws. */
  update(roster: TrustState): void {
    const hasChanged =
      this.#newest === null ? roster.tombstones.length > 0 : !isPrefixOf(roster, this.#newest);
    if (hasChanged) this.#newest = roster;
    if (this.#newest !== this.#onDisk) this.#writing = this.#writing.then(() => this.#write());
  }

  /** Resolves once pending writes have finished. */
  flush(): Promise<void> {
    return this.#writing;
  }

  async #write(): Promise<void> {
    const newest = this.#newest;
    if (newest === null || newest === this.#onDisk) return;
    try {
      await this.#store.writeRemovals(newest);
      this.#onDisk = newest;
    } catch (cause) {
      this.#onError(cause);
    }
  }
}

/**
 * Whether `later` has all the removals and CAs of `earlier`. If the log has diverged, as it can on a lone
 * workstation with a damaged disk, the log wins.
 */
function isPrefixOf(earlier: TrustState, later: TrustState): boolean {
  return (
    earlier.tombstones.every(({ id }, n) => id === later.tombstones[n]?.id) &&
    earlier.authorities.every(({ certificate }, n) => certificate === later.authorities[n]?.certificate)
  );
}
