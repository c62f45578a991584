/** Tracks the current shop and resets per-shop UI state when it changes. */
import type { StoreApi } from 'zustand';
import { closeDialog, useUiStore } from './ui-store.ts';
import { resetUndoStore } from './undo/undo-store.ts';
import { useReplica } from './replica/replica-store.ts';
import type { Replica } from './replica/replica-store.ts';

const selectShopId = ({ health }: Replica): string | null => health?.details.clusterId ?? null;

/** Returns the shop id: empty if the workstation has no shop, null if not yet known. */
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
