/** Reloads the page when its build differs from the workstation's, once per build. */

const KEY = 'printraft.reloadedFor';

/**
 * Returns whether to reload for `serverBuild`, and records the attempt. This prevents a loop when reloading
 * does not fetch that build (a stale cache, or a development server).
 */
export function shouldReload(
  clientBuild: string,
  serverBuild: string,
  storage: Pick<Storage, 'getItem' | 'setItem'>,
): boolean {
  if (clientBuild === serverBuild) return false;
  try {
    if (storage.getItem(KEY) === serverBuild) return false;
    storage.setItem(KEY, serverBuild);
    return true;
  } catch {
    // Without storage, reloading could loop for ever.
    return false;
  }
}
