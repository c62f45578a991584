import { formatMembershipMessage } from '#shared/contract/membership-messages.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { newKey } from './command-client.ts';
import { runCommand } from './run-command.ts';
import { clearMessage, createShopNotifier, openDialog, showMessage, useUiStore } from '../ui-store.ts';
import { removeUndoable, type MemberChange, undoKey, useUndoStore } from '../undo/undo-store.ts';
import { useTranslator } from '../preferences/language-store.ts';
import { formatUndoFailure } from '../undo/format-undo.ts';
import { trackSlowTask } from '../slow-tasks-store.ts';
import { unconfirmedCommands } from './unconfirmed-commands.ts';
import { useClients } from '../clients.ts';

/** Returns a function that runs a command, shows any failure at `scope`, and resolves with the outcome. */
export function useAskCommand() {
  const { commandClient } = useClients();
  const translator = useTranslator();
  return (command: CommandInput, scope: string, key = newKey()) =>
    runCommand({ commandClient, translator, unconfirmedStorage: unconfirmedCommands }, command, scope, key);
}

/** Like `useAskCommand`, if the outcome does not matter. Pass `key` to retry. */
export function useRunCommand(): (command: CommandInput, scope: string, key?: string) => void {
  const ask = useAskCommand();
  return (command, scope, key) => void ask(command, scope, key);
}

/** Returns a function that undoes a membership change. Errors are shown at page scope. */
function useUndoMemberChange(): (change: MemberChange) => void {
  const { membershipClient } = useClients();
  const translator = useTranslator();
  return (change) => {
    const { activity, inverse } = change;
    if (inverse?.action === 'remove') {
      // Removal is irreversible, so it needs a confirmation, which must not replace an open dialog.
      if (useUiStore.getState().dialog !== null) return;
      // If the user cancels, the next Ctrl+Z should undo the action before this one.
      removeUndoable(activity.id);
      openDialog({ form: 'member.remove', id: inverse.id });
      return;
    }
    clearMessage('page');
    void trackSlowTask('members', membershipClient.undo(change)).then((answer) => {
      if (!answer.ok) showMessage('page', formatMembershipMessage(translator, answer));
    });
  };
}

/** Undoes activities, given newest first. Conflicts and errors are shown at `scope`. */
export function useUndo(): (activities: readonly string[], scope?: string) => void {
  const { commandClient } = useClients();
  const translator = useTranslator();
  const run = useRunCommand();
  const undoMemberChange = useUndoMemberChange();
  const undoAll = async (activities: readonly string[], scope: string) => {
    clearMessage(scope);
    const notify = createShopNotifier();
    const result = await commandClient.undo(activities);
    const text = formatUndoFailure(translator, result, activities.length);
    if (text !== null) notify(scope, { text, unconfirmed: null, undo: result.unknown });
  };
  return (activities, scope = 'page') => {
    const [first = ''] = activities;
    const member = useUndoStore.getState().members.get(first);
    if (member !== undefined) undoMemberChange(member);
    else if (activities.length === 1) run({ type: 'activity.undo', id: first }, scope, undoKey(first));
    else void undoAll(activities, scope);
  };
}
