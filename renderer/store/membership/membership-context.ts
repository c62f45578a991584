import { createContext, useContext, useState } from 'react';
import type { MembershipAction, MembershipResult } from '../../../shared/contract/membership.ts';
import { formatMembershipMessage } from '../../../shared/contract/membership-messages.ts';
import { useTranslator } from '../preferences/language-store.ts';
import type { UndoableMembershipClient } from './membership-feedback.ts';

export const MembershipClientContext = createContext<UndoableMembershipClient | null>(null);

export type MembershipActionState = Readonly<{
  /** Whether a request is in flight. */
  busy: boolean;
  /** The last request's error, or null. */
  errorMessage: string | null;
  /** Sends the action and resolves with the localised result. */
  manage: (action: MembershipAction) => Promise<MembershipResult>;
}>;

/** Returns the client that makes and undoes membership changes. */
export function useMembershipClient(): UndoableMembershipClient {
  const client = useContext(MembershipClientContext);
  if (!client) throw new Error('Missing MembershipClientContext provider.');
  return client;
}

/** Runs membership actions one at a time, with busy and error state. */
export function useMembershipAction(): MembershipActionState {
  const client = useMembershipClient();
  const translator = useTranslator();
  const [busy, setBusy] = useState(false);
  const [errorMessage, setErrorMessage] = useState<string | null>(null);
  return {
    busy,
    errorMessage,
    manage: async (action) => {
      setBusy(true);
      setErrorMessage(null);
      const response = await client.manage(action);
      const result = response.ok
        ? response
        : { ...response, message: formatMembershipMessage(translator, response) };
      setBusy(false);
      if (!result.ok) setErrorMessage(result.message);
      return result;
    },
  };
}
