/** A fake of the Web Locks shared by the pages of one origin. */

type Waiter = Readonly<{ begin: () => void }>;
export type PageLocks = Pick<LockManager, 'request'> &
  Readonly<{ /** Simulates the page closing. */ end: () => void }>;

/** @returns a factory for each page's lock manager */
export function sharedLocks(): () => PageLocks {
  const held = new Set<string>();
  const queues = new Map<string, Waiter[]>();
  const free = (name: string) => {
    held.delete(name);
    queues.get(name)?.shift()?.begin();
  };
  return () => {
    const owned = new Set<string>();
    const run = async <T>(name: string, callback: (lock: Lock | null) => T) => {
      held.add(name);
      owned.add(name);
      try {
        return await callback({ name, mode: 'exclusive' });
      } finally {
        if (owned.delete(name)) free(name);
      }
    };
    const request = async <T>(name: string, options: LockOptions, callback: (lock: Lock | null) => T) => {
      await Promise.resolve();
      if (!held.has(name)) return run(name, callback);
      if (options.ifAvailable === true) return callback(null);
      await new Promise<void>((resolve, reject) => {
        const waiter = { begin: resolve };
        queues.set(name, [...(queues.get(name) ?? []), waiter]);
        options.signal?.addEventListener('abort', () => {
          queues.set(
            name,
            (queues.get(name) ?? []).filter((other) => other !== waiter),
          );
          reject(new DOMException('The lock request timed out.', 'TimeoutError'));
        });
      });
      return run(name, callback);
    };
    return {
      // Only the overload with options is used.
      request: request as LockManager['request'],
      end() {
        for (const name of owned) free(name);
        owned.clear();
      },
    };
  };
}
