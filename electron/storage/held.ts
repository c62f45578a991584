/** Windows lets nobody rename over a file that another holds open: a virus scanner, or whoever reads it just then. */
import { setTimeout as pause } from 'node:timers/promises';
import { errorCode } from './errors.ts';

const HELD = ['EPERM', 'EBUSY', 'EACCES'];
const ATTEMPTS = 10;

/** Does `replace`; on Windows again, for about a second, while its file is held. Rejects as the last attempt did. */
export async function retryWhileHeld<T>(
  replace: () => Promise<T>,
  platform: NodeJS.Platform = process.platform,
): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await replace();
    } catch (error) {
      const isHeld = platform === 'win32' && HELD.includes(errorCode(error));
      if (!isHeld || attempt === ATTEMPTS) throw error;
      await pause(attempt * 20);
    }
  }
}
