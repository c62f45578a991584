import { setNotice, useUiStore } from '../ui-store.ts';
import { undoKey } from '../undo/undo-store.ts';
import { unconfirmedCommands, type UnconfirmedStorage } from './unconfirmed-commands.ts';

/**
 * Dismisses the notice at `scope` and discards its unconfirmed command, so that later windows do not report
 * it.
 * @param retryKey key of a command being retried, which is kept
 */
export function dismissNotice(
  scope: string,
  retryKey: string | null = null,
  storage: Pick<UnconfirmedStorage, 'remove'> = unconfirmedCommands,
): void {
  const { unconfirmed = null, undo = [] } = useUiStore.getState().notices[scope] ?? {};
  if (unconfirmed !== null && unconfirmed.key !== retryKey) storage.remove(unconfirmed.key);
  if (undo.length > 0) storage.remove(undoKey(...undo));
  setNotice(scope, null);
}
