/** Reloads the page when its build differs from the workstation's, once per build. */

const KEY = 'printraft.reloadedFor';

/**
 * Returns whether to reload for `serverBuild`, and records the attempt. This prevents a loop when reloading
 * does not fetch that build (a stale cache, or a development server).
 */
export function shouldReload(
  own: string,
  theirs: string,
  memory: Pick<Storage, 'getItem' | 'setItem'>,
): boolean {
  if (own === theirs) return false;
  try {
    if (memory.getItem(KEY) === theirs) return false;
    memory.setItem(KEY, theirs);
    return true;
  } catch {
    // Without storage, reloading could loop for ever.
    return false;
  }
}
