import { setNotice, useDesk } from './desk.ts';
import { undoKey } from './done.ts';
import { unanswered } from './unanswered.ts';
import type { Unanswered } from './unanswered.ts';

/**
 * Dismisses the notice at `scope` and discards its unconfirmed command, so that later windows do not report
 * it.
 * @param retryKey key of a command being retried, which is kept
 */
export function dismissNotice(
  scope: string,
  asked: string | null = null,
  kept: Pick<Unanswered, 'remove'> = unanswered,
): void {
  const { doubt = null, undo = [] } = useDesk.getState().notices[scope] ?? {};
  if (doubt !== null && doubt.key !== asked) kept.remove(doubt.key);
  if (undo.length > 0) kept.remove(undoKey(...undo));
  setNotice(scope, null);
}
