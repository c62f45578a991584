/** A fake of the Web Locks shared by the pages of one origin. */

type Waiting = Readonly<{ begin: () => void }>;
export type PageLocks = Pick<LockManager, 'request'> & Readonly<{ /** Simulates the page closing. */ end: () => void }>;

/** @returns a factory for each page's lock manager */
export function sharedLocks(): () => PageLocks {
  const held = new Set<string>();
  const queues = new Map<string, Waiting[]>();
  const free = (name: string) => {
    held.delete(name);
    queues.get(name)?.shift()?.begin();
  };
  return () => {
    const mine = new Set<string>();
    const run = async <T>(name: string, callback: (lock: Lock | null) => T) => {
      held.add(name);
      mine.add(name);
      try {
        return await callback({ name, mode: 'exclusive' });
      } finally {
        if (mine.delete(name)) free(name);
      }
    };
    const request = async <T>(name: string, options: LockOptions, callback: (lock: Lock | null) => T) => {
      await Promise.resolve();
      if (!held.has(name)) return run(name, callback);
      if (options.ifAvailable === true) return callback(null);
      await new Promise<void>((resolve, reject) => {
        const waiting = { begin: resolve };
        queues.set(name, [...(queues.get(name) ?? []), waiting]);
        options.signal?.addEventListener('abort', () => {
          queues.set(
            name,
            (queues.get(name) ?? []).filter((each) => each !== waiting),
          );
          reject(new DOMException('It took too long.', 'TimeoutError'));
        });
      });
      return run(name, callback);
    };
    return {
      // Only the overload with options is used.
      request: request as LockManager['request'],
      end() {
        for (const name of mine) free(name);
        mine.clear();
      },
    };
  };
}
