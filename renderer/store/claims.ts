/**
 * Tracks which window owns a draft or an unconfirmed command, using one Web Lock for each. The browser
 * releases a lock however its page ends, so an unlocked item is orphaned and no heartbeat or lease is needed.
 */

/** A closed or crashed page may release its locks shortly after the next page has started. */
export const LET_GO_MS = 2_000;

export type Claims = Readonly<{
  /**
   * Resolves with whether this page now holds the lock.
   * @param timeoutMs how long to wait for another page to release it
   */
  take: (id: string, patienceMs?: number) => Promise<boolean>;
  has: (id: string) => boolean;
  release: (id: string) => void;
}>;

const NAME = 'printraft.draft.';

/** @param locks null if Web Locks are unavailable (an insecure context); no lock is then ever acquired */
export function createClaims(locks: Pick<LockManager, 'request'> | null): Claims {
  const held = new Map<string, () => void>();
  return {
    has: (id) => held.has(id),
    release(id) {
      held.get(id)?.();
      held.delete(id);
    },
    take(id, patienceMs = 0) {
      if (held.has(id)) return Promise.resolve(true);
      if (locks === null) return Promise.resolve(false);
      const waiting = patienceMs > 0 ? { signal: AbortSignal.timeout(patienceMs) } : { ifAvailable: true };
      return new Promise((resolve) => {
        const holding = locks.request(NAME + id, waiting, (lock) => {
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
        void holding.catch(() => resolve(false));
      });
    },
  };
}
