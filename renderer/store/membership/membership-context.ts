import { useState } from 'react';
import type { MembershipAction, MembershipResult } from '#shared/contract/membership.ts';
import { formatMembershipMessage } from '#shared/contract/membership-messages.ts';
import { useTranslator } from '../preferences/language-store.ts';
import { useClients } from '../clients.ts';

export type MembershipActionState = Readonly<{
  /** Whether a request is in flight. */
  busy: boolean;
  /** The last request's error, or null. */
  errorMessage: string | null;
  /** Sends the action and resolves with the localised result. */
  manage: (action: MembershipAction) => Promise<MembershipResult>;
}>;

/** Runs membership actions one at a time, with busy and error state. */
export function useMembershipAction(): MembershipActionState {
  const client = useClients().membershipClient;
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
