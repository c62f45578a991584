/** What is said at a place when somebody has read it, or goes on there. */
import { setNotice, useDesk } from './desk.ts';
import { undoKey } from './done.ts';
import { unanswered } from './unanswered.ts';
import type { Unanswered } from './unanswered.ts';

/**
 * Nobody needs what is said there any more. Whoever leaves a doubt behind does not want it told by the next window.
 * @param asked the key by which it is asked about right now: that doubt goes on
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
