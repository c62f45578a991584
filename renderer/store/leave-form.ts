/** Closes a form whose submission may still be unconfirmed. */
import { closeDialog, type Doubt, setNotice } from './desk.ts';
import { unanswered } from './unanswered.ts';

/**
 * @param unconfirmed if not null, is persisted and offered for retry in a page-level notice
 * @param text the text of that notice
 */
export function leaveForm(doubt: Doubt | null, text: string): void {
  closeDialog();
  if (doubt === null) return;
  unanswered.put(doubt.key, doubt.command);
  setNotice('page', { text, doubt });
}
