import { createContext, useContext } from 'react';
import { membershipWords } from '../../shared/contract/membership-words.ts';
import type { CommandInput } from '../../shared/domain/commands.ts';
import { newKey } from './commander.ts';
import { actAt } from './acting.ts';
import { clearMessage, noticesFromNow, openDialog, setNotice, useDesk } from './desk.ts';
import { forget, type MemberDeed, undoKey, useDeeds } from './done.ts';
import { useWords } from './language.ts';
import { useManager } from './manager-context.ts';
import { leftWords } from '../view/taken-back.ts';
import type { TellingCommander } from './telling.ts';
import { toldIfSlow } from './slow-work.ts';
import { unanswered } from './unanswered.ts';

export const CommanderContext = createContext<TellingCommander | null>(null);

/** Returns the client that components use to send commands. */
export function useCommander(): TellingCommander {
  const commander = useContext(CommanderContext);
  if (!commander) throw new Error('Missing CommandClientContext provider.');
  return commander;
}

/** Returns a function that runs a command and shows any failure at `scope`. Pass `key` to retry. */
export function useAct(): (command: CommandInput, scope: string, key?: string) => void {
  const commander = useCommander();
  const words = useWords();
  return (command, scope, key = newKey()) => {
    void actAt({ commander, words, unanswered }, command, scope, key);
  };
}

/** Returns a function that undoes a membership change. Errors are shown at page scope. */
function useTakeBackMember(): (deed: MemberDeed) => void {
  const manager = useManager();
  const words = useWords();
  return (deed) => {
    const { filed, back } = deed;
    if (back?.action === 'remove') {
      // Removal is irreversible, so it needs a confirmation, which must not replace an open dialog.
      if (useDesk.getState().dialog !== null) return;
      // If the user cancels, the next Ctrl+Z should undo the action before this one.
      forget(filed.id);
      openDialog({ form: 'member.remove', id: back.id });
      return;
    }
    clearMessage('page');
    void toldIfSlow('members', manager.takeBack(deed)).then((answer) => {
      if (!answer.ok) setNotice('page', { text: membershipWords(words, answer), doubt: null });
    });
  };
}

/** Undoes activities, given newest first. Conflicts and errors are shown at `scope`. */
export function useTakeBack(): (activities: readonly string[], scope?: string) => void {
  const commander = useCommander();
  const words = useWords();
  const act = useAct();
  const takeBackMember = useTakeBackMember();
  const undoAll = async (activities: readonly string[], scope: string) => {
    clearMessage(scope);
    const notify = noticesFromNow();
    const taken = await commander.takeBack(activities);
    const text = leftWords(words, taken, activities.length);
    if (text !== null) notify(scope, { text, doubt: null, undo: taken.unknown });
  };
  return (activities, scope = 'page') => {
    const [first = ''] = activities;
    const member = useDeeds.getState().members.get(first);
    if (member !== undefined) takeBackMember(member);
    else if (activities.length === 1) act({ type: 'activity.undo', id: first }, scope, undoKey(first));
    else void undoAll(activities, scope);
  };
}
