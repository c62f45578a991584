/**
 * Tracks which window owns a draft or an unconfirmed command, using one Web Lock for each. The browser
 * releases a lock however its page ends, so an unlocked item is orphaned and no heartbeat or lease is needed.
 */

/** A closed or crashed page may release its locks shortly after the next page has started. */
export const LOCK_RELEASE_GRACE_MS = 2_000;

export type WindowLocks = Readonly<{
  /**
   * Resolves with whether this page now holds the lock.
   * @param timeoutMs how long to wait for another page to release it
   */
  acquire: (id: string, timeoutMs?: number) => Promise<boolean>;
  has: (id: string) => boolean;
  release: (id: string) => void;
}>;

const LOCK_PREFIX = 'printraft.draft.';

/** @param locks null if Web Locks are unavailable (an insecure context); no lock is then ever acquired */
export function createWindowLocks(locks: Pick<LockManager, 'request'> | null): WindowLocks {
  const held = new Map<string, () => void>();
  return {
    has: (id) => held.has(id),
    release(id) {
      held.get(id)?.();
      held.delete(id);
    },
    acquire(id, timeoutMs = 0) {
      if (held.has(id)) return Promise.resolve(true);
      if (locks === null) return Promise.resolve(false);
      const options = timeoutMs > 0 ? { signal: AbortSignal.timeout(timeoutMs) } : { ifAvailable: true };
      return new Promise((resolve) => {
        const request = locks.request(LOCK_PREFIX + id, options, (lock) => {
          if (lock === null) {
            resolve(false);
            return undefined;
          }
          return new Promise<void>((release) => {
            held.set(id, release);
            resolve(true);
          });
        });
        // Timed out.
        void request.catch(() => resolve(false));
      });
    },
  };
}
