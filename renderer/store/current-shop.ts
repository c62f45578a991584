/** Tracks the current shop and resets per-shop UI state when it changes. */
import type { StoreApi } from 'zustand';
import { closeDialog, useUiStore } from './ui-store.ts';
import { resetUndoStore } from './undo/undo-store.ts';
import { type Replica, useReplica } from './replica/replica-store.ts';
import { useAuth } from './access/auth-store.ts';

function selectShopId({ health }: Replica): string | null {
  if (health === null) return null;
  const { clusterId } = health.details;
  const user = useAuth.getState().session?.identity?.id ?? null;
  return user === null ? clusterId : `${clusterId}/${user}`;
}

/**
 * Returns the shop id: empty if the workstation has no shop, null if not yet known. It ends in the id of the person
 * or token that is signed in, so stored drafts and retries are offered to nobody else.
 */
export const getCurrentShopId = (): string | null => selectShopId(useReplica.getState());

/**
 * Clears dialogs, notices and the undo stack when the shop changes, because the same ids refer to different
 * records there.
 * @returns resolves once the shop is known
 */
export function trackCurrentShop(replica: Pick<StoreApi<Replica>, 'getState' | 'subscribe'>): Promise<void> {
  return new Promise((resolve) => {
    const sync = (state: Replica) => {
      const shop = selectShopId(state);
      const before = useUiStore.getState().shop;
      if (shop === null) return;
      if (shop !== before) {
        // State from an older build has no shop id and is assumed to belong to this shop.
        if (before !== null) resetShopState();
        useUiStore.setState({ shop });
      }
      resolve();
    };
    replica.subscribe(sync);
    sync(replica.getState());
  });
}

function resetShopState(): void {
  closeDialog();
  useUiStore.setState({ notices: {}, waiting: {} });
  resetUndoStore();
}
