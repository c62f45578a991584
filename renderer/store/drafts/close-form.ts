/** Closes a form whose submission may still be unconfirmed. */
import { closeDialog, type UnconfirmedCommand, setNotice } from '../ui-store.ts';
import { unconfirmedCommands } from '../commands/unconfirmed-commands.ts';

/**
 * @param unconfirmed if not null, is persisted and offered for retry in a page-level notice
 * @param text the text of that notice
 */
export function closeForm(unconfirmed: UnconfirmedCommand | null, text: string): void {
  closeDialog();
  if (unconfirmed === null) return;
  unconfirmedCommands.put(unconfirmed.key, unconfirmed.command);
  setNotice('page', { text, unconfirmed });
}
