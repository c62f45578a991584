/** Tracks the current shop and resets per-shop UI state when it changes. */
import type { StoreApi } from 'zustand';
import { closeDialog, useDesk } from './desk.ts';
import { forgetDeeds } from './done.ts';
import { useReplica } from './replica.ts';
import type { Replica } from './replica.ts';

const shopOf = ({ health }: Replica): string | null => health?.details.clusterId ?? null;

/** Returns the shop id: empty if the workstation has no shop, null if not yet known. */
export const shopHere = (): string | null => shopOf(useReplica.getState());

/**
 * Clears dialogs, notices and the undo stack when the shop changes, because the same ids refer to different
 * records there.
 * @returns resolves once the shop is known
 */
export function followShop(replica: Pick<StoreApi<Replica>, 'getState' | 'subscribe'>): Promise<void> {
  return new Promise((resolve) => {
    const look = (now: Replica) => {
      const shop = shopOf(now);
      const before = useDesk.getState().shop;
      if (shop === null) return;
      if (shop !== before) {
        // State from an older build has no shop id and is assumed to belong to this shop.
        if (before !== null) forgetShop();
        useDesk.setState({ shop });
      }
      resolve();
    };
    replica.subscribe(look);
    look(replica.getState());
  });
}

function forgetShop(): void {
  closeDialog();
  useDesk.setState({ notices: {}, waiting: {} });
  forgetDeeds();
}
