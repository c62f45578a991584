import { createContext, useContext, useState } from 'react';
import type { Action, Managed } from '../../shared/contract/membership.ts';
import { membershipWords } from '../../shared/contract/membership-words.ts';
import { useWords } from './language.ts';
import type { TellingManager } from './telling-members.ts';

export const ManagerContext = createContext<TellingManager | null>(null);

export type Managing = Readonly<{
  /** Whether a request is in flight. */
  busy: boolean;
  /** The last request's error, or null. */
  sentence: string | null;
  /** Sends the action and resolves with the localised result. */
  manage: (action: Action) => Promise<Managed>;
}>;

/** Returns the client that makes and undoes membership changes. */
export function useManager(): TellingManager {
  const manager = useContext(ManagerContext);
  if (!manager) throw new Error('Missing MembershipClientContext provider.');
  return manager;
}

/** Runs membership actions one at a time, with busy and error state. */
export function useManaging(): Managing {
  const manager = useManager();
  const words = useWords();
  const [busy, setBusy] = useState(false);
  const [sentence, setSentence] = useState<string | null>(null);
  return {
    busy,
    sentence,
    manage: async (action) => {
      setBusy(true);
      setSentence(null);
      const said = await manager.manage(action);
      const answer = said.ok ? said : { ...said, sentence: membershipWords(words, said) };
      setBusy(false);
      if (!answer.ok) setSentence(answer.sentence);
      return answer;
    },
  };
}
