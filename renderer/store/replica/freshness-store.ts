import { create } from 'zustand';
import type { StoreApi } from 'zustand';
import { freshUntil } from './freshness.ts';
import type { Replica } from './replica-store.ts';

/** When the state was last known to be current. See `freshUntil`. */
export const useFreshness = create<{ until: number | null }>()(() => ({ until: null }));

/** Updates the freshness from the replica until the returned function is called. */
export function trackFreshness(replica: StoreApi<Replica>, now: () => number = Date.now): () => void {
  return replica.subscribe((next, before) => {
    if (next.connection === before.connection && next.health === before.health) return;
    useFreshness.setState(({ until }) => ({ until: freshUntil(until, next, now()) }));
  });
}
