import { useCallback } from 'react';
import { formatStoreProblem, type StoreAction, type WaitingOrder } from '#shared/contract/stores.ts';
import { useClients } from '../../store/clients.ts';
import { useLanguage } from '../../store/preferences/language-store.ts';
import type { Answer } from '../../store/request-client.ts';

export type StoreAnswer = Answer<{ orders: readonly WaitingOrder[] }>;

/** Sends the request `stores`. A store's problem counts as a failure. */
export function useStoreRequest(): (action: StoreAction) => Promise<StoreAnswer> {
  const { ask } = useClients();
  return useCallback(
    async (action) => {
      const answer = await ask('stores', action);
      if (!answer.ok || answer.problem === null) return answer;
      return { ok: false, message: formatStoreProblem(useLanguage.getState().translator, answer.problem) };
    },
    [ask],
  );
}
