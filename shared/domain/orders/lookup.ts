import type { Order, State } from '../model.ts';
import { Draft } from '../state/draft.ts';
import { byExternalId } from '../state/keys.ts';

/** The order with this external id, live or archived, without a scan. */
export function findByExternalId(shop: Draft | State, externalId: string | null): Order | undefined {
  const draft = shop instanceof Draft ? shop : new Draft(shop);
  return externalId === null ? undefined : draft.find('orders', byExternalId(externalId))[0];
}
